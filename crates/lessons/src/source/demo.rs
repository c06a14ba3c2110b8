//! Reading what belongs to a page of small demonstrations: the demonstrations, and the lessons in
//! which it goes on. Knows scripts.

use super::blocks::Writer;
use super::document::Part;
use super::fields::{Fields, Value};
use super::mistake::{Mistake, Source, unknown};
use super::tradeoff::{self, Tradeoff};
use crate::demo::{Demo, Setting};
use crate::path;

/// Reads the head of a `::: demo`.
pub fn read(writer: &mut Writer<'_>, id: String, mut fields: Fields<'_>) -> Result<Demo, Mistake> {
    let title = fields.need_text("title", "\"Orders over a line that loses messages\"")?;
    let slowdown =
        fields.need("slowdown", "5")?.number("how many times slower than real time it plays")?;
    let until_us = fields.need("until", "\"6 s\"")?.duration_us()?;
    let list = fields.need("settings", "[{ name = \"One try\", scenario = \"one-try\" }]")?;

    let mut settings = Vec::new();
    let mut verdicts = Vec::new();
    let mut topic = None;
    for item in list.list("a list of settings")? {
        let mut fields = item.table("a setting")?;
        let name = fields.need_text("name", "\"One try\"")?;
        let scenario = fields.need("scenario", "\"one-try\"")?;
        let run = run(writer, &scenario)?;
        if *topic.get_or_insert(run.topic) != run.topic {
            return Err(scenario.mistake("a demonstration's scenarios must be of one lesson."));
        }

        settings.push(Setting { name, note: run.note, link: run.link });
        verdicts.extend(tradeoff::verdict(writer, &mut fields, run.id)?);
        fields.finish(&mut writer.mistakes);
    }

    if let Some(topic) = topic.filter(|_| !verdicts.is_empty()) {
        if verdicts.len() < settings.len() {
            return Err(fields.mistake("give every setting its `meets` or `fails`, or none."));
        }
        let tradeoff = Tradeoff::read(writer, &mut fields, topic, verdicts)?;
        writer.shape.tradeoffs.insert(id.clone(), tradeoff);
    }
    fields.finish(&mut writer.mistakes);
    Ok(Demo { id, title, slowdown, until_us, settings })
}

/// A scenario that has been played.
pub(super) struct Run {
    pub id: String,
    pub note: String,
    pub topic: u8,
    pub link: String,
}

/// Looks up the scenario that a field names.
pub(super) fn run(writer: &mut Writer<'_>, scenario: &Value<'_>) -> Result<Run, Mistake> {
    let id = writer.script(scenario)?;
    let links = &writer.renderer.names.scenarios;
    let found = writer.scripts.get(&id).zip(links.iter().find(|(known, _)| *known == id));
    let (script, (_, link)) =
        found.ok_or_else(|| scenario.mistake("this scenario can't be played."))?;
    Ok(Run { id, note: script.note.clone(), topic: script.topic(), link: link.clone() })
}

/// Reads the lines of a `::: onward`: a lesson's folder each, whether it is written or not.
pub fn onward(
    source: Source<'_>,
    offset: usize,
    parts: &[Part<'_>],
) -> Result<Vec<&'static str>, Mistake> {
    let [part] = parts else {
        return Err(source.mistake(offset, "this block has no head: remove the --- line."));
    };
    let known: Vec<&str> = path::lessons().map(|stop| stop.slug).collect();
    let slugs = part.text.lines().map(str::trim).filter(|line| !line.is_empty());
    slugs
        .map(|slug| match path::lessons().find(|stop| stop.slug == slug) {
            Some(stop) => Ok(stop.slug),
            None => Err(source.mistake(offset, unknown("lesson on the path", slug, &known))),
        })
        .collect()
}
