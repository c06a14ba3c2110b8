//! The messages on their way to each row of ballots. They queue beside their node, and those that are
//! late or have no room share a pile. A press delivers one, if the scene has a knob for that.

use super::piece::{self, Form};
use super::{GAP, Pen};
use crate::sim::scene::{Fill, Knob, Letter, Piece, Voter};
use crate::sim::sorted::sort_by_key;
use crate::sim::{Choice, MessageId, Tone};
use crate::ui::pictures::stage::{StageEvent, figure, thing};
use crate::ui::widgets::naming;
use crate::ui::widgets::svg::{layer, path, rounded};
use presenter::action::{ClickTarget, PointerTool, Selected};
use presenter::stage::geometry::{Area, Point, jag, polyline, translate};
use presenter::stage::knobs::is_offered;
use presenter::stage::picture::spoken;
use yew::prelude::*;

/// The room between a node and its first letter, for an arrow.
const ARROW: f32 = 16.0;
/// The greatest distance of two letters, and the least.
const PITCH: (f32, f32) = (48.0, 42.0);
/// The least height of a line of letters, at which they still name their senders.
const LINE_MIN: f32 = 29.0;

/// A letter at its place.
struct Placed {
    id: MessageId,
    body: Area,
    /// `None` for one that lies under another.
    piece: Option<Piece>,
}

/// The letters between the cards of these voters and the `right` edge of the picture.
pub fn view(rows: &[(&Voter, Area)], right: f32, pen: &Pen<'_>) -> Html {
    let mut parts = Vec::new();
    let mut placed = Vec::new();
    for (voter, card) in rows {
        let lane = Area { left: card.right + ARROW, right, ..*card };
        let mut places = places(lane);
        parts.push(arrow(voter, *card, pen));

        let mut losses = pen.picture.losses.iter();
        let loss = losses.find(|loss| loss.mark.id.to == voter.node).filter(|_| places.len() > 1);
        if let Some((loss, body)) = loss.and_then(|loss| Some((loss, places.pop()?))) {
            let from = pen.picture.key.arranged.names.short(loss.mark.id.from);
            let piece = Piece::new(0_u8, "lost", Tone::Bad).under(format!("from {from}"));
            let cross = piece::all([(&piece, body)], Form::Box);
            parts.push(
                html! { <g class="loss" role="img" aria-label={spoken::loss(loss)}>{ cross }</g> },
            );
        }
        placed.extend(queue(&voter.letters, &places, pen));
    }

    // An element that changes its place among its neighbors jumps.
    sort_by_key(&mut placed, |letter| letter.id);
    let first = placed.iter().filter(|letter| letter.piece.is_some()).map(|letter| letter.id);
    let tab_stop = first.min_by_key(|id| (!is_targeted(*id, pen), id.to));
    let letters = placed.iter().map(|letter| one(letter, tab_stop == Some(letter.id), pen));
    html! { <>{ layer("lanes-in", parts) }{ layer("letters", letters) }</> }
}

/// The places in a lane, the nearest first. A short lane has two lines of them, if it is high enough.
fn places(lane: Area) -> Vec<Area> {
    let columns = (lane.width() / PITCH.1).max(1.0) as u8;
    let lines = if columns < 3 && lane.height() >= 2.0 * LINE_MIN { 2_u8 } else { 1 };
    let width = (lane.width() / f32::from(columns)).min(PITCH.0);
    let height = (lane.height() / f32::from(lines)).min(PITCH.0);

    let place = |at: u8| {
        let x = lane.left + (f32::from(at / lines) + 0.5) * width;
        let y = lane.middle().y + (f32::from(at % lines) - f32::from(lines - 1) / 2.0) * height;
        Area::around(Point::new(x, y), width - GAP, height - GAP / 2.0)
    };
    (0..lines * columns).map(place).collect()
}

/// How many of the first letters get a place of their own.
fn unpiled(letters: &[Letter], places: usize, pen: &Pen<'_>) -> usize {
    let timely = letters.iter().take_while(|letter| !letter.is_late).count();
    if timely < places {
        return timely;
    }

    // A choice between votes that count now matters more than the sight of the pile.
    let (first, rest) = letters.split_at(places);
    let is_choice = first.iter().all(|letter| letter.piece.fill == Fill::Solid)
        && rest.iter().all(|letter| letter.is_late || letter.piece.fill != Fill::Solid)
        && !rest.iter().any(|letter| is_targeted(letter.id, pen));
    if rest.is_empty() || is_choice { places } else { places - 1 }
}

/// The letters of one node at its places, of which there is at least one.
fn queue(letters: &[Letter], places: &[Area], pen: &Pen<'_>) -> Vec<Placed> {
    let (single, piled) = letters.split_at(unpiled(letters, places.len(), pen));
    let mut placed = Vec::from_iter(single.iter().zip(places).map(|(letter, body)| Placed {
        id: letter.id,
        body: *body,
        piece: Some(letter.piece.clone()),
    }));

    let word = if piled.iter().all(|letter| letter.is_late) { "late" } else { "more" };
    // A large digit is always a value, so the count goes below the word.
    let count = format!("{} {}", piled.len(), if piled.len() == 1 { "vote" } else { "votes" });
    let pile = Piece::new(0_u8, word, Tone::Neutral).under(count);
    let body = places[single.len().min(places.len() - 1)];
    let top = piled.iter().min_by_key(|letter| !is_targeted(letter.id, pen));
    let top = top.filter(|_| single.len() < places.len()).map(|letter| letter.id);
    placed.extend(piled.iter().map(|letter| {
        let is_shown = !letter.is_late && is_targeted(letter.id, pen);
        let piece = if is_shown { letter.piece.clone() } else { pile.clone().fill(Fill::Empty) };
        Placed { id: letter.id, body, piece: (top == Some(letter.id)).then_some(piece) }
    }));
    placed
}

/// The way into a node: an arrow, or a crack if every letter waits for a repair.
fn arrow(voter: &Voter, card: Area, pen: &Pen<'_>) -> Html {
    if voter.letters.is_empty() {
        return Html::default();
    }

    let tip = Point::new(card.right + GAP, card.middle().y);
    if voter.letters.iter().all(|letter| awaits_repair(letter.id, pen)) {
        let end = |y| Point::new(card.right + ARROW * 0.6, y);
        return path("cut-line", jag(end(card.top), end(card.bottom), 3.0, 9.0));
    }
    path("lane-arrow", polyline([tip.plus(9.0, -8.0), tip, tip.plus(9.0, 8.0)]))
}

fn awaits_repair(id: MessageId, pen: &Pen<'_>) -> bool {
    let timeline = pen.picture.key.run.timeline();
    let world = timeline.clock().world();
    world.flight(id).is_some_and(|flight| world.awaits_repair(flight))
}

/// The place among the scene's knobs of the one that delivers a message.
fn delivery(id: MessageId, pen: &Pen<'_>) -> Option<usize> {
    let delivers = |knob: &Knob| matches!(knob, Knob::Deed(_, Choice::Deliver(to)) if *to == id);
    pen.scene.knobs.iter().position(delivers)
}

fn is_targeted(id: MessageId, pen: &Pen<'_>) -> bool {
    match pen.click_target {
        Some(ClickTarget::Knob(place)) => delivery(id, pen) == Some(place),
        target => target == Some(ClickTarget::At(Selected::Message(id))),
    }
}

fn one(letter: &Placed, is_tab_stop: bool, pen: &Pen<'_>) -> Html {
    let Placed { id, body, piece } = letter;
    let knob = delivery(*id, pen).and_then(|place| pen.scene.knobs.get(place));
    let knob = knob
        .filter(|knob| pen.tool == PointerTool::Point && is_offered(knob, &pen.picture.key.run));
    let deliver = knob.cloned().zip(pen.tell.as_ref()).map(|(knob, tell)| {
        tell.reform(move |event: Event| {
            // Keep the stage from opening the message's menu too.
            event.stop_propagation();
            StageEvent::Press(knob.clone(), false)
        })
    });
    let onclick = deliver.as_ref().map(|to| to.reform(|event: MouseEvent| event.into()));
    let onkeydown = deliver.map(|to| {
        move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                to.emit(event.into());
            }
        }
    });

    let name = pen.tell.is_some().then(|| thing::name(Selected::Message(*id)));
    let verb = if knob.is_some() { "Deliver: " } else { "" };
    let words = pen.picture.message(*id).map(|message| format!("{verb}{}", message.mark.words));
    let shape = Area::around(Point::default(), body.width(), body.height());
    let face = piece::all(piece.iter().map(|piece| (piece, shape)), Form::Box);
    let shown =
        String::from_iter(piece.iter().map(|piece| format!("{} {}", piece.text, piece.under)));
    let words = words.map(|words| naming::with_shown(&words, &shown));
    html! {
        <g key={thing::name(Selected::Message(*id))} class="msg letter" transform={translate(body.middle())} data-id={name.clone()}
            data-buried={piece.is_none().then_some("")} data-stuck={awaits_repair(*id, pen).then_some("")}
            tabindex={name.as_ref().map(|_| if is_tab_stop { "0" } else { "-1" })} role={name.as_ref().map(|_| "button")}
            aria-label={name.as_ref().and(words)} {onclick} {onkeydown}>
            { rounded("msg-halo", shape.grown(2.0, 2.0).sides(), 7.0) }
            { face }
            if is_targeted(*id, pen) { { figure::target_marker(shape.grown(-3.0, -3.0), 2.0) } }
        </g>
    }
}
