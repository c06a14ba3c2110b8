//! Bits in rows, with lines from a key above them and from the keys below that set them.

use super::piece::{self, Form};
use super::{LINE, described};
use crate::sim::Tone;
use crate::sim::scene::{BitKey, Bits, Fill, Piece};
use crate::ui::widgets::svg::{layer, path, sized_text};
use presenter::stage::geometry::{Area, Point, polyline};
use presenter::tone::tone_name;
use yew::prelude::*;

/// The height of a key.
const KEY: f32 = 24.0;

pub fn draw(bits: &Bits, area: Area) -> Html {
    let (above, below) = (area.top + KEY / 2.0, area.bottom - LINE - 8.0 - KEY / 2.0);
    let lines = ((below - above) * 0.26).min(56.0);
    let field = Area { top: above + lines, bottom: below - lines, ..area };
    let count = bits.values.len().max(1);
    let side = |rows: usize| {
        (field.width() / count.div_ceil(rows) as f32).min(field.height() / rows as f32)
    };
    // One row shows best which bits two keys share.
    let rows =
        (1..=count).find(|rows| side(*rows) >= 10.0 || side(rows + 1) < side(*rows)).unwrap_or(1);
    let (columns, width) = (count.div_ceil(rows), side(rows).min(36.0));
    let height = (field.height() / rows as f32).min(width * 1.7).min(40.0);
    let whole = Area::around(field.middle(), columns as f32 * width, rows as f32 * height);
    let cell = |bit: usize| {
        let (column, row) = ((bit % columns) as f32, (bit / columns) as f32);
        let at = Point::new(whole.left + (column + 0.5) * width, whole.top + (row + 0.5) * height);
        Area::around(at, width * 0.88, height - width * 0.12)
    };
    let is_asked = |bit| bits.asked.as_ref().is_some_and(|key| key.bits.contains(&bit));
    let cells: Vec<Piece> = bits
        .values
        .iter()
        .enumerate()
        .map(|(bit, value)| {
            let fill = match (is_asked(bit), *value) {
                (true, 0) => Fill::Outline,
                (true, _) => Fill::Lit,
                (false, 0) => Fill::Empty,
                (false, _) => Fill::Solid,
            };
            Piece::new(bit as u64, value, Tone::Leader).fill(fill)
        })
        .collect();
    let pitch = area.width() / bits.keys.len().max(1) as f32;
    let keys = bits
        .keys
        .iter()
        .enumerate()
        .map(|(at, key)| (key, Point::new(area.left + (at as f32 + 0.5) * pitch, below)));
    let keys: Vec<(&BitKey, Point)> = bits
        .asked
        .iter()
        .map(|key| (key, Point::new(area.middle().x, above)))
        .chain(keys)
        .collect();
    let ties = keys.iter().map(|(key, at)| {
        let line = |bit: &usize| polyline([*at, cell(*bit).nearest(Point::new(cell(*bit).middle().x, at.y))]);
        let (shared, others): (Vec<&usize>, _) = key.bits.iter().partition(|bit| is_asked(**bit));
        let [shared, others] = [shared, others].map(|bits| bits.into_iter().map(line).collect::<String>());
        html! { <g data-tone={tone_name(key.piece.tone)}>{ path("tie tie-faint", others) }{ path("tie", shared) }</g> }
    });
    let pills = keys.iter().map(|(key, at)| {
        (&key.piece, Area::around(*at, (piece::width(&key.piece) + 12.0).min(pitch - 2.0), KEY))
    });
    let class = if bits.is_wrong { "note heading note-wrong" } else { "note heading" };
    let parts = [
        piece::all(cells.iter().enumerate().map(|(bit, piece)| (piece, cell(bit))), Form::Box),
        layer("ties", ties),
        piece::all(pills, Form::Round),
        sized_text(class, [area.middle().x, area.bottom - 4.0, 15.0], bits.says.clone()),
    ];
    let set = bits.values.iter().filter(|value| **value > 0).count();
    described("bit-row", format!("{set} of {count} bits are set. {}", bits.says), parts)
}
