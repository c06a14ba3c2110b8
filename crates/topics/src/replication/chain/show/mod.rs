//! What chain replication shows: node views, and the histories in the order of the chain.

mod free_play;
mod scene;

use super::spec::ghost::{self, Ghost, servers};
use super::spec::{self, Seen};
use super::{Chain, Position, Stable, Timer, Update, Volatile, end, master, order, text};
use engine::sim::customers::Store;
use engine::sim::free_play::FreePlay;
use engine::sim::pages::Pages;
use engine::sim::scene::{Scene, Seats, Staging};
use engine::sim::{
    Actor, Assumption, Cast, Cell, Cluster, EventMark, Exhibit, Fact, Figure, Invariant, Layout,
    Ledger, LedgerRow, Liveness, NodeId, NodeView, Observe, Params, PlainName, Role, Status, Tone,
    Trace, Transition, Tuning, yes_no,
};

/// The most positions that the histories show: the last ones.
const POSITIONS_MAX: Position = 11;
/// The last letters that a server shows on the stage.
const BADGE_MAX: usize = 6;

impl Observe for Chain {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = ghost::INVARIANTS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const STORE: Option<&'static Store> = Some(&spec::store::STORE);
    const FACTS: &'static [Fact<Self>] = spec::FACTS;

    fn observe(ghost: &mut Ghost, seen: &Transition<'_, Self>) {
        ghost.observe(seen);
    }
    /// The chain runs around, and the master closes the ring.
    fn layout(nodes: u16, _: &Params) -> Layout {
        let master = master(nodes);
        let links = (1..master.0).map(|server| (NodeId(server - 1), NodeId(server)));
        let reports = (0..master.0).map(|server| (NodeId(server), master));
        Layout { linked: Some(links.chain(reports).collect()), ..Layout::ring(nodes) }
    }
    fn cast(nodes: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::numbered("server", Figure::Database),
            Actor::the("master", Figure::Coordinator),
        ];
        Cast::new(CAST).times(0, master(nodes).0)
    }
    fn is_vital(cluster: &Cluster<'_, Self>, node: NodeId) -> bool {
        // Without the master, the leases run out, and then no read is answered.
        node == master(cluster.nodes()) && cluster.params().on(super::params::LEASE)
    }
    fn role(disk: &Stable, memory: &Volatile) -> Role {
        match &memory.servers {
            Some(_) => Role::member("in the chain", "S", Tone::Follower),
            None if !disk.servers.order.is_empty() => Role::leader("watching", "M"),
            None => Role::member("out of the chain", "–", Tone::Pending),
        }
    }
    const MARKS: &'static str = "A mark shows the update that a server stores.";
    fn mark(seen: &Seen<'_>) -> Option<EventMark> {
        let update = seen.changed(|disk, _| disk.history.last())??;
        Some(EventMark::new(format!("store {}", update.value)))
    }
    const PLAIN_NAMES: &'static [PlainName] = &[
        ("Hist", Some("has the writes")),
        ("Sent", Some("passed on, unconfirmed")),
        ("complete", Some("writes at the tail")),
    ];
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(node) else { return NodeView::default() };
        if node == master(cluster.nodes()) {
            return NodeView::new(format!("chain {}", order(&disk.servers.order))).disk(
                "chain",
                format!("{}, version {}", order(&disk.servers.order), disk.servers.version),
                "The servers in order, from head to tail.",
            );
        }
        let view = NodeView::new(badge(&disk.history))
            .disk("Hist", text(&disk.history), "All updates that this server has.")
            .disk("complete", disk.complete, "The tail has the updates up to this position.");
        let Some(memory) = cluster.memory(node) else { return view };
        let Some(servers) = &memory.servers else { return view };
        let sent = &disk.history.iter_from(disk.complete as usize).copied().collect();
        view.memory(
            "Sent",
            text(sent),
            "Updates that are passed on and may not have reached the tail.",
        )
        .memory("chain", order(&servers.order), "The servers in order, as far as this one knows.")
        .memory("lease", yes_no(memory.has_lease), "Whether the master has answered lately.")
        .points_at(memory.successor(node))
        .countdown(Timer::Lease)
    }
    fn staging(_: u16, _: &Params) -> Staging {
        Staging::default().seats(Seats::Inside(150, 54)).has_headline(true)
    }

    fn scene(cluster: &Cluster<'_, Self>, ghost: &Self::Ghost, _: &Trace, _: u64) -> Scene {
        scene::scene(cluster, ghost)
    }

    fn exhibits(cluster: &Cluster<'_, Self>, _: &Ghost, _: &Trace) -> Vec<Exhibit> {
        vec![histories(cluster).into()]
    }
}

/// "…CDEFGH".
fn badge(history: &Pages<Update>) -> String {
    let first = history.len().saturating_sub(BADGE_MAX);
    let more = if first > 0 { "…" } else { "" };
    match history.last().map(|last| last.value) {
        None => "empty".to_owned(),
        Some(value) if value.number().is_some() => format!("{more}{value}"),
        Some(_) => format!("{more}{}", text(&history.iter_from(first).copied().collect())),
    }
}

/// A row for each server in the order of the chain, then those that are out of it.
fn histories(cluster: &Cluster<'_, Chain>) -> Ledger {
    let order = servers(cluster).map_or(&[][..], |servers| &servers.order);
    let all = (0..master(cluster.nodes()).0).map(NodeId);
    let out = all.filter(|server| !order.contains(server));
    let rows: Vec<(NodeId, &Stable)> = order
        .iter()
        .copied()
        .chain(out)
        .filter_map(|server| Some((server, cluster.disk(server)?)))
        .collect();
    let last = rows.iter().map(|(_, disk)| end(&disk.history)).max().unwrap_or(0);
    let positions = last.saturating_sub(POSITIONS_MAX) + 1..=last;
    let row = |(server, disk): &(NodeId, &Stable)| {
        let note = match () {
            () if !order.contains(server) => "out of the chain",
            () if cluster.status(*server) == Status::Down => "down",
            () if order.first() == Some(server) => "head",
            () if order.last() == Some(server) => "tail",
            () => "",
        };
        let cells =
            positions.clone().map(|position| match disk.history.get(position as usize - 1) {
                None => Cell::default(),
                Some(update) => {
                    let cell = Cell::new(update.value).tone(Tone::Series(update.value.place()));
                    let hint = format!("position {position}: {}", update.value);
                    if position <= disk.complete {
                        cell.hint(format!("{hint}, known to be complete"))
                    } else {
                        cell.hint(format!("{hint}, may not have reached the tail")).tentative()
                    }
                }
            });
        LedgerRow::node(*server).note(note).cells(cells)
    };
    Ledger::new(
        "Histories",
        "The servers in chain order, and their updates. Dashed: as far as the server knows, the tail may lack it.",
    )
    .columns(positions.clone())
    .rows(rows.iter().map(row))
}
