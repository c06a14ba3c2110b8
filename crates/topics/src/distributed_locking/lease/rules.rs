//! The lock service, and what an observer keeps of it.

use super::message::Message;
use super::params::{EXPIRY, LOCK_DELAY, OWNER_CHECK, PERSISTED};
use super::{Cx, Lease, SERVICE, Timer};
use crate::distributed_locking::job::TTL;
use crate::distributed_locking::protocol::{self, Locked};
use crate::distributed_locking::storage::{Request, Token};
use engine::sim::{Broken, Choice, NodeId, Timers as _, Transition};

/// Who has the lock.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Holding {
    pub client: NodeId,
    /// Which of its turns. With the client it is unique.
    pub request: Request,
    pub token: Token,
}

/// The service; on disk.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Service {
    pub holding: Option<Holding>,
    /// The last token handed out.
    pub token: Token,
    /// Nobody gets the lock, because a lease has just run out.
    pub delayed: bool,
}

impl Service {
    /// The service cannot know how long it was down, so the lease of a holder starts over.
    pub fn start(&mut self, cx: &mut Cx<'_>) {
        cx.rule("start from disk");
        if !cx.on(PERSISTED) {
            if self.holding.is_some() {
                cx.say(|| {
                    "It has lost its table: it knows of no holder, and of no token.".to_owned()
                });
            }
            *self = Service::default();
        }
        self.watch_holder(cx);
        if std::mem::take(&mut self.delayed) {
            self.delay(cx);
        }
    }

    /// Starts the lease of the holder, if there is one.
    pub fn watch_holder(&self, cx: &mut Cx<'_>) {
        if self.holding.is_some() {
            start_lease(cx);
        }
    }

    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Acquire { request, sent_us } => self.acquire(from, request, sent_us, cx),
            Message::Renew { request, sent_us } if self.is_holder(from, request) => {
                cx.rule("renew the lease");
                cx.say(|| format!("Node {from} has the lock, and its time starts over."));
                start_lease(cx);
                cx.send(from, Message::Renewed { request, sent_us });
            }
            Message::Renew { request, .. } => {
                cx.say(|| {
                    format!("Node {from} no longer has the lock, so there is nothing to renew.")
                });
                cx.send(from, Message::Gone { request });
            }
            Message::Release { request } => self.release(from, request, cx),
            _ => {}
        }
    }

    pub fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Expiry => {
                if let Some(holding) = self.holding.take() {
                    cx.rule("let the lease run out");
                    cx.say(|| {
                        format!(
                            "Node {}'s lease expires. The service cannot tell whether that node knows.",
                            holding.client
                        )
                    });
                    self.delay(cx);
                }
            }
            Timer::Delay => self.delayed = false,
            Timer::Job(_) | Timer::Renew => {}
        }
    }

    fn is_holder(&self, client: NodeId, request: Request) -> bool {
        self.holding.is_some_and(|holding| (holding.client, holding.request) == (client, request))
    }

    /// "A lease is a contract that gives its holder specified rights over property for a limited
    /// period of time."
    fn acquire(&mut self, client: NodeId, request: Request, sent_us: i64, cx: &mut Cx<'_>) {
        match self.holding {
            Some(holding) if !self.is_holder(client, request) => {
                cx.rule("say that the lock is taken");
                cx.say(|| {
                    format!("Node {} has the lock, so node {client} must wait.", holding.client)
                });
                return cx.send(client, Message::Busy { request });
            }
            None if self.delayed => {
                cx.rule("wait for the lock-delay");
                cx.say(|| format!("A lease has just run out, so node {client} must wait for the end of the lock-delay."));
                return cx.send(client, Message::Busy { request });
            }
            None => {
                cx.rule("grant the lease");
                self.token += 1;
                self.holding = Some(Holding { client, request, token: self.token });
                let token = self.token;
                cx.say(|| format!("The lock is free: node {client} gets it, with token {token}."));
            }
            Some(_) => {}
        }
        start_lease(cx);
        cx.send(client, Message::Granted { request, token: self.token, sent_us });
    }

    fn release(&mut self, from: NodeId, request: Request, cx: &mut Cx<'_>) {
        let Some(holding) = self.holding else { return };
        cx.rule("take the lock back");
        if !self.is_holder(from, request) && cx.on(OWNER_CHECK) {
            return cx.say(|| {
                format!(
                    "Node {} has the lock, so node {from}'s release does not count.",
                    holding.client
                )
            });
        }
        self.holding = None;
        cx.cancel_timer(Timer::Expiry);
        cx.say(|| format!("Node {from} releases node {}'s lock.", holding.client));
    }

    /// "If a lock becomes free because the holder has failed or become inaccessible, the lock
    /// server will prevent other clients from claiming the lock for a period called the
    /// lock-delay" (Chubby, §2.4).
    fn delay(&mut self, cx: &mut Cx<'_>) {
        let delay_us = cx.us(LOCK_DELAY);
        self.delayed = delay_us > 0;
        if self.delayed {
            cx.set_timer(Timer::Delay, delay_us);
        }
    }
}

fn start_lease(cx: &mut Cx<'_>) {
    if cx.on(EXPIRY) {
        cx.set_timer(Timer::Expiry, cx.us(TTL));
    }
}

/// What an observer keeps of the service: whether it ever took the lock from its holder.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Lending {
    holding: Option<Holding>,
    /// The first lock that was taken from its holder before its time.
    taken_away: Option<Holding>,
}

impl Lending {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Transition<'_, Locked<Lease>>) {
        let Some(service) = seen.disk(SERVICE).and_then(protocol::Disk::keeper) else { return };
        if let Some(holding) = self.holding.filter(|holding| service.holding != Some(*holding))
            && !is_end(holding, seen)
        {
            self.taken_away = self.taken_away.or(Some(holding));
        }
        self.holding = service.holding;
    }

    /// The invariant `lease-honoured`.
    pub fn check(&self) -> Result<(), Broken> {
        let Some(holding) = self.taken_away else { return Ok(()) };
        let says =
            format!("The service took the lock from node {} while its lease ran.", holding.client);
        Err(Broken { nodes: vec![SERVICE, holding.client], says })
    }
}

/// Whether a holding may end by this step: its time is over, or its holder releases it.
fn is_end(holding: Holding, seen: &Transition<'_, Locked<Lease>>) -> bool {
    match (seen.step().choice, seen.delivered()) {
        (Choice::Fire(id), _) => id.code == Timer::Expiry.code(),
        (_, Some((id, protocol::Message::Lock(Message::Release { request })))) => {
            (id.from, *request) == (holding.client, holding.request)
        }
        _ => false,
    }
}
