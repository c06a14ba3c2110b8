//! What it takes anti-entropy to reach the nodes that a dead rumor has missed: time, and calls.

use super::story::Story;
use crate::gossip::epidemic::Epidemic;
use crate::gossip::epidemic::params::{BACKUP_ROUNDS, FANOUT, spreads_rumors};
use engine::sim::scene::Gauge;
use engine::sim::{Bindings, Observation, Params};

/// Anti-entropy at work after a rumor has died.
#[derive(Clone, Copy, PartialEq, Hash, Debug)]
pub struct Repair {
    /// As [`calls_per_round`] counts them.
    calls: usize,
    /// The rounds that have begun at that price.
    rounds: u8,
}

/// How many comparisons the running nodes start in a round, on average, with or without news.
pub fn calls_per_round(story: &Story, params: &Params) -> usize {
    let calls = story.up.len() * params.count(FANOUT) as usize;
    let rounds_apart = if spreads_rumors(params) { params.count(BACKUP_ROUNDS) } else { 1 };
    if rounds_apart == 0 { 0 } else { calls.div_ceil(rounds_apart as usize) }
}

/// The repair, if any, in the round that now begins.
pub fn in_next_round(story: &Story, params: &Params) -> Option<Repair> {
    let calls = calls_per_round(story, params);
    let has_died = story.repair.is_some() || story.spread.is_empty();
    let is_needed = spreads_rumors(params) && (1..story.up.len()).contains(&story.know.len());

    let so_far = story.repair.filter(|repair| repair.calls == calls);
    let rounds = so_far.map_or(1, |repair| repair.rounds.saturating_add(1));
    (has_died && is_needed && calls > 0).then_some(Repair { calls, rounds })
}

/// Both prices of the repair that is under way, for a fact.
pub fn prices(seen: &Observation<'_, Epidemic>) -> Option<Bindings> {
    let Repair { calls, rounds } = seen.ghost().repair?;
    Some(Bindings::default().with("rounds", rounds).with("calls", calls))
}

/// Both prices, for the meters of a goal.
pub fn gauges(story: &Story, params: &Params) -> Vec<Gauge> {
    let rounds = story.repair.map(|repair| f64::from(repair.rounds));
    let calls = calls_per_round(story, params) as f64;
    vec![
        Gauge::new("repaired", "rounds", "rounds to repair").value(rounds),
        Gauge::new("repaired", "calls", "calls a round").value(calls),
    ]
}
