//! What a crowd is drawn of, for the canvas and for the first picture: signs and streaks.

use super::layout::{Field, Route};
use crate::sim::{Flight, NodeId};
use presenter::stage::geometry::{Point, push_tenths};

/// How far a sign reaches from its node, as a share of the distance between nodes.
const REACH: f32 = 0.43;
const RADIUS_MAX: f32 = 10.0;

/// The corners of a sign within the unit circle. What most nodes are at rest is small, so that the
/// others stand out.
fn corners(sign: &str) -> &'static [(f32, f32)] {
    match sign {
        "leader" => &[(0.0, -1.0), (0.87, 0.5), (-0.87, 0.5)],
        "pending" => &[(0.0, 1.0), (0.87, -0.5), (-0.87, -0.5)],
        "candidate" => &[(0.0, -1.0), (1.0, 0.0), (0.0, 1.0), (-1.0, 0.0)],
        "good" => &[(-0.4, -0.7), (0.4, -0.7), (0.8, 0.0), (0.4, 0.7), (-0.4, 0.7), (-0.8, 0.0)],
        "bad" => &[(-0.6, -0.8), (0.8, -0.6), (0.6, 0.8), (-0.8, 0.6)],
        "down" => &[(-0.6, -0.6), (0.6, 0.6), (0.0, 0.0), (0.6, -0.6), (-0.6, 0.6), (0.0, 0.0)],
        "paused" => &[(-0.7, -0.7), (0.7, -0.7), (0.7, 0.7), (-0.7, 0.7)],
        _ => &[(-0.25, -0.25), (0.25, -0.25), (0.25, 0.25), (-0.25, 0.25)],
    }
}

/// Appends a command with its points to the data of a path.
pub fn push(path: &mut String, command: char, points: &[Point]) {
    for (index, at) in points.iter().enumerate() {
        path.push(if index == 0 { command } else { ' ' });
        push_tenths(path, at.x);
        path.push(' ');
        push_tenths(path, at.y);
    }
}

/// The path of a sign around the pen.
pub fn outline(sign: &str, radius: f32) -> String {
    let (mut path, mut pen) = (String::new(), (0.0, 0.0));
    for (x, y) in corners(sign) {
        let command = if path.is_empty() { 'm' } else { 'l' };
        push(&mut path, command, &[Point::new((x - pen.0) * radius, (y - pen.1) * radius)]);
        pen = (*x, *y);
    }
    path + "z"
}

/// The radius of the signs of a field.
pub fn radius(field: &Field) -> f32 {
    (field.pitch * REACH).min(RADIUS_MAX)
}

/// The way from one node to another.
pub fn route(field: &Field, from: NodeId, to: NodeId) -> Route {
    Route(field.place(from.index()), field.place(to.index()))
}

/// A message as a curve that ends where the message is, and covers at most `length` of its way.
pub fn streak(field: &Field, flight: &Flight, now_us: u64, length: f32) -> [Point; 3] {
    let whole_us = flight.ends_us.saturating_sub(flight.sent_us).max(1);
    let passed = (now_us.saturating_sub(flight.sent_us) as f32 / whole_us as f32).min(1.0);
    // A held message waits halfway, and that is also where the network loses one.
    let head = match flight.ends_us {
        u64::MAX => 0.5,
        _ if flight.will_be_lost => passed / 2.0,
        _ => passed,
    };
    route(field, flight.id.from, flight.id.to).piece((head - length).max(0.0), head)
}
