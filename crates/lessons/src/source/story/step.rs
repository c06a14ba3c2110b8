//! Reads a `[[step]]` of a story, and plays its run.

use super::check::Check;
use super::way::Wager;
use super::{Reader, named, position, short, texts};
use crate::Station;
use crate::source::fields::{Fields, Value};
use crate::source::mistake::Mistake;
use crate::source::script::{self, Script};
use crate::source::{duration_us, tour};
use crate::story::{Line, Mood, Pace, Step};
use engine::sim::Timeline;
use scenario::{Bookmark, Scenario, link};

/// How long a step waits for a condition, in virtual microseconds.
const WAIT_US_MAX: u64 = 120_000_000;
/// What fits into a person's bubble on a phone.
const LINE_CHARS_MAX: usize = 44;
/// The most characters of a slider's name, and of a value on it.
pub const SLIDER_CHARS_MAX: usize = 16;
/// The most rows and columns of a table, with its headings.
const TABLE_MAX: (usize, usize) = (5, 3);
const PACES: [(Pace, &str); 3] =
    [(Pace::Quick, "quick"), (Pace::Usual, "usual"), (Pace::Long, "long")];

/// A step, with what later ones need of it.
pub struct Played {
    pub station: Station,
    pub step: Step,
    /// Where it begins in the file.
    pub place: Mistake,
    /// For a bet, what makes each of its ways the right one.
    pub wagers: Vec<Wager>,
    pub script: Script,
    /// From when its conditions count, in virtual microseconds.
    since_us: u64,
    /// The lines that begin in it.
    pub cues: Vec<Cue>,
    /// The last line of each person who has spoken in its run.
    standing: Vec<Cue>,
}

/// A person's line, with the conditions that it waits for. It stays until its person has another.
#[derive(Clone, Debug)]
pub struct Cue {
    /// What the page is told.
    pub line: Line,
    /// They come true in this order.
    pub checks: Vec<Check>,
    /// From when they count, in virtual microseconds.
    pub since_us: u64,
}

impl Reader<'_> {
    pub fn step(&mut self, mut fields: Fields<'_>) -> Result<Played, Mistake> {
        let place = fields.mistake("");
        let (mut played, mut run) = self.play(&mut fields, place)?;
        let Played { station, step, since_us, .. } = &mut played;

        if let Some(holds) = fields.take("holds") {
            for check in Check::all(holds, run.clock().world())? {
                if !check.holds(&run, *since_us) {
                    self.mistakes.add(check.mistake("is not true at the end of this step", &run));
                }
            }
        } else if station.at_us > station.from_us {
            let says = "time passes in this step, so it needs `holds`: what makes its words true.";
            self.mistakes.add(fields.mistake(says));
        }
        self.settle_bets(&run, *since_us);

        station.say = fields.text("say")?.unwrap_or_default();
        step.lead = fields.text("lead")?.unwrap_or_default();
        self.show(&mut fields, &mut played, &run)?;
        self.speak(fields.tables("people", "a line")?, &mut played, &mut run)?;
        self.ways(fields.tables("ways", "a way")?, &mut played, &run)?;
        fields.finish(self.mistakes);
        Ok(played)
    }

    /// The step whose run this one goes on with, unless it names a scenario.
    fn before(&self, fields: &mut Fields<'_>) -> Result<usize, Mistake> {
        let index = self.played.len();
        if let Some(name) = fields.take("continues") {
            return position(&name, "step above this one", &self.ids[..index]);
        }
        let leads_here = |earlier: &Played| earlier.step.ways.iter().any(|way| way.to == index);
        self.played.iter().position(leads_here).ok_or_else(|| {
            fields.mistake("no step above leads here, so this one needs `scenario` or `continues`.")
        })
    }

    /// Plays a step's run to its end.
    fn play(
        &mut self,
        fields: &mut Fields<'_>,
        place: Mistake,
    ) -> Result<(Played, Timeline), Mistake> {
        let moves = fields.tables("do", "a move")?;
        let until = fields.take("until");
        let later = fields.take("later");
        let is_still = moves.is_empty() && until.is_none() && later.is_none();

        let (continues, start, with) = match fields.take("scenario") {
            Some(name) => {
                let names = Vec::from_iter(self.scripts.keys());
                let start = &self.scripts[names[position(&name, "scenario", &names)?]];
                (None, start, fields.table("with", "`with`")?)
            }
            None => {
                let before = self.before(fields)?;
                (Some(before), &self.played[before].script, None)
            }
        };
        let before = continues.map(|before| &self.played[before]);
        // A step has an instant of its own, so that the end of the one before meets none of its conditions.
        let from_us =
            before.map_or(start.open_us(), |before| before.station.at_us + u64::from(!is_still));
        let since_us = before.filter(|_| is_still).map_or(from_us, |before| before.since_us);
        let script = script::continued(start, from_us, with, moves, self.mistakes)?;

        let fail = |says: String| Mistake { says, ..place.clone() };
        let scenario = script.play(script.seed())?;
        let mut run = scenario.timeline().map_err(|why| fail(why.to_string()))?;
        run.show_names(script.names());
        let end_us = until.map_or(Ok(from_us), |until| end_us(until, from_us, &mut run));
        // The author can look at what happens instead.
        let end_us = self.mistakes.keep(end_us).unwrap_or(from_us + 1_000_000);
        let at_us = end_us.saturating_add(later.map_or(Ok(0), |later| later.duration_us())?);
        tour::play(&mut run, at_us).map_err(fail)?;

        let link = link::encode(&Scenario { moment: Bookmark::default(), ..scenario });
        let link = link.map_err(|why| fail(why.to_string()))?;
        let station =
            Station { scenario: script.id.clone(), link, from_us, at_us, ..Station::default() };
        let picture = before.map_or(0, |before| before.step.picture);
        let step = Step { continues, picture, ..Step::default() };
        let standing = before.map_or_else(Vec::new, |before| before.standing.clone());
        let played = Played {
            station,
            step,
            place,
            wagers: Vec::new(),
            script,
            since_us,
            cues: Vec::new(),
            standing,
        };
        Ok((played, run))
    }

    /// Reads what a step shows.
    fn show(
        &mut self,
        fields: &mut Fields<'_>,
        Played { step, script, .. }: &mut Played,
        run: &Timeline,
    ) -> Result<(), Mistake> {
        if let Some(name) = fields.take("picture") {
            step.picture = position(&name, "picture", &self.pictures)?;
        }
        step.eyes = fields.take("eyes").map(|node| script.node(&node, run)).transpose()?;
        if let Some(pace) = fields.take("pace") {
            step.pace = named(&pace, "pace", &PACES)?;
        }
        if let Some(table) = fields.take("table") {
            step.table = rows(table)?;
        }
        if let Some(mut slider) = fields.table("slider", "a slider")? {
            let name = short(&slider.need("name", "\"Load\"")?, SLIDER_CHARS_MAX)?;
            let from = short(&slider.need("from", "\"80%\"")?, SLIDER_CHARS_MAX)?;
            step.slider = Some((name, from));
            slider.finish(self.mistakes);
        }
        Ok(())
    }

    /// Finds the moment of each line, and leaves the run at the step's end.
    fn speak(
        &mut self,
        lines: Vec<Fields<'_>>,
        Played { station, step, cues, standing, since_us, place, .. }: &mut Played,
        run: &mut Timeline,
    ) -> Result<(), Mistake> {
        step.lines.extend(standing.iter().map(|last| Line { from_us: 0, ..last.line.clone() }));
        for mut fields in lines {
            let names = Vec::from_iter(self.people.iter().map(|person| &person.name));
            let person = position(&fields.need("who", "\"Ken\"")?, "person", &names)?;
            let mood = named(&fields.need("is", "\"served\"")?, "mood", &Mood::ALL)?;
            let say = short(&fields.need("say", "\"Saved!\"")?, LINE_CHARS_MAX)?;
            let when = match mood {
                Mood::Calm => fields.take("when"),
                _ => Some(fields.need("when", "\"answer 1 = ok\"")?),
            };
            let checks =
                when.map_or(Ok(Vec::new()), |when| Check::all(when, run.clock().world()))?;
            fields.finish(self.mistakes);

            let earlier_us = step.line(person, u64::MAX).map_or(0, |earlier| earlier.from_us);
            let mut from_us = earlier_us.max(station.from_us);
            for check in &checks {
                let first_us = check.first_us(run, *since_us, (from_us, station.at_us));
                from_us = self.mistakes.keep(first_us).unwrap_or(from_us);
            }
            let line = Line { person, from_us, mood, say };
            step.lines.push(line.clone());
            standing.retain(|last| last.line.person != person);
            let cue = Cue { line, checks, since_us: *since_us };
            cues.push(cue.clone());
            standing.push(cue);
        }

        tour::play(run, station.at_us).map_err(|says| Mistake { says, ..place.clone() })?;
        for last in standing.iter().filter(|last| last.line.mood == Mood::Waiting) {
            let Some(check) = last.checks.last() else { continue };
            if !check.holds(run, last.since_us) {
                let id = &self.ids[self.played.len()];
                let is = format!("has ended by the end of “{id}”, so its person needs a new line");
                self.mistakes.add(check.mistake(&is, run));
            }
        }
        Ok(())
    }
}

/// When a step ends: after a duration, or once these conditions have come true in their order.
fn end_us(until: Value<'_>, from_us: u64, run: &mut Timeline) -> Result<u64, Mistake> {
    if let Some(length_us) = until.as_text().and_then(duration_us) {
        return Ok(from_us.saturating_add(length_us));
    }
    Check::all(until, run.clock().world())?.iter().try_fold(from_us, |since_us, check| {
        check.first_us(run, since_us, (since_us, from_us + WAIT_US_MAX))
    })
}

fn rows(table: Value<'_>) -> Result<Vec<Vec<String>>, Mistake> {
    let (rows_max, columns_max) = TABLE_MAX;
    let misshapen = table.mistake(format!(
        "a table has at most {rows_max} rows, each with the same number of cells, up to {columns_max}."
    ));
    let rows = table.list("a list of rows")?.into_iter().map(texts);
    let rows = rows.collect::<Result<Vec<_>, _>>()?;
    let columns = rows.first().map_or(0, Vec::len);
    let fits = rows.len() <= rows_max && columns <= columns_max;
    if fits && rows.iter().all(|row| row.len() == columns) { Ok(rows) } else { Err(misshapen) }
}
