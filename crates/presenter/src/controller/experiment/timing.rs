//! How far the run plays after a move: to the card's next wait, to an ending, or until nothing more is
//! to be expected. A wrong move gets the same time as the right one.

use super::Attempt;
use engine::sim::timeline::Entry;
use engine::sim::{Layout, Timeline};
use lessons::Experiment;
use lessons::ending::Turn;
use lessons::goal::deed;
use lessons::route::Guide;

/// The least time that a move plays out, and the time if nothing tells how long the solution takes,
/// in virtual microseconds.
const PATIENCE_US_MIN: u64 = 500_000;
const UNSTATED_US: u64 = 1_500_000;
/// How long a move plays that only prepares the next, in virtual microseconds.
const BREATH_US: u64 = 1;

impl Attempt {
    /// Whether the reader needs several moves at one instant, so that the run begins paused.
    pub fn is_race(&self) -> bool {
        let guide = self.coaching.guide.as_ref().filter(|_| self.coaching.waits.is_none());
        !self.is_solution && (self.coaching.is_race || guide.is_some_and(Guide::is_race))
    }

    /// The time between two waits, in virtual microseconds, while the reader has a moment to choose:
    /// until they have made as many moves as it takes.
    pub fn waits_every_us(&self, run: &Timeline) -> Option<u64> {
        let made = self.moves(run).iter().filter(|entry| deed(&entry.what) != "param");
        let needed = self.solution.moves.iter().filter(|what| deed(what) != "param");
        let has_moves_left = made.count() < needed.count().max(1);
        self.coaching
            .waits_every_us
            .filter(|_| has_moves_left && self.is_being_tried() && !self.is_led(run))
    }

    /// The next wait whose time is known in advance, in virtual microseconds.
    pub fn next_wait_us(&self, run: &Timeline) -> Option<u64> {
        self.guides_stop_us(run).or_else(|| self.timed_wait_us(run, run.now_us() + 1))
    }

    /// When the run stops although nothing has come of the last move, in virtual microseconds.
    pub fn give_up_us(&self, experiment: &Experiment, run: &Timeline) -> u64 {
        let moved_us = self.moved_us(run);
        let waited_us = run.now_us().saturating_sub(moved_us);
        moved_us + (waited_us + 1).next_multiple_of(self.patience_us(experiment))
    }

    /// Whether the last move has played out. The run `is_quiet` if nothing is left to happen in it.
    pub(super) fn is_at_rest(
        &self,
        experiment: &Experiment,
        run: &Timeline,
        is_quiet: bool,
    ) -> bool {
        if run.clock().is_manual() {
            let is_delivered = run.clock().world().in_flight_unordered().next().is_none();
            return is_delivered && !self.moves(run).is_empty();
        }

        let waited_us = run.now_us().saturating_sub(self.moved_us(run));
        let is_done = is_quiet && waited_us > 0 && self.next_wait_us(run).is_none();
        is_done || waited_us >= self.patience_us(experiment)
    }

    pub(super) fn is_at_wait(&self, turn: &Turn<'_>, run: &Timeline) -> bool {
        let now_us = run.now_us();
        let mut written = self.coaching.waits.iter().flatten();
        self.timed_wait_us(run, now_us) == Some(now_us)
            || written.any(|wait| wait.time_us(turn) == Some(now_us))
    }

    /// The first even or derived wait from that time on.
    fn timed_wait_us(&self, run: &Timeline, from_us: u64) -> Option<u64> {
        let after_move = |gap_us: u64| {
            Some(self.moved_us(run) + gap_us.max(BREATH_US)).filter(|wait_us| *wait_us >= from_us)
        };

        if let Some(every_us) = self.waits_every_us(run) {
            // A setting uses up none of the time in which the reader is to choose.
            let setting = self.moves(run).last().filter(|last| deed(&last.what) == "param");
            let even_us =
                self.since_us + from_us.saturating_sub(self.since_us).next_multiple_of(every_us);
            return setting.and_then(|_| after_move(0)).or(Some(even_us));
        }
        if self.coaching.waits.is_some() && !self.is_led(run) {
            return None;
        }
        after_move(self.solutions_gap_us(run)?)
    }

    /// How long the solution waits after its move of the same kind as the reader's last, whatever that was
    /// done to. `None` if it has no move of that kind, or none after it.
    fn solutions_gap_us(&self, run: &Timeline) -> Option<u64> {
        let kind = deed(&self.moves(run).last()?.what);
        let mut made: Vec<&Entry> = self.moves(run).iter().collect();
        made.retain(|entry| deed(&entry.what) == kind);

        let moves = self.solution.moves.iter().zip(&self.solution.gaps_us);
        let mut gaps_us = moves.filter(|(what, _)| deed(what) == kind).map(|(_, gap_us)| *gap_us);
        if Layout::is_crowd(run.setup().nodes) && kind != "param" {
            // One gesture stands for the moves on all of the selected nodes.
            return gaps_us.next_back()?;
        }
        gaps_us.take(made.len()).last()?
    }

    /// When the reader last did something, or else the opening, in virtual microseconds.
    fn moved_us(&self, run: &Timeline) -> u64 {
        self.moves(run).last().map_or(self.since_us, |entry| entry.at.time_us)
    }

    /// How long a move may take to show its result, in virtual microseconds.
    fn patience_us(&self, experiment: &Experiment) -> u64 {
        let solution_us = self.takes_us().map(|takes_us| 2 * takes_us);
        let stated_us = solution_us.max(experiment.lasts_us).unwrap_or(UNSTATED_US);
        let delays_us = self.coaching.triggers().map(|one| 2 * (one.settles_us + one.after_us));
        delays_us.fold(stated_us.max(PATIENCE_US_MIN), u64::max)
    }
}
