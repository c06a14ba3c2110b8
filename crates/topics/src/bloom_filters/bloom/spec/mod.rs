//! What the filters promise: invariants and liveness.

pub mod facts;
pub mod seen;

use super::state::{Store, Volatile};
use super::{Bloom, CLIENT};
use crate::common::absence::absent;
use engine::sim::{Cluster, Invariant, Liveness, NodeId};

pub const INVARIANTS: &[Invariant<Bloom>] = &[Invariant {
    name: "no-false-negative",
    sentence: "A filter never says \u{201c}no\u{201d} to a key that is on disk.",
    check: |_, ghost| ghost.check(),
}];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "batches-confirmed",
    "Every store confirms the client's batch of keys.",
    |_, _| 1_000_000,
    |world| match world.cluster::<Bloom>().memory(CLIENT) {
        Some(Volatile::Client(client)) => client.waiting.is_empty(),
        _ => true,
    },
)
.behind_when(|world| {
    absent(world, CLIENT, (0..world.nodes()).map(NodeId))
        .map(|_| "the client has lost touch with a filter")
})];

pub fn store<'a>(cluster: &Cluster<'a, Bloom>, id: NodeId) -> Option<&'a Store> {
    match cluster.memory(id)? {
        Volatile::Store(store) => Some(store),
        Volatile::Client(_) => None,
    }
}

/// The stores that are up, with how many keys are on disk.
pub fn stores<'a>(cluster: &Cluster<'a, Bloom>) -> impl Iterator<Item = (NodeId, &'a Store, u64)> {
    let cluster = *cluster;
    cluster.ids().filter_map(move |id| Some((id, store(&cluster, id)?, cluster.disk(id)?.len())))
}

pub fn percent_in_use(store: &Store) -> u64 {
    let cells = store.filter.cells();
    let all = u64::from(cells.len().max(1));
    (u64::from(cells.filled(0, cells.len())) * 100 + all / 2) / all
}
