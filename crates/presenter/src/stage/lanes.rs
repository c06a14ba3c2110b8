//! Where lanes of time and their pins are, and the way of a message from one lane to another.

use super::arrangement::Arrangement;
use super::geometry::{Area, Point};
use engine::sim::scene::{Band, Drawing, Lanes, Pin, Scene, Seat};
use engine::sim::sorted::sort_by;
use engine::sim::{MessageId, NodeId};
use lessons::typeset::text_width;

/// The diameter of a pin without text.
const DOT: f32 = 10.0;
/// The room for grips at the end of the lanes.
pub const GRIPS: f32 = 30.0;
/// How far to the right of the last event a message arrives.
const ARRIVAL: f32 = 40.0;
/// What stays free at the end of a full lane, so that a message doesn't seem to arrive at its last event.
const LANDING: f32 = 22.0;
/// The least side of an event on high lanes, and its greatest height.
const STAMP: (f32, f32) = (44.0, 76.0);
/// On lanes of this length, events have large stamps.
const ROOMY: f32 = 480.0;

/// Lanes in their place.
pub struct Field {
    /// The lanes, without the pins that have no room.
    pub lanes: Lanes,
    /// From where they begin to where they end.
    pub area: Area,
    /// The height of a lane.
    pub pitch: f32,
    /// The middle of each lane.
    ys: Vec<f32>,
}

impl Field {
    /// Lanes in an area. Unless they begin at their nodes, they leave room for their names.
    pub fn new(lanes: &Lanes, area: Area, arranged: &Arrangement) -> Self {
        let names = lanes.names.iter().filter(|_| !arranged.has_lanes());
        let left = area.left + names.map(|name| text_width(name, 12.5) + 10.0).fold(0.0, f32::max);
        let right = area.right - if lanes.grips.is_empty() { 4.0 } else { GRIPS };

        let pitch = area.height() / lanes.names.len().max(1) as f32;
        let y = |lane: u16| match arranged.has_lanes() {
            true => arranged.place(NodeId(lane)).y,
            false => area.top + (f32::from(lane) + 0.5) * pitch,
        };
        let ys = (0..).take(lanes.names.len()).map(y).collect();

        let mut field =
            Field { lanes: lanes.clone(), area: Area { left, right, ..area }, pitch, ys };
        if lanes.is_causal {
            field.spread();
        } else {
            field.part_pins();
        }
        field
    }

    /// The scene's lanes, if they begin at the nodes.
    pub fn across(arranged: &Arrangement, scene: &Scene) -> Option<Self> {
        let board = arranged.board.filter(|_| arranged.has_lanes())?;
        let Drawing::Lanes(lanes) = scene.at(Seat::Board).next()? else { return None };
        Some(Field::new(lanes, board, arranged))
    }

    /// The place at a share of a lane's length.
    pub fn place(&self, lane: usize, at: f64) -> Point {
        let x = self.area.left + self.area.width() * at.clamp(0.0, 1.0) as f32;
        Point::new(x, self.ys.get(lane).copied().unwrap_or_default())
    }

    /// What a pin covers.
    pub fn body(&self, pin: &Pin) -> Area {
        let piece = &pin.piece;
        let width = |size| text_width(&piece.text, size).max(text_width(&piece.under, 12.0)) + 10.0;
        let (width, height) = match () {
            () if piece.text.is_empty() => (DOT, DOT),
            () if piece.under.is_empty() => (width(13.5) + 4.0, 20.0),
            () if self.pitch >= 60.0 && self.lanes.is_causal => {
                let width = if self.area.width() >= ROOMY { width(20.0) } else { width(17.0) };
                (width.max(STAMP.0), (0.6 * self.pitch).clamp(STAMP.0, STAMP.1))
            }
            () if self.pitch >= 60.0 => (width(17.0), 44.0),
            () => (width(13.5), (self.pitch - 2.0).min(34.0)),
        };
        let inside = self.area.grown(-width / 2.0, 0.0);
        Area::around(inside.nearest(self.place(pin.lane, pin.at)), width, height)
    }

    /// What the pin with this id covers, if it is shown.
    pub fn body_of(&self, id: u64) -> Option<Area> {
        self.lanes.pins.iter().find(|pin| pin.piece.id == id).map(|pin| self.body(pin))
    }

    /// The pin from which a message has set out, and the free place on the lane where it will arrive.
    pub fn ends(&self, id: MessageId) -> [Area; 2] {
        let departure = self.lanes.departures.iter().find(|(other, _)| *other == id);
        if let Some(now) = self.lanes.now {
            let pinned = departure.and_then(|(_, pin)| self.body_of(*pin));
            let x = pinned.map_or(self.place(0, now).x + ARRIVAL / 2.0, |pin| pin.middle().x);
            let at = |node: NodeId| Point::new(x, self.place(node.index(), now).y);
            return [id.from, id.to].map(|node| Area::around(at(node), DOT, DOT));
        }

        let lane_start = Area::around(self.place(id.from.index(), 0.0), 0.0, 0.0);
        let sent = departure.and_then(|(_, pin)| self.body_of(*pin)).unwrap_or(lane_start);

        let earlier = self.lanes.pins.iter().filter(|pin| pin.lane == id.to.index());
        let bands = self.lanes.bands.iter().filter(|band| band.lane == id.to.index());
        let ends = bands.map(|band| self.place(band.lane, band.ends.1).x);
        let last = earlier.map(|pin| self.body(pin).right).chain(ends).fold(sent.right, f32::max);
        let lane_end = self.place(id.to.index(), 1.0);
        let arrival = Point::new(lane_end.x.min(last + ARRIVAL), lane_end.y);
        [sent, Area::around(arrival, DOT, DOT)]
    }

    /// The parts of a partition's crack that lie among the nodes, or after the partition began.
    pub fn outside_past(&self, cracks: Vec<(Point, Point)>) -> Vec<(Point, Point)> {
        let Some(last) = self.lanes.before_cut.and_then(|pin| self.body_of(pin)) else {
            return cracks;
        };
        let parts = cracks.into_iter().flat_map(|(a, b)| {
            let (left, right) = if a.x <= b.x { (a, b) } else { (b, a) };
            let at = |x: f32| {
                left.toward(right, ((x - left.x) / (right.x - left.x).max(0.01)).clamp(0.0, 1.0))
            };
            let among_nodes = (left.x < self.area.left).then(|| (left, at(self.area.left)));
            let afterward = (right.x > last.right).then(|| (at(last.right), right));
            among_nodes.into_iter().chain(afterward)
        });
        parts.collect()
    }

    /// Stretches time until no stamp covers another. On lanes that are too short for all, the earliest
    /// are left out.
    fn spread(&mut self) {
        let places = || self.lanes.pins.iter().map(|pin| pin.at);
        let gaps = places().flat_map(|a| places().map(move |b| b - a)).filter(|gap| *gap > 1e-6);
        let widest =
            self.lanes.pins.iter().map(|pin| self.body(pin).width() + 4.0).fold(0.0, f32::max);
        let pitch = f64::from(widest / self.area.width().max(1.0));
        let usable = 1.0 - f64::from(LANDING / self.area.width().max(LANDING));
        let scale = (pitch / gaps.fold(1.0, f64::min)).max(usable);
        let bands = self.lanes.bands.iter().map(|band| band.ends.0.midpoint(band.ends.1));
        let shift =
            (places().chain(bands).fold(0.0, f64::max) * scale + pitch / 2.0 - usable).max(0.0);

        for pin in &mut self.lanes.pins {
            pin.at = pin.at * scale - shift;
        }
        self.lanes.pins.retain(|pin| shift == 0.0 || pin.at > 0.45 * pitch);
        for Band { ends, .. } in &mut self.lanes.bands {
            *ends = (ends.0 * scale - shift, ends.1 * scale - shift);
        }
    }

    /// Moves each labeled pin to the left of the later ones on its lane. One that finds no room there
    /// becomes a dot.
    fn part_pins(&mut self) {
        let mut pins = std::mem::take(&mut self.lanes.pins);
        let mut labeled =
            Vec::from_iter(pins.iter_mut().rev().filter(|pin| !pin.piece.text.is_empty()));
        sort_by(&mut labeled, |a, b| b.at.total_cmp(&a.at));

        let mut free_until = vec![f32::MAX; self.ys.len()];
        for pin in labeled {
            let Some(until) = free_until.get_mut(pin.lane) else { continue };
            let body = self.body(pin);
            let shift = (body.right - *until).max(0.0);
            if shift > body.width() + 1.0 || body.left - shift < self.area.left - 0.5 {
                pin.piece.text.clear();
            } else {
                pin.at = f64::from((body.middle().x - shift - self.area.left) / self.area.width());
                *until = body.left - shift - 1.0;
            }
        }
        self.lanes.pins = pins;
    }
}
