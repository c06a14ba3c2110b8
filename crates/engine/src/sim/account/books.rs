//! The part of the account that only a store has: which answers were wrong, and how its customers fare.

use super::losses::{Losses, Receipt};
use super::register::Register;
use super::{Asked, Ending, Grade, Moment, Period, Reply, Service, Strip, whole_ms};
use crate::sim::customers::Use;
use crate::sim::sorted::SortedMap;
use crate::sim::{CommandId, World};

/// The books as the account sees them: see [`Equipment`](crate::sim::customers::Equipment).
pub(in crate::sim) trait Bookkeeper {
    fn books(&self) -> &Books;
    fn copy(&self) -> Box<dyn Bookkeeper>;
    fn begin(&mut self, asked: Asked);
    /// Turns the ending of a stale read into a wrong one.
    fn judge(&mut self, asked: Asked, reply: Reply, ending: &mut Ending, at: Moment);
    /// Takes in a request that has been judged and counted.
    fn record(
        &mut self,
        asked: Asked,
        reply: Reply,
        ending: Ending,
        at: Moment,
        world: &World,
        period: &mut Period,
    );
    fn note_stale_command(&mut self, id: CommandId, age_ms: u32);
    /// Looks for acknowledged writes that a step has lost.
    fn audit(&mut self, world: &World, at: Moment, period: &mut Period);
    fn forget_outages(&mut self);
}

impl Clone for Box<dyn Bookkeeper> {
    fn clone(&self) -> Self {
        self.copy()
    }
}

#[derive(Clone, Default)]
pub(in crate::sim) struct Books {
    /// One for each key in use.
    registers: Vec<Register>,
    pub(super) losses: Losses,
    /// The age of the first stale read.
    pub(super) first_stale_ms: Option<u32>,
    /// Whether no order of the requests explains all answers.
    pub(super) is_unordered: bool,
    /// The age of each stale read that was a command.
    pub(super) stale_commands: SortedMap<CommandId, u32>,
    pub(super) services: Vec<Service>,
    pub(super) strip: Strip,
    /// When a write was last acknowledged.
    pub(super) written_us: u64,
}

pub(in crate::sim) fn open_books(world: &World) -> Box<dyn Bookkeeper> {
    let places = if world.params().customers().is_some() { world.places().len() } else { 0 };
    let services = vec![Service::default(); places];
    Box::new(Books { services, strip: Strip::new(places), ..Books::default() })
}

impl Bookkeeper for Books {
    fn books(&self) -> &Books {
        self
    }

    fn copy(&self) -> Box<dyn Bookkeeper> {
        Box::new(self.clone())
    }

    fn begin(&mut self, asked: Asked) {
        if let Some(Use { key, writes: Some(name) }) = asked.what {
            self.register(key).begin_write(name);
        }
        if let Some(place) = asked.place {
            self.services[usize::from(place)].begin(asked.began.time_us);
        }
    }

    fn judge(&mut self, asked: Asked, reply: Reply, ending: &mut Ending, at: Moment) {
        let Some(what) = asked.what else { return };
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

        self.is_unordered |= !is_ordered;
        if ending.grade == Grade::Wrong {
            self.first_stale_ms.get_or_insert(ending.age_ms);
        }
    }

    fn record(
        &mut self,
        asked: Asked,
        reply: Reply,
        ending: Ending,
        at: Moment,
        world: &World,
        period: &mut Period,
    ) {
        if let Some(place) = asked.place.map(usize::from) {
            self.services[place].end(asked.id.k, ending, at.time_us, period.from_us);
            self.strip.count(place, asked.began.time_us, ending.grade, at);
        }

        if let (Some(Use { key, writes: Some(name) }), Reply::Done { answer, .. }) =
            (asked.what, reply)
        {
            self.written_us = at.time_us;
            let receipt = Receipt { asked, key, name, answer, ending, ended: at };
            if let Some(lost) = self.losses.acknowledge(receipt, world, &self.registers) {
                self.lose(lost, at, period);
            }
        }
    }

    fn note_stale_command(&mut self, id: CommandId, age_ms: u32) {
        self.stale_commands.insert(id, age_ms);
    }

    fn audit(&mut self, world: &World, at: Moment, period: &mut Period) {
        for lost in self.losses.audit(world, &self.registers) {
            self.lose(lost, at, period);
        }
    }

    fn forget_outages(&mut self) {
        self.services.iter_mut().for_each(Service::forget_outages);
    }
}

impl Books {
    fn lose(&mut self, lost: Receipt, at: Moment, period: &mut Period) {
        let began_us = lost.asked.began.time_us;
        // A fault may lose a write from before the totals began.
        period.totals.lose((began_us >= period.from_us).then_some(lost.ending.grade));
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
