//! A level: a bar that is partly full, with its words above it and a threshold across it.

use super::{LINE, TEXT, described, label_from};
use crate::sim::scene::Level;
use crate::ui::widgets::svg::{path, rounded, sized_text};
use presenter::stage::card::text_width;
use presenter::stage::geometry::{Area, Point, polyline};
use presenter::tone::tone_name;
use yew::prelude::*;

/// Its height with its words.
pub const HEIGHT: f32 = 30.0;

pub fn draw(level: &Level, area: Area) -> Html {
    let area = Area::around(area.middle(), area.width(), area.height().min(HEIGHT + 4.0));
    // Where there is no room above the bar, its words lie on it.
    let is_low = area.height() < LINE + 7.0;
    let bar = if is_low { area } else { Area { top: area.top + LINE, ..area } };
    let x = |share: f64| bar.left + bar.width() * share.clamp(0.0, 1.0) as f32;
    let (y, inset) =
        if is_low { (bar.middle().y, 3.0) } else { (area.top + LINE / 2.0 - 1.0, 0.0) };
    let room = area.width() - text_width(&level.says, TEXT) - 4.0 - 2.0 * inset;
    let threshold = level.threshold.map(|share| {
        let ends = [bar.top - 3.0, bar.bottom + 3.0].map(|y| Point::new(x(share), y));
        path("threshold", polyline(ends))
    });
    let full = rounded("level-full", Area { right: x(level.share), ..bar }.sides(), 3.0);
    let parts = [
        rounded("level-track", bar.sides(), 3.0),
        html! { <g data-tone={tone_name(level.tone)}>{ full }</g> },
        threshold.unwrap_or_default(),
        label_from(Point::new(area.left + inset, y), room, &level.label),
        sized_text(
            "note note-end",
            [area.right - inset, y + TEXT * 0.34, TEXT],
            level.says.clone(),
        ),
    ];
    described("level", format!("{}: {}", level.label, level.says), parts)
}
