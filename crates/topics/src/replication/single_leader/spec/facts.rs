//! The facts of replication with a single leader, for captions and goals.

use super::ghost::{self, latest_leader};
use crate::common::reach::why_no_quorum;
use crate::common::roles;
use crate::common::text::{ms_or_seconds, several};
use crate::replication::single_leader::params::PATIENCE;
use crate::replication::single_leader::rules::failover::needed_to_take_over;
use crate::replication::single_leader::{
    Entry, LETTERS_MAX, Leading, Position, SingleLeader, Volatile, at, text,
};
use engine::sim::pages::Pages;
use engine::sim::{Acted, Bindings, Choice, Cluster, Fact, Flight, NodeId, Observation};

pub type Seen<'a> = Observation<'a, SingleLeader>;

pub const FACTS: &[Fact<SingleLeader>] = &[
    Fact::milestone("leader-elected", "Node {node} leads in epoch {epoch}.", |seen| {
        Some(roles::leader_elected(seen)?.with("epoch", acted_leading(seen)?.epoch))
    }),
    Fact::detail(
        "took-over",
        "Node {node} leads. Acknowledged writes that it lacks: {lost}.",
        |seen| {
            let about = roles::leader_elected(seen)?;
            let log = &seen.acted()?.after.stable.history.log;
            Some(about.with("lost", seen.ghost().missing_in(log).count()))
        },
    ),
    Fact::milestone(
        "leader-crashed",
        "Node {node}, which led, has crashed.",
        roles::leader_crashed,
    ),
    Fact::holds_for(
        2,
        "two-leaders",
        "Nodes {node} and {other} both think they lead.",
        roles::leads::<SingleLeader>,
    ),
    Fact::detail("write-acknowledged", "{value} is acknowledged: {copies}.", |seen| {
        told(seen).filter(|_| is_asked(seen))
    }),
    Fact::detail(
        "other-write-acknowledged",
        "Another client's {value} is acknowledged: {copies}.",
        |seen| told(seen).filter(|_| !is_asked(seen)),
    ),
    Fact::milestone(
        "acknowledged-write-lost",
        "Node {node} leads without {writes} that had been acknowledged.",
        |seen| {
            let (node, _, log) = latest_leader(seen)?;
            let lost = seen.ghost().missing_in(log).count();
            (lost > 0).then(|| Bindings::node(node).with("writes", several(lost, "write")))
        },
    ),
    Fact::milestone(
        "split-brain",
        "Node {node} acknowledges {value}, though node {other} leads by now.",
        |seen| {
            let (node, entry, _) = acknowledged(seen)?;
            let (other, epoch, _) = latest_leader(seen)?;
            (epoch > entry.epoch).then(|| {
                Bindings::nodes([node, other])
                    .with("node", node)
                    .with("other", other)
                    .with("value", entry.value)
            })
        },
    ),
    Fact::milestone(
        "gave-up-waiting",
        "Node {node} stops waiting for its followers, and answers without them.",
        |seen| {
            let (before, after) = leadings(seen)?;
            (!before.gave_up && after.gave_up)
                .then(|| Bindings::node(seen.actor().unwrap_or_default()))
        },
    ),
    Fact::milestone(
        "leader-resigned",
        "Node {node} stops waiting for word from a follower, and resigns.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let led = before.volatile.as_ref()?.leading().is_some();
            let is_alone = matches!(seen.step().choice, Choice::Fire(_))
                && after.volatile.as_ref()?.leading().is_none();
            (led && is_alone).then(|| Bindings::node(node))
        },
    ),
    Fact::milestone(
        "writes-dropped",
        "Node {node} drops what its new leader doesn't have: {writes}.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let dropped = after.stable.dropped.iter_from(before.stable.dropped.len());
            let dropped = &Pages::from_iter(dropped.copied());
            let is_long = dropped.len() > LETTERS_MAX;
            let writes = if is_long { several(dropped.len(), "write") } else { text(dropped) };
            (!dropped.is_empty()).then(|| Bindings::node(node).with("writes", writes))
        },
    ),
    Fact::milestone(
        "logs-differ",
        "Nodes {node} and {other} have different writes at position {position}.",
        |seen| {
            let (node, other, position) = difference(seen)?;
            Some(
                Bindings::nodes([node, other])
                    .with("node", node)
                    .with("other", other)
                    .with("position", position),
            )
        },
    ),
    Fact::detail(
        "too-few-to-lead",
        "Node {node} can't take over: it has heard from {heard} nodes and needs {needed}.",
        |seen| {
            let Acted { node, before, .. } = seen.acted()?;
            let Some(Volatile::TakingOver { answered, .. }) = &before.volatile else { return None };
            let needed = needed_to_take_over(seen.params(), seen.nodes());
            (matches!(seen.step().choice, Choice::Fire(_)) && answered.len() < usize::from(needed))
                .then(|| Bindings::node(node).with("heard", answered.len()).with("needed", needed))
        },
    ),
    Fact::milestone(
        "stale-read",
        "Node {node} answers a read without {missing} that clients were told of.",
        |seen| {
            let Choice::Command { node, call, .. } = seen.step().choice else { return None };
            let log = &seen.disk(*node)?.history.log;
            let missing = seen.ghost().missing_in(log).count();
            (call.arguments.is_empty() && missing > 0)
                .then(|| Bindings::node(*node).with("missing", several(missing, "write")))
        },
    ),
    Fact::milestone(
        "read-went-back",
        "Node {node} answers a read without {value}, which an earlier read returned.",
        |seen| {
            let node = seen.actor().filter(|_| ghost::is_read(seen.step().choice))?;
            let value = seen.ghost().read_but_missing_in(&seen.disk(node)?.history.log)?;
            Some(Bindings::node(node).with("value", value))
        },
    ),
    Fact::detail(
        "timeout-too-short",
        "Nobody leads: a failover timeout of {timeout} is too short for a round trip of {trip}.",
        timeout_too_short,
    ),
];

/// A node has just stopped waiting for answers that could not have arrived yet, and nobody leads.
fn timeout_too_short(seen: &Seen<'_>) -> Option<Bindings> {
    let Choice::Fire(_) = seen.step().choice else { return None };
    let Acted { node, before, .. } = seen.acted()?;
    let timeout_us = seen.params().us(PATIENCE);
    let waits_us = match before.volatile.as_ref()? {
        Volatile::Leading(_) => timeout_us / 2,
        Volatile::TakingOver { .. } => timeout_us,
        Volatile::Following(_) => return None,
    };

    let needed = needed_to_take_over(seen.params(), seen.nodes());
    let has_quorum = || why_no_quorum(seen.world(), seen.nodes(), needed).is_none();
    if latest_leader(seen).is_some() || !has_quorum() {
        return None;
    }

    let there_us = fastest_us(seen, |flight| flight.id.from == node)?;
    let back_us = fastest_us(seen, |flight| flight.id.from != node)?;
    let trip_us = there_us + back_us;
    (trip_us > waits_us).then(|| {
        Bindings::node(node)
            .with("timeout", ms_or_seconds(timeout_us as f64))
            .with("trip", ms_or_seconds(trip_us as f64))
    })
}

/// How long the fastest of these messages takes, of those that are going to arrive.
fn fastest_us(seen: &Seen<'_>, is_wanted: impl Fn(&Flight) -> bool) -> Option<u64> {
    let flights = seen.world().in_flight_unordered().filter(|flight| is_wanted(flight));
    let arriving = flights.filter(|flight| !flight.will_be_lost && flight.ends_us != u64::MAX);
    arriving.map(|flight| flight.ends_us.saturating_sub(flight.sent_us)).min()
}

fn acted_leading<'a>(seen: &Seen<'a>) -> Option<&'a Leading> {
    seen.acted()?.after.volatile.as_ref()?.leading()
}

/// What the acting leader kept before and after the step.
fn leadings<'a>(seen: &Seen<'a>) -> Option<(&'a Leading, &'a Leading)> {
    let Acted { before, after, .. } = seen.acted()?;
    Some((before.volatile.as_ref()?.leading()?, after.volatile.as_ref()?.leading()?))
}

/// The last write that counts since this step, and who says so.
fn acknowledged<'a>(seen: &Seen<'a>) -> Option<(NodeId, &'a Entry, Position)> {
    let (before, after) = leadings(seen)?;
    let Acted { node, after: parts, .. } = seen.acted()?;
    let entry = at(&parts.stable.history.log, after.acknowledged)?;
    (after.acknowledged > before.acknowledged).then_some((node, entry, after.acknowledged))
}

/// What a client has just been told of, and how many nodes have it.
fn told(seen: &Seen<'_>) -> Option<Bindings> {
    let (node, entry, position) = acknowledged(seen)?;
    let copies = seen.ids().filter(|id| {
        seen.disk(*id).is_some_and(|disk| at(&disk.history.log, position) == Some(entry))
    });
    let copies = match copies.count() {
        0 | 1 => "only the leader has it".to_owned(),
        copies => format!("{copies} nodes have it"),
    };
    Some(Bindings::node(node).with("value", entry.value).with("copies", copies))
}

/// Whether the client that was told is the reader, or one of a scenario.
fn is_asked(seen: &Seen<'_>) -> bool {
    let is_answered =
        |(before, after): (&Leading, &Leading)| before.clients.len() > after.clients.len();
    matches!(seen.step().choice, Choice::Command { .. }) || leadings(seen).is_some_and(is_answered)
}

/// Two nodes with different writes at the same position, and the first such position.
fn difference(cluster: &Cluster<'_, SingleLeader>) -> Option<(NodeId, NodeId, Position)> {
    let logs = || cluster.ids().filter_map(|node| Some((node, &cluster.disk(node)?.history.log)));
    logs().find_map(|(node, log)| {
        logs().filter(|(other, _)| *other > node).find_map(|(other, others)| {
            let at = Some(log.shared_len(others)).filter(|at| *at < log.len().min(others.len()))?;
            Some((node, other, Position::try_from(at).ok()? + 1))
        })
    })
}
