//! What a client wants a lock for: lock, read the counter, work, write it back, unlock. The same
//! for every lock of this lesson; how a client gets the lock and gives it back is each lock's own.
//!
//! ```text
//!   Idle ─▶ Locking ─▶ Reading ─▶ Working ─▶ check ─▶ Sending ─▶ Writing ─▶ Idle
//!             lock       Read                 still     20 ms      Write    unlock
//!                                             mine?
//! ```
//!
//! The write leaves 20 ms after the check, because in a real system some time always passes. A
//! client that freezes in between has checked in vain.

use super::protocol::{Cx, Lock, storage_at};
use super::storage::{Request, StoreMessage, Token};
use super::token_params::RENEW;
use crate::common::fit::keep_ordered;
use engine::sim::tuning::{Changed, Settings};
use engine::sim::{self, ArgumentKind, CommandId, Commands, Outcome, Timers, params};

/// Time from the check of the lock to the departure of the write, in microseconds.
const SENDING_US: u64 = 20_000;
/// How often a holder renews within a time to live.
const RENEWALS: u64 = 3;

// The params of every lock begin with these.
params! {
    /// A lock that is neither renewed nor released for this long runs out, and another client may
    /// get it.
    pub TTL = ttl_ms("Time to live (TTL)"): 200..=60_000 ms, default 1_500;

    /// The least time between reading and writing.
    pub WORK_MIN = work_min_ms("Shortest work"): 0..=60_000 ms, default 400;

    /// The most time between reading and writing.
    pub WORK_MAX = work_max_ms("Longest work"): 0..=60_000 ms, default 400;

    /// A client that got no lock, or no answer, asks again after a random pause of 50% to 150% of
    /// this time.
    pub RETRY = retry_ms("Pause before the next try"): 100..=5_000 ms, step 50, default 400;

    /// Each client starts another addition by itself, a while after the last.
    pub REPEAT = repeat("Clients come back for more"): toggle;

    /// A client gives up once its lock has run out by its own clock, counted from when it asked.
    /// Without this rule it writes however late it is, and only a fencing token can stop it.
    pub VALIDITY_CHECK = validity_check("Clients watch their own time"): rule protects "no-lost-update";
}

/// What every lock asks of its settings.
pub fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    keep_ordered(settings, changed, WORK_MIN, WORK_MAX);
    Ok(())
}

/// What a client may be told to do.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// Add this to the counter, under the lock.
    Add(i64),
}

impl Commands for Command {
    const COMMANDS: &'static [sim::Request<Self>] = &[sim::Request::new(
        "add",
        "Lock, add, unlock",
        "The client gets the lock, reads the counter, works, writes the sum back, and releases the lock.",
        |given| Ok(Command::Add(given.number(0))),
    )
    .taking(&[("amount", ArgumentKind::Number { min: 1, max: 99, default: 1 })])];

    fn in_words(&self) -> Option<String> {
        let Self::Add(amount) = self;
        Some(format!("add {amount} to the counter"))
    }
}

/// What every client waits for, whatever its lock.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum JobTimer {
    /// No answer came, or the lock was taken.
    #[timer("next try", "try again now")]
    Retry,
    /// Its lock runs out by its own clock.
    #[timer("validity of its lock", "let its lock run out")]
    Validity,
    /// Its work is done.
    #[timer("end of its work", "finish the work now")]
    Work,
    /// Its write leaves.
    #[timer("departure of its write", "send the write now")]
    Send,
}

/// Where a client is in its job.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Phase {
    #[default]
    Idle,
    /// It asks for the lock.
    Locking,
    /// It has the lock, and asks for the counter.
    Reading,
    /// It works on what it read.
    Working,
    /// It has checked that it still has the lock, and its write is about to leave.
    Sending,
    /// Its write is on the way.
    Writing,
}

/// A client's job.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Job {
    pub phase: Phase,
    /// Who asked for it; `None` if the client came back by itself.
    asked_by: Option<CommandId>,
    /// How much to add.
    pub amount: i64,
    /// The token of its lock.
    pub token: Token,
    /// When its lock runs out, by its own clock.
    pub until_us: i64,
    /// The counter as it read it.
    pub value: i64,
    /// How many writes there had been then.
    seen: u32,
}

impl Job {
    /// Whether the client thinks that it has the lock.
    pub fn has_lock(&self) -> bool {
        !matches!(self.phase, Phase::Idle | Phase::Locking)
    }
}

/// A client in a handler's hands.
pub struct Client<'a, L: Lock> {
    /// Its count of attempts to get the lock; on disk.
    pub request: &'a mut Request,
    pub job: &'a mut Job,
    /// What else it remembers of its lock.
    pub asking: &'a mut L::Asking,
}

/// A client starts.
pub fn start<L: Lock>(cx: &mut Cx<'_, L>) -> Job {
    come_back(cx);
    Job::default()
}

/// An idle client that comes back for more begins after a while.
pub fn come_back<L: Lock>(cx: &mut Cx<'_, L>) {
    if cx.on(REPEAT) {
        retry_later(cx);
    }
}

/// Whether a node that starts on a blank disk may have run before, on another. Only the start of the
/// run is known to have no past.
pub fn may_have_run<L: Lock>(cx: &Cx<'_, L>) -> bool {
    cx.clock_us() != 0
}

fn lease_clock_us<L: Lock>(cx: &Cx<'_, L>) -> i64 {
    if L::MONOTONIC { cx.monotonic_us() } else { cx.clock_us() }
}

/// Arms the next try: from half to one and a half times the pause, so that two clients do not keep
/// in step.
pub fn retry_later<L: Lock>(cx: &mut Cx<'_, L>) {
    let pause_us = cx.us(RETRY);
    cx.set_timer_between(JobTimer::Retry, pause_us / 2, pause_us + pause_us / 2);
}

/// Arms the next renewal, if the holder renews.
pub fn renew_later<L: Lock>(timer: L::Timer, cx: &mut Cx<'_, L>) {
    if cx.on(RENEW) {
        cx.set_timer(timer, cx.us(TTL) / RENEWALS);
    }
}

impl<L: Lock> Client<'_, L> {
    pub fn on_command(&mut self, id: CommandId, Command::Add(amount): Command, cx: &mut Cx<'_, L>) {
        if self.job.phase != Phase::Idle {
            return cx.reply(id, Outcome::Refused("this client is busy with another addition"));
        }
        self.begin(Some(id), amount, cx);
    }

    fn begin(&mut self, asked_by: Option<CommandId>, amount: i64, cx: &mut Cx<'_, L>) {
        cx.rule("begin a job");
        *self.job = Job { phase: Phase::Locking, asked_by, amount, ..Job::default() };
        *self.request += 1;
        L::acquire(self, cx);
    }

    /// The client has the lock, until `until_us` by its own clock.
    pub fn locked(&mut self, token: Token, until_us: i64, cx: &mut Cx<'_, L>) {
        self.job.phase = Phase::Reading;
        self.job.token = token;
        if self.valid_until(until_us, cx) {
            self.read(cx);
        } else {
            self.give_up("the lock ran out before the work began", cx);
        }
    }

    /// Its lock lasts until then, by its own clock. Says whether that is still to come.
    pub fn valid_until(&mut self, until_us: i64, cx: &mut Cx<'_, L>) -> bool {
        self.job.until_us = until_us;
        if !cx.on(VALIDITY_CHECK) {
            return true;
        }
        let left_us = u64::try_from(until_us.saturating_sub(lease_clock_us(cx))).unwrap_or(0);
        if left_us > 0 {
            cx.set_timer(JobTimer::Validity, left_us);
        }
        left_us > 0
    }

    fn read(&self, cx: &mut Cx<'_, L>) {
        cx.rule("read");
        let message = StoreMessage::Read { request: *self.request, token: self.job.token };
        cx.send(storage_at::<L>(cx.nodes()), message);
        retry_later(cx);
    }

    fn write(&mut self, cx: &mut Cx<'_, L>) {
        cx.rule("write");
        self.job.phase = Phase::Writing;
        let message = StoreMessage::Write {
            request: *self.request,
            token: self.job.token,
            value: self.job.value + self.job.amount,
            seen: self.job.seen,
        };
        cx.send(storage_at::<L>(cx.nodes()), message);
        retry_later(cx);
    }

    /// An answer from the storage. One to an earlier request is too late.
    pub fn on_stored(&mut self, message: &StoreMessage, cx: &mut Cx<'_, L>) {
        let (request, job) = (*self.request, &mut *self.job);
        match (*message, job.phase) {
            (StoreMessage::Value { request: of, value, version }, Phase::Reading)
                if of == request =>
            {
                cx.rule("work");
                (job.value, job.seen, job.phase) = (value, version, Phase::Working);
                cx.say(|| format!("It has read {value} and works on it."));
                cx.cancel_timer(JobTimer::Retry);
                cx.set_timer_between(JobTimer::Work, cx.us(WORK_MIN), cx.us(WORK_MAX));
            }
            (StoreMessage::Written { request: of }, Phase::Writing) if of == request => {
                let sum = job.value + job.amount;
                cx.say(|| format!("Its write of {sum} is done, so it releases the lock."));
                self.end(Outcome::Done(sum), cx);
            }
            (StoreMessage::Stale { request: of }, Phase::Reading | Phase::Writing)
                if of == request =>
            {
                self.give_up("the storage has seen a later holder of the lock", cx);
            }
            _ => cx.say(|| "It no longer waits for this.".to_owned()),
        }
    }

    pub fn on_timer(&mut self, timer: JobTimer, cx: &mut Cx<'_, L>) {
        match (timer, self.job.phase) {
            (JobTimer::Retry, Phase::Idle) => self.begin(None, 1, cx),
            (JobTimer::Retry, Phase::Locking) => L::acquire_again(self, cx),
            (JobTimer::Retry, Phase::Reading) => self.read(cx),
            (JobTimer::Retry, Phase::Writing) if self.is_valid(cx) => self.write(cx),
            (JobTimer::Retry, Phase::Writing) => {
                cx.say(|| {
                    "No reply, and the lock has expired: it cannot tell whether its write succeeded."
                        .to_owned()
                });
                self.job.asked_by = None;
                self.give_up("nobody can tell what became of its write", cx);
            }
            // A write that is on its way cannot be called back.
            (JobTimer::Validity, Phase::Reading | Phase::Working) => {
                self.give_up("the lock ran out before the write", cx);
            }
            (JobTimer::Work, Phase::Working) => self.check(cx),
            (JobTimer::Send, Phase::Sending) => {
                cx.say(|| "Its write leaves. It does not look at the clock again.".to_owned());
                self.write(cx);
            }
            _ => {}
        }
    }

    /// Whether the lock has time left by the client's own clock, or the client does not check.
    fn is_valid(&self, cx: &Cx<'_, L>) -> bool {
        self.job.until_us > lease_clock_us(cx) || !cx.on(VALIDITY_CHECK)
    }

    /// Does it still have the lock, as far as it can tell?
    fn check(&mut self, cx: &mut Cx<'_, L>) {
        cx.rule("check the time left");
        if !self.is_valid(cx) {
            return self.give_up("the lock ran out before the write", cx);
        }
        if cx.on(VALIDITY_CHECK) {
            let left_ms = self.job.until_us.saturating_sub(lease_clock_us(cx)) / 1_000;
            cx.say(|| {
                format!(
                    "By its own clock its lock is good for another {left_ms} ms, so it will write."
                )
            });
        } else {
            cx.say(|| {
                "Its work is done. It does not check whether it still has the lock.".to_owned()
            });
        }
        self.job.phase = Phase::Sending;
        cx.set_timer(JobTimer::Send, SENDING_US);
    }

    /// The keepers say that another client has the lock. Once the holder has checked and its write
    /// is on the way, it no longer asks itself that question.
    pub fn lost(&mut self, cx: &mut Cx<'_, L>) {
        if !matches!(self.job.phase, Phase::Reading | Phase::Working) {
            return;
        }
        if cx.on(VALIDITY_CHECK) {
            return self.give_up("the service says that the lock is gone", cx);
        }
        cx.say(|| "The service says that the lock is gone. It carries on regardless.".to_owned());
    }

    /// The lock is lost: nothing is written, or nothing more.
    fn give_up(&mut self, why: &'static str, cx: &mut Cx<'_, L>) {
        cx.rule("give up");
        cx.say(|| format!("It gives up: {why}."));
        self.end(Outcome::Refused(why), cx);
    }

    fn end(&mut self, outcome: Outcome, cx: &mut Cx<'_, L>) {
        cx.rule("release the lock");
        if let Some(id) = self.job.asked_by {
            cx.reply(id, outcome);
        }
        *self.job = Job::default();
        for timer in [JobTimer::Validity, JobTimer::Work, JobTimer::Send, JobTimer::Retry] {
            cx.cancel_timer(timer);
        }
        come_back(cx);
        L::release(self, cx);
    }
}
