//! What each kind of timestamp promises: invariants, liveness, assumptions, and facts.

pub mod past;

use super::params::{CAUSAL_ORDER, EPSILON, EXTERNAL_ORDER, OFFSET, Source, source};
use super::{Replicate, Timestamps, Write};
use crate::clock_synchronization::readings::signed;
use engine::sim::{Acted, Assumption, Bindings, Broken, Fact, Invariant, Liveness};

const SPANNER: &str = "Corbett et al. 2012, sections 3 and 4.1.2";
const HYBRID: &str = "Kulkarni et al. 2014, theorem 1";

pub const INVARIANTS: &[Invariant<Timestamps>] = &[
    Invariant {
        name: EXTERNAL_ORDER,
        sentence: "A write that is asked for after another was acknowledged has a higher timestamp.",
        check: |_, past| order(past.overtaken, " was acknowledged"),
    },
    Invariant {
        name: CAUSAL_ORDER,
        sentence: "A write has a higher timestamp than any its node had seen.",
        check: |_, past| order(past.inverted, " was known to its node"),
    },
];

fn order(wrong: Option<(Write, Write)>, because: &str) -> Result<(), Broken> {
    let Some((first, second)) = wrong else { return Ok(()) };
    Err(Broken {
        nodes: vec![first.stamp.node, second.stamp.node],
        says: format!(
            "{} was written after {}{because}, and has the timestamp {} against {}.",
            second.value, first.value, second.stamp, first.stamp
        ),
    })
}

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::given(
        ["true-time", "Timestamps come from TrueTime.", "timestamps don't come from TrueTime"],
        SPANNER,
        |params, _| source(params) == Source::TrueTime,
    )
    .only(&[EXTERNAL_ORDER]),
    Assumption::skew_at_most(SPANNER, |params, _| params.us(EPSILON))
        .worded("Every clock is within ε of the true time.", "a clock was off by more than ε")
        .when(|params, _| source(params) == Source::TrueTime)
        .only(&[EXTERNAL_ORDER]),
    Assumption::given(
        [
            "hybrid-clocks",
            "Timestamps come from hybrid logical clocks.",
            "timestamps don't come from hybrid logical clocks",
        ],
        HYBRID,
        |params, _| source(params) == Source::Hybrid,
    )
    .only(&[CAUSAL_ORDER]),
    Assumption::custom(
        [
            "bounded-offset",
            "No timestamp arrives further ahead of a clock than the largest offset.",
            "clocks were further apart than the largest offset",
        ],
        "CockroachDB, --max-offset",
        |world, step| {
            step.delivered::<Timestamps>().is_none_or(|(id, Replicate(write))| {
                write.stamp.time.l_us - world.clock_us(id.to) <= signed(world.params().us(OFFSET))
            })
        },
    )
    .only(&[CAUSAL_ORDER]),
    Assumption::durable_disks("CockroachDB, server.clock.persist_upper_bound_interval")
        .only(&[CAUSAL_ORDER]),
];

/// A commit wait takes a second at the largest ε.
pub const LIVENESS: &[Liveness] = &[Liveness::answers(|_, _| 3_000_000)];

pub const FACTS: &[Fact<Timestamps>] = &[
    Fact::milestone("write-done", "{value} is acknowledged, with the timestamp {stamp}.", |seen| {
        let Acted { before, after, .. } = seen.acted()?;
        let done = after.volatile.as_ref()?.acknowledged;
        let is_new = before.volatile.as_ref()?.acknowledged != done;
        done.filter(|_| is_new).map(about)
    }),
    Fact::detail("commit-waits", "Node {node} waits until {stamp} has certainly passed.", |seen| {
        let Acted { before, after, .. } = seen.acted()?;
        let (was, is) = (before.volatile.as_ref()?, after.volatile.as_ref()?);
        is.begun.filter(|_| is.waiting.len() > was.waiting.len()).map(about)
    }),
    Fact::milestone("all-agree", "All running nodes hold {value}.", |seen| {
        let mut held = seen.up().map(|(_, disk, _)| disk.latest);
        // Not while a write is under way, so that it comes true again after one that changes nothing.
        let is_quiet = seen.world().in_flight_unordered().next().is_none()
            && seen.up().all(|(.., memory)| memory.waiting.is_empty());
        let first = held.next().filter(|_| is_quiet)??;
        held.all(|other| other == Some(first))
            .then(|| Bindings::default().with("value", first.value))
    }),
    Fact::milestone(
        "clock-poisoned",
        "Node {node} takes over a timestamp that is far ahead of its own clock.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            seen.delivered()?;
            let limit_us = seen.world().clock_us(node) + signed(seen.params().us(OFFSET));
            let is_new = before.stable.clock.l_us <= limit_us && after.stable.clock.l_us > limit_us;
            is_new.then(|| Bindings::node(node))
        },
    ),
    Fact::milestone(
        "write-refused",
        "Node {node} refuses {value}: its timestamp is too far in the future.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let (was, is) = (before.volatile.as_ref()?, after.volatile.as_ref()?);
            let (_, Replicate(write)) = seen.delivered()?;
            (is.refused > was.refused).then(|| Bindings::node(node).with("value", write.value))
        },
    ),
    Fact::milestone(
        "later-write-lost",
        "{value} was written after {other_value} was acknowledged, and is lost: its timestamp is lower.",
        |seen| {
            let (first, second) = seen.ghost().overtaken?;
            Some(about(second).with("other_value", first.value))
        },
    ),
];

fn about(write: Write) -> Bindings {
    Bindings::node(write.stamp.node).with("value", write.value).with("stamp", write.stamp)
}
