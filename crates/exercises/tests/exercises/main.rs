//! The exercises: each family against a solver of its own, and what holds of all of them.

#![cfg(test)]

mod altered;
mod kit;
mod raft_votes;
mod stamps;
