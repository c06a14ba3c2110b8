//! The plans ahead of the run, and the run's place in them.

use super::pace::Span;
use super::planner::{Plan, Planner, moves_just_made};
use super::{Brief, Extent};
use crate::gather::gather;
use crate::narrator::Sentence;
use engine::sim::{MessageId, Timeline};
use scenario::deed::Target;
use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

/// The planner rests while this much is planned, in real milliseconds.
const LEAD_MS: f64 = 1_500.0;
/// So many messages that are in sight when the run sets out all keep their names.
const IN_SIGHT_MAX: usize = 6;

/// What is planned from the present moment on. A move or a seek ends it.
pub struct Course {
    /// How far it leads.
    pub extent: Extent,
    /// The stops of the walkthrough that speaks on it, if one does.
    pub stops_us: Option<Vec<u64>>,
    /// The messages that are not routine; `None` if the picture draws no messages.
    pub featured: Option<Rc<BTreeSet<MessageId>>>,
    /// How far it is planned, in virtual microseconds.
    pub until_us: u64,
    /// `None` once all of it is planned.
    planner: Option<Planner>,
    spans: VecDeque<Span>,
    /// The run's place, with the fraction of a microsecond that its clock can't hold.
    at_us: f64,
}

impl Course {
    /// A course of which nothing is planned yet.
    pub fn new(timeline: &Timeline, brief: Brief, extent: Extent) -> Self {
        Course {
            extent,
            stops_us: brief.stops_us.clone(),
            featured: brief.draws_messages.then(|| Rc::new(first_featured(timeline, &brief))),
            until_us: timeline.now_us(),
            planner: Some(Planner::new(timeline, brief, extent)),
            spans: VecDeque::new(),
            at_us: timeline.now_us() as f64,
        }
    }

    /// Where the run stops, once that is known.
    pub fn end_us(&self) -> Option<u64> {
        self.planner.is_none().then_some(self.until_us)
    }

    /// Lets the planner play so many events if it is needed. Returns the plan that this completes.
    pub fn extend(&mut self, events: u64, told: &[Sentence]) -> Option<Plan> {
        if self.real_ms_to(self.until_us) > LEAD_MS {
            return None;
        }
        let featured = self.featured.clone().unwrap_or_default();
        let plan = self.planner.as_mut()?.look(events, told, &featured)?;

        self.spans.extend(&plan.spans);
        self.until_us = plan.until_us;
        if let Some(featured) = &mut self.featured {
            Rc::make_mut(featured).extend(&plan.featured);
        }
        if plan.is_final {
            self.planner = None;
        }
        Some(plan)
    }

    /// Moves on to the run's present moment, which a fixed speed or a jump has chosen.
    pub fn catch_up(&mut self, now_us: u64) {
        self.at_us = self.at_us.max(now_us as f64);
        let past = self.spans.partition_point(|span| span.to_us <= self.at_us as u64);
        self.spans.drain(..past);
    }

    /// The spans from here to a moment.
    pub fn spans_to(&self, time_us: u64) -> impl Iterator<Item = &Span> {
        self.spans.iter().take_while(move |span| span.from_us < time_us)
    }

    /// How long the way to a moment takes, as far as it is planned.
    pub fn real_ms_to(&self, time_us: u64) -> f64 {
        let left_us =
            |span: &Span| span.to_us.min(time_us) as f64 - self.at_us.max(span.from_us as f64);
        self.spans_to(time_us)
            .map(|span| span.real_ms * left_us(span).max(0.0) / span.length_us())
            .sum()
    }

    /// Goes on for `real_ms`, but not beyond `limit_us`. Returns the moment that it comes to.
    pub fn advance(&mut self, mut real_ms: f64, limit_us: u64) -> u64 {
        for span in &self.spans {
            let rest_ms = span.real_ms * (span.to_us as f64 - self.at_us) / span.length_us();
            if real_ms < rest_ms {
                self.at_us += span.length_us() * real_ms / span.real_ms;
                break;
            }
            real_ms -= rest_ms;
            self.at_us = span.to_us as f64;
        }
        self.at_us = self.at_us.min(limit_us as f64);
        self.at_us as u64
    }
}

/// The messages that matter before anything is planned: those that the reader has just touched or
/// caused, the one that they need next, and a few that they are looking at.
fn first_featured(timeline: &Timeline, brief: &Brief) -> BTreeSet<MessageId> {
    let in_flight = || timeline.clock().world().in_flight_unordered();
    let mut featured: BTreeSet<MessageId> = gather(brief.wanted);
    if in_flight().count() <= IN_SIGHT_MAX {
        featured.extend(in_flight().map(|flight| flight.id));
    }
    for deed in moves_just_made(timeline) {
        featured
            .extend(in_flight().filter(|flight| flight.cause == deed.step).map(|flight| flight.id));
    }
    for entry in &timeline.branch().journal {
        if let Target::Message(id) = Target::of(&entry.what) {
            let copies = in_flight()
                .map(|flight| flight.id)
                .filter(|copy| MessageId { copy: 0, ..*copy } == id);
            featured.extend(copies.chain([id]));
        }
    }
    featured
}
