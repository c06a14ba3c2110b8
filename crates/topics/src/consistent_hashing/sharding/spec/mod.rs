//! What the store promises, and what it assumes for that.

pub mod facts;
pub mod ghost;

use super::message::{Command, Message};
use super::params::{BATCH, KEYS, RETRY, rules};
use super::rules::storage::NO_SUCH_KEY;
use super::state::Volatile;
use super::{MEMBERSHIP, Store};
use crate::common::absence::absent;
use crate::common::sources::FIXED_SETTING;
use engine::sim::{
    Assumption, Broken, CommandId, Commands, Invariant, Liveness, NodeId, Outcome, Params, Status,
    World,
};
use ghost::{Ghost, disk, membership};

/// The longest latency that the time for a move allows for, in microseconds.
const TRIP_US: u64 = 100_000;
/// What it allows on top, for the longest retry timer and for keys that clients add.
const SPARE_US: u64 = 8_000_000;

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::durable_disks("DeCandia et al. 2007, section 4.8.1")
        .except(|_, node| node != MEMBERSHIP)
        .worded("The membership service keeps its disk.", "the member list was wiped"),
    Assumption::custom(
        [
            "copy-left",
            "Fewer nodes are wiped or declared dead at a time than a key has copies.",
            "as many nodes were lost as a key has copies",
        ],
        "DeCandia et al. 2007, section 4.3: each key is on N nodes",
        |world, _| world.ghost::<Store>().is_none_or(Ghost::has_copy_left),
    )
    .only(&["no-lost-key", "in-place", "reads-find-keys", "reads-are-fresh"]),
    Assumption::given(
        [
            "monotone-placement",
            "Keys are placed on the ring or by rendezvous hashing.",
            "a placement that may move other keys was chosen",
        ],
        "Karger et al. 1997, monotonicity; Thaler and Ravishankar 1998, minimal disruption",
        |params, _| rules(params).method.is_monotone(),
    )
    .only(&["monotone"]),
    Assumption::fixed(
        [
            "fixed-keys",
            "The number of keys stays as set.",
            "the number of keys changed, and the deadline is computed from it",
        ],
        FIXED_SETTING,
        &[KEYS.index()],
    )
    .only(&["move-ends", "requests-answered"]),
];

pub const LIVENESS: &[Liveness] = &[
    Liveness::new("move-ends", "All keys reach their nodes.", move_us, |world| {
        membership(&world.cluster()).is_some_and(|membership| membership.is_settled())
    })
    .as_long_as(has_all_holders)
    .stuck_when(too_slow),
    Liveness::answers(move_us)
        .despite_down(|_, nodes| nodes.saturating_sub(2))
        .as_long_as(has_all_holders)
        .rightly_refusing(&[NO_SUCH_KEY])
        .stuck_when(|world| too_slow(world).or_else(|| met_dead_node(world)))
        .behind_when(|world| {
            why_out_of_reach(world).or_else(|| why_held_up(world)).or_else(|| why_unanswered(world))
        }),
];

/// Nobody waits for a node that is spare, has left, or was declared dead.
fn has_all_holders(world: &World, running: &[NodeId]) -> bool {
    let Some(membership) = membership(&world.cluster()) else { return false };
    let Some(view) = &membership.view else { return false };
    membership.holders(view).chain([MEMBERSHIP]).all(|node| running.contains(&node))
}

/// At worst all keys go over one link, with a round trip for each batch.
fn move_us(params: &Params, _: u16) -> u64 {
    let batches = params.count(KEYS).div_ceil(params.count(BATCH));
    2 * TRIP_US * u64::from(batches) + 6 * params.us(RETRY) + SPARE_US
}

fn too_slow(world: &World) -> Option<&'static str> {
    let travelling = world.in_flight_unordered().filter(|flight| flight.ends_us != u64::MAX);
    let slowest_us = travelling.map(|flight| flight.ends_us - flight.sent_us).max()?;
    (slowest_us > TRIP_US).then_some("messages take longer than this time allows for")
}

/// A request is forwarded only once, so declaring its owner dead comes too late for it. One that a
/// living node still holds must be answered, and its time starts again with the removal.
fn met_dead_node(world: &World) -> Option<&'static str> {
    let removed_us = world.operations().iter().rev().find_map(|request| {
        let Ok(Command::Remove(node)) = Command::parse(&request.call) else { return None };
        let Some((done_us, Outcome::Done(_))) = request.done else { return None };
        (world.status(node) == Status::Down).then_some(done_us)
    })?;
    let mut open = world.operations().iter().filter(|request| request.done.is_none());
    if open.clone().next_back()?.invoked_us > removed_us + TRIP_US {
        return None;
    }

    if open.any(|request| is_under_way(world, request.id)) {
        let has_time = world.now_us() <= removed_us + move_us(world.params(), world.nodes());
        return has_time.then_some("a request had to wait for the removal");
    }
    Some("a request from before the removal was lost")
}

/// Whether a message or a node still has this read or write.
fn is_under_way(world: &World, id: CommandId) -> bool {
    let cluster = world.cluster::<Store>();
    let is_held_by = |node| {
        let Some(Volatile::Memory(memory)) = cluster.memory(node) else { return false };
        memory.open.contains_key(&id) || memory.waiting.values().flatten().any(|op| op.id == id)
    };
    let carries_it =
        |message: &Message| matches!(message, Message::Forward { op, .. } if op.id == id);
    cluster.ids().any(is_held_by) || cluster.messages().any(|(_, message)| carries_it(message))
}

pub fn why_unanswered(world: &World) -> Option<&'static str> {
    let mut requests = world.operations().iter();
    let last = requests
        .rfind(|request| matches!(Command::parse(&request.call), Ok(Command::Client { .. })))?;
    (last.done.is_none() && !is_under_way(world, last.id))
        .then_some("the last read or write was lost, and its client must ask again")
}

pub const INVARIANTS: &[Invariant<Store>] = &[
    Invariant {
        name: "no-lost-key",
        sentence: "Every key from the start is on some living node's disk, with the last value that a client was told of.",
        check: |cluster, ghost| match ghost.lost(cluster) {
            None => Ok(()),
            Some(key) => Err(Broken {
                nodes: Vec::new(),
                says: format!(
                    "Key {key} is no longer on any living node's disk, nor in any message."
                ),
            }),
        },
    },
    Invariant {
        name: "in-place",
        sentence: "Once all nodes have reported, and until a disk is wiped, each key is on exactly those nodes that the view names.",
        check: |cluster, ghost| match ghost.misplaced(cluster) {
            None => Ok(()),
            Some((node, key, has)) => {
                let state = if has { "still has" } else { "does not have" };
                broken(node, format!("All nodes have reported, but node {node} {state} key {key}."))
            }
        },
    },
    Invariant {
        name: "reads-find-keys",
        sentence: "A read is never told that there is no such key when there is one.",
        check: |_, ghost| match ghost.missed {
            None => Ok(()),
            Some((node, key)) => broken(
                node,
                format!("Node {node} told a client that there is no key {key}, but there is."),
            ),
        },
    },
    Invariant {
        name: "monotone",
        sentence: "A join moves keys only to that node, and a leave only from it. A repair or a new placement may move any key.",
        check: |_, ghost| match ghost.needless {
            None => Ok(()),
            Some((key, node)) => broken(
                node,
                format!("Key {key} moved to node {node}, although the change did not concern it."),
            ),
        },
    },
    Invariant {
        name: "reads-are-fresh",
        sentence: "A read never gets a value that was overwritten before the read began.",
        check: |_, ghost| match ghost.stale {
            None => Ok(()),
            Some((node, key, value)) => broken(
                node,
                format!(
                    "Node {node} told a client that key {key} holds {value}, which had been overwritten."
                ),
            ),
        },
    },
];

fn broken(node: NodeId, says: String) -> Result<(), Broken> {
    Err(Broken { nodes: vec![node], says })
}

/// A key on a stopped node is not lost, but nobody can read it.
fn why_out_of_reach(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Store>();
    let (running, stopped): (Vec<_>, Vec<_>) =
        cluster.ids().partition(|node| world.status(*node) == Status::Up);
    let records = |node: &NodeId| disk(&cluster, *node).map(|disk| &disk.records);

    let mut keys = stopped.iter().filter_map(records).flat_map(|held| held.keys());
    let is_served = |key| running.iter().filter_map(records).any(|held| held.contains_key(key));
    (!keys.all(is_served)).then_some("some keys are on no running node")
}

/// A request or a move needs a node that can't answer.
fn why_held_up(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Store>();
    let membership = membership(&cluster)?;
    let view = membership.view.as_ref()?;

    if let Some(request) = cluster.operations().last().filter(|request| request.done.is_none())
        && let Ok(Command::Client { key, .. }) = Command::parse(&request.call)
        && absent(world, request.node, view.now.preference(key)).is_some()
    {
        return Some("a request gets no answer from its key's nodes");
    }

    let is_move_held = membership.missing(view).any(|node| {
        let heirs = disk(&cluster, node).into_iter().flat_map(|disk| &disk.outgoing);
        absent(world, node, heirs.map(|(to, _)| *to).chain([node])).is_some()
    });
    if is_move_held {
        return Some("the move needs a node that can't answer");
    }

    let is_unheard = |node| absent(world, node, [MEMBERSHIP]).is_some();
    let lacks_report = membership.missing(view).any(is_unheard);
    lacks_report.then_some("the membership service can't confirm the move")
}
