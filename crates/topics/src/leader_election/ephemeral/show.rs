//! What the election through a service shows: invariants, facts, node views, the table of znodes.

use super::message::{Answer, Message};
use super::state::{Client, Phase, ServiceDisk, Stable, Timer, Volatile, Writes, Znode};
use super::{Ephemeral, SERVICE, free_play, promises};
use crate::common::roles;
use crate::common::text::several;
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Seats, Staging};
use engine::sim::{
    Actor, Assumption, Bindings, Broken, Cast, Cell, Choice, Cluster, Exhibit, Fact, Figure,
    Invariant, Item, ItemKind, Items, Layout, Ledger, LedgerRow, Liveness, NodeId, NodeView,
    Observe, Params, Role, RoleKind, Timers as _, Tone, Trace, Transition, Tuning, list, yes_no,
};

pub(super) fn service<'a>(cluster: &Cluster<'a, Ephemeral>) -> Option<&'a ServiceDisk> {
    match cluster.disk(SERVICE)? {
        Stable::Service(disk) => Some(disk),
        Stable::Client(_) => None,
    }
}

pub(super) fn client(memory: &Volatile) -> Option<&Client> {
    match memory {
        Volatile::Client(client) => Some(client),
        Volatile::Service(_) => None,
    }
}

pub(super) fn name(znode: u32) -> String {
    format!("n_{znode}")
}

const ZNODE: ItemKind = ItemKind::new(
    "znode",
    "znodes",
    "A znode of the election, by its sequence number. The owner of the lowest leads.",
);

impl Observe for Ephemeral {
    const TUNING: Tuning = super::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = &[
        Invariant {
            name: "lowest-leads",
            sentence: "A client that thinks it is the leader owns the lowest znode.",
            check: |cluster, _| lowest_leads(cluster),
        },
        Invariant {
            name: "one-znode-a-session",
            sentence: "No session owns two znodes, so no client waits for itself.",
            check: |cluster, _| one_znode_a_session(cluster),
        },
        Invariant {
            name: "no-stale-write",
            sentence: "Once a leader has written, the store rejects earlier leaders' writes. The \
                       fence ensures this even while two clients think they are the leader.",
            check: |_, writes| writes.check(),
        },
    ];
    const ASSUMPTIONS: &'static [Assumption] = promises::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = promises::LIVENESS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));
    const FACTS: &'static [Fact<Self>] = &[
        Fact::milestone("leader-elected", "Node {node} leads.", roles::leader_elected),
        Fact::holds_for(
            2,
            "two-leaders",
            "Nodes {node} and {other} both think they are the leader.",
            roles::leads::<Self>,
        ),
        Fact::detail(
            "election-started",
            "Node {node} volunteers, or checks whether it is next.",
            roles::election_started,
        ),
        Fact::milestone("leader-crashed", "Leader {node} crashes.", roles::leader_crashed),
        Fact::milestone(
            "one-leader-again",
            "Only node {node} still thinks it is the leader.",
            roles::one_leader_again,
        ),
        Fact::milestone("session-expired", "Session {session} of node {node} expires.", |seen| {
            let Choice::Fire(timer) = seen.step().choice else { return None };
            let (Timer::Session(session), _) = Timer::of_code(timer.code)? else { return None };
            let Stable::Service(before) = &seen.acted()?.before.stable else { return None };
            Some(Bindings::node(before.sessions.get(&session)?.client).with("session", session))
        }),
        Fact::detail("watch-fired", "Node {node} learns that n_{znode} is gone.", |seen| {
            let (id, Message::Event { znode }) = seen.delivered()? else { return None };
            Some(Bindings::node(id.to).with("znode", znode))
        }),
        Fact::milestone("herd", "{count} clients wake up because one znode is gone.", |seen| {
            let events =
                seen.sent().filter(|(_, message)| matches!(message, Message::Event { .. }));
            let woken: Vec<NodeId> = events.map(|(id, _)| id.to).collect();
            let count = woken.len();
            (count > 1).then(|| Bindings::nodes(woken).with("count", count))
        }),
        Fact::milestone(
            "stepped-down",
            "Leader {node} stops by itself: its session may be gone.",
            |seen| {
                let acted = seen.acted()?;
                let led = acted.before.volatile.as_ref().and_then(client)?.leads();
                let now = acted.after.volatile.as_ref().and_then(client)?;
                (led && now.suspended).then(|| Bindings::node(acted.node))
            },
        ),
        Fact::milestone(
            "stale-write-refused",
            "The store refuses a write by node {node} under n_{znode}.",
            |seen| {
                let (id, Message::Write { znode, .. }) = seen.delivered()? else { return None };
                let Stable::Service(before) = &seen.acted()?.before.stable else { return None };
                let is_refused = before.writes == service(seen)?.writes;
                is_refused.then(|| Bindings::node(id.from).with("znode", znode))
            },
        ),
        Fact::milestone(
            "stale-write-taken",
            "The store takes a write by node {node}, whose successor has already written.",
            |seen| {
                let all = &seen.ghost().all_stale;
                let (node, znode) = *all.last()?;
                // The count makes the fact fire again for the same writer.
                Some(Bindings::node(node).with("znode", znode).with("count", all.len()))
            },
        ),
    ];

    fn layout(nodes: u16, _: &Params) -> Layout {
        Layout::star(SERVICE, nodes)
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[Actor::the("service", Figure::Coordinator), Actor::NODE];
        Cast::new(CAST)
    }
    const ITEMS: &'static [ItemKind] = &[ZNODE];
    fn holds(cluster: &Cluster<'_, Self>, node: NodeId) -> Vec<Items> {
        let Some(Stable::Service(disk)) = cluster.disk(node) else { return Vec::new() };
        let first = disk.znodes.keys().next();
        vec![Items::new(&ZNODE, disk.znodes.keys(), |number| {
            let leads = Some(number) == first;
            Item::new(number, if leads { Tone::Leader } else { Tone::Candidate })
        })]
    }
    fn carries(message: &Message) -> Vec<Items> {
        match message {
            Message::Answer { answer: Answer::Created(number), .. } => {
                vec![Items::new(&ZNODE, [number], |number| Item::new(number, Tone::Candidate))]
            }
            _ => Vec::new(),
        }
    }
    fn observe(writes: &mut Writes, seen: &Transition<'_, Self>) {
        writes.observe(seen);
    }
    fn role(_: &Stable, memory: &Volatile) -> Role {
        let Some(client) = client(memory) else {
            return Role::member("ready", "S", Tone::Neutral);
        };
        match client.phase {
            _ if client.suspended => Role::member("disconnected", "?", Tone::Pending),
            Phase::Connecting => Role::member("connecting", "…", Tone::Pending),
            Phase::Creating | Phase::Looking | Phase::SettingWatch(_) => {
                Role::candidate("volunteer", "V")
            }
            Phase::Waiting(_) => Role::member("waiting", "W", Tone::Follower),
            Phase::Leading => Role::leader("leader", "L"),
        }
    }
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        match (cluster.disk(id), cluster.memory(id)) {
            (Some(Stable::Service(disk)), memory) => service_view(disk, memory),
            (_, Some(Volatile::Client(client))) => client_view(cluster, client),
            _ => NodeView::default(),
        }
    }
    fn staging(_: u16, _: &Params) -> Staging {
        Staging::default().seats(Seats::Inside(116, 42))
    }

    fn scene(cluster: &Cluster<'_, Self>, ghost: &Self::Ghost, _: &Trace, _: u64) -> Scene {
        super::scene::scene(cluster, ghost)
    }

    fn exhibits(cluster: &Cluster<'_, Self>, _: &Writes, trace: &Trace) -> Vec<Exhibit> {
        let caption = "A span for each period when a client thought it led. Where two overlap, there were two leaders.";
        let reigns = roles::intervals(cluster.world(), trace, "Leaders", caption, |role| {
            role.kind == RoleKind::Leader
        });
        let znodes = service(cluster).map(|disk| znodes(cluster, disk).into());
        znodes.into_iter().chain([Exhibit::Intervals(reigns)]).collect()
    }
}

fn lowest_leads(cluster: &Cluster<'_, Ephemeral>) -> Result<(), Broken> {
    let Some(disk) = service(cluster) else { return Ok(()) };
    let lowest = disk.znodes.keys().next().copied();
    let mut clients = cluster.up().filter_map(|(id, _, memory)| Some((id, client(memory)?)));
    let Some((id, leader)) = clients.find(|(_, client)| client.leads() && client.znode != lowest)
    else {
        return Ok(());
    };
    let mine = list(leader.znode.map(name), "no znode");
    let lowest = lowest
        .map_or_else(|| "there is none".to_owned(), |znode| format!("the lowest is n_{znode}"));
    Err(Broken {
        nodes: vec![id],
        says: format!("Node {id} thinks it is the leader with {mine}, but {lowest}."),
    })
}

fn one_znode_a_session(cluster: &Cluster<'_, Ephemeral>) -> Result<(), Broken> {
    let Some(disk) = service(cluster) else { return Ok(()) };
    for (first, Znode { session, owner }) in &disk.znodes {
        let mut later = disk.znodes.iter().filter(|(znode, _)| *znode > first);
        if let Some((second, _)) = later.find(|(_, other)| other.session == *session) {
            return Err(Broken {
                nodes: vec![*owner],
                says: format!("Session {session} of node {owner} owns n_{first} and n_{second}."),
            });
        }
    }
    Ok(())
}

fn service_view(disk: &ServiceDisk, memory: Option<&Volatile>) -> NodeView {
    let sessions = disk.sessions.iter();
    let sessions = sessions.map(|(session, open)| format!("{session} of node {}", open.client));
    let view = NodeView::new(several(disk.znodes.len(), "znode"))
        .disk(
            "sessions",
            list(sessions, "none"),
            "Open sessions. Each expires if the service does not hear from it for the session timeout.",
        )
        .disk(
            "/election",
            list(disk.znodes.keys().copied().map(name), "none"),
            "The znodes. The owner of the lowest leads.",
        )
        .disk("sequence", disk.sequence, "The last sequence number given. None is given twice.")
        .disk(
            "store",
            format!("{} after {} writes", disk.value, disk.writes),
            "What a leader wrote last.",
        )
        .disk(
            "fence",
            disk.fence,
            "The highest sequence number that has written. Lower ones are refused.",
        );
    let Some(Volatile::Service(watches)) = memory else { return view };
    let watches = watches.iter().map(|(znode, session)| format!("n_{znode} by session {session}"));
    view.memory(
        "watches",
        list(watches, "none"),
        "Whom to tell when a znode is gone. In memory only: clients repeat their watch in every ping.",
    )
}

fn client_view(cluster: &Cluster<'_, Ephemeral>, client: &Client) -> NodeView {
    let znode = list(client.znode.map(name), "none");
    let owner = |znode: u32| service(cluster)?.znodes.get(&znode).map(|data| data.owner);
    NodeView::new(list(client.znode.map(name), ""))
        .memory("phase", format!("{:?}", client.phase), "Where it is in the recipe.")
        .memory("session", list(client.session, "none"), "The session that it thinks it has.")
        .memory("znode", &znode, "Its own znode, which is deleted when its session ends.")
        .memory(
            "watching",
            list(client.watches().map(name), "nothing"),
            "The znode that must be gone before it looks again.",
        )
        .memory(
            "leader",
            list(client.leader, "unknown"),
            "Owner of the lowest znode when it last looked.",
        )
        .memory(
            "suspended",
            yes_no(client.suspended),
            "Whether its session may be gone, by its own clock. Then it does not act as leader.",
        )
        .countdown(Timer::Disconnect)
        .points_at(client.watches().and_then(owner))
}

fn znodes(cluster: &Cluster<'_, Ephemeral>, disk: &ServiceDisk) -> Ledger {
    let lowest = disk.znodes.keys().next();
    let client = |id| cluster.memory(id).and_then(client);
    let row = |(znode, data): (&u32, &Znode)| {
        let is_lowest = Some(znode) == lowest;
        let is_known = client(data.owner).is_some_and(|owner| owner.session == Some(data.session));
        let watches = |id: &NodeId| client(*id).and_then(Client::watches) == Some(*znode);
        let row = LedgerRow::new(name(*znode)).note(match (is_lowest, is_known) {
            (_, false) => "its owner has forgotten it; it stays until the session expires",
            (true, true) => "the lowest: its owner leads",
            (false, true) => "",
        });
        LedgerRow { node: Some(data.owner), ..row }.cells([
            Cell::new(format!("node {}", data.owner))
                .tone(if is_lowest { Tone::Leader } else { Tone::Follower })
                .hint("owner"),
            Cell::new(data.session).hint("the session with which it ends"),
            Cell::new(list(cluster.ids().filter(watches), "none"))
                .hint("clients that wait for it to be deleted"),
        ])
    };
    Ledger::new(
        "/election",
        "The znodes that the service has, the lowest first. Each is deleted when its session ends.",
    )
    .columns(["owner", "session", "watched by"])
    .rows(disk.znodes.iter().map(row))
}
