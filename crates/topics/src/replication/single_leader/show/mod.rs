//! What replication with a single leader shows: node views, the logs side by side, and how far followers
//! are behind.

mod free_play;
mod scene;

use super::params::wait_for;
use super::spec;
use super::spec::facts::{self, Seen};
use super::spec::ghost::{self, Ghost, latest_leader};
use super::{
    Entry, Epoch, History, LETTERS_MAX, Leading, Position, SingleLeader, Stable, Timer, Volatile,
    at, end, text,
};
use crate::common::roles;
use crate::common::text::several;
use engine::sim::customers::Store;
use engine::sim::free_play::FreePlay;
use engine::sim::pages::Pages;
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Actor, Assumption, Cast, Cell, Cluster, Curve, Drawn, EventMark, Exhibit, Fact, Figure,
    Invariant, Ledger, LedgerRow, Liveness, NodeId, NodeView, Observe, Params, PlainName, Point,
    Role, Scale, Series, Tone, Trace, Transition, Tuning, list,
};

/// The most positions that the logs show: the last ones, or those from just before the first write that
/// was lost.
const POSITIONS_MAX: Position = 11;

impl Observe for SingleLeader {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::marked(free_play::consequence, free_play::next_work));
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const STORE: Option<&'static Store> = Some(&spec::store::STORE);
    const FACTS: &'static [Fact<Self>] = facts::FACTS;

    fn observe(ghost: &mut Ghost, seen: &Transition<'_, Self>) {
        ghost.observe(seen);
    }

    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[Actor::numbered("node", Figure::Database)];
        Cast::new(CAST)
    }
    fn role(_: &Stable, memory: &Volatile) -> Role {
        match memory {
            Volatile::Leading(_) => Role::leader("leader", "L"),
            Volatile::TakingOver { .. } => Role::candidate("taking over", "T"),
            Volatile::Following(Some(_)) => Role::member("follower", "F", Tone::Follower),
            Volatile::Following(None) => Role::member("without a leader", "W", Tone::Pending),
        }
    }
    fn epoch(disk: &Stable, memory: &Volatile) -> Option<(&'static str, u64)> {
        Some(("epoch", memory.leading().map_or(disk.epoch, |leading| leading.epoch).into()))
    }
    const MARKS: &'static str = "Above a lane: the write that the leader acknowledges. Below it: any other write that enters the node's log.";
    fn mark(seen: &Seen<'_>) -> Option<EventMark> {
        let acknowledged = seen.changed(|disk, memory| {
            let Volatile::Leading(leading) = memory else { return None };
            disk.history.log.get(leading.acknowledged.checked_sub(1)? as usize)
        });
        // A new leader inherits a log without acknowledging anything.
        let is_elected = seen.changed(|_, memory| matches!(memory, Volatile::Leading(_))).is_some();
        let acknowledged = acknowledged.flatten().filter(|_| !is_elected);
        let latest = seen.changed(|disk, _| disk.history.log.last()).flatten();
        // A write that is acknowledged immediately needs only one label.
        let latest = latest.filter(|latest| acknowledged != Some(*latest));
        EventMark::either(
            acknowledged.map(|entry| format!("ack {}", entry.value)),
            latest.map(|entry| entry.value.to_string()),
        )
    }
    const PLAIN_NAMES: &'static [PlainName] = &[
        ("acknowledged", Some("writes acknowledged")),
        ("answered", Some("has the logs of")),
        ("log", None),
        ("best", None),
        ("followed", None),
        ("clients waiting", None),
    ];
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(node) else { return NodeView::default() };
        let History { followed, log } = &disk.history;
        // Between two leaders, the epoch decides.
        let leads = || cluster.up().filter_map(|(node, _, memory)| Some((node, memory.leading()?)));
        let badge = match leads().find(|(leader, _)| *leader == node) {
            Some((_, leading)) if leads().count() > 1 => format!("epoch {}", leading.epoch),
            _ => several(log.len(), "write"),
        };
        let view = NodeView::new(badge)
            .disk("log", text(log), "The writes in the order in which the leader took them.")
            .disk("epoch", disk.epoch, "The latest epoch that it has heard of.")
            .disk("followed", followed, "The epoch of the last leader whose log it adopted.")
            .disk("dropped", text(&disk.dropped), "Writes that a new leader did not have.");
        match cluster.memory(node) {
            None => view,
            Some(Volatile::Following(leader)) => view.points_at(*leader).countdown(Timer::Patience),
            Some(Volatile::TakingOver { answered, best }) => view
                .memory(
                    "answered",
                    list(answered, "nobody"),
                    "Who has sent its log, itself included.",
                )
                .memory("best", text(&best.log), "The most complete log so far.")
                .countdown(Timer::Patience),
            Some(Volatile::Leading(leading)) => as_leader(view, leading, node),
        }
    }
    fn staging(_: u16, _: &Params) -> Staging {
        scene::staging()
    }
    fn scene(cluster: &Cluster<'_, Self>, ghost: &Self::Ghost, _: &Trace, _: u64) -> Scene {
        scene::scene(cluster, ghost)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, ghost: &Ghost, trace: &Trace) -> Vec<Exhibit> {
        let caption = "Who led, and when, as far back as the diagram reaches. Where two bars overlap, two nodes thought they led.";
        let reigns = roles::intervals(cluster.world(), trace, "Leadership", caption, |role| {
            role.tone != Tone::Follower
        });
        let logs = (!cluster.world().has_customers()).then(|| logs(cluster, ghost).into());
        logs.into_iter()
            .chain([Exhibit::Series(lag(cluster)), Exhibit::Intervals(reigns)])
            .collect()
    }
}

/// "…CDEFGH".
fn last_letters(log: &Pages<Entry>) -> String {
    let first = log.len().saturating_sub(LETTERS_MAX);
    let more = if first > 0 { "…" } else { "" };
    format!("{more}{}", text(&log.iter_from(first).copied().collect()))
}

fn as_leader(view: NodeView, leading: &Leading, me: NodeId) -> NodeView {
    let others = (0u16..).zip(&leading.has).filter(|(node, _)| *node != me.0);
    let has = others.map(|(node, position)| format!("node {node}: {position}"));
    let clients = leading.clients.iter().map(|(position, id)| format!("{id} for {position}"));
    view.memory(
        "acknowledged",
        leading.acknowledged,
        "Writes up to this position are acknowledged.",
    )
    .memory(
        "followers have",
        list(has, "nothing"),
        "Up to where each follower is known to have the log.",
    )
    .memory("clients waiting", list(clients, "none"), "Each is answered once its write is safe.")
    .countdown(Timer::Heartbeat)
}

/// A row for each node, a column for each position, and above them what clients were told.
fn logs(cluster: &Cluster<'_, SingleLeader>, ghost: &Ghost) -> Ledger {
    let all = || cluster.ids().filter_map(|node| Some((node, cluster.disk(node)?)));
    let last = all().map(|(_, disk)| end(&disk.history.log)).max().unwrap_or(0);
    let latest = latest_leader(cluster).map(|(_, _, log)| log);
    let first_lost = latest.and_then(|log| ghost.missing_in(log).next()).map(|(at, ..)| at);
    // New writes soon follow a loss, and would push it out of sight.
    let last = first_lost.map_or(last, |lost| last.min(lost + POSITIONS_MAX - 2));
    let positions = last.saturating_sub(POSITIONS_MAX) + 1..=last;
    let told = positions.clone().map(|position| {
        let here: Vec<_> = ghost.acknowledged().filter(|(at, ..)| *at == position).collect();
        let lost = latest
            .map_or(0, |log| ghost.missing_in(log).filter(|(at, ..)| *at == position).count());
        told_cell(&here, lost)
    });
    let told = LedgerRow::new("acknowledged").cells(told);
    let row = |(node, disk): (NodeId, &Stable)| {
        let cells = positions.clone().map(|position| match at(&disk.history.log, position) {
            None => Cell::default(),
            Some(entry) => {
                let cell = Cell::new(entry.value).corner(entry.epoch).tone(tone(entry.epoch));
                let counts = ghost
                    .acknowledged()
                    .any(|(at, epoch, _)| (at, epoch) == (position, entry.epoch));
                let hint = format!("position {position}: {}, epoch {}", entry.value, entry.epoch);
                if counts {
                    cell.hint(format!("{hint}, acknowledged"))
                } else {
                    cell.hint(format!("{hint}, not acknowledged")).tentative()
                }
            }
        });
        let note = match disk.dropped.is_empty() {
            true => String::new(),
            false => format!("dropped {}", last_letters(&disk.dropped)),
        };
        LedgerRow::node(node).note(note).cells(cells)
    };
    let wait_for = wait_for(cluster.params(), cluster.nodes());
    Ledger::new(
        "Logs",
        if first_lost.is_some() {
            "A column for each position. The small number is the epoch. Red: acknowledged, and missing in the log of the latest leader."
        } else if wait_for == 0 {
            "A column for each position. The small number is the epoch. Asynchronous: a write is acknowledged before any follower has it."
        } else {
            "A column for each position. The small number is the epoch. Dashed writes are not acknowledged yet: too few followers have them."
        },
    )
    .columns(positions.clone())
    .rows([told])
    .rows(all().map(row))
}

fn told_cell(here: &[(Position, Epoch, ghost::Acknowledged)], lost: usize) -> Cell {
    if here.is_empty() {
        return Cell::default();
    }
    let values = list(here.iter().map(|(_, _, write)| write.value), "");
    let cell = Cell::new(&values);
    if lost > 0 {
        cell.tone(Tone::Bad).hint(format!("{values}: acknowledged, and the leader lacks {lost}"))
    } else {
        cell.tone(Tone::Good).hint(format!("{values}: acknowledged"))
    }
}

fn tone(epoch: Epoch) -> Tone {
    Tone::Series(u8::try_from(epoch % 256).unwrap_or(0))
}

/// How many writes each follower was behind, by what the latest leader knows.
fn lag(cluster: &Cluster<'_, SingleLeader>) -> Series {
    let leader = latest_leader(cluster)
        .and_then(|(node, ..)| Some((node, cluster.memory(node)?.leading()?)));
    let curve = |(node, leading): (NodeId, &Leading)| {
        let points = leading.lag.taken.iter().filter_map(|(ms, behind)| {
            Some(Point::new(f64::from(*ms) / 1e3, f64::from(*behind.get(node.index())?)))
        });
        Curve {
            label: format!("node {node}"),
            drawn: Drawn::Steps,
            tone: Tone::Series(u8::try_from(node.0).unwrap_or(0)),
            points: points.collect(),
        }
    };
    let followers = leader.into_iter().flat_map(|(leader, leading)| {
        cluster.ids().filter(move |node| *node != leader).map(move |node| (node, leading))
    });
    Series {
        title: "Lag",
        caption: "How many writes each follower was behind, as far as the leader knew when it sent its heartbeats.",
        says: String::new(),
        across: Scale { label: "time", unit: "s", ..Scale::default() },
        upwards: Scale { label: "writes behind", least: Some((0.0, 4.0)), ..Scale::default() },
        curves: followers.map(curve).collect(),
        guides: Vec::new(),
    }
}
