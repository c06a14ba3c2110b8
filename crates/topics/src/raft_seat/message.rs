//! What members say to each other, in types and in words.

use super::claim::Buyer;
use crate::joined;
use crate::leader_election::raft::message::Message as RaftMessage;
use engine::sim::{CommandId, MessageKind, Messages, Tone};

/// Those of a quorum name the claim that they serve.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    Raft(RaftMessage),
    Read(CommandId),
    Copy(CommandId, Option<Buyer>),
    Write(CommandId, Buyer),
    Stored(CommandId),
}

const READ: MessageKind =
    MessageKind::request("Read", "R", Tone::Pending, "Asks a replica who has the seat.");
const COPY: MessageKind =
    MessageKind::reply("Copy", "C", Tone::Neutral, "Who has the seat, as far as a replica knows.");
const WRITE: MessageKind =
    MessageKind::request("Write", "W", Tone::Leader, "Asks a replica to store the seat's owner.");
const STORED: MessageKind =
    MessageKind::reply("Stored", "S", Tone::Good, "The replica has the owner on disk.");

const KINDS: [MessageKind; 13] = joined(&[&[READ, COPY, WRITE, STORED], RaftMessage::KINDS]);

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &KINDS;

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Raft(message) => message.kind(),
            Message::Read(_) => &READ,
            Message::Copy(..) => &COPY,
            Message::Write(..) => &WRITE,
            Message::Stored(_) => &STORED,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Raft(message) => message.describe(),
            _ => self.label(),
        }
    }
    fn label(&self) -> String {
        match self {
            Message::Raft(message) => match message.only_op().and_then(Buyer::of_op) {
                Some(buyer) => format!("{}'s claim", buyer.name()),
                None => message.label(),
            },
            Message::Read(_) => "Is it free?".to_owned(),
            Message::Copy(_, None) => "It's free".to_owned(),
            Message::Copy(_, Some(buyer)) => format!("{} has it", buyer.name()),
            Message::Write(_, buyer) => format!("Sold to {}", buyer.name()),
            Message::Stored(_) => "Stored".to_owned(),
        }
    }
}
