//! What all consensus protocols of the lesson have in common: inputs, decisions, invariants and
//! facts. Knows no protocol: each says what its nodes were given, where they are and what they
//! decided.

use super::spec::past::Past;
use engine::sim::{Actor, Cast, Cluster, Figure, NodeId, Observe, ParamSpec, Params, Role, Tone};

/// A value: 0 or 1.
pub type Bit = u8;

/// Nodes go by letters, because 0 and 1 are the values.
pub const CAST: Cast = Cast::new(&[Actor::lettered("node", Figure::Server)]);

/// A protocol by which nodes agree on a bit.
pub trait Consensus: Observe<Ghost = Past> {
    /// What the node was given to propose.
    fn input(stable: &Self::Stable) -> Bit;
    /// Its round, from 1.
    fn round(stable: &Self::Stable) -> u32;
    /// What it has decided, and in which round.
    fn decided(stable: &Self::Stable) -> Option<(Bit, u32)>;
    /// Whether chance has a part in it.
    fn flips_coins(_: &Params) -> bool {
        false
    }
}

/// Patterns of inputs by their number in binary; the first digit is node 0's.
const PATTERNS: &[&str] = &["0 0 0", "0 0 1", "0 1 0", "0 1 1", "1 0 0", "1 0 1", "1 1 0", "1 1 1"];
const PATTERN_DIGITS: u16 = 3;

/// The param that gives nodes their inputs.
pub const INPUTS: ParamSpec = ParamSpec::choice(
    "inputs",
    "Inputs of the nodes",
    PATTERNS,
    "What each node proposes at the start: the first digit is node A's. With more than three nodes the pattern repeats.",
)
.with_default(2);

/// The input of a node under a pattern.
pub fn input(pattern: usize, node: NodeId) -> Bit {
    let digit = PATTERN_DIGITS - 1 - node.0 % PATTERN_DIGITS;
    u8::from(pattern >> digit & 1 == 1)
}

/// All decisions: the node, the value, the round.
pub fn decisions<P: Consensus>(
    cluster: &Cluster<'_, P>,
) -> impl Iterator<Item = (NodeId, Bit, u32)> {
    cluster
        .ids()
        .filter_map(|id| P::decided(cluster.disk(id)?).map(|(value, round)| (id, value, round)))
}

/// Marks every node that has decided otherwise than another.
pub fn harms<P: Consensus>(cluster: &Cluster<'_, P>) -> Vec<(NodeId, String)> {
    let harm = |(node, value, _)| {
        let (other, ..) = decisions(cluster).find(|(_, other, _)| *other != value)?;
        Some((node, format!("decided {value}, unlike {}", cluster.names().full(other))))
    };
    decisions(cluster).filter_map(harm).collect()
}

/// A decision in words.
pub fn decision_words(decided: Option<(Bit, u32)>) -> String {
    decided.map_or("no".to_owned(), |(value, round)| format!("{value}, in round {round}"))
}

/// The role of a node by what it has decided, or else by what it holds.
pub fn role<P: Consensus>(stable: &P::Stable, holds: Bit) -> Role {
    match (P::decided(stable), holds) {
        (Some((0, _)), _) => Role::member("decided 0", "0", Tone::Good),
        (Some(_), _) => Role::member("decided 1", "1", Tone::Good),
        (None, 0) => Role::member("holds 0", "0", Tone::Series(0)),
        (None, _) => Role::member("holds 1", "1", Tone::Series(1)),
    }
}
