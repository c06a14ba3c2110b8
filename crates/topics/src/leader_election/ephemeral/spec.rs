//! What the election through a service promises: invariants, liveness, assumptions, and facts.

use super::message::Message;
use super::params::{PING, RETRY, SESSION_TIMEOUT};
use super::state::{Client, ServiceDisk, Stable, Timer, Volatile, Znode};
use super::{Ephemeral, SERVICE};
use crate::common::absence::absent;
use crate::common::reach::{can_ask, running};
use crate::common::roles;
use crate::common::sources::FIXED_SETTING;
use crate::common::timing::{PROMPT, TIMEOUT_TOO_SHORT, is_prompt};
use engine::sim::{
    Assumption, Bindings, Broken, Choice, Cluster, Fact, Invariant, Liveness, NodeId, Status,
    Timers as _, World, list,
};

const SESSIONS: &str = "Hunt et al. 2010, section 4.4; the exact bound is this playground's";
const LOWEST_LEADS: &[&str] = &["lowest-leads"];
const LEASES: &str = "Gray and Cheriton 1989, section 5; the exact bound is this playground's";
const CLIENT_LEADS: &str = "client-leads";
/// A client stops after two thirds of its session timeout, which covers this much drift on both
/// sides, in parts per million.
const DRIFT_PPM: u32 = 150_000;

pub const INVARIANTS: &[Invariant<Ephemeral>] = &[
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

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::durable_disks("Hunt et al. 2010, section 4"),
    Assumption::no_pauses("Apache Curator, Tech Note 10")
        .except(|_, node| node == SERVICE)
        .worded("No client pauses.", "a client paused")
        .only(LOWEST_LEADS),
    Assumption::drift_at_most(LEASES, |_, _| DRIFT_PPM)
        .despite_jumps()
        .worded("No clock drifts by more than 15%.", "a clock or a timer was too far off")
        .only(LOWEST_LEADS),
    Assumption::fixed(
        [
            "fixed-session",
            "The session timeout stays the same.",
            "the session timeout changed, so a client may outlast its session",
        ],
        FIXED_SETTING,
        &[SESSION_TIMEOUT.index()],
    )
    .only(&["lowest-leads", CLIENT_LEADS]),
    Assumption::given(
        ["frequent-pings", "Clients ping twice in a session timeout.", "pings are too rare"],
        SESSIONS,
        |params, _| 2 * params.us(PING) <= params.us(SESSION_TIMEOUT),
    )
    .only(&[CLIENT_LEADS]),
    Assumption::custom(PROMPT, SESSIONS, |world, step| {
        let params = world.params();
        is_prompt(world, step, (params.us(RETRY) / 2 - 1).min(params.us(SESSION_TIMEOUT) / 12))
    })
    .only(&[CLIENT_LEADS]),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    CLIENT_LEADS,
    "One of the clients that are up leads.",
    // The rest is for a timer that was set before its setting changed.
    |params, _| 3 * params.us(SESSION_TIMEOUT) + 6 * params.us(RETRY) + 3_000_000,
    has_leader,
)
.moves_with(&["watch-fired", "leader-elected"])
.holding_up_work()
.despite_down(|_, nodes| nodes - 1)
.behind_when(|world| why_no_election(world).or_else(|| why_no_successor(world)))
.in_vain_when(&[], &[], |world, tries| {
    let is_too_short = world.params().us(RETRY) <= tries.fastest_trip_us;
    (is_too_short && !has_leader(world)).then_some(TIMEOUT_TOO_SHORT)
})
.stuck_when(|world| (world.status(SERVICE) == Status::Down).then_some("the service is down"))];

/// It is also true if no client is up.
fn has_leader(world: &World) -> bool {
    let cluster = world.cluster::<Ephemeral>();
    let clients = cluster.up().filter_map(|(_, _, memory)| match memory {
        Volatile::Client(client) => Some(client.leads()),
        Volatile::Service(_) => None,
    });
    clients.max().unwrap_or(true)
}

fn why_no_election(world: &World) -> Option<&'static str> {
    let clients = 1..world.nodes();
    if running(world, clients.clone()).next().is_none() {
        Some("no client is running")
    } else if world.status(SERVICE) == Status::Down {
        Some("the service is down")
    } else {
        (!can_ask(world, clients, &(0..1), 1)).then_some("no client is in touch with the service")
    }
}

/// Nobody else may lead while the lowest znode exists, even if its owner no longer uses it.
fn why_no_successor(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Ephemeral>();
    let Stable::Service(service) = cluster.disk(SERVICE)? else { return None };
    let lowest = service.znodes.values().next()?;
    let client = |node| match cluster.memory(node)? {
        Volatile::Client(client) => Some(client),
        Volatile::Service(_) => None,
    };

    let is_in_touch = |node: &NodeId| absent(world, SERVICE, [*node]).is_none();
    let is_led = cluster.ids().filter(is_in_touch).filter_map(client).any(|client| client.leads());
    let is_gone = !is_in_touch(&lowest.owner)
        || client(lowest.owner).is_some_and(|owner| owner.session != Some(lowest.session));
    (is_gone && !is_led)
        .then_some("no other client may lead until the session of the first in line ends")
}

pub const FACTS: &[Fact<Ephemeral>] = &[
    Fact::milestone("leader-elected", "Node {node} leads.", roles::leader_elected),
    Fact::holds_for(
        2,
        "two-leaders",
        "Nodes {node} and {other} both think they are the leader.",
        roles::leads::<Ephemeral>,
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
        let events = seen.sent().filter(|(_, message)| matches!(message, Message::Event { .. }));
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
