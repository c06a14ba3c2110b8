//! What the detectors show: roles, opinions of each other, classes, and suspicions on the stage.

use super::classes::{Suspects, Wronged, accusers, is_alive, suspects, watchers};
use crate::common::roles;
use crate::common::scene::recent;
use crate::common::text::several;
use engine::sim::scene::Headline;
use engine::sim::{
    Cell, Choice, Cluster, Intervals, Ledger, LedgerRow, NodeId, Role, Tone, Trace, list,
};

/// The color of a suspicion.
pub const DOUBT: Tone = Tone::Candidate;

/// Who is suspected, and whether rightly. `is_wronged` says whether it would be a mistake to suspect a node.
pub fn headline<P: Suspects>(
    cluster: &Cluster<'_, P>,
    trace: &Trace,
    is_wronged: &dyn Fn(NodeId) -> bool,
) -> Headline {
    let is_suspected =
        |node: &NodeId| watchers(cluster).any(|watcher| suspects(cluster, watcher, *node));
    let suspected = Vec::from_iter(cluster.ids().filter(is_suspected));
    match Vec::from_iter(suspected.iter().filter(|node| is_wronged(**node)))[..] {
        [] => {}
        [one] => return Headline::harm(format!("A false positive: node {one} is alive")),
        ref all => {
            return Headline::harm(format!("False positives: {} suspects are alive", all.len()));
        }
    }

    // In the first instant, nodes are down because they have yet to start.
    let down = Vec::from_iter(
        cluster.ids().filter(|node| !is_alive(cluster, *node) && cluster.world().now_us() > 0),
    );
    let has_noticed = |watcher: &NodeId| down.iter().all(|node| suspects(cluster, *watcher, *node));
    let noticed = format!(
        "noticed by {} of {}",
        watchers(cluster).filter(has_noticed).count(),
        watchers(cluster).count()
    );
    Headline::calm(match (&down[..], suspected.first()) {
        ([], None) => match just_back(trace, cluster.world().now_us()) {
            Some(node) => format!("Node {node} is back, and nobody suspects it"),
            None => "No running node suspects another".to_owned(),
        },
        ([], Some(node)) => format!("Node {node} is back, and still suspected"),
        ([one], _) => format!("Node {one} is down: {noticed}"),
        (all, _) => format!("{} are down: {noticed}", several(all.len(), "node")),
    })
}

/// The node that has restarted last, if that was lately.
fn just_back(trace: &Trace, now_us: u64) -> Option<NodeId> {
    const LATELY_US: u64 = 3_000_000;
    let mut lately =
        recent(trace).take_while(|event| event.time_us > now_us.saturating_sub(LATELY_US));
    lately.find_map(|event| match event.choice()? {
        Choice::Restart(node) => Some(*node),
        _ => None,
    })
}

/// The role of a node that suspects these.
pub fn role(suspected: &[NodeId]) -> Role {
    let suspects = |label| Role::member("suspects", "S", Tone::Candidate).named(label);
    match suspected {
        [] => Role::member("trusts all", "T", Tone::Follower),
        [one] => suspects(format!("suspects node {one}")),
        [one, other] => suspects(format!("suspects nodes {one}, {other}")),
        [..] => suspects(format!("suspects {} nodes", suspected.len())),
    }
}

/// Lanes of who suspected whom, and when.
pub fn suspicions<P: Suspects>(cluster: &Cluster<'_, P>, trace: &Trace) -> Intervals {
    let caption = "When each node suspected others, as far back as the diagram reaches.";
    roles::intervals(cluster.world(), trace, "Suspicions over time", caption, |role| {
        role.tone == Tone::Bad
    })
}

/// A table of who suspects whom.
pub fn opinions<P: Suspects>(cluster: &Cluster<'_, P>) -> Ledger {
    let row = |node: NodeId| {
        let memory = cluster.memory(node);
        let cell = |other: NodeId| match memory {
            Some(memory) if other != node => {
                let (is_suspected, is_up) = (P::suspects(memory, other), is_alive(cluster, other));
                let (text, verb) =
                    if is_suspected { ("✗", "suspects") } else { ("✓", "trusts") };
                let truth = if is_up { "is up" } else { "is down" };
                let tone = if is_suspected == is_up { Tone::Bad } else { Tone::Good };
                Cell::new(text)
                    .tone(tone)
                    .hint(format!("node {node} {verb} node {other}, which {truth}"))
            }
            _ => Cell::default(),
        };
        let note = if memory.is_some() { "" } else { "down" };
        LedgerRow::new(format!("node {node}")).note(note).cells(cluster.ids().map(cell))
    };
    Ledger::new(
        "Who suspects whom",
        "A row for each node: ✓ for those it trusts, ✗ for those it suspects. Red where it is wrong.",
    )
    .columns(cluster.ids().map(|id| format!("node {id}")))
    .rows(cluster.ids().map(row))
}

/// A table of what the classes demand, and whether this run has kept it so far.
pub fn classes<P: Suspects>(cluster: &Cluster<'_, P>, wronged: &Wronged) -> Ledger {
    let observers = cluster.up().count();
    let (alive, down): (Vec<NodeId>, Vec<NodeId>) =
        cluster.ids().partition(|node| is_alive(cluster, *node));
    let unnoticed = || down.iter().filter(move |node| accusers(cluster, **node) < observers);
    let suspected = || alive.iter().filter(move |node| accusers(cluster, **node) > 0);
    let spared = alive.iter().find(|node| !wronged.contains(*node));
    let kept = |is_kept: bool, otherwise: &str| {
        let (text, tone) = if is_kept { ("yes", Tone::Good) } else { (otherwise, Tone::Bad) };
        Cell::new(text).tone(tone)
    };
    Ledger::new(
        "Completeness and accuracy",
        "What the classes P, S, ◇P, and ◇S demand, and whether it holds in this run. What holds now may still be broken.",
    )
    .columns(["so far"])
    .rows([
        LedgerRow::new("strong completeness")
            .note("all classes: every crashed node is suspected by all")
            .cell(kept(unnoticed().next().is_none(), "not yet").hint(format!(
                "crashed, and not suspected by all: {}",
                list(unnoticed(), "none")
            ))),
        LedgerRow::new("strong accuracy")
            .note("P: nobody is suspected before it crashes")
            .cell(
                kept(wronged.is_empty(), "broken")
                    .hint(format!("suspected while up: {}", list(wronged, "none"))),
            ),
        LedgerRow::new("weak accuracy")
            .note("S: some node that stays up is never suspected")
            .cell(
                kept(spared.is_some(), "broken")
                    .hint(format!("never suspected, for example: {}", list(spared, "none"))),
            ),
        LedgerRow::new("eventual strong accuracy")
            .note("◇P: from some moment on, nobody who is up is suspected")
            .cell(
                kept(suspected().next().is_none(), "not yet")
                    .hint(format!("suspected now, and up: {}", list(suspected(), "none"))),
            ),
        LedgerRow::new("eventual weak accuracy")
            .note("◇S: from some moment on, one of those who are up is not suspected")
            .cell(
                kept(suspected().count() < alive.len(), "not yet")
                    .hint(format!("suspected now, and up: {}", list(suspected(), "none"))),
            ),
    ])
}
