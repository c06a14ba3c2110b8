//! Facts about Chandra and Toueg's protocol.

use crate::common::quorum::majority;
use crate::flp_impossibility::chandra_toueg::rules::coordinator;
use crate::flp_impossibility::chandra_toueg::{
    Body, ChandraToueg, Detector, Message, Phase, Stable,
};
use crate::flp_impossibility::consensus::decisions;
use crate::flp_impossibility::spec;
use engine::sim::{Bindings, Fact, NodeId, Observation, Status};

type Seen<'a> = Observation<'a, ChandraToueg>;

pub const FACTS: &[Fact<ChandraToueg>] = &[
    spec::first_decided(),
    spec::decided_0(),
    spec::decided_1(),
    spec::all_decided(),
    spec::disagreed(),
    Fact::milestone(
        "coordinator-crashed",
        "Node {node}, which coordinated round {round}, has crashed.",
        |seen| {
            let node = seen.crashed()?;
            let stable = seen.disk(node)?;
            coordinates(stable, node, seen.nodes())
                .then(|| Bindings::nodes([node]).with("round", stable.round))
        },
    ),
    Fact::milestone(
        "locked",
        "A majority has adopted {value} in round {round}: later coordinators must propose it.",
        locked,
    ),
    Fact::milestone(
        "suspected-in-error",
        "Node {node} suspects node {other}, which has not crashed.",
        |seen| suspected(seen, false),
    ),
    Fact::milestone("suspected", "Node {node} suspects node {other}, which has crashed.", |seen| {
        suspected(seen, true)
    }),
    Fact::detail(
        "trusted-again",
        "Node {node} hears from node {other}, and trusts it again.",
        |seen| {
            let (node, before, after) = detectors(seen)?;
            let other = before.suspected().find(|other| !after.suspects(*other))?;
            Some(Bindings::nodes([node, other]).with("other", other))
        },
    ),
    Fact::holds_for(
        1,
        "held-up",
        "Node {node} suspects its coordinator but waits for it anyway.",
        |stable: &Stable, detector: &Detector| {
            let nodes = u16::try_from(detector.opinions.len()).unwrap_or(u16::MAX);
            stable.decided.is_none()
                && stable.phase == Phase::Proposal
                && detector.suspects(coordinator(stable.round, nodes))
        },
    ),
    Fact::detail(
        "coordinator-proposed",
        "Node {node} coordinates round {round} and proposes {value}.",
        |seen| {
            let (node, old, new) = change(seen)?;
            let was_asking = coordinates(old, node, seen.nodes()) && old.phase == Phase::Estimates;
            (was_asking && new.phase != old.phase).then(|| {
                Bindings::nodes([node]).with("round", old.round).with("value", new.estimate)
            })
        },
    ),
    Fact::detail("estimate-adopted", "Node {node} adopts {value} in round {round}.", |seen| {
        let (node, old, new) = change(seen)?;
        (new.ts > old.ts)
            .then(|| Bindings::nodes([node]).with("value", new.estimate).with("round", new.ts))
    }),
    Fact::detail(
        "refused",
        "Node {node} suspects node {other} and refuses its round {round}.",
        |seen| {
            let (id, round) = seen.sent().find_map(|(id, message)| match message {
                Message::Round { round, body: Body::Nack } => Some((id, *round)),
                _ => None,
            })?;
            Some(Bindings::nodes([id.from, id.to]).with("other", id.to).with("round", round))
        },
    ),
    Fact::milestone(
        "round-failed",
        "Round {round} has failed: node {node} got refusals among its replies.",
        |seen| {
            let (node, old, new) = change(seen)?;
            let has_failed = coordinates(old, node, seen.nodes())
                && old.phase == Phase::Replies
                && new.round > old.round
                && new.decided.is_none();
            has_failed.then(|| Bindings::nodes([node]).with("round", old.round))
        },
    ),
    spec::undecided_in::<3, _>("round-3"),
    spec::undecided_in::<5, _>("round-5"),
    spec::undecided_in::<10, _>("round-10"),
    Fact::detail("decided-after", "All nodes that are up have decided, after {ms} ms.", |seen| {
        let (_, old, new) = change(seen)?;
        let is_last = old.decided.is_none()
            && new.decided.is_some()
            && seen.up().all(|(_, disk, _)| disk.decided.is_some());
        is_last.then(|| Bindings::default().with("ms", seen.world().now_us().div_ceil(1_000)))
    }),
];

fn change<'a>(seen: &Seen<'a>) -> Option<(NodeId, &'a Stable, &'a Stable)> {
    seen.acted().map(|acted| (acted.node, &acted.before.stable, &acted.after.stable))
}

fn detectors<'a>(seen: &Seen<'a>) -> Option<(NodeId, &'a Detector, &'a Detector)> {
    let acted = seen.acted()?;
    Some((acted.node, acted.before.volatile.as_ref()?, acted.after.volatile.as_ref()?))
}

fn coordinates(stable: &Stable, node: NodeId, nodes: u16) -> bool {
    stable.round > 0 && stable.decided.is_none() && coordinator(stable.round, nodes) == node
}

fn locked(seen: &Seen<'_>) -> Option<Bindings> {
    let (_, old, new) = change(seen)?;
    let adopters: Vec<NodeId> =
        seen.ids().filter(|id| seen.disk(*id).is_some_and(|node| node.ts == new.ts)).collect();
    let is_new = new.ts > old.ts
        && adopters.len() == usize::from(majority(seen.nodes()))
        && decisions(seen).next().is_none();
    is_new.then(|| Bindings::nodes(adopters).with("value", new.estimate).with("round", new.ts))
}

fn suspected(seen: &Seen<'_>, is_down: bool) -> Option<Bindings> {
    let (node, before, after) = detectors(seen)?;
    let other = after.suspected().find(|other| !before.suspects(*other))?;
    ((seen.status(other) == Status::Down) == is_down)
        .then(|| Bindings::nodes([node, other]).with("other", other))
}
