//! A caller on the stage: a person beside the node that was asked, and a bubble with the question
//! and its answer.

use super::figure::figure;
use crate::sim::Figure;
use crate::ui::widgets::svg::{path, rounded, sized_text};
use presenter::stage::geometry::polyline;
use presenter::stage::picture::CallPicture;
use yew::prelude::*;

/// A caller.
pub fn call_mark(call: &CallPicture) -> Html {
    let (middle, [question, answer]) = (call.bubble.middle(), call.lines.clone());
    let ((root, foot), way) = (call.stem, call.stem.0.direction(call.stem.1));
    let side = |by: f32| root.plus(-way.y * by, way.x * by);
    let tail = [side(-6.0), foot.toward(root, 0.2), side(6.0)];
    let parts = [
        rounded("call-bubble", call.bubble.sides(), 10.0),
        path("call-bubble", polyline(tail)),
        sized_text("call-question", [middle.x, middle.y - call.text * 0.25, call.text], question),
        sized_text("call-answer", [middle.x, middle.y + call.text * 0.95, call.text], answer),
    ];
    let person = call.person.map(|at| figure(Figure::Person, at, call.bubble.height() * 0.75));
    html! {
        <g key={call.number} class="call" data-state={call.state} role="img" aria-label={call.words.clone()}>
            { for parts.into_iter().chain(person) }
        </g>
    }
}
