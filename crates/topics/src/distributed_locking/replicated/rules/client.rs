//! A client of the replicated lock service: finds the leader, asks, renews, releases.

use crate::distributed_locking::job::{self, Phase, TTL};
use crate::distributed_locking::replicated::message::Message;
use crate::distributed_locking::replicated::{Client, Cx, SERVERS, Timer};
use crate::distributed_locking::storage::Token;
use engine::sim::NodeId;

/// What a client remembers of whom it asks.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Asking {
    /// The server that it thinks is the leader.
    pub server: u16,
    /// No server has answered its last question yet.
    waiting: bool,
}

impl Client<'_> {
    /// If nobody answered the last question, there may be another leader by now.
    pub fn begin_to_ask(&mut self) {
        self.asking.server = (self.asking.server + u16::from(self.asking.waiting)) % SERVERS;
        self.asking.waiting = true;
    }

    pub fn ask(&self, cx: &mut Cx<'_>) {
        self.tell(Message::Acquire { request: *self.request, sent_us: cx.monotonic_us() }, cx);
        job::retry_later(cx);
    }

    pub fn renew(&self, cx: &mut Cx<'_>) {
        cx.rule("ask for more time");
        self.tell(Message::Renew { request: *self.request, sent_us: cx.monotonic_us() }, cx);
    }

    pub fn tell(&self, message: Message, cx: &mut Cx<'_>) {
        cx.send(NodeId(self.asking.server), message);
    }

    pub fn on_answer(&mut self, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Granted { request, .. }
                if request != *self.request || self.job.phase == Phase::Idle =>
            {
                cx.say(|| "It no longer needs this lock, and releases it.".to_owned());
                self.tell(Message::Release { request }, cx);
            }
            Message::Granted { token, sent_us, .. } => self.granted(token, sent_us, cx),
            Message::Busy { request } if request == *self.request => {
                self.asking.waiting = false;
                self.lost(cx);
            }
            Message::NotLeader { request, leader } if request == *self.request => {
                self.look_for_leader(leader, cx);
            }
            _ => {}
        }
    }

    /// It counts its time from the question that this answers. The leader began to count later.
    fn granted(&mut self, token: Token, sent_us: i64, cx: &mut Cx<'_>) {
        cx.rule("count from the request");
        let until_us = sent_us.saturating_add_unsigned(cx.us(TTL));
        self.asking.waiting = false;
        if self.job.phase == Phase::Locking {
            cx.say(|| {
                format!("It has the lock: entry {token} of the log says so, and that is its token.")
            });
            job::renew_later(Timer::Renew, cx);
            self.locked(token, until_us, cx);
        } else if self.job.has_lock() && token == self.job.token {
            self.valid_until(until_us.max(self.job.until_us), cx);
        }
    }

    fn look_for_leader(&mut self, leader: Option<NodeId>, cx: &mut Cx<'_>) {
        let Some(leader) = leader.filter(|leader| leader.0 != self.asking.server) else { return };
        self.asking.server = leader.0;
        match self.job.phase {
            Phase::Idle => self.tell(Message::Release { request: *self.request }, cx),
            Phase::Locking => self.ask(cx),
            _ => self.renew(cx),
        }
    }
}
