//! What a crowd shows of its algorithm's scene: the headline, and a strip that is a plot.

use crate::sim::scene::{Drawing, Plot};
use crate::ui::pictures::stage::drawing::plot;
use crate::ui::widgets::part::part;
use crate::ui::widgets::svg::{layer, view_box};
use presenter::run::Run;
use presenter::stage::geometry::Area;
use yew::prelude::*;

/// The plot's class and size beside the crowd, and below it. The style sheet shows one of them.
const PLOTS: [(&str, f32, f32); 2] = [("crowd-beside", 190.0, 200.0), ("crowd-below", 300.0, 84.0)];

/// The headline and the plot. A hidden headline keeps its line.
pub(super) fn view(run: &Run) -> (Html, Html) {
    let timeline = run.timeline();
    let world = timeline.clock().world();
    if !run.staging().has_headline {
        return Default::default();
    }

    let scene = world.algorithm().scene(world, &timeline.record().trace, timeline.now_us());
    let scene = match &run.trimming {
        Some(trimming) => trimming.scene(scene, world),
        None => scene,
    };
    let headline = scene.headline.filter(|_| !run.hides_headline);
    let is_harm = headline.as_ref().is_some_and(|headline| headline.is_harm);
    let class = if is_harm { "headline headline-harm" } else { "headline" };
    let plots = match scene.strip {
        Some((heading, Drawing::Plot(curve))) => part(curve.title(heading), in_both_sizes),
        _ => Html::default(),
    };
    (html! { <p {class}>{ headline.map(|headline| headline.says) }</p> }, plots)
}

fn in_both_sizes(curve: &Plot) -> Html {
    let sized = PLOTS.map(|(class, right, bottom)| {
        let area = Area { left: 0.0, top: 0.0, right, bottom };
        html! { <svg {class} viewBox={view_box(right, bottom)}>{ layer("drawings", [plot::draw(curve, area)]) }</svg> }
    });
    sized.into_iter().collect()
}
