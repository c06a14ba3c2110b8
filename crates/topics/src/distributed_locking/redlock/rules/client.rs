//! A client of Redlock: the five steps of the specification.

use crate::common::quorum::majority;
use crate::common::text::several;
use crate::common::votes;
use crate::distributed_locking::job::{self, JobTimer, Phase, TTL};
use crate::distributed_locking::redlock::message::Message;
use crate::distributed_locking::redlock::params::{
    ANSWERS, DRIFT_PERCENT, MAJORITY, SUBTRACT_DRIFT, SUBTRACT_ELAPSED,
};
use crate::distributed_locking::redlock::{Client, Cx, Timer, masters};
use engine::sim::NodeId;

/// Redis counts in milliseconds, so an expiry may be off by this much, in microseconds.
const EXPIRY_PRECISION_US: u64 = 2_000;

/// What a client remembers of its present attempt.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Asking {
    /// When it began to ask, by its own clock.
    started_us: i64,
    /// Masters that have set the key, in order.
    pub yes: Vec<NodeId>,
    /// Masters that have answered no, in order.
    pub no: Vec<NodeId>,
    /// Whether it still waits for answers.
    pub counting: bool,
}

impl Client<'_> {
    /// Steps 1 and 2: notes the time, and asks every master for the same key and value. The
    /// specification asks them "sequentially", and later recommends asking all in parallel, as
    /// here.
    pub fn set_everywhere(&mut self, cx: &mut Cx<'_>) {
        cx.rule("ask all masters");
        *self.asking = Asking { started_us: cx.clock_us(), counting: true, ..Asking::default() };
        cx.say(|| "It checks its clock and asks all masters.".to_owned());
        to_masters(Message::Set { request: *self.request }, cx);
        cx.set_timer(Timer::Answers, cx.us(ANSWERS));
        cx.cancel_timer(JobTimer::Retry);
    }

    /// A master has answered the present attempt.
    pub fn on_set_reply(&mut self, from: NodeId, is_set: bool, cx: &mut Cx<'_>) {
        let Asking { yes, no, counting, .. } = &mut *self.asking;
        if !*counting {
            return;
        }
        let list = if is_set { &mut *yes } else { &mut *no };
        votes::add(list, from);
        if yes.len() + no.len() >= usize::from(masters(cx.nodes())) {
            self.count(cx);
        }
    }

    /// "If and only if the client was able to acquire the lock in the majority of the instances,
    /// and the total time elapsed to acquire the lock is less than lock validity time, the lock
    /// is considered to be acquired."
    pub fn count(&mut self, cx: &mut Cx<'_>) {
        if !std::mem::take(&mut self.asking.counting) {
            return;
        }
        cx.cancel_timer(Timer::Answers);
        if self.job.phase != Phase::Locking {
            return;
        }
        cx.rule("count the masters");
        let (yes, until_us) = (self.asking.yes.len(), self.valid_until_us(cx));
        let needed = if cx.on(MAJORITY) { usize::from(majority(masters(cx.nodes()))) } else { 1 };
        if yes >= needed && until_us > cx.clock_us() {
            let left_ms = until_us.saturating_sub(cx.clock_us()) / 1_000;
            cx.say(|| {
                format!(
                    "{} set the key, so it has the lock, for {left_ms} ms.",
                    several(yes, "master")
                )
            });
            return self.locked(0, until_us, cx);
        }
        cx.say(|| {
            format!(
                "{} set the key, and it needed {needed} in time: it unlocks them all and tries \
                 again later.",
                several(yes, "master")
            )
        });
        self.unlock_everywhere(cx);
        job::retry_later(cx);
    }

    /// "Its validity time is considered to be the initial validity time minus the time elapsed",
    /// minus what clocks may drift.
    fn valid_until_us(&self, cx: &Cx<'_>) -> i64 {
        let from_us = if cx.on(SUBTRACT_ELAPSED) { self.asking.started_us } else { cx.clock_us() };
        let ttl_us = cx.us(TTL);
        let drift_us = if cx.on(SUBTRACT_DRIFT) {
            ttl_us * u64::from(cx.params().count(DRIFT_PERCENT)) / 100 + EXPIRY_PRECISION_US
        } else {
            0
        };
        from_us.saturating_add_unsigned(ttl_us).saturating_sub_unsigned(drift_us)
    }

    /// "It will try to unlock all the instances (even the instances it believed it was not able to
    /// lock)."
    pub fn unlock_everywhere(&mut self, cx: &mut Cx<'_>) {
        cx.rule("unlock all masters");
        (self.asking.yes, self.asking.no) = (Vec::new(), Vec::new());
        to_masters(Message::Unlock { request: *self.request }, cx);
    }
}

fn to_masters(message: Message, cx: &mut Cx<'_>) {
    for master in (0..masters(cx.nodes())).map(NodeId) {
        cx.send(master, message);
    }
}
