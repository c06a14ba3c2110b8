//! The algorithms of the lessons: their papers' worked examples and figures, what they show, and what
//! each promises.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

#[path = "../kit/mod.rs"]
mod kit;
#[path = "../kit/parallel.rs"]
mod parallel;

mod aws_2025;
mod bloom_filters;
mod byzantine;
mod caching;
mod cap;
mod cases;
mod cast;
mod causality;
mod chord;
mod circuit_breaker;
mod clocks;
mod consistency;
mod consistent_hashing;
mod crdts;
mod customers;
mod dynamodb_2015;
mod exactly_once;
mod failure_detectors;
mod fallacies;
mod flp;
mod github_2018;
mod gossip;
mod histories;
mod kafka_group;
mod kafka_partition;
mod leader_election;
mod lesson_cases;
mod locking;
mod mid_run;
mod own_numbers;
mod paxos;
mod promises;
mod queueing;
mod raft_log;
mod raft_seat;
mod raft_store;
mod rate_limiting;
mod replication;
mod resolver;
mod s3_2008;
mod settings;
mod shiviz;
mod shown;
mod snapshots;
mod transaction_isolation;
mod transactions;
mod tuning;
mod vector_clocks;
mod web_shop;
mod wipes;
