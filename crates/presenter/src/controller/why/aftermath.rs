//! What the algorithm did with a try that has missed its goal. No event is the miss, so there is no
//! chain to follow back. The events that tell are those that set the run apart from two others: the
//! run that nobody has touched, and the solution. Nothing of the solution is told.

use super::chain::{Inquiry, Link};
use super::moves::Move;
use super::past::{Happening, Past, shape};
use super::weights::{FULL, follow};
use engine::sim::Timeline;
use engine::sim::sorted::{SortedMap, sort_by_key};
use scenario::Scenario;

/// Events of a shape set a run apart if it has more than this many times as many as the other.
const TIMES_AS_MANY: u32 = 2;
/// An event is left out if the best one scores more than this many times as much.
const SCORE_SPREAD: u32 = 3;
/// The other runs may take this many more events than the reader's.
const EVENTS_MORE: u64 = 2_000;

/// How many events of each shape a run has after the experiment's opening.
type Census = SortedMap<u64, u32>;

/// A miss beside the two other runs.
pub struct Aftermath<'a> {
    inquiry: &'a Inquiry<'a>,
    /// The events from the reader's first move on.
    events: &'a [Happening],
    /// The step of the reader's last move.
    moved_step: u64,
    /// By step: above zero for what a move has set off, through messages and timers.
    weights: Vec<u32>,
    own: Census,
    untouched: Census,
    solved: Census,
}

impl<'a> Aftermath<'a> {
    /// Compares the run that the reader's `moves` have made of `start`.
    pub fn of(
        inquiry: &'a Inquiry<'a>,
        moves: &[&Move],
        start: &Scenario,
        solution: &Scenario,
    ) -> Option<Self> {
        let past = inquiry.past;
        let opened_us = start.moment.at.time_us;
        let opening = past.all.partition_point(|one| one.event.time_us < opened_us);
        let events = &past.all[moves.first().map_or(opening, |first| first.step as usize)..];

        let mut weights = vec![0; past.all.len()];
        for one in moves {
            follow(&mut weights, one.step, FULL, past);
        }
        let mut own = Census::new();
        for one in events {
            *own.get_or_insert_with(one.shape, || 0) += 1;
        }

        Some(Aftermath {
            inquiry,
            events,
            moved_step: moves.last().map_or(0, |last| last.step),
            weights,
            own,
            untouched: census(start.timeline().ok()?, opened_us, past)?,
            solved: census(solution.timeline().ok()?, opened_us, past)?,
        })
    }

    /// At most this many events, no two of which tell the same, in order.
    pub fn links(&self, links_max: usize) -> Vec<Link<'a>> {
        let past = self.inquiry.past;
        let mut scored = Vec::from_iter(self.events.iter().map(|one| (self.score(one), one)));
        let best = scored.iter().map(|(score, _)| *score).max().unwrap_or(0);
        scored.retain(|(score, _)| *score > 0 && score * SCORE_SPREAD >= best);

        // Of equals, the first after the last move tells most.
        let rank = |(score, one): &&(u32, &'a Happening)| {
            (*score, one.event.step > self.moved_step, u64::MAX - one.event.step)
        };
        let mut chosen: Vec<&'a Happening> = Vec::new();
        while chosen.len() < links_max
            && let Some(&(_, next)) = scored.iter().max_by_key(rank)
        {
            chosen.push(next);
            scored.retain(|(_, other)| !is_alike(next, other, past));
        }

        sort_by_key(&mut chosen, |one| one.event.step);
        let link = |one: &'a Happening| match one.lost() {
            Some(flight) => Link::Lost(one, flight),
            None => Link::Event(one),
        };
        chosen.into_iter().map(link).collect()
    }

    /// Whether an event is told anyway: as the finding, or as a move other than a single request.
    fn has_own_stop(&self, one: &Happening) -> bool {
        let Inquiry { finding, moves, .. } = self.inquiry;
        let made = one.entry.and_then(|at| moves.iter().find(|made| made.entries.contains(&at)));
        made.is_some_and(|made| !made.is_request() || made.entries.len() > 1)
            || (finding.name().is_some() && finding.record.moment == one.moment())
    }

    /// How much an event has to say, times how much it has to do with the miss.
    fn score(&self, one: &Happening) -> u32 {
        let past = self.inquiry.past;
        let step = one.event.step;
        if one.is_start() || self.has_own_stop(one) {
            return 0;
        }

        let count = |census: &Census| census.get(&one.shape).copied().unwrap_or(0);
        let is_unlike = |other: &Census| count(&self.own) > TIMES_AS_MANY * count(other);
        let voice = points(&[
            (one.lost().is_some() && is_unlike(&self.untouched), 4),
            (!past.fired(step).is_empty(), 4),
            (!one.event.said.is_empty(), 3),
            (one.answered.is_some(), 2),
        ]);
        let bearing = points(&[
            (is_unlike(&self.solved), 3),
            (is_unlike(&self.untouched), 2),
            (self.inquiry.landmarks.contains(&step), 3),
            (self.weights[step as usize] > 0, 1),
            (!past.fired(step).is_empty(), 1),
        ]);
        voice * bearing
    }
}

fn points(signs: &[(bool, u32)]) -> u32 {
    signs.iter().filter(|(is_so, _)| *is_so).map(|(_, points)| points).sum()
}

/// Whether two events have the same shape or the same facts, or are both losses.
fn is_alike(one: &Happening, other: &Happening, past: &Past) -> bool {
    let facts = |of: &Happening| past.fired(of.event.step).iter().map(|fired| fired.fact);
    one.shape == other.shape
        || (one.lost().is_some() && other.lost().is_some())
        || (facts(one).next().is_some() && facts(one).eq(facts(other)))
}

/// Plays another run as far as the reader's has come, and counts its events from `since_us` on.
fn census(mut run: Timeline, since_us: u64, own: &Past) -> Option<Census> {
    let steps_max = own.all.len() as u64 + EVENTS_MORE;
    let mut counts = Census::new();
    while run.step_count() < steps_max && run.step().ok()? {
        let event = run.record().trace.last()?;
        if event.time_us > own.timeline.now_us() {
            break;
        }
        if event.time_us >= since_us {
            *counts.get_or_insert_with(shape(event, &run), || 0) += 1;
        }
    }
    Some(counts)
}
