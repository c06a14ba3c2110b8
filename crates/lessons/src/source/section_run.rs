//! The block `::: run`, by which a section names the run that the playground shows beside it,
//! and the frame at which that rests.

use super::Block;
use super::blocks::Writer;
use super::document::Part;
use super::fields::Fields;
use super::frame;
use super::markdown::escape;
use super::mistake::{Mistake, unknown};
use super::script::Script;
use crate::frame::Frame;

pub(super) fn read(
    writer: &mut Writer<'_>,
    name: &str,
    offset: usize,
    parts: &[Part<'_>],
) -> Result<Block, Mistake> {
    let source = writer.source;
    if name.is_empty() {
        return Err(source.mistake(offset, "name the section's scenario, as in `::: run steady`."));
    }
    let [head] = parts else {
        return Err(source.mistake(offset, "a run block has fields only, and no --- line."));
    };
    let Some(script) = writer.scripts.get(name) else {
        let known: Vec<&String> = writer.scripts.keys().collect();
        return Err(source.mistake(offset, unknown("scenario", name, &known)));
    };

    let mut fields = Fields::parse(source, head.text, head.offset, "a run block")?;
    let line = framed_line(writer, script, &mut fields)?;
    fields.finish(&mut writer.mistakes);
    Ok(Block::Prose(line))
}

/// The line of the block that is being read, whose fields may name a frame.
pub(super) fn framed_line(
    writer: &mut Writer<'_>,
    script: &Script,
    fields: &mut Fields<'_>,
) -> Result<String, Mistake> {
    let frame = frame::read(&next_id(writer, script), script, fields)?;
    Ok(line(writer, script, frame))
}

/// The line of a block that shows its scenario where that opens.
pub(super) fn opening_line(writer: &mut Writer<'_>, script: &Script) -> String {
    let frame = frame::at_opening(&next_id(writer, script), script);
    line(writer, script, frame)
}

fn next_id(writer: &Writer<'_>, script: &Script) -> String {
    match writer.shape.runs.iter().filter(|(_, name)| *name == script.id).count() {
        0 => script.id.clone(),
        before => format!("{}.{}", script.id, before + 1),
    }
}

/// The line with "Show this". `assets/following.js` looks for it.
fn line(writer: &mut Writer<'_>, script: &Script, frame: Frame) -> String {
    let name = escape(&script.id);
    let id = escape(&frame.id);
    let title = escape(&script.title);
    writer.shape.runs.push((writer.blocks.len(), script.id.clone()));
    writer.shape.frames.push(frame);
    format!(
        "<p class=\"section-run\" data-run=\"{name}\" data-frame=\"{id}\"><em>{title}</em> \
         <button class=\"btn\" type=\"button\" aria-label=\"Show this: {title}\">Show this</button></p>\n"
    )
}

/// Refuses a bet whose `solution` a section above it shows.
pub(super) fn guard_bet(writer: &mut Writer<'_>, solution: &str, offset: usize) {
    if writer.shape.runs.iter().any(|(_, name)| name == solution) {
        let says = format!(
            "`::: run {solution}` above shows this experiment's solution, which gives its bet away. Name another run there."
        );
        writer.mistakes.add(writer.source.mistake(offset, says));
    }
}
