//! What all consensus protocols of the lesson have in common: inputs, decisions, invariants and
//! facts. Knows no protocol: each says what its nodes were given, where they are and what they
//! decided.

use super::past::Past;
use engine::sim::{
    Actor, Assumption, Bindings, Cast, Cluster, Fact, Figure, Invariant, Liveness, NodeId,
    Observation, Observe, ParamSpec, Params, Role, Tone, World,
};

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

/// The two safety properties of consensus.
pub const fn invariants<P: Consensus>() -> [Invariant<P>; 2] {
    [
        Invariant {
            name: "agreement",
            sentence: "No two nodes decide different values.",
            check: |_, past| past.agreement(),
        },
        Invariant {
            name: "validity",
            sentence: "Whatever a node decides was the input of some node.",
            check: |_, past| past.validity(),
        },
    ]
}

/// The name of the promise that all decide.
pub const TERMINATION: &str = "termination";

/// Consensus's liveness property, with the time that it allows.
pub const fn termination<P: Consensus>(within_us: fn(&Params, u16) -> u64) -> Liveness {
    Liveness::new(TERMINATION, "Every running node decides.", within_us, |world: &World| {
        world.cluster::<P>().up().all(|(_, disk, _)| P::decided(disk).is_some())
    })
    .holding_up_work()
}

/// A paper's model. A node that comes back with its disk gets the messages that it missed, so it was only
/// slow. One that comes back without it can contradict itself.
pub const fn model(paper: &'static str) -> [Assumption; 2] {
    [
        Assumption::durable_disks(paper).only(&["agreement", TERMINATION]),
        Assumption::reliable_links(paper).only(&[TERMINATION]),
    ]
}

/// All decisions: the node, the value, the round.
pub fn decisions<P: Consensus>(
    cluster: &Cluster<'_, P>,
) -> impl Iterator<Item = (NodeId, Bit, u32)> {
    cluster
        .ids()
        .filter_map(|id| P::decided(cluster.disk(id)?).map(|(value, round)| (id, value, round)))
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
            let (node, other) = seen.ghost().disagreement()?;
            let about = Bindings::nodes([node, other]).with("value", 0);
            Some(about.with("other", other).with("other_value", 1))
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
