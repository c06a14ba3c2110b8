//! What nodes say to each other, in types and in words.

use super::Id;
use engine::sim::{MessageKind, Messages, Tone};

/// The first five belong to an orchestrator, the others to a choreography.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    Do {
        id: Id,
        change: i32,
    },
    Done(Id),
    Refused(Id),
    Undo(Id),
    Undone(Id),
    /// "It has happened here. You are next."
    Next {
        id: Id,
        amount: i32,
    },
    /// "It can't go on. Undo your step."
    Back(Id),
    /// To the node that started the saga.
    Over {
        id: Id,
        done: bool,
    },
    Ack(Id),
}

const DO: MessageKind = MessageKind::request(
    "Do",
    "DO",
    Tone::Candidate,
    "The orchestrator tells a bank to do its step.",
);
const DONE: MessageKind =
    MessageKind::reply("Done", "OK", Tone::Good, "The step is done, and committed at that bank.");
const REFUSED: MessageKind =
    MessageKind::reply("Refused", "NO", Tone::Bad, "The bank can't do its step.");
const UNDO: MessageKind = MessageKind::request(
    "Undo",
    "UN",
    Tone::Pending,
    "The orchestrator tells a bank to compensate its step.",
);
const UNDONE: MessageKind = MessageKind::reply(
    "Undone",
    "UD",
    Tone::Neutral,
    "The step is compensated, or will never be done.",
);
const NEXT: MessageKind = MessageKind::request(
    "Next",
    "NX",
    Tone::Candidate,
    "An event: this step is done. Yours is next.",
);
const BACK: MessageKind = MessageKind::request(
    "Back",
    "BK",
    Tone::Pending,
    "An event: a later step was refused. Undo yours.",
);
const OVER: MessageKind =
    MessageKind::request("Over", "END", Tone::Good, "An event: the saga has finished.");
const ACK: MessageKind = MessageKind::reply(
    "Ack",
    "ACK",
    Tone::Neutral,
    "The event has arrived, and need not be sent again.",
);

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &[DO, DONE, REFUSED, UNDO, UNDONE, NEXT, BACK, OVER, ACK];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Do { .. } => &DO,
            Message::Done(_) => &DONE,
            Message::Refused(_) => &REFUSED,
            Message::Undo(_) => &UNDO,
            Message::Undone(_) => &UNDONE,
            Message::Next { .. } => &NEXT,
            Message::Back(_) => &BACK,
            Message::Over { .. } => &OVER,
            Message::Ack(_) => &ACK,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Do { id, change } if *change < 0 => format!("{id}: take {}", -change),
            Message::Do { id, change } => format!("{id}: add {change}"),
            Message::Done(id) => format!("{id}: done"),
            Message::Refused(id) => format!("{id}: refused"),
            Message::Undo(id) => format!("{id}: undo your step"),
            Message::Undone(id) => format!("{id}: undone"),
            Message::Next { id, .. } => format!("{id} has happened here, and you are next"),
            Message::Back(id) => format!("{id} can't go on: undo your step"),
            Message::Over { id, done: true } => format!("{id} is done"),
            Message::Over { id, done: false } => format!("{id} is undone"),
            Message::Ack(id) => format!("Heard of {id}"),
        }
    }
}
