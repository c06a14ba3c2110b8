//! What the store promises: invariants, liveness, assumptions, and facts.

pub mod writes;

use super::params::{NO_FALSE_SIBLING, NO_LOST_WRITE, WRITES, server_of};
use super::versions::Version;
use super::{SERVERS, Store, is_server, values};
use crate::common::absence::absent;
use crate::common::reach::running;
use engine::sim::{Acted, Assumption, Bindings, Fact, Invariant, Liveness, NodeId, Observation};

pub type Seen<'a> = Observation<'a, Store>;

/// As many versions as nobody wants to choose from.
const MANY: usize = 8;

pub const INVARIANTS: &[Invariant<Store>] = &[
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

pub const ASSUMPTIONS: &[Assumption] =
    &[Assumption::durable_disks("Riak: a server that forgets its counter needs a new ID")];

pub const LIVENESS: &[Liveness] = &[Liveness::answers(|_, _| 1_000_000).behind_when(|world| {
    running(world, SERVERS..world.nodes())
        .any(|client| absent(world, client, [server_of(client, world.params())]).is_some())
        .then_some("a client has lost touch with its server")
})];

pub const FACTS: &[Fact<Store>] = &[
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

/// The server whose versions this step changed, and those that it has now.
pub fn taken_in<'a>(seen: &Seen<'a>) -> Option<(NodeId, &'a [Version])> {
    let Acted { node, before, after } = seen.acted()?;
    let is_new = before.stable.siblings != after.stable.siblings && is_server(node);
    is_new.then_some((node, after.stable.siblings.versions.as_slice()))
}

fn about(node: NodeId, versions: &[Version]) -> Bindings {
    Bindings::node(node).with("count", versions.len()).with("values", values(versions))
}
