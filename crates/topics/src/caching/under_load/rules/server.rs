//! The web server: it takes requests, refills the cache, and counts how its requests end.

use crate::caching::under_load::params::{KEYS, ONE_LEASE, RATE, TIMEOUT};
use crate::caching::under_load::{Cx, Key, Message, Read, Stable, Timer};
use crate::caching::{CACHE, DATABASE, zipf};
use engine::sim::sorted::SortedMap;
use engine::sim::{CommandId, Outcome, rng};
use std::rc::Rc;

const SECOND_US: u64 = 1_000_000;
/// How often waiting requests ask the cache again.
const TICKS_PER_S: u32 = 5;
/// How many past seconds the server remembers.
const SECONDS_MAX: usize = 60;

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Server {
    pub open: SortedMap<Read, Open>,
    /// The requests that the cache has told to wait.
    waiting: Vec<Read>,
    ticks: u32,
    this_second: Second,
    /// The latest comes last. Snapshots share the list.
    pub seconds: Rc<Vec<Second>>,
}

#[derive(Clone, Copy, PartialEq, Hash, Debug)]
pub struct Open {
    deadline_us: i64,
    client: Option<CommandId>,
}

/// What happened in one second.
#[derive(Clone, Copy, PartialEq, Hash, Debug, Default)]
pub struct Second {
    /// When it ended, in seconds since the server started.
    pub number: u32,
    pub answered: u32,
    pub failed: u32,
    pub queries: u32,
}

/// Requests arrive as a Poisson process.
pub fn await_arrival(cx: &mut Cx<'_>) {
    if let Some(mean_us) = SECOND_US.checked_div(cx.params().count(RATE).into()) {
        let bits = u64::from(cx.random_u32()) << 32;
        cx.set_timer(Timer::Arrival, rng::exponential(bits, mean_us).max(1));
    }
}

fn await_tick(cx: &mut Cx<'_>) {
    cx.set_timer(Timer::Tick, SECOND_US / u64::from(TICKS_PER_S));
}

impl Server {
    pub fn start(cx: &mut Cx<'_>) -> Self {
        await_arrival(cx);
        await_tick(cx);
        Server::default()
    }

    pub fn take_arrival(&mut self, disk: &mut Stable, cx: &mut Cx<'_>) {
        let key = zipf::draw(cx.params().count(KEYS), cx.random_u32());
        self.ask_cache(disk, key, None, cx);
        await_arrival(cx);
    }

    pub fn ask_cache(
        &mut self,
        disk: &mut Stable,
        key: Key,
        client: Option<CommandId>,
        cx: &mut Cx<'_>,
    ) {
        cx.rule("ask the cache");
        disk.requests += 1;
        let read = Read { number: disk.requests, key };
        let deadline_us = cx.monotonic_us() + cx.us(TIMEOUT).cast_signed();
        self.open.insert(read, Open { deadline_us, client });
        cx.send(CACHE, Message::Get { read, is_retry: false });
    }

    pub fn receive(&mut self, message: Message, cx: &mut Cx<'_>) {
        self.time_out(cx);
        match message {
            Message::Hit(read) => self.end(read, Outcome::Done(read.key.into()), cx),
            Message::Wait(read) if !self.waiting.contains(&read) => self.waiting.push(read),
            Message::Miss(read) if self.open.contains_key(&read) => self.ask_database(read, cx),
            Message::Row(read) if self.open.contains_key(&read) => self.refill(read, cx),
            Message::Miss(read) | Message::Row(read) | Message::Busy(read) => {
                self.give_up(read, cx)
            }
            _ => {}
        }
    }

    pub fn tick(&mut self, cx: &mut Cx<'_>) {
        self.time_out(cx);
        self.ask_again(cx);
        await_tick(cx);

        self.ticks += 1;
        if self.ticks.is_multiple_of(TICKS_PER_S) {
            let seconds = Rc::make_mut(&mut self.seconds);
            seconds.push(Second { number: self.ticks / TICKS_PER_S, ..self.this_second });
            seconds.drain(..seconds.len().saturating_sub(SECONDS_MAX));
            self.this_second = Second::default();
        }
    }

    pub fn last_second(&self) -> Second {
        self.seconds.last().copied().unwrap_or_default()
    }

    /// The seconds that it remembers, and the one that is under way.
    pub fn recent_seconds(&self) -> impl Iterator<Item = &Second> {
        self.seconds.iter().chain([&self.this_second])
    }

    fn ask_database(&mut self, read: Read, cx: &mut Cx<'_>) {
        cx.rule("ask the database");
        self.this_second.queries += 1;
        cx.send(DATABASE, Message::Query(read));
    }

    fn refill(&mut self, read: Read, cx: &mut Cx<'_>) {
        cx.rule("refill");
        cx.send(CACHE, Message::Set(read.key));
        self.end(read, Outcome::Done(read.key.into()), cx);
    }

    fn ask_again(&mut self, cx: &mut Cx<'_>) {
        self.waiting.retain(|read| self.open.contains_key(read));
        if !self.waiting.is_empty() {
            cx.rule("ask again");
        }
        for read in self.waiting.drain(..) {
            cx.send(CACHE, Message::Get { read, is_retry: true });
        }
    }

    fn time_out(&mut self, cx: &mut Cx<'_>) {
        let overdue = self.open.iter().filter(|(_, open)| open.deadline_us <= cx.monotonic_us());
        let overdue = Vec::from_iter(overdue.map(|(read, _)| *read));
        if !overdue.is_empty() {
            cx.rule("time out");
        }
        for read in overdue {
            self.end(read, Outcome::Refused("The request timed out."), cx);
        }
    }

    /// The database is busy, or the request has timed out already.
    fn give_up(&mut self, read: Read, cx: &mut Cx<'_>) {
        cx.rule("give up a refill");
        self.end(read, Outcome::Refused("The database is too busy."), cx);
        if cx.on(ONE_LEASE) {
            cx.send(CACHE, Message::Release(read.key));
        }
    }

    fn end(&mut self, read: Read, outcome: Outcome, cx: &mut Cx<'_>) {
        let Some(open) = self.open.remove(&read) else { return };
        match outcome {
            Outcome::Done(_) => self.this_second.answered += 1,
            Outcome::Refused(_) => self.this_second.failed += 1,
        }
        if let Some(client) = open.client {
            cx.reply(client, outcome);
        }
    }
}
