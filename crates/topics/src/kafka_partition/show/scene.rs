//! The logs below each other, between what the producer was told and what the consumer has read.
//!
//! ```text
//!   producer     A   B   C   D: lost ┊
//!   broker 1     A   B   C   D       ┊       out of sync
//!   broker 2     A   B   C   H       ┊ I
//!   consumer     A   B   C           ┊ high watermark
//! ```

use super::in_words;
use crate::common::scene::{crashing, dress_messages, dress_nodes, hue};
use crate::common::text::several;
use crate::kafka_partition::log::{self, Offset, Serial, letter};
use crate::kafka_partition::message::Message;
use crate::kafka_partition::params::{Acks, loses_page_cache, min_in_sync};
use crate::kafka_partition::rules::controller::Controller;
use crate::kafka_partition::spec::ghost::{Claims, Ghost};
use crate::kafka_partition::spec::stalls::{addressed_leader, why_stalled};
use crate::kafka_partition::spec::{Nodes, acting_leader, decided};
use crate::kafka_partition::{Disk, PRODUCER, brokers, consumer, controller};
use engine::sim::scene::{
    Board, Fill, Headline, Knob, Log, Look, Piece, Scene, Seat, Seats, Staging, Symbol, Table,
};
use engine::sim::{Choice, MessageId, NodeId, Status, Tone};
use std::ops::Range;

/// How many offsets are in view.
const COLUMNS: usize = 8;

pub fn staging() -> Staging {
    let rows = Staging::default().seats(Seats::Outside(320, 44)).board(Board::Across);
    rows.heading(Table::HEADING).has_headline(true).has_knobs(true)
}

pub fn scene(cluster: &Nodes<'_>, ghost: &Ghost) -> Scene {
    let mut scene = Scene::default();
    let Some(decided) = decided(cluster) else { return scene };
    let nodes = cluster.nodes();
    let shown = offsets_in_view(cluster, ghost);
    let leading = cluster.disk(decided.elected.0).and_then(Disk::log);
    let high_watermark = leading.map_or(0, |log| log.high_watermark);

    let refused = match ghost.refused {
        0 => String::new(),
        count => format!("{count} refused"),
    };
    scene.put(Seat::Node(PRODUCER), client_row(&ghost.acknowledged, &shown, "saved").note(refused));
    for (broker, log) in logs(cluster) {
        let pieces = shown.clone().filter_map(|offset| copy(cluster, ghost, broker, log, offset));
        let row = Log::default().skipped(shown.start).pieces(Vec::from_iter(pieces));
        scene.put(
            Seat::Node(broker),
            row.note(standing(decided, broker)).line_after(high_watermark),
        );
    }
    scene.put(
        Seat::Node(consumer(nodes)),
        client_row(&ghost.read, &shown, "read").line_after(high_watermark),
    );
    scene.put(
        Seat::Node(controller(nodes)),
        Log::default().skipped(shown.start).note(members(cluster, decided)),
    );

    let table = Table::default().column_name("offset").counts_from_zero(true);
    scene.put(Seat::Board, table.line_label("high watermark").routes(routes(cluster, &shown)));
    scene.headline = Some(headline(cluster, ghost, decided, &shown));
    dress(&mut scene, cluster, decided);
    add_knobs(&mut scene, cluster, decided);
    scene
}

fn logs<'a>(cluster: &Nodes<'a>) -> impl Iterator<Item = (NodeId, &'a log::Log)> {
    brokers(cluster.nodes()).filter_map(|broker| Some((broker, cluster.disk(broker)?.log()?)))
}

/// The latest offsets. If a leader's log ends before them, the view goes back to where it does.
fn offsets_in_view(cluster: &Nodes<'_>, ghost: &Ghost) -> Range<Offset> {
    let end = logs(cluster).map(|(_, log)| log.end()).max().unwrap_or(0);
    let end =
        ghost.acknowledged.lost.iter().map(|(claim, _)| claim.offset + 1).fold(end, Offset::max);
    let leading = acting_leader(cluster).and_then(|(leader, _)| cluster.disk(leader)?.log());
    let start = end.saturating_sub(COLUMNS);
    let start = leading.map_or(start, |log| start.min(log.end().saturating_sub(2)));
    start..end.min(start + COLUMNS)
}

fn record(offset: Offset, serial: Serial, tone: Tone) -> Piece {
    Piece::new(offset as u64, letter(serial), tone)
}

/// A client's row. Where it was told of two records at one offset, the lost one shows.
fn client_row(claims: &Claims, shown: &Range<Offset>, word: &str) -> Log {
    let piece = |offset: Offset| {
        if let Some((lost, _)) = claims.lost.iter().find(|(claim, _)| claim.offset == offset) {
            return record(offset, lost.serial, Tone::Bad).under("lost").fill(Fill::Harm);
        }
        match claims.kept.iter().rfind(|claim| claim.offset == offset) {
            Some(kept) => record(offset, kept.serial, Tone::Neutral).under(word),
            None => Piece::default().id(offset as u64).fill(Fill::Empty),
        }
    };
    let mut pieces = Vec::from_iter(shown.clone().map(piece));
    while pieces.pop_if(|last| last.fill == Fill::Empty).is_some() {}
    Log::default().skipped(shown.start).pieces(pieces)
}

/// A broker's record, in the color of its epoch.
fn copy(
    cluster: &Nodes<'_>,
    ghost: &Ghost,
    broker: NodeId,
    log: &log::Log,
    offset: Offset,
) -> Option<Piece> {
    let own = log.records.get(offset)?;
    let piece = record(offset, own.serial, hue(own.epoch));
    let is_cached = offset >= log.flushed && loses_page_cache(cluster.params());
    let mut lost = ghost.acknowledged.lost.iter();

    Some(if is_cached && cluster.status(broker) == Status::Down {
        piece.tone(Tone::Neutral).fill(Fill::Struck)
    } else if lost.any(|(claim, _)| (claim.offset, claim.serial) == (offset, own.serial)) {
        piece.tone(Tone::Bad).fill(Fill::Harm)
    } else if is_cached {
        piece.under("cached").fill(Fill::Outline)
    } else {
        piece
    })
}

/// Only what sets a broker apart. The controller's row lists those in sync.
fn standing(decided: &Controller, broker: NodeId) -> &'static str {
    if decided.metadata.isr.has(broker) {
        ""
    } else if decided.elr.has(broker) {
        "eligible"
    } else {
        "out of sync"
    }
}

fn members(cluster: &Nodes<'_>, decided: &Controller) -> String {
    let isr = decided.metadata.isr;
    let noun = match isr.count() {
        0 => "",
        1 => "broker ",
        _ => "brokers ",
    };
    // The controller takes up a new setting with its next message.
    let minimum = decided.metadata.min_isr;
    let set = min_in_sync(cluster.params(), cluster.nodes());
    let coming = if set == minimum { String::new() } else { format!(", soon {set}") };
    format!("ISR: {noun}{isr} (minimum {minimum}{coming})")
}

/// A record travels down the column of its offset.
fn routes(cluster: &Nodes<'_>, shown: &Range<Offset>) -> Vec<(MessageId, usize)> {
    let routes = cluster.messages().filter_map(|(id, message)| match message {
        Message::Records { asked, records, .. } if !records.is_empty() => Some((id, asked.offset)),
        Message::Consumed { offset, records, .. } if !records.is_empty() => Some((id, *offset)),
        Message::Acknowledged { offset, .. } => Some((id, *offset)),
        _ => None,
    });
    routes.filter(|(_, offset)| shown.contains(offset)).collect()
}

/// A loss gives way to the present once its offsets are out of view.
fn headline(
    cluster: &Nodes<'_>,
    ghost: &Ghost,
    decided: &Controller,
    shown: &Range<Offset>,
) -> Headline {
    for (claims, verb) in [(&ghost.acknowledged, "Acknowledged"), (&ghost.read, "Read")] {
        let lost = Vec::from_iter(claims.lost.iter().map(|(claim, _)| claim.serial));
        if claims.lost.iter().any(|(claim, _)| claim.offset >= shown.start) {
            let is_drawn =
                |offset: &Offset| claims.lost.iter().any(|(claim, _)| claim.offset == *offset);
            let hidden = match lost.len() - shown.clone().filter(is_drawn).count() {
                0 => String::new(),
                count => format!(", {count} not in view"),
            };
            return Headline::harm(format!("{verb}, then lost: {}{hidden}", in_words(&lost)));
        }
    }

    let metadata = decided.metadata;
    let size = metadata.isr.count();
    let Some(leader) = metadata.leader else {
        return match addressed_leader(cluster, PRODUCER) {
            Some(_) if why_stalled(cluster.world()).is_none() => {
                Headline::calm("The leader works on, unaware that it is fenced")
            }
            Some(_) => Headline::harm("No leader that the controller knows of"),
            None => Headline::harm("No leader: nothing is written or read"),
        };
    };
    if metadata.is_under_min_isr() {
        let is_refused = Acks::of(cluster.params()) == Acks::All;
        let what = if is_refused { "Writes refused" } else { "Nothing commits" };
        return Headline::harm(format!("{what}: {size} in sync, {} needed", metadata.min_isr));
    }

    let latest = ghost.acknowledged.kept.iter().rev();
    let lone = latest.take_while(|claim| {
        logs(cluster).filter(|(_, log)| log.has(claim.offset, claim.serial)).count() < 2
    });
    let mut lone = Vec::from_iter(lone.map(|claim| claim.serial));
    lone.reverse();
    if !lone.is_empty() {
        return Headline::calm(format!("Acknowledged with one copy: {}", in_words(&lone)));
    }
    if cluster.status(leader) == Status::Down {
        return Headline::calm("The leader is down, and not yet replaced");
    }
    let all = several(brokers(cluster.nodes()).count(), "replica");
    Headline::calm(format!("In sync: {size} of {all}"))
}

fn dress(scene: &mut Scene, cluster: &Nodes<'_>, decided: &Controller) {
    let plain = Look::default().tone(Tone::Neutral);
    dress_messages(scene, cluster, |_, message| match message {
        Message::Records { records, .. } | Message::Consumed { records, .. } => {
            records.first().map_or(plain.clone(), |first| plain.clone().tone(hue(first.epoch)))
        }
        Message::Heartbeat(_) => plain.clone().symbol(Symbol::Heart),
        Message::NotEnoughReplicas { .. } | Message::Acknowledged { .. } => Look::default(),
        _ => plain.clone(),
    });
    dress_nodes(scene, cluster, |node, _, memory| {
        match memory.broker().and_then(|memory| memory.office.as_ref()) {
            Some(_) if decided.metadata.leader == Some(node) => Look::default(),
            Some(_) => plain.clone().symbol(Symbol::BrokenCrown).role("old leader"),
            None => plain.clone(),
        }
    });
}

fn add_knobs(scene: &mut Scene, cluster: &Nodes<'_>, decided: &Controller) {
    let (leader, _) = decided.elected;
    scene.knobs.push(crashing(cluster, leader));
    if cluster.world().has_cuts() {
        return;
    }

    let cutting = |label: &str, is_cut_off: &dyn Fn(NodeId) -> bool| {
        let sides = cluster.ids().map(|node| u8::from(is_cut_off(node))).collect();
        Knob::Deed(label.to_owned(), Choice::Partition(sides))
    };
    let is_follower = |node| node != leader && cluster.disk(node).and_then(Disk::log).is_some();
    scene.knobs.extend([
        cutting("Cut off the leader", &|node| node == leader || node == PRODUCER),
        cutting("Cut off followers", &is_follower),
    ]);
}
