//! What clients and masters say to each other, in types and in words.

use crate::distributed_locking::storage::{Request, StoreMessage};
use crate::joined;
use engine::sim::{MessageKind, Messages, Tone};

/// `request` is the client's count of attempts. With the sender it is the value of the key.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// SET key value NX PX ttl.
    Set { request: Request },
    /// Whether the key now has that value.
    SetReply { request: Request, is_set: bool },
    /// Deletes the key if it has this value. A script at the master, so that nothing comes between
    /// the two.
    Unlock { request: Request },
}

const SET: MessageKind = MessageKind::request(
    "Set",
    "SET",
    Tone::Candidate,
    "Sets the key to the client's value, unless it is already set.",
);
const SET_REPLY: MessageKind =
    MessageKind::reply("SetReply", "ANS", Tone::Candidate, "Whether this master has set the key.");
const UNLOCK: MessageKind = MessageKind::request(
    "Unlock",
    "DEL",
    Tone::Follower,
    "Deletes the key if it has the client's value.",
);

const KINDS: [MessageKind; 8] = joined(&[&StoreMessage::KINDS, &[SET, SET_REPLY, UNLOCK]]);

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &KINDS;

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Set { .. } => &SET,
            Message::SetReply { .. } => &SET_REPLY,
            Message::Unlock { .. } => &UNLOCK,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Set { request } => {
                format!("Set: the key, to the value of my attempt {request}, unless it is set")
            }
            Message::SetReply { is_set: true, .. } => "SetReply: the key is yours here".to_owned(),
            Message::SetReply { is_set: false, .. } => {
                "SetReply: no, the key is already set".to_owned()
            }
            Message::Unlock { request } => {
                format!("Unlock: delete the key if it has the value of my attempt {request}")
            }
        }
    }
    fn label(&self) -> String {
        match self {
            Self::Set { .. } => "Lock?".to_owned(),
            Self::SetReply { is_set: true, .. } => "Yours".to_owned(),
            Self::SetReply { .. } => "Taken".to_owned(),
            Self::Unlock { .. } => self.kind().name.to_owned(),
        }
    }
}
