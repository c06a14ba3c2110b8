//! What Chord shows: its cast, roles, views, and the finger tables side by side.

mod free_play;
mod journey;
mod scene;

use super::circle::Peer;
use super::spec::{self, Linked, facts};
use super::{Chord, Results, Routing};
use crate::common::scene::hue;
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Actor, Assumption, Cast, Cell, Cluster, Exchange, Exhibit, Fact, Figure, Invariant, Ledger,
    LedgerRow, Liveness, NodeId, NodeView, Observe, Params, PlainName, Role, Tone, Trace,
    Transition, Tuning, list,
};

/// How many nodes the table lists.
const ROWS_MAX: usize = 32;

impl Observe for Chord {
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const TUNING: Tuning = super::params::TUNING;
    const FACTS: &'static [Fact<Self>] = facts::FACTS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::marked(free_play::consequence, free_play::next_work));

    fn exchange(message: &Self::Message) -> Option<Exchange> {
        spec::exchange(message)
    }
    fn observe(linked: &mut Linked, seen: &Transition<'_, Self>) {
        linked.observe(seen);
    }
    /// Letters, because a node's number would be taken for its identifier.
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[Actor::lettered("node", Figure::Server)];
        Cast::new(CAST)
    }
    fn is_vital(cluster: &Cluster<'_, Self>, node: NodeId) -> bool {
        cluster.disk(node).and_then(Routing::successor).is_some()
    }
    fn role(routing: &Routing, _: &Results) -> Role {
        match (routing.successor(), routing.predecessor) {
            (None, _) => Role::member("spare", "S", Tone::Pending),
            (Some(_), None) => Role::member("new", "N", Tone::Pending),
            (Some(_), Some(_)) => Role::member("in the ring", "M", Tone::Follower),
        }
    }
    const PLAIN_NAMES: &'static [PlainName] =
        &[("id", Some("place on the ring")), ("finger", Some("fingers"))];
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(routing) = cluster.disk(node) else { return NodeView::default() };
        let id = routing.me.id;
        let successor = routing.successor();

        let fingers = list(routing.fingers.iter().copied().map(id_or_none), "");
        NodeView::new(format!("at {id}"))
            .disk("id", id, "Its place on the ring.")
            .disk("successor", id_or_none(successor), "The next node that it knows, clockwise.")
            .disk("predecessor", id_or_none(routing.predecessor), "The closest that notified it.")
            .disk("finger", fingers, "The first node at least 1, 2, 4, … places further on.")
    }
    fn staging(nodes: u16, params: &Params) -> Staging {
        scene::staging(nodes, params)
    }
    fn scene(cluster: &Cluster<'_, Self>, linked: &Linked, trace: &Trace, _: u64) -> Scene {
        scene::scene(cluster, linked, trace)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, _: &Linked, _: &Trace) -> Vec<Exhibit> {
        let tables = || cluster.ids().filter_map(|node| cluster.disk(node));
        let bits = tables().next().map_or(0, |routing| routing.fingers.len());
        let caption = "Each finger should be the first node at least that far clockwise. The first finger is the successor.";

        let ledger = Ledger::new("Finger tables", caption)
            .columns((0..bits).map(|index| format!("+{}", 1 << index)))
            .rows(tables().take(ROWS_MAX).map(row));
        vec![ledger.into()]
    }
}

fn row(routing: &Routing) -> LedgerRow {
    let cells = routing.fingers.iter().enumerate().map(|(index, finger)| {
        let Some(finger) = finger else { return Cell::default() };
        let hint = format!("the successor of {}, as far as it knows", routing.start(index));
        Cell::new(finger.id).tone(hue(finger.node.0)).hint(hint)
    });
    LedgerRow::node(routing.me.node).note(format!("at {}", routing.me.id)).cells(cells)
}

fn id_or_none(peer: Option<Peer>) -> String {
    list(peer.map(|peer| peer.id), "none")
}
