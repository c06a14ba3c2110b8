//! How a run is exported as a history.

use super::Replicas;
use super::params::Way;
use crate::run_history::{Clients, Object, string_set};
use engine::sim::{NodeId, World};
use judge::Value;

pub const CLIENTS: Clients = Clients {
    final_read: Some(final_read),
    ..Clients::new(
        Object::Crdts,
        "The updates of the PN-Counter, the OR-Set, or the LWW-Register, whichever was updated last, with a final read at each replica. Checkers have no data model for the text.",
    )
};

fn final_read(world: &World, node: NodeId, key: &str) -> Option<Value> {
    let replicas = &world.parts::<Replicas>(node)?.stable;
    let data = &replicas.get(Way::shown(world.params()).index())?.data.small;
    Some(match (key, data.lww_register.value()) {
        ("counter", _) => Value::Int(data.pn_counter.value()),
        ("set", _) => string_set(data.or_set.value().into_iter()),
        (_, "") => Value::Nil,
        (_, value) => Value::Text(value.to_owned()),
    })
}
