//! How a run is exported as a history.

use super::job::Phase;
use super::protocol::{Lock, Locked, Memory, Message};
use super::storage::StoreMessage;
use crate::run_history::{Change, Clients, KEY, Object, Recorder};
use judge::{Action, DataType, Value};

pub const fn clients<L: Lock>() -> Clients {
    Clients {
        on_event: Some(on_event::<L>),
        final_read: Some(|world, node, _| {
            Some(Value::Int(world.parts::<Locked<L>>(node)?.stable.storage()?.value))
        }),
        ..Clients::new(
            Object::Replayed(DataType::Register, Some(0)),
            "Each write to the storage, as a compare-and-set from the value that its client read to the new sum, plus a final read.",
        )
    }
}

/// A refused write has an unknown outcome, since the storage may have taken an earlier copy of it.
fn on_event<L: Lock>(change: &Change<'_>, recorder: &mut Recorder) -> Option<()> {
    let (Memory::Client(before, _), Memory::Client(job, _)) = change.memory::<Locked<L>>()? else {
        return None;
    };
    let id = (change.node.0.into(), 0);
    match (before.phase, job.phase, change.delivered::<Locked<L>>()) {
        (Phase::Sending, Phase::Writing, _) => {
            let sum = Value::Int(job.value + job.amount);
            recorder.call(id, KEY, Action::Cas(Value::Int(job.value), sum));
        }
        (Phase::Writing, Phase::Idle, Some(Message::Store(StoreMessage::Written { .. }))) => {
            recorder.complete(id, Value::Nil)
        }
        _ => {}
    }
    Some(())
}
