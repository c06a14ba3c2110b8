//! What the sale promises: invariants, liveness, and assumptions.

pub mod facts;

use super::claim::{Answer, Buyer};
use super::{SeatSale, params};
use crate::common::reach::why_no_quorum;
use crate::common::timing::{PROMPT, is_prompt};
use crate::leader_election::raft::spec::why_leaderless;
use engine::sim::{Assumption, Broken, Cluster, Invariant, Liveness, NodeId, Transition, World};

const DECIDED: &str = "claims-decided";
/// The longest latency that suits Raft's default timeouts.
const LATENCY_US_MAX: u64 = 60_000;
/// Elections succeed by chance, so this allows for fifteen of them.
const DECIDED_WITHIN_US: u64 = 9_000_000;

pub const INVARIANTS: &[Invariant<SeatSale>] = &[Invariant {
    name: "one-owner",
    sentence: "At most one buyer is ever told that the seat is theirs.",
    check: |_, owners| owners.check(),
}];

/// The ghost: for each buyer, the node that first granted the seat.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Owners([Option<NodeId>; Buyer::ALL.len()]);

impl Owners {
    pub fn observe(&mut self, seen: &Transition<'_, SeatSale>) {
        let Some(node) = seen.actor() else { return };
        let Some(memory) = seen.memory(node) else { return };
        for (granted_by, told) in self.0.iter_mut().zip(memory.told) {
            if told == Some(Answer::Granted) {
                granted_by.get_or_insert(node);
            }
        }
    }

    pub fn has(&self, buyer: Buyer) -> bool {
        self.0[buyer.index()].is_some()
    }

    pub fn are_two(&self) -> bool {
        self.0.iter().all(Option::is_some)
    }

    /// The invariant `one-owner`.
    pub fn check(&self) -> Result<(), Broken> {
        let [Some(one), Some(other)] = self.0 else { return Ok(()) };
        let nodes = if one == other { vec![one] } else { vec![one, other] };
        Err(Broken { nodes, says: "Ann and Bob were both told that the seat is theirs.".into() })
    }
}

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::durable_disks("Ongaro and Ousterhout 2014, figure 2 and section 2"),
    Assumption::given(
        [
            "one-log",
            "All claims go through one replicated log.",
            "the seat is read and written in two steps",
        ],
        "Ongaro and Ousterhout 2014, section 2",
        |params, _| params::has_log(params),
    ),
    Assumption::custom(
        PROMPT,
        "Ongaro and Ousterhout 2014, section 5.6; the exact bound is this playground's",
        |world, step| is_prompt(world, step, LATENCY_US_MAX),
    )
    .only(&[DECIDED]),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    DECIDED,
    "A leader is elected, and decides the claims that it has taken.",
    |_, _| DECIDED_WITHIN_US,
    is_decided,
)
.holding_up_work()
.despite_down(|_, nodes| (nodes - 1) / 2)
.behind_when(why_unable)];

/// Of the nodes that think they lead, the one with the highest term.
pub fn leader(cluster: &Cluster<'_, SeatSale>) -> Option<NodeId> {
    let leaders = cluster.up().filter(|(.., memory)| memory.is_leader());
    leaders.max_by_key(|(_, disk, _)| disk.raft.current_term).map(|(node, ..)| node)
}

fn is_decided(world: &World) -> bool {
    let cluster = world.cluster::<SeatSale>();
    let leadership = || cluster.memory(leader(&cluster)?)?.raft.as_ref()?.leadership();
    leadership().is_some_and(|leadership| leadership.waiting.is_empty())
}

pub fn why_too_few(world: &World) -> Option<&'static str> {
    why_no_quorum(world, world.nodes(), params::needed(world.params(), world.nodes()))
}

fn why_unable(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<SeatSale>();
    let members =
        cluster.up().filter_map(|(_, disk, memory)| Some((&disk.raft, memory.raft.as_ref()?)));
    why_too_few(world).or_else(|| why_leaderless(members))
}
