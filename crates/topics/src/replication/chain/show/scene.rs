//! Each server's log, and its place in the chain as the master has it.

use crate::common::scene::hue;
use crate::common::text::several;
use crate::replication::chain::spec::ghost::{Ghost, servers};
use crate::replication::chain::{Chain, master};
use engine::sim::scene::{Arrow, Fill, Headline, Log, Piece, Scene, Seat};
use engine::sim::{Cluster, NodeId, Status, Tone};

/// How many updates before the end of a log are described. No stage has room for more.
const UPDATES_MAX: usize = 16;

pub fn scene(cluster: &Cluster<'_, Chain>, ghost: &Ghost) -> Scene {
    let mut scene = Scene::default();
    let order = servers(cluster).map_or(&[][..], |servers| &servers.order);
    let links = order.windows(2).map(|pair| Arrow::new(pair[0], pair[1], Tone::Neutral));
    scene.arrows.extend(links);
    for node in (0..master(cluster.nodes()).0).map(NodeId) {
        let Some(disk) = cluster.disk(node) else { continue };
        let before = order.windows(2).find(|pair| pair[1] == node).map(|pair| pair[0]);
        let upstream = before.and_then(|before| cluster.disk(before)).unwrap_or(disk);

        let skipped = disk.history.len().saturating_sub(UPDATES_MAX);
        let pieces = disk.history.iter().enumerate().skip(skipped).map(|(at, update)| {
            Piece::new(at as u64, update.value, hue(update.value.place()))
                .filled_if(at < disk.complete as usize, Fill::Outline)
                .filled_if(upstream.history.get(at) == Some(update), Fill::Harm)
        });
        let log = Log::default().skipped(skipped).pieces(Vec::from_iter(pieces));
        scene.put(Seat::Node(node), log.note(place(node, order)));

        let last_read = cluster.memory(node).and_then(|memory| memory.answered);
        if let Some(before) = before.filter(|_| !upstream.history.starts_with(&disk.history)) {
            scene.harms.push((node, format!("differs from server {before}")));
        } else if ghost
            .stale
            .is_some_and(|stale| last_read.is_some_and(|(read, _)| read == stale.read))
        {
            scene.harms.push((node, "answered with old data".to_owned()));
        }
    }
    scene.headline = Some(headline(cluster, order));
    scene
}

/// Where the chain is broken, or else how far down the latest write has come.
fn headline(cluster: &Cluster<'_, Chain>, order: &[NodeId]) -> Headline {
    let logs = Vec::from_iter(order.iter().filter_map(|node| Some(&cluster.disk(*node)?.history)));
    if logs.windows(2).any(|pair| !pair[0].starts_with(pair[1])) {
        return Headline::harm("The logs along the chain disagree");
    }
    if let Some(node) = order.iter().find(|node| cluster.status(**node) != Status::Up) {
        return Headline::harm(format!("The chain is broken at {}", cluster.names().full(*node)));
    }

    let Some(head) = logs.first() else { return Headline::calm("The master has no chain yet") };
    let servers = several(order.len(), "server");
    let reached = logs.iter().filter(|log| log.len() == head.len()).count();
    Headline::calm(match head.last() {
        None => format!("A chain of {servers}, with no write yet"),
        Some(last) if reached < order.len() => {
            format!("Write {} has reached {reached} of {servers}", last.value)
        }
        Some(last) => format!("Write {} has passed the whole chain", last.value),
    })
}

fn place(node: NodeId, order: &[NodeId]) -> &'static str {
    match order {
        [only] if *only == node => "head and tail",
        [head, ..] if *head == node => "head: takes writes",
        [.., tail] if *tail == node => "tail: confirms them",
        _ if order.contains(&node) => "",
        _ => "taken out",
    }
}
