//! What PBFT promises: invariants, liveness, and assumptions.

pub mod facts;

use super::log::{Committed, Entry, Stage};
use super::params::{AGREEMENT, CHECKPOINT_EVERY, LIAR, LIES, PATIENCE, QUORUM, is_liar, quorum};
use super::rules::lies::NOTHING;
use super::{Pbft, Stable};
use crate::byzantine_faults::theory::tolerated;
use crate::common::absence::absent;
use crate::common::reach::why_no_quorum;
use crate::common::sources::FIXED_SETTING;
use engine::sim::sorted::SortedMap;
use engine::sim::{
    Assumption, Broken, Choice, Cluster, Invariant, Liveness, NodeId, Params, Status, Transition,
    World,
};

const PAPER: &str = "Castro and Liskov 1999, sections 2 and 3";
const EXECUTED: &str = "requests-executed";

/// The time for a request is that of this many doublings of the patience.
const DOUBLINGS: u32 = 7;
/// With fewer doublings at the last fault, that time is enough for three views that fail.
const GROWN: u32 = 4;

pub const INVARIANTS: &[Invariant<Pbft>] = &[Invariant {
    name: AGREEMENT,
    sentence: "No two correct replicas commit different requests with the same number.",
    check: |cluster, ghost| ghost.committed.agree().and_then(|()| texts_agree(cluster)),
}];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::given(
        [
            "quorums-overlap",
            "Any two quorums share a correct replica.",
            "two quorums may share no correct replica",
        ],
        PAPER,
        |params, nodes| 2 * quorum(params, nodes) > usize::from(nodes + liars(params, nodes)),
    ),
    Assumption::given(
        [
            "correct-quorum",
            "The correct replicas alone are a quorum.",
            "a quorum needs the Byzantine replica",
        ],
        PAPER,
        |params, nodes| quorum(params, nodes) <= usize::from(nodes - liars(params, nodes)),
    )
    .only(&[EXECUTED]),
    Assumption::fixed(
        [
            "fixed-quorums",
            "The Byzantine replica and the quorum stay the same.",
            "the faulty node or the quorum changed, so quorums may share no correct replica",
        ],
        PAPER,
        &[LIAR.index(), QUORUM.index()],
    ),
    Assumption::fixed(
        [
            "fixed-pace",
            "The patience and the requests between checkpoints stay the same.",
            "the patience or the checkpoints changed, so replicas may be out of step",
        ],
        FIXED_SETTING,
        &[PATIENCE.index(), CHECKPOINT_EVERY.index()],
    )
    .only(&[EXECUTED]),
    Assumption::durable_disks(
        "Castro and Liskov 1999, section 2: a replica that forgets is faulty",
    )
    .except(|world, node| is_liar(world.params(), node)),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    EXECUTED,
    "A request that a correct replica holds is executed by f + 1 correct replicas.",
    |params, _| params.us(PATIENCE) << DOUBLINGS,
    are_executed,
)
.moves_with(&["request-committed"])
.holding_up_work()
.despite_down(|params, nodes| {
    let spare = nodes - u16::try_from(quorum(params, nodes)).unwrap_or(nodes);
    spare.min(tolerated(nodes)).saturating_sub(liars(params, nodes))
})
.despite_cut()
.behind_when(|world| {
    let needed = u16::try_from(quorum(world.params(), world.nodes())).ok()?;
    why_no_quorum(world, world.nodes(), needed)
        .or_else(|| has_failed_views(world).then_some("one view after another times out"))
})
.starved_when(|world| {
    if blocked_change(world.cluster()).is_some() {
        return Some("too few replicas take part in the view change");
    }
    is_left_behind(world).then_some("the replica that was asked has left the view")
})
.stuck_when(|world| {
    // A view that fails may cost half of the time, and the one before it a quarter. A hang makes the
    // patience grow too, so it counts only if the growth began during the faults.
    let long_us = world.params().us(PATIENCE) << (DOUBLINGS - 1);
    let slots = correct(world.cluster()).filter_map(|(node, _)| world.slot(node));
    let is_long = slots.flat_map(|slot| slot.timers()).any(|timer| timer.between_us.0 >= long_us);
    (is_long && world.ghost::<Pbft>()?.growth.is_from_faults)
        .then_some("the faults have made the patience grow this long")
})];

/// What an observer keeps.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Ghost {
    pub committed: Committed,
    pub growth: Growth,
}

/// Why the patience is long.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Growth {
    /// Whether a fault came when a correct replica had doubled its patience [`GROWN`] times.
    is_from_faults: bool,
    /// When the timers end that would take it that far. One that fires earlier is a fault.
    due_us: SortedMap<NodeId, u64>,
}

impl Growth {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Transition<'_, Pbft>) {
        let doubled = |times| {
            let nodes = correct(**seen).map(|(node, _)| node);
            nodes.filter(move |node| seen.memory(*node).is_some_and(|one| one.attempts >= times))
        };
        self.is_from_faults =
            doubled(GROWN).next().is_some() && (self.is_from_faults || self.is_fault(seen));
        let due_us = |node| Some((node, seen.world().slot(node)?.timers().next()?.due_us));
        self.due_us = doubled(GROWN - 1).filter_map(due_us).collect();
    }

    fn is_fault(&self, seen: &Transition<'_, Pbft>) -> bool {
        let (step, patience_us) = (seen.step(), seen.params().us(PATIENCE));
        match step.choice {
            Choice::Fire(id) => self.due_us.get(&id.node).is_some_and(|due| step.time_us < *due),
            Choice::Deliver(_) => {
                step.message.is_some_and(|flight| step.time_us - flight.sent_us > patience_us)
            }
            Choice::Drop(id) => seen.status(id.to) != Status::Down,
            _ => true,
        }
    }
}

fn liars(params: &Params, nodes: u16) -> u16 {
    (0..nodes).any(|node| is_liar(params, NodeId(node))).into()
}

pub fn correct<'a>(cluster: Cluster<'a, Pbft>) -> impl Iterator<Item = (NodeId, &'a Stable)> {
    let ids = cluster.ids().filter(move |node| !is_liar(cluster.params(), *node));
    ids.filter_map(move |node| Some((node, cluster.disk(node)?)))
}

/// How many replicas would answer this one, counting itself. A silent or lying primary listens to nobody.
pub fn voters(cluster: Cluster<'_, Pbft>, node: NodeId) -> usize {
    let is_deaf = |other: NodeId| {
        let is_primary = cluster.disk(other).is_some_and(|disk| disk.is_primary);
        is_liar(cluster.params(), other) && (is_primary || cluster.params().choice(LIES) == NOTHING)
    };
    let reached = cluster.ids().filter(|other| absent(cluster.world(), node, [*other]).is_none());
    reached.filter(|other| !is_deaf(*other)).count()
}

/// A running replica that wants a new view, if no correct one can gather a quorum.
pub fn blocked_change(cluster: Cluster<'_, Pbft>) -> Option<NodeId> {
    let running = || correct(cluster).filter(|(node, _)| cluster.status(*node) == Status::Up);
    let (waiting, _) = running().find(|(_, disk)| disk.is_changing)?;
    let needed = quorum(cluster.params(), cluster.nodes());
    running().all(|(node, _)| voters(cluster, node) < needed).then_some(waiting)
}

/// Whether a request is still open although a correct replica has given up on two views in a row.
fn has_failed_views(world: &World) -> bool {
    let cluster = world.cluster::<Pbft>();
    let mut memories = correct(cluster).filter_map(|(node, _)| cluster.memory(node));
    memories.any(|memory| memory.attempts >= 2) && !are_executed(world)
}

/// Whether the last request has been executed, but its replica waits for a view that never begins.
fn is_left_behind(world: &World) -> bool {
    let Some(last) = world.operations().last().filter(|last| last.done.is_none()) else {
        return false;
    };
    let cluster = world.cluster::<Pbft>();
    let mut changing = cluster.up().filter(|(_, disk, _)| disk.is_changing).map(|(node, ..)| node);
    changing.next() == Some(last.node) && changing.next().is_none() && are_executed(world)
}

fn are_executed(world: &World) -> bool {
    let cluster = world.cluster::<Pbft>();
    let up = correct(cluster).filter(|(node, _)| cluster.memory(*node).is_some());
    up.flat_map(|(_, disk)| &disk.pending).all(|letter| {
        let executed = correct(cluster).filter(|(_, disk)| disk.text.contains(letter));
        executed.count() > usize::from(tolerated(world.nodes()))
    })
}

/// Of two texts, one continues the other. This also covers slots that a checkpoint has replaced.
fn texts_agree(cluster: &Cluster<'_, Pbft>) -> Result<(), Broken> {
    let longest = correct(*cluster).max_by_key(|(_, disk)| disk.text.len());
    let Some((one, longest)) = longest else { return Ok(()) };
    match correct(*cluster).find(|(_, disk)| !longest.text.starts_with(&disk.text)) {
        None => Ok(()),
        Some((other, _)) => Err(Broken {
            nodes: vec![one, other],
            says: "Two correct replicas have executed different requests.".to_owned(),
        }),
    }
}

fn is_committed(entry: &Entry) -> bool {
    entry.stage == Stage::Committed
}

pub fn observe(Ghost { committed, growth }: &mut Ghost, seen: &Transition<'_, Pbft>) {
    growth.observe(seen);
    let correct = seen.actor().filter(|node| !is_liar(seen.params(), *node));
    let Some((node, disk)) = correct.and_then(|node| Some((node, seen.disk(node)?))) else {
        return;
    };
    for ((slot, _), entry) in disk.log.iter().filter(|(_, entry)| is_committed(entry)) {
        if let Some(request) = entry.request {
            committed.note(*slot, request, node);
        }
    }
}
