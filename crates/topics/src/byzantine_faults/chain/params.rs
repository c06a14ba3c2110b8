//! What the reader may set.

use engine::sim::tuning::SIZE;
use engine::sim::{NodeId, Params, Tuning, params};

params! {
    /// On average, for all miners together. Bitcoin takes ten minutes.
    pub INTERVAL = interval_ms("Time between blocks"): 500..=5_000 ms, default 2_000;

    /// Its share of all the work. The others share the rest evenly.
    SHARE = share_percent("Last miner's hash rate"): 5..=60 "%", default 10;

    /// To take a payment back, it waits for the goods, and then publishes a longer chain in which
    /// it never paid. If it hides its blocks, the others waste their work on a chain that is too
    /// short already.
    LAST_NODE = last_node("The last miner"):
        choice ["mines like the others", "takes payments back", "hides its blocks"];

    /// The merchant delivers once this many blocks have been built since the payment, the one with
    /// the payment included.
    pub CONFIRMATIONS = confirmations("Confirmations"): 1..=12 blocks, default 2;

    /// A miner that learns of a longer chain gives up its own. Without this rule each stays on the
    /// branch that it heard of first.
    pub LONGEST_CHAIN = longest_chain("Build on the longest chain"): rule against "split-for-good";
}

pub(super) const TUNING: Tuning =
    Tuning::new(&[SIZE, "share_percent", "last_node", "confirmations", "interval_ms"])
        .counting("miner", "miners", 0)
        .with_live(&["last_node"]);

/// The last node's share of the work, in percent.
pub fn share_percent(params: &Params) -> u32 {
    params.count(SHARE)
}

/// A node's share of the work.
pub fn share(params: &Params, nodes: u16, node: NodeId) -> f64 {
    let last = f64::from(share_percent(params)) / 100.0;
    if is_last(nodes, node) { last } else { (1.0 - last) / f64::from(nodes.max(2) - 1) }
}

/// Whether it is the node whose share and doings the reader sets.
pub fn is_last(nodes: u16, node: NodeId) -> bool {
    node.0 + 1 == nodes
}

/// What a node does with the blocks that it finds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Strategy {
    /// Tells all.
    Honest,
    /// Keeps them until it has got something for its money, and then takes that back.
    DoubleSpend,
    /// Keeps them as long as it is ahead.
    Selfish,
}

/// The strategy of a node.
pub fn strategy(params: &Params, nodes: u16, node: NodeId) -> Strategy {
    match params.choice(LAST_NODE) {
        1 if is_last(nodes, node) => Strategy::DoubleSpend,
        2 if is_last(nodes, node) => Strategy::Selfish,
        _ => Strategy::Honest,
    }
}
