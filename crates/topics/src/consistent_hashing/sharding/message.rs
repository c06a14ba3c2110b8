//! What nodes send each other, and what clients ask.

use super::state::{DiskId, Record, Version, View};
use engine::sim::{
    ArgumentKind, CommandId, Commands, MessageKind, Messages, NodeId, Request, Tone, list,
};
use english::plural;
use std::rc::Rc;

/// What clients ask.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// A node becomes a member; its weight is its share relative to the others'.
    Join { node: NodeId, weight: u32 },
    /// A member hands its keys off and goes.
    Leave(NodeId),
    /// A member is dead: nobody waits for it.
    Remove(NodeId),
    /// A read or a write.
    Client { key: u16, ask: Ask },
    /// A member's first virtual node goes to this angle on the ring, clockwise from the top.
    Move { node: NodeId, degrees: u16 },
}

/// What a client wants of a key.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Ask {
    Read,
    Write(u16),
}

const NODE: (&str, ArgumentKind) = ("member", ArgumentKind::Number { min: 1, max: 17, default: 5 });
const KEY: (&str, ArgumentKind) = ("key", ArgumentKind::Number { min: 0, max: 999, default: 0 });

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "join",
            "Let a node join",
            "The node becomes a member, and keys move to it.",
            |given| Ok(Command::Join { node: NodeId(given.number(0)), weight: given.number(1) }),
        )
        .taking(&[NODE, ("weight", ArgumentKind::Number { min: 1, max: 10, default: 1 })]),
        Request::new(
            "leave",
            "Let a node leave",
            "The node hands its keys off and is then spare.",
            |given| Ok(Command::Leave(NodeId(given.number(0)))),
        )
        .taking(&[NODE]),
        Request::new(
            "remove",
            "Declare a node dead",
            "The node is no longer a member, and nobody waits for it. Its keys come from other copies, if there are any.",
            |given| Ok(Command::Remove(NodeId(given.number(0)))),
        )
        .taking(&[NODE]),
        Request::new(
            "write",
            "Write a key",
            "Any storage node passes the write to the key's first node, which answers once all copies are on disk.",
            |given| Ok(Command::Client { key: given.number(0), ask: Ask::Write(given.number(1)) }),
        )
        .taking(&[KEY, ("value", ArgumentKind::Number { min: 0, max: 999, default: 7 })]),
        Request::new(
            "read",
            "Read a key",
            "Any storage node passes the read to the key's first node, which answers once the other copies confirm the value.",
            |given| Ok(Command::Client { key: given.number(0), ask: Ask::Read }),
        )
        .taking(&[KEY]),
        Request::new(
            "move",
            "Move a node on the ring",
            "The node's first virtual node goes to this angle, clockwise from the top, and keys follow it.",
            |given| Ok(Command::Move { node: NodeId(given.number(0)), degrees: given.number(1) }),
        )
        .taking(&[NODE, ("degrees", ArgumentKind::Number { min: 0, max: 359, default: 90 })]),
    ];

    fn in_words(&self) -> Option<String> {
        Some(match *self {
            Command::Join { node, weight: 1 } => format!("let node {node} join"),
            Command::Join { node, weight } => format!("let node {node} join with weight {weight}"),
            Command::Leave(node) => format!("let node {node} leave"),
            Command::Remove(node) => format!("declare node {node} dead"),
            Command::Client { key, ask: Ask::Read } => format!("read key {key}"),
            Command::Client { key, ask: Ask::Write(value) } => {
                format!("write {value} to key {key}")
            }
            Command::Move { node, degrees } => {
                format!("move node {node} to {degrees}° on the ring")
            }
        })
    }
}

/// A client's operation on its way to the key's owner.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Op {
    pub id: CommandId,
    pub key: u16,
    pub ask: Ask,
}

/// What nodes send each other. Storage nodes add the view in which they act, so that none acts in
/// an older one than it has heard of. A `version` is that of a view.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// To the membership: a node has started on a blank disk.
    Hello(DiskId),
    /// The membership's answer. On its first disk a node begins with the keys that the `first` view
    /// gives it.
    Welcome { disk: DiskId, view: Rc<View>, first: Option<Rc<View>> },
    /// From the membership, or to a node that is behind.
    ViewIs(Rc<View>),
    /// To the membership: all that this node had to hand off in that view has been acknowledged.
    Moved(u32),
    /// Keys for their new owner.
    HandOff { view: Rc<View>, records: Vec<(u16, Record)> },
    /// They are on disk.
    Taken { version: u32, keys: Vec<u16> },
    /// A new owner needs this key now.
    Fetch { view: Rc<View>, key: u16 },
    /// The old owner has no such key.
    NotHere { version: u32, key: u16 },
    /// A client's operation, for the key's owner.
    Forward { view: Rc<View>, op: Op },
    /// A copy of what the operation `id` wrote or read.
    Replicate { view: Rc<View>, id: CommandId, key: u16, record: Option<Record> },
    /// To the membership: a change that a client asked another node for.
    Change(CommandId, Command),
    /// The copy is on disk.
    Stored { version: u32, id: CommandId, copy: Option<Version> },
}

const HELLO: MessageKind =
    MessageKind::request("Hello", "Hi", Tone::Neutral, "A node has started on a blank disk.");
const WELCOME: MessageKind =
    MessageKind::reply("Welcome", "Wel", Tone::Neutral, "The view, and whether the node is new.");
const VIEW: MessageKind =
    MessageKind::request("View", "View", Tone::Leader, "Who keeps keys from now on.");
const MOVED: MessageKind = MessageKind::reply(
    "Moved",
    "Mvd",
    Tone::Leader,
    "All that this node had to hand off has been acknowledged.",
);
const HAND_OFF: MessageKind =
    MessageKind::request("HandOff", "Key", Tone::Candidate, "Keys for their new owner.");
const TAKEN: MessageKind =
    MessageKind::reply("Taken", "Ack", Tone::Good, "The keys are on the new owner's disk.");
const FETCH: MessageKind = MessageKind::request(
    "Fetch",
    "Get",
    Tone::Pending,
    "The new owner needs a key that is still on its way.",
);
const NOT_HERE: MessageKind =
    MessageKind::reply("NotHere", "No", Tone::Bad, "The old owner has no such key.");
const FORWARD: MessageKind = MessageKind::request(
    "Forward",
    "Op",
    Tone::Follower,
    "A client's operation, for the key's owner.",
);
const REPLICATE: MessageKind = MessageKind::request(
    "Replicate",
    "Rep",
    Tone::Follower,
    "A copy of what a client wrote or read.",
);
const STORED: MessageKind =
    MessageKind::reply("Stored", "OK", Tone::Follower, "The copy is on disk.");
const CHANGE: MessageKind = MessageKind::request(
    "Change",
    "Chg",
    Tone::Leader,
    "A client wants to change the members. The membership answers.",
);

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &[
        HELLO, WELCOME, VIEW, MOVED, HAND_OFF, TAKEN, FETCH, NOT_HERE, FORWARD, REPLICATE, STORED,
        CHANGE,
    ];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Hello(_) => &HELLO,
            Message::Welcome { .. } => &WELCOME,
            Message::ViewIs(_) => &VIEW,
            Message::Moved(_) => &MOVED,
            Message::HandOff { .. } => &HAND_OFF,
            Message::Taken { .. } => &TAKEN,
            Message::Fetch { .. } => &FETCH,
            Message::NotHere { .. } => &NOT_HERE,
            Message::Forward { .. } => &FORWARD,
            Message::Replicate { .. } => &REPLICATE,
            Message::Stored { .. } => &STORED,
            Message::Change(..) => &CHANGE,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Hello(_) => "Hello: my disk is blank".to_owned(),
            Message::Welcome { view, first: Some(_), .. } => {
                format!("Welcome, new node: this is {}", view.in_words())
            }
            Message::Welcome { view, .. } => {
                format!("Welcome back without your disk: this is {}", view.in_words())
            }
            Message::ViewIs(view) => format!("View: this is {}", view.in_words()),
            Message::Moved(version) => {
                format!("Moved: all that I had to hand off in view {version} is acknowledged")
            }
            Message::HandOff { view, records } => {
                let keys = keys_in_words(records.iter().map(|(key, _)| *key));
                format!("HandOff in view {}: {keys}", view.version)
            }
            Message::Taken { keys, .. } => {
                format!("Taken: {}", keys_in_words(keys.iter().copied()))
            }
            Message::Fetch { key, .. } => format!("Fetch key {key}: I own it now and need it"),
            Message::NotHere { key, .. } => format!("NotHere: I have no key {key}"),
            Message::Forward { op, .. } => format!("Forward {}: {}", op.id, op_in_words(op)),
            Message::Replicate { id, key, record, .. } => {
                let value = list(record.iter().map(|record| record.value), "nothing");
                format!("Replicate {id}: key {key} holds {value}")
            }
            Message::Stored { id, .. } => format!("Stored {id}"),
            Message::Change(id, _) => format!("Change {id}: a client wants to change the members"),
        }
    }
    fn label(&self) -> String {
        match self {
            Self::ViewIs(view) => format!("View {}", view.version),
            Self::HandOff { records, .. } if records.len() > 1 => {
                format!("Take {} keys", records.len())
            }
            Self::HandOff { .. } => "Take a key".to_owned(),
            Self::Fetch { key, .. } => format!("Fetch key {key}"),
            Self::NotHere { key, .. } => format!("No key {key}"),
            Self::Replicate { key, .. } => format!("Copy key {key}"),
            _ => self.kind().name.to_owned(),
        }
    }
}

/// "read key 3", "write 7 to key 3".
pub fn op_in_words(op: &Op) -> String {
    match op.ask {
        Ask::Read => format!("read key {}", op.key),
        Ask::Write(value) => format!("write {value} to key {}", op.key),
    }
}

fn keys_in_words(keys: impl ExactSizeIterator<Item = u16>) -> String {
    format!("{} {}", plural(keys.len() as u64, "key"), list(keys, ""))
}
