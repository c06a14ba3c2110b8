//! The algorithms of the lessons: their papers' worked examples and figures, what they show, and what
//! each promises.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

#[path = "../kit/mod.rs"]
mod kit;
#[path = "../kit/parallel.rs"]
mod parallel;

mod bloom_filters;
mod byzantine;
mod cap;
mod cases;
mod cast;
mod causality;
mod circuit_breaker;
mod clocks;
mod consistency;
mod consistent_hashing;
mod crdts;
mod exactly_once;
mod failure_detectors;
mod fallacies;
mod flp;
mod gossip;
mod histories;
mod leader_election;
mod lesson_cases;
mod locking;
mod paxos;
mod promises;
mod queueing;
mod rate_limiting;
mod replication;
mod settings;
mod shiviz;
mod shown;
mod snapshots;
mod transaction_isolation;
mod transactions;
mod vector_clocks;
mod web_shop;
mod wipes;
