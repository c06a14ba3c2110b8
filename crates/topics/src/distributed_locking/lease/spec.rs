//! What the lock service promises: invariants, liveness, assumptions, and facts.

use super::message::Message;
use super::params::LOCK_DELAY;
use super::rules::{Holding, Lending, Service};
use super::{Lease, SERVICE, Timer};
use crate::common::sources::FIXED_SETTING;
use crate::common::timing::{PROMPT, is_prompt};
use crate::distributed_locking::job::{Phase, RETRY, TTL};
use crate::distributed_locking::protocol::{self, Disk, Ghost, Locked, Memory};
use crate::distributed_locking::spec::{self, WORK_BEGINS, facts, fixed_times, work_begins};
use crate::joined;
use engine::sim::{
    Assumption, Bindings, Choice, Cluster, Fact, Invariant, Liveness, MessageId, NodeId,
    Observation, Timers as _, Transition, World,
};

type Seen<'a> = Observation<'a, Locked<Lease>>;

const TERM: &str = "Gray and Cheriton 1989, section 3; the exact bound is this playground's";

pub const INVARIANTS: &[Invariant<Locked<Lease>>] = &[
    spec::no_lost_update(),
    spec::token_order(),
    Invariant {
        // Links name it, so it keeps its spelling.
        name: "lease-honoured",
        sentence: "The service takes the lock back only when it expires or its holder releases it.",
        check: |_, ghost| ghost.lock.check(),
    },
];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::durable_disks("Gray and Cheriton 1989, section 2: leases outlast a crash")
        .except(|world, node| world.names().is_client(node))
        .worded("The service and the storage keep their disks.", "a disk was wiped"),
    fixed_times(FIXED_SETTING, &[TTL.index(), RETRY.index(), LOCK_DELAY.index()]).only(WORK_BEGINS),
    // Two round trips lie between the request and the work.
    Assumption::custom(PROMPT, TERM, |world, step| {
        is_prompt(world, step, world.params().us(TTL) / 5)
    })
    .only(WORK_BEGINS),
];

pub const LIVENESS: &[Liveness] = &[work_begins::<Lease>(|params, _| {
    3 * (params.us(TTL) + params.us(LOCK_DELAY)) + 8 * params.us(RETRY)
})
.behind_when(|world| spec::why_behind::<Lease>(world).or_else(|| why_taken(world)))];

/// Why nobody can get the lock, although nobody works under it.
fn why_taken(world: &World) -> Option<&'static str> {
    let service = world.cluster::<Locked<Lease>>().disk(SERVICE)?.keeper()?;
    let Some(Holding { client, request, .. }) = service.holding else {
        // Where leases run out by themselves, the delay only follows from that.
        let is_cause = service.delayed && !spec::may_outlast_lock::<Lease>(world.params());
        return is_cause.then_some("a lease has run out, and the lock-delay isn't over");
    };
    // A client releases a grant that it no longer needs.
    let frees = |message: &Message| {
        matches!(message, Message::Release { .. } | Message::Granted { .. })
            && message.request() == request
    };
    spec::why_deserted::<Lease>(world, client, |turn| turn == request, frees)
}

pub const FACTS: [Fact<Locked<Lease>>; 17] = joined(&[
    &facts::facts(),
    &[
        facts::write_refused(),
        Fact::milestone("lease-expired", "Node {node}'s lease expires.", |seen| {
            let Choice::Fire(timer) = seen.step().choice else { return None };
            let holding = holding_before(seen)?;
            (timer.code == Timer::Expiry.code())
                .then(|| Bindings::node(holding.client).with("token", holding.token))
        }),
        Fact::detail("lease-renewed", "Node {node}'s lease starts over.", |seen| {
            let (id, protocol::Message::Lock(Message::Renew { request, .. })) = seen.delivered()?
            else {
                return None;
            };
            let holding = holding_before(seen)?;
            ((holding.client, holding.request) == (id.from, *request))
                .then(|| Bindings::node(id.from))
        }),
        Fact::detail("lock-released", "Node {node} releases its lock.", |seen| {
            let release = release(seen)?;
            release.is_own.then(|| Bindings::node(release.from))
        }),
        Fact::milestone("lock-given-away", "Node {node} releases node {other}'s lock.", |seen| {
            let Release { from, holding, is_own, is_free } = release(seen)?;
            let about = Bindings::nodes([from, holding.client]).with("node", from);
            (!is_own && is_free).then(|| about.with("other", holding.client))
        }),
        Fact::milestone(
            "release-ignored",
            "Node {node} releases node {other}'s lock, and the service ignores it.",
            |seen| {
                let Release { from, holding, is_own, is_free } = release(seen)?;
                (!is_own && !is_free).then(|| Bindings::node(from).with("other", holding.client))
            },
        ),
        Fact::milestone("release-lost", "Node {node}'s release is lost.", |seen| {
            let (id, protocol::Message::Lock(Message::Release { .. })) = seen.dropped()? else {
                return None;
            };
            Some(Bindings::node(id.from))
        }),
        Fact::milestone(
            "locked-forever",
            "Node {node} no longer uses the lock, and nothing will ever free it.",
            locked_forever,
        ),
    ],
]);

fn service<'a>(cluster: &Cluster<'a, Locked<Lease>>) -> Option<&'a Service> {
    cluster.disk(SERVICE)?.keeper()
}

/// Who had the lock before a step of the service.
fn holding_before(seen: &Seen<'_>) -> Option<Holding> {
    seen.acted()?.before.stable.keeper()?.holding
}

/// A release that reached the service while a client had the lock.
struct Release {
    from: NodeId,
    holding: Holding,
    /// Whether that client sent it, for this turn.
    is_own: bool,
    /// Whether the lock is free now.
    is_free: bool,
}

fn release(seen: &Seen<'_>) -> Option<Release> {
    let (id, protocol::Message::Lock(Message::Release { request })) = seen.delivered()? else {
        return None;
    };
    let holding = holding_before(seen)?;
    let is_own = (holding.client, holding.request) == (id.from, *request);
    let is_free = service(seen)?.holding.is_none();
    Some(Release { from: id.from, holding, is_own, is_free })
}

/// The holder is down or has moved on, and neither a timer nor a message is left that could free
/// the lock.
fn locked_forever(seen: &Seen<'_>) -> Option<Bindings> {
    // A service that is down has no timers, but will arm them again.
    seen.memory(SERVICE)?;
    let Holding { client, request, .. } = service(seen)?.holding?;
    let is_used = match (seen.disk(client)?, seen.memory(client)) {
        (Disk::Client(current), Some(Memory::Client(job, ()))) => {
            *current == request && job.phase != Phase::Idle
        }
        _ => false,
    };
    let runs_out =
        seen.world().slot(SERVICE)?.timers().any(|timer| timer.code == Timer::Expiry.code());
    let is_about_it = |(id, message): (MessageId, &protocol::Message<Message>)| {
        let protocol::Message::Lock(message) = message else { return false };
        message.request() == request && [id.from, id.to].contains(&client)
    };
    (!is_used && !runs_out && !seen.messages().any(is_about_it)).then(|| Bindings::node(client))
}

pub fn observe(ghost: &mut Ghost<Lending>, seen: &Transition<'_, Locked<Lease>>) {
    spec::observe(ghost, seen);
    ghost.lock.observe(seen);
}
