//! The rules, one function each, with the words of Nakamoto's paper above it.

pub mod attack;
mod selfish;

use super::params::{self, INTERVAL, LONGEST_CHAIN, Strategy};
use super::{Block, BlockId, Cx, Message, Mining, Stable};
use engine::sim::NodeId;
use engine::sim::hash::stable_hash;

/// Blocks so far below the tip are forgotten.
pub const KEPT: u32 = 100;

/// "Each node works on finding a difficult proof-of-work for its block" (§5). The time that this takes
/// has no memory: it doesn't matter how long the miner has tried already.
pub fn mine(cx: &mut Cx<'_>) {
    let share = params::share(cx.params(), cx.nodes(), cx.me());
    // In (0, 1].
    let luck = (f64::from(cx.random_u32()) + 1.0) / (f64::from(u32::MAX) + 1.0);
    let after_us = -libm::log(luck) * cx.us(INTERVAL) as f64 / share;
    cx.set_timer(Mining, (after_us as u64).max(1));
}

/// "When a node finds a proof-of-work, it broadcasts the block to all nodes" (§5).
pub fn find_block(stable: &mut Stable, cx: &mut Cx<'_>) {
    cx.rule("find a block");
    stable.found += 1;
    let strategy = params::strategy(cx.params(), cx.nodes(), cx.me());
    if strategy == Strategy::Honest {
        stable.attack.state = attack::State::default();
    }
    let parent = attack::mined_on(stable);
    let id =
        BlockId { number: stable.found, miner: cx.me(), digest: stable_hash(&parent.id) as u32 };
    let of_last = parent.of_last + u32::from(params::is_last(cx.nodes(), cx.me()));
    let block = Block { id, parent: parent.id, height: parent.height + 1, of_last };
    stable.blocks.insert(id, block);
    match strategy {
        Strategy::Honest => {}
        Strategy::DoubleSpend => return attack::keep(stable, block, cx),
        Strategy::Selfish => return selfish::keep(stable, block, cx),
    }
    stable.tip = block;
    cx.say(|| format!("I found block {}, and build on it.", block.height));
    tell(vec![block], cx);
}

/// Sends blocks to all.
pub fn tell(blocks: Vec<Block>, cx: &mut Cx<'_>) {
    cx.broadcast(Message::Blocks(blocks));
}

/// "Nodes always consider the longest chain to be the correct one and will keep working on extending
/// it. If two nodes broadcast different versions of the next block simultaneously, some nodes may
/// receive one or the other first. In that case, they work on the first one they received" (§5).
pub fn receive(stable: &mut Stable, from: NodeId, blocks: &[Block], cx: &mut Cx<'_>) {
    for block in blocks {
        if stable.blocks.contains_key(&block.id) || block.height + KEPT < stable.tip.height {
            continue;
        }
        // What came before a node lost touch with the others may be forgotten everywhere.
        let is_first = blocks.len() > 1 && blocks.first() == Some(block);
        if !stable.blocks.contains_key(&block.parent) && !is_first {
            cx.say(|| "I don't know what this builds on, so I ask.".to_owned());
            return cx.send(from, Message::GetBlocks);
        }
        stable.blocks.insert(block.id, *block);
        choose_chain(stable, *block, cx);
    }
    attack::go_on(stable, cx);
    selfish::go_on(stable, cx);
}

/// Goes over to a longer chain.
fn choose_chain(stable: &mut Stable, block: Block, cx: &mut Cx<'_>) {
    let extends = block.parent == stable.tip.id;
    let is_better = block.height > stable.tip.height && cx.on(LONGEST_CHAIN);
    if !extends && !is_better {
        return;
    }
    cx.rule("choose the longest chain");
    if !extends {
        cx.say(|| "This chain is longer, so I switch to it.".to_owned());
    }
    stable.tip = block;
    let lowest = block.height.saturating_sub(KEPT);
    stable.blocks.retain(|_, block| block.height >= lowest);
}

/// "New nodes … accept the longest proof-of-work chain as proof of what happened while they were gone"
/// (§12).
pub fn send_chain(stable: &Stable, to: NodeId, cx: &mut Cx<'_>) {
    cx.rule("send the chain");
    let chain = branch(stable, stable.tip, 0);
    cx.send(to, Message::Blocks(chain));
}

/// The blocks that lead to this one, from that height on, as far as they are kept.
pub fn branch(stable: &Stable, tip: Block, from: u32) -> Vec<Block> {
    let parent =
        |block: &Block| stable.blocks.get(&block.parent).filter(|_| block.height > 0).copied();
    let back = std::iter::successors(Some(tip), parent).take_while(|block| block.height > from);
    let mut blocks: Vec<Block> = back.collect();
    blocks.reverse();
    blocks
}

/// The height of the last block that two chains share, unless it is forgotten. Each chain is given
/// by a disk that knows it, and its last block.
pub fn common_height<'a>(
    mut one: (&'a Stable, Block),
    mut other: (&'a Stable, Block),
) -> Option<u32> {
    while one.1.id != other.1.id {
        let (disk, higher) = if one.1.height > other.1.height { &mut one } else { &mut other };
        *higher = *disk.blocks.get(&higher.parent).filter(|_| higher.height > 0)?;
    }
    Some(one.1.height)
}
