//! Reads a `story.toml`. Each step's run is played here and its conditions are checked, so that the page
//! is told times and looks for nothing, and no sentence reaches it that its run contradicts.

mod check;
mod picture;
mod rules;
mod step;
mod way;

pub use check::{Check, readings};
pub use step::Cue;

use super::fields::{Fields, Value};
use super::mistake::{Mistake, Mistakes, unknown};
use super::script::Script;
use super::tour::Found;
use crate::goal::Goal;
use crate::story::{Part, Person, Story};
use std::collections::BTreeMap;
use step::Played;

/// More people don't fit beside each other on a phone.
const PEOPLE_MAX: usize = 2;
/// The most characters of a person's name, and of what they are.
const PERSON_CHARS_MAX: usize = 12;

/// A story as its author knows it.
#[derive(Clone, Debug)]
pub struct Written {
    /// What the page is told.
    pub story: Story,
    /// The name of each step.
    pub ids: Vec<String>,
    /// The lines that begin in each step.
    pub cues: Vec<Vec<Cue>>,
}

/// What all steps are read with.
struct Reader<'a> {
    scripts: &'a BTreeMap<String, Script>,
    ids: Vec<String>,
    people: Vec<Person>,
    /// The names of the pictures.
    pictures: Vec<String>,
    /// The steps so far.
    played: Vec<Played>,
    mistakes: &'a mut Mistakes,
}

/// Takes a story's tables out of the front matter; `None` if it has no steps. A step that can't be read
/// ends the story there, since later ones go on with its run.
pub fn read(
    front: &mut Fields<'_>,
    scripts: &BTreeMap<String, Script>,
    mistakes: &mut Mistakes,
) -> Result<Option<(Vec<Found>, Written)>, Mistake> {
    let people = front.tables("person", "a person")?;
    let pictures = front.tables("picture", "a picture")?;
    let mut tables = front.tables("step", "a step of the story")?;
    let Some(beginning) = tables.first().map(|first| first.mistake("")) else { return Ok(None) };
    if !(1..=PEOPLE_MAX).contains(&people.len()) || pictures.is_empty() {
        let says = "a story needs one or two of `[[person]]`, and a `[[picture]]`.".to_owned();
        return Err(Mistake { says, ..beginning });
    }

    let people = people.into_iter().map(|fields| person(fields, mistakes));
    let people = people.collect::<Result<_, _>>()?;
    let pictures = pictures.into_iter().map(|fields| picture::read(fields, mistakes));
    let (pictures, mut trims): (Vec<_>, Vec<_>) = pictures.collect::<Result<_, _>>()?;
    let ids = ids(&mut tables)?;
    let mut reader = Reader { scripts, ids, people, pictures, played: Vec::new(), mistakes };
    for table in tables {
        let read = reader.step(table);
        let Some(played) = reader.mistakes.keep(read) else { break };
        reader.played.push(played);
    }

    let Reader { ids, people, played, mistakes, .. } = reader;
    let steps = Vec::from_iter(played.iter().map(|played| played.step.clone()));
    for step in steps.iter().filter(|step| step.slider.is_some()) {
        trims[step.picture].parts.push(Part::Slider);
    }
    let mut story = Story { people, pictures: trims, steps };
    if played.len() == ids.len() {
        rules::number(&mut story);
        rules::check(&story, &played, mistakes);
    }
    let cues = played.iter().map(|played| played.cues.clone()).collect();
    let found = |played: Played| Found { station: played.station, goal: Goal::default() };
    Ok(Some((played.into_iter().map(found).collect(), Written { story, ids, cues })))
}

fn person(mut fields: Fields<'_>, mistakes: &mut Mistakes) -> Result<Person, Mistake> {
    let name = short(&fields.need("name", "\"Ken\"")?, PERSON_CHARS_MAX)?;
    let role = short(&fields.need("role", "\"in Tokyo\"")?, PERSON_CHARS_MAX)?;
    fields.finish(mistakes);
    Ok(Person { name, role })
}

fn ids(steps: &mut [Fields<'_>]) -> Result<Vec<String>, Mistake> {
    let mut ids = Vec::new();
    for step in steps {
        let id = step.need_text("id", "\"cut\"")?;
        if ids.contains(&id) {
            return Err(step.mistake(format!("there are two steps “{id}”.")));
        }
        ids.push(id);
    }
    Ok(ids)
}

/// The position of a value among the names of this `kind` of thing.
fn position(value: &Value<'_>, kind: &str, names: &[impl AsRef<str>]) -> Result<usize, Mistake> {
    let name = value.parsed(&format!("the name of a {kind}"), |text| Some(text.to_owned()))?;
    let names = Vec::from_iter(names.iter().map(AsRef::as_ref));
    let found = names.iter().position(|known| *known == name);
    found.ok_or_else(|| value.mistake(unknown(kind, &name, &names)))
}

/// The thing that a value names.
fn named<T: Copy>(value: &Value<'_>, kind: &str, all: &[(T, &str)]) -> Result<T, Mistake> {
    let names = Vec::from_iter(all.iter().map(|(_, name)| *name));
    Ok(all[position(value, kind, &names)?].0)
}

fn short(value: &Value<'_>, chars_max: usize) -> Result<String, Mistake> {
    value.parsed(&format!("a text of at most {chars_max} characters"), |text| {
        (text.chars().count() <= chars_max).then(|| text.to_owned())
    })
}

fn texts(value: Value<'_>) -> Result<Vec<String>, Mistake> {
    Ok(value.texts("a list of texts")?.into_iter().map(|(text, _)| text).collect())
}
