//! What the register shows: node views and exhibits.

mod availability;
mod free_play;
mod scene;

use super::ReplicatedRegister;
use super::params::DOWN;
use super::spec;
use super::spec::facts::{self, Seen, values};
use super::spec::observed::Observed;
use super::state::{Stable, Timer, Volatile};
use engine::sim::customers::Store;
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Actor, Assumption, Cast, Cluster, EventMark, Exhibit, Fact, Figure, HistoryView, Invariant,
    Layout, Liveness, NodeId, NodeView, Observe, Params, PlainName, Role, Room, Tone, Trace,
    Transition, Tuning, list,
};

/// The share of time for which a machine is down where the reader has not set it, in percent.
const DOWN_PERCENT: u32 = 5;

impl Observe for ReplicatedRegister {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::marked(free_play::consequence, free_play::next_work));
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const STORE: Option<&'static Store> = Some(&spec::store::STORE);
    const FACTS: &'static [Fact<Self>] = facts::FACTS;

    fn layout(nodes: u16, _: &Params) -> Layout {
        // Two stand side by side, with the line between them.
        if nodes == 2 { Layout::columns([0..1, 1..2]) } else { Layout::ring(nodes) }
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[Actor::numbered("node", Figure::Database)];
        Cast::new(CAST)
    }
    fn observe(observed: &mut Observed, seen: &Transition<'_, Self>) {
        observed.observe(seen);
    }
    fn role(stable: &Stable, volatile: &Volatile) -> Role {
        if volatile.is_down {
            Role::member("out of order", "×", Tone::Bad)
        } else if stable.copy.values.len() > 1 {
            Role::member("holds a conflict", "≠", Tone::Pending)
        } else if volatile.client.was_answered == Some(false) {
            Role::member("can't answer", "!", Tone::Bad)
        } else if volatile.rounds.is_empty() {
            Role::member("ready", "R", Tone::Follower)
        } else {
            Role::member("waiting", "?", Tone::Pending)
        }
    }
    const MARKS: &'static str = "A mark shows the value that a replica stores from then on.";
    fn mark(seen: &Seen<'_>) -> Option<EventMark> {
        let values = seen.changed(|disk, _| &disk.copy.values)?;
        Some(EventMark::new(format!(
            "store {}",
            list(values.iter().map(|one| one.value), "nothing")
        )))
    }
    const PLAIN_NAMES: &'static [PlainName] =
        &[("x", Some("its copy of x")), ("waiting", Some("open requests")), ("seen", None)];
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        let Some(stable) = cluster.disk(id) else { return NodeView::default() };
        let view = NodeView::new(format!("x = {}", values(&stable.copy)))
            .disk(
                "x",
                list(&stable.copy.values, "0"),
                "Its copy. A timestamp is a number and the replica that wrote.",
            )
            .disk(
                "seen",
                list(stable.copy.seen.iter().take(cluster.nodes().into()), ""),
                "For each replica, the highest timestamp of its writes that has arrived here.",
            );
        let Some(memory) = cluster.memory(id) else { return view };
        let answers = memory.rounds.iter().map(|round| {
            let phase = if round.is_storing { "stored by" } else { "answered by" };
            format!("{phase} {}", list(&round.answered, "nobody"))
        });
        let view = view.memory(
            "waiting",
            list(answers, "none"),
            "Requests that wait for a quorum, and who has answered so far.",
        );
        match memory.rounds.first() {
            Some(round) => view.countdown(Timer::Patience(round.number)),
            None => view,
        }
    }
    const ROOM: Room = Room::Most;
    fn staging(nodes: u16, _: &Params) -> Staging {
        scene::staging(nodes)
    }
    fn scene(cluster: &Cluster<'_, Self>, ghost: &Self::Ghost, trace: &Trace, _: u64) -> Scene {
        scene::scene(cluster, ghost, trace)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, observed: &Observed, _: &Trace) -> Vec<Exhibit> {
        let (nodes, lost) = (cluster.nodes(), observed.losses.count);
        let down = match cluster.params().count(DOWN) {
            0 => DOWN_PERCENT,
            percent => percent,
        };
        let theory = Exhibit::Series(availability::chart(nodes, down));
        if cluster.world().has_customers() {
            return vec![theory];
        }
        vec![
            Exhibit::History(HistoryView {
                title: "History",
                caption: "What clients asked and were told lately, with a lane for each client.",
                history: observed.requests.history(),
            }),
            observed.tally.table(nodes, lost).into(),
            Exhibit::Series(observed.tally.chart(cluster.world().now_us(), lost)),
            theory,
        ]
    }
}
