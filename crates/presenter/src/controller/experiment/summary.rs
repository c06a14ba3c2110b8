//! What an experiment's card shows of a try. It is stored with the run, so it needs no replay.

use super::Attempt;
use lessons::Experiment;
use serde::{Deserialize, Serialize};

/// How a try stands. A tab stores it, so a field keeps its name.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct TrySummary {
    /// Whether it is the solution's.
    pub is_solution: bool,
    /// Whether the reader has had the hint.
    pub has_hint: bool,
    /// How often they have tried something that did not help.
    pub misses: u32,
    /// How many steps are ticked off.
    pub ticked: u32,
    /// How many steps the checklist names.
    pub listed: u32,
    /// When it reached the goal, in virtual microseconds.
    pub reached_us: Option<u64>,
    /// What is told of that.
    pub won: Option<String>,
    /// Why it has missed the goal.
    pub miss: Option<String>,
    /// Whether no further move can mend that.
    pub is_over: bool,
    /// The right option of the bet, once the run has shown it.
    pub answer: Option<u8>,
    /// Whether Start over keeps the card's switches, because the reader has corrected one.
    pub is_corrected: bool,
}

impl Attempt {
    /// What the card shows of it.
    pub fn summary(&self, experiment: &Experiment) -> TrySummary {
        let answer = self.answer(experiment);
        // The steps are the solution's, and must give away neither a move nor the end of a bet.
        let listed = match () {
            () if self.is_reached() && !self.is_solution => 0,
            () if self.coaching.is_open() && !self.is_solution => self.ticked,
            () if experiment.bet.is_some() && answer.is_none() => self.ticked + 1,
            () => u32::MAX,
        };
        TrySummary {
            is_solution: self.is_solution,
            has_hint: self.has_hint,
            misses: self.misses,
            ticked: self.ticked,
            listed,
            reached_us: self.reached.reached_us,
            won: self.achievement.sentence().map(str::to_owned),
            miss: self.state.miss().map(|miss| miss.says.clone()),
            is_over: self.is_over(),
            answer,
            is_corrected: self.is_corrected,
        }
    }

    /// Takes over what a replay can't tell.
    pub(crate) fn recall(&mut self, summary: &TrySummary) {
        self.has_hint = summary.has_hint;
        self.misses = summary.misses;
        self.ticked = self.ticked.max(summary.ticked);
        self.is_corrected = summary.is_corrected;
    }
}
