//! How a run is exported as a history.

use super::{SingleLeader, end};
use crate::run_history::{Change, Clients, KEY, Object, Recorder};
use engine::sim::{NodeId, World};
use judge::{Action, Value};

pub const CLIENTS: Clients = Clients {
    on_event: Some(on_event),
    final_read: Some(final_read),
    ..Clients::new(
        Object::LogLength,
        "The log as a counter: a write adds 1, and a read returns the log's length. It ends with a read at the leader.",
    )
};

/// Follows the writes of the leader's other clients, by epoch and position.
fn on_event(change: &Change<'_>, recorder: &mut Recorder) -> Option<()> {
    let (before, after) = change.memory::<SingleLeader>()?;
    let (before, after) = (before.leading()?, after.leading()?);
    if after.streamed > before.streamed {
        let position = end(&change.parts::<SingleLeader>()?.1.stable.history.log);
        recorder.call((after.epoch, position), KEY, Action::Add(Value::Int(1)));
    }
    for position in before.acknowledged..after.acknowledged {
        recorder.complete((after.epoch, position + 1), Value::Nil);
    }
    Some(())
}

fn final_read(world: &World, node: NodeId, _: &str) -> Option<Value> {
    let parts = world.parts::<SingleLeader>(node)?;
    parts.volatile.as_ref()?.leading()?;
    Some(Value::Int(end(&parts.stable.history.log).into()))
}
