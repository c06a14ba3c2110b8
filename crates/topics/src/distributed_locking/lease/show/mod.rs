//! What the lock service shows: roles and node views.

mod free_play;
mod scene;
mod turns;

use super::rules::{Holding, Lending, Service};
use super::{Lease, Timer, spec};
use crate::distributed_locking::protocol::{Disk, Ghost, Locked, Memory};
use crate::distributed_locking::show;
use crate::distributed_locking::show::free_play::next_work;
use crate::distributed_locking::spec::clients;
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Actor, Assumption, Cast, Cluster, Exchange, Exhibit, Fact, Figure, Invariant, ItemKind, Items,
    Layout, Liveness, NodeId, NodeView, Observe, Params, PlainName, Role, Trace, Transition,
    Tuning, yes_no,
};
use std::ops::Range;

impl Observe for Locked<Lease> {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const FACTS: &'static [Fact<Self>] = &spec::FACTS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::marked(free_play::consequence, next_work));
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;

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
        clients::<Lease>(nodes)
    }
    const ITEMS: &'static [ItemKind] = &[show::LOCK];
    fn holds(cluster: &Cluster<'_, Self>, id: NodeId) -> Vec<Items> {
        match cluster.disk(id) {
            Some(Disk::Keeper(service)) if service.holding.is_none() => vec![show::lock(0)],
            _ => show::holds(cluster, id),
        }
    }
    fn observe(ghost: &mut Ghost<Lending>, seen: &Transition<'_, Self>) {
        spec::observe(ghost, seen);
    }
    fn exchange(message: &Self::Message) -> Option<Exchange> {
        crate::distributed_locking::spec::exchange(message)
    }
    fn role(disk: &Disk<Service>, memory: &Memory<(), ()>) -> Role {
        match disk {
            Disk::Keeper(service) => {
                service.holding.map_or(show::FREE, |holding| show::held_by(holding.client))
            }
            _ => show::role(memory),
        }
    }
    const PLAIN_NAMES: &'static [PlainName] = &[
        ("turn", None),
        ("fence", Some("highest token seen")),
        ("read", Some("has read")),
        ("delayed", Some("lock held back")),
    ];
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        let Some(Disk::Keeper(service)) = cluster.disk(id) else { return show::view(cluster, id) };
        let (holder, turn) = match service.holding {
            Some(Holding { client, request, .. }) => {
                (format!("node {client}"), format!("{request} of node {client}"))
            }
            None => ("nobody".to_owned(), "–".to_owned()),
        };
        let fenced = service.holding.filter(|_| show::is_fenced::<Lease>(cluster.params()));
        NodeView::new(fenced.map_or_else(String::new, |held| format!("token {}", held.token)))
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
        scene::staging(nodes)
    }
    fn scene(cluster: &Cluster<'_, Self>, _: &Self::Ghost, trace: &Trace, now_us: u64) -> Scene {
        scene::scene(cluster, trace, now_us)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, _: &Ghost<Lending>, trace: &Trace) -> Vec<Exhibit> {
        let caption = "Above, to whom the service has lent the lock. Below, when each client \
                       thought that it had it. Harm is done where a client's span outlasts the \
                       service's.";
        show::exhibits(cluster, trace, caption)
    }
}
