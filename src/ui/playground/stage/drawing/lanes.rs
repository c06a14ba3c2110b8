//! Lanes of time, with pieces at their moments, ties between them, and bands behind them.

use super::piece::{self, Form};
use super::{TEXT, described, label, label_from};
use crate::sim::scene::{Lanes, Pin};
use crate::ui::playground::stage::card::text_width;
use crate::ui::playground::stage::geometry::{Area, Point, polyline};
use crate::ui::svg::{layer, path, rounded};
use crate::ui::tone::tone_name;
use yew::prelude::*;

/// The diameter of a pin without text, and the height of one with it.
const DOT: f32 = 10.0;
const PILL: f32 = 20.0;

pub fn draw(lanes: &Lanes, area: Area) -> Html {
    let names = lanes.names.iter().map(|name| text_width(name, TEXT) + 10.0).fold(0.0, f32::max);
    let (left, right) = (area.left + names, area.right - 4.0);
    let pitch = area.height() / lanes.names.len().max(1) as f32;
    let place = |lane: usize, at: f64| {
        Point::new(
            left + (right - left) * at.clamp(0.0, 1.0) as f32,
            area.top + (lane as f32 + 0.5) * pitch,
        )
    };
    let body = |pin: &Pin| {
        let is_dot = pin.piece.text.is_empty();
        let (width, height) =
            if is_dot { (DOT, DOT) } else { (piece::width(&pin.piece) + 4.0, PILL) };
        let field = Area { left, right, ..area }.grown(-width / 2.0, 0.0);
        Area::around(field.nearest(place(pin.lane, pin.at)), width, height)
    };
    let bands = lanes.bands.iter().map(|band| {
        let (from, to) = (place(band.lane, band.ends.0), place(band.lane, band.ends.1));
        let own = Area::around(from.toward(to, 0.5), (to.x - from.x).max(0.0), pitch - 2.0);
        let fits = text_width(&band.label, TEXT) <= own.width() && pitch >= 26.0;
        let words = label(Point::new(own.middle().x, own.middle().y - 15.0), own.width(), if fits { &band.label } else { "" });
        html! { <g data-tone={tone_name(band.tone)}>{ rounded("lanes-band", own.sides(), 4.0) }{ words }</g> }
    });
    let lines = lanes.names.iter().enumerate().map(|(lane, name)| {
        let (start, end) = (place(lane, 0.0), place(lane, 1.0));
        let arrow = polyline([start, end]) + "m-6-4l6 4l-6 4";
        html! { <>{ path("lanes-line", arrow) }{ label_from(Point::new(area.left, start.y), names, name) }</> }
    });
    let pinned =
        |id: u64| lanes.pins.iter().find(|pin| pin.piece.id == id).map(|pin| body(pin).middle());
    let ties = lanes.ties.iter().filter_map(|(from, to, tone)| {
        let line = path("tie", polyline([pinned(*from)?, pinned(*to)?]));
        Some(html! { <g data-tone={tone_name(*tone)}>{ line }</g> })
    });
    let pins = piece::all(lanes.pins.iter().map(|pin| (&pin.piece, body(pin))), Form::Round);
    let words = lanes.names.iter().enumerate().map(|(lane, name)| {
        let mut own: Vec<&Pin> = lanes.pins.iter().filter(|pin| pin.lane == lane).collect();
        own.sort_by(|a, b| a.at.total_cmp(&b.at));
        let pieces: Vec<_> = own.into_iter().map(|pin| pin.piece.clone()).collect();
        format!("{name}: {} in all. {} ", pieces.len(), piece::in_words(&pieces))
    });
    let parts = [layer("bands", bands), lines.collect(), layer("ties", ties), pins];
    described("time-lanes", words.collect(), parts)
}
