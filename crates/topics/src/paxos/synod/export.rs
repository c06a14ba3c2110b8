//! How a run is exported as a history.

use super::{Synod, params};
use crate::run_history::{Clients, KEY, Object, Recorder};
use engine::sim::{NodeId, World};
use judge::{Action, Value};

pub const CLIENTS: Clients = Clients {
    on_start: Some(on_start),
    final_read: Some(final_read),
    ..Clients::new(
        Object::Consensus,
        "Each proposal as a compare-and-set on an empty register, and each value that was learned as a read, with 1 for A, 2 for B, and so on.",
    )
};

fn on_start(world: &World, node: NodeId, recorder: &mut Recorder) -> Option<()> {
    if node.0 < params::proposers(world.params()) {
        let proposal = Action::Cas(Value::Nil, params::own_value(node).into());
        recorder.call((node.0.into(), 0), KEY, proposal);
    }
    Some(())
}

fn final_read(world: &World, node: NodeId, _: &str) -> Option<Value> {
    world.parts::<Synod>(node)?.stable.learned.map(Value::from)
}
