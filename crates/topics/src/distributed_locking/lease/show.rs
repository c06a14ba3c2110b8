//! What the lock service shows: invariants, facts, node views.

use super::message::Message;
use super::service::{Holding, Lending, Service};
use super::{LOCK_DELAY, Lease, SERVICE, Timer, free_play};
use crate::common::sources::FIXED_SETTING;
use crate::common::timing::{PROMPT, is_prompt};
use crate::distributed_locking::free_play::next_work;
use crate::distributed_locking::job::{Phase, RETRY, TTL};
use crate::distributed_locking::promises::{self, WORK_BEGINS, fixed_times, work_begins};
use crate::distributed_locking::protocol::{self, Disk, Ghost, Locked, Memory};
use crate::distributed_locking::{joined, show};
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Actor, Assumption, Bindings, Cast, Choice, Cluster, Exhibit, Fact, Figure, Invariant, ItemKind,
    Items, Layout, Liveness, MessageId, NodeId, NodeView, Observation, Observe, Params, Role,
    Timers as _, Trace, Transition, Tuning, World, yes_no,
};
use std::ops::Range;

type Seen<'a> = Observation<'a, Locked<Lease>>;

const TERM: &str = "Gray and Cheriton 1989, section 3; the exact bound is this playground's";

const FACTS: [Fact<Locked<Lease>>; 17] = joined(&[
    &show::facts(),
    &[
        show::write_refused(),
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

/// Why nobody can get the lock, although nobody works under it.
fn why_taken(world: &World) -> Option<&'static str> {
    let service = world.cluster::<Locked<Lease>>().disk(SERVICE)?.keeper()?;
    let Some(Holding { client, request, .. }) = service.holding else {
        // Where leases run out by themselves, the delay only follows from that.
        let is_cause = service.delayed && !promises::may_outlast_lock::<Lease>(world.params());
        return is_cause.then_some("a lease has run out, and the lock-delay isn't over");
    };
    // A client releases a grant that it no longer needs.
    let frees = |message: &Message| {
        matches!(message, Message::Release { .. } | Message::Granted { .. })
            && message.request() == request
    };
    promises::why_deserted::<Lease>(world, client, |turn| turn == request, frees)
}

impl Observe for Locked<Lease> {
    const TUNING: Tuning = super::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = &[
        show::no_lost_update(),
        show::token_order(),
        Invariant {
            // Links name it, so it keeps its spelling.
            name: "lease-honoured",
            sentence: "The service takes the lock back only when it expires or its holder releases it.",
            check: |_, ghost| ghost.lock.check(),
        },
    ];
    const FACTS: &'static [Fact<Self>] = &FACTS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, next_work));
    const ASSUMPTIONS: &'static [Assumption] = &[
        Assumption::durable_disks("Gray and Cheriton 1989, section 2: leases outlast a crash")
            .except(|world, node| world.names().is_client(node))
            .worded("The service and the storage keep their disks.", "a disk was wiped"),
        fixed_times(FIXED_SETTING, &[TTL.index(), RETRY.index(), LOCK_DELAY.index()])
            .only(WORK_BEGINS),
        // Two round trips lie between the request and the work.
        Assumption::custom(PROMPT, TERM, |world, step| {
            is_prompt(world, step, world.params().us(TTL) / 5)
        })
        .only(WORK_BEGINS),
    ];
    const LIVENESS: &'static [Liveness] = &[work_begins::<Lease>(|params, _| {
        3 * (params.us(TTL) + params.us(LOCK_DELAY)) + 8 * params.us(RETRY)
    })
    .behind_when(|world| promises::why_behind::<Lease>(world).or_else(|| why_taken(world)))];

    fn layout(nodes: u16, _: &Params) -> Layout {
        show::layout::<Lease>(nodes)
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::the("lock service", Figure::Lock),
            Actor::the("storage", Figure::Database),
            Actor::CLIENT,
        ];
        Cast::new(CAST)
    }
    fn clients(nodes: u16) -> Range<u16> {
        show::clients::<Lease>(nodes)
    }
    const ITEMS: &'static [ItemKind] = &[show::LOCK];
    fn holds(cluster: &Cluster<'_, Self>, id: NodeId) -> Vec<Items> {
        match cluster.disk(id) {
            Some(Disk::Keeper(service)) if service.holding.is_none() => vec![show::lock(0)],
            _ => show::holds(cluster, id),
        }
    }
    fn observe(ghost: &mut Ghost<Lending>, seen: &Transition<'_, Self>) {
        show::observe(ghost, seen);
        ghost.lock.observe(seen);
    }
    fn role(disk: &Disk<Service>, memory: &Memory<(), ()>) -> Role {
        match disk {
            Disk::Keeper(service) => {
                service.holding.map_or(show::FREE, |holding| show::held_by(holding.client))
            }
            _ => show::role(memory),
        }
    }
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        let Some(Disk::Keeper(service)) = cluster.disk(id) else { return show::view(cluster, id) };
        let (holder, turn) = match service.holding {
            Some(Holding { client, request, .. }) => {
                (format!("node {client}"), format!("{request} of node {client}"))
            }
            None => ("nobody".to_owned(), "–".to_owned()),
        };
        NodeView::new(
            service.holding.map_or_else(String::new, |held| format!("token {}", held.token)),
        )
        .disk(
            "holder",
            holder,
            "Who has the lock. This is the truth; a client may think otherwise.",
        )
        .disk("turn", turn, "The unique value that tells the service who sent a release.")
        .disk("token", service.token, "The number of the last grant. It only rises.")
        .disk(
            "delayed",
            yes_no(service.delayed),
            "Whether nobody gets the lock, because a lease has just run out.",
        )
        .countdown(Timer::Expiry)
        .points_at(service.holding.map(|holding| holding.client))
    }
    fn staging(nodes: u16, _: &Params) -> Staging {
        crate::distributed_locking::scene::staging(nodes)
    }
    fn scene(cluster: &Cluster<'_, Self>, _: &Self::Ghost, trace: &Trace, now_us: u64) -> Scene {
        super::scene::scene(cluster, trace, now_us)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, _: &Ghost<Lending>, trace: &Trace) -> Vec<Exhibit> {
        let caption = "Above, to whom the service has lent the lock. Below, when each client \
                       thought that it had it. Harm is done where a client's span outlasts the \
                       service's.";
        show::exhibits(cluster, trace, caption)
    }
}
