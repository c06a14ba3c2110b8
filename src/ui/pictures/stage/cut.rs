//! A partition on the stage: a fault line between the groups.

use crate::ui::widgets::svg::path;
use presenter::stage::arrangement::Arrangement;
use presenter::stage::geometry::jag;
use yew::prelude::*;

/// The fault line of a partition.
pub fn view(arranged: &Arrangement) -> Html {
    let cracks = arranged.cracks();
    if cracks.is_empty() {
        return Html::default();
    }
    let amplitude = if arranged.has_lanes() { 4.0 } else { 9.0 };
    let line: String = cracks.iter().map(|(a, b)| jag(*a, *b, amplitude, 26.0)).collect();
    let line = AttrValue::from(line);
    html! {
        <g class="cut" aria-hidden="true">
            { path("cut-gap", line.clone()) }
            { path("cut-line", line) }
        </g>
    }
}
