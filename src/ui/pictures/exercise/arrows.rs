//! A message between two cells. It bends around the others, so that it seems to touch none of them.

use crate::exercises::picture::Arrow;
use crate::ui::widgets::svg::{path, sized_text};
use presenter::stage::geometry::{Area, Point, polyline};
use yew::prelude::*;

/// How far the middle of an arrow may leave the straight line, the best first.
const BOWS: [f32; 11] = [0.0, 10.0, -10.0, 20.0, -20.0, 30.0, -30.0, 42.0, -42.0, 56.0, -56.0];
const SEGMENTS: u8 = 80;
/// How near it may come to a cell that it passes.
const CLEARANCE: f32 = 5.0;

/// `areas` has the place of every event.
pub fn draw(arrow: &Arrow, areas: &[Area]) -> Html {
    let ends = [areas[arrow.from], areas[arrow.to]];
    let is_in_the_way = |at: &&Point| {
        areas.iter().any(|area| !ends.contains(area) && area.distance(**at) < CLEARANCE)
    };
    let ways = BOWS.into_iter().map(|bow| way(ends, bow));
    let way = ways.min_by_key(|way| way.iter().filter(is_in_the_way).count()).unwrap_or_default();
    let [.., before, tip] = way[..] else { return Html::default() };

    let label = way[way.len() / 3];
    html! {
        <g class="ex-arrow" data-dashed={arrow.is_dashed.then_some("")}>
            { path("ex-line", polyline(way.iter().copied())) }
            { head(before, tip) }
            if !arrow.label.is_empty() {
                { sized_text("ex-name", [label.x, label.y, 14.0], arrow.label.clone()) }
            }
        </g>
    }
}

/// The points of a parabola between the middles of two cells that lie outside both.
fn way(ends: [Area; 2], bow: f32) -> Vec<Point> {
    let [from, to] = ends.map(|area| area.middle());
    let along = from.direction(to);
    let points = (0..=SEGMENTS).map(|segment| {
        let share = f32::from(segment) / f32::from(SEGMENTS);
        let aside = 4.0 * bow * share * (1.0 - share);
        from.toward(to, share).plus(-along.y * aside, along.x * aside)
    });
    points.filter(|at| ends.iter().all(|area| area.distance(*at) > 0.0)).collect()
}

/// The head of a line that comes from `from`.
pub fn head(from: Point, tip: Point) -> Html {
    let along = from.direction(tip);
    let base = tip.plus(-10.0 * along.x, -10.0 * along.y);
    let corner = |side: f32| base.plus(-along.y * side, along.x * side);
    path("ex-head", polyline([corner(4.5), tip, corner(-4.5)]))
}
