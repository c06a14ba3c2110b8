//! The first picture of a crowd, which has no canvas: a path for each class, and one for each
//! kind of message.

use super::{Crowd, shapes};
use crate::sim::World;
use crate::ui::widgets::svg::path;
use presenter::stage::geometry::Point;
use presenter::tone::tone_name;
use yew::prelude::*;

const STREAKS_MAX: usize = 80;

/// The picture. Places are whole pixels, each relative to the one before in reading order, which
/// compresses to little more than a byte for a node.
pub(super) fn view(crowd: &Crowd, world: &World) -> Html {
    let field = &crowd.shown;
    let whole = |at: Point| Point::new(at.x.round(), at.y.round());
    let algorithm = world.algorithm();
    let streaks = (0..).zip(algorithm.kinds()).map(|(index, kind)| {
        let flights = world.in_flight().take(STREAKS_MAX);
        let mut streaks = String::new();
        for flight in flights.filter(|flight| algorithm.kind(&*flight.payload) == index) {
            let [tail, control, head] =
                shapes::streak(field, flight, world.now_us(), 0.3).map(whole);
            shapes::push(&mut streaks, 'M', &[tail]);
            shapes::push(&mut streaks, 'Q', &[control, head]);
        }
        html! {
            <path class="crowd-sign" data-tone={tone_name(kind.tone)}
                fill-opacity="0" opacity=".6" d={streaks}/>
        }
    });
    let classes = crowd.census.counts().into_iter().map(|(index, class, _)| {
        let members = crowd.census.members(index);
        let mut places: Vec<Point> = members.map(|node| whole(field.place(node.index()))).collect();
        places.sort_by_key(|at| ((at.y / field.pitch) as i32, at.x as i32));
        let (mut through, mut pen) = (String::new(), Point::default());
        for at in places {
            shapes::push(&mut through, ' ', &[at.plus(-pen.x, -pen.y)]);
            pen = at;
        }
        let sign = format!("M0 0{}", shapes::outline(class.sign, shapes::radius(field)));
        html! {
            <>
                <marker id={format!("crowd-{index}")} overflow="visible" data-tone={class.tone}>
                    { path("crowd-sign", sign) }
                </marker>
                // The renderer of link previews leaves out the markers of a path without a fill.
                <path fill-opacity="0" marker-mid={format!("url(#crowd-{index})")}
                    d={format!("m0 0{through} 1 1")}/>
            </>
        }
    });
    html! {
        <svg viewBox={format!("0 0 {} {}", crowd.size.0, crowd.size.1)} aria-hidden="true">
            { for streaks }
            { for classes }
        </svg>
    }
}
