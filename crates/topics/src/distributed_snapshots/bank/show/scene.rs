//! Money as coins, markers as flags, and the snapshot as a sheet that fills in and adds up.

use super::is_behind;
use crate::common::scene::asking;
use crate::common::text::several;
use crate::distributed_snapshots::bank::spec::all_money;
use crate::distributed_snapshots::bank::spec::cut::{Crossing, Cut, disks, sum};
use crate::distributed_snapshots::bank::{Bank, Message};
use engine::sim::scene::{
    Cargo, Fill, Headline, Knob, Look, Piece, Pile, Press, Scene, Seat, Sheet, Slots,
};
use engine::sim::{Cluster, NodeId, Tone, list};
use std::cmp::Ordering;

/// What a coin is worth, and how many a pile has room for.
const COIN: u32 = 10;
const COINS: usize = 16;
/// How many of the moments during a snapshot are listed.
const MOMENTS_SHOWN: usize = 5;
/// With more nodes than this, their links have no room for coins.
const ROOMY_NODES_MAX: u16 = 3;
/// How many coins a link has room for.
const MISSED_COINS_MAX: usize = 4;

pub fn scene(cluster: &Cluster<'_, Bank>, cut: &Cut) -> Scene {
    let mut scene = Scene::default();
    let coins = |amount: u32| amount.div_ceil(COIN) as usize;
    for (node, disk) in cluster.ids().filter_map(|node| Some((node, cluster.disk(node)?))) {
        let pile = Pile::default().count(coins(disk.balance)).most(COINS).tone(Tone::Leader);
        scene.put(Seat::Node(node), pile.label(format!("has {} now", disk.balance)));
        if is_behind(cluster, disk) {
            scene.node_looks.push((node, Look::default().tone(Tone::Follower)));
        }
    }
    scene.cargo.extend(cluster.messages().filter_map(|(id, message)| match message {
        Message::Transfer(transfer) => Some((id, Cargo::Coins(coins(transfer.amount)))),
        Message::Marker(_) => Some((id, Cargo::Flag)),
        _ => None,
    }));
    scene.headline = Some(headline(cluster, cut));
    scene.put(Seat::Board, sheet(cluster, cut));
    if cluster.nodes() <= ROOMY_NODES_MAX {
        put_missed(&mut scene, cluster, cut);
    }
    scene.harms.extend(cut.backward().map(|crossing| {
        let alike = cut.crossings.iter().filter(|other| {
            other.is_backward && other.from == crossing.from && other.to == crossing.to
        });
        let amount: u32 = alike.map(|one| one.amount).sum();
        (crossing.to, format!("{amount} from node {} counts twice", crossing.from))
    }));
    scene.knobs.extend(presses(cluster.nodes()).into_iter().map(Knob::Press));
    scene
}

/// What the latest snapshot has found. Before the first one, where the money is.
fn headline(cluster: &Cluster<'_, Bank>, cut: &Cut) -> Headline {
    let money = all_money(cluster);
    let held: u32 = disks(cluster).map(|disk| disk.balance).sum();
    let flying = cluster.messages().filter_map(|(_, message)| match message {
        Message::Transfer(transfer) => Some(transfer.amount),
        _ => None,
    });
    let flying: u32 = flying.sum();
    if cut.number == 0 {
        return match money.saturating_sub(held + flying) {
            0 if flying == 0 => Headline::calm(format!("The accounts hold {held} together")),
            0 => Headline::calm(format!("{held} in the accounts, and {flying} in flight")),
            lost => Headline::harm(format!("{lost} of the bank's {money} is lost")),
        };
    }

    let Some(total) = sum(cluster, cut.number).map(|whole| whole.total()) else {
        let parts = disks(cluster).filter_map(|disk| disk.recording(cut.number));
        let left = usize::from(cluster.nodes()) - parts.filter(|part| !part.is_open()).count();
        let have_all_begun = disks(cluster).all(|disk| disk.recording(cut.number).is_some());
        let left = several(left, "node");
        return Headline::calm(match have_all_begun {
            true => format!("The snapshot waits for channels to {left}"),
            false => format!("The snapshot still waits for {left}"),
        });
    };
    match total.cmp(&money) {
        Ordering::Less if total == held + flying => {
            Headline::harm(format!("The snapshot lacks the {} that got lost", money - total))
        }
        Ordering::Less => {
            Headline::harm(format!("The snapshot lacks {} of {money}", money - total))
        }
        Ordering::Greater => {
            Headline::harm(format!("The snapshot counts {} too much", total - money))
        }
        Ordering::Equal if never_was(cluster, cut) => {
            Headline::calm("It adds up, to a moment that never was")
        }
        Ordering::Equal => Headline::calm(format!("The snapshot adds up to {money}")),
    }
}

/// Whether the snapshot is right, although the accounts never had its balances at the same time.
fn never_was(cluster: &Cluster<'_, Bank>, cut: &Cut) -> bool {
    sum(cluster, cut.number).is_some_and(|whole| {
        whole.total() == all_money(cluster)
            && !cut.is_partial
            && !cut.passed.contains(&whole.accounts)
    })
}

/// The money that a snapshot lacks stays on the link where it was in flight.
fn put_missed(scene: &mut Scene, cluster: &Cluster<'_, Bank>, cut: &Cut) {
    let Some(whole) = sum(cluster, cut.number) else { return };
    if whole.under_way > 0 || whole.total() >= all_money(cluster) {
        return;
    }

    let links = cluster.ids().flat_map(|b| (0..b.0).map(move |a| (NodeId(a), b)));
    for (a, b) in links {
        let is_here = |one: &&Crossing| [(a, b), (b, a)].contains(&(one.from, one.to));
        let missed = cut.crossings.iter().filter(is_here).filter(|one| !one.is_backward);
        let amount: u32 = missed.map(|one| one.amount).sum();
        if amount == 0 {
            continue;
        }

        let coins = (0..amount.div_ceil(COIN)).take(MISSED_COINS_MAX);
        let coins = coins.map(|id| Piece::new(id, "", Tone::Leader).fill(Fill::Outline));
        let slots = Slots::default().pieces(Vec::from_iter(coins)).is_round(true);
        scene.put(Seat::Link(a, b), slots.label(format!("{amount} not counted")));
    }
}

/// A snapshot, and a payment. Two nodes can each pay the other.
fn presses(nodes: u16) -> Vec<Press> {
    let snapshot = asking("Take a snapshot", NodeId(0), "snapshot");
    let pay = |label: String, from: u16, to: u16, amount: i64| {
        asking(label, NodeId(from), "transfer").numbers([to.into(), amount])
    };

    if nodes == 2 {
        let there = pay("Node 0 pays 10".to_owned(), 0, 1, 10);
        let back = pay("Node 1 pays 20".to_owned(), 1, 0, 20);
        return vec![snapshot, there, back];
    }
    let last = nodes - 1;
    vec![snapshot, pay(format!("Node 1 pays 40 to node {last}"), 1, last, 40)]
}

fn sheet(cluster: &Cluster<'_, Bank>, cut: &Cut) -> Sheet {
    let parts = Vec::from_iter(
        cluster
            .ids()
            .map(|node| (node, cluster.disk(node).and_then(|disk| disk.recording(cut.number)))),
    );
    let accounts = parts
        .iter()
        .map(|(node, part)| (format!("node {node} had"), part.map(|part| part.balance)));
    let channels = parts.iter().flat_map(|(node, part)| {
        let found = (0..)
            .zip(part.iter().flat_map(|part| &part.channels))
            .filter(|(_, channel)| channel.amount > 0);
        found.map(move |(from, channel): (u16, _)| {
            let [from, to] = [NodeId(from), *node].map(|end| cluster.names().short(end));
            (format!("in flight, {from} to {to}"), Some(channel.amount))
        })
    });
    let rows = Vec::from_iter(accounts.chain(channels));
    let (total, money) =
        (rows.iter().filter_map(|(_, amount)| *amount).sum::<u32>(), all_money(cluster));
    let is_complete = sum(cluster, cut.number).is_some();
    let name = if is_complete { format!("should be {money}") } else { "so far".to_owned() };
    let words = |amount: Option<u32>| amount.map_or_else(String::new, |amount| amount.to_string());
    let mut rows = Vec::from_iter(rows.into_iter().map(|(name, amount)| (name, words(amount))));
    let mut decisive = Vec::from_iter(parts.len()..rows.len());
    // The moments that were stand below one that never was.
    if never_was(cluster, cut) {
        let names =
            std::iter::once("real (at one time)").chain(std::iter::repeat("real (at another)"));
        let passed = names.zip(cut.passed.iter().rev().take(MOMENTS_SHOWN));
        let first_moment = rows.len();
        rows.extend(passed.map(|(name, accounts)| (name.to_owned(), list(accounts, ""))));
        decisive = (0..parts.len()).chain(first_moment..rows.len()).collect();
    }

    let title = match cut.number {
        0 => "No snapshot yet".to_owned(),
        number => format!("Snapshot {number}"),
    };
    Sheet::default()
        .title(title)
        .rows(rows)
        .decisive(decisive)
        .total((name, if cut.number == 0 { String::new() } else { total.to_string() }))
        .tone(if is_complete && total != money { Tone::Bad } else { Tone::Neutral })
}
