//! What the store shows: invariants, facts, node views, the versions of each server.

use super::params::{NO_FALSE_SIBLING, NO_LOST_WRITE, WRITES, server_of};
use super::versions::Version;
use super::writes::Writes;
use super::{NextWrite, SERVERS, Stable, Store, Volatile, free_play, is_server};
use crate::common::absence::absent;
use crate::common::reach::running;
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Seats, Staging};
use engine::sim::{
    Acted, Actor, Assumption, Bindings, Cast, Cell, Cluster, EventMark, Exhibit, Fact, Figure,
    Invariant, Layout, Ledger, LedgerRow, Liveness, NodeId, NodeView, Observation, Observe, Params,
    Role, Tone, Trace, Transition, Tuning, list,
};
use std::ops::Range;

type Seen<'a> = Observation<'a, Store>;

pub fn values(versions: &[Version]) -> String {
    list(versions.iter().map(|version| version.value), "none")
}

impl Observe for Store {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = &[
        Invariant {
            name: NO_LOST_WRITE,
            sentence: "A version is dropped only if a client that saw it wrote again.",
            check: |cluster, writes| writes.none_lost(cluster),
        },
        Invariant {
            name: NO_FALSE_SIBLING,
            sentence: "A version is dropped once a client that saw it writes another.",
            check: |cluster, writes| writes.none_false(cluster),
        },
    ];
    const ASSUMPTIONS: &'static [Assumption] =
        &[Assumption::durable_disks("Riak: a server that forgets its counter needs a new ID")];
    const LIVENESS: &'static [Liveness] =
        &[Liveness::answers(|_, _| 1_000_000).behind_when(|world| {
            running(world, SERVERS..world.nodes())
                .any(|client| absent(world, client, [server_of(client, world.params())]).is_some())
                .then_some("a client can't reach its server")
        })];
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));
    const FACTS: &'static [Fact<Self>] = FACTS;

    fn layout(nodes: u16, _: &Params) -> Layout {
        Layout::columns([SERVERS..nodes, 0..SERVERS]).with_talk_among(0..SERVERS)
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[Actor::numbered("server", Figure::Database), Actor::CLIENT];
        Cast::new(CAST).times(0, SERVERS)
    }
    fn clients(nodes: u16) -> Range<u16> {
        SERVERS..nodes
    }
    fn observe(writes: &mut Writes, seen: &Transition<'_, Self>) {
        writes.observe(seen);
    }
    fn role(disk: &Stable, _: &Volatile) -> Role {
        match disk.siblings.versions.len() {
            0 | 1 => Role::member("no conflict", "–", Tone::Follower),
            _ => Role::member("sees a conflict", "∥", Tone::Pending),
        }
    }
    const MARKS: &'static str =
        "Above a server's lane: the versions that it holds. Below it: its version vector.";
    fn mark(seen: &Seen<'_>) -> Option<EventMark> {
        let (node, versions) = taken_in(seen)?;
        Some(EventMark::new(values(versions)).below(&seen.disk(node)?.siblings.context))
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(Stable { siblings, left, .. }) = cluster.disk(node) else {
            return NodeView::default();
        };
        let view = NodeView::new(match siblings.versions.len() {
            0 => "empty".to_owned(),
            1..=FEW => format!("x = {}", values(&siblings.versions)),
            count => format!("{count} versions"),
        });
        if is_server(node) {
            view.disk("versions", values(&siblings.versions), "What stands side by side.").disk(
                "context",
                &siblings.context,
                "How many writes of each server led to these versions.",
            )
        } else {
            view.disk("seen", values(&siblings.versions), "The versions that it saw last.")
                .disk(
                    "context",
                    &siblings.context,
                    "The writes that it has seen. It sends this along.",
                )
                .disk("left", left, "Writes it has yet to make on its own.")
                .points_at(server_of(node, cluster.params()))
                .countdown(NextWrite)
        }
    }
    fn staging(_: u16, _: &Params) -> Staging {
        Staging::default().seats(Seats::Inside(140, 62))
    }

    fn scene(cluster: &Cluster<'_, Self>, ghost: &Self::Ghost, _: &Trace, _: u64) -> Scene {
        super::scene::scene(cluster, ghost)
    }

    fn exhibits(cluster: &Cluster<'_, Self>, _: &Writes, _: &Trace) -> Vec<Exhibit> {
        vec![versions(cluster).into()]
    }
}

const FACTS: &[Fact<Store>] = &[
    Fact::detail("siblings", "Node {node} has {count} versions side by side: {values}.", |seen| {
        let (node, versions) = taken_in(seen)?;
        (versions.len() > 1).then(|| about(node, versions))
    }),
    Fact::milestone("one-version", "Node {node} has one version again: {values}.", |seen| {
        let (node, versions) = taken_in(seen)?;
        let before = &seen.acted()?.before.stable.siblings.versions;
        (versions.len() == 1 && before.len() > 1).then(|| about(node, versions))
    }),
    Fact::milestone("many-siblings", "Node {node} has {count} versions side by side.", |seen| {
        let (node, versions) = taken_in(seen)?;
        let before = &seen.acted()?.before.stable.siblings.versions;
        (versions.len() >= MANY && before.len() < MANY).then(|| about(node, versions))
    }),
    Fact::milestone(
        "all-written",
        "Writing ends after {writes} writes. Versions left at node {node}: {count}.",
        |seen| {
            let is_over = seen.ids().all(|id| seen.disk(id).is_some_and(|disk| disk.left == 0));
            if seen.params().count(WRITES) == 0 || !is_over || seen.messages().next().is_some() {
                return None;
            }
            let server = NodeId(0);
            let count = seen.disk(server)?.siblings.versions.len();
            let about = Bindings::node(server).with("count", count);
            Some(about.with("writes", seen.ghost().count()))
        },
    ),
];

/// As many versions as fit beside a node on the stage.
const FEW: usize = 4;
/// As many versions as nobody wants to choose from.
const MANY: usize = 8;

/// The server whose versions this step changed, and those that it has now.
fn taken_in<'a>(seen: &Seen<'a>) -> Option<(NodeId, &'a [Version])> {
    let Acted { node, before, after } = seen.acted()?;
    let is_new = before.stable.siblings != after.stable.siblings && is_server(node);
    is_new.then_some((node, after.stable.siblings.versions.as_slice()))
}

fn about(node: NodeId, versions: &[Version]) -> Bindings {
    Bindings::node(node).with("count", versions.len()).with("values", values(versions))
}

/// A row for each node: at a server what stands side by side, at a client what it saw last.
fn versions(cluster: &Cluster<'_, Store>) -> Ledger {
    let row = |node: NodeId| {
        let row = LedgerRow::new(cluster.names().full(node));
        let Some(Stable { siblings, .. }) = cluster.disk(node) else { return row };
        let cell = |version: &Version| {
            let hint = format!("write {}", version.dot);
            Cell::new(version.value).corner(version.dot).hint(hint)
        };
        let note = if is_server(node) { "has" } else { "has seen" };
        row.note(format!("{note} {}", siblings.context)).cells(siblings.versions.iter().map(cell))
    };
    Ledger::new(
        "Versions",
        "What each server has, and what each client saw last. In the corner is the dot: 0.3 is the third write that node 0 took in.",
    )
    .rows(cluster.ids().map(row))
}
