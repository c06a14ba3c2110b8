//! What the clocks promise: invariants, assumptions, and facts.

pub mod past;

use super::Clocks;
use super::params::{CLOCK_CONDITION, EVENTS, VECTORS_EXACT};
use engine::sim::{Acted, Assumption, Bindings, Fact, Invariant, NodeId};

pub const INVARIANTS: &[Invariant<Clocks>] = &[
    Invariant {
        name: CLOCK_CONDITION,
        sentence: "If one event happened before another, its Lamport stamp is lower.",
        check: |_, past| past.clock_condition(),
    },
    Invariant {
        name: VECTORS_EXACT,
        sentence: "One event happened before another exactly if its vector is lower.",
        check: |_, past| past.vectors_exact(),
    },
];

pub const ASSUMPTIONS: &[Assumption] =
    &[Assumption::durable_disks("Lamport 1978: a clock only grows (IR1), and no process fails")];

pub const FACTS: &[Fact<Clocks>] = &[
    Fact::detail(
        "clock-jumped",
        "The Lamport clock of node {node} jumps from {from} to {to}, past the stamp of the message.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let (from, to) = (before.stable.lamport, after.stable.lamport);
            (to > from + 1).then(|| Bindings::node(node).with("from", from).with("to", to))
        },
    ),
    Fact::milestone(
        "ordered-anyway",
        "Lamport's stamps put event {first} before event {second}, yet neither happened before the other.",
        |seen| {
            let (first, second) = seen.ghost().ordered_anyway()?;
            let about = Bindings::nodes([first.node, second.node]);
            Some(about.with("first", first).with("second", second))
        },
    ),
    Fact::milestone(
        "learned-indirectly",
        "Node {node} now knows of node {origin}, without a message from it: node {via} passed that on.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let (id, _) = seen.delivered()?;
            let (before, after) = (&before.stable.vector, &after.stable.vector);
            let is_new = |other: &NodeId| before.get(*other) == 0 && after.get(*other) > 0;
            let mut others = seen.ids().filter(|other| *other != node && *other != id.from);
            let origin = others.find(is_new)?;
            let about = Bindings::nodes([origin, id.from, node]).with("node", node);
            Some(about.with("origin", origin).with("via", id.from))
        },
    ),
    Fact::milestone(
        "run-over",
        "All {events} events have happened. Of the pairs on different nodes, {concurrent} are concurrent.",
        |seen| {
            let is_over = seen.ids().all(|id| seen.disk(id).is_some_and(|disk| disk.left == 0));
            let has_run = seen.ids().all(|id| seen.ghost().last(id).is_some());
            let is_asked = seen.params().count(EVENTS) > 0;
            if !is_asked || !is_over || !has_run || seen.messages().next().is_some() {
                return None;
            }
            let (pairs, concurrent) = seen.ghost().pairs();
            let percent = (200 * concurrent + pairs) / (2 * pairs.max(1));
            let events = seen.ghost().events().count();
            let about = Bindings::nodes(seen.ids()).with("events", events);
            Some(about.with("concurrent", format!("{percent}%")))
        },
    ),
];
