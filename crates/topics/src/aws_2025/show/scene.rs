//! Below the nodes: the written plans in their order, with the live one lit.

use crate::aws_2025::{DnsPlans, ENACTORS, FIRST_PLAN, Message, PLANNER, Plan, ROUTE_53, Record};
use crate::common::scene::{asking, hue, sent};
use engine::sim::scene::{Board, Fill, Knob, Piece, Scene, Seat, Slots, Staging};
use engine::sim::sorted::SortedSet;
use engine::sim::{Choice, Cluster, NodeId, Status, Trace};

/// How many plans the board shows, unless more are stored. So many fit one row on a phone.
const SHOWN: usize = 6;

pub fn staging() -> Staging {
    Staging::default().board(Board::Below(60)).has_knobs(true)
}

pub fn scene(cluster: &Cluster<'_, DnsPlans>, trace: &Trace) -> Option<Scene> {
    let newest = cluster.disk(PLANNER)?.newest;
    let record = &cluster.disk(ROUTE_53)?.record;
    let mut scene = Scene::default();
    scene.put(Seat::Board, board(record, written(cluster, trace)));
    if record.resolve().is_none() {
        scene.harms.push((ROUTE_53, "live plan deleted".to_owned()));
    }
    scene.knobs = knobs(cluster, record, newest);
    Some(scene)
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
        Piece::new(plan, format!("plan {plan}"), hue(plan)).under(under).fill(fill)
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
