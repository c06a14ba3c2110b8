//! The room that an arrangement leaves for a scene's drawings: the board, rows, and the inside of cards.

use super::arrangement::{Arrangement, BAND};
use super::card::{Card, HEAD};
use super::geometry::{Area, Point};
use engine::sim::NodeId;
use engine::sim::scene::{Board, Seats, Staging};
use engine::sim::sorted::sort_by_key;

/// The height of the row of knobs.
const KNOBS: f32 = 38.0;
/// The margin around drawings.
const MARGIN: f32 = 10.0;
/// The least and the greatest distance of two rows.
const ROW: (f32, f32) = (24.0, 110.0);
/// The widest gap between the rows of two sides of a partition.
const SIDES_APART_MAX: f32 = 140.0;
/// A stage of at least this width is wide.
const WIDE: f32 = 560.0;

/// Divides a stage into the floor, on which the nodes stand, and the board.
pub fn divide(stage: Area, staging: &Staging) -> (Area, Option<Area>) {
    let floor =
        Area { bottom: stage.bottom - if staging.has_knobs { KNOBS } else { 0.0 }, ..stage };
    let board = Area { top: BAND + 2.0, bottom: floor.bottom - 4.0, ..floor.grown(-MARGIN, 0.0) };
    match staging.board {
        Board::Below(height) if board.height() >= 150.0 => {
            let top = board.bottom - f32::from(height).min(board.height() * 0.36);
            (Area { bottom: top - 2.0, ..floor }, Some(Area { top, ..board }))
        }
        Board::Right(width) if stage.right >= 340.0 => {
            let left = board.right - f32::from(width).min(stage.right * 0.34);
            (Area { right: left - 4.0, ..floor }, Some(Area { left, ..board }))
        }
        Board::Whole => (floor, Some(board)),
        _ => (floor, None),
    }
}

impl Arrangement {
    /// Puts each node into a row of its own, with those of a group together. Returns whether they fit.
    pub(super) fn line_up(&mut self, groups: &[u8]) -> bool {
        let (room, is_wide) = (self.floor.bottom - BAND - 10.0, self.floor.right >= WIDE);
        let pitch = (room / self.places.len() as f32).min(ROW.1);
        if pitch < ROW.0 || self.floor.right < 300.0 {
            return false;
        }
        self.card = Card::in_row(is_wide, pitch);
        let left = if is_wide { self.floor.right * 0.2 } else { 52.0 };
        let first = |node: &usize| groups.iter().position(|group| Some(group) == groups.get(*node));
        let mut order: Vec<usize> = (0..self.places.len()).collect();
        sort_by_key(&mut order, first);
        // The sides of a partition move apart, as far as there is room.
        let sides = Vec::from_iter(order.chunk_by(|a, b| groups.get(*a) == groups.get(*b)));
        let (spare, gaps) =
            (room - pitch * order.len() as f32, sides.len().saturating_sub(1) as f32);
        let gap = (spare / gaps.max(1.0)).min(SIDES_APART_MAX);
        let top = BAND + 6.0 + (spare - gap * gaps) / 2.0;
        let mut bottom = top - gap;
        for side in sides {
            bottom += gap;
            for node in side {
                self.places[*node] = Point::new(left + self.card.width / 2.0, bottom + pitch / 2.0);
                bottom += pitch;
            }
        }
        self.seat = Some(Area {
            left: self.card.width / 2.0 + 8.0,
            right: self.floor.right - MARGIN - left - self.card.width / 2.0,
            ..Area::around(Point::default(), 0.0, self.card.height)
        });
        if self.staging.board == Board::Across {
            let left = left + self.card.width + 4.0;
            self.board = Some(Area { left, top, right: self.floor.right - MARGIN, bottom });
        }
        true
    }

    /// Whether nodes stand in rows, with their links as arcs at the left.
    pub fn has_rows(&self) -> bool {
        self.staging.seats == Seats::Rows && self.seat.is_some()
    }

    /// Whether the board stands in the network's place.
    pub fn has_whole_board(&self) -> bool {
        self.staging.board == Board::Whole && self.board.is_some()
    }

    /// The room for a node's drawings, seen from its middle.
    pub fn seat(&self) -> Option<Area> {
        self.seat.or_else(|| self.card.inside())
    }

    /// How far to the right of its straight line the middle of a link lies.
    pub fn bow(&self, a: NodeId, b: NodeId) -> f32 {
        let ys = || self.places.iter().map(|at| at.y);
        let span = ys().fold(0.0, f32::max) - ys().fold(f32::MAX, f32::min);
        let share = (self.place(a).y - self.place(b).y).abs() / span.max(1.0);
        let room = self.body(a).left.min(self.body(b).left) - 16.0;
        if self.has_rows() { -room.max(0.0) * (0.12 + 0.88 * share) } else { 0.0 }
    }

    /// The nearest place to `at` at which a message of this size can be read.
    pub fn readable(&self, at: Point, (width, height): (f32, f32)) -> Point {
        let mut room = self.floor;
        if self.has_rows() {
            room.right = self.places.iter().map(|at| at.x).fold(f32::MAX, f32::min)
                - self.card.width / 2.0
                - 2.0;
        }
        room.grown(-width / 2.0 - 1.0, -height / 2.0 - 1.0).nearest(at)
    }

    /// In rows, a caller stands at the end of its node's row.
    pub(super) fn bubble_in_row(&self, at: Point) -> Area {
        let (width, height) = if self.floor.right >= WIDE { (118.0, 36.0) } else { (70.0, 32.0) };
        Area::around(Point::new(self.floor.right - 4.0 - width / 2.0, at.y), width, height)
    }

    /// What a caller in this room speaks to: the node's card, or its row.
    pub fn addressed(&self, node: NodeId, room: Area) -> Area {
        let body = self.body(node);
        if self.has_rows() { Area { right: room.left - 8.0, ..body } } else { body }
    }

    /// Where the middle of a tag of this width goes, to belong to a node. `has_caller` says whether a
    /// caller stands at that node now.
    pub fn tag(&self, node: NodeId, width: f32, has_caller: bool) -> Point {
        let (at, body) = (self.place(node), self.body(node));
        let end = self.floor.right - 4.0 - width / 2.0;
        match self.seat {
            Some(_) if self.floor.right >= WIDE && !has_caller => Point::new(end, at.y),
            Some(_) => Point::new(end, body.top - 3.0),
            // It takes the place of the line of state, above the drawings.
            None if self.card.drawn > 0.0 => Point::new(at.x, body.top + HEAD - 8.0),
            None if body.bottom + 17.0 <= self.floor.bottom => Point::new(at.x, body.bottom + 7.0),
            None => Point::new(at.x, body.top - 8.0),
        }
    }
}
