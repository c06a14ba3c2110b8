//! What all consensus protocols of the lesson have in common: inputs, decisions, invariants and
//! facts. Knows no protocol: each says what its nodes were given, where they are and what they
//! decided.

use engine::sim::{
    Bindings, Broken, Cluster, Fact, Invariant, NodeId, Observation, Observe, ParamSpec, Params,
    Role, Tone,
};

/// A value: 0 or 1.
pub type Bit = u8;

/// A protocol by which nodes agree on a bit.
pub trait Consensus: Observe {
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
    "What each node proposes at the start: the first digit is node 0's. With more than three nodes the pattern repeats. Read at the \
     start of a run.",
)
.with_default(2);

/// The input of a node under a pattern.
pub fn input(pattern: usize, node: NodeId) -> Bit {
    let digit = PATTERN_DIGITS - 1 - node.0 % PATTERN_DIGITS;
    u8::from(pattern >> digit & 1 == 1)
}

/// The first and the third of the three things that consensus promises. The second, that all
/// decide, no finite run can break.
pub const fn invariants<P: Consensus>() -> [Invariant<P>; 2] {
    [
        Invariant {
            name: "agreement",
            sentence: "No two nodes decide different values.",
            check: |cluster, _| agreement(cluster),
        },
        Invariant {
            name: "validity",
            sentence: "Whatever a node decides was the input of some node.",
            check: |cluster, _| validity(cluster),
        },
    ]
}

fn agreement<P: Consensus>(cluster: &Cluster<'_, P>) -> Result<(), Broken> {
    let Some((one, other)) = disagreement(cluster) else { return Ok(()) };
    let says =
        format!("Node {} decided {}, and node {} decided {}.", one.0, one.1, other.0, other.1);
    Err(Broken { nodes: vec![one.0, other.0], says })
}

fn validity<P: Consensus>(cluster: &Cluster<'_, P>) -> Result<(), Broken> {
    let is_input = |value: Bit| {
        cluster.ids().any(|id| cluster.disk(id).is_some_and(|node| P::input(node) == value))
    };
    match decisions(cluster).find(|(_, value, _)| !is_input(*value)) {
        Some((id, value, _)) => Err(Broken {
            nodes: vec![id],
            says: format!("Node {id} decided {value}, which was nobody's input."),
        }),
        None => Ok(()),
    }
}

/// All decisions: the node, the value, the round.
pub fn decisions<P: Consensus>(
    cluster: &Cluster<'_, P>,
) -> impl Iterator<Item = (NodeId, Bit, u32)> {
    cluster
        .ids()
        .filter_map(|id| P::decided(cluster.disk(id)?).map(|(value, round)| (id, value, round)))
}

/// Two nodes that decided different values, with these.
fn disagreement<P: Consensus>(cluster: &Cluster<'_, P>) -> Option<((NodeId, Bit), (NodeId, Bit))> {
    let (node, value, _) = decisions(cluster).next()?;
    let (other, other_value, _) = decisions(cluster).find(|(_, other, _)| *other != value)?;
    Some(((node, value), (other, other_value)))
}

/// `first-decided`.
pub const fn first_decided<P: Consensus>() -> Fact<P> {
    Fact::milestone(
        "first-decided",
        "Node {node} is the first to decide: {value}, in round {round}.",
        |seen| {
            let acted = seen.acted()?;
            let (value, round) = P::decided(&acted.after.stable)?;
            let is_first =
                P::decided(&acted.before.stable).is_none() && decisions(seen).count() == 1;
            is_first
                .then(|| Bindings::nodes([acted.node]).with("value", value).with("round", round))
        },
    )
}

/// `decided-0`.
pub const fn decided_0<P: Consensus>() -> Fact<P> {
    Fact::milestone("decided-0", "Node {node} has decided 0.", |seen| has_decided(seen, 0))
}

/// `decided-1`.
pub const fn decided_1<P: Consensus>() -> Fact<P> {
    Fact::milestone("decided-1", "Node {node} has decided 1.", |seen| has_decided(seen, 1))
}

fn has_decided<P: Consensus>(seen: &Observation<'_, P>, wanted: Bit) -> Option<Bindings> {
    let (node, ..) = decisions(seen).find(|(_, value, _)| *value == wanted)?;
    Some(Bindings::nodes([node]))
}

/// `all-decided`.
pub const fn all_decided<P: Consensus>() -> Fact<P> {
    Fact::milestone("all-decided", "All {up} nodes that are up have decided {value}.", |seen| {
        let mut values = seen.up().map(|(_, node, _)| P::decided(node).map(|(value, _)| value));
        let first = values.next()??;
        values
            .all(|value| value == Some(first))
            .then(|| Bindings::default().with("value", first).with("up", seen.up().count()))
    })
}

/// `disagreement`.
pub const fn disagreed<P: Consensus>() -> Fact<P> {
    Fact::milestone(
        "disagreement",
        "Node {node} decided {value}, and node {other} decided {other_value}.",
        |seen| {
            let ((node, value), (other, other_value)) = disagreement(seen)?;
            Some(
                Bindings::nodes([node, other])
                    .with("value", value)
                    .with("other", other)
                    .with("other_value", other_value),
            )
        },
    )
}

/// Some node has reached round `ROUND`, and none has decided.
pub const fn undecided_in<const ROUND: u32, P: Consensus>(name: &'static str) -> Fact<P> {
    Fact::milestone(name, "Round {round} has begun, and nobody has decided.", |seen| {
        let has_begun = seen.up().any(|(_, node, _)| P::round(node) >= ROUND);
        (has_begun && decisions(seen).next().is_none())
            .then(|| Bindings::default().with("round", ROUND))
    })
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
