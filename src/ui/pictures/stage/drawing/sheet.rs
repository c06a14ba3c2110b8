//! A sheet of paper with rows that fill in, and their sum.

use super::{LINE, TEXT, described, label, label_from};
use crate::sim::scene::Sheet;
use crate::ui::widgets::svg::{path, rounded, sized_text};
use presenter::stage::card::text_width;
use presenter::stage::geometry::{Area, Point, polyline};
use presenter::tone::tone_name;
use yew::prelude::*;

/// The height of the heading, and that of the sum.
const HEAD: f32 = 26.0;
const FOOT: f32 = 34.0;

pub fn draw(sheet: &Sheet, area: Area) -> Html {
    let inside = area.grown(-9.0, -3.0);
    let room = inside.height() - HEAD - FOOT;
    let pitch = (room / sheet.rows.len().max(1) as f32).clamp(LINE - 1.0, 26.0);
    let fit = (room / pitch + 0.01) as usize;
    let row = |y: f32, (name, value): &(String, String), size: f32| {
        let value = if value.is_empty() { "…" } else { value };
        let name = label_from(
            Point::new(inside.left, y),
            inside.width() - text_width(value, size) - 4.0,
            name,
        );
        html! { <>{ name }{ sized_text("note note-end", [inside.right, y + size * 0.34, size], value.to_owned()) }</> }
    };
    let more = (format!("{} more", (sheet.rows.len() + 1).saturating_sub(fit)), String::new());
    let rows = sheet.rows.iter().take(fit).enumerate().map(|(at, one)| {
        let one = if at + 1 == fit && sheet.rows.len() > fit { &more } else { one };
        row(inside.top + HEAD + (at as f32 + 0.5) * pitch, one, TEXT + 1.5)
    });
    let rule = [inside.left, inside.right].map(|x| Point::new(x, inside.bottom - FOOT + 2.0));
    let total = row(inside.bottom - FOOT / 2.0 + 2.0, &sheet.total, 20.0);
    let title =
        label(Point::new(area.middle().x, inside.top + HEAD / 2.0), inside.width(), &sheet.title);
    let parts = [
        rounded("sheet-paper", area.sides(), 2.0),
        html! { <g class="heading">{ title }</g> },
        rows.collect(),
        path("threshold", polyline(rule)),
        html! { <g class="sheet-total" data-tone={tone_name(sheet.tone)}>{ total }</g> },
    ];
    let filled = sheet.rows.iter().chain([&sheet.total]).filter(|(_, value)| !value.is_empty());
    let words: Vec<String> = filled.map(|(name, value)| format!("{name} {value}")).collect();
    described("sheet", format!("{}: {}", sheet.title, words.join(", ")), parts)
}
