//! Bins: a column of pieces on each node, with the node and its button at the foot.

use super::piece::{self, Form};
use super::{LINE, Pen, TEXT, described, handle, label, label_from, traffic};
use crate::lessons::story::Part;
use crate::lessons::typeset::text_width;
use crate::sim::scene::{Bin, Bins, Fill};
use crate::ui::pictures::stage::figure;
use crate::ui::widgets::svg::{layer, moved, path, rounded};
use presenter::action::ClickTarget;
use presenter::stage::geometry::{Area, Point, translate};
use presenter::stage::knobs::bin_button;
use presenter::tone::tone_name;
use yew::prelude::*;

/// The heights of the heading, of a node, and of its button.
pub const HEAD: f32 = 26.0;
const NODE: f32 = 26.0;
const BUTTON: f32 = 24.0;
/// The least distance of two bins, at which a finger can still press their buttons.
const PITCH_MIN: f32 = 28.0;
/// The same if their buttons are to have words.
pub const PITCH_WORDED: f32 = 37.0;
/// The least height of a heap of pieces.
const HEAP_MIN: f32 = 34.0;

/// The least width and height in which bins can be read and used.
pub fn least_size(bins: &Bins) -> (f32, f32) {
    (PITCH_MIN * bins.bins.len() as f32, HEAD + LINE + HEAP_MIN + NODE + BUTTON + 12.0)
}

pub fn draw(bins: &Bins, area: Area, pen: &Pen<'_>) -> Html {
    let names = pen.picture.key.arranged.names;
    let pitch = (area.width() / bins.bins.len().max(1) as f32).min(124.0);
    let left = area.middle().x - pitch * bins.bins.len() as f32 / 2.0;
    let run = &pen.picture.key.run;
    let has_buttons = run.trimming.is_none();
    let foot = if has_buttons { BUTTON + NODE } else { NODE };
    let width = pitch - (pitch * 0.12).max(2.0);
    let floor = area.bottom - foot - 8.0;
    let is_narrow = area.width() < 260.0 && !bins.label.is_empty();
    let top = area.top + if is_narrow { HEAD + LINE + 2.0 } else { HEAD + 4.0 };
    let height = floor - top - LINE;
    let most = bins.bins.iter().map(|bin| bin.pieces.len()).fold(bins.most.max(1), usize::max);
    let side = |across: usize| {
        ((width - 4.0) / across as f32).min(height / most.div_ceil(across) as f32).min(24.0)
    };
    let across = (1..=most).rev().max_by(|a, b| side(*a).total_cmp(&side(*b))).unwrap_or(1);
    let side = side(across);
    let x = |column: usize| left + (column as f32 + 0.5) * pitch;
    let placed = bins.bins.iter().enumerate().flat_map(|(column, bin)| {
        bin.pieces.iter().enumerate().map(move |(at, piece)| {
            let off = (at % across) as f32 - (across - 1) as f32 / 2.0;
            let place = Point::new(
                x(column) + off * side,
                floor - 2.0 - ((at / across) as f32 + 0.5) * side,
            );
            (piece, Area::around(place, side * 0.88, side * 0.88))
        })
    });
    let body = |column| Area::around(Point::new(x(column), floor + 3.0 + NODE / 2.0), width, NODE);
    let mut bodies =
        Vec::from_iter(bins.bins.iter().enumerate().map(|(column, bin)| (bin.node, body(column))));
    let columns = bins.bins.iter().enumerate().map(|(column, bin)| {
        let body = body(column);
        let title = names.title(bin.node);
        let name = if text_width(&title, TEXT) + 6.0 <= width { title } else { names.short(bin.node) };
        let held = bin.pieces.iter().filter(|piece| matches!(piece.fill, Fill::Solid | Fill::Outline | Fill::Lit)).count();
        let heap = bin.pieces.len().div_ceil(across) as f32 * side;
        let button = Area::around(Point::new(x(column), area.bottom - BUTTON / 2.0), width.min(54.0), BUTTON);
        html! {
            <g class="bin" data-spare={bin.is_spare.then_some("")}>
                { rounded("bin-ground", Area { top, bottom: floor, ..body }.sides(), 5.0) }
                { label(Point::new(x(column), floor - heap - LINE / 2.0 - 2.0), pitch, &held.to_string()) }
                { handle::node(bin.node, body, Some(tone_name(bin.tone)), label(body.middle(), pitch, &name), pen) }
                if let Some(press) = bin.press.as_ref().filter(|_| has_buttons) { { handle::button(press, button, button_face(bin, button), bin.is_spare, pen) } }
                if pen.click_target == Some(ClickTarget::Bin(bin.node)) { { figure::target_marker(button, BUTTON / 2.0) } }
            </g>
        }
    });
    let manager = bins.manager.filter(|_| run.draws(Part::Roles));
    let manager = manager.map(|node| (node, names.title(node)));
    let taken = manager.as_ref().map_or(0.0, |(_, name)| text_width(name, TEXT) + 18.0);
    let manager = manager.map(|(node, name)| {
        let body = Area {
            left: area.right - taken,
            top: area.top,
            right: area.right,
            bottom: area.top + HEAD - 2.0,
        };
        bodies.push((node, body));
        handle::node(node, body, None, label(body.middle(), taken, &name), pen)
    });
    let (y, room) = if is_narrow {
        (top - LINE / 2.0 - 1.0, area.width())
    } else {
        (area.top + HEAD / 2.0, area.width() - taken - 6.0)
    };
    let heading = label_from(Point::new(area.left, y), room, &bins.label);
    let pieces = described(
        "binned",
        bins.label.clone(),
        [heading, piece::framed(area, placed, Form::Round)],
    );
    layer(
        "bins",
        [columns.collect(), pieces, manager.unwrap_or_default(), traffic::view(&bodies, pen)],
    )
}

/// What a bin's button does, or a plus or a minus if the word has no room.
fn button_face(bin: &Bin, button: Area) -> Html {
    if text_width(bin_button(bin), TEXT) + 1.0 <= button.width() {
        return label(button.middle(), button.width(), bin_button(bin));
    }
    let sign = if bin.is_spare { "M-5 0H5M0-5V5" } else { "M-5 0H5" };
    moved(translate(button.middle()), [path("press-sign", sign)])
}
