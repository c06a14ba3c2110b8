//! Plays ahead on a copy of the run, a few events in each frame, and plans one segment after another.

use super::key_moments::{self, Segment};
use super::pace::{Pace, Span};
use super::traffic::{self, NEAR_MAX, Trip};
use super::{Brief, Extent, Rest};
use crate::gather::gather;
use crate::moment::Moment;
use crate::narrator::{Record, Sentence};
use engine::check::explorer::replay::PACE_US;
use engine::sim::free_play::Work;
use engine::sim::limits::TRACE_EVENTS_MAX;
use engine::sim::{Choice, Error, Event, Layout, MessageId, Timeline};
use lessons::look_ahead::LookAhead;
use scenario::deed::Target;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

/// The most events in a segment: the trace must still have all of them.
const EVENTS_MAX: u64 = TRACE_EVENTS_MAX as u64;
/// How far ahead a segment reaches unless its brief asks for more, in virtual microseconds.
const WINDOW_US: u64 = 10_000_000;
/// The sentences for the whole span of a brief, and for the consequences of one move.
pub const SENTENCES: usize = 7;
const SENTENCES_AFTER_MOVE: usize = 4;
/// The same up to a fault's answer, which is one of them.
const SENTENCES_TO_ANSWER: usize = 2;
/// How long the run lingers before a move of a solution, in real milliseconds.
pub const MOVE_MS: f64 = 900.0;
/// The most time that all those moves get together.
const MOVES_MS_MAX: f64 = 8_000.0;
/// A steady run passes evenly if it is to take this many times as long as in real time.
const EVEN_SLOWDOWNS: RangeInclusive<f64> = 0.5..=4.0;

/// So many events of a key moment's instant count as its causes. A node that resumes may read hundreds
/// of messages at once.
const KEY_EVENTS_MAX: usize = 5;

/// How one segment is played.
#[derive(Default)]
pub struct Plan {
    /// Its key moments.
    pub moments: Vec<Sentence>,
    /// Its pace.
    pub spans: Vec<Span>,
    /// The messages that are not routine.
    pub featured: BTreeSet<MessageId>,
    /// Its end, in virtual microseconds.
    pub until_us: u64,
    /// The number of the run's steps by then.
    pub steps: u64,
    /// Whether the run stops there.
    pub is_final: bool,
}

/// A copy of the run that is ahead of the reader.
pub struct Planner {
    /// A fresh copy for each segment.
    ahead: LookAhead,
    brief: Brief,
    extent: Extent,
    /// When the segment begins, in virtual microseconds.
    from_us: u64,
    /// The moves that set the run going.
    moves: Vec<Event>,
    /// Whether this is the first segment since then.
    is_first: bool,
    /// Whether nothing is left to happen after what it has seen.
    is_quiet: bool,
    /// When each message of the segment was due as it was sent, in virtual microseconds.
    due_us: BTreeMap<MessageId, u64>,
}

impl Planner {
    /// A planner at the present moment of the run.
    pub fn new(timeline: &Timeline, brief: Brief, extent: Extent) -> Self {
        let flights = timeline.clock().world().in_flight_unordered();
        Planner {
            ahead: LookAhead::of(timeline),
            brief,
            extent,
            from_us: timeline.now_us(),
            moves: moves_just_made(timeline).cloned().collect(),
            is_first: true,
            is_quiet: false,
            due_us: gather(flights.map(|flight| (flight.id, flight.ends_us))),
        }
    }

    /// Plays at most `events` further. Returns the segment's plan, once it has seen its end. `told` and
    /// `featured` come from the segments before.
    pub fn look(
        &mut self,
        events: u64,
        told: &[Sentence],
        featured: &BTreeSet<MessageId>,
    ) -> Option<Plan> {
        let window_us = WINDOW_US.max(self.brief.span_us.unwrap_or(0));
        let horizon_us = self.extent.limit_us.min(self.from_us + window_us).max(self.from_us);
        let left = self.ahead.first_step() + EVENTS_MAX - self.ahead.step_count();
        let played = self.play_to(horizon_us, events.min(left));
        self.is_quiet = self.ahead.next_us().is_none();

        // The run itself will meet the same error, and report it.
        let stop_us = self.stop_us().or(played.is_err().then_some(horizon_us));
        if played == Ok(false) && events < left && stop_us.is_none() {
            return None;
        }

        let plan = self.plan(stop_us, told, featured);
        self.ahead = LookAhead::of(&self.ahead);
        self.from_us = plan.until_us;
        self.is_first = false;
        self.due_us.retain(|id, _| self.ahead.clock().world().flight(*id).is_some());
        Some(plan)
    }

    /// Plays at most `events`, and says whether it has come to that moment.
    fn play_to(&mut self, time_us: u64, events: u64) -> Result<bool, Error> {
        for _ in 0..events {
            self.ahead.allow(1);
            if self.ahead.play_to(time_us)? {
                return Ok(true);
            }
            self.due_us.extend(self.ahead.clock().sent().map(|flight| (flight.id, flight.ends_us)));
        }
        Ok(false)
    }

    fn events(&self) -> impl DoubleEndedIterator<Item = &Event> {
        self.ahead.record().trace.events().map(|event| &**event)
    }

    /// When the last thing happened that it has seen, be it a step or not.
    fn last_us(&self) -> Option<u64> {
        let records = Record::of_free_play(&self.ahead, self.brief.answers_faults);
        let told_us = records.map(|record| record.moment.time_us).filter(|us| *us > self.from_us);
        told_us.chain(self.events().next_back().map(|last| last.time_us)).max()
    }

    /// Whether only routine traffic is left, until somebody asks for something.
    fn is_idling(&self) -> bool {
        let world = self.ahead.clock().world();
        self.ahead.script().is_empty() && world.algorithm().next_work(world) != Work::Ongoing
    }

    /// Where the run has to stop, if the planner has got that far.
    fn stop_us(&self) -> Option<u64> {
        let Extent { limit_us, rest, stops_at_harm } = self.extent;
        let rests =
            matches!(rest, Rest::WhenQuiet | Rest::WhenDone | Rest::AfterAnswer) && self.is_quiet;
        let quiet_us = match &self.brief.chances_us {
            Some(chances_us) => chances_us.last().copied().filter(|us| *us <= self.ahead.now_us()),
            None if rests => self.last_us(),
            None => None,
        };

        let written_us = self.brief.written_stop_us(&self.ahead, self.from_us);
        let result_us = self.decided_us().into_iter().chain(written_us).min();
        let harm = self.ahead.violations().iter().find(|harm| harm.step >= self.ahead.first_step());
        let harm_us = harm.filter(|_| stops_at_harm).map(|harm| harm.time_us);
        let limit_us = Some(limit_us).filter(|limit_us| self.ahead.now_us() >= *limit_us);

        // A result may come a while after the last event.
        let first_us = [result_us.or(quiet_us), harm_us, limit_us].into_iter().flatten().min();
        first_us.map(|time_us| time_us.max(self.from_us))
    }

    /// When the goal is reached, or ruled out within this segment of a reader's try.
    fn decided_us(&self) -> Option<u64> {
        let objective = self.brief.objective.as_ref()?;
        let standing = objective.standing(&self.ahead, self.brief.since_us);
        match standing.excluded {
            Some((_, step)) if self.brief.card.is_some() && objective.is_barred(&standing) => {
                self.events().find(|event| event.step == step).map(|event| event.time_us)
            }
            _ => standing.reached_us,
        }
    }

    fn plan(
        &self,
        stop_us: Option<u64>,
        told: &[Sentence],
        featured: &BTreeSet<MessageId>,
    ) -> Plan {
        let seen_us = stop_us.unwrap_or(self.ahead.now_us());
        let segment = self.segment(seen_us, stop_us.is_some(), told);
        let mut moments = key_moments::choose(&self.ahead, &self.brief, &segment, told);

        let mut trips = traffic::trips(&self.ahead, &self.due_us);
        traffic::measure(&mut trips, self.key_steps(&moments, seen_us).into_iter(), featured);

        let rest_us = match self.extent.rest {
            Rest::AfterNews => Some(self.news_end_us(&moments, &trips)),
            Rest::OnceSent => Some(self.halfway_us()),
            Rest::WhenDone if stop_us.is_none() && self.is_idling() => {
                Some(self.news_end_us(&moments, &trips))
            }
            _ => None,
        };
        let until_us = rest_us.map_or(seen_us, |rest_us| rest_us.min(seen_us));
        let is_final = rest_us.or(stop_us).is_some();
        moments.retain(|moment| moment.time_us() <= until_us);
        trips.retain(|trip| trip.from_us <= until_us);

        let steps = self.ahead.first_step()
            + self.events().take_while(|event| event.time_us <= until_us).count() as u64;
        let mut plan = Plan { moments, until_us, steps, is_final, ..Plan::default() };
        self.set_pace(&mut plan, &trips);
        plan
    }

    /// The part of the brief's span that a segment up to this moment takes.
    fn share(&self, until_us: u64) -> f64 {
        let length_us = (until_us - self.from_us) as f64;
        self.brief.span_us.map_or(1.0, |span_us| length_us / span_us.max(1) as f64)
    }

    /// Whether the segment ends only because it has as many events as it may.
    fn is_full(&self) -> bool {
        self.ahead.step_count() >= self.ahead.first_step() + EVENTS_MAX
    }

    fn segment(&self, until_us: u64, is_final: bool, told: &[Sentence]) -> Segment {
        let from = Moment { time_us: self.from_us, steps: self.ahead.first_step() };
        let terse =
            |room, tells_last| Segment { from, until_us, room, tells_last, tells_routine: false };
        match self.extent.rest {
            Rest::AtLimit | Rest::AfterAnswer => return terse(SENTENCES_TO_ANSWER, false),
            Rest::AfterNews => return terse(SENTENCES_AFTER_MOVE, self.is_quiet),
            _ => {}
        }

        let is_whole = self.is_first && !self.is_full();
        let share = if is_whole { 1.0 } else { self.share(until_us).min(1.0) };
        let silent_us =
            until_us.saturating_sub(told.last().map_or(self.brief.since_us, |last| last.time_us()));
        Segment {
            from,
            until_us,
            room: (SENTENCES as f64 * share).ceil().max(1.0) as usize,
            tells_last: is_final || silent_us >= self.brief.span_us.unwrap_or(WINDOW_US) / 2,
            tells_routine: self.is_first || !self.is_full(),
        }
    }

    /// The steps whose messages matter.
    fn key_steps(&self, moments: &[Sentence], until_us: u64) -> Vec<u64> {
        let reached = key_moments::steps_reached(&self.ahead, &self.brief);
        let mut times_us: BTreeSet<u64> = gather(reached.iter().map(|(time_us, _)| *time_us));
        match &self.brief.stops_us {
            Some(stops_us) => times_us.extend(stops_us),
            None => times_us.extend(moments.iter().map(|moment| moment.time_us())),
        }

        let mut steps: Vec<u64> = self.moves.iter().map(|made| made.step).collect();
        let events: Vec<&Event> =
            self.events().take_while(|event| event.time_us <= until_us).collect();
        let instants = events.chunk_by(|one, next| one.time_us == next.time_us);
        for (place, event) in instants.flat_map(|instant| instant.iter().enumerate()) {
            let is_told = || moments.iter().any(|moment| moment.record.step() == event.step);
            let is_key = times_us.contains(&event.time_us) && (place < KEY_EVENTS_MAX || is_told());
            if event.by_hand || is_key {
                steps.push(event.step);
                steps.extend(traffic::armed_by(event));
            }
        }

        // Many events may share the instant of the goal, and its own must not be lost among them.
        if let Some(objective) = &self.brief.objective {
            let met = objective.standing(&self.ahead, self.brief.since_us).events;
            steps.extend(met.last().filter(|last| last.time_us <= until_us).map(|last| last.step));
        }

        // A node may pass a request on only when its next timer fires.
        let is_kept =
            |made: &&Event| made.sent == 0 && matches!(made.choice(), Some(Choice::Command { .. }));
        if let Some(request) = self.moves.iter().find(is_kept).filter(|_| self.is_first) {
            let sending =
                self.events().find(|event| event.actor == request.actor && event.sent > 0);
            steps.extend(sending.map(|event| event.step));
        }

        // A run that nobody has touched shows its first exchange, even if that is routine.
        if self.is_first && self.moves.is_empty() && !self.brief.shows_moves {
            let arrival = self.events().find(|event| event.message.is_some());
            steps.extend(arrival.map(|event| event.step));
        }
        steps
    }

    /// When a move's consequences have shown. Without any, the reader still sees the run go on a little.
    fn news_end_us(&self, moments: &[Sentence], trips: &[Trip]) -> u64 {
        let told_us = moments.iter().map(|moment| moment.time_us());
        let is_touched =
            |id| self.moves.iter().any(|made| Target::of(&made.what) == Target::Message(id));
        let caused =
            trips.iter().filter(|trip| trip.from_us >= self.from_us || is_touched(trip.id));
        let arrivals_us = caused.filter(|trip| trip.distance <= NEAR_MAX).map(|trip| trip.to_us);

        let requests = self.ahead.clock().world().operations();
        let request = requests.last().filter(|last| last.invoked_us == self.from_us);
        let answer_us = request.and_then(|request| Some(request.done.as_ref()?.0));
        let news_us = told_us.chain(arrivals_us).chain(answer_us).max();

        let round = self.events().take(2 * usize::from(self.ahead.setup().nodes)).last();
        let little_us = round.map_or(0, |event| event.time_us).max(self.from_us + PACE_US);
        news_us.filter(|time_us| *time_us > self.from_us).unwrap_or(little_us)
    }

    /// When the first of the moves' own messages has come half of its way.
    fn halfway_us(&self) -> u64 {
        let mut flights = self.events().filter_map(|event| event.message.as_ref());
        let own = flights.find(|flight| {
            self.moves.iter().any(|made| made.step == flight.cause) && flight.ends_us > self.from_us
        });
        own.map_or(self.from_us, |flight| self.from_us.midpoint(flight.ends_us))
    }

    fn set_pace(&self, plan: &mut Plan, trips: &[Trip]) {
        let Brief { detail, draws_messages, shows_moves, span_us, .. } = self.brief;
        let moves = self.events().filter(|event| shows_moves && event.by_hand);
        let moves_us: BTreeSet<u64> = gather(moves.map(|event| event.time_us));

        let mut times_us = vec![self.from_us, plan.until_us];
        times_us.extend(self.events().map(|event| event.time_us));
        times_us.extend(moves_us.iter().map(|time_us| time_us.saturating_sub(1)));
        times_us.extend(plan.moments.iter().map(Sentence::time_us));
        times_us.extend(trips.iter().map(|trip| trip.to_us));
        times_us.retain(|time_us| (self.from_us..=plan.until_us).contains(time_us));
        let mut pace = Pace::between(times_us);

        // With nothing to wind forward to, time passes as it does on the wall.
        if plan.steps == self.ahead.first_step() && !plan.is_final && self.is_quiet {
            let wall_ms = (plan.until_us - self.from_us) as f64 / 1_000.0;
            pace.dwell(self.from_us, plan.until_us, wall_ms);
        }

        let share = self.share(plan.until_us);
        if draws_messages {
            let featured =
                Vec::from_iter(trips.iter().filter(|trip| trip.distance <= detail.reach));
            pace.feature(&featured);
            plan.featured = gather(featured.iter().map(|trip| trip.id));
        }
        let move_ms = MOVE_MS.min(MOVES_MS_MAX / moves_us.len() as f64);
        for time_us in moves_us {
            pace.dwell(time_us.saturating_sub(1), time_us, move_ms);
        }
        if let Some(chances_us) = &self.brief.chances_us {
            pace.leave_time(chances_us);
        }
        pace.fill(trips);

        // After the last key moment of an open-ended run, there is nothing to hurry to.
        let has_end = plan.is_final || span_us.is_some();
        let last_told_us = plan.moments.last().map_or(0, Sentence::time_us);
        let hurries_us = if has_end { plan.until_us } else { last_told_us };
        let share = if plan.is_final { share.min(1.0) } else { share };
        let eases_in =
            self.is_first && !draws_messages && !Layout::is_crowd(self.ahead.setup().nodes);
        pace.wind(hurries_us, detail.routine_ms * share, eases_in);

        let first_sent_us = trips.iter().map(|trip| trip.from_us).min().unwrap_or(0);
        let even_slowdown = self.even_slowdown();
        if let Some(slowdown) = even_slowdown {
            pace.even_out(slowdown, draws_messages);
        } else {
            pace.skip_to(first_sent_us);
            self.wait_for_timers(&mut pace, &plan.moments);
            // A walkthrough's sentence is true only at its stop, so the way there gets no longer.
            let spare = if self.brief.stops_us.is_some() { 0.0 } else { share };
            pace.keep_apart(&self.changes_us(), spare);
        }

        // A reader who has only pressed Play must see something move at once.
        let moves_anyway = self.brief.races || even_slowdown.is_some() && !draws_messages;
        if self.is_first && self.moves.is_empty() && !moves_anyway {
            pace.skip_to(first_sent_us);
        }
        plan.spans = pace.spans;
    }

    /// When the algorithm's facts come true in this segment, in order.
    fn changes_us(&self) -> Vec<u64> {
        let fired = self.ahead.fired();
        let first = fired.partition_point(|fired| fired.time_us < self.from_us);
        fired[first..].iter().map(|fired| fired.time_us).collect()
    }

    /// How many times slower than real time a steady run passes, if that is a pace that can be followed.
    fn even_slowdown(&self) -> Option<f64> {
        let span_us = self.brief.span_us.filter(|_| self.brief.is_steady)?;
        let slowdown = 1_000.0 * self.brief.detail.routine_ms / span_us as f64;
        EVEN_SLOWDOWNS.contains(&slowdown).then_some(slowdown)
    }

    fn wait_for_timers(&self, pace: &mut Pace, moments: &[Sentence]) {
        let told = moments.iter().filter(|_| self.brief.waits_for_timers);
        let timers = told.filter_map(|told| traffic::timer_behind(&self.ahead, told.record.step()));
        for (armed_us, fired_us) in timers {
            pace.wait_for(armed_us.unwrap_or(self.from_us), fired_us);
        }
    }
}

/// The moves of the present instant, the last first.
pub fn moves_just_made(timeline: &Timeline) -> impl Iterator<Item = &Event> {
    let events = timeline.record().trace.events().rev().map(|event| &**event);
    events.take_while(|event| event.time_us == timeline.now_us()).filter(|event| event.by_hand)
}
