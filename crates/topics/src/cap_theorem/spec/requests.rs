//! What clients asked and were told, as an observer notes it while the run goes on.
//!
//! Clients never stop asking, so old requests are forgotten. A read only demands something, and a write
//! that nobody reads only stands in the way: without them a history is never worse. So what is refused of
//! the rest is refused of the whole.

use crate::cap_theorem::ReplicatedRegister;
use crate::cap_theorem::params::TIMEOUT_IS_UNKNOWN;
use crate::cap_theorem::rules::clients::Client;
use crate::cap_theorem::state::{Command, REPLICAS_MAX};
use engine::sim::{Access, Call, Commands as _, History, NodeId, Outcome, Transition};

type Seen<'a> = Transition<'a, ReplicatedRegister>;

/// Requests that are kept, unless more of them still matter.
const KEPT_MAX: usize = 24;
/// How far apart the history's moments are: there is room between them for a reader who edits it.
const MOMENT: u64 = 10;

/// Who asked, and which of its requests it was.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
enum Name {
    /// An operation of the run, by its place.
    Operation(u32),
    /// A request of the client that asks by itself.
    Visit(u32),
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Noted {
    name: Name,
    /// Its process is its replica.
    call: Call,
    /// When it was called, in virtual microseconds.
    called_us: u64,
    /// Whether its client still waits.
    is_open: bool,
}

/// How a request ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum End {
    /// It was answered after this many microseconds. `is_stale`: it read what had been overwritten before
    /// it began.
    Answered { waited_us: u64, is_stale: bool },
    /// Its client gave up.
    Unanswered,
}

/// What a client knows of its request.
enum Answer {
    /// It still waits.
    NotYet,
    /// That it is done, with this value.
    Value(i64),
    /// That it has failed.
    Failure,
    /// It gave up.
    Nothing,
}

/// The requests, in the order of their calls.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Requests {
    moment: u64,
    kept: Vec<Noted>,
    /// Operations of the run so far.
    operations: u32,
    /// Requests so far of the client at each replica that asks by itself.
    visits: [u32; REPLICAS_MAX as usize],
    /// Whether a write has been forgotten.
    is_cut: bool,
}

impl Requests {
    /// Takes in a step, and says how the requests ended that ended in it, all at the acting replica.
    pub fn observe(&mut self, seen: &Seen<'_>) -> Vec<End> {
        self.begin(seen);
        let ended = self.end(seen);
        if self.kept.len() > KEPT_MAX {
            self.forget(seen);
        }
        ended
    }

    fn begin(&mut self, seen: &Seen<'_>) {
        for operation in seen.operations().iter().skip(self.operations as usize) {
            if let Ok(command) = Command::parse(&operation.call) {
                let access = match command {
                    Command::Write(value) => Access::Write(value),
                    Command::Read => Access::Read(None),
                };
                self.note(Name::Operation(self.operations), operation.node, access, seen);
            }
            self.operations += 1;
        }
        let Some(node) = seen.actor() else { return };
        let (Some(disk), Some(memory)) = (seen.disk(node), seen.memory(node)) else { return };
        let Some(visits) = self.visits.get_mut(node.index()) else { return };
        if *visits != disk.visits {
            *visits = disk.visits;
            let access = match memory.client.last {
                Some(write @ Access::Write(_)) => write,
                _ => Access::Read(None),
            };
            self.note(Name::Visit(disk.visits), node, access, seen);
        }
    }

    fn note(&mut self, name: Name, node: NodeId, access: Access, seen: &Seen<'_>) {
        self.moment += 1;
        let call = Call { process: node.0, key: 0, access, called: self.moment, returned: None };
        self.kept.push(Noted { name, call, called_us: seen.time_us(), is_open: true });
    }

    fn end(&mut self, seen: &Seen<'_>) -> Vec<End> {
        let Some(node) = seen.actor() else { return Vec::new() };
        let (moment, mut ended, mut abandoned) = (&mut self.moment, Vec::new(), Vec::new());
        self.kept.retain_mut(|noted| {
            if !noted.is_open || noted.call.process != node.0 {
                return true;
            }
            match answer_to(noted, node, seen) {
                Answer::NotYet => true,
                Answer::Value(value) => {
                    *moment += 1;
                    noted.call.returned = Some(*moment);
                    if let Access::Read(read) = &mut noted.call.access {
                        *read = Some(value);
                    }
                    noted.is_open = false;
                    ended.push(Some(*noted));
                    true
                }
                Answer::Nothing => {
                    noted.is_open = false;
                    ended.push(None);
                    // The reader sees all of their own requests.
                    match (noted.name, noted.call.access) {
                        (Name::Operation(_), _) => true,
                        (_, Access::Write(_)) => {
                            abandoned.push(*noted);
                            true
                        }
                        (_, Access::Read(_)) => false,
                    }
                }
                Answer::Failure => {
                    ended.push(None);
                    false
                }
            }
        });
        abandoned.retain(|noted| self.is_spent(noted, seen));
        self.kept.retain(|noted| !abandoned.contains(noted));
        let end = |answered: Option<Noted>| match answered {
            None => End::Unanswered,
            Some(Noted { call, called_us, .. }) => End::Answered {
                waited_us: seen.time_us().saturating_sub(called_us),
                is_stale: self.newer_than(&call).is_some(),
            },
        };
        let ended: Vec<End> = ended.into_iter().map(end).collect();
        if self.is_cut && !ended.is_empty() {
            self.leave_out_reads_of_forgotten_writes();
        }
        ended
    }

    fn leave_out_reads_of_forgotten_writes(&mut self) {
        let writes: Vec<Access> = self.kept.iter().map(|noted| noted.call.access).collect();
        self.kept.retain(|noted| {
            let read = noted.call.read().filter(|value| *value != 0);
            read.is_none_or(|value| writes.contains(&Access::Write(value)))
        });
    }

    /// The latest value that had been written when a read began, if the read returned an older one: one
    /// that was overwritten by a write between the two.
    pub fn newer_than(&self, read: &Call) -> Option<i64> {
        let value = read.read()?;
        let is_over = |write: &Call, by: u64| write.returned.is_some_and(|end| end <= by);
        let writes = || self.kept.iter().map(|noted| &noted.call).filter(|call| call.is_write());
        let done = writes().filter(|write| is_over(write, read.called));
        let newest = done.max_by_key(|write| write.called)?;
        let mut sources = writes().filter(|write| write.access == Access::Write(value)).peekable();
        // Nobody writes 0, which was there at the start.
        let is_known = sources.peek().is_some() || value == 0;
        let is_overwritten = is_known && sources.all(|write| is_over(write, newest.called));
        match newest.access {
            Access::Write(newer) if is_overwritten && newer != value => Some(newer),
            _ => None,
        }
    }

    /// The requests at a replica, each with whether its client still waits.
    pub fn at(&self, node: NodeId) -> impl Iterator<Item = (&Call, bool)> {
        let own = self.kept.iter().filter(move |noted| noted.call.process == node.0);
        own.map(|noted| (&noted.call, noted.is_open))
    }
    /// The time of the request that was called at this moment of the history.
    pub fn called_us(&self, moment: u64) -> Option<u64> {
        self.kept.iter().find(|noted| noted.call.called == moment).map(|noted| noted.called_us)
    }
    /// The request that was answered in the last step that was noted, if one was.
    pub fn latest(&self) -> Option<&Call> {
        let mut calls = self.kept.iter().map(|noted| &noted.call);
        calls.find(|call| call.returned == Some(self.moment))
    }

    /// Whether a request no longer matters.
    fn is_spent(&self, noted: &Noted, seen: &Seen<'_>) -> bool {
        let is_read = |value: i64| self.kept.iter().any(|noted| noted.call.read() == Some(value));
        match noted.call.access {
            _ if noted.is_open => false,
            Access::Read(_) => true,
            Access::Write(value) => !is_held(value, seen) && !is_read(value),
        }
    }

    /// Forgets the oldest request that no longer matters.
    fn forget(&mut self, seen: &Seen<'_>) {
        let Some(at) = self.kept.iter().position(|noted| self.is_spent(noted, seen)) else {
            return;
        };
        self.is_cut |= self.kept.remove(at).call.is_write();
    }

    /// The replica that was asked in a call of the history.
    pub fn replica(&self, call: usize) -> Option<NodeId> {
        self.kept.get(call).map(|noted| NodeId(noted.call.process))
    }

    /// The history, with a lane for each client. A client that never got its answer asks nothing more:
    /// the next one at its replica has a lane of its own.
    pub fn history(&self) -> History {
        // Of each lane: its replica, and from when on it is free.
        let mut lanes: Vec<(u16, Option<u64>)> = Vec::new();
        let mut calls: Vec<Call> = Vec::new();
        for call in self.kept.iter().map(|noted| noted.call) {
            let is_free = |(node, free): &(u16, Option<u64>)| {
                *node == call.process && free.is_some_and(|free| free <= call.called)
            };
            let lane = lanes.iter().position(is_free).unwrap_or(lanes.len());
            match lanes.get_mut(lane) {
                Some((_, free)) => *free = call.returned,
                None => lanes.push((call.process, call.returned)),
            }
            calls.push(Call {
                process: u16::try_from(lane).unwrap_or(u16::MAX),
                called: call.called * MOMENT,
                returned: call.returned.map(|moment| moment * MOMENT),
                ..call
            });
        }
        let mut order: Vec<usize> = (0..lanes.len()).collect();
        order.sort_by_key(|lane| lanes.get(*lane).map(|(node, _)| *node));
        for call in &mut calls {
            let place = order.iter().position(|lane| *lane == usize::from(call.process));
            call.process = place.and_then(|place| u16::try_from(place).ok()).unwrap_or(0);
        }
        let name = |lane: &usize| {
            let (node, _) = lanes.get(*lane)?;
            let before = order.iter().take_while(|other| *other != lane);
            let of_node =
                |other: &&usize| lanes.get(**other).is_some_and(|(other, _)| other == node);
            Some(match before.filter(of_node).count() {
                0 => format!("node {node}"),
                others => format!("node {node}, client {}", others + 1),
            })
        };
        History {
            processes: order.iter().filter_map(name).collect(),
            keys: vec!["x".to_owned()],
            calls,
        }
    }
}

/// Whether some replica has that value, or may still get it.
fn is_held(value: i64, seen: &Seen<'_>) -> bool {
    let mut messages = seen.messages();
    if messages.any(|(_, message)| message.brings(|carried| carried == value)) {
        return true;
    }
    seen.ids().any(|id| {
        let on_disk = seen
            .disk(id)
            .is_some_and(|disk| disk.copy.values.iter().any(|register| register.value == value));
        let in_memory = || {
            let mut rounds = seen.memory(id).into_iter().flat_map(|memory| &memory.rounds);
            rounds.any(|round| round.writes == Some(value) || round.register.value == value)
        };
        on_disk || in_memory()
    })
}

/// What the client of an open request knows of it.
fn answer_to(noted: &Noted, node: NodeId, seen: &Seen<'_>) -> Answer {
    let memory = seen.memory(node);
    let Name::Operation(place) = noted.name else {
        let client = memory.map(|memory| &memory.client);
        return match client {
            Some(client) if client.is_waiting => Answer::NotYet,
            Some(client) if client.was_answered == Some(true) => Answer::Value(
                client
                    .last
                    .and_then(|access| match access {
                        Access::Write(value) => Some(value),
                        Access::Read(value) => value,
                    })
                    .unwrap_or(0),
            ),
            _ if seen.params().on(TIMEOUT_IS_UNKNOWN) => Answer::Nothing,
            _ => Answer::Failure,
        };
    };
    let Some(operation) = seen.operations().get(place as usize) else { return Answer::NotYet };
    let client = Client::Command(operation.id);
    let mut rounds = memory.into_iter().flat_map(|memory| &memory.rounds);
    match &operation.done {
        Some((_, Outcome::Done(value))) => Answer::Value(*value),
        Some((_, Outcome::Refused(_))) => Answer::Failure,
        None if rounds.any(|round| round.client == client) => Answer::NotYet,
        None => Answer::Nothing,
    }
}
