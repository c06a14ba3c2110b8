//! The register as a store: any replica takes requests, and a write is named by its value.

use crate::cap_theorem::ReplicatedRegister;
use engine::sim::World;
use engine::sim::customers::{Keeping, Store, Use};

pub const STORE: Store = Store {
    servers: |nodes| nodes,
    instead: |_, _, _| None,
    uses: |_, _, call| Use { key: 0, writes: call.number(0).and_then(name) },
    seen: |_, _, value| name(value),
    keeping: Keeping::Latest { any_copy },
    facts: &[],
    replaced: &["clients_ms", "without_clients"],
    simplifications: "The store holds one value. A replica gives up on a request after “Client timeout”, without a word.",
};

/// The name of the write of a value. Nobody writes 0, which is there at the start.
pub fn name(value: i64) -> Option<u64> {
    (value != 0).then_some(value.unsigned_abs())
}

fn any_copy(world: &World, passes: &dyn Fn(u64) -> bool) -> bool {
    let cluster = world.cluster::<ReplicatedRegister>();
    let passes = |value: i64| name(value).is_some_and(passes);
    let mut on_disk =
        cluster.ids().filter_map(|node| cluster.disk(node)).flat_map(|disk| &disk.copy.values);
    on_disk.any(|register| passes(register.value))
        || cluster.messages().any(|(_, message)| message.brings(passes))
}
