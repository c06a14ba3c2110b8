//! The block `::: algorithm`, which makes a section an entry of the playground's list.

use super::blocks::Writer;
use super::document::Part;
use super::fields::Fields;
use super::markdown::slug;
use super::mistake::{Mistake, unknown};
use super::{Block, section_run};
use crate::preset::Preset;
use engine::sim::tuning::SIZE;

/// A longer name does not fit the closed list.
const NAME_CHARS_MAX: usize = 26;

pub(super) fn read(
    writer: &mut Writer<'_>,
    id: &str,
    offset: usize,
    parts: &[Part<'_>],
) -> Result<Block, Mistake> {
    let source = writer.source;
    if id.is_empty() || slug(id) != id {
        let says = "give the algorithm an id in lowercase and hyphens, as in `::: algorithm raft`.";
        return Err(source.mistake(offset, says));
    }
    let [head] = parts else {
        return Err(source.mistake(offset, "an algorithm block has fields only, and no --- line."));
    };

    let mut fields = Fields::parse(source, head.text, head.offset, "an algorithm")?;
    let fits = |name: &str| (1..=NAME_CHARS_MAX).contains(&name.chars().count());
    let name = fields.need("name", "\"Raft\"")?;
    let name = name.parsed(&format!("a name of at most {NAME_CHARS_MAX} characters"), |name| {
        fits(name).then(|| name.to_owned())
    })?;
    let scenario = writer.script(&fields.need("scenario", "\"steady\"")?)?;
    let script = &writer.scripts[&scenario];

    let known = Vec::from_iter(script.entry.algorithm.params().iter().map(|spec| spec.name));
    let named = fields.take("settings").map(|list| list.texts("names of params")).transpose()?;
    let mut settings = Vec::new();
    for (param, offset) in named.unwrap_or_default() {
        let Some((index, _)) = (0..).zip(&known).find(|(_, name)| **name == param) else {
            return Err(source.mistake(offset, unknown("param", &param, &known)));
        };
        settings.push((index, script.params().value(index)));
    }

    let named = fields.take("numbers").map(|list| list.texts("names of params")).transpose()?;
    let mut numbers = Vec::new();
    for (name, offset) in named.unwrap_or_default() {
        if name != SIZE && !known.contains(&name.as_str()) {
            return Err(source.mistake(offset, unknown("param", &name, &known)));
        }
        numbers.push(name);
    }
    let line = section_run::framed_line(writer, script, &mut fields)?;
    fields.finish(&mut writer.mistakes);

    let preset = Preset {
        id: id.to_owned(),
        name,
        algorithm: script.algorithm,
        scenario: Some(scenario),
        section: writer.renderer.contents.last().map(|(id, _)| id.clone()).unwrap_or_default(),
        settings,
        numbers,
    };
    let anchor = preset.address().replace('#', "");
    if !writer.renderer.claim(&anchor) {
        return Err(
            source.mistake(offset, format!("two algorithms have the id \u{201c}{id}\u{201d}."))
        );
    }
    writer.shape.presets.push(preset);

    Ok(Block::Prose(format!("<div class=\"preset\" id=\"{anchor}\">{line}</div>\n")))
}
