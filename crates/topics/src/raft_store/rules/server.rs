//! A server: Raft, the requests that go into its log, and the state machine that they come out to.

use super::direct::Direct;
use super::machine::Machine;
use super::reads::{self, Reader};
use crate::leader_election::raft::{self, Index, Raft};
use crate::raft_store::message::Message;
use crate::raft_store::params::{self, Reads};
use crate::raft_store::request::Request;
use crate::raft_store::{Cx, RaftMessage, RaftStable, RaftTimer, RaftVolatile, Timer, servers};
use engine::sim::{CommandId, Context, Node, NodeId, Protocol};

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct ServerDisk {
    pub raft: RaftStable,
    /// Whether it has promised not to vote. On disk, so that a restart does not end a lease early.
    pub has_promised: bool,
}

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct ServerMemory {
    pub raft: RaftVolatile,
    pub machine: Machine,
    /// Empty unless it leads.
    pub reader: Reader,
}

/// A server as its handlers see it.
pub struct Server<'a> {
    pub disk: &'a mut ServerDisk,
    pub memory: &'a mut ServerMemory,
}

/// Runs a handler of Raft's. Its answers to clients are dropped: the state machine gives the real ones.
fn with_raft(cx: &mut Cx<'_>, handler: &mut dyn FnMut(&mut Context<'_, Raft>)) {
    cx.within(servers(cx.nodes()), &params::of_raft(cx.params()), Message::Raft, handler);
}

pub fn start(disk: &mut ServerDisk, cx: &mut Cx<'_>) -> ServerMemory {
    let mut memory = ServerMemory::default();
    with_raft(cx, &mut |cx| memory.raft = Raft::on_restart(&mut disk.raft, cx));
    if disk.has_promised {
        reads::promise(disk, cx);
    }
    memory
}

impl Server<'_> {
    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match message {
            Message::Raft(RaftMessage::RequestVote { .. }) if self.withholds_vote(cx) => {}
            Message::Raft(message) => {
                self.step(cx, &|node, cx| Raft::on_message(node, from, message, cx));
            }
            Message::Request(request) => self.on_request(*request, cx),
            Message::Confirm(round) => self.confirm(from, *round, cx),
            Message::Confirmed(round) => self.on_confirmed(from, *round, cx),
            Message::Answer(..) | Message::NotLeader(..) => {}
        }
    }

    pub fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Raft(RaftTimer::Election) if self.withholds_vote(cx) => {
                with_raft(cx, &mut raft::reset_election_timer);
            }
            Timer::Raft(timer) => {
                self.step(cx, &|node, cx| Raft::on_timer(node, timer, cx));
                if timer == RaftTimer::Heartbeat && Reads::of(cx.params()) == Reads::Lease {
                    self.ask_for_confirmation(cx);
                }
            }
            Timer::Promise => self.disk.has_promised = false,
            Timer::Retry => {}
        }
    }

    fn on_request(&mut self, request: Request, cx: &mut Cx<'_>) {
        cx.rule("take a request");
        if !self.memory.raft.is_leader() {
            cx.send(request.client, Message::NotLeader(request, self.memory.raft.leader));
        } else if request.command.writes.is_some() || Reads::of(cx.params()) == Reads::Log {
            let id = CommandId { client: request.client.0, k: request.serial.into() };
            let command = raft::Command::Write(request.encode(cx.nodes()).into());
            self.step(cx, &|node, cx| Raft::on_command(node, id, &command, cx));
        } else {
            self.begin_read(request, cx);
        }
    }

    /// A step of Raft, and what follows from it for the store.
    pub(super) fn step(
        &mut self,
        cx: &mut Cx<'_>,
        handler: &dyn Fn(&mut Node<'_, Raft>, &mut Context<'_, Raft>),
    ) {
        let applied = self.memory.raft.last_applied;
        let mut node = Node { stable: &mut self.disk.raft, volatile: &mut self.memory.raft };
        with_raft(cx, &mut |cx| handler(&mut node, cx));
        for index in applied + 1..=self.memory.raft.last_applied {
            self.execute(index, cx);
        }
        if self.memory.raft.is_leader() {
            self.answer_reads(cx);
        } else {
            self.memory.reader = Reader::default();
        }
    }

    /// Only the leader that took a request answers it. After a change of leader, the client retries.
    fn execute(&mut self, index: Index, cx: &mut Cx<'_>) {
        let Some(entry) = self.disk.raft.log.entry(index) else { return };
        if let Some(direct) = Direct::decode(entry.op) {
            return self.execute_direct(index, direct, cx);
        }
        let Some(request) = Request::decode(entry.op, cx.nodes()) else { return };
        let value = self.memory.machine.apply(request, cx);
        if self.memory.raft.is_leader() && entry.term == self.disk.raft.current_term {
            cx.send(request.client, Message::Answer(request, value));
        }
    }
}
