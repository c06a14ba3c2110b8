//! "Why?": how a run came to something, and what mattered for that. Knows no algorithm.
//!
//! ```text
//!   finding ─▶ past ─▶ moves ─▶ replays ─▶ mattered ─▶ weights, chain ─▶ telling
//!   what is    every   what was  without    which made   the events        their
//!   asked      event   done      each       a difference worth a stop      sentences
//! ```

mod aftermath;
mod authored;
mod chain;
mod finding;
mod mattered;
mod menu;
mod moves;
mod outline;
mod past;
mod replays;
mod rule;
mod telling;
mod weights;
mod words;

pub(super) use authored::{Authored, of_history};
pub(super) use finding::{Finding, Kind};
pub use menu::questions;
pub(super) use words::own_words;

use super::moment::Moment;
use super::narrator::Sentence;
use super::open_run::OpenRun;
use super::story::{EVENTS_MAX, Story};
use crate::action::Lit;
use crate::words::thousands;
use aftermath::Aftermath;
use chain::Inquiry;
use engine::sim::sorted::sort_by_key;
use engine::sim::timeline::Entry;
use engine::sim::{NodeId, Status, Timeline};
use mattered::Mattered;
use moves::Move;
use past::Past;
use replays::Replays;
use scenario::Scenario;
use words::STOP_CHARS;

/// The most stops of an answer.
pub const STOPS_MAX: usize = 6;
/// What the stop begins with that reports the replays.
pub const MATTERED: &str = "What mattered.";
/// What the card's explanation begins with, where it stands in for the author's stops.
pub const IN_GENERAL: &str = "In general.";
/// What the last stop after a miss begins with.
pub const MISSED: &str = "The goal is missed.";
/// The same after a try that a further move could still bring to the goal.
pub const NOT_YET: &str = "Not there yet.";
const WITH_RULE: &str = "The same moment, with the rule on.";
/// A flow with fewer events than this can still be followed message by message.
const AMOUNT_EVENTS_MIN: usize = 1_000;

/// The most stops that tell what followed a try.
const AFTERMATH_STOPS_MAX: usize = 3;

/// A try that has not reached its goal.
pub(super) struct Miss<'a> {
    /// What the run lacks, in words.
    pub lacks: &'a str,
    /// Whether the page has declared it a failure.
    pub is_final: bool,
    pub solution: Scenario,
}

/// A question in its circumstances.
pub(super) struct Case<'a> {
    pub run: &'a OpenRun,
    pub finding: Finding,
    pub authored: Option<Authored<'a>>,
    /// The story that ends in the finding, if there is one.
    pub story: Option<&'a Story>,
    /// The entries of the journal that are not the reader's.
    pub given: &'a [Entry],
    /// Whether the run is a flow or a crowd, whose facts sum up many events.
    pub has_amounts: bool,
    /// Whether the reader has yet to find which rule would help.
    pub hides_cure: bool,
    /// The miss, if the question is about one.
    pub miss: Option<Miss<'a>>,
}

/// The answer to a question.
pub(super) struct Explanation {
    pub stops: Vec<Sentence>,
    /// The run of the last stop, if that has a rule on.
    pub other: Option<Box<OpenRun>>,
}

impl Case<'_> {
    pub fn explain(&self) -> Option<Explanation> {
        let run = self.run.timeline.borrow();
        let finding = &self.finding;
        if finding.record.moment.steps > EVENTS_MAX {
            return Some(self.beyond_bounds(&run));
        }
        let past = Past::of(&run, finding.record.moment)?;
        let mut moves = moves::of(&past, self.given);
        moves.retain(|one| one.is_readers || one.deed != "network" || !self.run.hides_network);
        let from_us = moves.iter().map(|one| one.time_us).min().unwrap_or(0);
        // What was done after the moment in question has no part in it.
        let mut replays = Replays::new(&past.timeline, finding, from_us);
        let can_compare = match finding.kind {
            Kind::Event { .. } => true,
            Kind::Miss => false,
            _ => !finding.is_fleeting(&run),
        };

        let written = self.written(&run);
        let end = written.iter().flatten().last().map_or(finding.record.moment, Sentence::moment);
        let rules = if can_compare { self.rules(&run) } else { Vec::new() };
        let mut with_rule = rule::first_that_helps(&rules, self.run, end.time_us, &mut replays);
        if let (Some(found), Some(_)) = (&mut with_rule, &written)
            && let Some(rule) = self.authored.as_ref().and_then(|it| it.coaching.rule.as_ref())
            && rule.param == found.param
        {
            found.says.clone_from(&rule.say);
        }

        // It goes without saying that there is no answer without the request.
        let asked = finding.request_step(&past).and_then(|step| past.at(step).entry);
        let others = moves.iter().filter(|one| asked.is_none_or(|at| !one.entries.contains(&at)));
        let others = if can_compare { others.collect() } else { Vec::new() };
        let mattered = Mattered::find(others, self.premises(&moves, &run), &mut replays);
        let inquiry = Inquiry {
            finding,
            past: &past,
            moves: &moves,
            mattered: &mattered,
            landmarks: self
                .authored
                .iter()
                .flat_map(|it| it.landmarks(&run, finding.record.moment))
                .collect(),
            is_amount: self.is_amount(&past),
        };

        let mut afterwords = Vec::new();
        // After a miss, the conclusion says up to which move the goal was within reach.
        if self.miss.is_none() {
            let report = mattered.in_words(past.timeline.clock().is_manual());
            afterwords.extend(report.map(|say| (MATTERED, end, say)));
        }
        afterwords.extend(self.conclusion(&run, written.is_some()));
        let room = STOPS_MAX - afterwords.len() - usize::from(with_rule.is_some());
        let mut stops = self.narrative(&inquiry, written, room);
        telling::shorten(&mut stops, room, &past);

        let lit = stops.last().map_or(Lit::default(), |last| last.lit);
        let after = |(lead, moment, say)| Sentence { lead, lit, ..Sentence::remark(moment, say) };
        stops.extend(afterwords.into_iter().map(after));
        let Some(found) = with_rule else { return Some(Explanation { stops, other: None }) };

        stops.push(after((WITH_RULE, Moment::now(&found.run.timeline.borrow()), found.says)));
        Some(Explanation { stops, other: Some(Box::new(found.run)) })
    }

    /// The reader's moves that are part of the goal itself.
    fn premises<'m>(&self, moves: &'m [Move], run: &Timeline) -> Vec<&'m Move> {
        let Some(authored) = &self.authored else { return Vec::new() };
        let is_named = |entry: &usize| authored.presupposes(&run.journal()[*entry], run);
        moves.iter().filter(|one| one.is_readers && one.entries.iter().any(is_named)).collect()
    }

    /// The author's story, if it fits the run.
    fn written(&self, run: &Timeline) -> Option<Vec<Sentence>> {
        let own = run.journal().get(self.given.len()..).unwrap_or_default();
        self.authored.as_ref()?.story(run, own)
    }

    /// The stops that lead to the finding. The page makes `room` of its own at most.
    fn narrative(
        &self,
        inquiry: &Inquiry<'_>,
        written: Option<Vec<Sentence>>,
        room: usize,
    ) -> Vec<Sentence> {
        let past = inquiry.past;
        let mut own: Vec<&Move> = inquiry.moves.iter().filter(|one| one.is_readers).collect();
        if let Some(mut stops) = written {
            if let Some((last, amounts)) = stops.last_mut().zip(telling::amounts(&past.timeline))
                && last.say.len() + amounts.len() < STOP_CHARS
            {
                last.means = amounts;
            }
            if self.has_amounts && stops.len() < room {
                stops.extend(inquiry.first_loss().map(|link| telling::of_links(&[link], past)));
                sort_by_key(&mut stops, |stop| stop.moment().steps);
            }
            own.retain(|one| one.is_fault_or_setting() && !inquiry.mattered.is_idle(one));
            return telling::with_moves(stops, &own, past);
        }

        if let Some(miss) = self.miss.as_ref().filter(|_| inquiry.is_amount) {
            return self.try_and_aftermath(miss, inquiry, &own, room);
        }
        if self.miss.is_some() {
            return telling::stops_of_try(inquiry, &own, room);
        }
        let summary = self.story.and_then(|story| story.summary(room));
        summary.unwrap_or_else(|| telling::stops(inquiry, room))
    }

    /// A miss that no single event has brought about: the problem, the reader's `own` moves, and what
    /// the algorithm did with them.
    fn try_and_aftermath(
        &self,
        miss: &Miss<'_>,
        inquiry: &Inquiry<'_>,
        own: &[&Move],
        room: usize,
    ) -> Vec<Sentence> {
        let past = inquiry.past;
        let situation = self.authored.iter().flat_map(|it| it.situation(&past.timeline));
        let mut situation: Vec<Sentence> = situation.collect();
        let closing = Some(telling::closing(inquiry)).filter(Sentence::has_words);
        let aftermath = Aftermath::of(inquiry, own, &self.run.scenario, &miss.solution);

        // Where the moves have set nothing off, the reason lies in how things stood before them.
        if situation.is_empty()
            && aftermath.as_ref().is_some_and(|aftermath| aftermath.links(1).is_empty())
            && let Some(authored) = &self.authored
            && let Ok(solution) = miss.solution.timeline()
        {
            situation = authored.background(&past.timeline, solution);
        }

        let with_events = |count: usize| {
            let links = aftermath.iter().flat_map(|aftermath| aftermath.links(count));
            let mut stops = situation.clone();
            stops.extend(links.map(|link| telling::of_links(&[link], past)));
            sort_by_key(&mut stops, |stop| stop.moment().steps);
            let mut stops = telling::with_moves(stops, own, past);
            stops.extend(closing.clone());
            stops
        };
        let mut versions = (2..=AFTERMATH_STOPS_MAX).rev().map(with_events);
        versions.find(|stops| stops.len() <= room).unwrap_or_else(|| with_events(1))
    }

    /// An experiment's last word: what a miss lacks, or the general case if no story `is_written`.
    fn conclusion(
        &self,
        run: &Timeline,
        is_written: bool,
    ) -> Option<(&'static str, Moment, String)> {
        if let Some(miss) = &self.miss {
            let lead = if miss.is_final { MISSED } else { NOT_YET };
            return Some((lead, Moment::now(run), miss.lacks.to_owned()));
        }
        let moral = &self.authored.as_ref()?.coaching.moral;
        (!is_written && !moral.is_empty())
            .then(|| (IN_GENERAL, self.finding.record.moment, moral.clone()))
    }

    /// The rules to try, the most likely first.
    fn rules(&self, run: &Timeline) -> Vec<u16> {
        if self.hides_cure {
            return rule::turned_off(
                run.journal().get(self.given.len()..).unwrap_or_default(),
                run,
            );
        }
        let mut rules = rule::ever_off(run);
        let is_against = |rule: &u16| rule::is_against(*rule, &self.finding, run);
        sort_by_key(&mut rules, |rule| !is_against(rule));
        let Some(authored) = &self.authored else { return rules };

        // A goal may be a cure, and a rule that keeps the run from a cure has prevented nothing.
        let own = authored.coaching.rule.as_ref().map(|rule| rule.param);
        let is_harm =
            run.violations().iter().any(|one| one.time_us == self.finding.record.moment.time_us);
        rules.retain(|rule| is_harm || is_against(rule) || own == Some(*rule));
        sort_by_key(&mut rules, |rule| own != Some(*rule));
        rules
    }

    /// Whether the finding sums up a flow. An invariant, a fact about two nodes, and a wait for a
    /// faulty node or link have a chain even there.
    fn is_amount(&self, past: &Past) -> bool {
        let world = past.world();
        let is_long = past.all.len() >= AMOUNT_EVENTS_MIN;
        match &self.finding.kind {
            Kind::Shortfall | Kind::Miss => true,
            Kind::Event { .. } => {
                let is_sum = match self.finding.record.nodes.len() {
                    0 => is_long || self.authored.is_some(),
                    1 => is_long,
                    _ => false,
                };
                self.has_amounts && is_sum && !self.finding.is_violation()
            }
            Kind::Wait(_) | Kind::Overdue(_) => {
                self.has_amounts
                    && past.all.iter().all(|one| one.lost().is_none())
                    && (0..world.nodes()).all(|node| world.status(NodeId(node)) == Status::Up)
            }
            Kind::Answer { .. } | Kind::Role(..) => false,
        }
    }

    /// An author's stops need no replay, and neither does the outline of a miss.
    fn beyond_bounds(&self, run: &Timeline) -> Explanation {
        let Finding { record, says, kind, .. } = &self.finding;
        let mut stops = match self.miss {
            Some(_) => outline::stops(run, self.given.len(), record.moment),
            None => self.written(run).unwrap_or_default(),
        };

        let amounts = telling::amounts(run).filter(|_| matches!(kind, Kind::Miss));
        let say = format!(
            "{} That is {} events into the run, and the page can trace and replay only {}.",
            amounts.as_ref().unwrap_or(says),
            thousands(record.moment.steps),
            thousands(EVENTS_MAX)
        );
        let ending = Sentence::pointing(record.clone(), say.trim_start().to_owned());
        let lit = ending.lit;
        let conclusion = self.conclusion(run, !stops.is_empty());
        stops.drain(..stops.len().saturating_sub(STOPS_MAX - 1));
        stops.push(ending);
        stops.extend(conclusion.map(|(lead, at, say)| Sentence {
            lead,
            lit,
            ..Sentence::remark(at, say)
        }));
        Explanation { stops, other: None }
    }
}
