//! What the first client may still send, above its requests in a sliding window. Too many requests
//! to draw are counted.

use super::{left, state_of};
use crate::common::scene::{asking, clock_at};
use crate::common::text::{percent_of, seconds, several};
use crate::rate_limiting::limits::{Limit, Limiter};
use crate::rate_limiting::one_gateway::spec::record::{Record, gateway};
use crate::rate_limiting::one_gateway::spec::slices::Counts;
use crate::rate_limiting::one_gateway::{GATEWAY, OneGateway, params};
use engine::sim::scene::{
    Band, Board, Drawing, Fill, Knob, Lanes, Level, Piece, Pile, Pin, Scene, Seat, Seats, Slider,
    Staging,
};
use engine::sim::series::number;
use engine::sim::{Cluster, NodeId, Params, Tone};

/// The client whose requests are drawn.
const CLIENT: NodeId = NodeId(1);
/// How many windows the lanes reach back.
const WINDOWS: f64 = 1.6;
/// How many requests a lane shows at most.
const PINS_MAX: usize = 48;
/// The least distance of two requests on a lane, so that a burst looks like one.
const APART: f64 = 0.017;
/// Where the slider of a short queue ends.
const PLACES_MAX: i64 = 12;
/// With more nodes than this, their cards are too small for a bucket.
const SEATED_MAX: u16 = 4;

pub fn staging(nodes: u16, params: &Params) -> Staging {
    let height = if nodes == 2 { 62 } else { 46 };
    let seats = if is_seated(nodes, params) { Seats::Inside(120, height) } else { Seats::None };
    Staging::default().seats(seats).board(Board::Below(104)).grows(true).has_knobs(true)
}

/// Whether the bucket stands in the gateway. A low stage then has no board, which a high rate needs.
fn is_seated(nodes: u16, params: &Params) -> bool {
    has_bucket(params) && nodes <= SEATED_MAX && !is_high_rate(params)
}

/// Whether a client sends more by itself than the lanes can show.
fn is_high_rate(params: &Params) -> bool {
    let per_window =
        params.number(params::RATE_PER_MIN) * params::limit(params).window_us / 60_000_000;
    (per_window as f64 * WINDOWS) as usize > PINS_MAX
}

pub fn scene(cluster: &Cluster<'_, OneGateway>, record: &Record, now_us: u64) -> Scene {
    let now_us = clock_at(cluster, GATEWAY, now_us);
    let mut scene = Scene::default();
    scene.flows = true;

    let mut bucket = has_bucket(cluster.params()).then(|| bucket(cluster, now_us));
    if let Some(bucket) = bucket.take_if(|_| is_seated(cluster.nodes(), cluster.params())) {
        scene.put(Seat::Node(GATEWAY), bucket);
    }

    let counts = last_window(record, now_us);
    if is_high_rate(cluster.params()) || counts.arrived as usize > PINS_MAX {
        put_counts(&mut scene, counts, bucket, cluster.params());
    } else if let Some(bucket) = bucket {
        let lanes = window(cluster, record, now_us);
        scene.put(Seat::Board, Drawing::Row(vec![(3, lanes.into()), (1, bucket.into())]));
    } else {
        scene.put(Seat::Board, window(cluster, record, now_us));
    }

    let locked_out = record.accounts.iter().filter(|account| account.is_locked_out);
    scene.harms.extend(locked_out.map(|account| (account.client, "was locked out".to_owned())));
    let send = |count: i64| asking(format!("Send {count}"), CLIENT, "send").numbers([count]);
    if params::limiter(cluster.params()) == Limiter::Queue {
        scene.knobs.extend([Knob::Slider(places(cluster.params())), Knob::Press(send(10))]);
    } else {
        scene.knobs.extend([1, 10].map(|count| Knob::Press(send(count))));
    }
    scene
}

/// A sliding window has none. Its idea is on the lanes, which a low stage would drop in favor of a bucket.
fn has_bucket(params: &Params) -> bool {
    !matches!(params::limiter(params), Limiter::SlidingLog | Limiter::SlidingCounter)
}

fn bucket(cluster: &Cluster<'_, OneGateway>, now_us: i64) -> Pile {
    let gateway = gateway(cluster);
    let limit = params::limit(cluster.params());
    let is_window = params::limiter(cluster.params()) == Limiter::FixedWindow;
    let most = if is_window { limit.requests } else { limit.burst };
    let pile = Pile::default().most(most as usize).has_bucket(true);
    if params::limiter(cluster.params()) == Limiter::Queue {
        let count = gateway.map_or(0, |gateway| gateway.waiting.len());
        pile.count(count).tone(Tone::Candidate).label(format!("{count} waiting"))
    } else if let Some(gateway) = gateway {
        let count = left(cluster, gateway, CLIENT, now_us.max(gateway.now_us));
        let label = if is_window && count < most && cluster.nodes() == 2 {
            let wait_us = limit.window_us - now_us.rem_euclid(limit.window_us);
            format!("{count} left, refill in {} s", wait_us.cast_unsigned().div_ceil(1_000_000))
        } else {
            format!("{count} left for client A")
        };
        pile.count(count as usize).tone(Tone::Leader).label(label)
    } else {
        pile
    }
}

fn last_window(record: &Record, now_us: i64) -> Counts {
    let account = record.accounts.iter().find(|account| account.client == CLIENT);
    let Some((account, (_, limit))) = account.zip(record.rule) else { return Counts::default() };
    account.slices.last_window(now_us, limit.window_us)
}

/// What arrived in the last window beside the bucket, and below them what passed and what didn't.
fn put_counts(scene: &mut Scene, counts: Counts, bucket: Option<Pile>, params: &Params) {
    let limit = params::limit(params);
    let full = f64::from(counts.arrived.max(counts.passed).max(limit.requests));
    let level = |label: &str, count: u32, tone: Tone| {
        let level = Level::default().label(label).says(number(count.into()));
        level.share(f64::from(count) / full).tone(tone)
    };

    let label = format!("arrived in the last {}", seconds(limit.window_us));
    let arrived = level(&label, counts.arrived, Tone::Candidate);
    let passed =
        level("passed", counts.passed, Tone::Good).threshold(f64::from(limit.requests) / full);
    let refused = level("refused", counts.refused, Tone::Bad);
    let says = format!("{} ({})", refused.says, percent_of(counts.refused, counts.arrived.max(1)));
    let bucket = bucket.map(|pile| {
        let share = pile.count as f64 / pile.most as f64;
        Level::default().label(pile.label).share(share).tone(pile.tone)
    });

    for row in [[Some(arrived), bucket], [Some(passed), Some(refused.says(says))]] {
        let parts = row.into_iter().flatten().map(|level| (1, level.into()));
        scene.put(Seat::Board, Drawing::Row(parts.collect()));
    }
}

/// How many requests the queue holds.
fn places(params: &Params) -> Slider {
    let value = params.value(params::BURST.index());
    Slider::default()
        .label("Queue")
        .param(params::BURST.index())
        .range((value.min(1), value.max(PLACES_MAX), 1))
        .says(several(params::limit(params).burst as usize, "place"))
}

/// A request on a lane.
#[derive(Clone, Copy)]
struct Dot {
    /// How many came before it on that lane.
    number: usize,
    at_us: i64,
    place: f64,
}

/// The lanes' axis of time, which ends now.
struct Axis {
    now_us: i64,
    limit: Limit,
}

impl Axis {
    fn place(&self, at_us: i64) -> f64 {
        1.0 - (self.now_us - at_us) as f64 / (self.limit.window_us as f64 * WINDOWS)
    }

    /// The last requests, the latest first. Each stays on its side of the place where a window `opens`.
    fn dots(&self, times: &[i64], opens: f64) -> Vec<Dot> {
        let moments = Vec::from_iter(times.iter().rev().take(PINS_MAX).map(|us| self.place(*us)));
        let placed = times.iter().enumerate().rev().zip(spread(&moments, opens));
        placed.map(|((number, at_us), place)| Dot { number, at_us: *at_us, place }).collect()
    }
}

fn window(cluster: &Cluster<'_, OneGateway>, record: &Record, now_us: i64) -> Lanes {
    let limit = params::limit(cluster.params());
    let limiter = params::limiter(cluster.params());
    let is_fixed = limiter == Limiter::FixedWindow;
    let has_fixed_windows = is_fixed || limiter == Limiter::SlidingCounter;
    let arrived =
        Vec::from_iter(record.arrivals.iter().filter(|(_, of)| *of == CLIENT).map(|(us, _)| *us));
    let account = record.accounts.iter().find(|account| account.client == CLIENT);
    let passed = Vec::from_iter(account.iter().flat_map(|account| account.passed.iter().copied()));
    let inside = passed.iter().filter(|us| now_us - **us < limit.window_us).count();
    // A token bucket lets a burst through on top of its rate.
    let saved = if limiter == Limiter::TokenBucket { limit.burst } else { 0 };
    let is_over = inside > (limit.requests + saved) as usize;

    // Without a queue, a request passes as it arrives, or never. Of a burst, the first ones pass.
    let was_refused = |dot: &Dot| {
        let passed_then = passed.iter().filter(|us| **us == dot.at_us).count();
        let first = arrived.partition_point(|us| *us < dot.at_us);
        limiter != Limiter::Queue && dot.number >= first + passed_then
    };
    let axis = Axis { now_us, limit };
    let opens = axis.place(now_us - limit.window_us);
    let above = axis.dots(&arrived, if has_fixed_windows { -1.0 } else { opens });
    let below = if is_fixed {
        Vec::from_iter(above.iter().copied().filter(|dot| !was_refused(dot)))
    } else {
        axis.dots(&passed, opens)
    };

    let mut lanes = Lanes::default().names(["arrived".to_owned(), "passed".to_owned()]);
    let mut pin = |lane: usize, dot: &Dot, tone: Tone, fill: Fill| {
        let piece = Piece::new((2 * dot.number + lane) as u64, "", tone).fill(fill);
        let pin = Pin::default().lane(lane).at(dot.place).piece(piece);
        lanes.pins.extend((dot.place >= 0.0).then_some(pin));
    };
    for dot in &above {
        if was_refused(dot) {
            pin(0, dot, Tone::Bad, Fill::Struck);
        } else {
            pin(0, dot, Tone::Candidate, Fill::Solid);
        }
    }
    let excess = if is_over { Fill::Harm } else { Fill::Lit };
    for (later, dot) in below.iter().enumerate() {
        let is_excess = later + (limit.requests as usize) < inside;
        pin(1, dot, Tone::Good, if is_excess { excess } else { Fill::Solid });
    }

    let bound = if limiter == Limiter::TokenBucket { "rate" } else { "limit" };
    let window = seconds(limit.window_us);
    let words = format!("in the last {window}; the {bound} is {}", limit.requests);
    let sliding =
        Band::default().ends((opens, 1.0)).tone(if is_over { Tone::Bad } else { Tone::Neutral });
    if !is_fixed {
        lanes.bands.push(sliding.lane(1_usize).label(format!("{inside} {words}")));
    } else if is_over {
        // A second kind of window is worth its room only when it shows what the fixed ones miss.
        lanes.bands.push(sliding.label(format!("{inside} passed {words}")));
    }
    if has_fixed_windows {
        lanes.bands.extend(fixed_windows(cluster, &axis, &above, &passed));
    } else if let Counts { arrived, refused: refused @ 1.., .. } = last_window(record, now_us) {
        let label =
            format!("{refused} of {arrived} refused ({})", percent_of(refused, arrived.max(1)));
        lanes.bands.push(Band::default().ends((opens, 1.0)).label(label).tone(Tone::Neutral));
    }
    lanes
}

/// The present window and the one before it, with the gateway's own counts, which a crash takes.
fn fixed_windows(
    cluster: &Cluster<'_, OneGateway>,
    axis: &Axis,
    dots: &[Dot],
    passed: &[i64],
) -> Vec<Band> {
    let Axis { now_us, limit } = *axis;
    let is_fixed = params::limiter(cluster.params()) == Limiter::FixedWindow;
    let state = gateway(cluster).map(|gateway| state_of(cluster, gateway, CLIENT, now_us));
    let counts = state.and_then(|state| state.window_counts(now_us, &limit));
    let [old, new] = counts.unwrap_or_default();

    // A burst takes the border of its window along.
    let border = |from_us: i64| {
        let later = dots.iter().filter(|dot| dot.at_us >= from_us);
        later.map(|dot| dot.place - APART / 2.0).fold(axis.place(from_us), f64::min)
    };
    let band = |name: &str, from_us: i64, count: u32| {
        let span = from_us..from_us + limit.window_us;
        let really = passed.iter().filter(|us| span.contains(*us)).count();
        let label = match really.saturating_sub(count as usize) {
            0 => format!("{name}: {count}"),
            forgotten => format!("forgot {forgotten}, counts {count}"),
        };
        let ends = (border(span.start), border(span.end).min(1.0));
        Band::default().lane(usize::from(is_fixed)).ends(ends).label(label)
    };

    let began_us = now_us - now_us.rem_euclid(limit.window_us);
    if began_us == 0 {
        return vec![band("this window", began_us, new).tone(Tone::Leader)];
    }
    let mut before = band("old window", began_us - limit.window_us, old);
    if !is_fixed {
        let overlap_percent = 100 - 100 * (now_us - began_us) / limit.window_us;
        before.label = format!("old: {old} × {overlap_percent}%");
    }
    vec![before.tone(Tone::Follower), band("new", began_us, new).tone(Tone::Leader)]
}

/// Where requests are drawn whose moments lie at these places, the latest first. A burst is spread out
/// to the left, but each request stays on its own side of the place where the window `opens`.
fn spread(moments: &[f64], opens: f64) -> Vec<f64> {
    let inside = moments.iter().filter(|moment| **moment > opens).count();
    let apart = APART.min((1.0 - opens) / inside.max(1) as f64);

    let mut places = Vec::new();
    for (later, moment) in moments.iter().enumerate() {
        let free = places.last().map_or(*moment, |last: &f64| moment.min(last - apart));
        places.push(match inside.checked_sub(later + 1) {
            Some(earlier) => free.max(opens + (earlier as f64 + 0.5) * apart),
            None => free.min(opens - apart / 2.0),
        });
    }
    places
}
