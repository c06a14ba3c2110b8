//! Logs beside their nodes, colored by the leader that took each write, and solid once a client was told.

use super::ghost::{Ghost, latest_leader};
use super::show::tone;
use super::{Entry, Epoch, Position, SingleLeader, at, end};
use crate::common::scene::{asking, crashing, meaning, put_filled};
use crate::common::text::several;
use engine::sim::scene::{Fill, Knob, Log, Piece, Scene, Seat, Slots};
use engine::sim::{Cluster, Tone};

/// How many entries a log shows: its last.
const ENTRIES_MAX: Position = 4;
/// How many of its lost writes a node shows, from the first.
const LOST_SHOWN: usize = 4;

pub fn scene(cluster: &Cluster<'_, SingleLeader>, ghost: &Ghost) -> Scene {
    let mut scene = Scene::default();
    let disks = || cluster.ids().filter_map(|node| Some((node, cluster.disk(node)?)));
    let leader = latest_leader(cluster);
    let longest = disks().map(|(_, disk)| end(&disk.history.log)).max().unwrap_or(0);
    let front = leader.map_or(longest, |(.., log)| end(log));
    let lost = leader.iter().flat_map(|(.., log)| ghost.missing_in(log));
    let lost = Vec::from_iter(
        lost.map(|(position, epoch, write)| (position, Entry { epoch, value: write.value })),
    );

    for (node, disk) in disks() {
        let log = &disk.history.log;
        // A lost write is shown at the leader that acknowledged it.
        let own = lost
            .iter()
            .filter(|(_, entry)| entry.epoch % Epoch::from(cluster.nodes()) == Epoch::from(node.0));
        let own = Vec::from_iter(own.map(|(position, entry)| {
            let is_held = at(log, *position) == Some(entry);
            piece(*position, entry).tone(Tone::Bad).fill(if is_held {
                Fill::Harm
            } else {
                Fill::Struck
            })
        }));

        // While its log ends in lost writes, they stand for it.
        if own.iter().all(|write| write.fill == Fill::Struck) {
            scene.put(Seat::Node(node), entries(log, front, ghost));
        }
        if !own.is_empty() {
            scene.harms.push((node, format!("{} lost", several(own.len(), "confirmed write"))));
        }
        put_filled(&mut scene, node, Slots::default().pieces(&own[..own.len().min(LOST_SHOWN)]));
    }

    let newest = disks().filter_map(|(_, disk)| at(&disk.history.log, end(&disk.history.log)));
    let color = tone(newest.map(|entry| entry.epoch).max().unwrap_or(0));
    scene.legend = vec![
        meaning(color, Fill::Solid, "acknowledged to its client"),
        meaning(color, Fill::Outline, "not yet"),
    ];
    if let Some((node, ..)) = leader {
        scene.knobs.extend([
            Knob::Press(asking("Write", node, "write").writes_anew(true)),
            crashing(cluster, node),
        ]);
    }
    scene
}

/// Letters repeat, so a write also shows its position.
fn piece(position: Position, entry: &Entry) -> Piece {
    let id = (u64::from(position) << 32) + u64::from(entry.epoch);
    Piece::new(id, entry.value, tone(entry.epoch)).under(format!("#{position}"))
}

/// The end of a log, and how far it is behind the position `front`.
fn entries(log: &[Entry], front: Position, ghost: &Ghost) -> Log {
    let skipped = end(log).saturating_sub(ENTRIES_MAX);
    let told = ghost.acknowledged().filter(|(position, ..)| *position > skipped);
    let told = Vec::from_iter(told.map(|(position, epoch, _)| (position, epoch)));
    let pieces = (1..).zip(log).skip(skipped as usize).map(|(position, entry)| {
        piece(position, entry).filled_if(told.contains(&(position, entry.epoch)), Fill::Outline)
    });

    let note = match front.saturating_sub(end(log)) {
        0 => String::new(),
        behind => format!("{} behind", several(behind as usize, "write")),
    };
    Log::default().skipped(skipped as usize).pieces(Vec::from_iter(pieces)).note(note)
}
