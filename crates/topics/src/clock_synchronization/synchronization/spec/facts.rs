//! The facts of synchronized clocks, for captions and goals.

use super::invariants::Nodes;
use super::truth::{Mistake, measured};
use super::{is_confused, is_with_majority, reading};
use crate::clock_synchronization::readings::{signed, signed_ms};
use crate::clock_synchronization::synchronization::rules::KEPT_MAX;
use crate::clock_synchronization::synchronization::{Measured, Message, Synchronization, Volatile};
use crate::common::text::ms;
use engine::sim::{Acted, Bindings, Fact, NodeId, Observation};

/// Whether it is a mistake to reject `other`. A majority can be wrong, so its clock must be right too.
fn is_beyond_doubt(cluster: &Nodes<'_>, node: NodeId, other: NodeId) -> bool {
    let is_right = reading(cluster, other).is_some_and(|clock| clock.ahead_us.abs() < WRONG_US);
    is_right && is_with_majority(cluster, node, other)
}

/// The acting node, and a clock that it has just ceased to believe and that passes `test`.
fn rejection(
    seen: &Observation<'_, Synchronization>,
    test: impl Fn(NodeId, NodeId) -> bool,
) -> Option<Bindings> {
    let Acted { node, before, after } = seen.acted()?;
    let (was, is) = (before.volatile.as_ref()?, after.volatile.as_ref()?);
    let mut new = is.falsetickers.iter().filter(|other| !was.falsetickers.contains(other));
    let other = *new.find(|other| test(node, **other))?;
    Some(Bindings::nodes([node, other]).with("node", node).with("other", other))
}

/// A measurement that is wrong by this much is told of.
pub const WRONG_US: i64 = 10_000;
/// A clock that is wrong by this much is told of.
const FAR_US: i64 = 100_000;

pub const FACTS: &[Fact<Synchronization>] = &[
    Fact::detail(
        "measured",
        "Node {node} measures {offset} to node {other}, with a delay of {delay}.",
        |seen| {
            let (measured, mistake) = measured(seen)?;
            Some(about(seen, &measured, &mistake)?.with("delay", ms(measured.exchange.delay_us())))
        },
    ),
    Fact::detail(
        "wrongly-measured",
        "Node {node} measures {offset} to node {other}. It can't tell that is off by {error}.",
        |seen| {
            let (measured, mistake) = measured(seen)?;
            let error_us = Some(mistake.error_us.abs()).filter(|us| *us >= WRONG_US)?;
            Some(about(seen, &measured, &mistake)?.with("error", ms(error_us)))
        },
    ),
    Fact::milestone(
        "in-sync",
        "All corrections are done. Of the corrected clocks, the worst was {error} off.",
        |seen| {
            let truth = seen.ghost();
            truth.is_in_sync.then(|| Bindings::default().with("error", ms(truth.error_in_sync_us)))
        },
    ),
    Fact::milestone(
        "eight-exchanges",
        "Node {node} has made eight exchanges with a server, and will be {error} off.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let (was, is) = (before.volatile.as_ref()?, after.volatile.as_ref()?);
            let full =
                |memory: &Volatile| memory.exchanges.values().any(|kept| kept.len() == KEPT_MAX);
            let reading = reading(seen, node).filter(|_| full(is) && !full(was))?;
            let pending_us = is.correction.pending_us(seen.world().clock_us(node));
            let error_us = reading.ahead_us + pending_us;
            Some(Bindings::node(node).with("error", ms(error_us.abs())))
        },
    ),
    Fact::milestone(
        "averaged",
        "Node {node} compares {count} clocks, and averages those that are close together.",
        |seen| {
            let acted = seen.acted()?;
            let told = seen.sent().filter(|(_, message)| matches!(message, Message::Adjust { .. }));
            let count = told.count();
            (count > 0).then(|| Bindings::node(acted.node).with("count", count + 1))
        },
    ),
    Fact::milestone(
        "falseticker",
        "Node {node} no longer believes node {other}: by its measurements, that clock is too far from the rest.",
        |seen| rejection(seen, |node, other| node != other && !is_beyond_doubt(seen, node, other)),
    ),
    Fact::milestone(
        "no-majority",
        "Node {node} finds no majority among the servers that it hears.",
        |seen| {
            let mut undecided = seen.up().filter(|(.., memory)| memory.is_undecided);
            undecided
                .find(|(node, ..)| !is_confused(seen, *node))
                .map(|(node, ..)| Bindings::node(node))
        },
    ),
    Fact::milestone("clock-far-off", "The clock of node {node} is more than 100 ms off.", |seen| {
        let is_far = |node: &NodeId| {
            let reading = reading(seen, *node);
            reading.is_some_and(|one| one.claim_us.is_some() && one.ahead_us.abs() > FAR_US)
        };
        seen.ids().find(is_far).map(Bindings::node)
    }),
    Fact::milestone(
        "clock-made-worse",
        "Node {node}'s correction has moved its clock away from the true time.",
        |seen| {
            let now_us = signed(seen.world().now_us());
            let is_worse = |node: &NodeId| {
                let uncorrected_us = (seen.world().clock_us(*node) - now_us).abs();
                let reading = reading(seen, *node).filter(|reading| reading.claim_us.is_some());
                reading.is_some_and(|reading| reading.ahead_us.abs() >= uncorrected_us + WRONG_US)
            };
            let mut undisturbed = seen.ids().filter(|node| !seen.ghost().upset.contains(node));
            undisturbed.find(is_worse).map(Bindings::node)
        },
    ),
    Fact::milestone(
        "right-clock-rejected",
        "Node {node} rejects node {other} by mistake: its own measurements contradict each other.",
        |seen| rejection(seen, |node, other| node != other && is_beyond_doubt(seen, node, other)),
    ),
    Fact::milestone(
        "own-clock-left-out",
        "Node {node} leaves its own clock out of the average: it is too far from the rest.",
        |seen| rejection(seen, |node, other| node == other),
    ),
    Fact::milestone(
        "measurements-contradict",
        "The servers agree, but node {node}'s own measurements of them contradict each other.",
        |seen| seen.ids().find(|node| is_confused(seen, *node)).map(Bindings::node),
    ),
];

/// The offset is the one that remained to the client's clock, and not to its oscillator.
fn about(
    seen: &Observation<'_, Synchronization>,
    measured: &Measured,
    mistake: &Mistake,
) -> Option<Bindings> {
    let corrected_us = seen.acted()?.before.volatile.as_ref()?.correction.at(measured.exchange.t4);
    let about = Bindings::nodes([mistake.client, mistake.server]).with("node", mistake.client);
    let offset = signed_ms(measured.offset_us - corrected_us);
    Some(about.with("other", mistake.server).with("offset", offset))
}
