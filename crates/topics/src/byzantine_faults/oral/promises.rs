//! What the generals take for granted, and by when they decide.

use super::params::{self, RELAYS, ROUND, SIGNED, TRAITORS};
use super::{COMMANDER, ORDER_AT_US, Oral};
use crate::common::sources::FIXED_SETTING;
use engine::sim::{Assumption, Liveness, NodeId, Params, World};

const THEOREMS: &str = "Lamport, Shostak and Pease 1982, lemma 1 and theorems 1 and 2";
const MESSAGES: &str = "Lamport, Shostak and Pease 1982, assumptions A1 and A3, and section 6";
const CONDITIONS: &[&str] = &["ic1", "ic2"];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::given(
        [
            "enough-generals",
            "Each traitor takes a round of relays and, without signatures, three more generals.",
            "there are too few generals or rounds",
        ],
        THEOREMS,
        has_enough,
    )
    .only(CONDITIONS),
    Assumption::fixed(
        [
            "fixed-rounds",
            "Traitors, rounds, and signatures stay the same.",
            "a setting changed, so generals may follow different rules",
        ],
        FIXED_SETTING,
        &[TRAITORS.index(), RELAYS.index(), ROUND.index(), SIGNED.index()],
    ),
    Assumption::no_crashes(THEOREMS)
        .worded("No loyal general crashes.", "a loyal general crashed")
        .except(is_traitor)
        .only(CONDITIONS),
    Assumption::no_pauses(MESSAGES)
        .worded("No loyal general pauses.", "a loyal general paused")
        .except(is_traitor)
        .only(CONDITIONS),
    Assumption::no_loss(MESSAGES)
        .worded("Messages of loyal generals arrive.", "a loyal general's message was lost")
        .except(is_traitor)
        .only(CONDITIONS),
    Assumption::delay_at_most(MESSAGES, |params, _| params.us(ROUND) - 1)
        .worded(
            "Messages of loyal generals take less than a round.",
            "a loyal general's message was late",
        )
        .except(is_traitor)
        .only(CONDITIONS),
    Assumption::right_timers(MESSAGES).except(is_traitor),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "all-decide",
    "Every loyal lieutenant decides.",
    |params, _| 2 * ORDER_AT_US + u64::from(params::relays(params) + 1) * params.us(ROUND),
    have_all_decided,
)
.moves_with(&["decided"])
.over_when(is_over)];

fn have_all_decided(world: &World) -> bool {
    world.cluster::<Oral>().up().all(|(node, disk, _)| {
        node == COMMANDER || disk.decided.is_some() || is_traitor(world, node)
    })
}

/// Whether some loyal lieutenant has decided, and none that is up still has to.
fn is_over(world: &World) -> bool {
    let cluster = world.cluster::<Oral>();
    let mut loyal = cluster.ids().filter(|node| *node != COMMANDER && !is_traitor(world, *node));
    loyal.any(|node| cluster.disk(node).is_some_and(|disk| disk.decided.is_some()))
        && have_all_decided(world)
}

fn is_traitor(world: &World, node: NodeId) -> bool {
    params::is_traitor(world.params(), world.nodes(), node)
}

/// OM(m) copes with k ≤ m traitors among more than 2k + m generals, and SM(m) among any number.
fn has_enough(params: &Params, generals: u16) -> bool {
    let is_traitor = |node| params::is_traitor(params, generals, NodeId(node));
    let traitors: u32 = (0..generals).map(|node| u32::from(is_traitor(node))).sum();
    let relays = params.count(RELAYS);
    let are_outvoted = traitors == 0 || u32::from(generals) > 2 * traitors + relays;
    traitors <= relays && (are_outvoted || params.on(SIGNED))
}
