//! Where the moment of a move is the reader's choice, the run waits at even intervals. So no wait
//! says that the moment has come, and none takes quick hands.

use super::Attempt;
use engine::sim::Timeline;
use lessons::route::Next;

impl Attempt {
    /// The time between two waits, in virtual microseconds, while the reader has a moment to choose.
    pub fn waits_every_us(&self, timeline: &Timeline) -> Option<u64> {
        // A move that was shown plays out to the next one, so that Show me leads through.
        let is_led = self.asked_at.is_some_and(|at| timeline.journal().len() <= at + 1);
        let has_chosen = match self.next {
            Next::Play => true,
            Next::Lost => {
                self.has_missed() || self.deeds(timeline).len() >= self.solution.moves.len()
            }
            _ => false,
        };
        let is_over = self.is_shown || self.is_reached() || self.standing.excluded.is_some();
        self.coaching.waits_every_us.filter(|_| !is_led && !has_chosen && !is_over)
    }

    /// The first of those waits after the present moment, in virtual microseconds.
    pub(super) fn next_wait_us(&self, timeline: &Timeline) -> Option<u64> {
        let every_us = self.waits_every_us(timeline)?;
        let waits = timeline.now_us().saturating_sub(self.since_us) / every_us;
        Some(self.since_us + (waits + 1) * every_us)
    }
}
