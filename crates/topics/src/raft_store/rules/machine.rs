//! The state machine that every server runs: the keys, and a session for each client (§6.3).

use crate::raft_store::params::DEDUPLICATE;
use crate::raft_store::request::{KEYS, Request, Serial};
use crate::raft_store::{CLIENTS, Cx};

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Machine {
    pub values: [u32; KEYS.len()],
    /// The number of each client's latest write.
    pub sessions: [Serial; CLIENTS],
}

impl Machine {
    /// A key's value as a client hears it. Where there are clients, only they write, and only digits.
    pub fn digit(&self, key: usize) -> u8 {
        self.values[key] as u8
    }

    /// Returns the value that the request reads or writes.
    pub fn apply(&mut self, request: Request, cx: &mut Cx<'_>) -> u8 {
        cx.rule("apply a request once");
        let key = request.command.key;
        let Some(value) = request.command.writes else { return self.digit(key) };
        let latest = &mut self.sessions[request.session(cx.nodes())];
        if request.serial <= *latest && cx.on(DEDUPLICATE) {
            cx.say(|| format!("request {} of node {} is a repeat", request.serial, request.client));
        } else {
            self.values[key] = value.into();
            *latest = request.serial.max(*latest);
        }
        value
    }
}
