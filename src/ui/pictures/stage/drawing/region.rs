//! Regions: a colored ground around the nodes that belong together. A node in two of them has two rims.

use crate::sim::scene::Region;
use crate::ui::widgets::svg::{layer, path, rounded};
use presenter::stage::arrangement::Arrangement;
use presenter::stage::geometry::polyline;
use presenter::tone::tone_name;
use yew::prelude::*;

/// The width of a rim.
const RIM: f32 = 7.0;

/// All regions. The first lies outermost.
pub fn view(regions: &[Region], arranged: &Arrangement) -> Html {
    let drawn = regions.iter().enumerate().map(|(at, region)| {
        let rim = RIM * (regions.len() - at) as f32;
        let bodies = region.nodes.iter().map(|node| arranged.body(*node).grown(rim, rim));
        let grounds = bodies.map(|body| rounded("region-ground", body.sides(), 9.0 + rim));
        let way = polyline(region.nodes.iter().map(|node| arranged.place(*node)));
        html! { <g class="region" data-tone={tone_name(region.tone)}>{ path("region-way", way) }{ for grounds }</g> }
    });
    layer("drawings", drawn)
}
