//! What the miners show: facts, the tree of blocks, and how often a payment was reversed beside
//! what two formulas say.

use super::attack::{State, mined_on};
use super::forks::Forks;
use super::params::{self, CONFIRMATIONS, INTERVAL};
use super::rules::{branch, common_height};
use super::{Block, BlockId, Chain, Message, Mining, Stable, free_play, promises};
use crate::byzantine_faults::theory;
use crate::common::text::percent;
use engine::check::statistics::wilson;
use engine::sim::free_play::{FreePlay, Work};
use engine::sim::scene::{Board, Scene, Staging};
use engine::sim::series::number;
use engine::sim::{
    Acted, Actor, Assumption, Bindings, Broken, Cast, Cell, Cluster, Curve, Drawn, Exhibit, Fact,
    Figure, Guide, GuideKind, Invariant, Item, ItemKind, Items, Ledger, LedgerRow, Liveness,
    NodeId, NodeView, Observation, Observe, Params, Point, Role, Scale, Series, Tone, Trace,
    Transition, Tree, TreeEdge, TreeNode, Tuning,
};

type Seen<'a> = Observation<'a, Chain>;

/// Chains that differ in this many blocks are split for good.
const DEEP: u32 = 6;
/// In a chain of this many blocks, a tenth more than one's share is hardly luck.
const MANY: u32 = 150;
/// A node shows this many blocks of its chain on the stage: the last ones.
const SHOWN: u32 = 5;
/// The tree shows this many heights: the last ones.
const HEIGHTS: u32 = 7;
/// The chart shows up to this many confirmations.
const CONFIRMATIONS_MAX: u32 = 12;

const BLOCK: ItemKind = ItemKind::new(
    "block",
    "blocks",
    "A block, by the node that found it. Nodes show the last ones of their chain. An outline: nobody else knows it.",
);

fn item(block: &Block) -> Item {
    Item::new(block.id.miner, Tone::Series(u8::try_from(block.id.miner.0).unwrap_or(0)))
}

impl Observe for Chain {
    const TUNING: Tuning = params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = &[Invariant {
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
    const FACTS: &'static [Fact<Self>] = FACTS;
    const ASSUMPTIONS: &'static [Assumption] = promises::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = promises::LIVENESS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, |_, _| Work::Ongoing));
    const ITEMS: &'static [ItemKind] = &[BLOCK];

    fn observe(forks: &mut Forks, seen: &Transition<'_, Self>) {
        forks.observe(seen);
    }
    fn holds(cluster: &Cluster<'_, Self>, node: NodeId) -> Vec<Items> {
        let Some(disk) = cluster.disk(node) else { return Vec::new() };
        let tip = mined_on(disk);
        let last = branch(disk, tip, tip.height.saturating_sub(SHOWN));
        let is_secret = |block: &Block| {
            let others = cluster.ids().filter(|other| *other != node);
            !others
                .filter_map(|other| cluster.disk(other))
                .any(|one| one.blocks.contains_key(&block.id))
        };
        vec![Items::new(&BLOCK, last, |block| item(&block).settled_if(!is_secret(&block)))]
    }
    fn carries(message: &Message) -> Vec<Items> {
        match message {
            Message::Blocks(blocks) => vec![Items::new(&BLOCK, blocks, item)],
            Message::GetBlocks => Vec::new(),
        }
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[Actor::numbered("miner", Figure::Miner)];
        Cast::new(CAST)
    }
    fn role(disk: &Stable, (): &()) -> Role {
        match disk.attack.state {
            State::Racing { .. } => Role { tone: Tone::Bad, ..Role::candidate("attacks", "X") },
            State::Withholding { .. } => {
                Role { tone: Tone::Bad, ..Role::candidate("hides blocks", "H") }
            }
            State::Preparing => Role::member("mining", "M", Tone::Follower),
        }
    }
    fn epoch(disk: &Stable, (): &()) -> Option<(&'static str, u64)> {
        Some(("height", disk.tip.height.into()))
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(node) else { return NodeView::default() };
        let share = params::share(cluster.params(), cluster.nodes(), node);
        let undone = cluster.world().ghost::<Self>().map_or(0, |forks| forks.undone(node));
        let view = NodeView::new(format!("block {}", disk.tip.height))
            .disk("tip", words(&disk.tip), "The last block of the longest chain that it knows.")
            .disk("found", disk.found, "Blocks that it has found.")
            .disk("undone", undone, "Blocks that it gave up for a longer chain.")
            .disk("share", percent(share), "Its share of the work.");
        let view = match disk.attack.state {
            State::Racing { tip, .. } | State::Withholding { tip, .. } => view.disk(
                "secret",
                words(&tip),
                "The last block of the chain that it keeps to itself.",
            ),
            State::Preparing => view,
        };
        view.countdown(Mining)
    }
    fn staging(_: u16, _: &Params) -> Staging {
        Staging::default().board(Board::Below(96)).has_knobs(true)
    }
    fn scene(cluster: &Cluster<'_, Self>, _: &Self::Ghost, trace: &Trace, _: u64) -> Scene {
        super::scene::scene(cluster, trace)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, _: &Forks, _: &Trace) -> Vec<Exhibit> {
        vec![
            Exhibit::Tree(tree(cluster)),
            Exhibit::Series(reversals(cluster)),
            counts(cluster).into(),
        ]
    }
}

fn words(block: &Block) -> String {
    if block.height == 0 {
        return "the first block".to_owned();
    }
    format!("block {} of node {}", block.height, block.id.miner)
}

/// Attacks that are over, and how many of them succeeded, of a node.
fn sums(disk: &Stable) -> (u32, u32) {
    let results = disk.attack.results.values();
    results.fold((0, 0), |(all, won), (over, success)| (all + over, won + success))
}

const FACTS: &[Fact<Chain>] = &[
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

/// In this step an attack ended, with this many successes.
fn over(seen: &Seen<'_>, wanted: fn(u32) -> bool) -> Option<Bindings> {
    let Acted { node, before, after } = seen.acted()?;
    let ((was, had_won), (is, has_won)) = (sums(&before.stable), sums(&after.stable));
    (is > was && wanted(has_won - had_won)).then(|| Bindings::node(node))
}

/// The last blocks that anybody knows, secret ones included.
fn tree(cluster: &Cluster<'_, Chain>) -> Tree {
    let disks = || cluster.ids().filter_map(|node| cluster.disk(node));
    let best = disks().map(|disk| disk.tip).max_by_key(|tip| tip.height).unwrap_or_default();
    let lowest = best.height.saturating_sub(HEIGHTS);
    let mut blocks: Vec<Block> = Vec::new();
    for block in disks().flat_map(|disk| disk.blocks.values()).filter(|one| one.height >= lowest) {
        let key = |block: &Block| (block.height, block.id);
        let place = blocks.partition_point(|other| key(other) < key(block));
        if blocks.get(place) != Some(block) {
            blocks.insert(place, *block);
        }
    }
    // What leads to the best block.
    let mut chain: Vec<BlockId> = vec![best.id];
    for block in blocks.iter().rev() {
        if chain.last() == Some(&block.id) {
            chain.push(block.parent);
        }
    }
    let is_known = |id: &BlockId| disks().filter(|disk| disk.blocks.contains_key(id)).count() > 1;
    let place = |id: &BlockId| blocks.iter().position(|block| block.id == *id);
    let node = |block: &Block| {
        let (tone, place_in_chain) = match (chain.contains(&block.id), is_known(&block.id)) {
            (true, _) => (Tone::Leader, "On the longest chain."),
            (false, true) => (Tone::Neutral, "Not on the longest chain."),
            (false, false) => (Tone::Bad, "Only the node that found it knows it."),
        };
        let parent = place(&block.parent).filter(|_| block.height > lowest);
        let parent = parent.and_then(|parent| u32::try_from(parent).ok());
        TreeNode {
            depth: block.height - lowest,
            label: block.height.to_string(),
            sign: block.id.miner.to_string(),
            tone,
            details: match block.height {
                0 => "The very first block.".to_owned(),
                _ => format!("Block found by node {}. {place_in_chain}", block.id.miner),
            },
            edges: parent
                .into_iter()
                .map(|from| TreeEdge { from, label: String::new(), step: None })
                .collect(),
        }
    };
    let nodes = blocks.iter().map(node).collect();
    let earlier = (lowest > 0).then(|| format!("The {lowest} blocks before these are left out."));
    Tree {
        title: "Blocks",
        caption: "Each block builds on the one to its left. In the colored field: the node that found it. Yellow: the longest chain. Red: a secret block.",
        nodes,
        current: place(&best.id).and_then(|place| u32::try_from(place).ok()),
        left_out: earlier.into_iter().collect(),
    }
}

/// How often a payment is reversed, by confirmations: measured, and by two formulas.
fn reversals(cluster: &Cluster<'_, Chain>) -> Series {
    let params = cluster.params();
    let percent_now = params::share_percent(params);
    let share = f64::from(percent_now) / 100.0;
    let curve = |label: &str, tone: Tone, formula: fn(f64, u32) -> f64| Curve {
        label: label.to_owned(),
        drawn: Drawn::Theory,
        tone,
        points: (1..=CONFIRMATIONS_MAX)
            .map(|z| Point::new(f64::from(z), 100.0 * formula(share, z)))
            .collect(),
    };
    let mut measured = Vec::new();
    let mut attacks = 0_u32;
    for disk in cluster.ids().filter_map(|node| cluster.disk(node)) {
        for ((of, z), (over, won)) in &disk.attack.results {
            if *of == percent_now && *over > 0 {
                let (low, high) = wilson((*won).into(), (*over).into());
                let y = 100.0 * f64::from(*won) / f64::from(*over);
                let band = Some((100.0 * low, 100.0 * high));
                measured.push(Point { x: f64::from(*z), y, band });
                attacks += *over;
            }
        }
    }
    Series {
        title: "Reversed payments",
        caption: "How often a payment is reversed, by how many confirmations the merchant waits for. Nakamoto's formula is an approximation.",
        says: format!("{} attacks with {percent_now}% of the work.", number(f64::from(attacks))),
        across: Scale {
            label: "confirmations",
            least: Some((1.0, f64::from(CONFIRMATIONS_MAX))),
            ..Scale::default()
        },
        upwards: Scale { label: "reversed", unit: "%", log: true, least: Some((1.0, 100.0)) },
        curves: vec![
            curve("exact", Tone::Series(0), theory::reversal),
            curve("Nakamoto 2008", Tone::Series(1), theory::nakamoto),
            Curve {
                label: "measured".to_owned(),
                drawn: Drawn::Points,
                tone: Tone::Series(0),
                points: measured,
            },
        ],
        guides: vec![Guide {
            label: "now".to_owned(),
            at: f64::from(params.count(CONFIRMATIONS)),
            kind: GuideKind::Now,
        }],
    }
}

/// The run in numbers.
fn counts(cluster: &Cluster<'_, Chain>) -> Ledger {
    let params = cluster.params();
    let disks = || cluster.ids().filter_map(|node| cluster.disk(node));
    let found: u32 = disks().map(|disk| disk.found).sum();

    let (attacks, won) = disks().map(sums).fold((0, 0), |(a, b), (c, d)| (a + c, b + d));
    let share = f64::from(params::share_percent(params)) / 100.0;
    let confirmations = params.count(CONFIRMATIONS);
    let interval_s = params.us(INTERVAL) as f64 / 1e6;
    let best = disks().map(|disk| disk.tip).max_by_key(|tip| tip.height).unwrap_or_default();
    let earned = f64::from(best.of_last) / f64::from(best.height.max(1));
    let measured =
        if attacks == 0 { "none".to_owned() } else { percent(f64::from(won) / f64::from(attacks)) };
    let row = |label: &str, note: &str, text: String| {
        LedgerRow::new(label).note(note).cell(Cell::new(text))
    };
    Ledger::new("Counts", "The run in numbers, and what the formulas predict for it.")
        .columns(["so far"])
        .rows([
            row("blocks found", "by all miners", number(found.into())),
            row("longest chain", "blocks", number(best.height.into())),
            row(
                "stale blocks",
                "found, and not on the longest chain",
                number(found.saturating_sub(best.height).into()),
            ),
            row("attacks", "that are over", number(attacks.into())),
            row("measured", "of all payments were reversed", measured),
            row(
                "exact",
                "of all payments are reversed",
                percent(theory::reversal(share, confirmations)),
            ),
            row(
                "Nakamoto",
                "the same by the paper",
                percent(theory::nakamoto(share, confirmations)),
            ),
            row("last node's blocks", "of the longest chain", percent(earned)),
            row(
                "if it hides them",
                "what the last node would get in the long run",
                percent(theory::selfish_revenue(share, 0.0)),
            ),
            row(
                "forks",
                "of all blocks, if it takes a second to tell everybody",
                percent(theory::forks(1.0, interval_s)),
            ),
        ])
}
