//! The partitions with their committed offsets, below the consumers and the time since their polls.

use crate::common::scene::{crashing, dress_messages, dress_nodes, hue, meaning, timer_span};
use crate::common::text::{how_often, several};
use crate::kafka_group::message::Message;
use crate::kafka_group::params::{POLL_INTERVAL, STATIC};
use crate::kafka_group::spec::ghost::{Ghost, Record, holder};
use crate::kafka_group::spec::{Nodes, consumers, coordinator, is_looping, members, owner};
use crate::kafka_group::state::{Consumer, Coordinator, Partitions, Phase, Standing, Task};
use crate::kafka_group::{COORDINATOR, Timer};
use engine::sim::scene::{
    Board, Fill, Headline, Level, Look, Piece, Scene, Seat, Seats, Staging, Symbol, Tape,
};
use engine::sim::{NodeId, Status, Tone};
use english::thousands;
use std::ops::Range;

/// How many records of a partition are in view.
const IN_VIEW: u32 = 10;
/// How many of them lie before the committed offset, if more than the rest wait.
const BEHIND: u32 = 4;
/// How many are in view that the work has yet to reach.
const AHEAD: u32 = 2;
/// The height that the nodes keep above the partitions, with room for the names of their messages.
const NODES_HEIGHT: u16 = 128;
/// So many nodes stand in one row, which leaves each card room for a bar. More have only their timer's arc.
const ROW_MAX: u16 = 3;

pub fn staging(nodes: u16) -> Staging {
    let seats = if nodes <= ROW_MAX { Seats::Inside(90, 26) } else { Seats::None };
    let staging = Staging::default().seats(seats).board(Board::Under(NODES_HEIGHT));
    staging.has_headline(true).has_knobs(true)
}

pub fn scene(cluster: &Nodes<'_>, ghost: &Ghost, now_us: u64) -> Scene {
    let mut scene = Scene::default();
    let Some(group) = coordinator(cluster) else { return scene };
    for partition in 0..group.ends.len() {
        scene.put(Seat::Board, tape(cluster, ghost, group, partition));
    }
    for (node, consumer) in consumers(cluster).filter(|_| cluster.nodes() <= ROW_MAX) {
        scene.put(Seat::Node(node), poll_interval(cluster, node, consumer, now_us));
    }
    scene.flows = true;
    scene.headline = Some(headline(cluster, ghost, group));
    dress(&mut scene, cluster);

    scene.legend.extend([
        meaning(Tone::Neutral, Fill::Solid, "handled"),
        meaning(Tone::Neutral, Fill::Outline, "not yet"),
    ]);
    let all = || cluster.ids().filter(|node| *node != COORDINATOR);
    let first_down = all().find(|node| cluster.status(*node) == Status::Down);
    scene.knobs.extend(first_down.or(all().last()).map(|node| crashing(cluster, node)));
    scene
}

fn tape(cluster: &Nodes<'_>, ghost: &Ghost, group: &Coordinator, partition: usize) -> Tape {
    let committed = group.committed[partition];
    let end = group.ends[partition];
    let start = end.saturating_sub(IN_VIEW).min(committed.saturating_sub(BEHIND));
    let at_commit = start..end.min(start + IN_VIEW);
    // In a long batch, the work moves far ahead of the commit. The tape elides what lies between.
    let last = end.min(next_to_handle(ghost, partition, committed..end) + AHEAD);
    let at_work = last.saturating_sub(IN_VIEW).max(at_commit.end)..last;
    let pieces =
        at_commit.chain(at_work).map(|offset| piece(cluster, ghost, Record { partition, offset }));

    let owner = owner(cluster, partition).map(|node| cluster.names().short(node));
    Tape::default()
        .name(format!("P{partition} → {}", owner.as_deref().unwrap_or("?")))
        .pieces(Vec::from_iter(pieces))
        .most(IN_VIEW as usize)
        .cursor((committed - start) as usize)
        .cursor_label("committed")
        .note(format!("lag {}", thousands(end.saturating_sub(committed).into())))
}

/// Where the latest pass over these uncommitted offsets has got to.
fn next_to_handle(ghost: &Ghost, partition: usize, offsets: Range<u32>) -> u32 {
    let times = |offset: u32| ghost.times(Record { partition, offset });
    let passes = times(offsets.start).max(1);
    offsets.clone().find(|offset| times(*offset) < passes).unwrap_or(offsets.end)
}

/// A record in a batch has the color of its consumer.
fn piece(cluster: &Nodes<'_>, ghost: &Ghost, record: Record) -> Piece {
    let name = format!("record {} of P{}", record.offset, record.partition);
    let piece = Piece::new(record.offset, record.offset, Tone::Neutral).name(name);
    let harm = piece.clone().tone(Tone::Bad);
    match (ghost.times(record), holder(cluster, record)) {
        (times @ 2.., _) => harm.under(how_often(times.into())).fill(Fill::Harm),
        (0, Some(node)) => piece.tone(hue(node.0)).fill(Fill::Outline),
        (_, Some(node)) => piece.tone(hue(node.0)).under("again"),
        (0, None) if ghost.skipped.contains(&record) => harm.under("skipped").fill(Fill::Struck),
        (0, None) => piece.fill(Fill::Outline),
        (_, None) => piece,
    }
}

fn poll_interval(cluster: &Nodes<'_>, node: NodeId, consumer: &Consumer, now_us: u64) -> Level {
    let level = Level::default().label("since poll");
    let is_handling = matches!(consumer.task, Task::Handling(_));
    // A running timer goes by the setting that it was started with.
    let span_us = match timer_span(cluster, node, Timer::PollInterval) {
        Some(span_us) => span_us,
        None if is_handling => return level.says("too long").share(1.0).tone(Tone::Bad),
        None => now_us..now_us + cluster.params().us(POLL_INTERVAL),
    };
    let [passed_s, limit_s] = [now_us.min(span_us.end), span_us.end]
        .map(|until_us| until_us.saturating_sub(span_us.start) as f64 / 1e6);
    // A card has no room for a limit of three digits too, which the bar's end shows.
    let says = match limit_s < 100.0 {
        true => format!("{passed_s:.0} of {limit_s:.0} s"),
        false => format!("{passed_s:.0} s"),
    };
    level.says(says).share(passed_s / limit_s).tone(hue(node.0))
}

fn headline(cluster: &Nodes<'_>, ghost: &Ghost, group: &Coordinator) -> Headline {
    let lag = group.ends.iter().sum::<u32>().saturating_sub(group.committed.iter().sum());
    let lag = thousands(lag.into());
    if is_looping(ghost) {
        // A static member that overruns takes its own place again, without a rebalance.
        if ghost.overruns >= 2 && !cluster.params().on(STATIC) {
            return Headline::harm(format!("Rebalance loop: no commit, lag {lag}"));
        }
        let stuck = ghost.overruns_at.iter().filter(|count| **count > 0).count();
        return Headline::harm(format!("No commit in {}, lag {lag}", several(stuck, "partition")));
    }
    let harmed = |records: &[Record], what: &str| {
        Headline::harm(format!("{} {what}, lag {lag}", several(records.len(), "record")))
    };
    // A harm gives way to the present once its records are out of view.
    let is_in_view = |record: &Record| record.offset + IN_VIEW > group.committed[record.partition];
    if ghost.skipped.iter().any(is_in_view) {
        return harmed(&ghost.skipped, "skipped");
    }
    // Repeats are part of at-least-once, so they are an alarm only until a commit passes one.
    let is_redone = |(partition, offset): (usize, &u32)| {
        let times = |offset: u32| ghost.times(Record { partition, offset });
        times(*offset) > 1 && offset.checked_sub(1).is_none_or(|before| times(before) < 2)
    };
    if group.committed.iter().enumerate().any(is_redone) {
        return harmed(&ghost.repeated, "handled again");
    }

    let is_working = |consumer: &Consumer| {
        consumer.standing != Standing::Outside && !Partitions::of(&consumer.positions).is_empty()
    };
    let working = members(cluster).filter(|(_, member)| is_working(member)).count();
    let all = consumers(cluster).count();
    let unowned = (0..group.ends.len()).filter(|at| owner(cluster, *at).is_none()).count();
    Headline::calm(match group.phase {
        Phase::Stable | Phase::Empty if unowned > 0 => {
            format!("Nobody reads {}, lag {lag}", several(unowned, "partition"))
        }
        Phase::Stable if ghost.repeated.last().is_some_and(is_in_view) => {
            let repeats = ghost.repeated.iter().map(|record| usize::from(ghost.times(*record) - 1));
            format!("Offsets move after {}, lag {lag}", several(repeats.sum(), "repeat"))
        }
        Phase::Stable if working == all => {
            format!("{} at work, lag {lag}", several(all, "consumer"))
        }
        Phase::Stable => format!("{working} of {} at work, lag {lag}", several(all, "consumer")),
        _ => format!("Rebalancing: {working} of {all} at work, lag {lag}"),
    })
}

fn dress(scene: &mut Scene, cluster: &Nodes<'_>) {
    dress_messages(scene, cluster, |id, message| match message {
        Message::Records(batch) if !batch.is_empty() => Look::default().tone(hue(id.to.0)),
        Message::Heartbeat(_) => Look::default().tone(Tone::Neutral).symbol(Symbol::Heart),
        Message::Committed { error: Some(_), .. } => {
            Look::default().tone(Tone::Bad).symbol(Symbol::Cross)
        }
        Message::LeaveGroup(_) => Look::default(),
        _ => Look::default().tone(Tone::Neutral),
    });
    dress_nodes(scene, cluster, |node, _, memory| match memory {
        Some(consumer) if consumer.standing != Standing::Outside => {
            Look::default().tone(hue(node.0))
        }
        _ => Look::default(),
    });
}
