//! The part of the floor that is still free. Every label, bubble, and message gets its place here,
//! so that none covers another.

use super::arrangement::Arrangement;
use super::geometry::{Area, Point, Track, cross, within};
use super::routes::Routes;
use engine::sim::scene::{Drawing, Scene, Seat};

/// The least gap between two things.
const GAP: f32 = 2.0;
/// What an entry of a table keeps free above and below its words.
const RIM: f32 = 4.0;
/// How many places a search for the nearest one tries.
const TRIES_MAX: usize = 100;
/// The same among rows, which leave only thin strips free.
const TRIES_AMONG_ROWS_MAX: usize = 240;
/// How far on both sides of a link its messages pass.
const WIRE: f32 = 14.0;
/// How many pixels a thing moves to get off a link or away from what it does not belong to, and to
/// stay on its side of a partition.
const WIRE_COST: f32 = 90.0;
const CRACK_COST: f32 = 400.0;
/// The same to get off a link that it would cover from end to end.
const COVER_COST: f32 = 400.0;

/// How far a crack strays from its straight line.
const JAG: f32 = 10.0;
/// The distance of two places that are tried on a crack.
const CRACK_STEP: f32 = 12.0;
/// The distance of two places that are tried all over the floor.
const GRID_STEP: f32 = 10.0;
/// How many things in a row a message slides past.
const SLIDES_MAX: usize = 10;

/// A width and a height.
pub type Size = (f32, f32);

/// The floor, and what stands on it.
#[derive(Clone)]
pub struct Room {
    floor: Area,
    taken: Vec<Area>,
    /// What stands on the ways of messages: the entries of a table, the events on lanes.
    pub(super) pieces: Vec<Area>,
    /// Whether what is being placed may pass over those.
    pub(super) is_over_pieces: bool,
    wires: Vec<(Point, Point)>,
    cracks: Vec<(Point, Point)>,
    tries: usize,
}

impl Room {
    /// What the nodes and their drawings leave.
    pub fn new(arranged: &Arrangement, scene: &Scene) -> Self {
        let mut taken = Vec::from_iter(arranged.places.iter().map(|at| arranged.taken(*at)));
        taken.extend(arranged.clients_row().map(|[figure, _]| figure));
        taken.extend(arranged.box_labels());
        let routes = Routes::across(arranged, scene);
        if routes.is_none() {
            taken.extend(arranged.hung_drawings(scene));
        }

        let floor = Area { top: arranged.floor.top, ..arranged.floor.grown(-GAP, -GAP) };
        let mut room = Room::among(floor, taken);
        room.pieces = routes.as_ref().map(Routes::taken).unwrap_or_default();
        if arranged.has_rows() {
            // To fit between two rows, a label may reach over the entries' rims.
            for piece in room.pieces.iter_mut().filter(|piece| piece.height() >= 5.0 * RIM) {
                *piece = piece.grown(0.0, -RIM);
            }
        }
        for (seat, drawing) in &scene.drawings {
            // A switch is part of its wire.
            if let (Seat::Link(a, b), false) = (*seat, matches!(drawing, Drawing::Switch(_))) {
                room.pieces.extend(arranged.on_link(a, b));
            }
        }
        if !arranged.has_rows() {
            room.tries = TRIES_MAX;
        }
        if arranged.draws_all_links() {
            room.wires.extend(arranged.links.iter().map(|(a, b)| arranged.line(*a, *b)));
            room.cracks = arranged.shown_cracks(scene);
        }
        room
    }

    /// What these things leave of a floor that has no links.
    pub fn among(floor: Area, taken: Vec<Area>) -> Self {
        Room {
            floor,
            taken,
            pieces: Vec::new(),
            is_over_pieces: false,
            wires: Vec::new(),
            cracks: Vec::new(),
            tries: TRIES_AMONG_ROWS_MAX,
        }
    }

    /// The same room with more floor.
    pub(super) fn with_floor(self, more: Option<Area>) -> Self {
        Room { floor: self.floor.joined(&more.unwrap_or(self.floor)), ..self }
    }

    /// Takes a place.
    pub(super) fn take(&mut self, area: Area) -> Area {
        self.taken.push(area);
        area
    }

    /// Takes the free place nearest to `wanted`, if there is one within `reach`.
    pub fn take_near(&mut self, wanted: Point, size: Size, reach: f32) -> Option<Area> {
        self.nearest(wanted, size, reach, &|_| true).map(|area| self.take(area))
    }

    /// The nearest such place that `suits`, without taking it.
    pub(super) fn nearest(
        &self,
        wanted: Point,
        size: Size,
        reach: f32,
        suits: &dyn Fn(&Area) -> bool,
    ) -> Option<Area> {
        let distance = |area: &Area| area.middle().distance(wanted);
        let mut open = vec![self.floor.fit(wanted, size)];
        let mut seen = open.clone();

        for _ in 0..self.tries {
            let nearest = (0..open.len())
                .min_by(|a, b| distance(&open[*a]).total_cmp(&distance(&open[*b])))?;
            let area = open.swap_remove(nearest);
            let Some(obstacle) = self.obstacle(&area) else {
                if suits(&area) {
                    return Some(area);
                }
                continue;
            };

            for at in ways_out(area.middle(), &clearance(obstacle, size, GAP)) {
                let next = self.floor.fit(at, size);
                if distance(&next) <= reach && !seen.contains(&next) {
                    seen.push(next);
                    open.push(next);
                }
            }
        }
        None
    }

    /// The nearest free place of a grid over the whole floor that `suits`. Among many small things,
    /// [`nearest`](Self::nearest) runs out of tries before it gets far.
    pub(super) fn anywhere(
        &self,
        wanted: Point,
        size: Size,
        suits: &dyn Fn(&Area) -> bool,
    ) -> Option<Area> {
        let steps = |length: f32| (0..=(length / GRID_STEP) as u16).map(f32::from);
        let mut best = (f32::MAX, None);
        for row in steps(self.floor.bottom) {
            for column in steps(self.floor.right) {
                let area = self.floor.fit(Point::new(column * GRID_STEP, row * GRID_STEP), size);
                let distance = area.middle().distance(wanted);
                if distance < best.0 && self.obstacle(&area).is_none() && suits(&area) {
                    best = (distance, Some(area));
                }
            }
        }
        best.1
    }

    /// Whether the stem from a place to its owner would cross nothing.
    fn is_in_sight(&self, area: &Area, owner: Area) -> bool {
        let foot = owner.nearest(area.middle());
        let mut others = self.obstacles().filter(|other| other.distance(foot) > 0.5);
        others.all(|other| within((area.middle(), foot), other).is_none())
    }

    /// Takes a place `gap` away from its `owner`, on as few links as possible. If all those places
    /// are taken, it is the nearest that is free.
    pub fn take_beside(&mut self, owner: Area, size: Size, gap: f32) -> Option<Area> {
        let is_in_sight = |area: &Area| self.is_in_sight(area, owner);
        let reach = clearance(&owner, size, gap).width();
        let beside = self.beside(owner, size, gap);
        let area = beside.or_else(|| self.nearest(owner.middle(), size, reach, &is_in_sight))?;
        Some(self.take(area))
    }

    /// Takes a place `gap` away from its `owner`, and none that is farther.
    pub(super) fn take_at_edge(&mut self, owner: Area, size: Size, gap: f32) -> Option<Area> {
        self.beside(owner, size, gap).map(|area| self.take(area))
    }

    fn beside(&self, owner: Area, size: Size, gap: f32) -> Option<Area> {
        let around = clearance(&owner, size, gap);
        let middle = owner.middle();
        let mut best: Option<(f32, Area)> = None;

        for share in [0.0_f32, -0.2, 0.2, -0.4, 0.4] {
            let shifted = middle.plus(share * around.width(), share * around.height());
            for area in ways_out(shifted, &around).map(|at| self.floor.fit(at, size)) {
                if self.obstacle(&area).is_some() || !self.is_in_sight(&area, owner) {
                    continue;
                }
                let cost = 50.0 * share.abs() + self.cost(&area, middle);
                if best.is_none_or(|(least, _)| cost < least) {
                    best = Some((cost, area));
                }
            }
        }
        best.map(|(_, area)| area)
    }

    /// Takes a place on a partition's crack near a point, on as few links as possible.
    pub(super) fn take_on_crack(&mut self, near: Point, size: Size) -> Option<Area> {
        let mut best: Option<(f32, Area)> = None;
        for (start, end) in &self.cracks {
            let steps = (start.distance(*end) / CRACK_STEP).ceil().max(1.0);
            for step in 0..=steps as u16 {
                let at = start.toward(*end, f32::from(step) / steps);
                let area = self.floor.fit(at, size);
                let cost = at.distance(near) + WIRE_COST * self.wires_beside(&area) as f32;
                let is_free = area.distance(at) == 0.0 && self.obstacle(&area).is_none();
                if is_free && best.is_none_or(|(least, _)| cost < least) {
                    best = Some((cost, area));
                }
            }
        }
        best.map(|(_, area)| self.take(area))
    }

    /// The first free place on the way from one fraction of a wire to another, `shift` away from it.
    pub(super) fn along(
        &self,
        wire: &Track,
        (from, to): (f32, f32),
        shift: Point,
        size: Size,
    ) -> Option<Area> {
        let step = if to < from { -0.01 } else { 0.01 };
        let mut fraction = from;
        for _ in 0..SLIDES_MAX {
            let area = self.floor.fit(wire.at(fraction).plus(shift.x, shift.y), size);
            let Some(obstacle) = self.obstacle(&area) else { return Some(area) };

            // Straight on to the far side of the obstacle.
            let here = wire.at(fraction);
            let next = wire.at(fraction + step);
            let at = area.middle();
            let far = at.toward(at.plus(next.x - here.x, next.y - here.y), 200.0);
            let (_, exit) = within((at, far), &clearance(obstacle, size, GAP))?;
            fraction += step * at.distance(exit) / here.distance(next).max(0.01);
            if (to - fraction) * step < 0.0 {
                break;
            }
        }
        None
    }

    /// Takes a place beside a point of a link, out of the way of its messages.
    pub fn take_off_wire(&mut self, at: Point, size: Size) -> Option<Area> {
        self.take_beside(Area::around(at, 0.0, 0.0), size, WIRE + 10.0)
    }

    fn obstacle(&self, area: &Area) -> Option<&Area> {
        self.obstacles().find(|taken| taken.meets(area))
    }

    /// All that has its place.
    pub(super) fn obstacles(&self) -> impl Iterator<Item = &Area> {
        self.taken.iter().chain(self.pieces.iter().filter(|_| !self.is_over_pieces))
    }

    /// How many links have their messages pass through an area.
    fn wires_beside(&self, area: &Area) -> usize {
        let passed = area.grown(WIRE, WIRE);
        self.wires.iter().filter(|wire| within(**wire, &passed).is_some()).count()
    }

    fn cost(&self, area: &Area, owner: Point) -> f32 {
        let passed = area.grown(WIRE, WIRE);
        let cracks = self.cracks.iter().filter(|(a, b)| {
            cross(owner, area.middle(), *a, *b) || within((*a, *b), &area.grown(JAG, JAG)).is_some()
        });
        let strangers =
            self.taken.iter().filter(|other| other.distance(owner) > 0.0 && other.meets(&passed));
        let covered = self.wires.iter().filter_map(|wire| {
            let (entry, exit) = within(*wire, area)?;
            Some(entry.distance(exit) / wire.0.distance(wire.1).max(1.0))
        });
        WIRE_COST * (self.wires_beside(area) + strangers.count()) as f32
            + COVER_COST * covered.fold(0.0, f32::max)
            + CRACK_COST * cracks.count() as f32
    }
}

/// Where the middle of a thing of this size may not be, if it is to stay `gap` away from an area.
fn clearance(area: &Area, (width, height): Size, gap: f32) -> Area {
    area.grown(width / 2.0 + gap, height / 2.0 + gap)
}

/// The places on an area's edge straight below, above, and beside a point in it.
fn ways_out(at: Point, area: &Area) -> [Point; 4] {
    [
        Point::new(at.x, area.bottom),
        Point::new(at.x, area.top),
        Point::new(area.right, at.y),
        Point::new(area.left, at.y),
    ]
}
