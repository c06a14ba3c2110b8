//! `::: architecture`: a drawing of boxes and arrows, to which each such block of a page adds.

use super::Block;
use super::blocks::Writer;
use super::document::Part;
use super::fields::{Fields, Value};
use super::length::plain;
use super::markdown::escape;
use super::mistake::{Mistake, Mistakes};
use super::{choices, failures};

/// The drawing's width, in its own units. At this width, it fits a phone unscaled.
const WIDTH: u32 = 360;
const LINE_HEIGHT: u32 = 16;
/// The room under the lowest box or arrow.
const MARGIN: u32 = 8;

/// What one block adds to the drawing.
#[derive(Default)]
pub(super) struct Layer {
    frames: Vec<Labeled>,
    arrows: Vec<Vec<Point>>,
    boxes: Vec<Labeled>,
}

type Point = (u32, u32);

/// A rectangle with lines of text in its middle.
struct Labeled {
    /// What choices and failures call it.
    name: Option<String>,
    x: u32,
    y: u32,
    width: u32,
    height: u32,
    text: String,
}

/// Reads a block, and draws it over those before it.
pub(super) fn read(
    writer: &mut Writer<'_>,
    name: &str,
    offset: usize,
    parts: &[Part<'_>],
) -> Result<Block, Mistake> {
    let id = writer.id(name, offset, "architecture", "an architecture")?;
    let [head, caption] = parts else {
        let says = "an architecture has two parts divided by a --- line: its head, and a caption.";
        return Err(writer.source.mistake(offset, says));
    };

    let mut fields = Fields::parse(writer.source, head.text, head.offset, "an architecture")?;
    let has_choices = fields.switch("choices")?.unwrap_or(false);
    let failures = fields.tables("failures", "a failure")?;
    let layer = Layer::read(fields, &mut writer.mistakes)?;
    writer.architecture.push(layer);

    let caption = writer.inline(caption.text, caption.offset);
    let drawing = draw(&writer.architecture, &plain(&caption));
    let mut html = format!(
        "<figure class=\"architecture\" id=\"architecture-{id}\">{drawing}\
         <figcaption>{caption}</figcaption></figure>\n"
    );

    let parts = Vec::from_iter(writer.architecture.iter().flat_map(Layer::names));
    if has_choices {
        let list =
            choices::list(writer, &parts).map_err(|says| writer.source.mistake(offset, says))?;
        html = format!("<div class=\"finished\">{html}{list}</div>\n");
    }
    if !failures.is_empty() {
        let table = failures::table(writer, failures, &parts)?;
        html = format!("<div class=\"failures\">{html}{table}</div>\n");
    }
    Ok(Block::Prose(html))
}

impl Layer {
    fn read(mut fields: Fields<'_>, mistakes: &mut Mistakes) -> Result<Layer, Mistake> {
        let mut layer = Layer::default();
        for frame in fields.tables("frames", "a frame")? {
            layer.frames.push(Labeled::read(frame, mistakes)?);
        }
        for one in fields.tables("boxes", "a box")? {
            layer.boxes.push(Labeled::read(one, mistakes)?);
        }
        if let Some(arrows) = fields.take("arrows") {
            for arrow in arrows.list("a list of arrows")? {
                layer.arrows.push(read_arrow(arrow)?);
            }
        }

        fields.finish(mistakes);
        Ok(layer)
    }

    fn names(&self) -> impl Iterator<Item = String> {
        self.frames.iter().chain(&self.boxes).filter_map(|part| part.name.clone())
    }

    fn bottom(&self) -> u32 {
        let rectangles = self.frames.iter().chain(&self.boxes).map(|one| one.y + one.height);
        let points = self.arrows.iter().flatten().map(|(_, y)| *y);
        rectangles.chain(points).max().unwrap_or(0)
    }
}

impl Labeled {
    fn read(mut fields: Fields<'_>, mistakes: &mut Mistakes) -> Result<Labeled, Mistake> {
        let name = fields.text("name")?;
        let text = fields.need_text("say", "\"App servers\"")?;
        let at = fields.need("at", "[14, 2, 180, 30]")?;
        let wrong = at.mistake("expected four numbers: x, y, width, and height.");
        let [x, y, width, height] = coordinates(at)?[..] else { return Err(wrong) };

        fields.finish(mistakes);
        Ok(Labeled { name, x, y, width, height, text })
    }

    /// The attribute by which a script finds it.
    fn attribute(&self) -> String {
        self.name
            .as_ref()
            .map_or_else(String::new, |name| format!(" data-part=\"{}\"", escape(name)))
    }

    /// A frame is drawn higher than it is written, and its text stays where it was.
    fn draw(&self, height: u32) -> String {
        let Labeled { x, y, width, .. } = self;
        let mut svg = format!("<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\"/>");

        let center = x + width / 2;
        let text_height = LINE_HEIGHT * self.text.lines().count() as u32;
        let mut middle = y + (self.height.saturating_sub(text_height) + LINE_HEIGHT) / 2;
        for line in self.text.lines() {
            svg += &format!("<text x=\"{center}\" y=\"{middle}\">{}</text>", escape(line));
            middle += LINE_HEIGHT;
        }
        svg
    }
}

fn read_arrow(value: Value<'_>) -> Result<Vec<Point>, Mistake> {
    let wrong = value.mistake("expected the x and y of two or more points, as in [10, 0, 10, 40].");
    let numbers = coordinates(value)?;
    let (points, rest) = numbers.as_chunks();
    if points.len() < 2 || !rest.is_empty() {
        return Err(wrong);
    }
    Ok(points.iter().map(|[x, y]| (*x, *y)).collect())
}

fn coordinates(value: Value<'_>) -> Result<Vec<u32>, Mistake> {
    let numbers = value.list("a list of numbers")?;
    numbers.iter().map(|number| number.number::<u16>("a coordinate").map(u32::from)).collect()
}

/// All layers, with the last one marked as new.
fn draw(layers: &[Layer], description: &str) -> String {
    let bottom = layers.iter().map(Layer::bottom).max().unwrap_or(0) + MARGIN;
    let mut frames = String::new();
    let mut arrows = String::new();
    let mut boxes = String::new();

    for (number, layer) in (1..).zip(layers) {
        let mark = if number == layers.len() { " data-new" } else { "" };
        for frame in &layer.frames {
            let name = frame.attribute();
            frames +=
                &format!("<g class=\"zone\"{name}{mark}>{}</g>", frame.draw(bottom - frame.y));
        }
        for arrow in &layer.arrows {
            arrows += &format!("<path{mark} d=\"{}\"/>", arrow_path(arrow));
        }
        for one in &layer.boxes {
            boxes += &format!("<g{}{mark}>{}</g>", one.attribute(), one.draw(one.height));
        }
    }

    format!(
        "<svg viewBox=\"0 0 {WIDTH} {}\" role=\"img\" aria-label=\"{}\">{frames}{arrows}{boxes}</svg>",
        bottom + 1,
        escape(description)
    )
}

/// A line through the points, with a head at the last.
fn arrow_path(points: &[Point]) -> String {
    const BARB: f64 = 7.0;
    const BARB_RADIANS: f64 = 0.45;

    let line: Vec<String> = points.iter().map(|(x, y)| format!("{x} {y}")).collect();
    let mut path = format!("M{}", line.join("L"));
    if let [.., (from_x, from_y), (x, y)] = points {
        let back_x = f64::from(*from_x) - f64::from(*x);
        let back_y = f64::from(*from_y) - f64::from(*y);
        for turn in [-BARB_RADIANS, BARB_RADIANS] {
            let (sine, cosine) = libm::sincos(libm::atan2(back_y, back_x) + turn);
            path += &format!("M{x} {y}l{:.1} {:.1}", BARB * cosine, BARB * sine);
        }
    }
    path
}
