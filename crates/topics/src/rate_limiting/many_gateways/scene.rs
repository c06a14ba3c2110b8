//! The store's count, the counts that each gateway has read, and what passes against the limit.

use super::message::Message;
use super::params::{Counting, counting, limit};
use super::tally::Tally;
use super::{STORE, Shared, Volatile};
use crate::common::scene::{asking, crashing, hue, places};
use crate::common::text::seconds;
use engine::sim::scene::{Knob, Level, Piece, Pile, Scene, Seat, Slots};
use engine::sim::{Cluster, NodeId, Tone};

/// How many open requests a gateway shows.
const OPEN_SHOWN: usize = 5;

pub fn scene(cluster: &Cluster<'_, Shared>, tally: &Tally) -> Scene {
    let (mut scene, limit, counting) =
        (Scene::default(), limit(cluster.params()), counting(cluster.params()));
    let most = limit.requests as usize;
    for (node, _, memory) in cluster.up() {
        match (memory, counting) {
            (Volatile::Store(_), Counting::Gcra | Counting::Shares) => {}
            (Volatile::Store(store), _) => {
                let count =
                    if counting == Counting::Reports { store.total } else { store.count } as usize;
                let pile = Pile::default()
                    .count(most.saturating_sub(count))
                    .most(most)
                    .has_bucket(true)
                    .tone(Tone::Leader);
                scene.put(Seat::Node(node), pile.label(format!("has counted {count}")));
            }
            (Volatile::Gateway(_), Counting::ReadAndWrite) => {
                scene.put(Seat::Node(node), written(cluster, node))
            }
            (Volatile::Gateway(gateway), _) => {
                let open =
                    gateway.open.iter().map(|(number, _)| Piece::new(*number, "", Tone::Candidate));
                let label = match gateway.counts.alone {
                    0 => format!("{} ask the store", gateway.open.len()),
                    alone => format!("{alone} decided alone"),
                };
                scene.put(Seat::Node(node), places(open, OPEN_SHOWN).is_round(true).label(label));
            }
        }
    }
    let full = tally.arrived.len().max(2 * most) as f64;
    let level = |label: &str, count: usize| {
        let label = format!("{label} in the last {}", seconds(limit.window_us));
        Level::default().label(label).says(count.to_string()).share(count as f64 / full)
    };
    scene.put(Seat::Board, level("arrived", tally.arrived.len()).tone(Tone::Candidate));
    let passed = level("passed", tally.passed.len())
        .says(format!("{}; the limit is {most}", tally.passed.len()));
    scene.put(
        Seat::Board,
        passed.threshold(most as f64 / full).tone(if tally.passed.len() > most {
            Tone::Bad
        } else {
            Tone::Good
        }),
    );
    scene.knobs.extend([
        Knob::Press(asking("Send 10", NodeId(1), "send").numbers([10])),
        crashing(cluster, STORE),
    ]);
    scene
}

/// The counts that a gateway is writing back. Equal ones overwrite each other.
fn written(cluster: &Cluster<'_, Shared>, gateway: NodeId) -> Slots {
    let writes = cluster.messages().filter_map(|(id, message)| match *message {
        Message::Set { number, count, .. } if id.from == gateway => {
            Some(Piece::new(number, count, hue(count)))
        }
        _ => None,
    });
    places(writes, OPEN_SHOWN).is_round(true).label("counts that it writes")
}
