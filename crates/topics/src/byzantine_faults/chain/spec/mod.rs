//! What the miners promise: invariants, liveness, assumptions, and facts.

pub mod forks;

use super::params::{CONFIRMATIONS, INTERVAL, Strategy, strategy};
use super::rules::attack::State;
use super::rules::common_height;
use super::{Chain, Stable};
use crate::common::sources::FIXED_SETTING;
use engine::sim::{
    Acted, Assumption, Bindings, Broken, Fact, Invariant, Liveness, NodeId, Observation,
};

const ONE_CHAIN: &str = "one-chain";

type Seen<'a> = Observation<'a, Chain>;

/// Chains that differ in this many blocks are split for good.
const DEEP: u32 = 6;
/// In a chain of this many blocks, a tenth more than one's share is hardly luck.
const MANY: u32 = 150;

pub const INVARIANTS: &[Invariant<Chain>] = &[Invariant {
    name: "no-gap",
    sentence: "Every miner knows the parent of its last block, whose height is one lower.",
    check: |cluster, _| {
        let fits = |disk: &Stable| {
            let parent = disk.blocks.get(&disk.tip.parent);
            disk.tip.height == 0
                || parent.is_some_and(|parent| parent.height + 1 == disk.tip.height)
        };
        match cluster.ids().find(|node| !cluster.disk(*node).is_none_or(fits)) {
            None => Ok(()),
            Some(node) => Err(Broken {
                nodes: vec![node],
                says: format!("Node {node} builds on a block whose parent it doesn't have."),
            }),
        }
    },
}];

pub const ASSUMPTIONS: &[Assumption] = &[Assumption::fixed(
    [
        "fixed-interval",
        "The time between blocks stays the same.",
        "the time between blocks changed, but running timers did not",
    ],
    FIXED_SETTING,
    &[INTERVAL.index()],
)
.only(&[ONE_CHAIN])];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    ONE_CHAIN,
    "All honest miners come to build on the same block, unless luck is very bad.",
    |params, _| 100 * params.us(INTERVAL),
    |world| {
        let is_honest = |node| strategy(world.params(), world.nodes(), node) == Strategy::Honest;
        let cluster = world.cluster::<Chain>();
        let mut tips =
            cluster.up().filter(|(node, ..)| is_honest(*node)).map(|(_, disk, _)| disk.tip);
        tips.next().is_none_or(|first| tips.all(|tip| tip == first))
    },
)
.despite_down(|_, nodes| (nodes - 1) / 2)
.starved_when(|world| {
    let cluster = world.cluster::<Chain>();
    let sides: Vec<_> =
        cluster.up().map(|(node, disk, _)| (world.groups().get(node.index()), disk.tip)).collect();
    let is_apart =
        sides.iter().any(|one| sides.iter().any(|other| one.0 != other.0 && one.1 != other.1));
    is_apart.then_some("new blocks can't cross the partition")
})
.stuck_when(|world| {
    let interval_us = world.params().us(INTERVAL);
    let mut flights = world.in_flight_unordered();
    let is_slow = flights.any(|flight| flight.ends_us - flight.sent_us > interval_us);
    is_slow.then_some("blocks are found faster than they travel")
})];

pub const FACTS: &[Fact<Chain>] = &[
    Fact::detail("block-found", "Node {node} finds block {height}.", |seen| {
        let Acted { node, before, after } = seen.acted()?;
        let is_open =
            after.stable.found > before.stable.found && after.stable.tip != before.stable.tip;
        is_open.then(|| Bindings::node(node).with("height", after.stable.tip.height))
    }),
    Fact::milestone(
        "fork",
        "Miner {node} finds a block {height}, and miner {other} already has another at that height.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let own = after.stable.tip;
            let is_new = own != before.stable.tip && own.id.miner == node;
            let rival = |other: &NodeId| {
                let tip = seen.disk(*other).map(|disk| disk.tip);
                tip.is_some_and(|tip| tip.height == own.height && tip.id != own.id)
            };
            let other = seen.ids().find(rival).filter(|_| is_new)?;
            Some(
                Bindings::nodes([node, other])
                    .with("node", node)
                    .with("other", other)
                    .with("height", own.height),
            )
        },
    ),
    Fact::milestone(
        "chain-given-up",
        "Node {node} drops {blocks} of its branch's blocks.",
        |seen| {
            let node = seen.actor()?;
            let blocks = seen.ghost().just_undone;
            (blocks > 0).then(|| Bindings::node(node).with("blocks", blocks))
        },
    ),
    Fact::milestone("paid", "Node {node} pays, and mines a chain in which it hasn't.", |seen| {
        let Acted { node, before, after } = seen.acted()?;
        let races = |disk: &Stable| matches!(disk.attack.state, State::Racing { .. });
        (races(&after.stable) && !races(&before.stable)).then(|| Bindings::node(node))
    }),
    Fact::milestone(
        "delivered",
        "The goods are delivered. Confirmations of the payment: {confirmations}.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            // The attack may be over with this step.
            let State::Racing { from, .. } = before.stable.attack.state else { return None };
            let confirmations = seen.params().count(CONFIRMATIONS);
            let is_due = |disk: &Stable| disk.tip.height >= from + confirmations;
            (is_due(&after.stable) && !is_due(&before.stable))
                .then(|| Bindings::node(node).with("confirmations", confirmations))
        },
    ),
    Fact::milestone("payment-reversed", "Node {node} has the goods, and its money back.", |seen| {
        over(seen, |won| won > 0)
    }),
    Fact::milestone(
        "attack-failed",
        "Node {node} has fallen too far behind, and gives up.",
        |seen| over(seen, |won| won == 0),
    ),
    Fact::milestone(
        "more-than-its-share",
        "Node {node} has found more of the chain than its share of the work.",
        |seen| {
            let tip = seen.acted()?.after.stable.tip;
            let expected = u64::from(seen.ghost().share_percent_max) * u64::from(tip.height);
            let is_more = tip.height >= MANY && 1_000 * u64::from(tip.of_last) > 11 * expected;
            is_more.then(|| Bindings::node(NodeId(seen.nodes() - 1)))
        },
    ),
    Fact::milestone(
        "split-for-good",
        "Miners {node} and {other} share none of their last 6 blocks.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let (disk, own) = (&after.stable, after.stable.tip);
            if own == before.stable.tip {
                return None;
            }
            // It knows the other branch, and that this is longer. A miner that is about to change sides
            // would have done so.
            let is_apart = |other: &NodeId| {
                seen.disk(*other).is_some_and(|theirs| {
                    theirs.tip.height > own.height
                        && disk.blocks.contains_key(&theirs.tip.id)
                        && own.height
                            >= common_height((disk, own), (disk, theirs.tip)).unwrap_or(0) + DEEP
                })
            };
            let other = seen.ids().find(is_apart)?;
            Some(Bindings::nodes([node, other]).with("node", node).with("other", other))
        },
    ),
    Fact::milestone(
        "confirmed-block-reversed",
        "Node {node} abandons a block that had all the confirmations that the merchant waits for.",
        |seen| {
            let node = seen.actor()?;
            let is_deep = seen.ghost().just_undone >= seen.params().count(CONFIRMATIONS);
            is_deep.then(|| Bindings::node(node)).or_else(|| over(seen, |won| won > 0))
        },
    ),
];

/// Attacks that are over, and how many of them succeeded, of a node.
pub fn sums(disk: &Stable) -> (u32, u32) {
    let results = disk.attack.results.values();
    results.fold((0, 0), |(all, won), (over, success)| (all + over, won + success))
}

/// In this step an attack ended, with this many successes.
fn over(seen: &Seen<'_>, wanted: fn(u32) -> bool) -> Option<Bindings> {
    let Acted { node, before, after } = seen.acted()?;
    let ((was, had_won), (is, has_won)) = (sums(&before.stable), sums(&after.stable));
    (is > was && wanted(has_won - had_won)).then(|| Bindings::node(node))
}
