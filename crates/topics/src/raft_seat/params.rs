//! What the reader may set: how the seat is kept, and when a claim is decided.

use crate::common::quorum::majority;
use engine::sim::tuning::SIZE;
use engine::sim::{Params, Tuning, params};

params! {
    /// With a log, a claim is one entry. Without one, the node that is asked reads the seat from a
    /// majority or from all replicas, and then writes the buyer's name to as many.
    pub KEPT_BY = kept_by("Seat is kept by"): choice ["a Raft log", "majorities", "all replicas"];

    /// A claim is granted or refused when its entry is applied. Without this rule the leader checks
    /// the seat when a claim arrives, and overlooks an earlier claim that is not yet committed.
    pub DECIDE_IN_ORDER = decide_in_order("Decide in the log's order"): rule protects "one-owner";
}

pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "kept_by"]);

pub fn has_log(params: &Params) -> bool {
    params.choice(KEPT_BY) == 0
}

/// How many nodes a claim needs, with the one that is asked.
pub fn needed(params: &Params, nodes: u16) -> u16 {
    if params.choice(KEPT_BY) == 2 { nodes } else { majority(nodes) }
}
