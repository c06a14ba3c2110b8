//! How a run is exported as a history.

use super::Epidemic;
use crate::run_history::{Clients, Object};
use engine::sim::{NodeId, World};
use judge::Value;

pub const CLIENTS: Clients = Clients {
    final_read: Some(final_read),
    ..Clients::new(
        Object::Directory,
        "The clients' writes, with a final read at each node. A deletion writes nil.",
    )
};

fn final_read(world: &World, node: NodeId, key: &str) -> Option<Value> {
    let kept = world.parts::<Epidemic>(node)?.stable.database.get(&key.chars().next()?);
    Some(
        kept.and_then(|kept| kept.entry.value).map_or(Value::Nil, |value| Value::Int(value.into())),
    )
}
