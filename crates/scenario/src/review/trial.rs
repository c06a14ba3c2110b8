//! One run of a review: a setup with one seed, under the reader's moves.

use super::Got;
use super::roles::Roles;
use crate::Scenario;
use crate::deed::{Deed, Effect};
use engine::sim::account::{Grade, Strip};
use engine::sim::timeline::{self, Entry};
use engine::sim::{Clock, Error, Intervention, NodeId, Setup, limits};

/// How long a run is watched after its last fault, and after its last repair, in microseconds.
const AFTER_FAULT_US: u64 = 20_000_000;
const AFTER_REPAIR_US: u64 = 10_000_000;
/// If a run has no leader yet when the first fault is due, it waits for one, in steps of this length and
/// at most this many times. Otherwise a long timeout would be blamed for the first election.
const WARM_UP_US: u64 = 500_000;
const WARM_UPS_MAX: u64 = 240;

/// What the reader's own run says of all the others.
pub(super) struct Pattern {
    /// When its first fault comes; 0 if it has none.
    pub from_us: u64,
    pub until_us: u64,
    /// The node that leads just before each instant that has moves.
    leaders: Vec<(u64, Option<NodeId>)>,
}

/// A run that is over.
pub(super) struct Trial {
    pub got: Got,
    /// With its rows in the order of the reader's run.
    pub strip: Strip,
    /// By how much its faults came later than the reader's.
    pub delay_us: u64,
}

impl Pattern {
    pub fn of(scenario: &Scenario, setup: &Setup) -> Result<Self, Error> {
        let is_fault = |entry: &&Entry| {
            // The conditions of links at the very start are part of the setup.
            let is_setup =
                entry.at.time_us == 0 && matches!(entry.what, Intervention::Network { .. });
            let effect = Deed::of(&entry.what).map(|deed| deed.effect);
            !is_setup && matches!(effect, Some(Effect::Harm | Effect::Disturb))
        };
        let faults = scenario.journal.iter().filter(is_fault).map(|entry| entry.at.time_us);
        let last_us = scenario.journal.last().map_or(0, |entry| entry.at.time_us);
        let until_us =
            (faults.clone().max().unwrap_or(0) + AFTER_FAULT_US).max(last_us + AFTER_REPAIR_US);

        let mut clock = Clock::new(setup)?;
        let mut leaders = Vec::new();
        for instant in instants(&scenario.journal) {
            let time_us = instant[0].at.time_us;
            play_before(&mut clock, time_us)?;
            leaders.push((time_us, leader(&clock)));
            make(&mut clock, instant)?;
        }
        let from_us = faults.min().unwrap_or(0);
        Ok(Pattern { from_us, until_us: until_us.min(limits::TIME_US_MAX), leaders })
    }

    /// The node that leads just before this instant.
    pub fn leader_at(&self, time_us: u64) -> Option<NodeId> {
        self.leaders.iter().find(|(own_us, _)| *own_us == time_us)?.1
    }

    /// Plays a setup with these moves, each aimed at the role that it hit in the reader's run.
    pub fn play(&self, setup: &Setup, journal: &[Entry]) -> Result<Trial, Error> {
        let mut clock = Clock::new(setup)?;
        let (before, after) =
            journal.split_at(journal.partition_point(|entry| entry.at.time_us < self.from_us));
        instants(before).try_for_each(|instant| make(&mut clock, instant))?;

        let mut roles = Roles::new(setup.nodes, setup.params.regions());
        let delay_us = self.warm_up(&mut clock)?;
        self.align(&mut roles, self.from_us, &clock);
        let places =
            Vec::from_iter((0..clock.world().places().len()).map(|place| roles.place(place)));
        clock.count_from_now();

        for instant in instants(after) {
            let mut at = instant[0].at;
            play_before(&mut clock, at.time_us + delay_us)?;
            if instant
                .iter()
                .any(|entry| Deed::of(&entry.what).is_some_and(|deed| deed.effect != Effect::Fix))
            {
                self.align(&mut roles, at.time_us, &clock);
            }
            at.time_us += delay_us;
            let moves = roles.aim(&Vec::from_iter(instant.iter().map(|entry| entry.what.clone())));
            make(&mut clock, &Vec::from_iter(moves.into_iter().map(|what| Entry { at, what })))?;
        }
        play_before(&mut clock, self.until_us + delay_us)?;
        Ok(Trial::of(&clock, &places, delay_us))
    }

    /// Plays up to the first fault, and returns by how much that has to wait for a leader.
    fn warm_up(&self, clock: &mut Clock) -> Result<u64, Error> {
        play_before(clock, self.from_us)?;
        let store = clock.world().algorithm().store();
        let needs_leader = self.leader_at(self.from_us).is_some()
            && store.is_some_and(|store| store.has_leaders());
        if !needs_leader || leader(clock).is_some() {
            return Ok(0);
        }

        // Customers need a moment to find the leader, so it has to last for several steps.
        let mut led = 0;
        let mut steps = 0;
        while led < 4 && steps < WARM_UPS_MAX {
            steps += 1;
            play_before(clock, self.from_us + steps * WARM_UP_US)?;
            led = if leader(clock).is_some() { led + 1 } else { 0 };
        }
        Ok(steps * WARM_UP_US)
    }

    fn align(&self, roles: &mut Roles<'_>, time_us: u64, clock: &Clock) {
        if let Some((here, there)) = self.leader_at(time_us).zip(leader(clock)) {
            roles.align(here, there);
        }
    }
}

impl Trial {
    fn of(clock: &Clock, places: &[usize], delay_us: u64) -> Self {
        let world = clock.world();
        let Some(account) = world.account() else {
            return Trial { got: Got::default(), strip: Strip::default(), delay_us };
        };
        let totals = account.totals();
        let outage_us = |place: &usize| {
            account
                .services()
                .get(*place)
                .map_or(0, |service| service.longest_outage_us(world.now_us()))
        };
        let got = Got {
            requests: totals.ended(),
            failed: totals.failed(),
            wrong: totals.of(Grade::Wrong),
            lost: totals.lost,
            oldest_ms: totals.oldest_ms,
            outages_us: places.iter().map(outage_us).collect(),
            median_us: totals.wait_us(50),
            p99_us: totals.wait_us(99),
        };
        let row = |place: &usize| account.strip().rows.get(*place).cloned().unwrap_or_default();
        let strip =
            Strip { cell_us: account.strip().cell_us, rows: places.iter().map(row).collect() };
        Trial { got, strip, delay_us }
    }
}

fn instants(journal: &[Entry]) -> impl Iterator<Item = &[Entry]> {
    journal.chunk_by(|entry, next| entry.at.time_us == next.at.time_us)
}

fn leader(clock: &Clock) -> Option<NodeId> {
    let world = clock.world();
    Some(world.algorithm().store()?.leader(world)?.node)
}

/// Plays all that comes before this time.
fn play_before(clock: &mut Clock, time_us: u64) -> Result<(), Error> {
    if let Some(until_us) = time_us.checked_sub(1) {
        while clock.step(until_us, None)? {}
    }
    clock.advance(time_us);
    Ok(())
}

/// Makes the moves of one instant. One that can't be made is left out, as in any replay.
fn make(clock: &mut Clock, instant: &[Entry]) -> Result<(), Error> {
    let until_us = instant.first().map_or(0, |entry| entry.at.time_us);
    let mut done = 0;
    while done < instant.len() && timeline::step(clock, instant, &mut done, &mut 0, until_us, None)?
    {
    }
    Ok(())
}
