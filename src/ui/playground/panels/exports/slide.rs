//! The picture on screen as a file for a slide, with its verdict and its caption under it.
//!
//! Their words are taken from the page, as those in the picture are, so a page that the browser has
//! translated gives a slide in one language.

use super::flatten::{self, Style, rectangle, sides};
use crate::lessons::typeset::{text_width, wrap};
use crate::ui::browser::page;
use crate::ui::widgets::svg::px;
use wasm_bindgen::JsCast;
use web_sys::Element;

/// The parts of the page that make each paragraph under one run, and under each of two.
const ALONE: [&str; 2] = [".promise [data-says]", ".caption-lead, .caption-words, .tour-say"];
const COMPARED: [&str; 3] = [".half-name", ".half-cost > :last-child", ALONE[1]];
/// How many times its font size a column of words is wide, within these sizes.
const MEASURE: f64 = 36.0;
const SIZES: (f64, f64) = (15.0, 40.0);
/// The height of a line, as a multiple of its font size.
const LEADING: f64 = 1.3;

/// The large picture, or both of a comparison. `fonts` is CSS.
pub fn of_picture(fonts: &str) -> Option<String> {
    let picture = page::all("#playground .picture-body").pop()?;
    let [left, top, width, height] = sides(&picture.get_bounding_client_rect());

    // Two stages stand side by side or above each other, and a phone shows only one.
    let stages = page::all("#playground .picture-body > .pg-stage");
    let halves = page::all("#playground .half").into_iter().zip(&stages);
    let mut columns = Vec::new();
    for (half, stage) in halves {
        let [x, _, width, _] = sides(&stage.get_bounding_client_rect());
        columns.extend((width > 0.0).then_some((half, &COMPARED[..], x, width)));
    }
    if columns.is_empty() {
        columns.push((page::playground()?, &ALONE[..], left, width));
    }

    let mut footer = Footer { drawn: String::new(), y: top + height };
    let mut bottom = footer.y;
    for (root, paragraphs, x, width) in &columns {
        if *x > left + 8.0 {
            footer.y = top + height;
        }
        let size = (width / MEASURE).clamp(SIZES.0, SIZES.1);
        footer.y += size / 2.0;
        for parts in *paragraphs {
            footer.add(root, parts, (x + size, width - 2.0 * size), size);
        }
        bottom = bottom.max(footer.y + size / 2.0);
    }
    file(&picture, &footer.drawn, bottom - top, fonts)
}

/// The tool's diagram; of two, that of the run which the panels show.
pub fn of_timeline(fonts: &str) -> Option<String> {
    let mut diagrams = page::all("#playground svg.diagram").into_iter();
    let shows_other = !page::all("#playground [data-pair=there]").is_empty();
    let diagram = if shows_other { diagrams.next_back() } else { diagrams.next() }?;
    file(&diagram, "", diagram.get_bounding_client_rect().height(), fonts)
}

/// A standalone SVG file of this height: an element, and what is drawn under it.
fn file(picture: &Element, footer: &str, height: f64, fonts: &str) -> Option<String> {
    let [left, top, width, own_height] = sides(&picture.get_bounding_client_rect());
    let mut around = std::iter::successors(Some(picture.clone()), |inner| inner.parent_element());
    let stage = picture.query_selector(".pg-stage").ok()?;
    let ground = |element: Element| Style::of(&element)?.ground();
    let ground = stage.and_then(ground).or_else(|| around.find_map(ground))?;

    let whole = rectangle([left, top, width + 1.0, height + 1.0], 0.0, &ground);
    // It covers what a panel has scrolled out of sight.
    let below =
        rectangle([left, top + own_height, width + 1.0, height - own_height + 1.0], 0.0, &ground);
    let drawn = flatten::element(picture)?;
    let [left, top, width, height] = [left, top, width.floor(), height.floor()].map(px);
    Some(format!(
        r#"<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="{left} {top} {width} {height}"><style>{fonts}</style>{whole}{drawn}{below}{footer}</svg>"#
    ))
}

/// The words under a picture, and how far down they reach.
struct Footer {
    drawn: String,
    y: f64,
}

impl Footer {
    /// Adds the words of the `parts` of `root` as one paragraph, in the colors of the last of them.
    fn add(
        &mut self,
        root: &Element,
        parts: &str,
        (x, width): (f64, f64),
        size: f64,
    ) -> Option<()> {
        let parts = root.query_selector_all(parts).ok()?;
        let mut words = String::new();
        for part in (0..parts.length()).filter_map(|index| parts.item(index)?.text_content()) {
            // On the page, each part of a verdict has a line of its own.
            let is_open = words.ends_with(|last: char| !last.is_ascii_punctuation());
            words += if is_open { ". " } else { " " };
            words += &part;
        }
        let last: Element = parts.item(parts.length().checked_sub(1)?)?.dyn_into().ok()?;
        let style = Style::of(&last.closest(".promise").ok()?.unwrap_or(last))?;

        // A verdict keeps its badge.
        let padding = style.ground().map_or(0.0, |_| size * 0.6);
        let room = width - 2.0 * padding;
        // A number keeps its unit.
        let words = words.replace(" ms", "\u{a0}ms").replace(" s.", "\u{a0}s.");
        let words = words.strip_suffix(" s").map_or(words.clone(), |rest| format!("{rest}\u{a0}s"));
        let lines = wrap(words.split_ascii_whitespace(), |line| line_width(line, size) <= room);
        let widest = lines.iter().map(|line| line_width(line, size)).reduce(f64::max)?;
        if let Some(color) = style.ground() {
            let height = lines.len() as f64 * size * LEADING + padding / 2.0;
            self.drawn +=
                &rectangle([x, self.y, widest + 2.0 * padding, height], size * 0.8, &color);
        }

        self.y += padding / 4.0;
        for line in &lines {
            let start = (x + padding, self.y + size * LEADING / 2.0);
            self.drawn += &flatten::text(line, start, size, &style);
            self.y += size * LEADING;
        }
        self.y += padding / 4.0 + size * 0.4;
        Some(())
    }
}

fn line_width(line: &str, size: f64) -> f64 {
    text_width(line, size as f32).into()
}
