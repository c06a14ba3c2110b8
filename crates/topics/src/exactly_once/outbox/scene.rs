//! Each order at the places that know of it: the shop's tables, the topic, the charges, and the mails.

use super::params::ONE_TRANSACTION;
use super::show::{forgotten, phantom};
use super::{BILLING, MAIL, Number, Outbox, SHOP, TOPIC};
use crate::common::scene::{asking, crashing, hue, places};
use engine::sim::Cluster;
use engine::sim::scene::{Fill, Knob, Piece, Scene, Seat, Slots};
use engine::sim::sorted::SortedMap;

/// How many orders each place shows.
const SHOWN: usize = 3;

pub fn scene(cluster: &Cluster<'_, Outbox>) -> Scene {
    let mut scene = Scene::default();
    let (forgotten, phantom) = (forgotten(cluster), phantom(cluster));
    if let Some(shop) = cluster.disk(SHOP).map(|disk| &disk.shop) {
        let orders = shop
            .orders
            .iter()
            .map(|number| order(*number, 1).filled_if(Some(*number) != forgotten, Fill::Harm));
        scene.put(Seat::Node(SHOP), places(orders, SHOWN).label("orders"));
        let events = shop
            .outbox
            .iter()
            .map(|number| order(*number, 1).filled_if(shop.sent.contains(number), Fill::Outline));
        let label = if cluster.params().on(ONE_TRANSACTION) { "its outbox" } else { "no outbox" };
        scene.put(Seat::Node(SHOP), places(events, SHOWN).label(label));
    }
    if let Some(topic) = cluster.disk(TOPIC).map(|disk| &disk.topic) {
        let events = (0_u32..).zip(&topic.events).map(|(place, number)| {
            order(*number, 1)
                .id(place)
                .filled_if(place < topic.read, Fill::Outline)
                .filled_if(Some(*number) != phantom, Fill::Harm)
        });
        scene.put(Seat::Node(TOPIC), places(events, SHOWN).label("events"));
    }
    scene.drawings.extend(cluster.disk(BILLING).map(|disk| {
        (Seat::Node(BILLING), each_time(&disk.billing.charges).label("charges").into())
    }));
    scene.drawings.extend(
        cluster
            .disk(MAIL)
            .map(|disk| (Seat::Node(MAIL), each_time(&disk.mails).label("mails").into())),
    );
    scene.harms.extend(forgotten.map(|number| (SHOP, format!("order {number} has no event"))));
    scene.harms.extend(phantom.map(|number| (TOPIC, format!("event {number} has no order"))));
    scene
        .knobs
        .extend([Knob::Press(asking("Place an order", SHOP, "order")), crashing(cluster, SHOP)]);
    scene
}

fn order(number: Number, time: u32) -> Piece {
    Piece::new((u64::from(number) << 16) + u64::from(time), number, hue(number))
        .filled_if(time == 1, Fill::Harm)
}

fn each_time(counts: &SortedMap<Number, u32>) -> Slots {
    places(
        counts.iter().flat_map(|(number, times)| (1..=*times).map(|time| order(*number, time))),
        SHOWN,
    )
}
