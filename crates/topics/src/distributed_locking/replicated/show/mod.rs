//! What the replicated lock shows: roles and node views.

mod free_play;
mod scene;

use super::rules::client::Asking;
use super::rules::server::{self, Server};
use super::{RaftStable, RaftTimer, Replicated, SERVERS, Timer, spec};
use crate::distributed_locking::protocol::{Disk, Ghost, Locked, Memory};
use crate::distributed_locking::show;
use crate::distributed_locking::show::free_play::next_work;
use crate::distributed_locking::spec::{clients, observe};
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Actor, Assumption, Cast, Cluster, Exchange, Exhibit, Fact, Figure, Invariant, ItemKind, Items,
    Layout, Liveness, NodeId, NodeView, Observe, Params, PlainName, Role, Tone, Trace, Transition,
    Tuning, list,
};
use free_play::consequence;
use std::ops::Range;

impl Observe for Locked<Replicated> {
    const TUNING: Tuning = super::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const FACTS: &'static [Fact<Self>] = &spec::FACTS;
    const FREE_PLAY: Option<FreePlay<Self>> = Some(FreePlay::marked(consequence, next_work));
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;

    fn layout(nodes: u16, _: &Params) -> Layout {
        // In a column, the servers would leave no room for Raft's messages.
        let linked = show::layout::<Replicated>(nodes).with_talk_among(0..SERVERS).linked;
        Layout { linked, ..Layout::ring(nodes) }
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::numbered("server", Figure::Lock),
            Actor::the("storage", Figure::Database),
            Actor::CLIENT,
        ];
        Cast::new(CAST).times(0, SERVERS)
    }
    fn clients(nodes: u16) -> Range<u16> {
        clients::<Replicated>(nodes)
    }
    const ITEMS: &'static [ItemKind] = &[show::LOCK];
    fn holds(cluster: &Cluster<'_, Self>, id: NodeId) -> Vec<Items> {
        show::holds(cluster, id)
    }
    fn observe(ghost: &mut Ghost<()>, seen: &Transition<'_, Self>) {
        observe(ghost, seen);
    }
    fn exchange(message: &Self::Message) -> Option<Exchange> {
        crate::distributed_locking::spec::exchange(message)
    }
    fn role(disk: &Disk<RaftStable>, memory: &Memory<Server, Asking>) -> Role {
        let (Disk::Keeper(disk), Memory::Keeper(memory)) = (disk, memory) else {
            return show::role(memory);
        };
        let held = server::holding(disk, memory).map(|held| show::held_by(held.client));
        match (held, memory.raft.is_leader()) {
            (Some(held), true) => Role { glyph: "R", ..held },
            (Some(held), false) => held,
            (None, false) if memory.raft.is_candidate() => Role::candidate("candidate", "C"),
            (None, _) if server::pending(disk, memory).is_some() => {
                Role::member("grant pending", "P", Tone::Pending)
            }
            (None, true) => Role::member("free, leads", "R", Tone::Good),
            (None, false) => show::FREE,
        }
    }
    fn epoch(disk: &Disk<RaftStable>, _: &Memory<Server, Asking>) -> Option<(&'static str, u64)> {
        Some(("term", disk.keeper()?.current_term.into()))
    }
    const PLAIN_NAMES: &'static [PlainName] = &[
        ("fence", Some("highest token seen")),
        ("read", Some("has read")),
        ("commitIndex", Some("entries committed")),
    ];
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        let memory = cluster.memory(id);
        match (cluster.disk(id), memory) {
            (Some(Disk::Keeper(disk)), _) => server_view(disk, memory.and_then(Memory::keeper)),
            (_, Some(Memory::Client(_, asking))) => show::view(cluster, id).memory(
                "asks",
                format!("node {}", asking.server),
                "The server that it thinks is the leader.",
            ),
            _ => show::view(cluster, id),
        }
    }
    fn staging(nodes: u16, _: &Params) -> Staging {
        show::scene::staging(nodes)
    }
    fn scene(cluster: &Cluster<'_, Self>, _: &Self::Ghost, trace: &Trace, now_us: u64) -> Scene {
        scene::scene(cluster, trace, now_us)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, _: &Ghost<()>, trace: &Trace) -> Vec<Exhibit> {
        let caption = "Above, who had the lock by the log that each server knew to be committed. Below, when each client thought that it had \
                       it.";
        show::exhibits(cluster, trace, caption)
    }
}

fn server_view(disk: &RaftStable, memory: Option<&Server>) -> NodeView {
    let view = NodeView::new(format!("term {}", disk.current_term))
        .disk("term", disk.current_term, "Raft's currentTerm.")
        .disk(
            "log",
            format!("{} entries", disk.log.last_index()),
            "Whenever the lock is granted, renewed, released or runs out, that is an entry.",
        );
    let Some(memory) = memory else { return view };
    let held = server::holding(disk, memory);
    let holder = held.map(|held| format!("node {}, by entry {}", held.client, held.token));
    let leader = match memory.raft.leader {
        _ if memory.raft.is_leader() => "itself".to_owned(),
        Some(leader) => format!("node {leader}"),
        None => "unknown".to_owned(),
    };
    let view = view
        .memory("holder", list(holder, "nobody"), "Who has the lock, by the committed log.")
        .memory("commitIndex", memory.raft.commit_index, "The last entry that a majority has.")
        .memory("leader", leader, "Which server it follows.");
    if memory.raft.is_leader() {
        view.countdown(Timer::Expiry).points_at(held.map(|held| held.client))
    } else {
        view.countdown(RaftTimer::Election)
    }
}
