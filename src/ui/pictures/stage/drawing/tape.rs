//! A tape: entries at full width, with brackets above them, a cursor, and a row of copies below.

use super::piece::{self, Form};
use super::{GAP, LINE, TEXT, described, label, label_from};
use crate::lessons::typeset::text_width;
use crate::sim::scene::{Bracket, Drawing, Fill, Scene, Seat, Tape};
use crate::ui::widgets::svg::{layer, path, rounded, sized_text};
use presenter::stage::card::shortened;
use presenter::stage::geometry::{Area, Point, polyline, translate};
use presenter::tone::tone_name;
use yew::prelude::*;

/// The greatest distance and the greatest height of entries.
const PITCH_MAX: f32 = 360.0;
const HEIGHT_MAX: f32 = 76.0;
/// The height of the brackets with their labels, and that of the cursor's label.
const ABOVE: f32 = 26.0;
const BELOW: f32 = 20.0;
/// A lower area has no label at its cursor.
const LABELED_FROM: f32 = 44.0;
/// The size of the labels of brackets and of the cursor.
const LABEL: f32 = 14.0;

/// The position of the entry in each of `count` columns. `None` stands for entries that are left out.
fn columns(tape: &Tape, count: usize) -> Vec<Option<usize>> {
    let length = tape.pieces.len();
    if length <= count {
        return (0..length).map(Some).collect();
    }

    let tail = length + 1 - count;
    let copies = tape.copies.iter().map(|(position, piece)| (*position, piece));
    let harms = tape.pieces.iter().enumerate().chain(copies);
    let harm = harms.filter(|(_, piece)| piece.fill == Fill::Harm).map(|(at, _)| at).max();
    let anchor = tape.cursor.into_iter().chain(harm).find(|anchor| *anchor < tail);
    let kept = anchor.map_or(0..0, |anchor| {
        let first = anchor.saturating_sub(count / 5);
        first..first + count / 2
    });
    let last = length + 1 + kept.len() - count..length;
    kept.map(Some).chain([None]).chain(last.map(Some)).collect()
}

pub fn draw(tape: &Tape, area: Area, scene: &Scene) -> Html {
    let beside = |words: &str| (text_width(words, TEXT) / LINE + 0.4).ceil() * LINE;
    // Tapes above one another begin in one line.
    let others =
        scene.at(Seat::Board).flat_map(Drawing::parts).filter_map(|drawing| match drawing {
            Drawing::Tape(other) => Some(beside(&other.name)),
            _ => None,
        });
    let names = if tape.name.is_empty() { 0.0 } else { others.fold(beside(&tape.name), f32::max) };
    let left = area.left + if names > 0.0 { names.max(beside(&tape.copies_name)) } else { 0.0 };
    let right = area.right - if tape.note.is_empty() { 0.0 } else { beside(&tape.note).max(48.0) };
    let least = tape.pieces.iter().map(piece::width).fold(LINE, f32::max) + 1.0;
    let pitch = ((right - left) / tape.most.max(1) as f32).min(PITCH_MAX).max(least);
    let columns = columns(tape, (((right - left) / pitch + 0.01) as usize).max(3));
    let column_of = |position: usize| columns.iter().position(|shown| *shown == Some(position));
    let edge = |column: usize| left + column as f32 * pitch;

    let above = if area.height() >= 2.3 * ABOVE { ABOVE } else { 0.0 };
    let below = if tape.cursor.is_some() && area.height() >= LABELED_FROM { BELOW } else { 0.0 };
    let rows = if tape.copies_name.is_empty() { 1.0 } else { 2.0 };
    let stride = ((area.height() - above - below) / rows).min(HEIGHT_MAX);
    let top = area.middle().y - (rows * stride + below - above) / 2.0;
    let y = |row: f32| top + (row + 0.5) * stride;
    let tile = |position: usize, row: f32| {
        let at = Point::new(edge(column_of(position)?) + pitch / 2.0, y(row));
        Some(Area::around(at, pitch - GAP, 0.88 * stride))
    };

    let entries =
        columns.iter().flatten().filter_map(|at| Some((&tape.pieces[*at], tile(*at, 0.0)?)));
    let copies = tape.copies.iter().filter_map(|(at, piece)| Some((piece, tile(*at, 1.0)?)));
    let gap = columns.iter().position(Option::is_none);
    let brackets = tape.brackets.iter().filter(|_| above > 0.0).filter_map(|own| {
        let is_in =
            |at: &Option<usize>| at.is_some_and(|at| (own.ends.0..=own.ends.1).contains(&at));
        let ends = (columns.iter().position(is_in)?, columns.iter().rposition(is_in)? + 1);
        Some(bracket(own, Point::new(edge(ends.0), top), edge(ends.1) - edge(ends.0)))
    });
    let cursor = tape.cursor.map(|position| {
        let x = edge(column_of(position).unwrap_or(columns.len()));
        let words = if below > 0.0 { tape.cursor_label.as_str() } else { "" };
        cursor(words, Point::new(x, top), rows * stride, area)
    });

    let name = |words: &str, row: f32| label_from(Point::new(area.left, y(row)), f32::MAX, words);
    // The ground shows where entries will go while there are none.
    let ground = Area { left: left - 2.0, top, right: right + 2.0, bottom: top + stride };
    let parts = [
        rounded("row-ground", ground.sides(), 7.0),
        layer("heading", [name(&tape.name, 0.0), name(&tape.copies_name, 1.0)]),
        label_from(Point::new(right + GAP, y(0.0)), f32::MAX, &tape.note),
        gap.map(|at| label(Point::new(edge(at) + pitch / 2.0, y(0.0)), pitch, "· · ·"))
            .unwrap_or_default(),
        piece::framed(area, entries, Form::Box),
        layer("copies", [piece::framed(area, copies, Form::Round)]),
        layer("brackets", brackets),
        cursor.unwrap_or_default(),
    ];
    let latest = &tape.pieces[tape.pieces.len().saturating_sub(tape.most)..];
    let words =
        format!("{}: {}. {} {}", tape.name, piece::in_words(latest), tape.cursor_label, tape.note);
    described("tape", words, parts)
}

/// A bracket of this width, above entries that begin at a corner.
fn bracket(bracket: &Bracket, corner: Point, width: f32) -> Html {
    let corners = [(GAP, 0.0), (GAP, -6.0), (width - GAP, -6.0), (width - GAP, 0.0)];
    let line = corners.into_iter().take(if bracket.is_open { 3 } else { 4 });
    let words = shortened(&bracket.label, LABEL, width - GAP);
    html! {
        <g key={bracket.ends.0} class="glides" data-tone={tone_name(bracket.tone)} transform={translate(corner)}>
            { path("bracket", polyline(line.map(|(x, y)| Point::new(x, y)))) }
            if !words.ends_with('…') { { sized_text("bracket-label", [width / 2.0, -11.0, LABEL], words) } }
        </g>
    }
}

/// A line of this height, with its words below it and inside the area.
fn cursor(words: &str, top: Point, height: f32, area: Area) -> Html {
    let half = text_width(words, LABEL) / 2.0;
    let x = top.x.min(area.right - half).max(area.left + half) - top.x;
    html! {
        <g class="glides" transform={translate(top)}>
            { path("tape-cursor", polyline([Point::default(), Point::new(0.0, height)]) + "l4 5h-8l4-5") }
            { sized_text("cursor-label", [x, height + BELOW - 2.0, LABEL], words.to_owned()) }
        </g>
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::sim::scene::Piece;

    #[test]
    fn a_long_tape_keeps_its_end_and_its_cursor() {
        let tape = Tape::default().pieces(vec![Piece::default(); 20]);
        assert_eq!(columns(&tape, 4), [None, Some(17), Some(18), Some(19)]);

        let kept = [Some(4), Some(5), Some(6), None, Some(18), Some(19)];
        assert_eq!(columns(&tape.cursor(5_usize), 6), kept);
    }
}
