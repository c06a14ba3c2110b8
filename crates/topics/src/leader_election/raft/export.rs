//! How a run is exported as a history.

use super::Raft;
use super::log::Op;
use crate::run_history::{Clients, KEY, Object, Recorder};
use engine::sim::{NodeId, World};
use judge::{Action, Value};

pub const CLIENTS: Clients = Clients {
    on_start: Some(on_start),
    ..Clients::new(Object::Register, "The clients' reads and writes.")
};

/// An entry that is in a log from the start is a write with an unknown outcome.
fn on_start(world: &World, node: NodeId, recorder: &mut Recorder) -> Option<()> {
    let log = |node| Some(&world.parts::<Raft>(node)?.stable.log);
    for (index, entry) in log(node)?.entries() {
        let mut earlier = (0..node.0).map(NodeId).filter_map(log);
        if let Op::Write(value) = entry.op
            && !earlier.any(|log| log.holds(index, entry.term))
        {
            recorder.call((0, 0), KEY, Action::Write(Value::Int(value.into())));
        }
    }
    Some(())
}
