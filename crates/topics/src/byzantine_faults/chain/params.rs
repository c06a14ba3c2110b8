//! What the reader may set.

use engine::sim::{Choices, Duration, NodeId, Number, ParamSpec, Params, Protects, Switch};

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::number(
        "interval_ms",
        "Time between blocks",
        500..=5_000,
        "ms",
        "On average, for all miners together. Bitcoin takes ten minutes.",
    )
    .with_step(500)
    .with_default(2_000),
    ParamSpec::number(
        "share_percent",
        "The last node's share of the work",
        5..=60,
        "%",
        "The others share the rest evenly.",
    )
    .with_default(10),
    ParamSpec::choice(
        "last_node",
        "What the last node does",
        &["mines like the others", "takes payments back", "hides its blocks"],
        "To take a payment back, it waits for the goods, and then publishes a longer chain in which it never paid. If it hides its blocks, the \
         others waste their work on a chain that is too short already.",
    ),
    ParamSpec::number(
        "confirmations",
        "Confirmations",
        1..=12,
        "blocks",
        "The merchant delivers once this many blocks have been built since the payment, the one with the payment included.",
    )
    .with_default(2),
    ParamSpec::rule(
        "longest_chain",
        "Build on the longest chain",
        Protects::Against("split-for-good"),
        "A miner that learns of a longer chain gives up its own. Without this rule each stays on the branch that it heard of first.",
    ),
];

pub const INTERVAL: Duration = Duration::named(PARAMS, "interval_ms");
const SHARE: Number = Number::named(PARAMS, "share_percent");
const LAST_NODE: Choices = Choices::named(PARAMS, "last_node");
pub const CONFIRMATIONS: Number = Number::named(PARAMS, "confirmations");
pub const LONGEST_CHAIN: Switch = Switch::named(PARAMS, "longest_chain");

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
