//! A picture as a stack of layers, from the regions at the bottom to the callers on top.

use super::drawing::{self, Pen, region, table};
use super::message::{self, MessageMarkProps};
use super::node::{self, NodeMarkProps};
use super::{call, cut, link, motion, tag, trail};
use crate::ui::pictures::customers;
use crate::ui::widgets::part::keyed;
use crate::ui::widgets::svg::{layer, rounded};
use presenter::action::Selected;
use presenter::stage::picture::{Picture, Spot};
use std::rc::Rc;
use yew::prelude::*;

/// How far the mark of a caption's subject reaches beyond its card, in CSS pixels.
const SUBJECT_MARGIN: f32 = 8.0;

/// Without a browser, [`motion`] writes nothing into the elements.
const IS_STILL: bool = cfg!(not(target_arch = "wasm32"));

/// The layers whose elements move between two renders.
#[derive(Default)]
pub struct Moving {
    pub(super) swarm: NodeRef,
    pub(super) messages: NodeRef,
    pub(super) nodes: NodeRef,
}

/// The pen's picture, with its messages at these spots.
pub fn view(pen: &Pen<'_>, spots: &[Spot], moving: &Moving) -> Html {
    let arranged = &*pen.picture.key.arranged;
    // A crash may leave nothing to draw, and then the nodes show why.
    let shows_network = !arranged.has_whole_board() || pen.scene.drawings.is_empty();
    html! {
        <>
            { drawing::headline::view(pen) }
            if shows_network { { ground(pen) } }
            { for arranged.board.map(|board| drawing::on_board(pen, board)) }
            { for drawing::on_strip(pen) }
            if shows_network { { network(pen, spots, moving) } }
        </>
    }
}

fn ground(pen: &Pen<'_>) -> Html {
    let arranged = &*pen.picture.key.arranged;
    let has_boxes = !arranged.boxes.is_empty();
    html! {
        <>
            { for table::ground(arranged, pen.scene) }
            { region::view(&pen.scene.regions, arranged) }
            if !has_boxes { { subjects(pen.picture) } }
            { link::view(&pen.picture.links, arranged.names) }
            // Wires pass behind the boxes, and so behind their words.
            if has_boxes {
                { customers::boxes(&pen.picture.key.run, &pen.picture.key.arranged) }
                { subjects(pen.picture) }
            }
            { drawing::on_floor(pen) }
            { cut::view(arranged, pen.scene) }
            { drawing::on_links(pen) }
        </>
    }
}

fn network(pen: &Pen<'_>, spots: &[Spot], moving: &Moving) -> Html {
    let picture = pen.picture;
    let has_rows = picture.key.arranged.has_rows();
    let marks = picture.messages.iter().map(|message| &*message.mark);
    let trails = marks.filter(|mark| picture.key.singles_out(Selected::Message(mark.id)));
    let nodes = picture.nodes.iter().map(|node| {
        keyed(
            node.id.0,
            NodeMarkProps { node: Rc::clone(node), is_target: pen.aims_at(node.id) },
            node::node_mark,
        )
    });

    html! {
        <>
            // Messages pass over the rows of a table.
            if has_rows { { rows(pen) } }
            { layer("layer-trails", trails.map(trail::view)) }
            { layer("layer-losses", picture.losses.iter().map(message::loss_mark)) }
            { tag::view(&picture.lost) }
            { faded(picture) }
            <g class="layer-swarm" ref={moving.swarm.clone()}>
                { for picture.swarm.iter().map(|tone| html! { <path data-tone={*tone} d={IS_STILL.then(|| motion::swarm(picture, spots, tone))}/> }) }
            </g>
            <g class="layer-messages" ref={moving.messages.clone()}>{ for messages(pen, spots) }</g>
            <g class="layer-nodes" ref={moving.nodes.clone()}>{ for nodes }</g>
            if !has_rows { { drawing::at_nodes(pen) } }
            { tag::view(picture.tags(pen.scene).iter().chain(&picture.pile).chain(&picture.setting)) }
            { layer("layer-calls", picture.calls.iter().map(call::call_mark)) }
        </>
    }
}

/// The rows of a table, and the wires in its columns. Between narrow rows, those pass behind the notes.
fn rows(pen: &Pen<'_>) -> Html {
    let wires = pen.picture.in_columns().map(trail::in_column);
    let mut parts = [drawing::at_nodes(pen), layer("layer-wires", wires)];
    if pen.picture.key.arranged.has_narrow_rows() {
        parts.reverse();
    }
    Html::from_iter(parts)
}

/// A mark behind each node that the caption speaks of.
fn subjects(picture: &Picture) -> Html {
    let marks = picture.key.run.subjects.nodes.iter().map(|node| {
        let around = picture.key.arranged.body(*node).grown(SUBJECT_MARGIN, SUBJECT_MARGIN);
        html! { <g key={node.0}>{ rounded("subject", around.sides(), 2.0 * SUBJECT_MARGIN) }</g> }
    });
    layer("layer-subjects", marks)
}

/// The last marks of losses, which the style sheet lets fade.
fn faded(picture: &Picture) -> Html {
    let Some((losses, count)) = picture.faded.as_deref() else { return Html::default() };
    html! {
        <g class="faded" aria-hidden="true">
            { layer("faded-losses", losses.iter().map(message::loss_mark)) }
            { tag::view(count) }
        </g>
    }
}

/// The messages that have an element of their own.
pub(super) fn messages(pen: &Pen<'_>, spots: &[Spot]) -> impl Iterator<Item = Html> {
    let Picture { key, messages, arrivals, bursts, is_manual, .. } = pen.picture;
    let is_animated = !key.arranged.has_whole_board();
    let all = messages.iter().zip(spots).enumerate();

    all.filter(|(_, (message, _))| message.has_element).map(move |(at, (message, spot))| {
        let id = message.mark.id;
        let thing = Some(Selected::Message(id));
        let props = MessageMarkProps {
            mark: Rc::clone(&message.mark),
            place: message::Place { spot: *spot, is_animated },
            going: message.motion.going,
            is_cut_off: message.motion.is_cut_off(),
            is_manual: *is_manual,
            is_routine: spot.is_dot && key.run.is_routine(id),
            is_in_burst: spot.count == 0 && bursts.iter().any(|burst| burst.members.contains(&at)),
            cargo: pen.picture.cargo(id),
            selected: key.selected == thing || key.pointed == thing,
            targeted: key.targeted == thing,
            dimmed: key.highlight.dims_between(id.from, id.to),
            tab_stop: arrivals.first() == Some(&at),
        };
        keyed(message::key(&message.mark), props, message::message_mark)
    })
}
