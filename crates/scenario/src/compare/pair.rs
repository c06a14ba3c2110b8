//! Plays two runs in lockstep and finds the first event at which they diverge.

use crate::export::sentence;
use engine::sim::{Choice, Error, Event, Flight, Intervention, NodeId, Position, Timeline, limits};
use std::cmp::Ordering;

/// The point where two runs diverge.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Parting {
    /// When, in virtual microseconds.
    pub time_us: u64,
    /// The shared event, if only its outcome differs; otherwise empty.
    pub both: String,
    /// The event or outcome in the first run; empty if there is none.
    pub here: String,
    /// The event or outcome in the other run; empty if there is none.
    pub there: String,
}

impl Parting {
    /// What differs, in sentences that follow the time.
    pub fn in_words(&self) -> String {
        let [both, here, there] =
            [&self.both, &self.here, &self.there].map(|words| words.trim_end_matches('.'));
        let occasion = if both.is_empty() { String::new() } else { format!(", when {both}") };
        let subject = if both.is_empty() { "" } else { "that node " };
        match (here, there) {
            (_, "") => format!("{occasion}. Only in this run, {subject}{here}."),
            ("", _) => format!("{occasion}. Only in the other run, {subject}{there}."),
            _ if both.is_empty() => format!(". In this run, {here}. In the other, {there}."),
            _ => format!("{occasion}. In this run, that node {here}. In the other, it {there}."),
        }
    }
}

/// Detects where two runs diverge.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Watch {
    /// The params whose changes apply to only one run.
    ignored: Vec<u16>,
    /// Whether states of the one can be compared with those of the other.
    alike: bool,
    /// The divergence, once found.
    pub parting: Option<Parting>,
}

impl Watch {
    /// `alike` means that both runs use the same algorithm. Changes to the params `ignored` do not
    /// count as a divergence.
    pub fn new(ignored: Vec<u16>, alike: bool) -> Self {
        Watch { ignored, alike, parting: None }
    }

    fn is_ignored(&self, event: &Event) -> bool {
        matches!(&event.what, Intervention::Do(Choice::Param { index, .. }) if self.ignored.contains(index))
    }

    /// Compares what has just happened in both, or in one of them.
    fn compare(
        &mut self,
        (here, stepped_here): (&Timeline, bool),
        (there, stepped_there): (&Timeline, bool),
    ) {
        if self.parting.is_some() || !(stepped_here || stepped_there) {
            return;
        }
        let last = |timeline: &Timeline, stepped: bool| {
            timeline.record().trace.last().filter(|_| stepped).cloned()
        };
        match (last(here, stepped_here), last(there, stepped_there)) {
            (Some(a), Some(b)) if is_same_event((here, &a), (there, &b)) => {
                if let Some((says_here, says_there)) = self.outcomes((here, &a), (there, &b)) {
                    self.parting = Some(Parting {
                        time_us: a.time_us,
                        both: sentence(here, &a),
                        here: says_here,
                        there: says_there,
                    });
                }
            }
            (a, b) => {
                let says = |timeline: &Timeline, event: Option<&Event>| {
                    event.map_or_else(String::new, |event| sentence(timeline, event))
                };
                let (says_here, says_there) = (says(here, a.as_deref()), says(there, b.as_deref()));
                self.parting = Some(Parting {
                    time_us: here.now_us(),
                    both: String::new(),
                    here: says_here,
                    there: says_there,
                });
            }
        }
    }

    /// Describes the event's outcome in each run, if the outcomes differ.
    fn outcomes(
        &self,
        (here, a): (&Timeline, &Event),
        (there, b): (&Timeline, &Event),
    ) -> Option<(String, String)> {
        let state = |timeline: &Timeline, node: NodeId| {
            timeline.clock().world().slot(node).map(|slot| slot.fingerprint())
        };
        let is_same_state =
            !self.alike || a.actor.is_none_or(|node| state(here, node) == state(there, node));
        let is_same = a.said == b.said
            && a.reason == b.reason
            && is_same_state
            && sent(here, a).eq(sent(there, b));
        if is_same {
            return None;
        }
        let ways: [fn(&Timeline, &Event, &Timeline) -> String; 3] = [says, sends, becomes];
        let mut words = ways.iter().map(|way| (way(here, a, there), way(there, b, here)));
        // A difference that no view shows is told once something comes of it.
        words.find(|(here, there)| here != there)
    }
}

/// Whether the same happens, at the same moment. Messages may differ in what their words leave out.
fn is_same_event((here, a): (&Timeline, &Event), (there, b): (&Timeline, &Event)) -> bool {
    let says =
        |message: &Option<Flight>| message.as_ref().map(|flight| flight.payload.fingerprint());
    a.time_us == b.time_us
        && a.what == b.what
        && a.actor == b.actor
        && (says(&a.message) == says(&b.message) || sentence(here, a) == sentence(there, b))
}

/// The recipient and content hash of each message that the last event sent.
fn sent<'a>(
    timeline: &'a Timeline,
    event: &Event,
) -> impl Iterator<Item = (NodeId, u64)> + use<'a> {
    // Events other than choices send nothing.
    let count = if event.sent == 0 { 0 } else { usize::MAX };
    timeline.clock().sent().take(count).map(|flight| (flight.id.to, flight.payload.fingerprint()))
}

/// What the event's node said, as one sentence.
fn says(_: &Timeline, event: &Event, _: &Timeline) -> String {
    let clauses = event.said.iter().map(|words| words.trim_end_matches('.'));
    let words = Vec::from_iter(clauses).join("; ");
    if words.is_empty() { words } else { format!("says \u{201c}{words}\u{201d}") }
}

/// The first message of the last event that the other run lacks.
fn sends(timeline: &Timeline, event: &Event, other: &Timeline) -> String {
    let theirs =
        Vec::from_iter(other.record().trace.last().into_iter().flat_map(|last| sent(other, last)));
    let own = timeline.clock().sent().zip(sent(timeline, event));
    let mut extra = own.filter(|(_, message)| !theirs.contains(message));
    let Some((first, _)) = extra.next() else { return String::new() };

    let world = timeline.clock().world();
    let message = world.names().within(&world.algorithm().describe(&*first.payload));
    let more = match extra.count() {
        0 => String::new(),
        count => format!(", and {count} more"),
    };
    format!("sends \u{201c}{message}\u{201d} to {}{more}", world.names().full(first.id.to))
}

/// The fields of the event's node that are not as they are in the other run.
fn becomes(timeline: &Timeline, event: &Event, other: &Timeline) -> String {
    let Some(node) = event.actor else { return String::new() };
    let fields = |timeline: &Timeline| {
        timeline.setup().algorithm.view(timeline.clock().world(), node).fields
    };
    let theirs = fields(other);
    let mine = fields(timeline).into_iter().filter(|field| !theirs.contains(field));
    let words = Vec::from_iter(mine.map(|field| format!("{} = {}", field.name, field.value)));
    if words.is_empty() { String::new() } else { format!("now has {}", words.join(", ")) }
}

/// Two runs at the same moment, and what watches them.
pub struct Pair<'a> {
    /// The first.
    pub here: &'a mut Timeline,
    /// The other.
    pub there: &'a mut Timeline,
    /// The divergence detector.
    pub watch: &'a mut Watch,
}

/// Why playback of a pair stopped.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Played {
    /// It reached the target time.
    There,
    /// It reached the event limit.
    Events,
    /// An invariant broke in one of the runs.
    Broken,
}

impl Pair<'_> {
    /// When the next thing happens in either.
    fn next_us(&mut self) -> Option<u64> {
        self.here
            .next_us()
            .into_iter()
            .chain(self.there.next_us())
            .min()
            .filter(|next_us| *next_us <= limits::TIME_US_MAX)
    }

    /// Plays each run's next event if it is due at `time_us`; none may be due earlier. Returns
    /// whether an invariant broke.
    fn one(&mut self, time_us: u64) -> Result<bool, Error> {
        let step = |timeline: &mut Timeline| loop {
            let steps = timeline.step_count();
            timeline.play_to(time_us, 1)?;
            if timeline.step_count() == steps {
                return Ok(false);
            }
            if !timeline.record().trace.last().is_some_and(|event| self.watch.is_ignored(event)) {
                return Ok::<bool, Error>(true);
            }
        };
        let (here, there) = (step(self.here)?, step(self.there)?);
        self.watch.compare((self.here, here), (self.there, there));
        Ok((here && self.here.broke_now()) || (there && self.there.broke_now()))
    }

    /// Plays the next event of either run. Returns whether there was one.
    pub fn step(&mut self) -> Result<bool, Error> {
        let steps = |pair: &Self| (pair.here.step_count(), pair.there.step_count());
        let before = steps(self);
        while let Some(next_us) = self.next_us() {
            self.one(next_us)?;
            // The journal entry that was due may have been skipped.
            if steps(self) != before {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Plays both runs up to `to_us`, for at most `events_max` events. Stops at a violation if
    /// `until_broken` is set.
    pub fn play(
        &mut self,
        to_us: u64,
        events_max: u32,
        until_broken: bool,
    ) -> Result<Played, Error> {
        for _ in 0..events_max {
            match self.next_us().filter(|next_us| *next_us <= to_us) {
                Some(next_us) => {
                    if self.one(next_us)? && until_broken {
                        return Ok(Played::Broken);
                    }
                }
                None => {
                    // Nothing is due: time passes.
                    self.here.play_to(to_us, 1)?;
                    self.there.play_to(to_us, 1)?;
                    return Ok(Played::There);
                }
            }
        }
        Ok(Played::Events)
    }

    /// Undoes the latest event, in one run or in both.
    pub fn step_back(&mut self) -> Result<(), Error> {
        let last = |timeline: &Timeline| timeline.record().trace.last().map(|event| event.time_us);
        let Some(last_us) = last(self.here).max(last(self.there)) else { return Ok(()) };
        // Within an instant, the runs' events are paired by index.
        let count = |timeline: &Timeline| {
            timeline
                .record()
                .trace
                .events()
                .rev()
                .take_while(|event| event.time_us == last_us)
                .count()
        };
        let most = count(self.here).max(count(self.there));
        for timeline in [&mut *self.here, &mut *self.there] {
            if count(timeline) == most {
                timeline.seek_step(timeline.step_count().saturating_sub(1))?;
            }
        }
        // The one that is left where it was may have had an event since.
        let before_us = last(self.here).max(last(self.there)).unwrap_or(0);
        for timeline in [&mut *self.here, &mut *self.there] {
            match timeline.now_us().cmp(&before_us) {
                Ordering::Less => timeline.seek_at(Position { time_us: before_us, after: 0 })?,
                Ordering::Equal => {}
                Ordering::Greater => timeline.seek_time(before_us)?,
            }
        }
        Ok(())
    }

    /// Compares the runs after an intervention. `there` is whether the other run applied it too.
    pub fn told(&mut self, there: bool) {
        self.watch.compare((self.here, true), (self.there, there));
    }

    /// Seeks the other run to the first run's position.
    pub fn follow(&mut self) -> Result<(), Error> {
        self.there.seek_at(self.here.at())
    }

    /// Seeks the first run to the other run's position.
    pub fn lead(&mut self) -> Result<(), Error> {
        self.here.seek_at(self.there.at())
    }
}
