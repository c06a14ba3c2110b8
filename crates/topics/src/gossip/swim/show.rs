//! What SWIM shows: invariants, facts, member views, who thinks what of whom.

use super::news::{News, State};
use super::params::{EVICTED_ALIVE, MULTIPLIER, NEWER_COUNTS, OWN_INCARNATION, PERIOD};
use super::views::Views;
use super::{Message, Stable, Swim, Timer, Volatile, free_play, promises};
use crate::common::text::several;
use crate::gossip::theory;
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Seats, Staging};
use engine::sim::series::number;
use engine::sim::{
    Assumption, Bindings, Broken, Cell, Cluster, Exhibit, Fact, Invariant, Ledger, LedgerRow,
    Liveness, NodeId, NodeView, Observation, Observe, Params, Role, Tone, Trace, Transition,
    Tuning, list,
};

type Seen<'a> = Observation<'a, Swim>;

impl Observe for Swim {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = &[
        Invariant {
            name: OWN_INCARNATION,
            sentence: "Nobody speaks of an incarnation that the member has not reached itself.",
            check: own_incarnation,
        },
        Invariant {
            name: NEWER_COUNTS,
            sentence: "No member goes back to older news of another.",
            check: |_, views| views.newer_counts(),
        },
    ];
    const FACTS: &'static [Fact<Self>] = FACTS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));
    const ASSUMPTIONS: &'static [Assumption] = promises::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = promises::LIVENESS;

    fn observe(views: &mut Views, seen: &Transition<'_, Self>) {
        views.take_in(seen);
    }
    fn role(_: &Stable, memory: &Volatile) -> Role {
        let suspects = memory.members.iter().filter(|(_, news)| news.state == State::Suspected);
        let suspects = list(suspects.map(|(id, _)| *id), "");
        if suspects.is_empty() {
            Role::member("member", "M", Tone::Follower)
        } else {
            Role::member("suspects", "S", Tone::Pending).named(format!("suspects {suspects}"))
        }
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(node) else { return NodeView::default() };
        let memory = cluster.memory(node);
        let badge = memory.map_or_else(String::new, |memory| {
            let here = memory.members.values().filter(|news| news.state != State::Dead).count();
            format!("sees {}", several(here, "other"))
        });
        let view = NodeView::new(badge).disk(
            "incarnation",
            disk.incarnation,
            "How often it has refuted a suspicion or started again.",
        );
        let Some(memory) = memory else { return view };
        let members = memory.members.iter().map(|(id, news)| format!("{id} {news}"));
        let updates = memory.updates.iter().map(|(id, times)| format!("{id} ({times} times)"));
        view.memory(
            "members",
            list(members, "none"),
            "What it thinks of the others, with their incarnations.",
        )
        .memory(
            "waits for",
            list(memory.waits_for, "nobody"),
            "Whom it has pinged in this period, without an answer yet.",
        )
        .memory(
            "updates",
            list(updates, "none"),
            "Whom it still spreads news about, and how often it has done so.",
        )
        .countdown(Timer::Period)
    }
    fn staging(nodes: u16, _: &Params) -> Staging {
        if nodes <= 8 {
            Staging::default().seats(Seats::Outside(120, 36)).has_knobs(true)
        } else {
            Staging::default()
        }
    }
    fn scene(cluster: &Cluster<'_, Self>, _: &Self::Ghost, _: &Trace, _: u64) -> Scene {
        super::scene::scene(cluster)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, _: &Views, _: &Trace) -> Vec<Exhibit> {
        vec![table(cluster).into(), limits(cluster).into()]
    }
}

fn own_incarnation(cluster: &Cluster<'_, Swim>, views: &Views) -> Result<(), Broken> {
    for (node, _, memory) in cluster.up() {
        for (member, news) in &memory.members {
            let own = views.reached.get(member).copied().unwrap_or(0);
            if news.incarnation > own {
                let says = format!(
                    "Node {node} has node {member} in incarnation {}, but node {member} has only reached {own}.",
                    news.incarnation
                );
                return Err(Broken { nodes: vec![node, *member], says });
            }
        }
    }
    Ok(())
}

const FACTS: &[Fact<Swim>] = &[
    Fact::milestone("suspected", "Node {node} suspects node {other}.", |seen| {
        came_to(seen, State::Suspected, |_, _| true)
    }),
    Fact::milestone(
        "refuted",
        "Node {node} hears what others think of it, and refutes it with incarnation {incarnation}.",
        |seen| {
            let acted = seen.acted()?;
            let incarnation = acted.after.stable.incarnation;
            let is_higher = incarnation > acted.before.stable.incarnation;
            (is_higher && seen.started().is_none())
                .then(|| Bindings::node(acted.node).with("incarnation", incarnation))
        },
    ),
    Fact::milestone("death-noticed", "Node {node} declares node {other} dead.", |seen| {
        came_to(seen, State::Dead, |seen, other| seen.memory(other).is_none())
    }),
    Fact::milestone(
        EVICTED_ALIVE,
        "Node {node} declares node {other} dead, but it is up.",
        |seen| came_to(seen, State::Dead, |seen, other| seen.memory(other).is_some()),
    ),
    Fact::milestone(
        "everyone-knows-death",
        "All running members know that node {other} is dead.",
        |seen| {
            let knows = |dead: NodeId| {
                seen.up().next().is_some()
                    && seen.up().all(|(_, _, memory)| {
                        memory.members.get(&dead).is_some_and(|news| news.state == State::Dead)
                    })
            };
            let mut down = seen.ids().filter(|id| seen.memory(*id).is_none());
            let dead = down.find(|id| knows(*id))?;
            Some(Bindings::nodes([dead]).with("other", dead))
        },
    ),
    Fact::detail(
        "helped",
        "Node {node} hears through node {helper} that node {other} is there.",
        |seen| {
            let (id, Message::Ack { member, .. }) = seen.delivered()? else { return None };
            let acted = seen.acted()?;
            let (before, after) = (acted.before.volatile.as_ref()?, acted.after.volatile.as_ref()?);
            // Later answers say nothing new.
            let is_first = before.waits_for == Some(*member) && after.waits_for.is_none();
            (is_first && id.from != *member)
                .then(|| Bindings::node(id.to).with("helper", id.from).with("other", member))
        },
    ),
    Fact::milestone(
        "complete",
        "Every member that is up has all {up} others on its list.",
        |seen| {
            let is_listed = |news: &News| news.state == State::Alive;
            let is_complete =
                seen.up().all(|(_, _, memory)| memory.members.values().all(is_listed));
            let up = seen.up().count();
            (is_complete && up == usize::from(seen.nodes()))
                .then(|| Bindings::default().with("up", up.saturating_sub(1)))
        },
    ),
];

/// In this step a member came to think that of another.
fn came_to(
    seen: &Seen<'_>,
    state: State,
    wanted: fn(&Seen<'_>, NodeId) -> bool,
) -> Option<Bindings> {
    let acted = seen.acted()?;
    let (before, after) = (acted.before.volatile.as_ref()?, acted.after.volatile.as_ref()?);
    let is = |memory: &Volatile, other: &NodeId| {
        memory.members.get(other).is_some_and(|news| news.state == state)
    };
    let mut others = after.members.keys().copied();
    let other =
        others.find(|other| is(after, other) && !is(before, other) && wanted(seen, *other))?;
    Some(Bindings::nodes([acted.node, other]).with("node", acted.node).with("other", other))
}

/// A row for each member: what it thinks of the others.
fn table(cluster: &Cluster<'_, Swim>) -> Ledger {
    let row = |node: NodeId| {
        let cells = cluster.ids().map(|other| match (cluster.disk(node), cluster.memory(node)) {
            (_, None) => Cell::default(),
            (Some(disk), Some(_)) if other == node => {
                let hint = format!("node {node} is in incarnation {}", disk.incarnation);
                Cell::new("itself").corner(disk.incarnation).hint(hint)
            }
            (_, Some(memory)) => {
                let news = memory.members.get(&other).copied().unwrap_or_default();
                let hint = format!("node {node} thinks that node {other} is {news}");
                let (sign, tone) = match news.state {
                    State::Alive => ("✓", Tone::Good),
                    State::Suspected => ("?", Tone::Pending),
                    State::Dead => ("✗", Tone::Bad),
                };
                Cell::new(sign).corner(news.incarnation).tone(tone).hint(hint)
            }
        });
        let note = if cluster.memory(node).is_some() { "" } else { "down" };
        LedgerRow::new(format!("node {node}")).note(note).cells(cells)
    };
    Ledger::new(
        "Who thinks what",
        "A row for each member, a column for whom it thinks about: ✓ alive, ? suspected, ✗ dead. The small number is the incarnation.",
    )
    .columns(cluster.ids().map(|id| format!("node {id}")))
    .rows(cluster.ids().map(row))
}

/// Sizes of groups for which limits are shown.
const SIZES: [u32; 4] = [10, 100, 1_000, 10_000];

/// How the limits grow with the size of the group.
fn limits(cluster: &Cluster<'_, Swim>) -> Ledger {
    let multiplier = cluster.params().count(MULTIPLIER);
    let period_s = cluster.params().us(PERIOD) as f64 / 1e6;
    let rows = SIZES.map(|size| {
        let suspicion = theory::suspicion(size, f64::from(multiplier)) * period_s;
        LedgerRow::new(format!("{} members", number(f64::from(size)))).cells([
            Cell::new(theory::transmissions(size, multiplier)),
            Cell::new(format!("{} s", number(suspicion))),
        ])
    });
    Ledger::new(
        "In large groups",
        "How often a member passes an update on, and how long memberlist would suspect a member, with the settings of this run.",
    )
    .columns(["times sent", "suspected for"])
    .rows(rows)
}
