//! What replicas hold, what they tell each other, what they wait for, and what they are asked.

use super::rules::clients::{Client, Visits};
use super::versions::{Seen, Versions};
use crate::common::quorum_register::{self, QUERY, Round, STATE, STORE, STORED};
use engine::sim::{ArgumentKind, Commands, MessageKind, Messages, Request, Timers, Tone, list};

/// The most replicas.
pub const REPLICAS_MAX: u16 = 5;
/// The register, as the quorum numbers it: there is only this one.
pub const X: u8 = 0;

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    pub copy: Versions,
    /// Rounds begun so far.
    pub rounds: u32,
    /// Requests so far of the client that asks by itself. It is no part of the replica, and a crash takes
    /// nothing from it.
    pub visits: u32,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Volatile {
    /// Requests that wait for a quorum.
    pub rounds: Vec<Round<Client>>,
    /// How the client that asks by itself has fared.
    pub client: Visits,
    /// How many replicas it has asked for what it lacks; says whom to ask next.
    pub compared: u16,
    /// It is one of the machines that are down for all of this run.
    pub is_down: bool,
}

/// What replicas tell each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// Before answering.
    Quorum(quorum_register::Message),
    /// After answering: this is my copy.
    Push(Versions),
    /// Now and then: this is what I have seen. What do I lack?
    Compare(Seen),
}

impl From<quorum_register::Message> for Message {
    fn from(message: quorum_register::Message) -> Self {
        Message::Quorum(message)
    }
}

impl Message {
    /// Whether it carries a value that is wanted.
    pub fn brings(&self, is_wanted: impl Fn(i64) -> bool) -> bool {
        match self {
            Message::Quorum(quorum_register::Message::State { register, .. })
            | Message::Quorum(quorum_register::Message::Store { register, .. }) => {
                is_wanted(register.value)
            }
            Message::Push(copy) => copy.values.iter().any(|register| is_wanted(register.value)),
            Message::Quorum(_) | Message::Compare(_) => false,
        }
    }
}

const PUSH: MessageKind = MessageKind::request(
    "Push",
    "P",
    Tone::Good,
    "A replica that has answered already tells the others what it has.",
);
const COMPARE: MessageKind = MessageKind::request(
    "Compare",
    "C?",
    Tone::Neutral,
    "Now and then: this is what I have seen. What do I lack?",
);

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &[QUERY, STATE, STORE, STORED, PUSH, COMPARE];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Quorum(message) => message.kind(),
            Message::Push(_) => &PUSH,
            Message::Compare(_) => &COMPARE,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Quorum(message) => message.describe(|_| "x"),
            Message::Push(copy) => format!("Push x = {}", list(&copy.values, "0")),
            Message::Compare(seen) => {
                format!("Compare: I have seen the writes up to {}", list(seen, ""))
            }
        }
    }
    fn label(&self) -> String {
        match self {
            Self::Quorum(message) => message.label(|_| "x"),
            Self::Push(copy) => {
                format!("Copy x={}", list(copy.values.iter().map(|it| it.value), "0"))
            }
            Self::Compare(_) => "Any news?".to_owned(),
        }
    }
}

/// What a replica waits for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// The next request of the client that asks by itself.
    #[timer("next request", "let its client ask now")]
    Visit,
    /// The next comparison of copies.
    #[timer("next comparison", "compare copies with another replica now")]
    Compare,
    /// The moment to ask again those who have not answered.
    #[timer("retry", "ask again now")]
    Again,
    /// The end of a client's patience, by the number of its round.
    #[timer("patience of a client", "give up waiting", first_code = 16)]
    Patience(u32),
}

/// What the reader may ask a replica.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// Write this value.
    Write(i64),
    /// Read.
    Read,
}

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new("write", "Write", "A client asks this replica to write x.", |given| {
            Ok(Command::Write(given.number(0)))
        })
        .taking(&[("value", ArgumentKind::Number { min: 1, max: 99, default: 7 })]),
        Request::new("read", "Read", "A client asks this replica to read x.", |_| {
            Ok(Command::Read)
        }),
    ];

    fn in_words(&self) -> Option<String> {
        Some(match self {
            Self::Write(value) => format!("write x = {value}"),
            Self::Read => "read x".to_owned(),
        })
    }
}
