//! The service's line, in which requests are marked when their servers give up, and the operator's buttons.

use crate::common::scene::{asking, latest};
use crate::dynamodb_2015::params::{ADD_CAPACITY, PAUSED};
use crate::dynamodb_2015::{LINE_MAX, METADATA, Queued, Renewal};
use engine::sim::scene::{Board, Fill, Knob, Piece, Scene, Seat, Staging};
use engine::sim::{Choice, Cluster, Tone};

pub fn staging() -> Staging {
    Staging::default().board(Board::Below(56)).has_knobs(true)
}

pub fn scene(cluster: &Cluster<'_, Renewal>) -> Scene {
    let mut scene = Scene::default();
    let line = Vec::from_iter(cluster.memory(METADATA).into_iter().flat_map(|memory| &memory.line));
    let wasted = line.iter().filter(|queued| !is_wanted(cluster, queued)).count();
    let label = match wasted {
        0 => format!("{} queued at the metadata service", line.len()),
        _ => format!("{} queued, {wasted} of them given up by their servers", line.len()),
    };
    let pieces = line.iter().map(|queued| piece(cluster, queued));
    scene.put(Seat::Board, latest(pieces, LINE_MAX).label(label));
    scene.knobs = knobs(cluster);
    scene
}

/// Whether its server still waits for the answer. The service can't see this.
fn is_wanted(cluster: &Cluster<'_, Renewal>, queued: &Queued) -> bool {
    cluster.disk(queued.server).is_some_and(|disk| disk.request == queued.request)
        && cluster.memory(queued.server).is_some_and(|memory| memory.is_waiting)
}

fn piece(cluster: &Cluster<'_, Renewal>, queued: &Queued) -> Piece {
    let id = (u64::from(queued.request) << 16) + u64::from(queued.server.0);
    let name = cluster.names().short(queued.server);
    if is_wanted(cluster, queued) {
        Piece::new(id, name, Tone::Follower)
    } else {
        Piece::new(id, name, Tone::Bad).fill(Fill::Harm)
    }
}

fn knobs(cluster: &Cluster<'_, Renewal>) -> Vec<Knob> {
    let is_paused = cluster.params().on(PAUSED);
    let label = if is_paused { "Resume requests" } else { "Pause requests" };
    let switch = Choice::Param { index: PAUSED.index(), value: i64::from(!is_paused) };
    let (power, deed) = match cluster.memory(METADATA) {
        Some(_) => ("Crash Metadata", Choice::Crash(METADATA)),
        None => ("Restart Metadata", Choice::Restart(METADATA)),
    };
    vec![
        Knob::Press(asking("Add capacity", METADATA, ADD_CAPACITY)),
        Knob::Deed(label.to_owned(), switch),
        Knob::Deed(power.to_owned(), deed),
    ]
}
