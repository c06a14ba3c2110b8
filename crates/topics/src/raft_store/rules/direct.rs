//! Requests that are made at a server itself, as customers' are. They are never sent twice, so they need
//! no session.

use super::server::Server;
use crate::common::long_queue::LongQueue;
use crate::leader_election::raft::{self, Index, Op, Raft};
use crate::raft_store::Cx;
use crate::raft_store::params::Reads;
use engine::sim::{CommandId, Outcome, Protocol};

/// Marks the entry of a direct request. A client's has only 16 bits.
const MARK: u32 = 1 << 31;
const SECOND_KEY: u32 = 1 << 30;

/// A read or a write of one key.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Direct {
    pub key: usize,
    /// The value, which is never 0; `None` for a read.
    pub writes: Option<u32>,
}

impl Direct {
    fn encode(self) -> u32 {
        MARK | (self.key as u32 * SECOND_KEY) | self.writes.unwrap_or(0)
    }

    /// `None` for any other entry.
    pub fn decode(op: Op) -> Option<Self> {
        let Op::Write(bits @ MARK..) = op else { return None };
        let writes = Some(bits & (SECOND_KEY - 1)).filter(|value| *value != 0);
        Some(Direct { key: usize::from(bits & SECOND_KEY != 0), writes })
    }
}

/// The direct requests that a leader has yet to answer.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Waiting {
    /// Those in its log, in order.
    logged: LongQueue<(Index, CommandId)>,
    /// The other reads, each with its key and the first round that began after it arrived.
    pub reads: LongQueue<(CommandId, usize, u32)>,
}

impl Server<'_> {
    pub fn on_direct(&mut self, id: CommandId, direct: Direct, cx: &mut Cx<'_>) {
        cx.rule("take a request");
        if !self.memory.raft.is_leader() {
            return cx.reply(id, Outcome::Refused("not the leader"));
        }
        let reader = &mut self.memory.reader;
        if direct.writes.is_none() && Reads::of(cx.params()) != Reads::Log {
            reader.direct.reads.push((id, direct.key, reader.asked + 1));
            return self.confirm_and_answer(cx);
        }
        reader.direct.logged.push((self.disk.raft.log.last_index() + 1, id));
        let command = raft::Command::Write(direct.encode());
        self.step(cx, &|node, cx| Raft::on_command(node, id, &command, cx));
    }

    /// Applies an entry. Its writer is told its index, and its reader the value.
    pub fn execute_direct(&mut self, index: Index, direct: Direct, cx: &mut Cx<'_>) {
        let value = &mut self.memory.machine.values[direct.key];
        *value = direct.writes.unwrap_or(*value);
        let answer = if direct.writes.is_some() { index } else { *value };

        // A leader that is deposed in this step may have another's entry at that index by now.
        let logged = &mut self.memory.reader.direct.logged;
        if self.memory.raft.is_leader()
            && let Some((_, id)) = logged.pop_if(|(own, _)| *own == index)
        {
            cx.reply(id, Outcome::Done(answer.into()));
        }
    }
}
