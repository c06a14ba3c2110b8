//! What the clients asked and were told: the judge's verdict on it, and its export.

use crate::raft_store::message::Message;
use crate::raft_store::request::{KEYS, Request};
use crate::raft_store::{CLIENTS, Memory, Store, servers};
use crate::run_history::{Change, Clients, Object, Recorder};
use engine::sim::{Broken, NodeId, Transition};
use judge::{Action, DataType, History, Model, Operation, Outcome, Value, consistency};

pub const EXPORT: Clients = Clients {
    on_event: Some(export),
    ..Clients::new(
        Object::Replayed(DataType::Register, Some(0)),
        "The clients' reads and writes. A request and its retries are one operation.",
    )
};

/// The ghost. In place of times it counts calls and answers.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Calls {
    pub all: Vec<Call>,
    ticks: u32,
    /// Each client's open request after its last step.
    open: [Option<Request>; CLIENTS],
    /// The position of the first read after which the history was no longer linearizable.
    pub stale: Option<usize>,
}

/// A request with all its retries.
#[derive(Clone, Copy, PartialEq, Hash, Debug)]
pub struct Call {
    pub request: Request,
    called: u32,
    pub answer: Option<Answer>,
}

#[derive(Clone, Copy, PartialEq, Hash, Debug)]
pub struct Answer {
    tick: u32,
    pub value: u8,
    pub server: NodeId,
}

/// The request that a step began, or ended with this value, given the client's open request before
/// and after that step.
fn progress(
    before: Option<Request>,
    after: Option<Request>,
    delivered: Option<&Message>,
) -> Option<(Request, Option<u8>)> {
    match (before, after, delivered) {
        (None, Some(request), _) => Some((request, None)),
        (Some(_), None, Some(Message::Answer(request, value))) => Some((*request, Some(*value))),
        _ => None,
    }
}

fn open(memory: &Memory) -> Option<Request> {
    memory.client()?.open.map(|(_, request)| request)
}

fn action(request: Request, read: Option<u8>) -> Action {
    let number = |value: u8| Value::Int(value.into());
    match request.command.writes {
        Some(value) => Action::Write(number(value)),
        None => Action::Read(read.map_or(Value::Nil, number)),
    }
}

fn export(change: &Change<'_>, recorder: &mut Recorder) -> Option<()> {
    let (before, after) = change.memory::<Store>()?;
    let (request, result) = progress(open(before), open(after), change.delivered::<Store>())?;
    let id = (request.client.0.into(), request.serial.into());
    match result {
        None => recorder.call(id, request.command.key_name(), action(request, None)),
        Some(value) => recorder.complete(id, Value::Int(value.into())),
    }
    Some(())
}

impl Calls {
    pub fn observe(&mut self, seen: &Transition<'_, Store>) -> Option<()> {
        let client = seen.actor()?;
        let session = usize::from(client.0.checked_sub(servers(seen.nodes()))?);
        let after = seen.memory(client).and_then(open);
        let before = std::mem::replace(&mut self.open[session], after);
        let (id, delivered) = seen.delivered().unzip();
        let (request, result) = progress(before, after, delivered)?;
        self.ticks += 1;
        let Some(value) = result else {
            self.all.push(Call { request, called: self.ticks, answer: None });
            return Some(());
        };
        let at = self.all.iter().rposition(|call| call.request == request)?;
        self.all[at].answer = Some(Answer { tick: self.ticks, value, server: id?.from });
        // Only the answer to a read can rule out the last order that explained the history.
        if request.command.writes.is_none() && self.stale.is_none() && self.is_refused(seen.nodes())
        {
            self.stale = Some(at);
        }
        Some(())
    }

    fn is_refused(&self, nodes: u16) -> bool {
        let operation = |call: &Call| Operation {
            process: call.request.session(nodes),
            key: call.request.command.key,
            action: action(call.request, call.answer.map(|answer| answer.value)),
            called: call.called.into(),
            outcome: call.answer.map_or(Outcome::Unknown, |answer| Outcome::Ok(answer.tick.into())),
        };
        let history = History {
            data_type: DataType::Register,
            initial: Value::Int(0),
            processes: ["A", "B"].map(str::to_owned).into(),
            keys: KEYS.map(str::to_owned).into(),
            operations: self.all.iter().map(operation).collect(),
        };
        consistency::allows(&history, Model::Linearizable) == Some(false)
    }

    /// The read that the judge refused, and its answer.
    pub fn stale_read(&self) -> Option<(Call, Answer)> {
        let read = *self.all.get(self.stale?)?;
        Some((read, read.answer?))
    }

    /// Whether the call at this position is a stale read. The judge names only the first, because it
    /// refuses every longer history too.
    pub fn is_stale(&self, at: usize) -> bool {
        self.stale.is_some_and(|first| first == at || self.overwritten_by(self.all[at]).is_some())
    }

    /// The value that had certainly replaced a read's answer before the read began.
    pub fn overwritten_by(&self, read: Call) -> Option<u8> {
        let answer = read.answer.filter(|_| read.request.command.writes.is_none())?;
        let is_over = |call: &Call, by: u32| call.answer.is_some_and(|told| told.tick < by);
        let of_key =
            self.all.iter().filter(|call| call.request.command.key == read.request.command.key);
        let writes = of_key
            .filter(|call| call.request.command.writes.is_some() && call.called < answer.tick);

        let newest = writes.clone().rfind(|write| is_over(write, read.called))?;
        let mut sources = writes.filter(|write| write.request.command.writes == Some(answer.value));
        newest.request.command.writes.filter(|_| sources.all(|write| is_over(write, newest.called)))
    }

    /// The last value that a client was told for this read's key before the read began, if the read
    /// returned another.
    pub fn missed_by(&self, read: Call) -> Option<u8> {
        let key = read.request.command.key;
        let of_key = self.all.iter().filter(|call| call.request.command.key == key);
        let earlier = of_key.filter_map(|call| call.answer).filter(|told| told.tick < read.called);
        let last = earlier.max_by_key(|told| told.tick)?;
        (last.value != read.answer?.value).then_some(last.value)
    }

    /// The invariant `linearizable`.
    pub fn check(&self) -> Result<(), Broken> {
        let Some((read, Answer { value, server, .. })) = self.stale_read() else { return Ok(()) };
        let (client, key) = (read.request.client, read.request.command.key_name());
        let why = match self.missed_by(read) {
            Some(newer) => format!("after {key} = {newer} was confirmed"),
            None => "which no order of the requests explains".to_owned(),
        };
        let says = format!("Node {client} read {key} = {value} at node {server}, {why}.");
        Err(Broken { nodes: vec![client, server], says })
    }
}
