//! Proof of work: Nakamoto, "Bitcoin: A Peer-to-Peer Electronic Cash System", 2008.
//!
//! ```text
//!   a ◀─ b ◀─ c ◀─ d          each miner builds on the longest chain that it knows
//!             └─── x          a stale block: found at the same time as d, and given up
//! ```
//!
//! No puzzle is solved. To find a block takes a random time, exponential like that of real mining, with
//! a mean that depends on the miner's share of the work. All blocks are equally hard, so the longest
//! chain is the one with the most work. The last node may attack: it pays, and mines a chain in secret
//! in which it hasn't. Or it hides its blocks, as in Eyal and Sirer, "Majority Is Not Enough: Bitcoin
//! Mining Is Vulnerable", 2014.

mod params;
mod rules;
mod show;
mod spec;

use engine::sim::sorted::SortedMap;
use engine::sim::{
    Context, Env, FastForward, Messages, Never, Node, NodeId, ParamSpec, Protocol, Timers,
};
use rules::attack::Attack;
use spec::forks;

type Cx<'a> = Context<'a, Chain>;
type This<'a> = Node<'a, Chain>;

/// The protocol.
pub struct Chain;

/// A block's name: who found it, and which of its blocks it is, from 1. The first block of all is
/// nobody's, and has number 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct BlockId {
    /// From 1.
    pub number: u32,
    /// Who found it.
    pub miner: NodeId,
    /// A digest of its parent's name, so a miner that has lost its count repeats no name.
    pub digest: u32,
}

/// A block.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Block {
    /// Its name.
    pub id: BlockId,
    /// What it builds on.
    pub parent: BlockId,
    /// How many blocks come before it.
    pub height: u32,
    /// How many of the chain up to here the last node has found, this one included.
    pub of_last: u32,
}

/// What a miner keeps.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    /// The blocks that it knows, but for those far below the tip.
    pub blocks: SortedMap<BlockId, Block>,
    /// The last block of the chain that it takes to be valid.
    pub tip: Block,
    /// Blocks that it has found.
    pub found: u32,
    /// What it does in secret, if it attacks.
    pub attack: Attack,
}

/// What nodes send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// Blocks that others may build on.
    ///
    /// Each builds on the one before it.
    #[request("B", Good)]
    #[says((blocks) => blocks_in_words(blocks))]
    #[label((blocks) if blocks.len() == 1 => "Block {}", blocks[0].height)]
    #[label((blocks) => "{} blocks", blocks.len())]
    Blocks(Vec<Block>),
    /// Asks for the whole chain of a node.
    #[request("G", Candidate)]
    #[says("Send me your chain")]
    #[label("Your chain?")]
    GetBlocks,
}

fn blocks_in_words(blocks: &[Block]) -> String {
    match (blocks.first(), blocks.last()) {
        (Some(first), Some(last)) if first.id != last.id => {
            format!("Blocks {} to {}", first.height, last.height)
        }
        (Some(first), _) => format!("Block {} of node {}", first.height, first.id.miner),
        _ => "No blocks".to_owned(),
    }
}

/// What a miner waits for: luck.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
#[timer("mining", "find a block now")]
pub struct Mining;

impl Protocol for Chain {
    type Stable = Stable;
    type Volatile = ();
    type Message = Message;
    type Timer = Mining;
    type Command = Never;
    type Ghost = forks::Forks;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const FAST_FORWARD: Option<FastForward> =
        Some(FastForward { what: "200,000 blocks", events: 1_000_000 });

    fn blank_disk(_: &Env<'_>) -> Stable {
        let first = Block::default();
        Stable { blocks: [(first.id, first)].into_iter().collect(), ..Stable::default() }
    }
    fn on_start(_: &mut Stable, cx: &mut Cx<'_>) {
        rules::mine(cx);
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match message {
            Message::Blocks(blocks) => rules::receive(node.stable, from, blocks, cx),
            Message::GetBlocks => rules::send_chain(node.stable, from, cx),
        }
    }
    fn on_timer(node: &mut This<'_>, Mining: Mining, cx: &mut Cx<'_>) {
        rules::find_block(node.stable, cx);
        rules::mine(cx);
    }
}
