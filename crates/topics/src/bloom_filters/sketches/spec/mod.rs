//! What the sketches promise: invariants, liveness, and facts.

pub mod seen;

use super::{COLLECTOR, Sketches, are_complete, estimate, params};
use crate::common::absence::absent;
use engine::sim::numbers::number;
use engine::sim::{
    Bindings, Broken, Choice, Fact, Invariant, Liveness, NodeId, Observation, World,
};
use seen::{Sample, Seen, reports};

/// An estimate this many times the truth is far too high.
pub(super) const FAR: u64 = 2;
/// The number of distinct keys is close if it is off by no more than this.
const CLOSE_PERCENT: f64 = 3.0;

pub const INVARIANTS: &[Invariant<Sketches>] = &[Invariant {
    name: "never-too-low",
    sentence: "The count–min estimate of a key is never lower than its true count in the reported events.",
    check: |_, ghost| match ghost.too_low {
        None => Ok(()),
        Some((key, estimate, truth)) => Err(Broken {
            nodes: vec![COLLECTOR],
            says: format!(
                "The sketches say key {key} occurred {estimate} times. The true count is {truth}."
            ),
        }),
    },
}];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "all-reported",
    "The collector gets every station's sketches of its whole stream.",
    // A stream takes 4 s, and a report comes at least every 5 s.
    |_, _| 10_000_000,
    |world| reports(&world.cluster()).is_none() || has_all_reports(world),
)
.moves_with(&["all-counted"])
.over_when(|world| has_all_reports(world) && is_collector_in_touch(world))
.behind_when(|world| {
    absent(world, COLLECTOR, (0..world.nodes()).map(NodeId))
        .map(|_| "the collector has lost touch with a node")
})];

/// Whether the collector has each station's sketches of its whole stream.
fn has_all_reports(world: &World) -> bool {
    reports(&world.cluster()).is_some_and(|reports| {
        reports.iter().all(|report| report.events >= params::events(world.params()))
            && are_complete(reports, world.params())
    })
}

/// The collector goes on answering questions after the streams have ended, so it is still needed.
fn is_collector_in_touch(world: &World) -> bool {
    let answers = |asker, node| absent(world, asker, [node]).is_none();
    let mut stations = (0..world.nodes()).map(NodeId).filter(|node| *node != COLLECTOR);
    stations.any(|station| answers(COLLECTOR, station) && answers(station, COLLECTOR))
}

pub const FACTS: &[Fact<Sketches>] = &[
    Fact::milestone(
        "all-counted",
        "All {events} events are reported, with {distinct} distinct keys.",
        |seen| {
            let (sample, about) = all_reported(seen)?;
            Some(about.with("estimate", sample.distinct_estimate).with("beyond", sample.beyond))
        },
    ),
    Fact::milestone(
        "distinct-close",
        "All events are reported: {distinct} distinct keys, and the estimate is off by {percent}%.",
        |seen| all_reported(seen).filter(|(sample, _)| is_close(sample)).map(|(_, about)| about),
    ),
    Fact::milestone(
        "distinct-far",
        "All events are reported: {distinct} distinct keys, and the estimate is off by {percent}%.",
        |seen| all_reported(seen).filter(|(sample, _)| !is_close(sample)).map(|(_, about)| about),
    ),
    Fact::detail(
        "asked-exact",
        "The true count of key {key} is {truth}, and the estimate is {estimate}.",
        |seen| asked(seen, false),
    ),
    Fact::milestone(
        "asked-far-too-high",
        "The true count of key {key} is {truth}, and the estimate is {estimate}: far too high.",
        |seen| asked(seen, true),
    ),
    Fact::milestone(
        "too-low",
        "The sketches say key {key} occurred {estimate} times. The true count is {truth}.",
        |seen| seen.ghost().too_low.map(|(key, estimate, truth)| count(key, estimate, truth)),
    ),
];

/// The measurement of all events there are, in the step that completed them.
fn all_reported<'a>(seen: &Observation<'a, Sketches>) -> Option<(&'a Sample, Bindings)> {
    let total = params::events(seen.params()) * u64::from(seen.nodes().saturating_sub(1));
    let ghost = seen.ghost();
    let sample = ghost.samples.last().filter(|sample| ghost.is_new && sample.events == total)?;
    let about = Bindings::default()
        .with("events", sample.events)
        .with("distinct", sample.distinct)
        .with("percent", number(100.0 * sample.distinct_error().abs()));
    Some((sample, about))
}

pub(super) fn is_close(sample: &Sample) -> bool {
    100.0 * sample.distinct_error().abs() <= CLOSE_PERCENT
}

/// A reader's question, with the true count.
fn asked(seen: &Observation<'_, Sketches>, is_far: bool) -> Option<Bindings> {
    let Choice::Command { node: COLLECTOR, call, .. } = seen.step().choice else { return None };
    let key = u64::try_from(call.number(0)?).ok()?;
    let reports = reports(seen).filter(|reports| are_complete(reports, seen.params()))?;
    let truth = truth_of(seen.ghost(), key);
    let estimate = estimate(reports, key);
    (is_far == (estimate > FAR * truth)).then(|| count(key, estimate, truth))
}

fn count(key: u64, estimate: u64, truth: u64) -> Bindings {
    Bindings::nodes([COLLECTOR]).with("key", key).with("estimate", estimate).with("truth", truth)
}

pub(super) fn truth_of(ghost: &Seen, key: u64) -> u64 {
    u32::try_from(key).map_or(0, |cell| ghost.counts.get(cell))
}
