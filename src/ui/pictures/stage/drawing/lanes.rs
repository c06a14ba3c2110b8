//! Lanes of time, with pieces at their moments, ties between them, and bands behind them.

use super::piece::{self, Form};
use super::{Pen, TEXT, cones, described, handle, label, label_from};
use crate::sim::scene::{Band, Board, Fill, Lanes, Pin};
use crate::sim::sorted::sort_by;
use crate::sim::{NodeId, Tone};
use crate::ui::pictures::stage::StageEvent;
use crate::ui::widgets::svg::{layer, path, rounded};
use presenter::stage::card::text_width;
use presenter::stage::geometry::{Area, Point, between, polyline};
use presenter::tone::tone_name;
use std::borrow::Cow;
use yew::prelude::*;

/// The diameter of a pin without text, and the height of one with one line and with two.
const DOT: f32 = 10.0;
const PILL: (f32, f32) = (20.0, 34.0);
/// The room for grips at the end of the lanes.
const GRIPS: f32 = 30.0;
/// About half the width of a pin, as a share of its lane.
const HALF_PIN: f64 = 0.07;

/// Where the lanes are.
struct Field {
    area: Area,
    /// The middle of each lane.
    ys: Vec<f32>,
    /// The height of a lane.
    pitch: f32,
}

impl Field {
    fn place(&self, lane: usize, at: f64) -> Point {
        let x = self.area.left + self.area.width() * at.clamp(0.0, 1.0) as f32;
        Point::new(x, self.ys.get(lane).copied().unwrap_or_default())
    }
    fn body(&self, pin: &Pin) -> Area {
        let (width, height) = match (pin.piece.text.is_empty(), pin.piece.under.is_empty()) {
            (true, _) => (DOT, DOT),
            (false, true) => (piece::width(&pin.piece) + 4.0, PILL.0),
            (false, false) => (piece::width(&pin.piece), PILL.1.min(self.pitch - 2.0)),
        };
        let inside = self.area.grown(-width / 2.0, 0.0);
        Area::around(inside.nearest(self.place(pin.lane, pin.at)), width, height)
    }
    fn band(&self, band: &Band) -> Html {
        let (from, to) = (self.place(band.lane, band.ends.0), self.place(band.lane, band.ends.1));
        let own = Area::around(from.toward(to, 0.5), (to.x - from.x).max(0.0), self.pitch - 2.0);
        let fits = text_width(&band.label, TEXT) <= own.width() && self.pitch >= 26.0;
        let words =
            label(own.middle().plus(0.0, -15.0), own.width(), if fits { &band.label } else { "" });
        html! { <g data-tone={tone_name(band.tone)}>{ rounded("lanes-band", own.sides(), 4.0) }{ words }</g> }
    }
}

pub fn draw(lanes: &Lanes, area: Area, pen: &Pen<'_>) -> Html {
    let arranged = &*pen.picture.key.arranged;
    // Lanes that begin at their nodes need no names.
    let is_across = arranged.staging.board == Board::Across;
    let names = lanes.names.iter().filter(|_| !is_across).map(|name| text_width(name, TEXT) + 10.0);
    let names = names.fold(0.0, f32::max);
    let pitch = area.height() / lanes.names.len().max(1) as f32;
    let y = |lane: u16| match is_across {
        true => arranged.place(NodeId(lane)).y,
        false => area.top + (f32::from(lane) + 0.5) * pitch,
    };
    let right = area.right - if lanes.grips.is_empty() { 4.0 } else { GRIPS };
    let field = Field {
        area: Area { left: area.left + names, right, ..area },
        ys: (0..).take(lanes.names.len()).map(y).collect(),
        pitch,
    };
    let lanes = &*spread(lanes, field.area.width());
    let pointed = lanes.pins.iter().find(|pin| Some(pin.piece.id) == pen.pinned);
    let focus = pointed.or(lanes.pins.last()).filter(|_| lanes.is_causal);
    let cones = focus.into_iter().flat_map(|pin| shades(lanes, pin));
    let bands = lanes.bands.iter().cloned().chain(cones).map(|band| field.band(&band));
    let lines = lanes.names.iter().enumerate().map(|(lane, name)| {
        let (start, end) = (field.place(lane, 0.0), field.place(lane, 1.0));
        let arrow = polyline([start, end]) + "m-6-4l6 4l-6 4";
        let name =
            label_from(Point::new(area.left, start.y), names, if is_across { "" } else { name });
        html! { <>{ path("lanes-line", arrow) }{ name }</> }
    });
    let is_focus = |pin: &Pin| focus.is_some_and(|focus| focus.piece.id == pin.piece.id);
    let pieces =
        lanes.pins.iter().map(|pin| pin.piece.clone().filled_if(!is_focus(pin), Fill::Lit));
    let pieces: Vec<_> = pieces.collect();
    let placed = pieces.iter().zip(lanes.pins.iter().map(|pin| field.body(pin)));
    let pins = piece::all(placed, if lanes.is_causal { Form::Box } else { Form::Round });
    let parts = [layer("bands", bands), lines.collect(), ties(lanes, &field), pins];
    html! { <>{ described("time-lanes", in_words(lanes), parts) }{ controls(lanes, &field, pen) }</> }
}

/// Stamps must not cover each other. On lanes that are too short for all, the earliest are left out.
fn spread(lanes: &Lanes, width: f32) -> Cow<'_, Lanes> {
    if !lanes.is_causal {
        return Cow::Borrowed(lanes);
    }
    let places = || lanes.pins.iter().map(|pin| pin.at);
    let gaps = places().flat_map(|a| places().map(move |b| b - a)).filter(|gap| *gap > 1e-6);
    let widest = lanes.pins.iter().map(|pin| piece::width(&pin.piece) + 4.0).fold(0.0, f32::max);
    let pitch = f64::from(widest / width.max(1.0));
    let scale = (pitch / gaps.fold(1.0, f64::min)).max(1.0);
    let shift = (places().fold(0.0, f64::max) * scale + pitch / 2.0 - 1.0).max(0.0);
    let moved = lanes.pins.iter().map(|pin| pin.clone().at(pin.at * scale - shift));
    Cow::Owned(lanes.clone().pins(Vec::from_iter(moved.filter(|pin| pin.at > pitch / 3.0))))
}

fn shades(lanes: &Lanes, pin: &Pin) -> Vec<Band> {
    let shade = |is_past: bool| {
        let edges = cones::edges(lanes, pin, is_past).into_iter().enumerate();
        edges.filter_map(move |(lane, edge)| {
            // On other lanes, the shade takes in the whole pin at its edge.
            let over = if lane == pin.lane { 0.0 } else { HALF_PIN };
            let (ends, tone) = if is_past {
                ((0.0, edge? + over), Tone::Leader)
            } else {
                ((edge? - over, 1.0), Tone::Good)
            };
            Some(Band::default().lane(lane).ends(ends).tone(tone))
        })
    };
    shade(true).chain(shade(false)).collect()
}

fn ties(lanes: &Lanes, field: &Field) -> Html {
    let body =
        |id: u64| lanes.pins.iter().find(|pin| pin.piece.id == id).map(|pin| field.body(pin));
    let ties = lanes.ties.iter().filter_map(|(from, to, tone)| {
        let (from, to) = (body(*from)?, body(*to)?);
        let (start, end) = between((from.middle(), to.middle()), &from, &to);
        let way = start.direction(end);
        let barb = |side: f32| end.plus(-8.0 * way.x - side * way.y, -8.0 * way.y + side * way.x);
        let head = if lanes.is_causal { polyline([barb(4.0), end, barb(-4.0)]) } else { String::new() };
        Some(html! { <g data-tone={tone_name(*tone)}>{ path("tie", polyline([start, end]) + &head) }</g> })
    });
    layer("ties", ties)
}

/// The grips of the lanes, and above them the pins that can be pointed at.
fn controls(lanes: &Lanes, field: &Field, pen: &Pen<'_>) -> Html {
    let end = |lane: f64| field.place(lane as usize, 1.0).plus(GRIPS / 2.0 + 2.0, 0.0);
    let grips = lanes.grips.iter().enumerate().map(|(lane, grip)| {
        let at = end(lane as f64);
        let reach =
            Area { left: field.area.left, ..Area::around(at, GRIPS, field.pitch.min(44.0)) };
        handle::grip(grip, (at, reach), &end, pen)
    });
    let tell = pen.tell.clone().filter(|_| lanes.is_causal);
    let pins = lanes.pins.iter().filter_map(|pin| {
        let (id, tell) = (pin.piece.id, tell.as_ref()?);
        let onpointerenter = tell.reform(move |_: PointerEvent| StageEvent::Pin(Some(id)));
        // A finger leaves as soon as it is lifted, and its pin stays chosen.
        let onpointerleave = tell.filter_reform(|event: PointerEvent| (event.pointer_type() != "touch").then_some(StageEvent::Pin(None)));
        let onpointerleave = move |event| _ = onpointerleave.emit(event);
        Some(html! { <g key={id} {onpointerenter} {onpointerleave}>{ rounded("reach", field.body(pin).sides(), 0.0) }</g> })
    });
    html! { <>{ layer("grips", grips) }{ layer("pin-reaches", pins) }</> }
}

fn in_words(lanes: &Lanes) -> String {
    let words = lanes.names.iter().enumerate().map(|(lane, name)| {
        let mut own: Vec<&Pin> = lanes.pins.iter().filter(|pin| pin.lane == lane).collect();
        sort_by(&mut own, |a, b| a.at.total_cmp(&b.at));
        let pieces: Vec<_> = own.into_iter().map(|pin| pin.piece.clone()).collect();
        format!("{name}: {} in all. {} ", pieces.len(), piece::in_words(&pieces))
    });
    words.collect()
}
