//! What SWIM's probes promise: invariants, liveness, assumptions, and facts.

use super::params::PERIOD;
use super::{Memory, Message, Probe, Swim};
use crate::common::sources::FIXED_SETTING;
use crate::common::text::percent;
use crate::failure_detectors::classes::{self, Wronged, is_alive};
use engine::sim::sorted::SortedMap;
use engine::sim::{
    Assumption, Bindings, Broken, Choice, Cluster, Fact, Invariant, Liveness, NodeId, Observation,
    Params, Transition,
};

const PAPER: &str = "Das, Gupta and Motivala 2002, section 3.1";
const NOTICED: &str = "crashes-noticed";
const TRUSTED: &str = "mistakes-end";

type Seen<'a> = Observation<'a, Swim>;

pub const INVARIANTS: &[Invariant<Swim>] = &[
    Invariant {
        name: "answers-fresh",
        sentence: "A member passes a probe only if it has answered a Ping since that probe began.",
        check: answers_fresh,
    },
    Invariant {
        name: "probed-in-time",
        sentence: "In a group of n, a node probes each of the others at least once in any 2n − 3 periods.",
        check: probed_in_time,
    },
];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::durable_disks(
        "Das, Gupta and Motivala 2002, section 3.1: period numbers are unique",
    )
    .worded(
        "A node's disk keeps the number of its period, so none is used twice.",
        "a disk was wiped",
    )
    .only(&["answers-fresh"]),
    Assumption::fixed(
        [
            "fixed-period",
            "The period stays the same.",
            "the period changed, but running timers did not",
        ],
        FIXED_SETTING,
        &[PERIOD.index()],
    )
    .only(&[NOTICED, TRUSTED]),
    Assumption::delay_at_most(PAPER, |params, _| params.us(PERIOD) / 2 - 1)
        .worded("A message takes less than half a period.", "a message took half a period")
        .only(&[TRUSTED]),
];

pub const LIVENESS: &[Liveness] = &[
    Liveness::new(
        NOTICED,
        "Every node that is up suspects every node that has crashed.",
        within_us,
        classes::is_complete::<Swim>,
    )
    .despite_down(|_, nodes| nodes - 1),
    Liveness::new(TRUSTED, "A node that is up is trusted again.", within_us, |world| {
        let cluster = world.cluster::<Swim>();
        let mut suspected = cluster.up().flat_map(|(_, _, memory)| &memory.suspected);
        !suspected.any(|node| is_alive(&cluster, *node))
    })
    .despite_down(|_, nodes| nodes - 1),
];

/// Two passes over all members, and time for the network and for slow clocks.
fn within_us(params: &Params, nodes: u16) -> u64 {
    3 * u64::from(nodes) * params.us(PERIOD) + 500_000
}

/// What the Pings of a node show, whatever numbers they carry.
#[derive(Clone, PartialEq, Hash, Debug)]
struct Probed {
    /// Whom it probes.
    target: NodeId,
    /// Whether that one has answered a Ping on its behalf since the probe began.
    has_answered: bool,
    /// For each node, probes since that one's last.
    waits: Vec<u16>,
}

/// What no node knows of a run.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Story {
    pub wronged: Wronged,
    /// By the node that probes, since it started.
    probes: SortedMap<NodeId, Probed>,
}

impl Story {
    /// Takes a step in.
    pub fn take_in(&mut self, seen: &Transition<'_, Swim>) {
        classes::observe(&mut self.wronged, seen);
        if let Some(node) = seen.crashed() {
            self.probes.remove(&node);
        }
        if let Some((id, Message::Ping { asker, .. })) = seen.delivered()
            && let Some(probed) = self.probes.get_mut(asker)
        {
            probed.has_answered |= probed.target == id.to;
        }
        if let Choice::Fire(_) = seen.step().choice
            && let Some((id, Message::Ping { .. })) = seen.sent().next()
        {
            let before = self.probes.remove(&id.from).map(|probed| probed.waits);
            let mut waits = before.unwrap_or_else(|| vec![0; usize::from(seen.nodes())]);
            for (other, wait) in seen.ids().zip(&mut waits) {
                *wait = if other == id.to || other == id.from { 0 } else { wait.saturating_add(1) };
            }
            self.probes.insert(id.from, Probed { target: id.to, has_answered: false, waits });
        }
    }
}

/// No node counts an answer that was given before its probe began.
fn answers_fresh(cluster: &Cluster<'_, Swim>, story: &Story) -> Result<(), Broken> {
    let has_passed = |node| cluster.memory(node).and_then(|memory| memory.probe?.answer).is_some();
    let fooled = story.probes.iter().find(|(node, one)| !one.has_answered && has_passed(**node));
    let Some((&node, &Probed { target, .. })) = fooled else { return Ok(()) };
    let says = format!("Node {node} takes an old answer for a sign of life from node {target}.");
    Err(Broken { nodes: vec![node, target], says })
}

/// Each of the others is probed in time: at worst first in one pass, and last in the next.
fn probed_in_time(cluster: &Cluster<'_, Swim>, story: &Story) -> Result<(), Broken> {
    let most = (2 * cluster.nodes()).saturating_sub(3);
    let forgotten = story.probes.iter().find_map(|(node, probed)| {
        let (other, _) = cluster.ids().zip(&probed.waits).find(|(_, wait)| **wait >= most)?;
        Some((*node, other))
    });
    let Some((node, other)) = forgotten else { return Ok(()) };
    let says = format!("Node {node} has not probed node {other} for {most} periods.");
    Err(Broken { nodes: vec![node, other], says })
}

pub const FACTS: &[Fact<Swim>] = &[
    Fact::milestone("suspected-live", "Node {node} suspects node {other}, which is up.", |seen| {
        newly_suspected(seen, true)
    }),
    Fact::milestone(
        "crash-noticed",
        "Node {node} suspects node {other}, which has crashed.",
        |seen| newly_suspected(seen, false),
    ),
    Fact::milestone(
        "all-noticed",
        "Every node that is up suspects every node that has crashed.",
        |seen| Some(Bindings::default().with("crashed", classes::all_noticed(seen)?)),
    ),
    Fact::detail("trusted-again", "Node {node} trusts node {other} again.", |seen| {
        let (node, before, after) = acted(seen)?;
        let other = before.suspected.iter().find(|other| !after.suspected.contains(*other))?;
        Some(of_two(node, *other))
    }),
    Fact::milestone(
        "rescued",
        "Node {other} has answered node {node} through node {helper}.",
        |seen| {
            let (node, before, after) = acted(seen)?;
            let Probe { target, answer } = after.probe?;
            let by = answer?.by;
            let is_new = before.probe.is_some_and(|probe| probe.answer.is_none());
            (is_new && by != target).then(|| of_two(node, target).with("helper", by))
        },
    ),
    Fact::milestone(
        "each-other",
        "Nodes {node} and {other} suspect each other, and both are up.",
        |seen| classes::each_other(seen).map(|(one, other)| of_two(one, other)),
    ),
    Fact::detail("probes-10000", "10,000 probes are over: {share} of them failed.", |seen| {
        let (_, before, after) = acted(seen)?;
        let (probes, failed) = probes(seen);
        let is_now = before.probes.0 < after.probes.0 && probes == 10_000;
        is_now.then(|| {
            Bindings::default().with("share", percent(f64::from(failed) / f64::from(probes)))
        })
    }),
];

/// Probes of all nodes that are up, and how many of them failed.
pub fn probes(cluster: &Cluster<'_, Swim>) -> (u32, u32) {
    cluster.up().fold((0, 0), |(probes, failed), (_, _, memory)| {
        (probes + memory.probes.0, failed + memory.probes.1)
    })
}

/// The node that acted, as its memory was and is.
fn acted<'a>(seen: &Seen<'a>) -> Option<(NodeId, &'a Memory, &'a Memory)> {
    let acted = seen.acted()?;
    Some((acted.node, acted.before.volatile.as_ref()?, acted.after.volatile.as_ref()?))
}

fn of_two(node: NodeId, other: NodeId) -> Bindings {
    Bindings::nodes([node, other]).with("node", node).with("other", other)
}

/// In this step a node came to suspect another, which is up or not.
fn newly_suspected(seen: &Seen<'_>, is_up: bool) -> Option<Bindings> {
    let (node, before, after) = acted(seen)?;
    let other = *after.suspected.iter().find(|other| !before.suspected.contains(*other))?;
    (is_alive(seen, other) == is_up).then(|| of_two(node, other))
}
