//! What can be clicked in a drawing that takes the whole picture: a node, and a button.

use super::Pen;
use crate::sim::NodeId;
use crate::sim::scene::Press;
use crate::ui::action::Selected;
use crate::ui::playground::stage::figure;
use crate::ui::playground::stage::geometry::{Area, Point, translate};
use crate::ui::playground::stage::picture::NodePicture;
use crate::ui::playground::stage::thing;
use crate::ui::svg::{moved, path, rounded};
use yew::prelude::*;

/// A node that is drawn as a box with this face. A click opens its menu, as on the network. `tone`
/// takes the place of its role's.
pub fn node(id: NodeId, body: Area, tone: Option<&'static str>, face: Html, pen: &Pen<'_>) -> Html {
    let Some(node) = pen.picture.nodes.get(id.index()) else { return Html::default() };
    let NodePicture { role, state, selected, cued, words, sign, .. } = &**node;
    let (name, is_live) = (thing::name(Selected::Node(id)), pen.press.is_some());
    let radius = (body.height() / 4.0).min(9.0);
    let corner = translate(Point::new(body.left + 1.0, body.top + 1.0)) + "scale(.7)";
    html! {
        <g class="node" data-id={is_live.then(|| name.clone())} data-for={(!is_live).then(|| name.clone())} data-role={tone.unwrap_or(role)} data-state={*state} data-selected={selected.then_some("")}
            tabindex={is_live.then_some("0")} role={is_live.then_some("button")} aria-haspopup={is_live.then_some("dialog")} aria-label={is_live.then(|| words.clone())}>
            { rounded("node-halo", body.grown(3.0, 3.0).sides(), radius + 3.0) }
            { rounded("node-disc", body.sides(), radius) }
            { face }
            if let Some(sign) = sign.filter(|sign| *sign != figure::Sign::Leader) { { moved(corner, [figure::sign(sign)]) } }
            if *cued { { figure::cue(body, radius) } }
        </g>
    }
}

/// A round button with a plus or a minus on it.
pub fn button(press: &Press, body: Area, is_plus: bool, pen: &Pen<'_>) -> Html {
    let (to, is_live) = (pen.press.clone().unwrap_or_default(), pen.press.is_some());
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
        <g class="press" data-main={is_plus.then_some("")} tabindex={is_live.then_some("0")} role={is_live.then_some("button")} aria-label={is_live.then(|| press.label.clone())} {onclick} {onkeydown}>
            <title>{ press.label.clone() }</title>
            { rounded("press-ground", body.sides(), body.height() / 2.0) }
            { moved(translate(body.middle()), [path("press-sign", if is_plus { "M-5 0H5M0-5V5" } else { "M-5 0H5" })]) }
        </g>
    }
}
