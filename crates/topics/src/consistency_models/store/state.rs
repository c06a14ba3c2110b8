//! What replicas and clients hold, and what they tell each other.

use super::{CLIENTS, KEYS, REPLICAS, key_name};
use crate::common::quorum_register::{
    self, Disk, QUERY, Register, Round, STATE, STORE, STORED, Stamp,
};
use crate::common::text::vector;
use engine::sim::{CommandId, MessageKind, Messages, NodeId, Timers, Tone, list};

/// How many writes of each replica; Terry et al. call it a version vector.
pub type Vector = [u32; REPLICAS as usize];

/// Whether `a` has everything that `b` has.
pub fn dominates(a: &Vector, b: &Vector) -> bool {
    a.iter().zip(b).all(|(a, b)| a >= b)
}

/// The larger of each.
pub fn join(a: &mut Vector, b: &Vector) {
    a.iter_mut().zip(b).for_each(|(a, b)| *a = (*a).max(*b));
}

/// A write on its way to all copies.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Write {
    /// The replica that numbered it: the client's own, or the sequencer.
    pub origin: NodeId,
    /// Its number among those, from 1; 0 before it has one.
    pub number: u32,
    pub key: u8,
    pub value: i64,
    pub stamp: Stamp,
    /// What its replica had applied before.
    pub after: Vector,
    /// The client, its count of requests, and the replica that it asked.
    pub asked: (NodeId, u32, NodeId),
}

/// On disk.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Stable {
    Replica(Copies),
    Client(Session),
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Copies {
    pub registers: [Register; KEYS.len()],
    pub clock: u32,
    /// Writes applied, in the order in which they were.
    pub applied: Vec<Write>,
    /// Writes that wait for others.
    pub waiting: Vec<Write>,
    /// Operations on a quorum begun so far, so that an answer from before a crash is not taken for
    /// a new one.
    pub rounds: u32,
    /// For each client, the request of its latest write that was begun on a quorum here.
    pub begun: [u32; CLIENTS.len()],
}

/// What a client remembers of its session, in the terms of Terry et al.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Session {
    /// The replica that it asks.
    pub replica: NodeId,
    pub requests: u32,
    /// Their read-vector: what the copies had that it read.
    pub read: Vector,
    /// Their write-vector: its own writes.
    pub written: Vector,
}

/// In memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Volatile {
    Replica(Work),
    /// Of a client: the operation for whose answer it waits, and its request.
    Client(Option<(CommandId, u32)>),
}

/// What a replica is doing for its clients.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Work {
    /// Operations on a quorum.
    pub rounds: Vec<Round<(NodeId, u32)>>,
    /// Requests of clients that wait until the copy has what they need.
    pub held: Vec<(NodeId, Message)>,
    /// Rounds of anti-entropy, for whom to ask next.
    pub asked: u16,
}

/// What they tell each other. A client counts its requests, a replica its rounds; an answer names
/// the one that it is for.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// A client asks its replica, whose copy must have what the session `needs`.
    Write { request: u32, key: u8, value: i64, needs: Vector },
    /// The same.
    Read { request: u32, key: u8, needs: Vector },
    /// The write is done. Of what the copy `has`, this is the client's own.
    Wrote { request: u32, has: Vector },
    /// What the register holds, in a copy that `has` this.
    Value { request: u32, value: i64, has: Vector },
    /// First phase: what do you have?
    Query { round: u32, key: u8 },
    /// This.
    State { round: u32, register: Register },
    /// Second phase: keep this if it is later than yours.
    Store { round: u32, key: u8, register: Register },
    /// Done.
    Stored { round: u32 },
    /// To the sequencer: number this write.
    Submit(Write),
    /// A numbered write, for every copy.
    Update(Write),
    /// Anti-entropy: these are the writes that I have.
    Ask(Vector),
    /// These are the writes that you lack, in the order in which I applied them.
    Updates(Vec<Write>),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// A replica's next round of anti-entropy.
    #[timer("next round of anti-entropy", "ask another replica now")]
    Sync,
    /// The end of a client's patience.
    #[timer("patience of the client", "give up waiting")]
    Patience,
}

impl Copies {
    /// How many writes of each replica it has applied.
    pub fn vector(&self) -> Vector {
        let mut vector = Vector::default();
        for write in &self.applied {
            if let Some(count) = vector.get_mut(write.origin.index()) {
                *count += 1;
            }
        }
        vector
    }

    pub fn set(&mut self, key: u8, register: Register) {
        if let Some(slot) = self.registers.get_mut(usize::from(key)) {
            *slot = register;
        }
        self.clock = self.clock.max(register.stamp.0);
    }

    /// Whether it has that write already, applied or waiting.
    pub fn knows(&self, write: &Write) -> bool {
        let is_it = |other: &Write| (other.origin, other.number) == (write.origin, write.number);
        self.applied.iter().chain(&self.waiting).any(is_it)
    }
}

impl Disk for Copies {
    fn register(&self, key: u8) -> Register {
        self.registers.get(usize::from(key)).copied().unwrap_or_default()
    }
    fn set_later(&mut self, key: u8, register: Register) {
        if register.stamp > self.register(key).stamp {
            self.set(key, register);
        }
    }
    fn next_number(&mut self, above: u32) -> u32 {
        self.clock = self.clock.max(above) + 1;
        self.clock
    }
    fn next_round(&mut self) -> u32 {
        self.rounds += 1;
        self.rounds
    }
}

impl From<quorum_register::Message> for Message {
    fn from(message: quorum_register::Message) -> Self {
        match message {
            quorum_register::Message::Query { round, key } => Message::Query { round, key },
            quorum_register::Message::State { round, register } => {
                Message::State { round, register }
            }
            quorum_register::Message::Store { round, key, register } => {
                Message::Store { round, key, register }
            }
            quorum_register::Message::Stored { round } => Message::Stored { round },
        }
    }
}

impl Message {
    /// It as a message of the quorum register, if it is one.
    pub fn of_quorum(&self) -> Option<quorum_register::Message> {
        Some(match *self {
            Message::Query { round, key } => quorum_register::Message::Query { round, key },
            Message::State { round, register } => {
                quorum_register::Message::State { round, register }
            }
            Message::Store { round, key, register } => {
                quorum_register::Message::Store { round, key, register }
            }
            Message::Stored { round } => quorum_register::Message::Stored { round },
            _ => return None,
        })
    }
}

const WRITE: MessageKind =
    MessageKind::request("Write", "W", Tone::Candidate, "A client asks its replica to write.");
const READ: MessageKind =
    MessageKind::request("Read", "R", Tone::Follower, "A client asks its replica to read.");
const WROTE: MessageKind = MessageKind::reply(
    "Wrote",
    "ok",
    Tone::Candidate,
    "The client is told that its write is done.",
);
const VALUE: MessageKind = MessageKind::reply(
    "Value",
    "val",
    Tone::Follower,
    "The client is told what the register holds.",
);
const SUBMIT: MessageKind = MessageKind::request(
    "Submit",
    "SUB",
    Tone::Candidate,
    "Total order: a write on its way to the sequencer.",
);
const UPDATE: MessageKind = MessageKind::request(
    "Update",
    "UP",
    Tone::Good,
    "A numbered write on its way to the other copies.",
);
const ASK: MessageKind =
    MessageKind::request("Ask", "ask", Tone::Neutral, "Anti-entropy: these are the writes I have.");
const UPDATES: MessageKind = MessageKind::reply(
    "Updates",
    "UPS",
    Tone::Good,
    "Anti-entropy: these are the writes you lack.",
);

impl Messages for Message {
    const KINDS: &'static [MessageKind] =
        &[WRITE, READ, WROTE, VALUE, QUERY, STATE, STORE, STORED, SUBMIT, UPDATE, ASK, UPDATES];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Write { .. } => &WRITE,
            Message::Read { .. } => &READ,
            Message::Wrote { .. } => &WROTE,
            Message::Value { .. } => &VALUE,
            Message::Query { .. } => &QUERY,
            Message::State { .. } => &STATE,
            Message::Store { .. } => &STORE,
            Message::Stored { .. } => &STORED,
            Message::Submit(_) => &SUBMIT,
            Message::Update(_) => &UPDATE,
            Message::Ask(_) => &ASK,
            Message::Updates(_) => &UPDATES,
        }
    }
    fn describe(&self) -> String {
        let needing = |needs: &Vector| {
            if *needs == Vector::default() {
                String::new()
            } else {
                format!(", at a copy that has {}", vector(needs))
            }
        };
        match self {
            Message::Write { key, value, needs, .. } => {
                format!("Write {} = {value}{}", key_name(*key), needing(needs))
            }
            Message::Read { key, needs, .. } => {
                format!("Read {}{}", key_name(*key), needing(needs))
            }
            Message::Wrote { .. } => "Wrote: done".to_owned(),
            Message::Value { value, .. } => format!("Value: it holds {value}"),
            Message::Query { .. }
            | Message::State { .. }
            | Message::Store { .. }
            | Message::Stored { .. } => {
                self.of_quorum().map_or_else(String::new, |message| message.describe(key_name))
            }
            Message::Submit(write) => format!("Submit {}", assignment(write)),
            Message::Update(write) => {
                format!(
                    "Update {} of replica {}: {}, after {}",
                    write.number,
                    write.origin,
                    assignment(write),
                    vector(&write.after)
                )
            }
            Message::Ask(has) => format!("Ask: I have {} writes of the replicas", vector(has)),
            Message::Updates(writes) => format!("Updates: {}", assignments(writes)),
        }
    }
    fn label(&self) -> String {
        match self {
            Self::Write { key, value, .. } => format!("Write {} = {value}", key_name(*key)),
            Self::Read { key, .. } => format!("Read {}", key_name(*key)),
            Self::Wrote { .. } => "Done".to_owned(),
            Self::Value { value, .. } => format!("It holds {value}"),
            Self::Submit(write) => format!("Submit {}", assignment(write)),
            Self::Update(write) => format!("Copy {}", assignment(write)),
            Self::Ask(_) => "Any news?".to_owned(),
            Self::Updates(writes) => match &writes[..] {
                [write] => format!("Copy {}", assignment(write)),
                _ => format!("Copy {} writes", writes.len()),
            },
            _ => self
                .of_quorum()
                .map_or_else(|| self.kind().name.to_owned(), |it| it.label(key_name)),
        }
    }
}

/// "x = 7".
pub fn assignment(write: &Write) -> String {
    format!("{} = {}", key_name(write.key), write.value)
}

pub fn assignments(writes: &[Write]) -> String {
    list(writes.iter().map(assignment), "none")
}
