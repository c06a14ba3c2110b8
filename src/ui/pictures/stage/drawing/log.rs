//! A log: its entries from left to right, each at the place that its index has in every other log.

use super::piece::{self, Form};
use super::{TEXT, described, label, label_from};
use crate::sim::scene::{Drawing, Log, Scene};
use crate::ui::widgets::svg::path;
use presenter::stage::card::text_width;
use presenter::stage::geometry::{Area, Point, polyline};
use yew::Html;

/// The least and the greatest distance of two entries.
const PITCH: (f32, f32) = (15.0, 50.0);
/// The room for the dots that stand for earlier entries.
const DOTS: f32 = 14.0;

pub fn draw(log: &Log, area: Area, scene: &Scene) -> Html {
    let mut logs = Vec::new();
    scene.drawings.iter().for_each(|(_, drawing)| collect(drawing, &mut logs));
    let longest = logs.iter().map(|log| log.length()).max().unwrap_or(0);
    let skipped = logs.iter().map(|log| log.skipped).min().unwrap_or(0);
    let room = area.width() - DOTS;
    let pieces = logs
        .iter()
        .flat_map(|log| &log.pieces)
        .filter(|piece| piece.text.chars().count() > 1 || !piece.under.is_empty());
    let least =
        pieces.map(|piece| piece::width(piece).max(30.0)).fold(PITCH.0, f32::max).min(PITCH.1);
    let pitch = (room / (longest - skipped).max(1) as f32).clamp(least, PITCH.1);
    let first = longest.saturating_sub((room / pitch + 0.01) as usize).max(skipped);
    let (left, y) = (area.left + if first > 0 { DOTS } else { 0.0 }, area.middle().y);
    let x = |index: usize| left + index.saturating_sub(first) as f32 * pitch;
    let shown = (log.skipped..).zip(&log.pieces).filter(|(index, _)| *index >= first);
    let placed = shown.map(|(index, piece)| {
        let at = Point::new(x(index) + pitch / 2.0, y);
        (piece, Area::around(at, pitch - (pitch / 7.0).min(4.0), area.height().min(38.0)))
    });
    let end = x(log.length()) + 4.0;
    let has_note = !log.note.is_empty() && text_width(&log.note, TEXT) <= area.right - end;
    let rail = Point::new(if has_note { end + text_width(&log.note, TEXT) + 6.0 } else { end }, y);
    let parts = [
        piece::all(placed, Form::Box),
        path("rail", polyline([rail, Point::new(area.right.max(rail.x), y)])),
        label(
            Point::new(area.left + 6.0, y),
            DOTS,
            if first > 0 && log.length() > 0 { "…" } else { "" },
        ),
        label_from(Point::new(end, y), area.width(), if has_note { &log.note } else { "" }),
    ];
    let entries = if log.length() == 0 { "empty".to_owned() } else { piece::in_words(&log.pieces) };
    described("entries", format!("Log: {entries}. {}", log.note), parts)
}

fn collect<'a>(drawing: &'a Drawing, logs: &mut Vec<&'a Log>) {
    match drawing {
        Drawing::Log(log) => logs.push(log),
        Drawing::Row(drawings) => drawings.iter().for_each(|(_, one)| collect(one, logs)),
        _ => {}
    }
}
