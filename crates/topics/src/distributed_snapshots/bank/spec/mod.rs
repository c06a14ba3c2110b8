//! What the bank promises: invariants, liveness, and assumptions.

pub mod cut;
pub mod facts;

use super::params::{CONSISTENT, METHOD, MONEY, Method, method};
use super::{Bank, Message, OPENING_BALANCE};
use crate::common::sources::FIXED_SETTING;
use cut::{Crossing, Cut, disks, sum};
use engine::sim::{Assumption, Broken, Choice, Cluster, Invariant, Liveness, Status, World};

const PAPER: &str = "Chandy and Lamport 1985, section 2";
const SAFETY: &[&str] = &[MONEY, CONSISTENT];

pub const INVARIANTS: &[Invariant<Bank>] = &[
    Invariant {
        name: MONEY,
        sentence: "A complete snapshot holds exactly as much money as the bank began with.",
        check: money_is_conserved,
    },
    Invariant {
        name: CONSISTENT,
        sentence: "If a snapshot includes the receipt of a message, it includes its sending.",
        check: |_, cut| match cut.inconsistent {
            Some(Crossing { from, to, amount, .. }) => Err(Broken {
                nodes: vec![from, to],
                says: format!(
                    "Node {to} got {amount} before it recorded its state, and node {from} sent it after recording its own."
                ),
            }),
            None => Ok(()),
        },
    },
];

/// All money that the bank began with.
pub(super) fn all_money(cluster: &Cluster<'_, Bank>) -> u32 {
    OPENING_BALANCE * u32::from(cluster.nodes())
}

fn is_by_hand(cluster: &Cluster<'_, Bank>) -> bool {
    method(cluster.params()) == Method::ByHand
}

fn money_is_conserved(cluster: &Cluster<'_, Bank>, cut: &Cut) -> Result<(), Broken> {
    let money = all_money(cluster);
    let total = |number: u32| {
        let recorded = sum(cluster, number)?.total();
        if !is_by_hand(cluster) {
            return Some(recorded);
        }
        // By hand, nodes record no channels: what crosses the latest cut stands for them.
        (number == cut.number).then(|| recorded + cut.arrived + coming(cluster, cut).sum::<u32>())
    };
    let numbers = disks(cluster).next().into_iter().flat_map(|disk| &disk.recordings);
    let mut totals =
        numbers.filter_map(|recording| Some((recording.number, total(recording.number)?)));
    match totals.find(|(_, total)| *total != money) {
        Some((number, total)) => Err(Broken {
            nodes: cluster.ids().collect(),
            says: format!("Snapshot {number} holds {total}, and the bank began with {money}."),
        }),
        None => Ok(()),
    }
}

/// Transfers that were sent before the cut and are still in flight.
fn coming(cluster: &Cluster<'_, Bank>, cut: &Cut) -> impl Iterator<Item = u32> {
    cluster.messages().filter_map(|(_, message)| match message {
        Message::Transfer(transfer) if transfer.color < cut.number => Some(transfer.amount),
        _ => None,
    })
}

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::given(
        [
            "coordinated",
            "Snapshots use markers or colors.",
            "nodes record without any coordination",
        ],
        "Chandy and Lamport 1985, section 3; Lai and Yang 1987",
        |params, _| matches!(method(params), Method::Markers | Method::Colors),
    )
    .only(SAFETY),
    Assumption::fixed(
        [
            "fixed-method",
            "The method stays the same.",
            "the method changed, so one snapshot may mix two methods",
        ],
        FIXED_SETTING,
        &[METHOD.index()],
    ),
    // Also a message for a node that is down: it takes its money with it.
    Assumption::custom(
        ["no-loss", "Every message arrives.", "a message was lost"],
        PAPER,
        |_, step| !matches!(step.choice, Choice::Drop(_)),
    )
    .only(SAFETY),
    Assumption::no_duplicates(PAPER).only(SAFETY),
    Assumption::fifo_links(PAPER).only(SAFETY).when(|params, _| method(params) == Method::Markers),
    Assumption::durable_disks("Chandy and Lamport 1985, section 2: the model has no failures"),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "snapshot-completes",
    "The latest snapshot becomes complete.",
    |_, _| 3_000_000,
    |world| {
        // By hand, completing it is the reader's job.
        method(world.params()) == Method::ByHand
            || world.ghost::<Bank>().is_none_or(|cut| cut.number == 0 || cut.is_complete)
    },
)
.moves_with(&["snapshot-right", "money-made", "money-missing"])
.behind_when(|world| is_stuck(world).then_some("the snapshot needs a lost message"))
.starved_when(|world| is_money_parked(world).then_some("all the money waits at a paused node"))
.stuck_when(|world| {
    world.ghost::<Bank>()?.has_lost.then_some("a message was lost, and nobody sends it again")
})];

/// Whether no running node has money to send, and none is on its way to one.
fn is_money_parked(world: &World) -> bool {
    let cluster = world.cluster::<Bank>();
    let is_paused = |node| world.status(node) == Status::Paused;
    let mut transfers =
        cluster.messages().filter(|(_, message)| matches!(message, Message::Transfer(_)));
    cluster.ids().any(is_paused)
        && cluster.up().all(|(node, account, _)| is_paused(node) || account.balance == 0)
        && transfers.all(|(id, _)| is_paused(id.to))
}

/// Whether a message was lost, and none in flight can still complete the latest snapshot.
pub fn is_stuck(world: &World) -> bool {
    let Some(cut) = world.ghost::<Bank>() else { return false };
    let method = method(world.params());
    let may_help = |message: &Message| match message {
        Message::Transfer(transfer) => method == Method::Colors && transfer.color < cut.number,
        _ => true,
    };

    let is_open = method != Method::ByHand && cut.number > 0 && !cut.is_complete;
    is_open
        && cut.has_lost
        && !world.cluster::<Bank>().messages().any(|(_, message)| may_help(message))
}
