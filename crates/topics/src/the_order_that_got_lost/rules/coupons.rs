//! Redeeming a coupon: a service reads the balance from replica 4 and writes it back, under a lease
//! from replica 5, with or without fencing tokens (Kleppmann, "How to do distributed locking", 2016).

use super::replica::Row;
use super::service::{ATTEMPTS_MAX, call_number};
use crate::the_order_that_got_lost::message::{Answer, Message, Request, RequestId};
use crate::the_order_that_got_lost::params::{FENCING_TOKENS, PAUSE};
use crate::the_order_that_got_lost::{Cx, GATEWAY, REPLICAS, RETRY_US, SERVICES, Timer};
use engine::sim::NodeId;
use engine::sim::sorted::SortedMap;

pub const BALANCES: NodeId = REPLICAS[0];
const LOCKS: NodeId = REPLICAS[1];
const LEASE_US: i64 = 200_000;

/// Numbers an account's leases from 1.
type Token = u32;

/// The coupons that were credited, one bit for each, by the step of its request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Balance(u8);

impl Balance {
    fn with(self, step: u32) -> Self {
        Self(self.0 | 1 << step)
    }
    pub fn includes(self, step: u32) -> bool {
        self.with(step) == self
    }
    pub fn text(self) -> String {
        format!("${}", 10 * self.0.count_ones())
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Step {
    Acquire,
    Granted(Token),
    Read(Token),
    Value(Token, Balance),
    Write(Token, Balance),
    Written(Token),
    Fenced(Token),
    Release(Token),
}

/// An account's lock.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Lock {
    token: Token,
    /// The step of the request that holds the lease, and when the lease ends.
    holder: Option<(u32, i64)>,
}

/// An account's balance, and the highest token that has read or written it.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Wallet {
    pub balance: Balance,
    highest: Token,
}

/// A replica's answer to a service, if there is one.
pub fn serve(row: &mut Row, id: RequestId, step: Step, cx: &mut Cx<'_>) -> Option<Step> {
    match step {
        Step::Acquire => row.lock.acquire(id, cx),
        Step::Release(token) if token == row.lock.token => {
            row.lock.holder = None;
            None
        }
        Step::Read(token) => Some(row.wallet.get_or_insert_default().access(token, None, cx)),
        Step::Write(token, new) => {
            Some(row.wallet.get_or_insert_default().access(token, Some(new), cx))
        }
        _ => None,
    }
}

impl Lock {
    /// Stays silent while another request holds the lease, and the service retries.
    fn acquire(&mut self, id: RequestId, cx: &mut Cx<'_>) -> Option<Step> {
        cx.rule("grant a lease");
        if self.holder.is_some_and(|(step, end_us)| step != id.step && cx.monotonic_us() < end_us) {
            cx.say(|| "This account is locked.".to_owned());
            return None;
        }
        self.token += 1;
        self.holder = Some((id.step, cx.monotonic_us() + LEASE_US));
        Some(Step::Granted(self.token))
    }
}

impl Wallet {
    /// A read raises the fence too, or an old holder could write between it and the write after it.
    fn access(&mut self, token: Token, new: Option<Balance>, cx: &mut Cx<'_>) -> Step {
        cx.rule("read or write a balance");
        if cx.on(FENCING_TOKENS) && token < self.highest {
            cx.say(|| format!("I have seen token {}, so I refuse token {token}.", self.highest));
            return Step::Fenced(token);
        }
        self.highest = self.highest.max(token);
        let Some(new) = new else { return Step::Value(token, self.balance) };
        self.balance = new;
        Step::Written(token)
    }
}

/// The coupons that a service is redeeming, by the number of the call.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Coupons(SortedMap<u32, Job>);

#[derive(Clone, PartialEq, Hash, Debug)]
struct Job {
    request: Request,
    /// The message to send, or whose answer is awaited.
    step: Step,
    /// How often the job's timer has fired.
    waits: u8,
    has_paused: bool,
}

impl Coupons {
    pub fn requests(&self) -> impl Iterator<Item = &Request> {
        self.0.values().map(|job| &job.request)
    }

    pub fn begin(&mut self, request: &Request, cx: &mut Cx<'_>) {
        let job = || Job { request: *request, step: Step::Acquire, waits: 0, has_paused: false };
        self.0.get_or_insert_with(call_number(request.id), job).ask(cx);
    }

    pub fn retry(&mut self, call: u32, cx: &mut Cx<'_>) {
        let Some(job) = self.0.get_mut(&call) else { return };
        job.waits += 1;
        if job.waits < ATTEMPTS_MAX {
            return job.ask(cx);
        }
        cx.send(GATEWAY, job.request.respond(Answer::Error));
        self.0.remove(&call);
    }

    pub fn receive(&mut self, id: RequestId, answer: Step, cx: &mut Cx<'_>) {
        cx.rule("redeem a coupon");
        let call = call_number(id);
        let Some(job) = self.0.get_mut(&call) else { return };
        job.step = match (job.step, answer) {
            (Step::Acquire, Step::Granted(token)) => Step::Read(token),
            (Step::Read(held), Step::Value(token, balance)) if held == token => {
                Step::Write(token, balance.with(id.step))
            }
            (Step::Read(held) | Step::Write(held, _), Step::Fenced(token)) if held == token => {
                Step::Acquire
            }
            (Step::Write(held, _), Step::Written(token)) if held == token => {
                cx.send(LOCKS, Message::Coupon(id, Step::Release(token)));
                cx.send(GATEWAY, job.request.respond(Answer::Ok));
                cx.cancel_timer(Timer::Retry(call));
                self.0.remove(&call);
                return;
            }
            _ => return,
        };
        let pauses = cx.me() == SERVICES[1] && cx.us(PAUSE) > 0 && !job.has_paused;
        if pauses && matches!(job.step, Step::Write(..)) {
            job.has_paused = true;
            return cx.set_timer(Timer::Retry(call), cx.us(PAUSE));
        }
        job.ask(cx);
    }
}

impl Job {
    fn ask(&self, cx: &mut Cx<'_>) {
        cx.rule("redeem a coupon");
        let replica = if self.step == Step::Acquire { LOCKS } else { BALANCES };
        cx.send(replica, Message::Coupon(self.request.id, self.step));
        cx.set_timer(Timer::Retry(call_number(self.request.id)), RETRY_US);
    }
}
