//! Each service's pool of threads as it fills, the line in front of it, and what the users get.

use super::plot::successes;
use crate::circuit_breaker::breaker::State;
use crate::circuit_breaker::service_chain::meter::Health;
use crate::circuit_breaker::service_chain::params::{BREAKER, REQUESTS_PER_S, THREADS, TIMEOUT};
use crate::circuit_breaker::service_chain::{Chain, Request, USERS, Volatile};
use crate::common::scene::{asking, dress_nodes, meaning, pausing, places};
use crate::common::text::several;
use engine::sim::scene::{
    Drawing, Fill, Knob, Level, Look, Piece, Pile, Scene, Seat, Seats, Slider, Slots, Staging,
};
use engine::sim::{Cluster, NodeId, Params, Tone};

/// Up to this many nodes have large cards.
const ROOMY_MAX: u16 = 3;
/// Up to this many have their threads in their cards.
const SEATED_MAX: u16 = 6;
/// Up to this many threads fit in one row of a small card, and leave room for the line.
const ROW_MAX: u32 = 6;
/// The height of the plot of successes.
const PLOT_HEIGHT: u16 = 170;
/// How many threads are drawn at most, and how many requests at the head of a line.
const THREADS_MAX: usize = 30;
const QUEUED_MAX: usize = 60;
/// A line grows by this many places at a time, so that its requests keep their size.
const QUEUED_STEP: usize = 20;
/// How many calls a pile has room for.
const CALLS_MAX: usize = 120;
/// The color of a thread that waits for the next service.
const WAITS: Tone = Tone::Leader;
/// A request in a line has the color that it had as a call.
const QUEUED: Tone = Tone::Candidate;

pub fn staging(nodes: u16, params: &Params) -> Staging {
    let seats = match nodes {
        _ if nodes <= ROOMY_MAX => Seats::Inside(150, 92),
        _ if draws_lines(nodes, params) => Seats::Inside(120, 72),
        _ if nodes <= SEATED_MAX => Seats::Inside(120, 56),
        _ => Seats::Outside(130, 56),
    };
    let strip = if is_quiet(params) { 0 } else { PLOT_HEIGHT };
    Staging::default().seats(seats).strip(strip).has_knobs(true)
}

/// Without steady traffic, what matters is what becomes of the reader's few requests.
fn is_quiet(params: &Params) -> bool {
    params.count(REQUESTS_PER_S) == 0
}

fn draws_lines(nodes: u16, params: &Params) -> bool {
    nodes <= ROOMY_MAX || (nodes <= SEATED_MAX && params.count(THREADS) <= ROW_MAX)
}

pub fn scene(cluster: &Cluster<'_, Chain>) -> Scene {
    let (mut scene, last) = (Scene::default(), NodeId(cluster.nodes() - 1));
    let is_quiet = is_quiet(cluster.params());

    for (node, _, memory) in cluster.up() {
        if cluster.params().on(BREAKER) && node != last && memory.breaker.state != State::Closed {
            scene.put(Seat::Link(node, NodeId(node.0 + 1)), memory.breaker.switch());
        }
        if is_quiet {
            scene.put(Seat::Node(node), received(node, memory));
        } else if node == USERS {
            put_users(&mut scene, memory);
        } else {
            put_service(&mut scene, cluster, node, memory);
        }
    }

    // The threads have the colors. A card would flicker between busy and idle.
    dress_nodes(&mut scene, cluster, |_, _, _| Look::default().tone(Tone::Neutral));

    if !is_quiet {
        let plot = cluster.memory(USERS).map(|users| successes(&users.meter)).unwrap_or_default();
        scene.strip = Some(("What the users get, over time".to_owned(), plot.into()));
        scene.legend = vec![
            meaning(Tone::Good, Fill::Solid, "works"),
            meaning(WAITS, Fill::Solid, "waits for the next service"),
            meaning(Tone::Bad, Fill::Harm, "its caller has given up"),
        ];
    }
    let (verb, percent) = match cluster.disk(last).and_then(|disk| disk.percent) {
        Some(100) => ("Slow down", 1),
        _ => ("Repair", 100),
    };
    let speed = Knob::Press(
        asking(format!("{verb} {}", cluster.names().full(last)), last, "speed").numbers([percent]),
    );
    scene.knobs.push(if cluster.nodes() == 2 { pausing(cluster, last) } else { speed });

    if cluster.memory(USERS).is_some_and(|users| users.meter.health != Health::Up) {
        scene.knobs.push(Knob::Slider(remedy(cluster)));
    }
    scene
}

/// What to try in an outage: less load on a single service, or another timeout in a chain.
fn remedy(cluster: &Cluster<'_, Chain>) -> Slider {
    let (label, param, (least, most, step), unit) = match cluster.nodes() {
        2 => ("Let in", REQUESTS_PER_S.index(), (5, 70, 5), "a second"),
        _ => ("Timeout", TIMEOUT.index(), (10, 1_000, 10), "ms"),
    };
    let value = cluster.params().value(param);
    Slider::default()
        .label(label)
        .param(param)
        .range((value.min(least), value.max(most), step))
        .says(format!("{value} {unit}"))
}

/// All calls that have reached a node.
fn received(node: NodeId, memory: &Volatile) -> Pile {
    let count = memory.meter.total.came as usize;
    let label = match node {
        USERS => several(count, "request"),
        _ => format!("got {}", several(count, "call")),
    };
    Pile::default().count(count).most(CALLS_MAX).tone(Tone::Candidate).label(label)
}

fn put_users(scene: &mut Scene, memory: &Volatile) {
    let percent = memory.meter.current_percent();
    let says = percent.map_or_else(String::new, |percent| format!("{percent}%"));
    let level = Level::default().label("succeed").says(says).tone(Tone::Good);
    scene.put(Seat::Node(USERS), level.share(f64::from(percent.unwrap_or(0)) / 100.0));

    match percent {
        Some(..10) => scene.harms.push((USERS, "hardly any succeed".to_owned())),
        Some(10..50) => scene.harms.push((USERS, "most requests fail".to_owned())),
        _ => {}
    }
}

/// Draws a service's threads, and its line where there is room. Elsewhere its badge counts the line.
fn put_service(scene: &mut Scene, cluster: &Cluster<'_, Chain>, node: NodeId, memory: &Volatile) {
    let clock_us = cluster.world().monotonic_us(node);
    let piece = |id: u64, request: &Request, tone| {
        Piece::new(id, "", tone).filled_if(tone == WAITS || request.until_us > clock_us, Fill::Harm)
    };
    scene.put(Seat::Node(node), threads(memory, cluster.params().count(THREADS) as usize, &piece));
    if !draws_lines(cluster.nodes(), cluster.params()) {
        return;
    }

    // Among many cards, empty places would hide the one line that grows.
    if memory.queue.is_empty() && cluster.nodes() > ROOMY_MAX {
        scene.put(Seat::Node(node), Drawing::Blank);
        return;
    }

    // In a line that is longer than its drawing, nobody can follow a request: its places stay.
    let count = memory.queue.len();
    let queued = (0..).zip(&memory.queue).take(QUEUED_MAX).map(|(place, request)| {
        let id = if count > QUEUED_MAX { place } else { request.number.into() };
        piece(id, request, QUEUED)
    });
    let label = match memory.queue.iter().filter(|request| request.until_us <= clock_us).count() {
        0 => format!("{count} queued"),
        late => format!("{count} queued, {late} too late"),
    };
    let room = count.clamp(1, QUEUED_MAX).next_multiple_of(QUEUED_STEP);
    scene.put(Seat::Node(node), places(queued, room).is_round(true).label(label));
}

fn threads(memory: &Volatile, count: usize, piece: &dyn Fn(u64, &Request, Tone) -> Piece) -> Slots {
    let jobs = memory.calls.iter().map(|call| &call.job).chain(memory.retries.iter());
    let busy = jobs
        .map(|job| (&job.request, WAITS))
        .chain(memory.working.iter().map(|request| (request, Tone::Good)));

    // In a large pool, a place stands for several threads.
    let stride = count.div_ceil(THREADS_MAX).max(1);
    let pieces = (0..)
        .zip(busy)
        .step_by(stride)
        .take(THREADS_MAX)
        .map(|(id, (request, tone))| piece(id, request, tone));
    places(pieces, count.div_ceil(stride))
        .label(format!("{} busy", several(memory.busy() as usize, "thread")))
}
