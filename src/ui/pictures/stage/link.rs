//! The links between nodes: lines with what is unusual about them.

use super::{figure, thing};
use crate::sim::Names;
use crate::ui::widgets::svg::{layer, path};
use presenter::action::Selected;
use presenter::stage::card::text_width;
use presenter::stage::geometry::{Area, Point, curve, jag};
use presenter::stage::picture::LinkPicture;
use yew::prelude::*;

/// Room for a note, in CSS pixels.
const NOTE: (f32, f32) = (52.0, 14.0);
/// How often the same note is shown. The style of the line says it for further links.
const REPEATS_MAX: usize = 2;

/// All links.
pub fn view(links: &[LinkPicture], names: Names) -> Html {
    let mut notes = Vec::new();
    let marks = links
        .iter()
        .enumerate()
        .map(|(index, link)| mark(link, place_note(link, &mut notes), names, index == 0));
    layer("layer-links", marks)
}

/// Finds a place along a link where its note covers none of those already `placed`.
fn place_note<'a>(link: &'a LinkPicture, placed: &mut Vec<(&'a str, Area)>) -> Option<Point> {
    let note = &*link.note;
    if note.is_empty() || placed.iter().filter(|(other, _)| *other == note).count() >= REPEATS_MAX {
        return None;
    }
    let area = |at| Area::around(at, NOTE.0, NOTE.1);
    let spots = [0.5, 0.3, 0.7].map(|along| link.at(along));
    // The arcs of rows come close to the stage's left edge.
    let spots = spots.map(|at| Point::new(at.x.max(text_width(note, 12.0) / 2.0 + 2.0), at.y));
    let at =
        spots.into_iter().find(|at| placed.iter().all(|(_, other)| !other.meets(&area(*at))))?;
    placed.push((note, area(at)));
    Some(at)
}

fn mark(link: &LinkPicture, note_at: Option<Point>, names: Names, tab_stop: bool) -> Html {
    let (start, end) = link.line;
    let line = AttrValue::from(curve(link.line, link.bow));
    let name = AttrValue::from(thing::name(Selected::Link(link.a, link.b)));
    let state = match link.state {
        "cut" => "cut",
        _ => &*link.note,
    };
    let label = format!(
        "Link between {} and {}{}{state}",
        names.short(link.a),
        names.short(link.b),
        if state.is_empty() { "" } else { ", " }
    );
    html! {
        <g key={name.as_str()} class="link" data-id={name.clone()} data-state={link.state} data-selected={link.selected.then_some("")} data-tone={link.carries} data-dimmed={link.dimmed.then_some("")}
            tabindex={if tab_stop { "0" } else { "-1" }} role="button" aria-haspopup="dialog" aria-label={label}>
            { path("link-hit", line.clone()) }
            { path("link-line", line) }
            if link.cracked {
                { path("link-crack", crack(link.at(0.5), start.direction(end))) }
            }
            if link.cued {
                { figure::cue(Area::around(link.at(0.5), 16.0, 16.0), 8.0) }
            }
            if let Some(at) = note_at {
                <text class="link-note" text-anchor="middle" x={(at.x as i32).to_string()} y={(at.y as i32 - 8).to_string()}>{ link.note.clone() }</text>
            }
        </g>
    }
}

/// A short crack across a line that runs this way.
fn crack(middle: Point, way: Point) -> String {
    jag(
        middle.plus(-way.y * 13.0, way.x * 13.0),
        middle.plus(way.y * 13.0, -way.x * 13.0),
        5.0,
        7.0,
    )
}
