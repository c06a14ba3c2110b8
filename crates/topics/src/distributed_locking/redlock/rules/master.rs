//! A Redis master as Redlock uses it: one key that may be set if it is not, and runs out by the
//! master's own clock.

use crate::distributed_locking::job::TTL;
use crate::distributed_locking::redlock::message::Message;
use crate::distributed_locking::redlock::params::{DELAYED_RESTART, OWNER_CHECK};
use crate::distributed_locking::redlock::{Cx, Timer};
use crate::distributed_locking::storage::Request;
use engine::sim::NodeId;

/// The key, while it is set. Its value is the client with the count of its attempts.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Key {
    pub client: NodeId,
    pub request: Request,
    /// When it runs out, by the master's clock. As in Redis this is a time of day, so a clock that
    /// jumps brings it nearer.
    pub expires_us: i64,
}

/// A master's memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Master {
    pub key: Option<Key>,
    /// It answers nobody, because it has just crashed.
    pub silent: bool,
}

impl Master {
    /// With its key from disk, or else without it, and then silent for long enough.
    pub fn restart(key: Option<Key>, disk_knows: bool, cx: &mut Cx<'_>) -> Self {
        let mut master = Master { key, silent: false };
        if let Some(key) = key {
            expire_at(key.expires_us, cx);
        } else if !disk_knows && cx.on(DELAYED_RESTART) {
            cx.rule("stay silent after a crash");
            cx.say(|| "It has lost its key. It answers nobody until any key that it may have had has run out.".to_owned());
            master.silent = true;
            cx.set_timer(Timer::Return, cx.us(TTL));
        }
        master
    }

    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        if self.silent {
            return cx.say(|| "It has just crashed, and does not answer.".to_owned());
        }
        self.expire(cx);
        match *message {
            Message::Set { request } => {
                let is_set = self.set(from, request, cx);
                cx.send(from, Message::SetReply { request, is_set });
            }
            Message::Unlock { request } => self.unlock(from, request, cx),
            Message::SetReply { .. } => {}
        }
    }

    pub fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Expiry => {
                cx.rule("let the key run out");
                self.key = None;
                cx.say(|| "The key runs out.".to_owned());
            }
            Timer::Return => self.silent = false,
            Timer::Job(_) | Timer::Answers => {}
        }
    }

    /// A key whose time is over does not count, whether or not the timer has fired: the clock may
    /// have jumped.
    fn expire(&mut self, cx: &mut Cx<'_>) {
        if self.key.is_some_and(|key| key.expires_us <= cx.clock_us()) {
            cx.rule("let the key run out");
            cx.say(|| "By its clock the key has run out.".to_owned());
            self.key = None;
            cx.cancel_timer(Timer::Expiry);
        }
    }

    /// SET key value NX PX ttl
    fn set(&mut self, client: NodeId, request: Request, cx: &mut Cx<'_>) -> bool {
        cx.rule("set the key");
        if let Some(key) = self.key {
            cx.say(|| format!("The key is already set, by node {}.", key.client));
            return (key.client, key.request) == (client, request);
        }
        let expires_us = cx.clock_us().saturating_add_unsigned(cx.us(TTL));
        self.key = Some(Key { client, request, expires_us });
        expire_at(expires_us, cx);
        cx.say(|| format!("The key was free. Now it has node {client}'s value."));
        true
    }

    /// "Remove the key only if it exists and the value stored at the key is exactly the one I
    /// expect to be."
    fn unlock(&mut self, client: NodeId, request: Request, cx: &mut Cx<'_>) {
        cx.rule("delete the key");
        let Some(key) = self.key else { return };
        if (key.client, key.request) != (client, request) && cx.on(OWNER_CHECK) {
            return cx.say(|| format!("The key holds node {}'s value, so it stays.", key.client));
        }
        self.key = None;
        cx.cancel_timer(Timer::Expiry);
        cx.say(|| format!("It deletes node {}'s key.", key.client));
    }
}

fn expire_at(expires_us: i64, cx: &mut Cx<'_>) {
    let left_us = expires_us.saturating_sub(cx.clock_us());
    cx.set_timer(Timer::Expiry, u64::try_from(left_us).unwrap_or(0));
}
