//! Searches, and whatever else a page hands to a worker.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

#[path = "../kit/mod.rs"]
mod kit;
// The benches have them too, and each of those uses some.
#[allow(dead_code)]
#[path = "../models/mod.rs"]
mod models;

mod compare;
mod counts;
#[path = "../kit/parallel.rs"]
mod parallel;
mod plain;
mod raft;
mod reductions;
mod searches;
