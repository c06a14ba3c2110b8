//! A shop's tries and receipts, and the service's charges above the keys that it remembers.

use super::params::KEYS;
use super::{Key, Message, Order, Payment, SERVICE, Service};
use crate::common::scene::{arrived, asking, hue, places, sent};
use engine::sim::scene::{Fill, Knob, Piece, Scene, Seat, Seats, Slots, Staging};
use engine::sim::{Cluster, NodeId, Trace};

/// How many of the last tries, receipts, charges, and keys are shown.
const SHOWN: usize = 3;

pub fn staging(nodes: u16) -> Staging {
    Staging::default().seats(Seats::Inside(156, if nodes <= 2 { 128 } else { 92 })).has_knobs(true)
}

pub fn scene(cluster: &Cluster<'_, Payment>, trace: &Trace) -> Scene {
    let mut scene = Scene::default();
    for (node, disk) in cluster.ids().filter_map(|node| Some((node, cluster.disk(node)?))) {
        if node != SERVICE {
            scene.put(Seat::Node(node), tries(cluster, node, trace));
            let receipts =
                disk.shop.receipts.iter().map(|(number, amount)| {
                    paid(Order { shop: node, number: *number }, *amount, 1)
                });
            scene.put(Seat::Node(node), places(receipts, SHOWN).label("receipts"));
            continue;
        }
        let charges = || disk.service.charges.iter();
        let each = charges().flat_map(|(order, charged)| {
            (1..=charged.times).map(|time| paid(*order, charged.amount, time))
        });
        scene.put(Seat::Node(node), places(each, SHOWN).label("charges"));
        scene.put(Seat::Node(node), keys(cluster, &disk.service, trace));
        let again = charges().rfind(|(_, charged)| charged.times > 1);
        scene.harms.extend(again.map(|(order, charged)| {
            (node, format!("order {} charged {} times", order.number, charged.times))
        }));
    }
    scene.knobs.push(Knob::Press(asking("Buy something", NodeId(1), "buy")));
    scene
}

fn paid(order: Order, amount: u32, time: u32) -> Piece {
    let id = (u64::from(order.number) << 32) + (u64::from(time) << 16) + u64::from(order.shop.0);
    Piece::new(id, format!("${amount}"), hue(order.number))
        .under(format!("order {}", order.number))
        .filled_if(time == 1, Fill::Harm)
}

/// The last requests that a shop has sent.
fn tries(cluster: &Cluster<'_, Payment>, shop: NodeId, trace: &Trace) -> Slots {
    let charges = sent(cluster, trace).filter_map(|(flight, message)| match message {
        Message::Charge(request) if flight.id.from == shop => Some((flight.cause, request)),
        _ => None,
    });
    let mut charges = Vec::from_iter(charges);
    charges.sort_by_key(|(cause, _)| *cause);
    charges.dedup_by_key(|(cause, _)| *cause);
    let pieces = charges.iter().enumerate().skip(charges.len().saturating_sub(SHOWN)).map(
        |(at, (cause, request))| {
            let order = request.charge.order;
            let count = charges
                .iter()
                .take(at + 1)
                .filter(|(_, other)| other.charge.order == order)
                .count();
            let under = if cluster.params().on(KEYS) {
                format!("key {}", request.key.number)
            } else {
                format!("order {}", order.number)
            };
            Piece::new(*cause, format!("try {count}"), hue(order.number)).under(under)
        },
    );
    places(pieces, SHOWN).label("requests")
}

/// The key of a retry that has just met its own is lit.
fn keys(cluster: &Cluster<'_, Payment>, service: &Service, trace: &Trace) -> Slots {
    let mut asked = arrived::<Payment>(trace).filter_map(|(_, _, message)| match message {
        Message::Charge(request) => Some(request),
        _ => None,
    });
    let again = asked.next().filter(|last| asked.any(|earlier| earlier.key == last.key));
    let is_met = |key: &Key, order: Order| {
        again.is_some_and(|again| again.key == *key)
            && service.charges.get(&order).is_some_and(|charged| charged.times == 1)
    };
    let pieces = service.keys.iter().map(|(key, stored)| {
        let piece = Piece::new(
            stored.place,
            format!("key {}", key.number),
            hue(stored.charge.order.number),
        );
        if is_met(key, stored.charge.order) { piece.under("again").fill(Fill::Lit) } else { piece }
    });
    places(pieces, SHOWN).label(if cluster.params().on(KEYS) {
        "remembered keys"
    } else {
        "remembers no keys"
    })
}
