//! The plan that each node holds, and below the nodes the written plans in their order, with the live one lit.

use super::{
    CLIENT, DnsPlans, ENACTORS, FIRST_PLAN, Message, PLANNER, Plan, ROUTE_53, Record, Step,
    Volatile,
};
use crate::common::scene::{asking, hue, places, sent};
use engine::sim::scene::{Board, Fill, Knob, Piece, Scene, Seat, Seats, Slots, Staging};
use engine::sim::sorted::SortedSet;
use engine::sim::{Choice, Cluster, NodeId, Status, Tone, Trace};

/// How many plans the board shows, unless more are stored. So many fit one row on a phone.
const SHOWN: usize = 6;

pub fn staging() -> Staging {
    Staging::default().seats(Seats::Inside(88, 52)).board(Board::Below(60)).has_knobs(true)
}

pub fn scene(cluster: &Cluster<'_, DnsPlans>, trace: &Trace) -> Option<Scene> {
    let newest = cluster.disk(PLANNER)?.newest;
    let record = &cluster.disk(ROUTE_53)?.record;
    let mut scene = Scene::default();
    scene.put(Seat::Node(PLANNER), card("newest", Some(piece(newest))));
    scene.put(Seat::Node(ROUTE_53), card("live", Some(live(record))));
    for node in ENACTORS.into_iter().chain([CLIENT]) {
        scene.put(Seat::Node(node), held(cluster.memory(node)));
    }
    scene.put(Seat::Board, board(record, written(cluster, trace)));
    if record.resolve().is_none() {
        scene.harms.push((ROUTE_53, "live plan deleted".to_owned()));
    }
    scene.knobs = knobs(cluster, record, newest);
    Some(scene)
}

fn piece(plan: Plan) -> Piece {
    Piece::new(plan, format!("plan {plan}"), hue(plan))
}

fn live(record: &Record) -> Piece {
    piece(record.live).filled_if(record.resolve().is_some(), Fill::Harm)
}

fn card(label: &str, piece: Option<Piece>) -> Slots {
    places(piece, 1).label(label).is_stretched(true)
}

/// The card of an Enactor or of the client.
fn held(memory: Option<&Volatile>) -> Slots {
    match memory {
        Some(Volatile::Enactor(step)) => {
            let (label, fill) = match step {
                Step::Idle | Step::Fetching => ("no plan", Fill::Empty),
                Step::Checking(_) | Step::CheckingAgain(_) => ("is it newer?", Fill::Outline),
                Step::Working(_) | Step::Writing(_) => ("checked", Fill::Solid),
                Step::Cleaning(_) => ("has applied", Fill::Solid),
                Step::Failed(_) => ("not applied", Fill::Struck),
            };
            card(label, step.plan().map(|plan| piece(plan).fill(fill)))
        }
        Some(Volatile::Client(Some(Some(plan)))) => card("last answer", Some(piece(*plan))),
        Some(Volatile::Client(Some(None))) => {
            card("last answer", Some(Piece::new(0_u8, "no address", Tone::Bad).fill(Fill::Harm)))
        }
        _ => card("nothing yet", None),
    }
}

/// The plans that Route 53 has or points to, and in the room that is left, the last that it deleted.
fn board(record: &Record, written: impl Iterator<Item = Plan>) -> Slots {
    let mut plans = SortedSet::from_iter(record.stored.iter().copied().chain([record.live]));
    for plan in SortedSet::from_iter(written).iter().rev() {
        if plans.len() < SHOWN {
            plans.insert(*plan);
        }
    }
    let pieces = plans.iter().map(|&plan| {
        let (under, fill) = match (plan == record.live, record.stored.contains(&plan)) {
            (true, true) => ("live", Fill::Lit),
            (true, false) => ("deleted", Fill::Harm),
            (false, true) => ("stored", Fill::Outline),
            (false, false) => ("deleted", Fill::Empty),
        };
        piece(plan).under(under).fill(fill)
    });
    Slots::default().pieces(Vec::from_iter(pieces)).label("plans written to Route 53")
}

/// The first plan, and those that Route 53 has confirmed lately.
fn written<'a>(
    cluster: &Cluster<'a, DnsPlans>,
    trace: &'a Trace,
) -> impl Iterator<Item = Plan> + use<'a> {
    let applied = sent(cluster, trace).filter_map(|(_, message)| match message {
        Message::Applied(plan) => Some(*plan),
        _ => None,
    });
    applied.chain([FIRST_PLAN])
}

/// The buttons that edit the record appear only while it is empty.
fn knobs(cluster: &Cluster<'_, DnsPlans>, record: &Record, newest: Plan) -> Vec<Knob> {
    let mut knobs = vec![Knob::Press(asking("New plan", PLANNER, "plan"))];
    knobs.extend(ENACTORS.map(|enactor| power(cluster, enactor)));
    if record.resolve().is_none() {
        let stored = record.stored.last().copied().filter(|plan| *plan != newest);
        knobs.extend(stored.into_iter().chain([newest]).map(|plan| {
            let press = asking(format!("Point to {plan}"), ROUTE_53, "point");
            Knob::Press(press.numbers([i64::from(plan)]))
        }));
    }
    knobs
}

fn power(cluster: &Cluster<'_, DnsPlans>, enactor: NodeId) -> Knob {
    let name = cluster.names().short(enactor);
    match cluster.status(enactor) {
        Status::Down => Knob::Deed(format!("Start {name}"), Choice::Restart(enactor)),
        _ => Knob::Deed(format!("Stop {name}"), Choice::Crash(enactor)),
    }
}
