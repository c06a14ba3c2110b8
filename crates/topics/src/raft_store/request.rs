//! What a client asks, and how that fits into the 16 bits of an entry of Raft's log.

use super::servers;
use crate::leader_election::raft::Op;
use engine::sim::{self, ArgumentKind, Commands, NodeId};

pub const KEYS: [&str; 2] = ["x", "y"];
pub const VALUE_MAX: u8 = 9;
pub const SERIAL_MAX: Serial = (1 << 10) - 1;

/// A client numbers its requests from 1.
pub type Serial = u16;

/// A read or a write of one key.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Command {
    /// An index into [`KEYS`].
    pub key: usize,
    /// From 1 to [`VALUE_MAX`], or `None` for a read.
    pub writes: Option<u8>,
}

const KEY: (&str, ArgumentKind) = ("key", ArgumentKind::Text { default: KEYS[0] });

impl Commands for Command {
    const OPTIONS: &'static [(&'static str, &'static [&'static str])] = &[(KEY.0, &KEYS)];
    const COMMANDS: &'static [sim::Request<Self>] = &[
        sim::Request::new(
            "write",
            "Write",
            "The client sets a key, and retries until a leader confirms the write.",
            |given| Command::new(given.text(1), Some(given.number(0))),
        )
        .taking(&[
            ("value", ArgumentKind::Number { min: 1, max: VALUE_MAX as i64, default: 1 }),
            KEY,
        ]),
        sim::Request::new(
            "read",
            "Read",
            "The client asks for a key's value, which is 0 before the first write.",
            |given| Command::new(given.text(0), None),
        )
        .taking(&[KEY]),
    ];

    fn in_words(&self) -> Option<String> {
        let key = KEYS.get(self.key)?;
        Some(match self.writes {
            Some(value) => format!("write {key} = {value}"),
            None => format!("read {key}"),
        })
    }
}

impl Command {
    fn new(key: &str, writes: Option<u8>) -> Result<Self, String> {
        let key = KEYS.iter().position(|name| *name == key.trim()).ok_or("Type x or y.")?;
        Ok(Command { key, writes })
    }

    /// What an entry asks for; `None` for a leader's empty one.
    pub fn decode(op: Op) -> Option<Self> {
        let bits = bits(op)?;
        let writes = Some((bits & 0xf) as u8).filter(|value| *value != 0);
        Some(Command { key: usize::from((bits >> 4) & 1), writes })
    }

    pub fn key_name(self) -> &'static str {
        KEYS[self.key]
    }

    /// "write x = 2", or "read x".
    pub fn words(self) -> String {
        match self.writes {
            Some(value) => format!("write {} = {value}", self.key_name()),
            None => format!("read {}", self.key_name()),
        }
    }
}

/// The bits of an entry that a client has asked for.
fn bits(op: Op) -> Option<u16> {
    let Op::Write(bits) = op else { return None };
    bits.try_into().ok()
}

/// A command under its id, which a retry keeps (§6.3).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Request {
    pub client: NodeId,
    pub serial: Serial,
    pub command: Command,
}

impl Request {
    /// 0 for client A, and 1 for B, in a cluster of so many nodes.
    pub fn session(self, nodes: u16) -> usize {
        usize::from(self.client.0 - servers(nodes))
    }

    /// From the highest bit: 10 for the serial, 1 for the client, 1 for the key, and 4 for the
    /// value, which is 0 in a read.
    pub fn encode(self, nodes: u16) -> u16 {
        let Command { key, writes } = self.command;
        (self.serial << 6)
            | ((self.session(nodes) as u16) << 5)
            | ((key as u16) << 4)
            | u16::from(writes.unwrap_or(0))
    }

    /// `None` for a leader's empty entry.
    pub fn decode(op: Op, nodes: u16) -> Option<Self> {
        let bits = bits(op)?;
        let client = NodeId(servers(nodes) + ((bits >> 5) & 1));
        Some(Request { client, serial: bits >> 6, command: Command::decode(op)? })
    }
}
