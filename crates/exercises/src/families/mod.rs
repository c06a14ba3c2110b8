//! The families, one module each.

mod raft_votes;
mod stamps;

use crate::Family;

/// All families, in the order of their lessons.
pub static FAMILIES: &[&Family] = &[&raft_votes::FAMILY, &stamps::FAMILY];
