//! What snapshots of the bank assume, and when one must be complete.

use super::params::{CONSISTENT, METHOD, MONEY, Method, method};
use super::{Bank, Message};
use crate::common::sources::FIXED_SETTING;
use engine::sim::{Assumption, Choice, Liveness, World};

const PAPER: &str = "Chandy and Lamport 1985, section 2";
const SAFETY: &[&str] = &[MONEY, CONSISTENT];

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
.stuck_when(|world| {
    world.ghost::<Bank>()?.has_lost.then_some("a message was lost, and nobody sends it again")
})];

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
