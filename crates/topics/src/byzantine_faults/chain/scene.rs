//! The chain on which each miner builds, lined up by height, so that one sees where they part.

use super::attack::{State, mined_on};
use super::params::{Strategy, strategy};
use super::rules::branch;
use super::{Block, Chain, Message};
use crate::common::scene::{hue, meaning, sent};
use engine::sim::scene::{Fill, Log, Piece, Scene, Seat};
use engine::sim::{Cluster, NodeId, Tone, Trace};

/// How many blocks of a chain are described. No row has room for more.
const BLOCKS_MAX: u32 = 24;

pub fn scene(cluster: &Cluster<'_, Chain>, trace: &Trace) -> Scene {
    let disks = || cluster.ids().filter_map(|node| Some((node, cluster.disk(node)?)));
    let (mut scene, attacker) = (Scene::default(), NodeId(cluster.nodes() - 1));
    let fork = fork(cluster, attacker, trace);
    let piece = |block: &Block| {
        let (miner, id) =
            (block.id.miner, (u64::from(block.height) << 32) + u64::from(block.id.digest));
        let is_known =
            disks().any(|(node, disk)| node != miner && disk.blocks.contains_key(&block.id));
        let under = match fork {
            Some(height) if height == block.height && miner == attacker => "no pay",
            Some(height) if height == block.height => "pays",
            _ => "",
        };
        Piece::new(id, miner, hue(miner.0)).under(under).filled_if(is_known, Fill::Outline)
    };
    let others_height =
        disks().filter(|(node, _)| *node != attacker).map(|(_, disk)| disk.tip.height).max();
    for (node, disk) in disks() {
        let tip = mined_on(disk);
        let blocks = branch(disk, tip, tip.height.saturating_sub(BLOCKS_MAX));
        let log = Log::default().skipped((tip.height as usize).saturating_sub(blocks.len()));
        scene.put(Seat::Node(node), log.pieces(Vec::from_iter(blocks.iter().map(piece))));
        let has_won = disk.attack.state == State::Preparing && Some(tip.height) > others_height;
        if node == attacker && fork.is_some() && has_won {
            scene.harms.push((node, "longer, and without the payment".to_owned()));
        }
    }
    scene.legend = vec![
        meaning(Tone::Neutral, Fill::Solid, "a block, with its miner"),
        meaning(Tone::Neutral, Fill::Outline, "known only to its miner"),
    ];
    scene
}

/// The height of the block with the payment, while an attack is secret or on its way to the others.
fn fork(cluster: &Cluster<'_, Chain>, attacker: NodeId, trace: &Trace) -> Option<u32> {
    if strategy(cluster.params(), cluster.nodes(), attacker) != Strategy::DoubleSpend {
        return None;
    }
    let disk = cluster.disk(attacker)?;
    if let State::Racing { from, .. } = disk.attack.state {
        return Some(from + 1);
    }
    sent(cluster, trace).find_map(|(flight, message)| {
        let Message::Blocks(blocks) = message else { return None };
        let is_own = blocks.len() > 1 && blocks.iter().all(|block| block.id.miner == attacker);
        let is_published = flight.id.from == attacker && is_own && blocks.last() == Some(&disk.tip);
        Some(blocks.first().filter(|_| is_published)?.height)
    })
}
