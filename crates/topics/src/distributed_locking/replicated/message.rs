//! What clients and servers say to each other, in types and in words.

use super::RaftMessage;
use crate::distributed_locking::lease::message::{ACQUIRE, BUSY, RELEASE, RENEW};
use crate::distributed_locking::storage::{Request, StoreMessage, Token};
use crate::joined;
use engine::sim::{MessageKind, Messages, NodeId, Tone};

/// `request` is the client's count of attempts, and `sent_us` its clock when it asked. Both come
/// back with the answer.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// Between servers.
    Raft(RaftMessage),
    Acquire {
        request: Request,
        sent_us: i64,
    },
    /// A majority has it in its log.
    Granted {
        request: Request,
        /// The index of the entry that gave the lock.
        token: Token,
        sent_us: i64,
    },
    Busy {
        request: Request,
    },
    Renew {
        request: Request,
        sent_us: i64,
    },
    Release {
        request: Request,
    },
    NotLeader {
        request: Request,
        /// Whom to ask, if this server knows.
        leader: Option<NodeId>,
    },
}

const GRANTED: MessageKind = MessageKind::reply(
    "Granted",
    "YES",
    Tone::Leader,
    "The lock is the client's: a majority has it in its log.",
);
const NOT_LEADER: MessageKind = MessageKind::reply(
    "NotLeader",
    "WHO",
    Tone::Bad,
    "This server is not the leader. It may know who is.",
);

const KINDS: [MessageKind; 20] = joined(&[
    &StoreMessage::KINDS,
    &[ACQUIRE, GRANTED, BUSY, RENEW, RELEASE, NOT_LEADER],
    RaftMessage::KINDS,
]);

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &KINDS;

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Raft(message) => message.kind(),
            Message::Acquire { .. } => &ACQUIRE,
            Message::Granted { .. } => &GRANTED,
            Message::Busy { .. } => &BUSY,
            Message::Renew { .. } => &RENEW,
            Message::Release { .. } => &RELEASE,
            Message::NotLeader { .. } => &NOT_LEADER,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Raft(message) => message.describe(),
            Message::Acquire { request, .. } => {
                format!("Acquire: lend me the lock, for my turn {request}")
            }
            Message::Granted { token, .. } => format!("Granted: it is yours, by entry {token}"),
            Message::Busy { .. } => "Busy: another client has it".to_owned(),
            Message::Renew { request, .. } => {
                format!("Renew: I need it longer, for my turn {request}")
            }
            Message::Release { request } => format!("Release: my turn {request} is over"),
            Message::NotLeader { leader: Some(leader), .. } => {
                format!("NotLeader: ask server {leader}")
            }
            Message::NotLeader { leader: None, .. } => "NotLeader: and I know of none".to_owned(),
        }
    }
    fn label(&self) -> String {
        match self {
            Self::Raft(message) => message.label(),
            Self::Acquire { .. } => "Lock?".to_owned(),
            Self::Granted { token, .. } => format!("Yours: token {token}"),
            Self::NotLeader { .. } => "Not the leader".to_owned(),
            _ => self.kind().name.to_owned(),
        }
    }
}
