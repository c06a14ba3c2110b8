//! How a run is exported as a history.

use super::Timestamps;
use crate::run_history::{Clients, Object};
use engine::sim::{NodeId, World};
use judge::Value;

pub const CLIENTS: Clients = Clients {
    final_read: Some(final_read),
    ..Clients::new(Object::Register, "The clients' writes, with a final read at each node.")
};

fn final_read(world: &World, node: NodeId, _: &str) -> Option<Value> {
    let latest = world.parts::<Timestamps>(node)?.stable.latest;
    Some(latest.map_or(Value::Nil, |write| Value::Int(write.value.into())))
}
