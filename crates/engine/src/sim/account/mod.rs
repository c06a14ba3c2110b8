//! One account of every request in a run, whether a customer, the reader, a script, or an algorithm's own
//! client has made it.
//!
//! It is an observer: no handler sees it, and it is no part of a fingerprint. It belongs to the clock's
//! world, so it is rewound with that. Only a [store](super::customers::Store) has answers that it can call wrong.
//!
//! - `books`: all that only a store's account has. `register`: which reads are stale. `losses`: which writes are lost.
//! - `totals`: the counts. `service`: how each customer fares. `strip`: the same over time.

mod books;
mod losses;
mod register;
mod service;
mod strip;
mod totals;

pub(super) use books::{Bookkeeper, open_books};
pub use service::{Failing, Fare, Outage, Service};
pub use strip::{Cell, Strip};
pub use totals::Totals;

use super::customers::{Store, Use};
use super::sorted::SortedMap;
use super::{Broken, CommandId, NodeId, World};
use books::Books;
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
pub(super) struct Asked {
    id: CommandId,
    /// The index of its customer's place, if a customer made it.
    place: Option<u8>,
    /// `None` unless the algorithm is a store.
    what: Option<Use>,
    began: Moment,
}

impl Asked {
    fn is_write(&self) -> bool {
        self.what.is_some_and(|what| what.writes.is_some())
    }
}

/// The totals, and the time before which a request is left out of them and of the outages.
#[derive(Clone, Default)]
pub(super) struct Period {
    from_us: u64,
    totals: Totals,
}

/// The account of a run so far.
#[derive(Clone)]
pub struct Account {
    slow_us: u64,
    open: SortedMap<CommandId, Asked>,
    period: Period,
    /// `None` unless the algorithm is a store.
    keeper: Option<Box<dyn Bookkeeper>>,
}

impl Account {
    pub(super) fn new(world: &World) -> Self {
        let customers = world.params().customers();
        Account {
            slow_us: customers.map_or(SLOW_US, |customers| customers.timeout_us() / 2),
            open: SortedMap::new(),
            period: Period::default(),
            keeper: world.algorithm().equipment().map(|equipment| (equipment.books)(world)),
        }
    }

    /// The counts.
    pub fn totals(&self) -> &Totals {
        &self.period.totals
    }

    /// How the customer of each place fares.
    pub fn services(&self) -> &[Service] {
        self.books().map_or(&[], |books| &books.services)
    }

    /// What the customers got over time.
    pub fn strip(&self) -> &Strip {
        static EMPTY: Strip = Strip::EMPTY;
        self.books().map_or(&EMPTY, |books| &books.strip)
    }

    /// If the command with this id was a stale read: its age, in milliseconds.
    pub fn age_ms(&self, id: CommandId) -> Option<u32> {
        self.books()?.stale_commands.get(&id).copied()
    }

    /// The promise that no read is stale.
    pub fn check_fresh(&self) -> Result<(), Broken> {
        let Some(age_ms) = self.books().and_then(|books| books.first_stale_ms) else {
            return Ok(());
        };
        broken(format!("A read returned a value that had been overwritten {age_ms} ms before."))
    }

    /// The promise that one machine could have given all answers.
    pub fn check_linearizable(&self) -> Result<(), Broken> {
        self.check_fresh()?;
        if self.books().is_some_and(|books| books.is_unordered) {
            return broken("No order of the requests explains what a read returned.".to_owned());
        }
        Ok(())
    }

    /// The promise that no acknowledged write is lost.
    pub fn check_kept(&self) -> Result<(), Broken> {
        if self.books().is_some_and(|books| books.losses.has_any()) {
            return broken(
                "A write was acknowledged, and the store goes on without it.".to_owned(),
            );
        }
        Ok(())
    }

    pub(super) fn written_us(&self) -> u64 {
        self.books().map_or(0, |books| books.written_us)
    }

    /// Whether the request with this id is an open write.
    pub(super) fn is_write(&self, id: CommandId) -> bool {
        self.open.get(&id).is_some_and(Asked::is_write)
    }

    /// Whether a step in which no request ends can change it.
    pub(super) fn is_guarding(&self) -> bool {
        self.books().is_some_and(|books| books.losses.is_guarding())
    }

    /// Starts the totals and the outages again.
    pub(super) fn count_from(&mut self, now_us: u64) {
        self.period = Period { from_us: now_us, totals: Totals::default() };
        if let Some(keeper) = &mut self.keeper {
            keeper.forget_outages();
        }
    }

    pub(super) fn begin(
        &mut self,
        id: CommandId,
        place: Option<u8>,
        what: Option<Use>,
        at: Moment,
    ) {
        let asked = Asked { id, place, what, began: at };
        self.period.totals.asked += 1;
        self.open.insert(id, asked);
        if let Some(keeper) = &mut self.keeper {
            keeper.begin(asked);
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
        let waited_us = at.time_us - asked.began.time_us;
        let mut ending = Ending {
            grade: match reply {
                Reply::Done { .. } if waited_us > self.slow_us => Grade::Slow,
                Reply::Done { .. } => Grade::Served,
                Reply::Refused => Grade::Refused,
                Reply::Silence => Grade::Unanswered,
            },
            is_write: asked.is_write(),
            waited_ms: whole_ms(waited_us),
            age_ms: 0,
            seen: None,
        };
        if let Some(keeper) = &mut self.keeper {
            keeper.judge(asked, reply, &mut ending, at);
        }

        if asked.began.time_us >= self.period.from_us {
            self.period.totals.count(ending, waited_us);
        }
        if let Some(keeper) = &mut self.keeper {
            keeper.record(asked, reply, ending, at, world, &mut self.period);
        }
        Some(ending)
    }

    /// Ends a command.
    pub(super) fn end_command(&mut self, id: CommandId, reply: Reply, at: Moment, world: &World) {
        if let Some(Ending { grade: Grade::Wrong, age_ms, .. }) = self.end(id, reply, at, world)
            && let Some(keeper) = &mut self.keeper
        {
            keeper.note_stale_command(id, age_ms);
        }
    }

    /// Looks for acknowledged writes that a step has lost.
    pub(super) fn audit(&mut self, world: &World, at: Moment) {
        if let Some(keeper) = &mut self.keeper {
            keeper.audit(world, at, &mut self.period);
        }
    }

    fn books(&self) -> Option<&Books> {
        Some(self.keeper.as_ref()?.books())
    }
}

fn broken(says: String) -> Result<(), Broken> {
    Err(Broken { nodes: Vec::new(), says })
}

fn whole_ms(time_us: u64) -> u32 {
    u32::try_from((time_us + 500) / 1_000).unwrap_or(u32::MAX)
}
