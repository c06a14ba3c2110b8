//! The families, one module each.

mod bloom;
mod generals;
mod history;
mod merge;
mod offset;
mod queue;
mod quorums;
mod raft_votes;
mod ring;
mod schedule;
mod stamps;
mod timeouts;

use crate::Family;

/// All families, in the order of their lessons.
pub static FAMILIES: &[&Family] = &[
    &history::FAMILY,
    &quorums::FAMILY,
    &ring::FAMILY,
    &raft_votes::FAMILY,
    &offset::FAMILY,
    &stamps::FAMILY,
    &timeouts::FAMILY,
    &merge::FAMILY,
    &generals::FAMILY,
    &bloom::FAMILY,
    &queue::FAMILY,
    &schedule::FAMILY,
];
