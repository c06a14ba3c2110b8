//! Each member's claims or its copy of the seat, above what the two buyers were told.

use crate::common::scene::{color_messages, dress_nodes, hue, latest, put_filled, single};
use crate::raft_seat::claim::{Answer, Buyer};
use crate::raft_seat::message::Message;
use crate::raft_seat::rules::log::is_taken;
use crate::raft_seat::spec::Owners;
use crate::raft_seat::{Disk, Memory, SeatSale, params};
use engine::sim::scene::{Board, Fill, Look, Piece, Scene, Seat, Seats, Slots, Staging};
use engine::sim::{Cluster, Commands, Tone};

/// How many of a log's latest claims are drawn.
const CLAIMS_MAX: usize = 2;

pub fn staging() -> Staging {
    Staging::default().seats(Seats::Inside(84, 26)).board(Board::Below(60))
}

pub fn scene(cluster: &Cluster<'_, SeatSale>, owners: &Owners) -> Scene {
    let mut scene = Scene::default();
    for (node, disk) in cluster.ids().filter_map(|node| Some((node, cluster.disk(node)?))) {
        let has_log = params::has_log(cluster.params());
        let held = if has_log { claims(disk, cluster.memory(node)) } else { copy(disk) };
        put_filled(&mut scene, node, held);
    }

    let label = match Buyer::ALL.into_iter().find(|buyer| owners.has(*buyer)) {
        _ if owners.are_two() => "The seat has two owners".to_owned(),
        Some(owner) => format!("The seat is {}'s", owner.name()),
        None => "Neither has been granted the seat".to_owned(),
    };
    let buyers = Buyer::ALL.map(|buyer| standing(cluster, owners, buyer));
    scene.put(Seat::Board, Slots::default().pieces(buyers).label(label).is_stretched(true));

    // Buyers have the colors, so followers give up theirs.
    dress_nodes(&mut scene, cluster, |_, _, memory| match memory.is_leader() {
        true => Look::default(),
        false => Look::default().tone(Tone::Neutral),
    });
    color_messages(&mut scene, cluster, |message| match message {
        Message::Raft(message) => message.only_op().and_then(Buyer::of_op).map(color),
        Message::Write(_, buyer) | Message::Copy(_, Some(buyer)) => Some(color(*buyer)),
        _ => None,
    });
    scene
}

/// The end of a log. A claim is dashed until the member applies it, and struck out if it lost.
fn claims(disk: &Disk, memory: Option<&Memory>) -> Slots {
    let applied = memory.and_then(|memory| Some(memory.raft.as_ref()?.last_applied));
    // A crashed member has forgotten the owner, but its log still says who came first.
    let first = || disk.raft.log.entries().find_map(|(_, entry)| Buyer::of_op(entry.op));
    let owner = memory.map_or_else(first, |memory| memory.owner);
    let pieces = disk.raft.log.entries().filter_map(|(index, entry)| {
        let buyer = Buyer::of_op(entry.op)?;
        let fill = match applied {
            Some(applied) if index > applied => Fill::Outline,
            _ if is_taken(owner, buyer) => Fill::Struck,
            _ => Fill::Solid,
        };
        Some(Piece::new(index, buyer.name(), color(buyer)).fill(fill))
    });
    latest(pieces, CLAIMS_MAX)
}

fn copy(disk: &Disk) -> Slots {
    single(match disk.copy {
        Some(buyer) => Piece::new(0_u8, buyer.name(), color(buyer)),
        None => Piece::new(0_u8, "free", Tone::Neutral).fill(Fill::Outline),
    })
}

/// What a buyer knows.
fn standing(cluster: &Cluster<'_, SeatSale>, owners: &Owners, buyer: Buyer) -> Piece {
    let claims = cluster.operations().iter();
    let last = claims.rev().find(|claim| Buyer::parse(&claim.call) == Ok(buyer));
    let (words, fill) = match last.map(|claim| &claim.done) {
        _ if owners.has(buyer) && owners.are_two() => ("has the seat", Fill::Harm),
        _ if owners.has(buyer) => ("has the seat", Fill::Solid),
        None => ("wants the seat", Fill::Outline),
        Some(None) => ("is waiting", Fill::Outline),
        Some(Some((_, outcome))) if *outcome == Answer::Refused.outcome() => {
            ("is refused", Fill::Outline)
        }
        Some(Some(_)) => ("finds no leader", Fill::Outline),
    };
    Piece::new(buyer as u8, format!("{} {words}", buyer.name()), color(buyer)).fill(fill)
}

/// A buyer's color, wherever it appears. Neither is the leader's gold.
fn color(buyer: Buyer) -> Tone {
    hue(buyer as u8 + 3)
}
