//! What the group shows of itself: its cast, roles, views, and a table of the partitions.

mod free_play;
mod scene;

use super::message::share;
use super::spec::ghost::Ghost;
use super::spec::{self, Nodes, facts};
use super::state::{Consumer, Coordinator, Partitions, Phase, Standing, Task};
use super::{COORDINATOR, Disk, Group, Timer};
use engine::sim::free_play::{FreePlay, Work};
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Actor, Assumption, Cast, Cell, Exhibit, Fact, Figure, Invariant, Layout, Ledger, LedgerRow,
    Liveness, NodeId, NodeView, Observe, Params, Role, Shape, Tone, Trace, Transition, Tuning,
    list,
};

impl Observe for Group {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const FACTS: &'static [Fact<Self>] = facts::ALL;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const FREE_PLAY: Option<FreePlay<Self>> = Some(
        FreePlay::marked(free_play::consequence, |_, _| Work::Ongoing)
            .patience_ms(free_play::patience_ms),
    );

    fn layout(nodes: u16, _: &Params) -> Layout {
        // With the consumers on both sides of the coordinator, the partitions keep most of the height.
        let middle = 1 + nodes / 2;
        let sides = [1..middle, 0..1, middle..nodes].into_iter().filter(|side| !side.is_empty());
        let columns = sides.map(|side| side.map(NodeId).collect()).collect();
        Layout { shape: Shape::Columns(columns), ..Layout::star(COORDINATOR, nodes) }
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::the("coordinator", Figure::Coordinator),
            Actor::lettered("consumer", Figure::Server),
        ];
        Cast::new(CAST)
    }
    fn staging(nodes: u16, _: &Params) -> Staging {
        scene::staging(nodes)
    }
    fn scene(cluster: &Nodes<'_>, ghost: &Ghost, _: &Trace, now_us: u64) -> Scene {
        scene::scene(cluster, ghost, now_us)
    }
    fn observe(ghost: &mut Ghost, seen: &Transition<'_, Self>) {
        ghost.observe(seen);
    }
    fn is_vital(_: &Nodes<'_>, node: NodeId) -> bool {
        node == COORDINATOR
    }
    fn role(disk: &Disk, memory: &Option<Consumer>) -> Role {
        let Some(consumer) = memory else {
            return match disk.coordinator().map(|coordinator| coordinator.phase) {
                Some(Phase::Stable) => Role::member("stable", "S", Tone::Neutral),
                Some(Phase::Empty) => Role::member("empty", "E", Tone::Neutral),
                _ => Role::member("rebalancing", "R", Tone::Pending),
            };
        };
        let owns_none = Partitions::of(&consumer.positions).is_empty();
        match (consumer.standing, &consumer.task) {
            (Standing::Outside, _) => Role::member("dropped out", "X", Tone::Bad),
            (_, Task::Handling(_)) => Role::member("working", "W", Tone::Follower),
            (Standing::Stable, _) if owns_none => Role::member("idle", "I", Tone::Neutral),
            (_, _) if owns_none => Role::member("joining", "J", Tone::Pending),
            (_, Task::Committing(..)) => Role::member("committing", "C", Tone::Follower),
            _ => Role::member("polling", "P", Tone::Follower),
        }
    }
    fn epoch(disk: &Disk, memory: &Option<Consumer>) -> Option<(&'static str, u64)> {
        let of_consumer = memory.as_ref().map(|consumer| consumer.ticket.generation);
        let generation = of_consumer.or(disk.coordinator().map(|group| group.generation))?;
        Some(("generation", generation.into()))
    }
    fn view(cluster: &Nodes<'_>, node: NodeId) -> NodeView {
        match (cluster.disk(node), cluster.memory(node)) {
            (Some(Disk::Coordinator(coordinator)), _) => coordinator_view(coordinator),
            (_, Some(Some(consumer))) => consumer_view(consumer),
            _ => NodeView::default(),
        }
    }
    fn exhibits(cluster: &Nodes<'_>, _: &Ghost, _: &Trace) -> Vec<Exhibit> {
        let rows = spec::coordinator(cluster).into_iter().flat_map(|group| {
            group.committed.iter().zip(&group.ends).enumerate().map(|(partition, (done, end))| {
                let owner = spec::owner(cluster, partition).map(|node| format!("node {node}"));
                LedgerRow::new(format!("P{partition}"))
                    .cells([*done, *end, end.saturating_sub(*done)].map(Cell::new))
                    .note(owner.unwrap_or("no owner".to_owned()))
            })
        });
        let table = Ledger::new("Lag", "Each partition's owner and offsets.").columns([
            "committed",
            "log end",
            "lag",
        ]);
        vec![Exhibit::Ledger(table.rows(rows))]
    }
}

fn coordinator_view(coordinator: &Coordinator) -> NodeView {
    let members = coordinator.members.iter().map(|member| format!("node {}", member.node));
    NodeView::new(format!("generation {}", coordinator.generation))
        .disk("generation", coordinator.generation, "Rises with each rebalance.")
        .disk("members", list(members, "none"), "A restarted consumer is a new member.")
        .disk("committed", list(&coordinator.committed, ""), "Where a new owner starts.")
}

fn consumer_view(consumer: &Consumer) -> NodeView {
    let positions = list(consumer.positions.iter().flatten(), "none");
    let verb = if consumer.standing == Standing::Outside { "lost" } else { "has" };
    NodeView::new(format!("{verb} {}", share(&consumer.positions)))
        .memory("generation", consumer.ticket.generation, "The last one that it has joined.")
        .memory("owned", Partitions::of(&consumer.positions), "The partitions that it reads.")
        .memory("positions", positions, "The next offset that it fetches from each.")
        .countdown(Timer::PollInterval)
}
