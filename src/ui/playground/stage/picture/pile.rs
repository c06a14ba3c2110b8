//! The pile of unread messages in front of a frozen node.

use super::Key;
use crate::sim::{Flight, NodeId, Status, World};
use crate::ui::playground::stage::geometry::Point;

/// Messages that pile up at a frozen node and are drawn one by one; the rest are under the last.
pub(super) const PILE_MAX: usize = 4;

/// Messages that have come to a frozen node and that it has not read, in no special order.
pub(super) fn piled(world: &World, node: NodeId) -> impl Iterator<Item = &Flight> {
    world.in_flight().filter(move |flight| flight.id.to == node && is_waiting(world, flight))
}

pub(super) fn is_waiting(world: &World, flight: &Flight) -> bool {
    flight.ends_us <= world.now_us() && world.status(flight.id.to) == Status::Paused
}

/// The place of the `index`-th message that waits at a frozen node: a row in front of it, toward
/// the middle of the stage.
pub(super) fn pile(key: &Key, node: NodeId, index: usize) -> Point {
    let (at, frame) = (key.arranged.place(node), key.arranged.frame);
    let way = at.direction(Point::new(frame.width / 2.0, frame.height / 2.0));
    let out = frame.radius + 24.0;
    let step = index as f32;
    at.plus(way.x * (out + step * 9.0), way.y * (out + step * 9.0))
}
