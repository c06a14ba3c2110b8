//! The exercises: each family against a solver of its own, and what holds of all of them.

#![cfg(test)]

mod altered;
mod bloom;
mod generals;
mod history;
mod kit;
mod merge;
mod numbers;
mod offset;
mod queue;
mod quorums;
mod raft_votes;
mod ring;
mod schedule;
mod stamps;
mod timeouts;
