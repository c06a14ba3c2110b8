//! A lesson's tour, as its author writes it: a moment of a run and a sentence for each station. The
//! moments are found here, in the runs, so that the page is told times and looks for nothing. Knows
//! scripts.

use super::fields::{Fields, Value};
use super::mistake::{Mistake, Mistakes, unknown};
use super::script::{Script, exhibit};
use super::units;
use crate::goal::{Goal, unknown_condition};
use crate::{Caption, Station};
use engine::sim::{Bindings, Timeline};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// How many stations a tour has: more take longer than two minutes.
const STATIONS: RangeInclusive<usize> = 4..=6;
/// Words that a station may say: more are not read while something moves.
const WORDS_MAX: usize = 25;
/// How long after the beginning of its way a station may be, in virtual microseconds.
const WAY_US_MAX: u64 = 600_000_000;
/// How far a run is played between two looks at what has come true.
pub(super) const STEP_US: u64 = 50_000;
/// Events that the way to a station may take: a page replays it while the reader waits.
const EVENTS_MAX: u32 = 100_000;

/// A station, and what has come true when it is reached.
#[derive(Clone, Debug)]
pub struct Found {
    /// What the page is told.
    pub station: Station,
    /// Its conditions, from the beginning of its way; none if the author gave a time.
    pub goal: Goal,
}

/// Reads all `[[tour]]` of a lesson.
pub fn read(
    tables: Vec<Fields<'_>>,
    scripts: &BTreeMap<String, Script>,
    mistakes: &mut Mistakes,
) -> Vec<Found> {
    let count = tables.len();
    let mut all: Vec<Found> = Vec::new();
    for (index, table) in tables.into_iter().enumerate() {
        if index == 0 && !STATIONS.contains(&count) {
            let says = format!(
                "a tour has {} to {} stations; this one has {count}.",
                STATIONS.start(),
                STATIONS.end()
            );
            mistakes.add(table.mistake(says));
        }
        let before = all.last().map(|found| &found.station);
        let read = station(table, before, scripts, mistakes);
        all.extend(mistakes.keep(read));
    }
    all
}

/// Reads one station. `before` is the one that it follows.
pub(super) fn station(
    mut fields: Fields<'_>,
    before: Option<&Station>,
    scripts: &BTreeMap<String, Script>,
    mistakes: &mut Mistakes,
) -> Result<Found, Mistake> {
    let scenario = match (fields.take("scenario"), before) {
        (Some(value), _) => {
            let id = value.parsed("the name of a scenario", |text| Some(text.to_owned()))?;
            let known: Vec<&String> = scripts.keys().collect();
            if !scripts.contains_key(&id) {
                return Err(value.mistake(unknown("scenario", &id, &known)));
            }
            id
        }
        (None, Some(before)) => before.scenario.clone(),
        (None, None) => {
            return Err(fields
                .mistake("the first station needs `scenario`, the run in which the tour begins."));
        }
    };
    let Some(script) = scripts.get(&scenario) else {
        return Err(fields.mistake("its scenario is missing."));
    };
    let (_, mut timeline) = script.open(script.seed())?;
    let goes_on = before.filter(|before| before.scenario == scenario);
    let mut from_us = goes_on.map_or(script.open_us(), |before| before.at_us);
    if let Some(value) = fields.take("from") {
        (from_us, _) = moment(value, 0, &mut timeline)?;
    }
    let at = fields.need("at", "\"leader-elected\"")?;
    let place = at.mistake("");
    let (mut at_us, goal) = moment(at, from_us, &mut timeline)?;
    if let Some(value) = fields.take("later") {
        at_us = at_us.saturating_add(value.duration_us()?);
    }
    if !(from_us..=from_us.saturating_add(WAY_US_MAX)).contains(&at_us) {
        let says =
            "a station is reached after its way has begun, and within ten minutes of the run.";
        return Err(Mistake { says: says.to_owned(), ..place });
    }
    play(&mut timeline, at_us).map_err(|says| Mistake { says, ..place })?;
    let node = match fields.take("look") {
        Some(value) => Some(script.node(&value, &timeline)?.0),
        None => None,
    };
    let shows = fields.take("shows").map(|title| exhibit(&title, &timeline)).transpose()?;
    let say = said(&fields.need("say", "\"Node {node} takes over.\"")?, &goal, &timeline)?;
    fields.finish(mistakes);
    Ok(Found {
        station: Station { scenario, link: String::new(), from_us, at_us, say, node, shows },
        goal,
    })
}

/// The moment that an author means, by its time or by what comes true after `since_us`; and that.
pub(super) fn moment(
    value: Value<'_>,
    since_us: u64,
    timeline: &mut Timeline,
) -> Result<(u64, Goal), Mistake> {
    if let Some(time_us) = value.as_text().and_then(units::duration_us) {
        return Ok((time_us, Goal::default()));
    }
    let place = value.mistake("");
    let fail = |says: String| Mistake { says, ..place.clone() };
    let mut goal = Goal::default();
    for (step, _) in value.texts("a moment such as \"1.2 s\", or what comes true then")? {
        if let Some((name, known)) = unknown_condition(&step, timeline.setup().algorithm) {
            let known: Vec<&str> = known.split(", ").collect();
            return Err(fail(unknown("condition", &name, &known)));
        }
        goal.steps.push(step);
    }
    timeline.seek_time(since_us).map_err(|why| fail(why.to_string()))?;
    // Where the way begins, everything of that moment has happened; at the very beginning nothing
    // has.
    let after_us = if since_us == 0 { 0 } else { since_us + 1 };
    loop {
        if let Some(at_us) = goal.progress(timeline, after_us).reached_us {
            return Ok((at_us, goal));
        }
        let next_us = timeline.now_us() + STEP_US;
        if next_us > since_us.saturating_add(WAY_US_MAX) {
            return Err(fail("this never comes true in the run from there on. `cargo run --bin pages run` lists what does.".to_owned()));
        }
        play(timeline, next_us).map_err(&fail)?;
    }
}

/// Takes a run to a moment, forward or back.
pub(super) fn play(timeline: &mut Timeline, to_us: u64) -> Result<(), String> {
    if to_us < timeline.now_us() {
        timeline.seek_time(to_us).map_err(|why| why.to_string())?;
    }
    match timeline.play_to(to_us, EVENTS_MAX) {
        Ok(true) => Ok(()),
        Ok(false) => Err(format!(
            "it takes more than {EVENTS_MAX} events to get here. Choose an earlier moment, or a smaller run."
        )),
        Err(why) => Err(why.to_string()),
    }
}

/// The sentence, with what the last condition binds in the place of names in braces.
pub(super) fn said(value: &Value<'_>, goal: &Goal, timeline: &Timeline) -> Result<String, Mistake> {
    let say = value.parsed("a sentence", |text| Some(text.to_owned()))?;
    let words = say.split_whitespace().count();
    if words > WORDS_MAX {
        return Err(value.mistake(format!(
            "a station says one sentence of at most {WORDS_MAX} words, and so does a frame; this one has {words}."
        )));
    }
    let facts = timeline.setup().algorithm.facts();
    let last = timeline.fired().iter().rev().find(|fired| {
        let info = facts.get(usize::from(fired.fact));
        info.map(|info| info.name) == goal.steps.last().map(String::as_str)
    });
    let bindings = last.map_or_else(Bindings::default, |fired| fired.bindings.clone());
    let known: Vec<&str> = bindings.values.iter().map(|(name, _)| *name).collect();
    Caption { say, ..Caption::default() }.filled(&bindings).ok_or_else(|| {
        value.mistake(format!(
            "a name in braces must be a value from the last condition of `at`: {}.",
            if known.is_empty() { "nothing here".to_owned() } else { known.join(", ") }
        ))
    })
}
