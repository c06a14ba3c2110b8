//! Reads a `[[picture]]` of a story.

use super::{named, texts};
use crate::source::fields::{Fields, Value};
use crate::source::mistake::{Mistake, Mistakes};
use crate::story::{Label, Part, Trim};
use engine::sim::NodeId;

/// The series' colors, by name.
const COLORS: [(u8, &str); 8] = [
    (0, "green"),
    (1, "blue"),
    (2, "yellow"),
    (3, "purple"),
    (4, "teal"),
    (5, "pink"),
    (6, "brown"),
    (9, "gray"),
];

const PLACE: &str = "places such as [0, 100], in percent from the left and from the top";

/// The picture, and its name.
pub fn read(mut fields: Fields<'_>, mistakes: &mut Mistakes) -> Result<(String, Trim), Mistake> {
    let name = fields.need_text("name", "\"cards\"")?;
    let mut trim = Trim::default();
    if let Some(parts) = fields.take("parts") {
        for part in parts.list("a list of parts, such as [\"seats\"]")? {
            trim.parts.push(named(&part, "part", &Part::NAMED)?);
        }
    }
    if let Some(holds) = fields.take("holds") {
        trim.holds = texts(holds)?;
    }
    if let Some(board) = fields.take("board") {
        for position in board.list("a list of positions, such as [0]")? {
            trim.board.push(position.number("a position, from 0")?);
        }
    }
    if let Some(seats) = fields.take("seats") {
        for node in seats.list("a list of nodes, such as [0]")? {
            trim.seats.push(NodeId(node.number("a node's number")?));
        }
    }
    if let Some(phones) = fields.take("phones") {
        trim.has_phones =
            phones.as_bool().ok_or_else(|| phones.mistake("expected true or false."))?;
    }
    if let Some(places) = fields.take("places") {
        trim.places = places.list(PLACE)?.into_iter().map(place).collect::<Result<_, _>>()?;
    }
    for mut label in fields.tables("labels", "a label")? {
        trim.labels.push(Label {
            of: label.need_text("of", "\"Copy x=*\"")?,
            say: label.need_text("say", "\"New price\"")?,
            color: label.take("color").map(|color| named(&color, "color", &COLORS)).transpose()?,
        });
        label.finish(mistakes);
    }
    fields.finish(mistakes);
    Ok((name, trim))
}

fn place(value: Value<'_>) -> Result<(u8, u8), Mistake> {
    let wrong = value.mistake(format!("expected {PLACE}."));
    let percents = value.list(PLACE)?.into_iter().map(|percent| percent.number(PLACE));
    match percents.collect::<Result<Vec<u8>, _>>()?[..] {
        [x @ ..=100, y @ ..=100] => Ok((x, y)),
        _ => Err(wrong),
    }
}
