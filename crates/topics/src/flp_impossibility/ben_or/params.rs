//! The settings of Ben-Or's protocol.

use crate::common::fit::keep_majority_correct;
use crate::flp_impossibility::consensus;
use engine::sim::tuning::{Changed, SIZE, Settings};
use engine::sim::{Tuning, params};

params! {
    pub INPUTS: Choices = consensus::INPUTS;

    /// A node proceeds once it has the votes of all but t nodes, its own included. That takes at
    /// least 2t + 1 nodes.
    pub TOLERATED = tolerated("Crashes tolerated (t)"): 1..=3;

    /// Sooner or later a random value breaks every tie. Without this rule a node takes the value of
    /// the alphabetically first node that it heard, and a scheduler can keep the cluster undecided
/// forever.
    pub FLIP_COIN = flip_coin("Flip a coin when nobody proposes"): rule against "bivalent-20";

    /// A value is proposed only if more than half of all nodes reported it, so no two values are
    /// proposed in one round. Without this rule more than half of the reports that arrived are
    /// enough.
    pub MAJORITY_OF_ALL = majority_of_all("Require a majority of all nodes"): rule protects "agreement";

    /// A node that sees a single proposal adopts its value, since another node may have decided it.
    /// Without this rule it ignores the proposal.
    pub ADOPT_PROPOSAL = adopt_proposal("Adopt what somebody proposes"): rule protects "agreement";

    /// Out of more than t proposals every node sees at least one, whichever votes it waits
    /// for. Without this rule a single proposal is enough.
    pub MORE_THAN_T = more_than_t("Decide on more than t proposals"): rule protects "agreement";
}

pub const TUNING: Tuning = Tuning::new(&[SIZE, "tolerated", "inputs"]).with_fit(fit);

fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    keep_majority_correct(settings, changed, TOLERATED.index());
    Ok(())
}
