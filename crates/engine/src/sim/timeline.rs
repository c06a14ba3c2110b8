//! A run that can be rewound: what it starts from, what was done to it, and sparse snapshots of how
//! it went.
//!
//! Runs are deterministic, so a seek restores the nearest snapshot and replays from there.
//! Snapshots are evenly spaced; when there are too many, every other one is dropped, which bounds
//! memory. Intervening in the past forks the run and keeps the old future as a branch.

mod fork;
mod free_play;
mod rewrite;

use super::account::Account;
use super::clock::{Clock, Intervention, Setup};
use super::free_play::Follower;
use super::promise::Pulse;
use super::trace::{Fired, Record, Violation};
use super::{Choice, Error, World, limits};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::rc::Rc;

/// A position in a run: the moment `time_us`, after `after` events of exactly that moment. Unlike a
/// count of events it still means the same when an earlier part of the run is edited.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct Position {
    /// Virtual microseconds.
    pub time_us: u64,
    /// Events of exactly that moment that come before.
    pub after: u32,
}

/// Something done to a run, and when.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Entry {
    /// When the intervention applies.
    pub at: Position,
    /// The intervention.
    pub what: Intervention,
}

/// One way in which the run went, from the beginning.
#[derive(Clone, Debug)]
pub struct Branch {
    /// Number, from 0, never reused.
    pub id: u32,
    /// The branch from which it forked, and the step at which it did.
    pub parent: Option<(u32, u64)>,
    /// Everything done in it, in order.
    pub journal: Vec<Entry>,
    /// How far it has been played: steps, and the moment.
    pub end: (u64, u64),
}

#[derive(Clone)]
struct Snapshot {
    clock: Clock,
    pulse: Pulse,
    follower: Follower,
    /// Entries of the journal done by then.
    done: usize,
}

/// A run, its past, and its other futures.
#[derive(Clone)]
pub struct Timeline {
    setup: Setup,
    clock: Clock,
    pulse: Pulse,
    follower: Follower,
    record: Record,
    /// Entries of the active branch's journal done so far.
    done: usize,
    branches: Vec<Branch>,
    active: usize,
    snapshots: Vec<Snapshot>,
    /// Steps between snapshots; doubles when they are thinned.
    spacing: u64,
    /// Entries of the journal that could not be done when their time came; they are skipped.
    skipped: u32,
    /// How often a journal has been replaced.
    rewrites: u32,
    /// After a rewind: the account at the end of the branch, with the number of steps there.
    final_account: Option<(u64, Rc<Account>)>,
}

/// Where playing stopped.
#[derive(PartialEq)]
enum Stop {
    /// At the target time.
    Bookmark,
    /// At the event limit.
    Events,
    /// After a step that met the stop condition.
    Wanted,
}

/// The minimum number of steps between snapshots. A snapshot's cost grows with the number of nodes,
/// so the spacing is also at least that number, which keeps the cost per step constant.
const SPACING: u64 = 128;
/// Steps of the trace that a seek replays at least, so that the diagram has a past to show.
const TRACE_STEPS_AFTER_SEEK: u64 = 600;

/// Applies the next clock event or journal entry due by `until_us`, and returns whether there was
/// one. `done` counts the entries processed, and `skipped` those that could not be applied.
pub fn step(
    clock: &mut Clock,
    journal: &[Entry],
    done: &mut usize,
    skipped: &mut u32,
    until_us: u64,
    record: Option<&mut Record>,
) -> Result<bool, Error> {
    step_or_skip(clock, journal, done, &mut |_, _| *skipped += 1, until_us, record)
}

/// As [`step`], but tells of each entry that could not be applied.
fn step_or_skip(
    clock: &mut Clock,
    journal: &[Entry],
    done: &mut usize,
    on_skip: &mut dyn FnMut(&Entry, &World),
    until_us: u64,
    mut record: Option<&mut Record>,
) -> Result<bool, Error> {
    while let Some(entry) = journal.get(*done) {
        let at = entry.at;
        let here = if clock.world().now_us() == at.time_us { clock.at_this_instant() } else { 0 };
        // First apply all earlier events, and `at.after` events at the entry's own time.
        let before_us = if here < at.after { Some(at.time_us) } else { at.time_us.checked_sub(1) };
        if let Some(before_us) = before_us
            && clock.step(until_us.min(before_us), record.as_deref_mut())?
        {
            return Ok(true);
        }
        if at.time_us > until_us {
            return Ok(false);
        }
        clock.advance(at.time_us);
        *done += 1;
        if clock.intervene(&entry.what, record.as_deref_mut()).is_ok() {
            return Ok(true);
        }
        // Nothing happened, and it is not tried again: on to the next.
        on_skip(entry, clock.world());
    }
    clock.step(until_us, record)
}

impl Timeline {
    /// A run at its beginning, with what is to be done to it.
    pub fn new(setup: Setup, journal: Vec<Entry>) -> Result<Self, Error> {
        if journal.len() > limits::INTERVENTIONS_MAX {
            return Err(Error::limit("interventions", limits::INTERVENTIONS_MAX));
        }
        let clock = Clock::new(&setup)?;
        let pulse = Pulse::new(clock.world());
        let snapshots = vec![Snapshot {
            clock: clock.clone(),
            pulse: pulse.clone(),
            follower: Follower::default(),
            done: 0,
        }];
        let branch = Branch { id: 0, parent: None, journal, end: (0, 0) };
        Ok(Timeline {
            spacing: SPACING.max(setup.nodes.into()),
            setup,
            clock,
            pulse,
            follower: Follower::default(),
            record: Record::default(),
            done: 0,
            branches: vec![branch],
            active: 0,
            snapshots,
            skipped: 0,
            rewrites: 0,
            final_account: None,
        })
    }

    /// What the run starts from.
    pub fn setup(&self) -> &Setup {
        &self.setup
    }
    /// The run at the present moment.
    pub fn clock(&self) -> &Clock {
        &self.clock
    }
    /// What is written down. Facts, violations and marks reach to the end of the branch; cut them
    /// at [`step`](Self::step_count).
    pub fn record(&self) -> &Record {
        &self.record
    }
    /// Steps so far.
    pub fn step_count(&self) -> u64 {
        self.clock.world().steps()
    }
    /// The present moment, in virtual microseconds.
    pub fn now_us(&self) -> u64 {
        self.clock.world().now_us()
    }
    /// The present position.
    pub fn at(&self) -> Position {
        Position { time_us: self.now_us(), after: self.clock.at_this_instant() }
    }
    /// All branches, the oldest first.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }
    /// The branch on which the run is.
    pub fn branch(&self) -> &Branch {
        // `active` always names a branch; the first one exists from the start.
        &self.branches[self.active.min(self.branches.len() - 1)]
    }
    /// How far the active branch has been played: steps, and the moment in virtual microseconds.
    pub fn end(&self) -> (u64, u64) {
        self.branch().end
    }
    /// What has been done to the run up to now.
    pub fn journal(&self) -> &[Entry] {
        self.branch().journal.get(..self.done).unwrap_or(&[])
    }
    /// The facts that have come true up to now, in order.
    pub fn fired(&self) -> &[Fired] {
        let (all, steps) = (&self.record.fired, self.step_count());
        all.get(..all.partition_point(|fired| fired.step < steps)).unwrap_or_default()
    }
    /// The first violations of invariants up to now, in order.
    pub fn violations(&self) -> &[Violation] {
        let (all, steps) = (&self.record.violations, self.step_count());
        all.get(..all.partition_point(|violation| violation.step < steps)).unwrap_or_default()
    }
    /// Why nothing is getting done at present, as a clause: the algorithm's reason, or else what was
    /// seen. `None` if the system is doing its job or has none. In a run by hand, only reasons count.
    pub fn why_waiting(&self) -> Option<String> {
        Some(self.clock.world().names().within(&self.pulse.why_waiting(&self.clock)?))
    }
    /// The account as far as the active branch has been played, even after a rewind.
    pub fn final_account(&self) -> Option<&Account> {
        match &self.final_account {
            Some((steps, account)) if *steps > self.step_count() => Some(account),
            _ => self.clock.world().account(),
        }
    }
    /// Entries of the journal that could not be done when their time came.
    pub fn skipped(&self) -> u32 {
        self.skipped
    }
    /// Snapshots kept now: memory grows with them and not with the length of the run.
    pub fn snapshot_count(&self) -> usize {
        self.snapshots.len()
    }

    /// When the next event or entry of the journal is due, in virtual microseconds; `None` if
    /// nothing is.
    pub fn next_us(&mut self) -> Option<u64> {
        let told_us =
            self.branch().journal.get(self.done).map(|entry| entry.at.time_us.max(self.now_us()));
        self.clock.next_us().into_iter().chain(told_us).min()
    }

    /// Applies the next event or entry of the journal that is due by `until_us`; says whether there
    /// was one.
    fn one(&mut self, until_us: u64) -> Result<bool, Error> {
        let branch = self.active.min(self.branches.len() - 1);
        let journal = &self.branches[branch].journal;
        let mut on_skip = |entry: &Entry, world: &World| {
            self.skipped += 1;
            self.follower.note_skipped(entry, world);
        };
        let stepped = step_or_skip(
            &mut self.clock,
            journal,
            &mut self.done,
            &mut on_skip,
            until_us,
            Some(&mut self.record),
        )?;
        if stepped {
            self.predict();
            self.after_step();
        }
        Ok(stepped)
    }

    /// In manual mode, predicts each message's fate from the rest of the journal.
    fn predict(&mut self) {
        if !self.clock.is_manual() {
            return;
        }
        let branch = self.active.min(self.branches.len() - 1);
        let rest = self.branches[branch].journal.get(self.done..).unwrap_or(&[]);
        let end = |entry: &Entry| match &entry.what {
            Intervention::Do(choice) | Intervention::Scripted(choice, _) => match choice {
                Choice::Deliver(id) => Some((*id, entry.at.time_us, false)),
                Choice::Drop(id) => Some((*id, entry.at.time_us, true)),
                _ => None,
            },
            _ => None,
        };
        self.clock.predict(
            rest.iter()
                .take_while(|entry| entry.what != Intervention::Manual(false))
                .filter_map(end),
        );
    }

    fn after_step(&mut self) {
        let steps = self.step_count();
        let fired = &self.record.fired;
        let earlier = fired.partition_point(|fired| fired.step + 1 < steps);
        let by_now = fired.partition_point(|fired| fired.step < steps);
        if let Some(event) = self.record.trace.last() {
            self.pulse.take_in(&self.clock, event, &fired[earlier..by_now]);
        }
        self.follower.take_in(&self.clock, &self.record);
        if steps.is_multiple_of(self.spacing)
            && self.snapshots.last().is_none_or(|last| last.clock.world().steps() < steps)
        {
            let (clock, pulse) = (self.clock.clone(), self.pulse.clone());
            let follower = self.follower.clone();
            self.snapshots.push(Snapshot { clock, pulse, follower, done: self.done });
            if self.snapshots.len() > limits::SNAPSHOTS_MAX {
                self.spacing *= 2;
                let spacing = self.spacing;
                self.snapshots.retain(|snapshot| snapshot.clock.world().steps() % spacing == 0);
            }
        }
        self.note_end();
    }

    fn note_end(&mut self) {
        let here = (self.step_count(), self.now_us());
        let branch = self.active.min(self.branches.len() - 1);
        let end = &mut self.branches[branch].end;
        *end = (end.0.max(here.0), end.1.max(here.1));
    }

    /// Plays up to the moment `time_us` or for `events_max` events, whichever comes first. Says
    /// whether it got there.
    pub fn play_to(&mut self, time_us: u64, events_max: u32) -> Result<bool, Error> {
        self.play(time_us, events_max, |_| false).map(|stop| stop == Stop::Bookmark)
    }

    /// As [`play_to`](Self::play_to), but no further than the next step that breaks an invariant.
    /// Says whether there was one.
    pub fn play_until_broken(&mut self, time_us: u64, events_max: u32) -> Result<bool, Error> {
        self.play(time_us, events_max, Self::broke_now).map(|stop| stop == Stop::Wanted)
    }

    fn play(
        &mut self,
        time_us: u64,
        events_max: u32,
        wanted: fn(&Self) -> bool,
    ) -> Result<Stop, Error> {
        let time_us = time_us.min(limits::TIME_US_MAX);
        for _ in 0..events_max {
            if !self.one(time_us)? {
                self.clock.advance(time_us);
                self.note_end();
                return Ok(Stop::Bookmark);
            }
            if wanted(self) {
                return Ok(Stop::Wanted);
            }
        }
        Ok(Stop::Events)
    }

    /// Whether the last step broke an invariant. Violations are kept in the order of their steps.
    pub fn broke_now(&self) -> bool {
        let Some(last) = self.step_count().checked_sub(1) else { return false };
        self.record.violations.binary_search_by_key(&last, |violation| violation.step).is_ok()
    }

    /// Plays one event; says whether there was one within the time that a run may take.
    pub fn step(&mut self) -> Result<bool, Error> {
        self.one(limits::TIME_US_MAX)
    }

    /// Steps that a seek replays at least: in a large cluster, a few for each node.
    fn trace_steps(&self) -> u64 {
        TRACE_STEPS_AFTER_SEEK.max(3 * u64::from(self.setup.nodes))
    }

    /// Goes to the state after `steps` steps: back, or forward as far as there is something to
    /// play.
    pub fn seek_step(&mut self, steps: u64) -> Result<(), Error> {
        let from = steps.saturating_sub(self.trace_steps());
        self.restore(|snapshot| snapshot.clock.world().steps() <= from, steps);
        while self.step_count() < steps && self.step()? {}
        Ok(())
    }

    /// Goes to the moment `time_us`, after all events of it.
    pub fn seek_time(&mut self, time_us: u64) -> Result<(), Error> {
        let time_us = time_us.min(limits::TIME_US_MAX);
        if time_us < self.now_us() {
            // Two restores: to the moment, for the count of steps there, then back by the trace
            // that the diagram needs.
            self.restore(|snapshot| snapshot.clock.world().now_us() <= time_us, 0);
            let reached = self.step_count().saturating_sub(self.trace_steps());
            self.restore(|snapshot| snapshot.clock.world().steps() <= reached, 0);
        }
        while self.one(time_us)? {}
        self.clock.advance(time_us);
        self.note_end();
        Ok(())
    }

    /// Goes to a position, as a link names it.
    pub fn seek_at(&mut self, at: Position) -> Result<(), Error> {
        if at.time_us > 0 {
            self.seek_time(at.time_us - 1)?;
            self.clock.advance(at.time_us);
        } else {
            self.seek_step(0)?;
        }
        while self.clock.at_this_instant() < at.after && self.one(at.time_us)? {}
        self.note_end();
        Ok(())
    }

    /// The run as it was right after a step, without moving the run itself. `None` if there is no
    /// such step yet.
    pub fn after(&self, number: u64) -> Option<Cow<'_, Clock>> {
        if number >= self.step_count() {
            return None;
        }
        if number + 1 == self.step_count() {
            return Some(Cow::Borrowed(&self.clock));
        }
        let is_past = |snapshot: &Snapshot| snapshot.clock.world().steps() <= number;
        let nearest = self.snapshots.partition_point(is_past).checked_sub(1)?;
        let Snapshot { clock, done, .. } = self.snapshots.get(nearest)?;
        let (mut clock, mut done, mut skipped) = (clock.clone(), *done, 0);
        loop {
            // Record only the last step, to capture the acting node's previous state.
            let is_last = clock.world().steps() == number;
            let mut record = is_last.then(|| Record { known: u64::MAX, ..Record::default() });
            let journal = &self.branch().journal;
            let until_us = limits::TIME_US_MAX;
            step(&mut clock, journal, &mut done, &mut skipped, until_us, record.as_mut())
                .ok()
                .filter(|stepped| *stepped)?;
            if is_last {
                return Some(Cow::Owned(clock));
            }
        }
    }

    /// Restores the latest snapshot that satisfies `wanted`, unless the run is already between that
    /// snapshot and `target_steps`.
    fn restore(&mut self, wanted: impl Fn(&Snapshot) -> bool, target_steps: u64) {
        let found = self.snapshots.partition_point(wanted).saturating_sub(1);
        let Some(snapshot) = self.snapshots.get(found) else { return };
        if self.step_count() <= target_steps && snapshot.clock.world().steps() <= self.step_count()
        {
            return;
        }
        let steps = self.step_count();
        if self.final_account.as_ref().is_none_or(|(known, _)| *known < steps) {
            self.final_account = self.clock.world().account.clone().map(|account| (steps, account));
        }
        self.clock = snapshot.clock.clone();
        self.pulse = snapshot.pulse.clone();
        self.follower = snapshot.follower.clone();
        self.done = snapshot.done;
        self.record.trace.clear();
        self.predict();
    }

    /// Applies an intervention now. If the run was rewound, this forks it and keeps the old future
    /// as a branch. On error, nothing changes.
    pub fn intervene(&mut self, what: Intervention) -> Result<(), Error> {
        if self.done >= limits::INTERVENTIONS_MAX {
            return Err(Error::limit("interventions", limits::INTERVENTIONS_MAX));
        }
        // Tried on a copy first: a refused intervention must not fork.
        self.clock.clone().intervene(&what, None)?;
        let (at, steps) = (self.at(), self.step_count());
        let active = self.active.min(self.branches.len() - 1);
        let is_past =
            steps < self.branches[active].end.0 || self.done < self.branches[active].journal.len();
        if is_past {
            if self.branches.len() >= limits::BRANCHES_MAX {
                return Err(Error::limit("branches", limits::BRANCHES_MAX));
            }
            let parent = &self.branches[active];
            let journal = parent.journal.get(..self.done).unwrap_or(&[]).to_vec();
            let id = limits::narrow(self.branches.len());
            let branch = Branch {
                id,
                parent: Some((parent.id, steps)),
                journal,
                end: (steps, self.now_us()),
            };
            self.branches.push(branch);
            self.active = self.branches.len() - 1;
            self.forget_future();
        }
        let active = self.active;
        self.branches[active].journal.push(Entry { at, what: what.clone() });
        self.done += 1;
        self.clock.intervene(&what, Some(&mut self.record))?;
        self.predict();
        self.after_step();
        Ok(())
    }

    /// Ends the active branch here, as if it had not been played further. Its journal stays whole.
    pub fn forget_future(&mut self) {
        let (steps, active) = (self.step_count(), self.active.min(self.branches.len() - 1));
        self.branches[active].end = (steps, self.now_us());
        self.snapshots.retain(|snapshot| snapshot.clock.world().steps() <= steps);
        self.record.truncate_future(steps);
        self.final_account = None;
    }

    /// Adds a branch with this journal and seeks to `at` in it. The previous branch is unchanged.
    pub fn graft(&mut self, journal: Vec<Entry>, at: Position) -> Result<(), Error> {
        if journal.len() > limits::INTERVENTIONS_MAX {
            return Err(Error::limit("interventions", limits::INTERVENTIONS_MAX));
        }
        if self.branches.len() >= limits::BRANCHES_MAX {
            return Err(Error::limit("branches", limits::BRANCHES_MAX));
        }
        let id = limits::narrow(self.branches.len());
        let parent = self.branch().id;
        self.branches.push(Branch { id, parent: Some((parent, 0)), journal, end: (0, 0) });
        self.switch(id)?;
        self.seek_at(at)?;
        let fork = Some((parent, self.step_count()));
        if let Some(branch) = self.branches.last_mut() {
            branch.parent = fork;
        }
        Ok(())
    }
}
