//! What a run must do to earn a point, and the replay that decides it.
//!
//! A student's page records only runs that reach their goal. So a run that misses it here was either
//! forged or has met a changed site. If its events may have changed, the teacher decides.

use crate::{Mark, Outcome};
use engine::check::explorer::Limits;
use engine::sim::Timeline;
use judge::format::lines;
use lessons::objective::Objective;
use lessons::puzzle::Rules;
use scenario::challenge::Extras;
use scenario::search::{Inquiry, Search};
use scenario::words::count;
use scenario::{Scenario, link};
use serde::{Deserialize, Serialize};
use std::slice;
use topics::Topic;

/// A search is given up after this many slices of this many steps: about a minute.
const SLICES_MAX: u32 = 5_000;
const SLICE_STEPS: u32 = 4_000;

/// What a run must start from, and what it must do.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Criterion {
    pub(crate) topic: u8,
    /// As the text of a link.
    pub(crate) start: String,
    /// The starts of earlier releases, which count as well.
    pub(crate) former_starts: Vec<String>,
    pub(crate) aim: Aim,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum Aim {
    /// An experiment's objectives by their revisions. The last one is judged.
    Experiment(Vec<Objective>),
    /// A revision of a goal that only a later version of the site knows.
    Newer,
    /// With the worst result that still solves it.
    Puzzle(Box<Rules>, u64),
    /// The goal of the challenge that the start's link carries.
    Challenge,
    /// See [`Criterion::brief`].
    Design(Vec<u8>),
    /// Right answers, which [`HandedIn`](crate::exercise::HandedIn) checks without a run.
    Exercise,
}

fn look(says: impl Into<String>) -> Mark {
    Outcome::NeedsLook.because(says)
}

fn unplayable(why: impl ToString) -> Mark {
    look(format!("The run can't be replayed by this version of the site. {}", why.to_string()))
}

fn has_same_setup(start: &Scenario, run: &Scenario) -> bool {
    *start == Scenario { journal: start.journal.clone(), moment: start.moment, ..run.clone() }
}

impl Criterion {
    /// The number of the topic that [`judge`](Self::judge) needs.
    pub fn topic(&self) -> u8 {
        self.topic
    }

    /// For a design, the terms of its brief as bytes. The package `design` checks it in place of
    /// [`judge`](Self::judge), so that no other grading loads that code.
    pub fn brief(&self) -> Option<&[u8]> {
        if let Aim::Design(spec) = &self.aim { Some(spec) } else { None }
    }

    /// The revision of an experiment's goal, which new work records.
    pub fn revision(&self) -> Option<u32> {
        let Aim::Experiment(revisions) = &self.aim else { return None };
        u32::try_from(revisions.len().checked_sub(1)?).ok()
    }

    /// The criterion for work that has recorded this revision. Work without one was done before goals
    /// had revisions, and is judged by the goal of that time.
    pub fn at_revision(&self, revision: Option<u32>) -> Criterion {
        let Aim::Experiment(revisions) = &self.aim else { return self.clone() };
        let known = revisions.get(..=revision.unwrap_or(0) as usize);
        let aim = known.map_or(Aim::Newer, |known| Aim::Experiment(known.to_vec()));
        Criterion { aim, ..self.clone() }
    }

    fn objective(&self) -> Option<&Objective> {
        if let Aim::Experiment(revisions) = &self.aim { revisions.last() } else { None }
    }

    /// The start that a run was set up from, or else today's.
    fn start_of(&self, run: &Scenario) -> Result<(Scenario, Extras), Mark> {
        let decode = |text: &String| link::decode_with(text, slice::from_ref(run.topic));
        let mut all = [&self.start].into_iter().chain(&self.former_starts).flat_map(decode);
        match all.find(|(start, _)| has_same_setup(start, run)) {
            Some(start) => Ok(start),
            None => decode(&self.start).map_err(unplayable),
        }
    }

    /// Whether a run with these extras has reached a goal or a challenge by its present moment. It is
    /// false for every other kind of criterion.
    pub fn is_met(&self, run: &Scenario, sent: &Extras, timeline: &Timeline) -> bool {
        let Ok((start, own)) = self.start_of(run) else { return false };
        let reached_us = match (self.objective(), &own.challenge) {
            (Some(objective), _) => {
                objective.standing(timeline, start.moment.at.time_us).reached_us
            }
            (None, Some(challenge)) if self.aim == Aim::Challenge => {
                challenge.progress(timeline).reached_us
            }
            _ => None,
        };
        reached_us.is_some() && self.begins_right((&start, &own), (run, sent))
    }

    /// The decoder has held a run to the rules of the challenge that came with it.
    fn begins_right(
        &self,
        (start, own): (&Scenario, &Extras),
        (run, sent): (&Scenario, &Extras),
    ) -> bool {
        has_same_setup(start, run)
            && own.challenge.as_ref().is_none_or(|challenge| {
                sent.challenge.as_ref() == Some(challenge)
                    && challenge.start(run).journal == start.journal
            })
    }

    /// Replays a run, and then the search or the history in `input`.
    pub fn judge(&self, topic: &'static Topic, run: &str, input: &str) -> Mark {
        self.replay(topic, run, input).unwrap_or_else(|mark| mark)
    }

    fn replay(&self, topic: &'static Topic, run: &str, input: &str) -> Result<Mark, Mark> {
        if self.aim == Aim::Newer {
            return Err(look(
                "The work was done for a newer version of this goal. Reload this page, and grade again.",
            ));
        }
        let (run, sent) = link::decode_with(run, slice::from_ref(topic)).map_err(unplayable)?;
        let (start, own) = self.start_of(&run)?;
        if let Aim::Puzzle(rules, limit) = &self.aim {
            return puzzle(rules, *limit, &start, &run);
        }
        if !self.begins_right((&start, &own), (&run, &sent)) {
            return Err(match self.aim {
                Aim::Challenge => {
                    Outcome::Failed.because("This is not a run of your challenge, with its rules.")
                }
                _ => look("The run does not start where this experiment starts today."),
            });
        }
        if let Some(objective @ Objective::Search(_)) = self.objective() {
            return search(objective, &run, input);
        }
        let mut timeline = run.timeline().map_err(unplayable)?;
        timeline.seek_at(run.moment.at).map_err(unplayable)?;
        let is_met = match self.objective() {
            Some(objective @ Objective::History(_)) => {
                let copy = lines::parse(input).ok().map(Into::into);
                let since_us = start.moment.at.time_us;
                objective.standing_with(copy.as_ref(), &timeline, since_us).reached_us.is_some()
            }
            _ => self.is_met(&run, &sent, &timeline),
        };
        Ok(match (run.goes_differently(timeline.clock()), is_met, self.objective()) {
            (true, ..) => look(format!(
                "The run no longer replays as it was recorded, as after a correction of its algorithm. Today it {} the goal.",
                if is_met { "still reaches" } else { "misses" }
            )),
            (_, true, Some(Objective::History(_))) => {
                Outcome::Credit.because("The edited history was judged, and reaches the goal.")
            }
            (_, true, _) => Outcome::Credit.because("The run was replayed, and reaches the goal."),
            (_, false, _) => {
                Outcome::Failed.because("The run was replayed, and does not reach the goal.")
            }
        })
    }
}

fn puzzle(rules: &Rules, limit: u64, start: &Scenario, run: &Scenario) -> Result<Mark, Mark> {
    if !rules.admits(start, run) {
        return Err(look("The run is not one of the student's variant as that is today."));
    }
    let mut timeline = run.timeline().map_err(unplayable)?;
    timeline.seek_time(rules.until_us).map_err(unplayable)?;
    // A puzzle's run has no fingerprint that could tell a forgery from a correction.
    let missed = || {
        look(
            "The run does not solve the puzzle today. Its algorithm may have been corrected since.",
        )
    };
    let spent = rules
        .ending(&timeline)
        .and_then(|ending| ending.spent())
        .filter(|spent| *spent <= limit)
        .ok_or_else(missed)?;
    Ok(Outcome::Credit.because(match rules.is_secret() {
        true => {
            format!("The run was replayed, and shows the flaw with {}.", count(spent, "action"))
        }
        false => {
            format!("The run was replayed, and solves it with {}.", rules.score_in_words(spent))
        }
    }))
}

fn search(objective: &Objective, began: &Scenario, input: &str) -> Result<Mark, Mark> {
    let mut search = Search::from_text(input)
        .ok_or_else(|| look("The search can't be read by this version of the site."))?;
    search.limits.memory_bytes_max =
        search.limits.memory_bytes_max.min(Limits::default().memory_bytes_max);
    let params = began.opening_params();
    let mut inquiry = Inquiry::new(began, &search).map_err(unplayable)?;
    for _ in 0..SLICES_MAX {
        let report = inquiry.go_on(SLICE_STEPS).map_err(unplayable)?;
        if objective.is_met_by_search(&params, &search, &report) {
            return Ok(Outcome::Credit.because("The search was repeated, and reaches the goal."));
        } else if report.is_over() {
            return Err(look(
                "The search does not reach the goal today. Its algorithm may have been corrected since.",
            ));
        }
    }
    Err(look("The search takes too long to repeat."))
}
