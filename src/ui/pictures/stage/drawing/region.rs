//! Regions: a colored ground around the nodes that belong together. A node in two of them has two rims.

use super::{LINE, TEXT, label};
use crate::sim::scene::Region;
use crate::ui::widgets::svg::{layer, path, rounded};
use presenter::stage::arrangement::Arrangement;
use presenter::stage::card::text_width;
use presenter::stage::geometry::{Area, polyline};
use presenter::tone::tone_name;
use yew::prelude::*;

/// The width of a rim.
const RIM: f32 = 7.0;

/// All regions. The first lies outermost.
pub fn view(regions: &[Region], arranged: &Arrangement) -> Html {
    let mut labels: Vec<Area> = Vec::new();
    let drawn = regions.iter().enumerate().map(|(at, region)| {
        let rim = RIM * (regions.len() - at) as f32;
        let bodies = region.nodes.iter().map(|node| arranged.body(*node).grown(rim, rim));
        let grounds = bodies.map(|body| rounded("region-ground", body.sides(), 9.0 + rim));
        let way = polyline(region.nodes.iter().map(|node| arranged.place(*node)));
        let place = label_place(region, arranged, &labels);
        labels.extend(place);
        let role = (!region.label.is_empty()).then_some("img");
        html! {
            <g class="region" data-tone={tone_name(region.tone)} {role} aria-label={role.map(|_| region.label.clone())}>
                <g class="region-tint">{ path("region-way", way) }{ for grounds }</g>
                if let Some(place) = place { { label(place.middle(), place.width(), &region.label) } }
            </g>
        }
    });
    layer("drawings", drawn.collect::<Vec<_>>())
}

/// A free place between two of its nodes, or else beside one.
fn label_place(region: &Region, arranged: &Arrangement, taken: &[Area]) -> Option<Area> {
    let between = region.nodes.iter().zip(region.nodes.iter().skip(1)).map(|(a, b)| {
        let (start, end) = arranged.line(*a, *b);
        start.toward(end, 0.5).plus(0.0, -LINE / 2.0)
    });
    let reach = arranged.card.height / 2.0 + LINE;
    let beside = region
        .nodes
        .iter()
        .flat_map(|node| [reach, -reach].map(|y| arranged.place(*node).plus(0.0, y)));
    let mut places = between
        .chain(beside)
        .map(|at| Area::around(at, text_width(&region.label, TEXT) + 2.0, LINE));
    places.find(|place| arranged.is_free(place) && !taken.iter().any(|other| other.meets(place)))
}
