//! What the generals promise: invariants, liveness, assumptions, and facts.

use super::params::{self, RELAYS, ROUND, SIGNED, TRAITORS};
use super::{COMMANDER, Message, ORDER_AT_US, Oral, Order, Stable};
use crate::common::sources::FIXED_SETTING;
use engine::sim::{
    Acted, Assumption, Bindings, Broken, Cluster, Fact, Invariant, Liveness, MessageId, NodeId,
    Observation, Params, World,
};

const THEOREMS: &str = "Lamport, Shostak and Pease 1982, lemma 1 and theorems 1 and 2";
const MESSAGES: &str = "Lamport, Shostak and Pease 1982, assumptions A1 and A3, and section 6";
const CONDITIONS: &[&str] = &["ic1", "ic2"];

pub type Seen<'a> = Observation<'a, Oral>;

pub const INVARIANTS: &[Invariant<Oral>] = &[
    Invariant {
        name: "ic1",
        sentence: "All loyal lieutenants obey the same order (IC1).",
        check: |cluster, ()| {
            let mut all = decisions(cluster);
            let Some((one, order)) = all.next() else { return Ok(()) };
            let Some((other, differs)) = all.find(|(_, other)| *other != order) else {
                return Ok(());
            };
            Err(Broken {
                nodes: vec![one, other],
                says: format!("Node {one} decides to {order}, and node {other} to {differs}."),
            })
        },
    },
    Invariant {
        name: "ic2",
        sentence: "If the commander is loyal, every loyal lieutenant obeys its order (IC2).",
        check: |cluster, ()| {
            let order = loyal(cluster, COMMANDER).and_then(|commander| commander.decided);
            let Some(order) = order else { return Ok(()) };
            match decisions(cluster).find(|(_, decided)| *decided != order) {
                None => Ok(()),
                Some((node, decided)) => Err(Broken {
                    nodes: vec![COMMANDER, node],
                    says: format!(
                        "The loyal commander says {order}, and loyal node {node} decides to {decided}."
                    ),
                }),
            }
        },
    },
];

/// What is on the disk of a general, if it is loyal.
pub(super) fn loyal<'a>(cluster: &Cluster<'a, Oral>, node: NodeId) -> Option<&'a Stable> {
    let is_traitor = params::is_traitor(cluster.params(), cluster.nodes(), node);
    cluster.disk(node).filter(|_| !is_traitor)
}

/// What loyal lieutenants have decided.
pub(super) fn decisions(cluster: &Cluster<'_, Oral>) -> impl Iterator<Item = (NodeId, Order)> {
    let lieutenants = cluster.ids().filter(|node| *node != COMMANDER);
    lieutenants.filter_map(move |node| Some((node, loyal(cluster, node)?.decided?)))
}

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

pub const FACTS: &[Fact<Oral>] = &[
    Fact::milestone("order-given", "Node {node} gives the order.", |seen| {
        let Acted { node, before, after } = seen.acted()?;
        let has_ordered = before.stable.decided.is_none() && after.stable.decided.is_some();
        (node == COMMANDER && has_ordered).then(|| Bindings::node(node))
    }),
    Fact::detail("lie-told", "Node {node} tells node {other}: {order}. That is a lie.", |seen| {
        let (id, message) = seen.sent().find(|(id, message)| is_lie(seen, *id, message))?;
        Some(
            Bindings::nodes([id.from, id.to])
                .with("node", id.from)
                .with("other", id.to)
                .with("order", message.order),
        )
    }),
    Fact::milestone(
        "forgery-found",
        "Node {node} ignores a message: a signature is invalid.",
        |seen| {
            let (id, message) = seen.delivered()?;
            (seen.params().on(SIGNED) && !message.is_genuine).then(|| Bindings::node(id.to))
        },
    ),
    Fact::detail("decided", "Node {node} decides to {order}.", |seen| {
        let Acted { node, before, after } = seen.acted()?;
        let order = after.stable.decided.filter(|_| before.stable.decided.is_none())?;
        (node != COMMANDER).then(|| Bindings::node(node).with("order", order))
    }),
    Fact::milestone("all-agree", "All loyal lieutenants decide to {order}.", |seen| {
        let is_loyal = |node: &NodeId| *node != COMMANDER && loyal(seen, *node).is_some();
        let all: Vec<(NodeId, Order)> = decisions(seen).collect();
        let (_, order) = *all.first()?;
        let do_agree = all.iter().all(|(_, other)| *other == order);
        let have_all_decided = all.len() == seen.ids().filter(is_loyal).count();
        // One alone agrees with nobody.
        (do_agree && have_all_decided && all.len() > 1).then(|| {
            let nodes = all.iter().map(|(node, _)| *node);
            Bindings::nodes(nodes).with("order", order)
        })
    }),
];

/// Whether the sender says something else than what it heard, or than what it decided as commander.
fn is_lie(seen: &Seen<'_>, id: MessageId, message: &Message) -> bool {
    let truth = seen.disk(id.from).and_then(|sender| match message.path.before() {
        None => sender.decided,
        Some(before) => sender.heard.get(&before).copied().flatten(),
    });
    truth.is_some_and(|truth| truth != message.order)
}
