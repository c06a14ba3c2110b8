//! How a run is exported as a history.

use super::{Leaderless, Message, newer};
use crate::run_history::{Change, Clients, KEY, Object, Recorder};
use judge::{Action, Value};

pub const CLIENTS: Clients = Clients {
    on_event: Some(on_event),
    ..Clients::new(
        Object::LetterRegister,
        "The clients' reads and writes, with 1 for A, 2 for B, and so on.",
    )
};

/// Follows the requests of the node that measures staleness.
fn on_event(change: &Change<'_>, recorder: &mut Recorder) -> Option<()> {
    let (before, after) = change.memory::<Leaderless>()?;
    let client = change.node.0.into();
    let newest = after.requests.last().filter(|request| request.client.is_none());
    if let Some(request) = newest.filter(|_| after.requests.len() > before.requests.len()) {
        let write = request.writes.map(|record| Action::Write(record.value.into()));
        recorder.call((client, request.number), KEY, write.unwrap_or(Action::Read(Value::Nil)));
    }
    let (number, copy) = match *change.delivered::<Leaderless>()? {
        Message::Stored(number) => (number, None),
        Message::Copy(number, copy) => (number, copy),
        _ => return None,
    };
    let [was_open, is_open] = [before, after].map(|memory| {
        memory.requests.iter().find(|request| request.number == number && !request.is_answered)
    });
    if is_open.is_none() {
        let record = was_open?.answers.iter().fold(copy, |best, (_, copy)| newer(best, *copy));
        recorder
            .complete((client, number), record.map_or(Value::Int(0), |record| record.value.into()));
    }
    Some(())
}
