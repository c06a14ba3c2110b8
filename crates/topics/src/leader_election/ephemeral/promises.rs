//! What the recipe assumes, and the progress that it promises.

use super::{Ephemeral, PING, RETRY, SERVICE, SESSION_TIMEOUT, Stable, Volatile};
use crate::common::absence::absent;
use crate::common::reach::{can_ask, running};
use crate::common::sources::FIXED_SETTING;
use crate::common::timing::{PROMPT, TIMEOUT_TOO_SHORT, is_prompt};
use engine::sim::{Assumption, Liveness, NodeId, Status, World};

const SESSIONS: &str = "Hunt et al. 2010, section 4.4; the exact bound is this playground's";
const LOWEST_LEADS: &[&str] = &["lowest-leads"];
const LEASES: &str = "Gray and Cheriton 1989, section 5; the exact bound is this playground's";
const CLIENT_LEADS: &str = "client-leads";
/// A client stops after two thirds of its session timeout, which covers this much drift on both
/// sides, in parts per million.
const DRIFT_PPM: u32 = 150_000;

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
        (!can_ask(world, clients, &(0..1), 1)).then_some("no client reaches the service")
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
