//! What clients and servers say to each other, in types and in words.

use super::RaftMessage;
use super::request::{Command, Request};
use super::rules::direct::Direct;
use crate::joined;
use crate::leader_election::raft::Term;
use engine::sim::{MessageKind, Messages, NodeId, Tone, capital};

/// A leader's question whether it still leads. The answer brings it back.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Round {
    pub term: Term,
    /// Counted from 1 in each term.
    pub number: u32,
    /// If the leader wants a lease: its monotonic clock when it asked.
    pub lease_from_us: Option<i64>,
}

/// The thesis confirms a leader with Raft's heartbeats. Those carry no round here, so the question
/// is a message of its own.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    Raft(RaftMessage),
    Request(Request),
    /// The request, and the value that it read or wrote.
    Answer(Request, u8),
    /// The request, and whom to ask instead.
    NotLeader(Request, Option<NodeId>),
    Confirm(Round),
    Confirmed(Round),
}

const REQUEST: MessageKind =
    MessageKind::request("Request", "REQ", Tone::Pending, "A client's read or write, with its id.");
const ANSWER: MessageKind =
    MessageKind::reply("Answer", "ANS", Tone::Good, "The value, or word that the write is done.");
const NOT_LEADER: MessageKind = MessageKind::reply(
    "NotLeader",
    "WHO",
    Tone::Bad,
    "This server is not the leader. It may know who is.",
);
const CONFIRM: MessageKind =
    MessageKind::request("Confirm", "C?", Tone::Leader, "A leader asks whether it still leads.");
const CONFIRMED: MessageKind =
    MessageKind::reply("Confirmed", "C", Tone::Leader, "The follower has seen no later term.");

const KINDS: [MessageKind; 14] =
    joined(&[&[REQUEST, ANSWER, NOT_LEADER, CONFIRM, CONFIRMED], RaftMessage::KINDS]);

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &KINDS;

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Raft(message) => message.kind(),
            Message::Request(_) => &REQUEST,
            Message::Answer(..) => &ANSWER,
            Message::NotLeader(..) => &NOT_LEADER,
            Message::Confirm(_) => &CONFIRM,
            Message::Confirmed(_) => &CONFIRMED,
        }
    }
    fn describe(&self) -> String {
        let label = self.label();
        match self {
            Message::Raft(message) => message.describe(),
            Message::Request(request)
            | Message::Answer(request, _)
            | Message::NotLeader(request, _) => format!("{label} (request {})", request.serial),
            Message::Confirm(round) | Message::Confirmed(round) => {
                format!("{label} (term {}, round {})", round.term, round.number)
            }
        }
    }
    fn label(&self) -> String {
        match self {
            Message::Raft(message) => match message.only_op().and_then(Command::decode) {
                Some(command) => format!("Log: {}", command.words()),
                None if message.only_op().and_then(Direct::decode).is_some() => {
                    "Log a request".to_owned()
                }
                None => message.label(),
            },
            Message::Request(request) => capital(&request.command.words()),
            Message::Answer(request, _) if request.command.writes.is_some() => "Written".to_owned(),
            Message::Answer(request, value) => format!("{} is {value}", request.command.key_name()),
            Message::NotLeader(_, Some(leader)) => format!("Ask server {leader}"),
            Message::NotLeader(_, None) => "Not the leader".to_owned(),
            Message::Confirm(_) => "Do I still lead?".to_owned(),
            Message::Confirmed(_) => "You do".to_owned(),
        }
    }
}
