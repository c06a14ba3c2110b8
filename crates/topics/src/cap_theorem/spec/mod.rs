//! What the register promises: invariants, liveness, and assumptions.

pub mod facts;
mod losses;
pub mod observed;
pub mod requests;
pub mod store;
mod tally;

use super::ReplicatedRegister;
use super::params::{Asks, CLIENTS, PATIENCE, READS, WRITES, first_with_clients, quorums};
use crate::common::absence::present;
use crate::common::quorum::intersect;
use crate::common::quorum_register::reached;
use crate::common::reach::why_no_quorum;
use engine::sim::{Assumption, Invariant, Liveness, NodeId, Outcome, Params, World};

const REGISTER: &str = "Attiya, Bar-Noy & Dolev 1995";
const QUORUMS: &str = "Lynch & Shvartsman 1997: quorums overlap until a reconfiguration";
const TOO_IMPATIENT: &str = "clients give up before a quorum can answer";
const ANSWER_US: u64 = 1_000_000;

pub const INVARIANTS: &[Invariant<ReplicatedRegister>] = &[
    Invariant {
        name: "linearizable",
        sentence: "Each request takes effect at one moment between its call and its return, as on a single machine.",
        check: |cluster, observed| match cluster.world().account_of_customers() {
            Some(account) => account.check_linearizable(),
            None => observed.check(),
        },
    },
    Invariant {
        name: "nothing-lost",
        sentence: "An acknowledged write stays until somebody who has seen it overwrites it.",
        check: |_, observed| observed.losses.check(),
    },
];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::given(
        ["asks-a-quorum", "Replicas ask a quorum.", "replicas answer without asking"],
        REGISTER,
        |params, _| Asks::of(params) == Asks::Quorum,
    )
    .formerly("replicas answered without asking")
    .only(&["linearizable"]),
    Assumption::given(
        ["overlapping-quorums", "R + W > N.", "R + W is not more than N"],
        QUORUMS,
        |params, nodes| {
            let (reads, writes) = quorums(params, nodes);
            intersect(nodes, reads, writes)
        },
    )
    .only(&["linearizable"]),
    Assumption::fixed(
        [
            "fixed-quorums",
            "R and W stay the same.",
            "a quorum size changed, so new quorums may miss old ones",
        ],
        QUORUMS,
        &[READS.index(), WRITES.index()],
    )
    .only(&["linearizable"]),
    Assumption::given(
        ["keeps-versions", "Replicas ask nobody.", "a quorum keeps only the latest write"],
        "DeCandia et al. 2007, section 4.4",
        |params, _| Asks::of(params) == Asks::Nobody,
    )
    .only(&["nothing-lost"]),
    Assumption::durable_disks("Attiya, Bar-Noy & Dolev 1995: a crashed node never returns")
        .only(&["linearizable", "nothing-lost"]),
];

pub const LIVENESS: &[Liveness] = &[Liveness::answers(|_, _| ANSWER_US)
    .despite_down(|params, nodes| nodes - needed(params, nodes))
    .despite_cut()
    .stuck_when(why_silent)
    .in_vain_when(&["no-answer"], &["write-returned", "read-returned"], |world, tries| {
        // A request takes two round trips.
        let is_too_short = world.params().us(PATIENCE) <= 2 * tries.fastest_trip_us;
        (tries.count > 0 && is_too_short).then_some(TOO_IMPATIENT)
    })
    .behind_when(|world| why_no_quorum(world, world.nodes(), needed(world.params(), world.nodes())))
    .starved_when(why_unserved)];

/// How many replicas a request needs.
fn needed(params: &Params, nodes: u16) -> u16 {
    let (reads, writes) = quorums(params, nodes);
    if Asks::of(params) == Asks::Quorum { reads.max(writes) } else { 1 }
}

/// Whether the client that asks a replica by itself got no answer to its last request.
pub(super) fn has_given_up(world: &World, node: NodeId) -> bool {
    let has_client = world.params().us(CLIENTS) > 0
        && node.0 >= first_with_clients(world.params(), world.nodes());
    let memory = world.cluster::<ReplicatedRegister>().memory(node);
    has_client && memory.is_some_and(|memory| memory.client.was_answered == Some(false))
}

/// Some clients go without answers, even if a majority serves the others.
fn why_unserved(world: &World) -> Option<&'static str> {
    let needed = needed(world.params(), world.nodes());
    let lacks_quorum = |node| present(world, node, 0..world.nodes()) < needed;
    let is_let_down = |node| {
        let last = world.operations().iter().rfind(|request| request.node == node);
        last.is_some_and(|last| !matches!(last.done, Some((_, Outcome::Done(_)))))
    };
    let cluster = world.cluster::<ReplicatedRegister>();
    let is_unserved = cluster.up().any(|(node, _, memory)| {
        let is_asked = !memory.rounds.is_empty() || is_let_down(node);
        has_given_up(world, node) || (is_asked && lacks_quorum(node))
    });
    is_unserved.then_some("some clients get no response")
}

fn why_silent(world: &World) -> Option<&'static str> {
    let (params, nodes) = (world.params(), world.nodes());
    let needed = needed(params, nodes);
    if world.cluster::<ReplicatedRegister>().up().any(|(.., memory)| memory.is_down) {
        Some("a machine is out of order")
    } else if reached(world, nodes).any(|replicas| replicas < needed) {
        Some("a replica can't reach a quorum")
    } else {
        // A request takes four messages, each of which may use a tenth of the time.
        (needed > 1 && params.us(PATIENCE) < ANSWER_US / 2).then_some(TOO_IMPATIENT)
    }
}
