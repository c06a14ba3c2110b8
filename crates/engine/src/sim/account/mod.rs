//! One account of every request in a run, whether a customer, the reader, a script, or an algorithm's own
//! client has made it.
//!
//! It is an observer: no handler sees it, and it is no part of a fingerprint. It belongs to the clock's
//! world, so it is rewound with that. Only a [store](super::customers::Store) has answers that it can call wrong.
//!
//! - `register`: which reads are stale. `losses`: which writes are lost.
//! - `totals`: the counts. `service`: how each customer fares. `strip`: the same over time.

mod losses;
mod register;
mod service;
mod strip;
mod totals;

pub use service::{Failing, Fare, Outage, Service};
pub use strip::{Cell, Strip};
pub use totals::Totals;

use super::customers::{Store, Use};
use super::sorted::SortedMap;
use super::{Broken, CommandId, NodeId, World};
use losses::{Losses, Receipt};
use register::Register;
use serde::{Deserialize, Serialize};

/// Without customers, an answer that takes longer than this is slow, in microseconds.
const SLOW_US: u64 = 500_000;

/// What came of a request, from the best to the worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Grade {
    /// It got a right answer in good time.
    Served,
    /// The answer was right, but took more than half of the timeout.
    Slow,
    /// It is certain to have had no effect.
    Refused,
    /// Its client gave up. A write may still have happened.
    Unanswered,
    /// A stale read, or an acknowledged write that was lost.
    Wrong,
}

impl Grade {
    /// All grades, in order.
    pub const ALL: [Grade; 5] =
        [Grade::Served, Grade::Slow, Grade::Refused, Grade::Unanswered, Grade::Wrong];

    /// Whether the request was refused or unanswered.
    pub fn is_failure(self) -> bool {
        matches!(self, Grade::Refused | Grade::Unanswered)
    }
}

/// How a request ended.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Ending {
    /// What came of it. A write that is lost later is not wrong yet.
    pub grade: Grade,
    /// Whether it was a write.
    pub is_write: bool,
    /// How long its client waited.
    pub waited_ms: u32,
    /// For a stale read: how long before it began its value had been overwritten.
    pub age_ms: u32,
    /// The name of the write that a read has seen, if there is one and it is this small.
    pub seen: Option<u32>,
}

/// A step of a run. The steps order the requests, since several may share a microsecond.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Moment {
    /// The step's number.
    pub step: u64,
    /// Its time, in virtual microseconds.
    pub time_us: u64,
}

/// What a client got.
#[derive(Clone, Copy, Debug)]
pub(super) enum Reply {
    /// The algorithm's number, and for a read the name of the write that it stands for.
    Done {
        answer: i64,
        seen: Option<u64>,
    },
    Refused,
    Silence,
}

impl Reply {
    /// The answer that this node has just given.
    pub fn of(store: &Store, world: &World, node: NodeId, is_write: bool, answer: i64) -> Self {
        let seen = if is_write { None } else { (store.seen)(world, node, answer) };
        Reply::Done { answer, seen }
    }
}

/// A request that has begun.
#[derive(Clone, Copy)]
struct Asked {
    /// The index of its customer's place, if a customer made it.
    place: Option<u8>,
    /// `None` unless the algorithm is a store.
    what: Option<Use>,
    began: Moment,
}

/// The first harm of each kind that a run has done.
#[derive(Clone, Copy, Default)]
struct Harms {
    stale_ms: Option<u32>,
    is_unordered: bool,
}

/// The account of a run so far.
#[derive(Clone)]
pub struct Account {
    slow_us: u64,
    open: SortedMap<CommandId, Asked>,
    /// One for each key in use.
    registers: Vec<Register>,
    losses: Losses,
    harms: Harms,
    /// The age of each stale read that was a command.
    stale_commands: SortedMap<CommandId, u32>,
    /// Requests from before this time are left out of the totals and the outages.
    from_us: u64,
    totals: Totals,
    services: Vec<Service>,
    strip: Strip,
    /// When a write was last acknowledged.
    written_us: u64,
}

impl Account {
    pub(super) fn new(world: &World) -> Self {
        let customers = world.params().customers();
        let places = if customers.is_some() { world.places().len() } else { 0 };
        Account {
            slow_us: customers.map_or(SLOW_US, |customers| customers.timeout_us() / 2),
            open: SortedMap::new(),
            registers: Vec::new(),
            losses: Losses::default(),
            harms: Harms::default(),
            stale_commands: SortedMap::new(),
            from_us: 0,
            totals: Totals::default(),
            services: vec![Service::default(); places],
            strip: Strip::new(places),
            written_us: 0,
        }
    }

    /// The counts.
    pub fn totals(&self) -> &Totals {
        &self.totals
    }

    /// How the customer of each place fares.
    pub fn services(&self) -> &[Service] {
        &self.services
    }

    /// What the customers got over time.
    pub fn strip(&self) -> &Strip {
        &self.strip
    }

    /// If the command with this id was a stale read: its age, in milliseconds.
    pub fn age_ms(&self, id: CommandId) -> Option<u32> {
        self.stale_commands.get(&id).copied()
    }

    /// The promise that no read is stale.
    pub fn check_fresh(&self) -> Result<(), Broken> {
        let Some(age_ms) = self.harms.stale_ms else { return Ok(()) };
        broken(format!("A read returned a value that had been overwritten {age_ms} ms before."))
    }

    /// The promise that one machine could have given all answers.
    pub fn check_linearizable(&self) -> Result<(), Broken> {
        self.check_fresh()?;
        if self.harms.is_unordered {
            return broken("No order of the requests explains what a read returned.".to_owned());
        }
        Ok(())
    }

    /// The promise that no acknowledged write is lost.
    pub fn check_kept(&self) -> Result<(), Broken> {
        if self.losses.has_any() {
            return broken(
                "A write was acknowledged, and the store goes on without it.".to_owned(),
            );
        }
        Ok(())
    }

    pub(super) fn written_us(&self) -> u64 {
        self.written_us
    }

    /// Whether the request with this id is an open write.
    pub(super) fn is_write(&self, id: CommandId) -> bool {
        self.open.get(&id).is_some_and(|asked| asked.what.is_some_and(|what| what.writes.is_some()))
    }

    /// Whether a step in which no request ends can change it.
    pub(super) fn is_guarding(&self) -> bool {
        self.losses.is_guarding()
    }

    /// Starts the totals and the outages again.
    pub(super) fn count_from(&mut self, now_us: u64) {
        self.from_us = now_us;
        self.totals = Totals::default();
        self.services.iter_mut().for_each(Service::forget_outages);
    }

    pub(super) fn begin(
        &mut self,
        id: CommandId,
        place: Option<u8>,
        what: Option<Use>,
        at: Moment,
    ) {
        self.totals.asked += 1;
        self.open.insert(id, Asked { place, what, began: at });
        if let Some(Use { key, writes: Some(name) }) = what {
            self.register(key).begin_write(name);
        }
        if let Some(place) = place {
            self.services[usize::from(place)].begin(at.time_us);
        }
    }

    /// Ends a request, unless it has ended before. `world` is the one in which its client hears of it.
    pub(super) fn end(
        &mut self,
        id: CommandId,
        reply: Reply,
        at: Moment,
        world: &World,
    ) -> Option<Ending> {
        let asked = self.open.remove(&id)?;
        let ending = self.judge(asked, reply, at);

        if asked.began.time_us >= self.from_us {
            self.totals.count(ending, at.time_us - asked.began.time_us);
        }
        if let Some(place) = asked.place.map(usize::from) {
            self.services[place].end(id.k, ending, at.time_us, self.from_us);
            self.strip.count(place, asked.began.time_us, ending.grade, at);
        }

        if let (Some(Use { key, writes: Some(name) }), Reply::Done { answer, .. }) =
            (asked.what, reply)
        {
            self.written_us = at.time_us;
            let receipt = Receipt { asked, key, name, answer, ending, ended: at };
            if let Some(lost) = self.losses.acknowledge(receipt, world, &self.registers) {
                self.lose(lost, at);
            }
        }
        Some(ending)
    }

    /// Ends a command.
    pub(super) fn end_command(&mut self, id: CommandId, reply: Reply, at: Moment, world: &World) {
        if let Some(Ending { grade: Grade::Wrong, age_ms, .. }) = self.end(id, reply, at, world) {
            self.stale_commands.insert(id, age_ms);
        }
    }

    /// Looks for acknowledged writes that a step has lost.
    pub(super) fn audit(&mut self, world: &World, at: Moment) {
        for lost in self.losses.audit(world, &self.registers) {
            self.lose(lost, at);
        }
    }

    fn judge(&mut self, asked: Asked, reply: Reply, at: Moment) -> Ending {
        let waited_us = at.time_us - asked.began.time_us;
        let mut ending = Ending {
            grade: match reply {
                Reply::Done { .. } if waited_us > self.slow_us => Grade::Slow,
                Reply::Done { .. } => Grade::Served,
                Reply::Refused => Grade::Refused,
                Reply::Silence => Grade::Unanswered,
            },
            is_write: asked.what.is_some_and(|what| what.writes.is_some()),
            waited_ms: whole_ms(waited_us),
            age_ms: 0,
            seen: None,
        };
        let Some(what) = asked.what else { return ending };

        let register = self.register(what.key);
        let is_ordered = match (what.writes, reply) {
            (Some(name), Reply::Done { .. }) => register.acknowledge(name, asked.began, at),
            (Some(name), Reply::Refused) => register.refuse(name, at),
            (None, Reply::Done { seen, .. }) => {
                ending.seen = seen.and_then(|name| name.try_into().ok());
                if let Some(age_us) = register.age_us(seen, asked.began) {
                    ending.grade = Grade::Wrong;
                    ending.age_ms = whole_ms(age_us);
                }
                register.read(seen, asked.began, at)
            }
            (None, Reply::Refused) | (_, Reply::Silence) => true,
        };

        self.harms.is_unordered |= !is_ordered;
        if ending.grade == Grade::Wrong {
            self.harms.stale_ms.get_or_insert(ending.age_ms);
        }
        ending
    }

    fn lose(&mut self, lost: Receipt, at: Moment) {
        let began_us = lost.asked.began.time_us;
        // A fault may lose a write from before the totals began.
        self.totals.lose((began_us >= self.from_us).then_some(lost.ending.grade));
        if let Some(place) = lost.asked.place.map(usize::from) {
            self.services[place].wronged =
                Some((Ending { grade: Grade::Wrong, ..lost.ending }, at.time_us));
            self.strip.lose(place, began_us, lost.ending.grade, lost.ended);
        }
    }

    fn register(&mut self, key: u8) -> &mut Register {
        let key = usize::from(key);
        if self.registers.len() <= key {
            self.registers.resize_with(key + 1, Register::default);
        }
        &mut self.registers[key]
    }
}

fn broken(says: String) -> Result<(), Broken> {
    Err(Broken { nodes: Vec::new(), says })
}

fn whole_ms(time_us: u64) -> u32 {
    u32::try_from((time_us + 500) / 1_000).unwrap_or(u32::MAX)
}
