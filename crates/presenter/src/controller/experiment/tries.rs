//! Where the reader's try stands. That follows from the card and the run, and never from the guide.

use super::Attempt;
use crate::controller::account;
use crate::controller::move_list::is_one_gesture;
use crate::controller::open_run::OpenRun;
use engine::sim::{Error, Timeline};
use lessons::Experiment;
use lessons::ending::{Ending, Turn};
use lessons::goal::occurrences;

/// After this many misses, the help button stands out.
const MISSES_BEFORE_OFFER: u32 = 2;

/// The state of a try.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Try {
    /// The last move has yet to play out.
    Running,
    /// The run is at one of the card's waits.
    Waiting,
    /// The run has shown why the try fails.
    Missed(Miss),
    /// It has played out without an ending, and this is what the goal still lacks.
    Open(String),
    /// It has reached the goal.
    Won,
}

/// An ending that a run has come to, or something that its goal rules out.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Miss {
    /// The ending's id, or `unless 1` for the goal's first exclusion.
    pub id: String,
    /// The reason.
    pub says: String,
    /// Whether no further move can mend the try.
    pub is_over: bool,
    /// When the run showed it, in virtual microseconds.
    pub time_us: u64,
}

impl Try {
    /// Its miss, if it is one.
    pub fn miss(&self) -> Option<&Miss> {
        if let Try::Missed(miss) = self { Some(miss) } else { None }
    }

    /// Why it has not reached the goal, once the page says so.
    pub fn shortfall(&self) -> Option<&str> {
        match self {
            Try::Missed(Miss { says, .. }) | Try::Open(says) => Some(says),
            Try::Running | Try::Waiting | Try::Won => None,
        }
    }
}

impl Attempt {
    /// Whether an ending has said that the goal is out of reach.
    pub fn is_over(&self) -> bool {
        self.state.miss().is_some_and(|miss| miss.is_over)
    }

    /// Whether the page should make its help stand out.
    pub fn needs_help(&self) -> bool {
        self.misses >= MISSES_BEFORE_OFFER
    }

    /// Whether the reader is trying to bring a run to its goal.
    pub fn is_being_tried(&self) -> bool {
        !self.is_solution && !self.is_reached() && !self.objective.outcomes().is_empty()
    }

    /// The state of the try at the run's present moment.
    pub(super) fn weigh(&self, experiment: &Experiment, run: &Timeline, is_at_rest: bool) -> Try {
        if !self.is_being_tried() {
            return if self.is_reached() { Try::Won } else { Try::Running };
        }

        let turns = Turn::all(run, self.since_us, self.given);
        // Even waits go on forever, and must not keep the page from saying what is open.
        let is_waited_out = is_at_rest && self.waits_every_us(run).is_some();
        let is_waiting =
            !is_waited_out && turns.last().is_some_and(|turn| self.is_at_wait(turn, run));
        let miss = match (self.ending(&turns), self.exclusion(run)) {
            (Some(ending), Some(exclusion))
                if ending.is_over || ending.time_us >= exclusion.time_us =>
            {
                Some(Miss { is_over: ending.is_over || exclusion.is_over, ..ending })
            }
            (_, Some(exclusion)) => Some(exclusion),
            // A reader who has gone on from an ending to a wait has a new chance.
            (Some(ending), None)
                if is_waiting && !ending.is_over && ending.time_us < run.now_us() =>
            {
                None
            }
            (ending, None) => ending,
        };

        match miss {
            Some(miss) => Try::Missed(miss),
            None if is_waiting => Try::Waiting,
            None if is_at_rest => {
                account::lack(self, experiment, run).map_or(Try::Running, Try::Open)
            }
            None => Try::Running,
        }
    }

    /// The ending that has finished the try, or else the latest since the last move. Of several at one
    /// instant, the card's first counts.
    fn ending(&self, turns: &[Turn<'_>]) -> Option<Miss> {
        let shown = |ending: &Ending, turn| {
            let (time_us, says) = ending.in_turn(turn)?;
            Some(Miss { id: ending.id.clone(), says, is_over: ending.is_over, time_us })
        };
        let (over, passing): (Vec<_>, Vec<_>) =
            self.coaching.endings.iter().partition(|ending| ending.is_over);

        let over =
            over.into_iter().filter_map(|ending| turns.iter().find_map(|turn| shown(ending, turn)));
        let passing = passing.into_iter().rev().filter_map(|ending| shown(ending, turns.last()?));
        over.min_by_key(|miss| miss.time_us).or_else(|| passing.max_by_key(|miss| miss.time_us))
    }

    /// What keeps the run from counting, unless it may pass by itself.
    fn exclusion(&self, run: &Timeline) -> Option<Miss> {
        let (index, step) =
            self.standing.excluded.filter(|_| self.objective.is_barred(&self.standing))?;
        let exclusion = self.coaching.unless.get(index)?;
        let mut events =
            exclusion.when.iter().flat_map(|when| occurrences(when, run, self.since_us));
        Some(Miss {
            id: format!("unless {}", index + 1),
            says: run.clock().world().names().within(&exclusion.say),
            is_over: exclusion.until.is_empty(),
            time_us: events.find(|event| event.step == step)?.time_us,
        })
    }

    /// Takes the run back to just before the reader's last gesture, which stays on the old branch.
    pub fn undo(&mut self, run: &mut OpenRun) -> Result<(), Error> {
        self.forget_guidance();
        run.change(|timeline| {
            let mut gestures = self.moves(timeline).chunk_by(is_one_gesture);
            let Some(last) = gestures.next_back() else { return Ok(()) };

            let at = last[0].at;
            let kept = timeline.journal().len() - last.len();
            timeline.graft(timeline.journal()[..kept].to_vec(), at)
        })
    }

    /// Goes back to the moment of the reader's last move, or without one to where the run opened.
    pub fn rewind_to_last_move(&self, run: &mut OpenRun) -> Result<(), Error> {
        let last_us = self.moves(&run.timeline.borrow()).last().map(|entry| entry.at.time_us);
        let opened_at = run.opened_at.unwrap_or_default();
        run.change(|timeline| match last_us {
            Some(time_us) => timeline.seek_time(time_us),
            None => timeline.seek_at(opened_at),
        })
    }
}
