//! How a run is exported as a history.

use super::Mutex;
use crate::run_history::{Change, Clients, KEY, Object, Recorder};
use judge::{Action, DataType, Value};

pub const CLIENTS: Clients = Clients {
    on_event: Some(on_event),
    ..Clients::new(
        Object::Replayed(DataType::Mutex, None),
        "Each request for the resource and each release, as operations on a mutex.",
    )
};

fn on_event(change: &Change<'_>, recorder: &mut Recorder) -> Option<()> {
    let (before, after) = change.parts::<Mutex>()?;
    let (before, after, id) = (&before.stable, &after.stable, (change.node.0.into(), 0));
    if before.is_inside && before.request(change.node) != after.request(change.node) {
        recorder.call(id, KEY, Action::Release);
        recorder.complete(id, Value::Nil);
    }
    let is_new = before.request(change.node) != Some(after.request(change.node)?);
    if is_new {
        recorder.call(id, KEY, Action::Acquire);
    }
    if after.is_inside && (is_new || !before.is_inside) {
        recorder.complete(id, Value::Nil);
    }
    Some(())
}
