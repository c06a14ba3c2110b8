//! A lesson's front matter: what it is about, its captions, its tour and its figures.

use super::fields::{Fields, Value};
use super::figure::Figure;
use super::mistake::{Mistake, Mistakes, Source, unknown};
use super::moved;
use super::script::Script;
use super::story::{self, Written};
use super::tour::{self, Found};
use super::trial::Trial;
use crate::Caption;
use crate::goal::unknown_condition;
use crate::path;
use engine::sim::Algorithm;
use scenario::deed::DEEDS;
use std::collections::{BTreeMap, BTreeSet};
use topics::Topic;

/// What the front matter says.
pub struct Front {
    /// For search engines and previews.
    pub description: String,
    /// The question that the lesson begins with.
    pub hook: String,
    /// How long it takes; 0 if it has a core, since it is then computed.
    pub minutes: u32,
    /// How long its core takes, and where the file says so.
    pub core_minutes: Option<(u32, usize)>,
    /// The lines of `[moved]`.
    pub moved: Vec<moved::Line>,
    /// Folders of the lessons that it builds on.
    pub assumes: Vec<&'static str>,
    /// The scenarios that the page offers, in order.
    pub order: Vec<String>,
    /// What the page says when something happens.
    pub captions: Vec<Caption>,
    /// The `look` of each caption.
    pub looks: Vec<Option<Vec<String>>>,
    /// The stations of its tour.
    pub tour: Vec<Found>,
    /// Its story, if it has a `story.toml`.
    pub story: Option<Written>,
    /// Numbers of the text that come from runs.
    pub figures: Vec<Figure>,
    /// What was tried under random faults.
    pub trials: Vec<Trial>,
}

/// Reads the front matter. A page without a `topic` of its own has no captions.
pub fn read(
    mut fields: Fields<'_>,
    source: Source<'_>,
    topic: Option<&Topic>,
    scripts: &BTreeMap<String, Script>,
    mistakes: &mut Mistakes,
) -> Result<Front, Mistake> {
    let description = fields.need_text("description", "\"One sentence for search engines.\"")?;
    let hook = fields.need_text("hook", "\"The question that the lesson begins with?\"")?;
    let core_minutes = match fields.take("core_minutes") {
        Some(value) => Some((value.number("a number of minutes")?, value.offset())),
        None => None,
    };
    let mut minutes = 0;
    if core_minutes.is_none() {
        minutes = fields.need("minutes", "25")?.number("a number of minutes")?;
    } else if let Some(value) = fields.take("minutes") {
        mistakes.add(value.mistake(
            "with `core_minutes`, the whole lesson's minutes are computed: remove `minutes`.",
        ));
    }
    let mut moved = Vec::new();
    for (old, new) in
        fields.table("moved", "[moved]")?.map_or(Vec::new(), |mut table| table.take_rest())
    {
        let successor = new.parsed("the address of its successor", |text| Some(text.to_owned()));
        moved.extend(mistakes.keep(successor).map(|successor| (old, successor, new.mistake(""))));
    }
    let assumes = assumes(&mut fields, source)?;
    let scenarios = fields.need("scenarios", "[\"steady\", \"crash\"]")?;
    let known: Vec<&String> = scripts.keys().collect();
    let mut order = Vec::new();
    for (name, offset) in
        scenarios.texts("the names of scenarios, the first of which the page opens with")?
    {
        if !scripts.contains_key(&name) {
            mistakes.add(source.mistake(offset, unknown("scenario", &name, &known)));
        }
        order.push(name);
    }
    let mut captions = Vec::new();
    if let Some(topic) = topic {
        for table in fields.tables("caption", "a caption")? {
            let read = caption(table, topic, mistakes);
            captions.extend(mistakes.keep(read));
        }
    }
    let (captions, looks) = captions.into_iter().unzip();
    let mut tour = tour::read(fields.tables("tour", "a station of the tour")?, scripts, mistakes);
    let story = story::read(&mut fields, scripts, mistakes)?.map(|(stations, story)| {
        if !std::mem::replace(&mut tour, stations).is_empty() {
            mistakes.add(source.mistake(0, "a lesson has story.toml or tour.toml: remove one."));
        }
        story
    });
    let mut figures: Vec<Figure> = Vec::new();
    for figure in fields.tables("figure", "a figure")? {
        let place = figure.mistake("");
        let read = Figure::read(figure, scripts, mistakes);
        let Some(figure) = mistakes.keep(read) else { continue };
        if figures.iter().any(|other| other.name == figure.name) {
            mistakes.add(Mistake {
                says: format!("there are two figures \u{201c}{}\u{201d}.", figure.name),
                ..place
            });
        }
        figures.push(figure);
    }
    let mut trials = Vec::new();
    for trial in fields.tables("trial", "a trial")? {
        let read = Trial::read(trial, scripts, mistakes);
        trials.extend(mistakes.keep(read));
    }
    fields.finish(mistakes);
    Ok(Front {
        description,
        hook,
        minutes,
        core_minutes,
        moved,
        assumes,
        order,
        captions,
        looks,
        tour,
        story,
        figures,
        trials,
    })
}

fn assumes(fields: &mut Fields<'_>, source: Source<'_>) -> Result<Vec<&'static str>, Mistake> {
    let Some(list) = fields.take("assumes") else { return Ok(Vec::new()) };
    let known: Vec<&str> = path::lessons().map(|stop| stop.slug).collect();
    let find = |(name, offset): (String, usize)| {
        let found = known.iter().copied().find(|slug| *slug == name);
        found.ok_or_else(|| source.mistake(offset, unknown("lesson on the path", &name, &known)))
    };
    list.texts("the folders of lessons")?.into_iter().map(find).collect()
}

/// A caption, and what the picture marks with it if the author says so.
pub(super) fn caption(
    mut fields: Fields<'_>,
    topic: &Topic,
    mistakes: &mut Mistakes,
) -> Result<(Caption, Option<Vec<String>>), Mistake> {
    let when = fields.need("when", "\"leader-elected\"")?;
    let condition = when.parsed("a condition", |text| Some(text.to_owned()))?;
    if condition.starts_with("broken:") {
        return Err(when.mistake("a broken invariant speaks for itself: the page shows its sentence, so it takes no caption."));
    }
    let meaning: Vec<&'static dyn Algorithm> = topic
        .algorithms
        .iter()
        .map(|entry| entry.algorithm)
        .filter(|algorithm| unknown_condition(&condition, *algorithm).is_none())
        .collect();
    if meaning.is_empty() {
        return Err(when.mistake(unknown("condition", &condition, &conditions(topic))));
    }
    let template = |value: &Value<'_>| template(value, &condition, &meaning);
    let text = template(&fields.need("say", "\"Node {node} leads.\"")?)?;
    let look = match fields.take("look") {
        Some(list) if condition.starts_with("do:") => {
            return Err(list.mistake("only the caption of a fact can say where to look."));
        }
        Some(list) => {
            let subjects = list.list("a list of nodes and pieces, such as [\"key {key}\"]")?;
            Some(subjects.iter().map(template).collect::<Result<_, _>>()?)
        }
        None => None,
    };
    let slow = match fields.take("slow") {
        None => false,
        Some(value) => value.as_bool().ok_or_else(|| value.mistake("expected true or false."))?,
    };
    fields.finish(mistakes);
    Ok((Caption { when: condition, say: text, slow }, look))
}

/// A text whose names in braces the condition binds. Algorithms may bind different things to a fact of
/// the same name: it is enough to fit one of them.
fn template(
    value: &Value<'_>,
    condition: &str,
    algorithms: &[&'static dyn Algorithm],
) -> Result<String, Mistake> {
    let text = value.parsed("a text", |text| Some(text.to_owned()))?;
    let missing = |algorithm: &dyn Algorithm| {
        let known = bindings(condition, algorithm);
        let name = placeholders(&text).find(|name| !known.iter().any(|known| known == name))?;
        Some(unknown("binding", name, &known))
    };
    let wrong: Vec<Option<String>> = algorithms.iter().copied().map(missing).collect();
    if let (true, Some(Some(says))) = (wrong.iter().all(Option::is_some), wrong.first()) {
        return Err(value.mistake(says.clone()));
    }
    Ok(text)
}

/// Everything that a caption may wait for, in any algorithm of the topic.
fn conditions(topic: &Topic) -> Vec<String> {
    let mut all: BTreeSet<String> = DEEDS.iter().map(|deed| format!("do:{}", deed.name)).collect();
    for entry in topic.algorithms {
        all.extend(entry.algorithm.facts().iter().map(|fact| fact.name.to_owned()));
    }
    all.into_iter().collect()
}

/// Names in braces.
fn placeholders(text: &str) -> impl Iterator<Item = &str> {
    text.split('{').skip(1).filter_map(|part| part.split_once('}').map(|(name, _)| name))
}

/// What a caption may put in braces: what the fact's sentence has there, and its first node. A deed
/// has nothing to fill in.
fn bindings(condition: &str, algorithm: &dyn Algorithm) -> Vec<String> {
    let facts = algorithm.facts();
    let sentence = facts.iter().find(|fact| fact.name == condition).map(|fact| fact.sentence);
    let names: BTreeSet<&str> =
        sentence.into_iter().flat_map(|sentence| placeholders(sentence).chain(["node"])).collect();
    names.into_iter().map(str::to_owned).collect()
}
