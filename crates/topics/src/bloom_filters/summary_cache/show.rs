//! What the caches show: the invariant, facts, node views, a summary, how questions ended.

use super::params::ASKED;
use super::seen::{ENDS, Ended, Seen};
use super::{ASKED_BY_DIGEST, Cache, Message, ORIGIN, SummaryCache, Timer, Volatile, free_play};
use crate::common::absence::absent;
use crate::common::text::percent_of;
use crate::common::timing::TIMEOUT_TOO_SHORT;
use engine::sim::free_play::{FreePlay, Work};
use engine::sim::scene::{Board, Scene, Staging};
use engine::sim::{
    Actor, Bindings, Broken, Cast, Cell, Cells, Cluster, Exhibit, Fact, Figure, Invariant, Item,
    ItemKind, Items, Ledger, LedgerRow, Liveness, NodeId, NodeView, Observe, Params, Probe, Role,
    Status, Tone, Trace, Transition, Tuning,
};

/// With fewer questions their share says little.
const QUESTIONS_MIN: u32 = 100;

const HELD: ItemKind = ItemKind::new(
    "object",
    "objects",
    "An object in the cache, by its last digits. The most recently used one is last.",
);

fn item(object: &u64) -> Item {
    Item::new(object, Tone::Follower)
}

impl Observe for SummaryCache {
    const INVARIANTS: &'static [Invariant<Self>] = &[Invariant {
        name: "summary-covers-cache",
        sentence: "A summary never denies an object that its cache holds.",
        check: |cluster, _| match caches(cluster)
            .find_map(|(node, cache)| Some((node, denied(cache)?)))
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
    const LIVENESS: &'static [Liveness] = &[Liveness::new(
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
            .map(|_| "a cache can't reach the origin")
    })
    .in_vain_when(&[], &[], |world, tries| {
        let is_asked = caches(&world.cluster()).any(|(_, cache)| !cache.open.is_empty());
        (is_asked && super::TIMEOUT_US <= tries.fastest_trip_us).then_some(TIMEOUT_TOO_SHORT)
    })];
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, |_, _| Work::Ongoing));
    const TUNING: Tuning = super::params::TUNING;
    const FACTS: &'static [Fact<Self>] = &[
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

    const ITEMS: &'static [ItemKind] = &[HELD];
    fn holds(cluster: &Cluster<'_, Self>, id: NodeId) -> Vec<Items> {
        let Some(Volatile::Cache(cache)) = cluster.memory(id) else { return Vec::new() };
        vec![Items::last(&HELD, cache.objects.iter(), item)]
    }
    fn carries(message: &Message) -> Vec<Items> {
        match message {
            Message::Hit(_, object) | Message::Object(_, object) => {
                vec![Items::new(&HELD, [object], item)]
            }
            _ => Vec::new(),
        }
    }
    fn observe(ghost: &mut Seen, seen: &Transition<'_, Self>) {
        ghost.observe(seen);
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] =
            &[Actor::the("origin", Figure::Database), Actor::numbered("cache", Figure::Server)];
        Cast::new(CAST)
    }
    fn role((): &(), node: &Volatile) -> Role {
        match node {
            Volatile::Origin => Role::member("far away", "O", Tone::Neutral),
            Volatile::Cache(_) => Role::member("ready", "C", Tone::Follower),
        }
    }
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        if id == ORIGIN {
            return NodeView::new("all objects");
        }
        let Some(Volatile::Cache(cache)) = cluster.memory(id) else { return NodeView::default() };
        let objects: Vec<String> = cache.objects.iter().map(u64::to_string).collect();
        let shown = if objects.is_empty() { "none".to_owned() } else { objects.join(" ") };
        NodeView::new(format!("{} objects", objects.len()))
            .memory("objects", shown, "What it holds, the most recently used last.")
            .memory("requests", cache.requests.0, "Requests of its users.")
            .memory("found here", cache.requests.1, "Those that it could serve itself.")
            .memory(
                "under way",
                cache.open.len(),
                "Requests that are waiting for another cache or the origin.",
            )
            .memory("digests known", cache.digests.len(), "Other caches whose digest it has.")
            .memory(
                "digests sent",
                cache.digests_sent,
                "How often it told the others what it holds.",
            )
            .countdown(Timer::Digest)
    }
    fn staging(_: u16, _: &Params) -> Staging {
        Staging::default().board(Board::Below(100))
    }
    fn scene(cluster: &Cluster<'_, Self>, ghost: &Seen, _: &Trace, _: u64) -> Scene {
        super::scene::scene(cluster, ghost)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, ghost: &Seen, _: &Trace) -> Vec<Exhibit> {
        let summary = caches(cluster).next().map(|(id, cache)| summary(id, cache));
        let questions = questions(cluster, ghost).into();
        std::iter::once(questions).chain(summary.map(Exhibit::Cells)).collect()
    }
}

fn ended(ghost: &Seen, way: Ended) -> Option<Bindings> {
    let (_, node, other, object) = ghost.last.filter(|(ended, ..)| *ended == way)?;
    let about = Bindings::nodes([node, other]).with("node", node).with("other", other);
    Some(about.with("object", object))
}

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

fn questions(cluster: &Cluster<'_, SummaryCache>, ghost: &Seen) -> Ledger {
    let requests: u32 = caches(cluster).map(|(_, cache)| cache.requests.0).sum();
    let own: u32 = caches(cluster).map(|(_, cache)| cache.requests.1).sum();
    let row = |label: &str, count: u32, tone, note: &str| {
        let share = match requests {
            0 => "none".to_owned(),
            _ => percent_of(count, requests),
        };
        LedgerRow::new(label)
            .note(note)
            .cell(Cell::new(count).tone(tone).hint("how often"))
            .cell(Cell::new(share).tone(tone).hint("of all requests"))
    };
    let ends = ENDS.map(|way| {
        let (label, tone, note) = match way {
            Ended::RemoteHit => ("another cache had it", Tone::Good, "the digest was right"),
            Ended::StaleHit => {
                ("asked for nothing, stale", Tone::Bad, "it had the object when it made the digest")
            }
            Ended::FalseHit => {
                ("asked for nothing, false", Tone::Bad, "other objects set the same bits")
            }
            Ended::MissedChance => {
                ("fetched, but a cache had it", Tone::Pending, "no digest said so yet")
            }
            Ended::Fetched => ("fetched, no cache had it", Tone::Neutral, ""),
        };
        row(label, ghost.count(&[way]), tone, note)
    });
    Ledger::new(
        "Questions",
        "How users' requests went. A wasted query costs two messages and a round trip.",
    )
    .columns(["count", "of requests"])
    .rows([
        row("requests", requests, Tone::Neutral, "of the users of caches that are up"),
        row("found at once", own, Tone::Good, ""),
    ])
    .rows(ends)
}

fn summary(id: NodeId, cache: &Cache) -> Cells {
    let counters = cache.summary.cells.len();
    let probes = |object: &u64| {
        let probe = |(index, cell): (u32, u32)| Probe {
            cell,
            label: format!("h{index}"),
            tone: Tone::Good,
            says: format!("h{index} of object {object}"),
        };
        (1..).zip(cache.summary.cells_of(*object)).map(probe).collect()
    };
    let used = cache.summary.cells.filled(0, counters);
    Cells {
        title: "A summary",
        caption: "The counters of the first cache that is up. Its digest has one bit per counter: whether it is above 0.",
        says: format!(
            "Node {id} holds {} objects; {used} of {counters} counters are in use.",
            cache.objects.len()
        ),
        unit: "counter",
        group: None,
        values: cache.summary.cells.clone(),
        probes: cache.objects.last().map(probes).unwrap_or_default(),
    }
}
