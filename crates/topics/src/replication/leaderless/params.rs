//! What the reader may set, and what a client may ask.

use crate::replication::commands::commands;
use engine::sim::{Duration, Number, ParamSpec, Params, Protects, Switch};

/// A read sees every write that was acknowledged before it began, or a later one.
pub const FRESH: &str = "reads-see-writes";
/// A copy stays old, although nothing is in its way.
pub const BEHIND: &str = "left-behind";

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::number("n", "N: copies", 1..=5, "", "How many nodes should keep the value: its home nodes, from node 0 on.")
        .with_default(3),
    ParamSpec::number("w", "W: needed to write", 1..=5, "", "A write is acknowledged once this many nodes have it.")
        .with_default(2),
    ParamSpec::number("r", "R: needed to read", 1..=5, "", "A read is answered once this many nodes have sent their copies. The newest wins.")
        .with_default(2),
    ParamSpec::number(
        "patience_ms",
        "Patience of a coordinator",
        50..=5_000,
        "ms",
        "How long the node that serves a client waits for the others, before it asks stand-ins or gives up.",
    )
    .with_step(50)
    .with_default(200),
    ParamSpec::number(
        "repair_ms",
        "Time between repairs",
        100..=20_000,
        "ms",
        "How often a node tries to hand over what it keeps for others, and compares its copy with that of another home node.",
    )
    .with_step(100)
    .with_default(1_000),
    ParamSpec::toggle(
        "measure",
        "Measure staleness",
        "The last node keeps writing, and reads again within 100 ms after each write. It must not be a home node. The Staleness tab shows the result. Read at the start of a run.",
    ),
    ParamSpec::rule(
        "strict",
        "Count only home nodes",
        Protects::Invariant(FRESH),
        "W and R are counted among the N home nodes. Without this rule stand-ins count where home nodes don't answer: a sloppy quorum.",
    ),
    ParamSpec::rule(
        "handoff",
        "Hand over to the home nodes",
        Protects::Against(BEHIND),
        "A stand-in keeps trying to deliver the value to the intended home node: hinted handoff. Without this rule it stays where it is.",
    ),
    ParamSpec::rule(
        "read_repair",
        "Repair what a read finds old",
        Protects::Against(BEHIND),
        "A read that gets an old copy from a node sends it the newest one. Without this rule the copy stays old.",
    ),
    ParamSpec::rule(
        "anti_entropy",
        "Compare copies in the background",
        Protects::Against(BEHIND),
        "Home nodes compare their copies from time to time, even if nobody reads. Without this rule a copy may stay old until somebody does.",
    ),
];

const N: Number = Number::named(PARAMS, "n");
const W: Number = Number::named(PARAMS, "w");
const R: Number = Number::named(PARAMS, "r");
pub const PATIENCE: Duration = Duration::named(PARAMS, "patience_ms");
pub const REPAIR: Duration = Duration::named(PARAMS, "repair_ms");
pub const MEASURE: Switch = Switch::named(PARAMS, "measure");
pub const STRICT: Switch = Switch::named(PARAMS, "strict");
pub const HANDOFF: Switch = Switch::named(PARAMS, "handoff");
pub const READ_REPAIR: Switch = Switch::named(PARAMS, "read_repair");
pub const ANTI_ENTROPY: Switch = Switch::named(PARAMS, "anti_entropy");

/// Sizes of the quorums.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Quorums {
    /// Home nodes.
    pub n: u16,
    /// Needed to write.
    pub w: u16,
    /// Needed to read.
    pub r: u16,
}

impl Quorums {
    /// As set, as far as there are nodes.
    pub fn of(params: &Params, nodes: u16) -> Self {
        let count = |number, most| u16::try_from(params.count(number)).unwrap_or(most).min(most);
        let n = count(N, nodes);
        Quorums { n, w: count(W, n), r: count(R, n) }
    }
}

commands! {
    write: "Any node takes the write, and sends it to the home nodes.",
    read: "Any node asks the home nodes for their copies, and answers with the newest.",
}
