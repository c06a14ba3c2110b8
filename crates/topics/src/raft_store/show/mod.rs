//! What the store shows of itself: roles, and the state of a node.

mod scene;

use super::request::{KEYS, Serial};
use super::rules::client::Client;
use super::rules::server::{ServerDisk, ServerMemory};
use super::spec::history::Calls;
use super::spec::{self, facts};
use super::{Disk, Memory, RaftTimer, Store, Timer, servers};
use crate::common::roles;
use crate::leader_election::raft::Raft;
use engine::sim::customers;
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Actor, Assumption, Cast, Cluster, Exchange, Exhibit, Fact, Figure, Invariant, Layout, Liveness,
    NodeId, NodeView, Observe, Params, PlainName, Role, RoleKind, Shape, Tone, Trace, Transition,
    Tuning, list, yes_no,
};
use std::ops::Range;

impl Observe for Store {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const STORE: Option<&'static customers::Store> = Some(&spec::store::STORE);
    const FACTS: &'static [Fact<Self>] = facts::ALL;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;

    fn layout(nodes: u16, _: &Params) -> Layout {
        let servers = servers(nodes);
        // With a client on each side of server 0, no link runs behind a node.
        let ring = [0, servers + 1].into_iter().chain((1..servers).rev()).chain([servers]);
        Layout {
            shape: Shape::Ring(ring.map(NodeId).collect()),
            ..Layout::columns([servers..nodes, 0..servers]).with_talk_among(0..servers)
        }
    }
    fn clients(nodes: u16) -> Range<u16> {
        servers(nodes)..nodes
    }
    fn cast(nodes: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[Actor::numbered("server", Figure::Database), Actor::CLIENT];
        Cast::new(CAST).times(0, servers(nodes))
    }
    fn staging(_: u16, params: &Params) -> Staging {
        scene::staging(params)
    }
    fn scene(cluster: &Cluster<'_, Self>, calls: &Calls, trace: &Trace, now_us: u64) -> Scene {
        scene::scene(cluster, calls, trace, now_us)
    }
    fn observe(calls: &mut Calls, seen: &Transition<'_, Self>) {
        calls.observe(seen);
    }
    fn answer(value: i64) -> Option<String> {
        Some(value.to_string())
    }
    fn exchange(message: &Self::Message) -> Option<Exchange> {
        spec::exchange(message)
    }
    fn role(disk: &Disk, memory: &Memory) -> Role {
        match (disk, memory) {
            (Disk::Server(disk), Memory::Server(memory)) => Raft::role(&disk.raft, &memory.raft),
            (_, Memory::Client(Client { open: Some(_), .. })) => {
                Role::client("waiting", "W", Tone::Pending)
            }
            _ => Role::client("idle", "I", Tone::Neutral),
        }
    }
    fn trouble(cluster: &Cluster<'_, Self>, node: NodeId) -> Option<&'static str> {
        match cluster.world().slot(node)?.clock.drift_ppm() {
            ..0 => Some("slow clock"),
            0 => None,
            1.. => Some("fast clock"),
        }
    }
    fn epoch(disk: &Disk, _: &Memory) -> Option<(&'static str, u64)> {
        Some(("term", disk.server()?.raft.current_term.into()))
    }
    const PLAIN_NAMES: &'static [PlainName] = &[
        ("currentTerm", Some("term")),
        ("commitIndex", Some("entries committed")),
        ("log", None),
        ("sessions", None),
        ("id", Some("latest request")),
        ("asked", Some("checks begun")),
        ("confirmed", Some("checks confirmed")),
        ("promised", Some("bound by a lease")),
        ("x", Some("value of x")),
        ("y", Some("value of y")),
    ];
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let memory = cluster.memory(node);
        match cluster.disk(node) {
            Some(Disk::Server(disk)) => server_view(disk, memory.and_then(Memory::server)),
            Some(Disk::Client(serial)) => client_view(*serial, memory.and_then(Memory::client)),
            None => NodeView::default(),
        }
    }
    fn exhibits(cluster: &Cluster<'_, Self>, _: &Calls, trace: &Trace) -> Vec<Exhibit> {
        let caption = "When each server thought that it was the leader.";
        let mut reigns = roles::intervals(cluster.world(), trace, "Leadership", caption, |role| {
            role.kind == RoleKind::Leader
        });
        reigns.lanes.truncate(servers(cluster.nodes()).into());
        vec![Exhibit::Intervals(reigns)]
    }
}

fn server_view(disk: &ServerDisk, memory: Option<&ServerMemory>) -> NodeView {
    let view = NodeView::new(format!("term {}", disk.raft.current_term))
        .disk("currentTerm", disk.raft.current_term, "The latest term that the node has seen.")
        .disk("entries", disk.raft.log.last_index(), "The length of its log.")
        .disk("promised", yes_no(disk.has_promised), "Whether a lease keeps it from voting.");
    let Some(ServerMemory { raft, machine, reader }) = memory else { return view };
    let view = view
        .memory("commitIndex", raft.commit_index, "The highest entry known to be committed.")
        .memory(KEYS[0], machine.values[0], "Its value after the committed entries.")
        .memory(KEYS[1], machine.values[1], "Its value after the committed entries.")
        .memory("sessions", list(machine.sessions, ""), "The id of each client's latest write.");
    if !raft.is_leader() {
        return view.countdown(RaftTimer::Election);
    }
    let view = view.countdown(RaftTimer::QuorumCheck);
    view.memory("asked", reader.asked, "Its latest round of asking whether it still leads.").memory(
        "confirmed",
        reader.confirmed,
        "The latest round that a majority has confirmed.",
    )
}

fn client_view(serial: Serial, client: Option<&Client>) -> NodeView {
    let badge = client.map_or_else(String::new, |client| format!("asks node {}", client.server));
    NodeView::new(badge)
        .disk("id", serial, "The number of its latest request.")
        .points_at(client.map(|client| client.server))
        .countdown(Timer::Retry)
}
