//! A line that the reader draws across a picture, and the partition that comes of it.

use super::stage::thing;
use crate::sim::{Intervention, NodeId, World};
use crate::ui::browser::page;
use crate::ui::widgets::svg::path;
use presenter::action::Selected;
use presenter::stage::geometry::{Area, Point, polyline};
use presenter::stage::groups::separate;
use web_sys::Element;
use yew::prelude::*;

/// How far apart its points are at least, in CSS pixels.
const STEP: f32 = 5.0;
const POINTS_MAX: usize = 2_000;
/// A pointer that stays this close to where it went down has only pressed, if unsteadily.
const PRESS_REACH: f32 = 12.0;

/// Where the pointer has been since it went down, from the picture's corner.
#[derive(Clone, PartialEq, Debug)]
pub struct Stroke(pub Vec<Point>);

impl Stroke {
    /// Follows the pointer. Returns whether the line has grown.
    pub fn extend(&mut self, to: Point) -> bool {
        let step = if self.is_line() { STEP } else { PRESS_REACH };
        let is_farther = self.0.last().is_none_or(|last| last.distance(to) >= step);
        let grows = is_farther && self.0.len() < POINTS_MAX;
        if grows {
            self.0.push(to);
        }
        grows
    }

    /// Whether it is more than a press.
    pub fn is_line(&self) -> bool {
        self.0.len() > 1
    }

    /// In CSS pixels.
    pub fn length(&self) -> f32 {
        self.0.iter().zip(self.0.iter().skip(1)).map(|(from, to)| from.distance(*to)).sum()
    }

    /// Whether it crosses the straight line between two points.
    pub fn crosses(&self, (a, b): (Point, Point)) -> bool {
        let is_left = |from: Point, to: Point, at: Point| {
            (to.x - from.x) * (at.y - from.y) < (to.y - from.y) * (at.x - from.x)
        };
        self.0.iter().zip(self.0.iter().skip(1)).any(|(&c, &d)| {
            is_left(a, b, c) != is_left(a, b, d) && is_left(c, d, a) != is_left(c, d, b)
        })
    }

    /// The line so far.
    pub fn view(&self) -> Html {
        path("cut-draft", polyline(self.0.iter().copied()))
    }

    /// The partition of the nodes as `picture` draws them. A ring shows them twice: as boxes, and
    /// as places on it.
    pub fn partition(&self, picture: &Element, world: &World) -> Option<Intervention> {
        ["data-id", "data-node"].into_iter().find_map(|attribute| {
            let nodes = (0..world.nodes()).map(NodeId);
            let bodies = Vec::from_iter(nodes.map(|node| body(picture, attribute, node)));
            separate(&self.0, &bodies, world.groups())
        })
    }
}

/// What the element covers that names a node in this attribute.
pub fn body(picture: &Element, attribute: &str, node: NodeId) -> Option<Area> {
    let selector = format!("[{attribute}='{}']", thing::name(Selected::Node(node)));
    Some(area(picture, &picture.query_selector(&selector).ok()??))
}

/// What an element covers, from a picture's corner.
pub fn area(picture: &Element, element: &Element) -> Area {
    let drawn = element.get_bounding_client_rect();
    let corner = picture.get_bounding_client_rect();
    let scaled = |length: f64| (length / page::scale()) as f32;

    Area {
        left: scaled(drawn.left() - corner.left()),
        top: scaled(drawn.top() - corner.top()),
        right: scaled(drawn.right() - corner.left()),
        bottom: scaled(drawn.bottom() - corner.top()),
    }
}
