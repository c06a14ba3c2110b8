//! A level: a bar that is partly full, with its words above it and a threshold across it.

use super::{LINE, TEXT, described, label_from};
use crate::sim::scene::Level;
use crate::ui::widgets::svg::{path, rounded, sized_text};
use presenter::stage::card::{shortened, text_width};
use presenter::stage::geometry::{Area, Point, polyline};
use presenter::tone::tone_name;
use yew::prelude::*;

/// Its height with its words.
pub const HEIGHT: f32 = 30.0;
/// The least height of its bar.
const BAR_MIN: f32 = 4.0;

pub fn draw(level: &Level, area: Area) -> Html {
    let area = Area::around(area.middle(), area.width(), area.height().min(HEIGHT + 4.0));
    let bar = Area { top: (area.top + LINE).min(area.bottom - BAR_MIN), ..area };
    let x = |share: f64| bar.left + bar.width() * share.clamp(0.0, 1.0) as f32;
    let y = bar.top - LINE / 2.0;

    // The bar shows the amount too, so the amount's words give way to the label.
    let beside = area.width() - text_width(&level.says, TEXT) - 4.0;
    let has_both = !shortened(&level.label, TEXT, beside).ends_with('…');
    let room = if has_both { beside } else { area.width() };
    let says = if has_both { level.says.clone() } else { String::new() };

    let threshold = level.threshold.map(|share| {
        let ends = [bar.top, bar.bottom + 3.0].map(|y| Point::new(x(share), y));
        path("threshold", polyline(ends))
    });
    let full = rounded("level-full", Area { right: x(level.share), ..bar }.sides(), 3.0);
    let parts = [
        rounded("level-track", bar.sides(), 3.0),
        html! { <g data-tone={tone_name(level.tone)}>{ full }</g> },
        threshold.unwrap_or_default(),
        label_from(Point::new(area.left, y), room, &level.label),
        sized_text("note note-end", [area.right, y + TEXT * 0.34, TEXT], says),
    ];
    described("level", format!("{}: {}", level.label, level.says), parts)
}
