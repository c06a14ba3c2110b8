//! A client: it has one request open at a time, and repeats it until a leader answers (§6.2, §6.3).

use crate::raft_store::message::Message;
use crate::raft_store::request::{Command, Request, SERIAL_MAX, Serial};
use crate::raft_store::{Cx, Timer, servers};
use engine::sim::{CommandId, NodeId, Outcome};

/// About twice what a write takes.
const RETRY_US: u64 = 300_000;

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Client {
    /// The server that it thinks is the leader.
    pub server: NodeId,
    pub open: Option<(CommandId, Request)>,
}

impl Client {
    pub fn begin(&mut self, serial: &mut Serial, id: CommandId, command: Command, cx: &mut Cx<'_>) {
        if self.open.is_some() {
            return cx.reply(id, Outcome::Refused("its last request is still open"));
        }
        if *serial == SERIAL_MAX {
            return cx.reply(id, Outcome::Refused("it has used up its ids"));
        }
        cx.rule("number a request");
        *serial += 1;
        self.open = Some((id, Request { client: cx.me(), serial: *serial, command }));
        self.send(cx);
    }

    pub fn retry(&mut self, cx: &mut Cx<'_>) {
        cx.rule("retry under the same id");
        cx.say(|| "no answer came, so I ask the next server".to_owned());
        self.server = NodeId((self.server.0 + 1) % servers(cx.nodes()));
        self.send(cx);
    }

    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        let Some((id, open)) = self.open else { return };
        match *message {
            Message::Answer(request, value) if request == open => {
                *self = Client { server: from, open: None };
                cx.cancel_timer(Timer::Retry);
                cx.reply(id, Outcome::Done(value.into()));
            }
            Message::NotLeader(request, Some(leader)) if request == open && from == self.server => {
                self.server = leader;
                self.send(cx);
            }
            _ => {}
        }
    }

    fn send(&self, cx: &mut Cx<'_>) {
        let Some((_, request)) = self.open else { return };
        cx.send(self.server, Message::Request(request));
        cx.set_timer(Timer::Retry, RETRY_US);
    }
}
