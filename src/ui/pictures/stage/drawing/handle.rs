//! What can be used in a drawing: a node, a button, and a grip.

use super::Pen;
use crate::sim::NodeId;
use crate::sim::scene::{Grip, Knob, Press};
use crate::ui::pictures::stage::grips::Held;
use crate::ui::pictures::stage::{StageEvent, figure, thing};
use crate::ui::widgets::naming;
use crate::ui::widgets::svg::{circle, moved, path, rounded};
use presenter::action::Selected;
use presenter::stage::geometry::{Area, Point, jag, translate};
use presenter::stage::groups::is_apart;
use presenter::stage::picture::NodePicture;
use presenter::stage::picture::Sign;
use yew::prelude::*;

/// A node that is drawn as a box with this face. A click opens its menu, as on the network. `tone`
/// takes the place of its role's.
pub fn node(id: NodeId, body: Area, tone: Option<&'static str>, face: Html, pen: &Pen<'_>) -> Html {
    let Some(node) = pen.picture.nodes.get(id.index()) else { return Html::default() };
    let NodePicture { role, state, selected, targeted, words, sign, .. } = &**node;
    let (name, is_live) = (thing::name(Selected::Node(id)), pen.tell.is_some());
    let radius = (body.height() / 4.0).min(9.0);
    let corner = translate(Point::new(body.left + 1.0, body.top + 1.0)) + "scale(.7)";
    let words = is_live.then(|| naming::name(words, std::slice::from_ref(&face)));
    html! {
        <g class="node" data-id={is_live.then(|| name.clone())} data-for={(!is_live).then(|| name.clone())} data-role={tone.unwrap_or(role)} data-state={*state} data-selected={selected.then_some("")} data-dimmed={node.dimmed.then_some("")}
            data-target={pen.aims_at(id).then_some("")}
            tabindex={is_live.then_some("0")} role={is_live.then_some("button")} aria-haspopup={is_live.then_some("dialog")} aria-label={words}>
            { rounded("node-halo", body.grown(3.0, 3.0).sides(), radius + 3.0) }
            { rounded("node-disc", body.sides(), radius) }
            { face }
            if is_apart(id, &pen.picture.groups) { { path("cut-line", crack_around(body)) } }
            if let Some(sign) = sign.filter(|sign| *sign != Sign::Leader) { { moved(corner, [figure::sign(sign)]) } }
            if *targeted { { figure::target_marker(body, radius) } }
        </g>
    }
}

/// A drawing has no links to cut, so a partition shows as a fault line around each node that is cut off.
fn crack_around(body: Area) -> String {
    let Area { left, top, right, bottom } = body.grown(1.0, 1.0);
    let corners = [(left, top), (right, top), (right, bottom), (left, bottom), (left, top)];
    let corners = corners.map(|(x, y)| Point::new(x, y));
    corners.windows(2).map(|side| jag(side[0], side[1], 2.5, 7.0)).collect()
}

/// A round button with this face.
pub fn button(press: &Press, body: Area, face: Html, is_main: bool, pen: &Pen<'_>) -> Html {
    let (to, is_live) = (pen.tell.clone().unwrap_or_default(), pen.tell.is_some());
    let to = to.reform(|press| StageEvent::Press(Knob::Press(press), false));
    let (clicked, typed) = ((press.clone(), to.clone()), (press.clone(), to));
    let onclick = move |_: MouseEvent| clicked.1.emit(clicked.0.clone());
    let onkeydown = move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            // Keep the playground from taking the space bar for Play.
            event.stop_propagation();
            event.prevent_default();
            typed.1.emit(typed.0.clone());
        }
    };
    html! {
        <g class="press" data-main={is_main.then_some("")} tabindex={is_live.then_some("0")} role={is_live.then_some("button")} aria-label={is_live.then(|| press.label.clone())} {onclick} {onkeydown}>
            <title>{ press.label.clone() }</title>
            { rounded("press-ground", body.sides(), body.height() / 2.0) }
            { face }
        </g>
    }
}

/// A grip at a place, which is taken anywhere within its reach. `locate` says where a stop is.
pub fn grip(
    grip: &Grip,
    (at, reach): (Point, Area),
    locate: &dyn Fn(f64) -> Point,
    pen: &Pen<'_>,
) -> Html {
    let tell = pen.tell.as_ref().filter(|_| pen.picture.key.run.trimming.is_none());
    let Some(tell) = tell else { return Html::default() };
    let places = grip.stops.iter().map(|stop| locate(stop.place).plus(pen.origin.x, pen.origin.y));
    let fresh = Held { grip: grip.clone(), places: places.collect(), is_dragged: false };
    let held = pen.held.filter(|held| held.grip.label == grip.label).unwrap_or(&fresh).clone();
    let (position, last) = (held.grip.at, held.grip.stops.len().saturating_sub(1));
    let says = held.grip.stops.get(position).map(|stop| stop.says.clone());
    let onpointerdown = tell.reform(move |event| StageEvent::Grasp(fresh.clone(), event));
    let to = tell.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if let Some(told) = held.after_key(&event.key()) {
            // Keep the playground from taking these keys for its own.
            event.stop_propagation();
            event.prevent_default();
            told.into_iter().for_each(|one| to.emit(one));
        }
    };
    let onblur = tell.reform(|_: FocusEvent| StageEvent::Hold(None));
    html! {
        <g class="grip" tabindex="0" role="slider" aria-label={grip.label.clone()} aria-valuemin="0" aria-valuemax={last.to_string()}
            aria-valuenow={position.to_string()} aria-valuetext={says} aria-description="Arrow keys choose, and Enter does it." {onpointerdown} {onkeydown} {onblur}>
            <title>{ grip.label.clone() }</title>
            { rounded("reach", reach.sides(), 0.0) }
            { moved(translate(at), [circle("grip-knob", "6.5".into())]) }
        </g>
    }
}
