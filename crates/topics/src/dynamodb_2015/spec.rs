//! What the fleet promises: invariants, liveness, assumptions, and facts.

use super::params::{BACKOFF, PAUSED, RENEW, STORM, TIMEOUT, WORK};
use super::{BACKOFF_US, LINE_MAX, METADATA, Message, Renewal, Stable, Volatile};
use crate::common::absence::absent;
use crate::common::sources::PLAYGROUND_LIMIT;
use engine::sim::{
    Assumption, Bindings, Broken, Choice, Cluster, Fact, Invariant, Liveness, NodeId, Observation,
    Params, Status, Transition, World,
};

const NO_STORM: &str = "no-storm";
/// This many late answers in a row are a storm. A fault alone leaves at most one full line of them.
const STORM_ANSWERS: u32 = 24;
/// A message that takes longer shows that the network is still at fault.
const SLOW_US: u64 = 40_000;

type Seen<'a> = Observation<'a, Renewal>;

/// What became of the answers that reached their servers.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Answers {
    pub in_time: u32,
    pub late: u32,
    /// The late ones since the last fault or answer in time.
    pub late_in_a_row: u32,
}

pub fn observe(answers: &mut Answers, seen: &Transition<'_, Renewal>) {
    if let Some((id, Message::Membership(request))) = seen.delivered() {
        let is_latest = seen.disk(id.to).is_some_and(|disk| disk.request == *request);
        if is_latest && is_serving(seen, id.to) {
            answers.in_time += 1;
            answers.late_in_a_row = 0;
        } else {
            answers.late += 1;
            answers.late_in_a_row += 1;
        }
    }
    if is_fault(seen) {
        answers.late_in_a_row = 0;
    }
}

fn is_fault(seen: &Transition<'_, Renewal>) -> bool {
    let step = seen.step();
    match step.choice {
        Choice::Deliver(_) => {
            step.message.is_some_and(|flight| step.time_us.saturating_sub(flight.sent_us) > SLOW_US)
        }
        Choice::Fire(_) | Choice::Command { .. } => false,
        _ => true,
    }
}

fn is_serving(cluster: &Cluster<'_, Renewal>, server: NodeId) -> bool {
    cluster.memory(server).is_some_and(|memory| memory.is_serving)
}

/// How many storage servers take no customers' requests.
pub fn servers_out(cluster: &Cluster<'_, Renewal>) -> usize {
    cluster.ids().filter(|node| *node != METADATA && !is_serving(cluster, *node)).count()
}

/// Whether the timeout outlasts a full queue, or servers that back off ask less than the service can do.
fn has_headroom(params: &Params, nodes: u16) -> bool {
    let work_us = params.us(WORK);
    let is_in_time = |answers: u64| answers * work_us + 2 * SLOW_US <= params.us(TIMEOUT);
    // A server that returns needs a gap between the renewals of the others.
    let round_us = BACKOFF_US.min(params.us(RENEW) * 3 / 4);
    let fits_fleet = u64::from(nodes - 1) * work_us <= round_us;
    is_in_time(LINE_MAX as u64) || (params.on(BACKOFF) && fits_fleet && is_in_time(1))
}

pub const INVARIANTS: &[Invariant<Renewal>] = &[Invariant {
    name: NO_STORM,
    sentence: "Without a fault, the metadata service never gives 24 late answers in a row.",
    check: |_, answers| {
        if answers.late_in_a_row < STORM_ANSWERS {
            return Ok(());
        }
        let says = format!("No fault is left, yet {STORM_ANSWERS} answers in a row came too late.");
        Err(Broken { nodes: vec![METADATA], says })
    },
}];

pub const ASSUMPTIONS: &[Assumption] = &[Assumption::given(
    [
        "headroom",
        "The timeout outlasts a full queue, or servers back off until the service can answer them all in time.",
        "the servers can ask for more than the service can answer in time",
    ],
    PLAYGROUND_LIMIT,
    has_headroom,
)
.only(&[NO_STORM])];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "back-in-service",
    "Every storage server returns to service.",
    |_, _| 60_000_000,
    |world| servers_out(&world.cluster()) == 0,
)
.stuck_when(why_stuck)
.behind_when(|world| {
    let mut servers = (0..world.nodes()).map(NodeId).filter(|node| *node != METADATA);
    if servers.all(|node| world.status(node) == Status::Paused) {
        return Some("no storage server is running");
    }

    let is_missing = absent(world, METADATA, (0..world.nodes()).map(NodeId)).is_some();
    let why = if is_missing {
        "a server has lost touch with the metadata service"
    } else {
        "servers out"
    };
    (servers_out(&world.cluster()) > 0).then_some(why)
})];

fn why_stuck(world: &World) -> Option<&'static str> {
    if world.params().on(PAUSED) {
        return Some("requests are paused");
    }
    (!has_headroom(world.params(), world.nodes())).then_some("the answers come too late")
}

pub const FACTS: &[Fact<Renewal>] = &[
    Fact::detail("dropped-out", "Node {node} has no answer in time, and stops serving.", |seen| {
        turned(seen, false).map(Bindings::node)
    }),
    Fact::detail("returned", "Node {node} has its answer in time, and serves again.", |seen| {
        turned(seen, true).map(Bindings::node)
    }),
    Fact::milestone("all-out", "No storage server is serving.", |seen| {
        let server = turned(seen, false)?;
        (servers_out(seen) == usize::from(seen.nodes() - 1)).then(|| Bindings::node(server))
    }),
    Fact::milestone("all-back", "Every storage server is serving again.", |seen| {
        turned(seen, true).filter(|_| servers_out(seen) == 0).map(Bindings::node)
    }),
    Fact::milestone(STORM, "No fault is left, yet every answer comes too late.", |seen| {
        let is_answer = matches!(seen.delivered()?, (_, Message::Membership(_)));
        (is_answer && seen.ghost().late_in_a_row == STORM_ANSWERS).then(|| Bindings::node(METADATA))
    }),
    Fact::detail("line-emptied", "With requests paused, the queue has emptied.", |seen| {
        let is_empty = seen.changed(|_, memory| &memory.line)?.is_empty();
        let is_idle = is_empty && seen.disk(METADATA)?.order.is_none();
        (is_idle && seen.params().on(PAUSED)).then(|| Bindings::node(METADATA))
    }),
    Fact::detail("too-busy", "The metadata service is too busy to add capacity.", |seen| {
        service_became(seen, |disk, memory| disk.order.is_some() && !memory.line.is_empty())
    }),
    Fact::detail("adding-capacity", "The metadata service begins to add capacity.", |seen| {
        service_became(seen, is_resizing)
    }),
    Fact::milestone("capacity-added", "The metadata service is now four times as fast.", |seen| {
        seen.changed(|disk, _| &disk.has_added_capacity)?.then(|| Bindings::node(METADATA))
    }),
];

pub fn is_resizing(disk: &Stable, memory: &Volatile) -> bool {
    disk.order.is_some() && memory.line.is_empty()
}

/// The service, if this step has made `is_so` true of it.
fn service_became(seen: &Seen<'_>, is_so: fn(&Stable, &Volatile) -> bool) -> Option<Bindings> {
    let acted = seen.acted()?;
    let [was, is] = [&acted.before, &acted.after]
        .map(|node| node.volatile.as_ref().is_some_and(|memory| is_so(&node.stable, memory)));
    (is && !was).then(|| Bindings::node(METADATA))
}

/// The server that has just begun or stopped serving.
fn turned(seen: &Seen<'_>, to_serving: bool) -> Option<NodeId> {
    seen.changed(|_, memory| &memory.is_serving).filter(|is| **is == to_serving)?;
    seen.actor()
}
