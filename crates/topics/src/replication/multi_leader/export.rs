//! How a run is exported as a history.

use super::MultiLeader;
use crate::run_history::{Clients, Object, string_set};
use engine::sim::{NodeId, World};
use judge::Value;

pub const CLIENTS: Clients = Clients {
    final_read: Some(final_read),
    ..Clients::new(Object::Basket, "The basket as a set, with a final read at each node.")
};

fn final_read(world: &World, node: NodeId, _: &str) -> Option<Value> {
    let items = world.parts::<MultiLeader>(node)?.stable.shown(node, world.params());
    Some(string_set(items.iter().map(String::as_str)))
}
