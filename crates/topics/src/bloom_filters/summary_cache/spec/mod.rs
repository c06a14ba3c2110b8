//! What the caches promise: invariants, liveness, and facts.

pub mod seen;

use super::params::ASKED;
use super::{ASKED_BY_DIGEST, Cache, ORIGIN, SummaryCache, Volatile};
use crate::common::absence::absent;
use crate::common::reach::can_ask;
use crate::common::timing::TIMEOUT_TOO_SHORT;
use engine::sim::{Bindings, Broken, Cluster, Fact, Invariant, Liveness, NodeId, Status};
use seen::{Ended, Seen};

/// With fewer questions their share says little.
const QUESTIONS_MIN: u32 = 100;

pub const INVARIANTS: &[Invariant<SummaryCache>] = &[Invariant {
    name: "summary-covers-cache",
    sentence: "A summary never denies an object that its cache holds.",
    check: |cluster, _| match caches(cluster).find_map(|(node, cache)| Some((node, denied(cache)?)))
    {
        None => Ok(()),
        Some((node, object)) => Err(Broken {
            nodes: vec![node],
            says: format!(
                "Node {node} holds object {object}, but its summary says that it does not."
            ),
        }),
    },
}];

/// An object that a cache holds, and that its summary denies.
pub(super) fn denied(cache: &Cache) -> Option<u64> {
    cache.objects.iter().copied().find(|object| !cache.summary.covers(*object))
}

pub(super) fn caches<'a>(
    cluster: &Cluster<'a, SummaryCache>,
) -> impl Iterator<Item = (NodeId, &'a Cache)> {
    cluster.up().filter_map(|(id, (), node)| match node {
        Volatile::Cache(cache) => Some((id, cache)),
        Volatile::Origin => None,
    })
}

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "requests-end",
    "A request that has waited for a second gets its object, or is refused.",
    // Timeouts are noticed at the next request, which comes within 3 s.
    |_, _| 8_000_000,
    |world| {
        caches(&world.cluster()).all(|(id, cache)| {
            let oldest = cache.open.first();
            oldest.is_none_or(|open| open.began_us.abs_diff(world.monotonic_us(id)) < 1_000_000)
        })
    },
)
.behind_when(|world| {
    let cluster = world.cluster();
    if caches(&cluster).all(|(node, _)| world.status(node) != Status::Up) {
        return Some("no cache is running");
    }
    let mut waiting = caches(&cluster).filter(|(_, cache)| !cache.open.is_empty());
    waiting
        .find_map(|(node, _)| absent(world, node, [ORIGIN]))
        .map(|_| "a cache has lost touch with the origin")
})
.starved_when(|world| {
    let caches = 1..world.nodes();
    (caches.len() > 1 && !can_ask(world, caches.clone(), &caches, 2))
        .then_some("no two caches can share their objects")
})
.in_vain_when(&[], &[], |world, tries| {
    let is_asked = caches(&world.cluster()).any(|(_, cache)| !cache.open.is_empty());
    (is_asked && super::TIMEOUT_US <= tries.fastest_trip_us).then_some(TIMEOUT_TOO_SHORT)
})];

pub const FACTS: &[Fact<SummaryCache>] = &[
    Fact::detail(
        "remote-hit",
        "Node {node} gets object {object} from node {other}, and spares the origin.",
        |seen| ended(seen.ghost(), Ended::RemoteHit),
    ),
    Fact::milestone(
        "false-hit",
        "Node {node} asks node {other} for object {object} in vain: other objects set its bits.",
        |seen| {
            ended(seen.ghost(), Ended::FalseHit)
                .filter(|_| seen.params().choice(ASKED) == ASKED_BY_DIGEST)
        },
    ),
    Fact::milestone(
        "stale-hit",
        "Node {node} asks node {other} for object {object} in vain: the digest is stale.",
        |seen| {
            ended(seen.ghost(), Ended::StaleHit)
                .filter(|_| seen.params().choice(ASKED) == ASKED_BY_DIGEST)
        },
    ),
    Fact::detail(
        "missed-chance",
        "Node {node} fetches object {object} from the origin, although node {other} has it.",
        |seen| ended(seen.ghost(), Ended::MissedChance),
    ),
    Fact::milestone(
        "mostly-for-nothing",
        "More than half of {questions} queries to other caches were wasted.",
        |seen| {
            let useful = seen.ghost().count(&[Ended::RemoteHit]);
            let useless = seen.ghost().count(&[Ended::StaleHit, Ended::FalseHit]);
            let questions = (useful + useless) / QUESTIONS_MIN * QUESTIONS_MIN;
            (questions > 0 && useless > useful)
                .then(|| Bindings::default().with("questions", questions))
        },
    ),
];

fn ended(ghost: &Seen, way: Ended) -> Option<Bindings> {
    let (_, node, other, object) = ghost.last.filter(|(ended, ..)| *ended == way)?;
    let about = Bindings::nodes([node, other]).with("node", node).with("other", other);
    Some(about.with("object", object))
}
