//! What the gateways go by, above what arrives and what passes against the limit.

use super::reported;
use crate::common::scene::{asking, crashing, hue, latest, places};
use crate::common::text::{seconds, several};
use crate::rate_limiting::many_gateways::message::Message;
use crate::rate_limiting::many_gateways::params::{Counting, counting, limit};
use crate::rate_limiting::many_gateways::spec::tally::Tally;
use crate::rate_limiting::many_gateways::spec::{lacks_expiry, long_refusal_us, store, undecided};
use crate::rate_limiting::many_gateways::{STORE, Shared, Volatile};
use engine::sim::scene::{Drawing, Headline, Knob, Level, Piece, Scene, Seat, Slots};
use engine::sim::{Cluster, NodeId, Tone};

/// How many writes in flight are shown.
const WRITES_SHOWN: usize = 10;
/// Under a higher limit, the count is a bar.
const PLACES_MAX: u32 = 20;

pub fn scene(cluster: &Cluster<'_, Shared>, tally: &Tally) -> Scene {
    let mut scene = Scene::default();
    scene.put(Seat::Board, count(cluster));

    let limit = limit(cluster.params());
    let most = limit.requests as usize;
    let full = tally.arrived.len().max(2 * most) as f64;
    let level = |label: &str, count: usize| {
        let label = format!("{label} in the last {}", seconds(tally.span_us(cluster)));
        Level::default().label(label).says(count.to_string()).share(count as f64 / full)
    };
    let arrived = tally.arrived.len();
    let says = format!("{arrived}; {} undecided", undecided(cluster));
    scene.put(Seat::Board, level("arrived", arrived).says(says).tone(Tone::Candidate));

    let passed = tally.passed.len();
    let tone = if tally.is_flooded(cluster.params()) {
        Tone::Bad
    } else if passed > most {
        Tone::Leader
    } else {
        Tone::Good
    };
    scene.put(Seat::Board, level("passed", passed).threshold(most as f64 / full).tone(tone));

    if let Some(us) = long_refusal_us(cluster) {
        scene.harms.push((STORE, format!("refuses all for {} s", us / 1_000_000)));
    } else if lacks_expiry(cluster) {
        scene.harms.push((STORE, "its count never expires".to_owned()));
    }
    for gateway in cluster.ids().skip(1) {
        let ahead_us = cluster.world().clock_us(gateway) - cluster.world().clock_us(STORE);
        if ahead_us > limit.window_us {
            scene.harms.push((gateway, format!("clock {} ahead", seconds(ahead_us))));
        }
    }

    scene.headline = Some(headline(cluster, tally, !scene.harms.is_empty()));
    scene.knobs.extend([
        Knob::Press(asking("Send 10", NodeId(1), "send").numbers([10])),
        crashing(cluster, STORE),
    ]);
    scene
}

/// How many requests have passed. None at all is a harm only if a node `is_at_fault`.
fn headline(cluster: &Cluster<'_, Shared>, tally: &Tally, is_at_fault: bool) -> Headline {
    let span = seconds(tally.span_us(cluster));
    let most = limit(cluster.params()).requests;
    let (says, is_harm) = match (tally.arrived.len(), tally.passed.len()) {
        (arrived @ 1.., 0) => {
            (format!("{arrived} arrived in {span}, and none passed"), is_at_fault)
        }
        (_, passed) => (
            format!("Last {span}: {passed} passed, and the limit is {most}"),
            tally.is_flooded(cluster.params()),
        ),
    };
    if is_harm { Headline::harm(says) } else { Headline::calm(says) }
}

/// The state of the shared count.
fn count(cluster: &Cluster<'_, Shared>) -> Drawing {
    let counted = match (counting(cluster.params()), store(cluster)) {
        (Counting::Shares, _) | (Counting::Gcra, Some(_)) => return Drawing::Blank,
        (_, None) => return decided_alone(cluster).into(),
        (Counting::ReadAndWrite, _) => return writes(cluster).into(),
        (Counting::Reports, _) => reported(cluster),
        (_, Some(store)) => store.count,
    };
    let most = limit(cluster.params()).requests;
    let says = format!("{counted} of {most}");
    if most > PLACES_MAX {
        let level = Level::default().label("the store’s count in this window").says(says);
        return level.share(f64::from(counted) / f64::from(most)).tone(Tone::Good).into();
    }
    let used = (0..counted.min(most)).map(|id| Piece::new(id, "", Tone::Good));
    let label = format!("the store’s count in this window: {says}");
    places(used, most as usize).is_round(true).label(label).into()
}

fn decided_alone(cluster: &Cluster<'_, Shared>) -> Slots {
    let counts = cluster.up().map(|(_, _, memory)| match memory {
        Volatile::Gateway(gateway) => gateway.counts.alone as usize,
        Volatile::Store(_) => 0,
    });
    let piece = Piece::new(0_u8, several(counts.sum(), "request"), Tone::Bad);
    Slots::default().pieces([piece]).label("decided without the store")
}

/// The counts that the gateways are writing back.
fn writes(cluster: &Cluster<'_, Shared>) -> Slots {
    let writes = cluster.messages().filter_map(|(id, message)| {
        let Message::Set { number, count, .. } = *message else { return None };
        Some(Piece::new((u64::from(number) << 16) + u64::from(id.from.0), count, hue(count)))
    });
    let writes = latest(writes, WRITES_SHOWN);
    let label = match writes.pieces.is_empty() {
        true => "no request is writing a count back",
        false => "the count that each request is writing back",
    };
    writes.label(label)
}
