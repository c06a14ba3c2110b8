//! When the run of an experiment decides its bet, and how.

use super::Attempt;
use engine::sim::Timeline;
use lessons::route::Next;
use lessons::{Bet, Experiment, bet};

impl Attempt {
    /// The right answer of the bet, once the run has shown it. A run that has left the experiment's way
    /// says nothing about its bet, and neither does the mere passing of time before the goal.
    pub fn answer(&self, experiment: &Experiment) -> Option<u8> {
        let option = experiment.bet.as_ref()?.options.get(usize::from(self.settled?))?;
        let is_on_course = self.next != Next::Lost && self.state.miss().is_none();
        let has_begun = self.reached.done > 0 || !self.coaching.is_open();
        let is_shown = self.is_reached() || (is_on_course && has_begun && !option.when.is_empty());
        self.settled.filter(|_| is_shown)
    }

    pub(super) fn settle(&mut self, bet: &Bet, timeline: &Timeline, was_reached: bool) {
        // No move after the goal takes the answer back.
        if was_reached && self.is_reached() && self.settled.is_some() {
            return;
        }

        let acted_us = self.acted_us(timeline);
        let mut settled = bet::settle(bet, timeline, self.since_us, acted_us);
        if settled.is_none() && self.is_reached() && !was_reached {
            settled = bet::settle_early(bet, timeline, self.since_us, acted_us);
        }
        // A slow way to the goal may show the answer only after the bet's time.
        let late = || bet::settle(bet, timeline, self.since_us, self.reached.reached_us?);
        let settled = settled.or_else(late);

        // The question has one answer, so a run that gives another is not the one that it describes.
        let right = self.coaching.right_option;
        let is_other_run = settled.zip(right).is_some_and(|(own, right)| own != right);
        self.is_bet_void = self.is_reached()
            && (is_other_run || bet::lacks_its_move(bet, timeline, self.since_us));
        self.settled = settled.filter(|_| !self.is_bet_void && !is_other_run);
    }

    /// When the last move on the way to the goal was made, in virtual microseconds. While one is still to
    /// come, that is the present.
    fn acted_us(&self, timeline: &Timeline) -> u64 {
        let end_us = self.reached.reached_us.unwrap_or(timeline.now_us());
        if !self.is_reached() && matches!(self.next, Next::Move(..)) {
            return end_us;
        }
        let last = timeline.journal().iter().rfind(|entry| entry.at.time_us <= end_us);
        last.map_or(0, |entry| entry.at.time_us).max(self.since_us)
    }
}
