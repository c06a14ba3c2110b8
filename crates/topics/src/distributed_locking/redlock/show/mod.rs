//! What Redlock shows: roles and node views.

mod free_play;
mod scene;

use super::rules::client::Asking;
use super::rules::master::{Key, Master};
use super::spec::deadlines::Deadlines;
use super::{Redlock, Timer, masters, spec};
use crate::common::text::whole_ms;
use crate::distributed_locking::protocol::{Disk, Ghost, Locked, Memory};
use crate::distributed_locking::show;
use crate::distributed_locking::show::free_play::next_work;
use crate::distributed_locking::spec::clients;
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Actor, Assumption, Cast, Cluster, Exchange, Exhibit, Fact, Figure, Invariant, Layout, Liveness,
    Names, NodeId, NodeView, Observe, Params, PlainName, Role, Shape, Tone, Trace, Transition,
    Tuning, yes_no,
};
use free_play::consequence;
use std::ops::Range;

impl Observe for Locked<Redlock> {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const FACTS: &'static [Fact<Self>] = &spec::FACTS;
    const FREE_PLAY: Option<FreePlay<Self>> = Some(FreePlay::marked(consequence, next_work));
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;

    fn layout(nodes: u16, _: &Params) -> Layout {
        // The storage stands between the clients, so that the masters have a row of their own.
        let storage = masters(nodes);
        let mut users = Vec::from_iter((storage + 1..nodes).map(NodeId));
        users.insert(users.len().div_ceil(2), NodeId(storage));
        let shape = Shape::Columns(vec![users, (0..storage).map(NodeId).collect()]);
        Layout { shape, ..show::layout::<Redlock>(nodes) }
    }
    fn cast(nodes: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::numbered("master", Figure::Lock),
            Actor::the("storage", Figure::Database),
            Actor::CLIENT,
        ];
        Cast::new(CAST).times(0, super::masters(nodes))
    }
    fn clients(nodes: u16) -> Range<u16> {
        clients::<Redlock>(nodes)
    }
    fn observe(ghost: &mut Ghost<Deadlines>, seen: &Transition<'_, Self>) {
        spec::observe(ghost, seen);
    }
    fn exchange(message: &Self::Message) -> Option<Exchange> {
        crate::distributed_locking::spec::exchange(message)
    }
    fn role(_: &Disk<Option<Key>>, memory: &Memory<Master, Asking>) -> Role {
        match memory {
            Memory::Keeper(Master { silent: true, .. }) => {
                Role::member("restarted", "…", Tone::Pending)
            }
            Memory::Keeper(Master { key, .. }) => {
                key.map_or(show::FREE, |key| show::held(key.client))
            }
            _ => show::role(memory),
        }
    }
    const PLAIN_NAMES: &'static [PlainName] =
        &[("fence", Some("highest token seen")), ("read", Some("has read"))];
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        match cluster.memory(id) {
            Some(Memory::Keeper(master)) => {
                master_view(master, cluster.world().clock_us(id), cluster.names())
            }
            Some(Memory::Client(_, asking)) => {
                let (yes, no) = (asking.yes.len(), asking.no.len());
                let view = show::view(cluster, id).memory(
                    "masters",
                    format!("{yes} yes, {no} no of {}", masters(cluster.nodes())),
                    "How many masters have set its key in this attempt.",
                );
                if asking.counting { view.countdown(Timer::Answers) } else { view }
            }
            _ => show::view(cluster, id),
        }
    }
    fn staging(nodes: u16, _: &Params) -> Staging {
        show::scene::staging(nodes)
    }
    fn scene(cluster: &Cluster<'_, Self>, _: &Self::Ghost, trace: &Trace, now_us: u64) -> Scene {
        scene::scene(cluster, trace, now_us)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, _: &Ghost<Deadlines>, trace: &Trace) -> Vec<Exhibit> {
        let caption = "Above, whose key each master had. Below, when each client thought that it had the lock. For all that time a majority \
                       of the masters should have its key.";
        show::exhibits(cluster, trace, caption)
    }
}

fn master_view(master: &Master, clock_us: i64, names: Names) -> NodeView {
    let badge = match master.key {
        // After a jump of the clock, the key stays in memory until a request or its timer removes it.
        Some(key) if key.expires_us <= clock_us => "now expired".to_owned(),
        Some(key) => format!("by {}", names.short(key.client)),
        None => String::new(),
    };
    let (value, until) = match master.key {
        Some(Key { client, request, expires_us }) => {
            (format!("{request} of node {client}"), whole_ms(expires_us))
        }
        None => ("not set".to_owned(), "–".to_owned()),
    };
    NodeView::new(badge)
        .memory("key", value, "Its value: a client's number with its count of attempts is unique.")
        .memory("runs out", until, "When the key runs out, by this master's clock.")
        .memory("clock", whole_ms(clock_us), "This master's own clock.")
        .memory(
            "silent",
            yes_no(master.silent),
            "Whether it answers nobody, because it has just crashed.",
        )
        .countdown(if master.silent { Timer::Return } else { Timer::Expiry })
        .points_at(master.key.filter(|key| key.expires_us > clock_us).map(|key| key.client))
}
