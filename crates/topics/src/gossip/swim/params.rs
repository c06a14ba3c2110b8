//! What the reader may set.

use crate::common::fit::{is_among, keep_at_most, refuse_if};
use engine::sim::tuning::{Changed, SIZE, Settings};
use engine::sim::{Tuning, params};

/// Nobody speaks of an incarnation that the member has not reached.
pub const OWN_INCARNATION: &str = "own-incarnation";
/// What a member knows of another is never replaced by older news.
pub const NEWER_COUNTS: &str = "newer-counts";
/// The fact that a rule for the accused protects against.
pub const EVICTED_ALIVE: &str = "evicted-alive";

params! {
    /// How often a member pings another one.
    pub PERIOD = period_ms("Period"): 200..=5_000 ms, default 300;

    /// If a ping has no answer after this long, the member asks others to try.
    pub ANSWER = answer_ms("Ping timeout"): 50..=2_000 ms, default 100;

    /// How many others are asked to ping a member that does not answer. The paper calls it k.
    pub HELPERS = helpers("Helpers"): 0..=5 members, default 2;

    /// A suspected member that has not refuted the suspicion within this time is declared dead.
    pub SUSPICION = suspicion_ms("Suspect for"): 100..=20_000 ms, default 2_000;

    /// A member passes each update on this many times per digit of the cluster size, so twice as
    /// often with 10 members as with 9. The paper calls it λ.
    pub MULTIPLIER = multiplier("Repeat updates"): 1..=8, default 4;

    /// Not in the paper: members go on pinging the dead, and a dead member that hears of its death
    /// may refute it, as in memberlist.
    pub DEAD_MAY_RETURN = dead_may_return("The dead may return"): toggle;

    /// A member that doesn't answer is suspected, and has time to refute it. Without this rule it's
    /// declared dead at once.
    pub SUSPECT_FIRST = suspect("Suspect first"): rule against EVICTED_ALIVE;

    /// A member that hears that it is suspected raises its incarnation and says that it is alive.
    /// Without this rule it keeps silent.
    pub REFUTE = refute("Refute suspicions"): rule against EVICTED_ALIVE;

    /// Without this rule, any member that hears a late answer from a suspect declares it alive. The
    /// suspect may be dead by then.
    pub ONLY_ITSELF = own_incarnation("Only the member raises its incarnation"):
        rule protects OWN_INCARNATION;

    /// News is ordered by incarnation, and then alive, suspected, dead. Without this rule, whatever
    /// arrives last counts.
    pub NEWER = newer_counts("The newer news counts"): rule protects NEWER_COUNTS;
}

pub(super) const TUNING: Tuning =
    Tuning::new(&[SIZE, "period_ms", "answer_ms", "helpers", "suspicion_ms"])
        .counting("member", "members", 0)
        .with_live(&["answer_ms", "helpers", "multiplier", "dead_may_return"])
        .with_fit(fit);

fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    let is_about_times = is_among(changed, &[PERIOD.index(), ANSWER.index()]);
    refuse_if(
        is_about_times && settings.params.us(ANSWER) >= settings.params.us(PERIOD),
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
