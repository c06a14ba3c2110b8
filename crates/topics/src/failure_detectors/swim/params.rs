//! What the reader may set.

use crate::common::fit::{is_among, keep_at_most, refuse_if};
use engine::sim::tuning::{Changed, SIZE, Settings};
use engine::sim::{Tuning, params};

params! {
    /// In each period a node probes one of the others. A probe without an answer has failed when
    /// its period ends.
    pub PERIOD = period_ms("Period"): 50..=5_000 ms, default 300;

    /// After this long without an answer, a node asks others for help.
    pub PATIENCE = patience_ms("Ping timeout"): 10..=2_500 ms, default 100;

    /// How many other nodes are asked to ping the one that doesn't answer.
    pub HELPERS = helpers("Helpers (k)"): 0..=5, default 3;

    /// Without this rule, a late answer to an earlier Ping passes for an answer to the present one,
    /// and a dead node looks alive.
    pub OWN_PERIOD = own_period("An answer counts in its own period only"):
        rule protects "answers-fresh";

    /// A node goes through a shuffled list of the others, and shuffles it again at the end. Without
    /// this rule it picks one at random each time, and may skip a node for a long time.
    pub ROUND_ROBIN = round_robin("Probe everybody in turn"): rule protects "probed-in-time";
}

pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "period_ms", "patience_ms", "helpers"])
    .counting("member", "members", 0)
    .with_live(&["patience_ms", "helpers"])
    .with_fit(fit);

fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    let is_about_times = is_among(changed, &[PERIOD.index(), PATIENCE.index()]);
    refuse_if(
        is_about_times && settings.params.us(PATIENCE) >= settings.params.us(PERIOD),
        "The ping timeout must be shorter than the period, or no helper is ever asked.",
    )?;

    // Neither the member that probes nor its target can help.
    if changed == Changed::Param(HELPERS.index()) || changed == Changed::Size {
        let most = settings.nodes.saturating_sub(2);
        let why = format!("Only {most} of the members can help with a probe. Add members first.");
        keep_at_most(settings, changed, HELPERS.index(), most, &why)?;
    }
    Ok(())
}
