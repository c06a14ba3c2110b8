//! What replication without a leader shows: the copies, and how stale reads are.

mod free_play;
mod scene;

use super::meter::{STEP_MS, STEPS};
use super::params::{MEASURE, Quorums};
use super::spec::ghost::{Ghost, value};
use super::spec::{self, Seen, percent, quorums};
use super::{Leaderless, Record, Request, Stable, Timer, Volatile};
use crate::common::letter::Letter;
use crate::common::text;
use crate::replication::theory::stale_probability;
use engine::sim::account::Account;
use engine::sim::customers::{FIRST_VALUE, Store};
use engine::sim::free_play::FreePlay;
use engine::sim::numbers::number;
use engine::sim::scene::{Scene, Seats, Staging};
use engine::sim::{
    Actor, Assumption, Cast, Cell, Cluster, Curve, Drawn, EventMark, Exhibit, Fact, Figure, Guide,
    GuideKind, Invariant, Ledger, LedgerRow, Liveness, NodeId, NodeView, Observe, Params, Point,
    Role, Scale, Series, Tone, Trace, Transition, Tuning, list,
};

impl Observe for Leaderless {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const STORE: Option<&'static Store> = Some(&spec::store::STORE);
    const FACTS: &'static [Fact<Self>] = spec::FACTS;

    fn observe(ghost: &mut Ghost, seen: &Transition<'_, Self>) {
        ghost.observe(seen);
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[Actor::numbered("node", Figure::Database)];
        Cast::new(CAST)
    }
    fn role(disk: &Stable, memory: &Volatile) -> Role {
        if memory.requests.iter().any(|request| !request.is_answered) {
            Role::candidate("coordinating", "C")
        } else if !disk.hints.is_empty() {
            Role::member("stand-in", "S", Tone::Pending)
        } else {
            Role::member("ready", "R", Tone::Follower)
        }
    }
    fn answer(told: i64) -> Option<String> {
        if told >= FIRST_VALUE.into() {
            return Some(told.to_string());
        }
        let place = u32::try_from(told - 1).ok();
        Some(place.map_or("nothing".to_owned(), |place| Letter::nth(place).to_string()))
    }
    const MARKS: &'static str = "A mark shows the value that a node stores from then on.";
    fn mark(seen: &Seen<'_>) -> Option<EventMark> {
        let record = seen.changed(|disk, _| disk.record.as_ref())??;
        Some(EventMark::new(format!("store {}", record.value)))
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(node) else { return NodeView::default() };
        let is_home = node.0 < quorums(cluster).n;
        let hints =
            || disk.hints.iter().map(|(home, record)| format!("{} for {home}", record.value));
        let own = || disk.record.map_or("empty".to_owned(), |record| record.value.to_string());
        let badge = if is_home { own() } else { list(hints(), "no copy") };
        let view = NodeView::new(badge)
            .disk("copy", value(disk.record), "The node's own copy, if this is a replica.")
            .disk(
                "kept for others",
                list(hints(), "nothing"),
                "Values for replicas that did not answer.",
            );
        let Some(memory) = cluster.memory(node) else { return view };
        let request = |request: &Request| {
            let what = request.writes.map_or_else(
                || "a read".to_owned(),
                |record| format!("a write of {}", record.value),
            );
            format!("{what}, {} answers", request.answers.len())
        };
        let requests = memory.requests.iter().map(request);
        let view = view.memory(
            "serves",
            list(requests, "nothing"),
            "Client requests that it is coordinating.",
        );
        let (reads, stale) = memory.meter.total();
        let view = if reads > 0 {
            let help = "How many of its own reads missed the write before them.";
            view.memory("stale reads", format!("{stale} of {reads}"), help)
        } else {
            view
        };
        match memory.requests.last() {
            Some(request) => view.countdown(Timer::Patience(request.number)),
            None if !disk.hints.is_empty() => view.countdown(Timer::Handoff),
            None => view.countdown(Timer::Compare),
        }
    }
    fn staging(_: u16, _: &Params) -> Staging {
        Staging::default().seats(Seats::Outside(170, 40)).has_headline(true).has_knobs(true)
    }
    fn scene(cluster: &Cluster<'_, Self>, ghost: &Self::Ghost, _: &Trace, _: u64) -> Scene {
        scene::scene(cluster, ghost)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, ghost: &Ghost, _: &Trace) -> Vec<Exhibit> {
        let shown = [copies(cluster, ghost).into(), odds(cluster).into()];
        shown.into_iter().chain([Exhibit::Series(staleness(cluster))]).collect()
    }
}

/// A row for each node: its own copy, and what it keeps for others.
fn copies(cluster: &Cluster<'_, Leaderless>, ghost: &Ghost) -> Ledger {
    let n = quorums(cluster).n;
    let cell = |record: Option<Record>, hint: String| {
        let Some(record) = record else { return Cell::new("–").hint("nothing yet") };
        let is_old = ghost.is_outdated(record);
        let (ms, node, _) = record.stamp;
        let cell = Cell::new(record.value).corner(format!("{ms} ms")).hint(format!(
            "{}, written at {ms} ms by the clock of node {node}{hint}",
            record.value
        ));
        if is_old { cell.tone(Tone::Bad) } else { cell.tone(Tone::Good) }
    };
    let row = |node: NodeId| {
        let disk = cluster.disk(node)?;
        let is_home = node.0 < n;
        let own = is_home.then(|| cell(disk.record, String::new()));
        let hints = disk.hints.iter().map(|(home, record)| {
            cell(Some(*record), format!(", kept for node {home}")).tentative()
        });
        let note = if is_home { "replica" } else { "fallback node" };
        Some(LedgerRow::node(node).note(note).cells(own).cells(hints))
    };
    Ledger::new(
        "Copies",
        "The copy of each replica, and, dashed, what fallback nodes keep for them. Red: an earlier timestamp than a write that was acknowledged.",
    )
    .rows(cluster.ids().filter_map(row))
}

/// For each W and R, the chance that a read right after a write misses it.
fn odds(cluster: &Cluster<'_, Leaderless>) -> Ledger {
    let Quorums { n, w, r } = quorums(cluster);
    let cell = |one: u16, other: u16| {
        let chance = stale_probability(n, one, other);
        let percent = text::percent(chance);
        let hint = if chance > 0.0 {
            format!("{one} + {other} ≤ {n}: the read may ask none of the nodes that have the write")
        } else {
            format!("{one} + {other} > {n}: the read asks at least one node that has the write")
        };
        let cell = Cell::new(percent).hint(hint);
        let cell = if (one, other) == (w, r) { cell.corner("now") } else { cell };
        cell.tone(if chance > 0.0 { Tone::Bad } else { Tone::Good })
    };
    let row = |one: u16| {
        LedgerRow::new(format!("W = {one}")).cells((1..=n).map(|other| cell(one, other)))
    };
    Ledger::new(
        "Quorums",
        "The chance that a read right after a write misses it, if no further copy arrives in the meantime.",
    )
    .columns((1..=n).map(|other| format!("R = {other}")))
    .rows((1..=n).map(row))
}

/// Measured: how many reads miss a write, by the time since it was acknowledged.
fn staleness(cluster: &Cluster<'_, Leaderless>) -> Series {
    let Quorums { n, w, r } = quorums(cluster);
    let last = NodeId(cluster.nodes().saturating_sub(1));
    let meter = cluster.memory(last).map(|memory| &memory.meter);
    let point = |(step, (reads, stale)): (u32, &(u32, u32))| {
        (*reads > 0).then(|| Point::new(f64::from(step * STEP_MS), percent(*stale, *reads)))
    };
    let points = meter.into_iter().flat_map(|meter| (0..).zip(&meter.reads)).filter_map(point);
    let frozen = 100.0 * stale_probability(n, w, r);
    let totals = cluster.world().account().map(Account::totals);
    let mut says = match totals.map(|totals| (totals.reads, totals.stale, totals.oldest_ms)) {
        None | Some((0, ..)) => "No reads yet.".to_owned(),
        Some((reads, 0, _)) if w + r <= n => format!(
            "0 of {reads} reads missed a write before them. A read misses a write only where \
             that write is lost or overtaken, which takes faults or a latency that varies."
        ),
        Some((reads, 0, _)) => format!("0 of {reads} reads missed a write before them."),
        Some((reads, stale, oldest_ms)) => format!(
            "{stale} of {reads} reads missed a write before them, the worst by {}.",
            text::ms_or_seconds(f64::from(oldest_ms) * 1e3)
        ),
    };
    if cluster.world().has_customers() || !cluster.params().on(MEASURE) {
        says.push_str(" For the curve, turn on “Measure staleness”, without customers.");
    }
    Series {
        title: "Staleness",
        caption: "The share of reads that missed a write, by how long after its acknowledgment they began.",
        says,
        across: Scale {
            label: "after the acknowledgment",
            unit: "ms",
            least: Some((0.0, f64::from(STEPS * STEP_MS))),
            ..Scale::default()
        },
        upwards: Scale {
            label: "stale reads",
            unit: "%",
            least: Some((0.0, 100.0)),
            ..Scale::default()
        },
        curves: vec![Curve {
            label: "measured".to_owned(),
            drawn: Drawn::Line,
            tone: Tone::Series(0),
            points: points.collect(),
        }],
        guides: vec![Guide {
            label: format!("no further copies arrive: {}%", number(frozen)),
            at: frozen,
            kind: GuideKind::Level,
        }],
    }
}
