//! What replication without a leader promises: invariants, liveness, assumptions, and facts.

pub mod ghost;
pub mod store;

use super::meter::STEP_MS;
use super::params::{BEHIND, Command, FRESH, MEASURE, N, PATIENCE, Quorums, R, REPAIR, STRICT, W};
use super::{Leaderless, Message, Record, Request, Volatile, is_older};
use crate::common::quorum::intersect;
use crate::common::quorum_register::reached;
use crate::common::reach::why_no_quorum;
use crate::common::sources::FIXED_SETTING;
use crate::replication::spec::steady;
use engine::sim::customers::{Leg, Visit};
use engine::sim::{
    Acted, Assumption, Bindings, Choice, Cluster, Commands, Fact, Invariant, Liveness, NodeId,
    Observation, Outcome, Params, Step, World,
};
use ghost::{Ghost, Stale, value};

const DYNAMO: &str = "DeCandia et al. 2007, section 4.5";
const CONVERGE: &str = "copies-converge";
const ANSWER_US: u64 = 1_000_000;

pub type Seen<'a> = Observation<'a, Leaderless>;

/// How long a copy may stay old after a write was acknowledged, before it counts as left behind.
const BEHIND_US: u64 = 5_000_000;

/// This many reads right after an acknowledgment make a measurement,
const MEASURED: u32 = 1_000;
/// and those that begin this many steps later are set beside them.
const LATER: u32 = 2;

pub const INVARIANTS: &[Invariant<Leaderless>] = &[Invariant {
    name: FRESH,
    sentence: "A read returns no value that an acknowledged write had replaced before the read began.",
    check: |cluster, ghost| match cluster.world().account_of_customers() {
        Some(account) => account.check_fresh(),
        None => ghost.fresh(cluster),
    },
}];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::fixed(
        [
            "fixed-quorums",
            "N, W, and R stay the same.",
            "N, W, or R changed, so a new read may miss an old write",
        ],
        FIXED_SETTING,
        &[N.index(), W.index(), R.index()],
    )
    .only(&[FRESH, CONVERGE]),
    Assumption::given(
        ["overlapping-quorums", "W + R > N.", "W + R is not more than N"],
        DYNAMO,
        |params, nodes| {
            let Quorums { n, w, r } = Quorums::of(params, nodes);
            intersect(n, w, r)
        },
    )
    .only(&[FRESH]),
    Assumption::custom(
        [
            "clocks-order-writes",
            "Clocks give a later write a later timestamp.",
            "a clock gave a later write an earlier timestamp",
        ],
        "Cassandra documentation, Dynamo: Data Versioning",
        clock_is_ahead,
    )
    .only(&[FRESH]),
    Assumption::durable_disks("DeCandia et al. 2007, section 4.5: a write relies on its W copies")
        .only(&[FRESH]),
    steady(&[REPAIR.index()]).only(&[CONVERGE]),
];

pub const LIVENESS: &[Liveness] = &[
    Liveness::answers(|_, _| ANSWER_US)
        .despite_down(|params, nodes| Quorums::of(params, nodes).n - needed(params, nodes))
        .stuck_when(why_silent)
        .behind_when(why_behind),
    Liveness::new(
        CONVERGE,
        "All replicas come to hold the same value.",
        |params, nodes| 2 * u64::from(Quorums::of(params, nodes).n) * params.us(REPAIR) + ANSWER_US,
        |world| {
            let copy = |id| world.cluster::<Leaderless>().disk(NodeId(id)).map(|disk| disk.record);
            (1..Quorums::of(world.params(), world.nodes()).n).all(|id| copy(id) == copy(0))
        },
    ),
];

/// A node that takes a write has a clock that is past the timestamps of all writes that were
/// acknowledged or read. Within one millisecond, the node's number decides.
fn clock_is_ahead(world: &World, step: &Step<'_>) -> bool {
    let node = match step.choice {
        Choice::Command { node, call, .. } if Command::parse(call) != Ok(Command::Read) => node,
        Choice::Customer(Visit { writes: Some(_), leg: Leg::Reaches(node), .. }) => node,
        _ => return true,
    };
    let latest = world.ghost::<Leaderless>().and_then(Ghost::latest_known);
    let now = (world.clock_us(*node) / 1_000, node.0, u32::MAX);
    latest.is_none_or(|record| record.stamp < now)
}

/// How many replicas it takes to serve both reads and writes.
fn needed(params: &Params, nodes: u16) -> u16 {
    let Quorums { w, r, .. } = Quorums::of(params, nodes);
    w.max(r)
}

fn why_silent(world: &World) -> Option<&'static str> {
    let (params, nodes) = (world.params(), world.nodes());
    if reached(world, Quorums::of(params, nodes).n).any(|homes| homes < needed(params, nodes)) {
        return Some("a node is in touch with too few replicas");
    }
    // A request takes two messages, each of which may use a tenth of the time.
    (params.us(PATIENCE) < ANSWER_US / 5).then_some("nodes give up before the replies can arrive")
}

fn why_behind(world: &World) -> Option<&'static str> {
    let homes = Quorums::of(world.params(), world.nodes()).n;
    let counted = if world.params().on(STRICT) { homes } else { world.nodes() };

    why_no_quorum(world, counted, needed(world.params(), world.nodes())).or_else(|| {
        // A write that fails gets no answer: its coordinator just forgets it.
        let last = world.operations().last().filter(|_| !world.has_customers())?;
        let memory = world.cluster::<Leaderless>().memory(last.node)?;
        let is_open = memory.requests.iter().any(|request| request.client == Some(last.id));
        let is_done = matches!(last.done, Some((_, Outcome::Done(_))));
        (!is_open && !is_done).then_some("the last request got too few answers")
    })
}

pub const FACTS: &[Fact<Leaderless>] = &[
    Fact::detail("write-acknowledged", "{w} of the nodes confirm the write of {value}.", |seen| {
        let (node, answered) = answered(seen)?;
        answered.is_write.then(|| {
            Bindings::node(node)
                .with("value", value(answered.record))
                .with("w", answered.quorum.count_ones())
        })
    }),
    Fact::detail("read-answered", "Node {node} answers the read: {value}.", |seen| {
        let (node, answered) = answered(seen)?;
        (!answered.is_write).then(|| Bindings::node(node).with("value", value(answered.record)))
    }),
    Fact::milestone(
        "stale-read",
        "Node {node} answers {value}, though {newer} was acknowledged before.",
        |seen| {
            let (node, answered) = answered(seen)?;
            let Stale { read, expected, got, .. } = seen.ghost().stale?;
            (read == answered.client).then(|| {
                Bindings::node(node).with("value", value(got)).with("newer", expected.value)
            })
        },
    ),
    Fact::milestone(
        "unacknowledged-read",
        "Node {node} answers {value}, a write that has not been acknowledged.",
        |seen| {
            let (node, answered) = answered(seen)?;
            let record = answered.record.filter(|_| !answered.is_write)?;
            // The ghost doesn't follow the writes of the node that measures.
            let is_measured = seen.params().on(MEASURE) && record.stamp.1 + 1 == seen.nodes();
            let is_unknown = !is_measured && !seen.ghost().was_told(&record);
            is_unknown.then(|| Bindings::node(node).with("value", value(answered.record)))
        },
    ),
    Fact::milestone(
        "too-few-answers",
        "Node {node} gives up: {answers} of {needed} nodes have answered.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let (was, is) =
                (&before.volatile.as_ref()?.requests, &after.volatile.as_ref()?.requests);
            let is_gone =
                |request: &&Request| is.iter().all(|other| other.number != request.number);
            let failed = was.iter().filter(|request| !request.is_answered).find(is_gone)?;
            let needed = failed.needed();
            matches!(seen.step().choice, Choice::Fire(_)).then(|| {
                Bindings::node(node).with("answers", failed.answers.len()).with("needed", needed)
            })
        },
    ),
    Fact::milestone(
        "hint-kept",
        "Node {node} keeps {value} for node {home}, which doesn't answer.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let is_new = |(home, record): &(&NodeId, &Record)| {
                before.stable.hints.get(*home) != Some(*record)
            };
            let (home, record) = after.stable.hints.iter().find(is_new)?;
            Some(Bindings::node(node).with("value", record.value).with("home", home))
        },
    ),
    Fact::milestone(
        "hint-delivered",
        "Node {home} gets {value}, which node {node} had kept for it.",
        |seen| {
            let (id, Message::Handoff(record)) = seen.delivered()? else { return None };
            Some(Bindings::nodes([id.from, id.to]).with("home", id.to).with("value", record.value))
        },
    ),
    Fact::detail("copy-repaired", "Node {node} had an old copy, and has {value} now.", |seen| {
        let (id, Message::Repair(record)) = seen.delivered()? else { return None };
        let was_old = is_older(seen.acted()?.before.stable.record, Some(*record));
        was_old.then(|| Bindings::node(id.to).with("value", record.value))
    }),
    Fact::detail("homes-agree", "All {n} replicas have {value}.", |seen| {
        let n = quorums(seen).n;
        let record = seen.disk(NodeId(0))?.record?;
        let all = (0..n)
            .all(|home| seen.disk(NodeId(home)).is_some_and(|disk| disk.record == Some(record)));
        all.then(|| Bindings::nodes((0..n).map(NodeId)).with("n", n).with("value", record.value))
    }),
    Fact::detail(
        "staleness-measured",
        "Of {reads} reads right after an acknowledgment, {stale} missed the write. Of those that came {later} later, {stale_later} did.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let reads = |memory: &Volatile| memory.meter.reads.first().map(|(reads, _)| *reads);
            let (was, is) = (reads(before.volatile.as_ref()?)?, reads(after.volatile.as_ref()?)?);
            let share = |steps: u32| {
                let (reads, stale) = after.volatile.as_ref()?.meter.reads.get(steps as usize)?;
                Some(format!("{}%", (percent(*stale, *reads) + 0.5) as u32))
            };
            (was < MEASURED && is >= MEASURED).then_some(())?;
            Some(
                Bindings::node(node)
                    .with("reads", is)
                    .with("stale", share(0)?)
                    .with("later", format!("{} ms", LATER * STEP_MS))
                    .with("stale_later", share(LATER)?),
            )
        },
    ),
    Fact::milestone(
        BEHIND,
        "Node {node} still has {value}, at least five seconds after {newer} was acknowledged.",
        |seen| {
            let writes =
                seen.operations().iter().rev().filter(|one| !one.call.arguments.is_empty());
            let done_us = writes.filter_map(|write| Some(write.done.as_ref()?.0)).next()?;
            let newest = seen.ghost().acknowledged?;
            if seen.time_us() < done_us + BEHIND_US {
                return None;
            }
            let homes = seen.up().take_while(|(node, ..)| node.0 < quorums(seen).n);
            let (node, disk, _) =
                homes.into_iter().find(|(_, disk, _)| is_older(disk.record, Some(newest)))?;
            Some(Bindings::node(node).with("value", value(disk.record)).with("newer", newest.value))
        },
    ),
    Fact::milestone(
        "read-went-back",
        "Node {node} answers a read without {value}, which an earlier read returned.",
        |seen| {
            let (node, answered) = answered(seen)?;
            let missed = seen.ghost().went_back.filter(|missed| missed.read == answered.client)?;
            Some(Bindings::node(node).with("value", missed.expected.value))
        },
    ),
];

pub(super) fn quorums(cluster: &Cluster<'_, Leaderless>) -> Quorums {
    Quorums::of(cluster.params(), cluster.nodes())
}

/// What the acting node has told a client in this step.
fn answered(seen: &Seen<'_>) -> Option<(NodeId, super::Answered)> {
    let Acted { node, before, after } = seen.acted()?;
    let answered = after.volatile.as_ref()?.answered?;
    (before.volatile.as_ref()?.answered != Some(answered)).then_some((node, answered))
}

pub fn percent(part: u32, of: u32) -> f64 {
    100.0 * f64::from(part) / f64::from(of.max(1))
}
