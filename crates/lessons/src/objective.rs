//! The one judge of an experiment's goal, which the page, the checklist, and the grader all call.

use crate::coaching::{Coaching, Exclusion};
use crate::goal::{Condition, Goal, Occurrence, occurrences};
use crate::history::{Edited, HistoryGoal};
use crate::{Experiment, SearchGoal};
use engine::sim::sorted::sort_by_key;
use engine::sim::{Params, Timeline};
use scenario::search::{Report, Search};
use serde::{Deserialize, Serialize};
use topics::exhibited_history;

/// What earns an experiment's goal.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Objective {
    /// Something happens in the run.
    Run {
        /// Any of these is enough. The first is the one that the solution meets.
        outcomes: Vec<Goal>,
        /// What must not have happened by then.
        unless: Vec<Exclusion>,
    },
    /// A search comes to its verdict.
    Search(SearchGoal),
    /// An edited copy of the run's history is judged as asked.
    History(HistoryGoal),
}

/// Where a run stands with an objective.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Standing {
    /// When it was met, in virtual microseconds. Nothing that happens later takes that back.
    pub reached_us: Option<u64>,
    /// The index of the outcome that was met, or else 0.
    pub outcome: usize,
    /// The events that have made that outcome's conditions true so far.
    pub events: Vec<Occurrence>,
    /// What keeps the run from counting at present: the index of the exclusion, and its event's step.
    pub excluded: Option<(usize, u64)>,
}

/// A stretch of the run in which an exclusion holds.
struct Stretch {
    exclusion: usize,
    begin: Occurrence,
    end_us: Option<u64>,
}

impl Objective {
    /// The objective of an experiment as it is today.
    pub fn of(experiment: &Experiment, coaching: &Coaching) -> Self {
        if let Some(search) = &experiment.search {
            return Objective::Search(search.clone());
        }
        if let Some(history) = &experiment.history {
            return Objective::History(history.clone());
        }

        let main = if coaching.outcome.is_empty() { &experiment.goal } else { &coaching.outcome };
        let outcomes = [main].into_iter().chain(&coaching.other_outcomes).cloned().collect();
        Objective::Run { outcomes, unless: coaching.unless.clone() }
    }

    /// The objective that this goal meets, and nothing else.
    pub fn only(goal: Goal) -> Self {
        Objective::Run { outcomes: vec![goal], unless: Vec::new() }
    }

    /// The same objective, with one more outcome that meets it.
    pub fn or(mut self, outcome: Goal) -> Self {
        if let Objective::Run { outcomes, .. } = &mut self
            && !outcome.is_empty()
            && !outcomes.contains(&outcome)
        {
            outcomes.push(outcome);
        }
        self
    }

    /// The outcomes that meet it. A search or a history has none.
    pub fn outcomes(&self) -> &[Goal] {
        match self {
            Objective::Run { outcomes, .. } => outcomes,
            Objective::Search(_) | Objective::History(_) => &[],
        }
    }

    /// Judges a run up to its present moment, counting from `since_us`.
    pub fn standing(&self, timeline: &Timeline, since_us: u64) -> Standing {
        let Objective::Run { outcomes, unless } = self else { return Standing::default() };
        let mut from_us = since_us;
        let mut standing = first_met(outcomes, timeline, from_us);

        for Stretch { exclusion, begin, end_us } in stretches(unless, timeline, since_us) {
            let reached = standing.reached_us.zip(standing.events.last().map(|last| last.step));
            if reached.is_some_and(|reached| reached < (begin.time_us, begin.step)) {
                break;
            }
            let Some(end_us) = end_us else {
                return Standing { excluded: Some((exclusion, begin.step)), ..Standing::default() };
            };
            if end_us > from_us {
                from_us = end_us;
                standing = first_met(outcomes, timeline, from_us);
            }
        }
        standing
    }

    /// As [`standing`](Self::standing), for a reader who may have edited a copy of the run's history.
    pub fn standing_with(
        &self,
        edited: Option<&Edited>,
        timeline: &Timeline,
        since_us: u64,
    ) -> Standing {
        let (Objective::History(goal), Some(copy)) = (self, edited) else {
            return self.standing(timeline, since_us);
        };
        let is_met = exhibited_history(timeline).is_some_and(|run| copy.reaches(goal, &run));
        Standing { reached_us: is_met.then(|| timeline.now_us()), ..Standing::default() }
    }

    /// Judges a search that began with these params.
    pub fn is_met_by_search(&self, params: &Params, search: &Search, report: &Report) -> bool {
        matches!(self, Objective::Search(goal) if goal.is_reached_by(params, search, report))
    }

    /// Whether a run with this standing can't count again until the reader does something.
    pub fn is_barred(&self, standing: &Standing) -> bool {
        let Objective::Run { unless, .. } = self else { return false };
        let exclusion = standing.excluded.and_then(|(index, _)| unless.get(index));
        exclusion.is_some_and(|exclusion| exclusion.until.iter().all(|end| is_deed(end)))
    }
}

fn is_deed(condition: &str) -> bool {
    Condition::of(condition).deed().is_some()
}

/// The standing with the outcome that was met first, or else with the first outcome.
fn first_met(outcomes: &[Goal], timeline: &Timeline, from_us: u64) -> Standing {
    let all = outcomes.iter().enumerate().map(|(outcome, goal)| {
        let (progress, events) = goal.follow(timeline, from_us);
        Standing { reached_us: progress.reached_us, outcome, events, excluded: None }
    });
    all.min_by_key(|standing| standing.reached_us.unwrap_or(u64::MAX)).unwrap_or_default()
}

/// The stretches of all exclusions, in the order of their beginnings.
fn stretches(unless: &[Exclusion], timeline: &Timeline, since_us: u64) -> Vec<Stretch> {
    let mut all = Vec::new();
    for (exclusion, Exclusion { when, until, .. }) in unless.iter().enumerate() {
        let ends: Vec<_> =
            until.iter().map(|end| (is_deed(end), occurrences(end, timeline, since_us))).collect();

        for begin in when.iter().flat_map(|begin| occurrences(begin, timeline, since_us)) {
            let firsts = ends.iter().filter_map(|(is_deed, events)| {
                let later = &events[events.partition_point(|end| end.step <= begin.step)..];
                // Restarting one node does not undo the crash of another.
                later.iter().find(|end| !is_deed || !is_about_another_node(end, &begin))
            });
            let end_us = firsts.map(|end| end.time_us).min();
            all.push(Stretch { exclusion, begin, end_us });
        }
    }
    sort_by_key(&mut all, |stretch| (stretch.begin.time_us, stretch.begin.step));
    all
}

fn is_about_another_node(one: &Occurrence, other: &Occurrence) -> bool {
    matches!((&one.bindings.nodes[..], &other.bindings.nodes[..]), ([one], [other]) if one != other)
}
