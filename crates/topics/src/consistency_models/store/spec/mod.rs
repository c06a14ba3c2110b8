//! What the store promises: invariants, liveness, and assumptions.

pub mod facts;
pub mod history;
pub mod stalls;
mod watch;

use super::params::{PATIENCE, STORE, SYNC, StoreKind};
use super::state::{Message, Stable, Volatile};
use super::{REPLICAS, Store};
use crate::common::absence::absent;
use crate::common::quorum::majority;
use crate::common::quorum_register::reached;
use crate::common::reach::why_no_quorum;
use crate::common::sources::{FIXED_SETTING, PLAYGROUND_LIMIT};
use engine::sim::{Assumption, Invariant, Liveness, NodeId, Params, World};
use judge::Model;
use stalls::{Nodes, why_stalled};

const DISKS: &str = "Attiya, Bar-Noy & Dolev 1995: a crashed node never returns";
const TOO_IMPATIENT: &str = "clients give up before the response can arrive";
const SPREAD: &str = "writes-spread";
const MODELS: &[&str] = &[
    "linearizable",
    "sequential",
    "causal",
    "pram",
    "monotonic-writes",
    "writes-follow-reads",
    "read-your-writes",
    "monotonic-reads",
];
const TRIPS_US: u64 = 1_000_000;

pub const INVARIANTS: &[Invariant<Store>] = &[
    Invariant {
        name: "linearizable",
        sentence: "Each operation takes effect at one moment between its call and its return.",
        check: |cluster, observed| observed.check(Model::Linearizable, cluster),
    },
    Invariant {
        name: "sequential",
        sentence: "One order of all operations explains every read and keeps the order of each client.",
        check: |cluster, observed| observed.check(Model::Sequential, cluster),
    },
    Invariant {
        name: "causal",
        sentence: "Every client sees a write after the writes that it may depend on.",
        check: |cluster, observed| observed.check(Model::Causal, cluster),
    },
    Invariant {
        name: "pram",
        sentence: "Every client sees the writes of any one client in the order in which they were made.",
        check: |cluster, observed| observed.check(Model::Pram, cluster),
    },
    Invariant {
        name: "monotonic-writes",
        sentence: "The writes of one session are seen in the order in which they were made.",
        check: |cluster, observed| observed.check(Model::MonotonicWrites, cluster),
    },
    Invariant {
        name: "writes-follow-reads",
        sentence: "A write is seen after the writes that its session had read.",
        check: |cluster, observed| observed.check(Model::WritesFollowReads, cluster),
    },
    Invariant {
        name: "read-your-writes",
        sentence: "A session reads from a copy that has all its own earlier writes.",
        check: |cluster, observed| observed.check(Model::ReadYourWrites, cluster),
    },
    Invariant {
        name: "monotonic-reads",
        sentence: "A session never reads an older state than it has already seen.",
        check: |cluster, observed| observed.check(Model::MonotonicReads, cluster),
    },
];

/// A model is promised only by the stores that are built for it, or for a stronger one.
const fn store([name, sentence]: [&'static str; 2], gives: fn(&Params, u16) -> bool) -> Assumption {
    let source = "Viotti & Vukolić 2016";
    Assumption::given([name, sentence, "this store is built for another model"], source, gives)
}

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::fixed(
        [
            "one-store",
            "The store stays the same.",
            "the store changed, and earlier operations followed other rules",
        ],
        FIXED_SETTING,
        &[STORE.index()],
    ),
    store(["quorum-store", "The store is the quorum register."], |params, _| {
        StoreKind::of(params).promises(Model::Linearizable)
    })
    .only(&["linearizable"]),
    store(["ordered-store", "The store is the quorum register or total order."], |params, _| {
        StoreKind::of(params).promises(Model::Sequential)
    })
    .only(&["sequential"]),
    store(["causal-store", "The store is causal or stronger."], |params, _| {
        StoreKind::of(params).promises(Model::Causal)
    })
    .only(&["causal"]),
    store(["fifo-store", "The store is FIFO or stronger."], |params, _| {
        StoreKind::of(params).promises(Model::Pram)
    })
    .only(&["pram"]),
    store(["tracks-reads", "The store is any but FIFO."], |params, _| {
        StoreKind::of(params).promises(Model::WritesFollowReads)
    })
    .only(&["writes-follow-reads"]),
    Assumption::durable_disks(DISKS),
    Assumption::custom(
        ["short-history", "There are at most 40 operations.", "the history is too long to judge"],
        PLAYGROUND_LIMIT,
        |world, _| world.ghost::<Store>().is_none_or(|observed| observed.is_judged()),
    )
    .only(MODELS),
    Assumption::fixed(
        [
            "steady-rounds",
            "Anti-entropy keeps its pace.",
            "the time between rounds changed, but running timers did not",
        ],
        FIXED_SETTING,
        &[SYNC.index()],
    )
    .only(&["requests-answered", SPREAD]),
];

pub const LIVENESS: &[Liveness] = &[
    Liveness::answers(answer_us)
        .stuck_when(why_silent)
        .behind_when(|world| {
            let asks_quorums = StoreKind::of(world.params()) == StoreKind::Quorum;
            why_no_quorum(world, REPLICAS, majority(REPLICAS)).filter(|_| asks_quorums)
        })
        .starved_when(|world| why_stalled(&world.cluster()))
        .in_vain_when(&["client-gave-up"], &["write-returned", "read-returned"], |world, tries| {
            // A replica that asks a quorum adds two round trips to the client's own.
            let trips = if StoreKind::of(world.params()) == StoreKind::Quorum { 3 } else { 1 };
            let is_too_short = world.params().us(PATIENCE) <= trips * tries.fastest_trip_us;
            (tries.count > 0 && is_too_short).then_some(TOO_IMPATIENT)
        }),
    Liveness::new(SPREAD, "Every update reaches every replica.", spread_us, |world| {
        let applied = |id| match world.cluster::<Store>().disk(NodeId(id)) {
            Some(Stable::Replica(copies)) => Some(copies.vector()),
            _ => None,
        };
        (1..REPLICAS).all(|id| applied(id) == applied(0))
    }),
];

/// A replica asks both others in two rounds, by a clock that may run at half speed.
fn spread_us(params: &Params, _: u16) -> u64 {
    4 * params.us(SYNC) + TRIPS_US
}

/// In a total order, a write also waits for earlier updates that were lost.
fn answer_us(params: &Params, nodes: u16) -> u64 {
    if StoreKind::of(params) == StoreKind::TotalOrder { spread_us(params, nodes) } else { TRIPS_US }
}

fn why_silent(world: &World) -> Option<&'static str> {
    let params = world.params();
    let lacks_majority = || reached(world, REPLICAS).any(|count| count < majority(REPLICAS));
    if StoreKind::of(params) == StoreKind::Quorum && lacks_majority() {
        return Some("a majority of the replicas is out of touch");
    }
    // A request takes up to six messages, each of which may use a tenth of the time.
    (10 * params.us(PATIENCE) < 6 * answer_us(params, world.nodes())).then_some(TOO_IMPATIENT)
}

pub fn replica_of(cluster: &Nodes<'_>, client: NodeId) -> Option<NodeId> {
    let Stable::Client(session) = cluster.disk(client)? else { return None };
    Some(session.replica)
}

/// Whether a client's request waits at its replica for what the session needs.
pub fn is_held(cluster: &Nodes<'_>, client: NodeId) -> bool {
    let memory = replica_of(cluster, client).and_then(|replica| cluster.memory(replica));
    matches!(memory, Some(Volatile::Replica(work)) if work.held.iter().any(|(held, _)| *held == client))
}

/// Whether writes that a client's request may be waiting for are on their way to its replica.
fn may_help(cluster: &Nodes<'_>, client: NodeId) -> bool {
    let Some(replica) = replica_of(cluster, client) else { return false };
    let is_held = is_held(cluster, client);
    let needs_writes = is_held || StoreKind::of(cluster.params()) == StoreKind::TotalOrder;
    let is_fetching = cluster.messages().any(|(id, message)| match message {
        Message::Update(_) | Message::Updates(_) => id.to == replica,
        Message::Ask(_) => is_held && id.from == replica,
        _ => false,
    });
    needs_writes && is_fetching && absent(cluster.world(), client, [replica]).is_none()
}
