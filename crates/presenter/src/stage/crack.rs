//! Where a partition's crack runs: midway between the groups, or else close around a node that is
//! cut off, so that no node has to make way for it.

use super::arrangement::Arrangement;
use super::geometry::{Area, Point, Track, borders, cross, within};
use super::routes::Routes;
use engine::sim::NodeId;
use engine::sim::scene::{Plan, Scene, Seat};

/// Among up to this many nodes, a crack keeps off working links.
const CAREFUL_NODES_MAX: usize = 10;
/// The least distance of a crack from a working link, in CSS pixels.
const CLEARANCE: f32 = 3.0;
/// How far the gap through which such a link passes reaches to each side.
const GAP: f32 = 7.0;

type Line = (Point, Point);

/// The nodes that are alone in their groups; `None` unless all others are in one group.
pub(super) fn cut_off(groups: &[u8]) -> Option<Vec<NodeId>> {
    let is_alone = |group: &u8| groups.iter().filter(|other| *other == group).count() == 1;
    let mut others = groups.iter().filter(|group| !is_alone(group));
    let first = others.next();
    let alone = (0..).map(NodeId).zip(groups).filter(|(_, group)| is_alone(group));
    others.all(|group| Some(group) == first).then(|| alone.map(|(node, _)| node).collect())
}

impl Arrangement {
    /// The pieces of a partition's crack.
    pub fn cracks(&self) -> Vec<Line> {
        if let Some((outlines, groups)) = self.outlines_of_boxes() {
            return self.borders(&outlines, &groups, 1.0);
        }
        let midway = self.borders(&self.places, &self.groups, self.flatness());
        if !self.crosses_working_link(&midway) {
            return midway;
        }
        let fences = |alone: Vec<NodeId>| alone.into_iter().map(|node| self.fence(node)).collect();
        let fences: Option<Vec<Vec<Line>>> = cut_off(&self.groups).and_then(fences);
        let cracks = fences.map_or(midway, |fences| fences.concat());
        // On a ring, the groups can't move apart, so their links pass through gaps in the crack.
        match self.staging.plan {
            Plan::Circle(_) => self.working_links().fold(cracks, with_gap),
            _ => cracks,
        }
    }

    /// What is drawn of them: they pass behind drawings and words, and leave the past of lanes alone.
    pub fn shown_cracks(&self, scene: &Scene) -> Vec<Line> {
        let mut cracks = self.cracks();
        if cracks.is_empty() {
            return cracks;
        }

        let covers = match Routes::across(self, scene) {
            Some(Routes::Lanes(field)) => {
                cracks = field.outside_past(cracks);
                Vec::new()
            }
            Some(routes) => routes.taken(),
            None => [self.hung_drawings(scene), self.box_labels()].concat(),
        };
        for cover in covers {
            let cover = cover.grown(self.jag(), self.jag());
            let parts = cracks.iter().flat_map(|crack| match within(*crack, &cover) {
                Some((entry, exit)) => [(crack.0, entry), (exit, crack.1)],
                None => [*crack, (crack.1, crack.1)],
            });
            cracks = parts.filter(|(start, end)| start.distance(*end) > 1.0).collect();
        }

        let below_buttons = Area { top: self.floor.top, ..self.stage };
        cracks.iter().filter_map(|crack| within(*crack, &below_buttons)).collect()
    }

    /// How far the drawn crack strays from its straight pieces.
    pub fn jag(&self) -> f32 {
        if self.has_lanes() { 4.0 } else { 9.0 }
    }

    /// The places of the drawings that hang outside their cards.
    pub(super) fn hung_drawings(&self, scene: &Scene) -> Vec<Area> {
        let drawn = self.nodes().filter(|node| scene.at(Seat::Node(*node)).next().is_some());
        drawn
            .filter_map(|node| Some(self.hung.get(node.index())?.shifted(self.place(node))))
            .collect()
    }

    /// Whether the crack crosses a link within a group.
    pub fn is_cracked_wrongly(&self) -> bool {
        self.places.len() <= CAREFUL_NODES_MAX && self.crosses_working_link(&self.cracks())
    }

    /// After which fraction of a track it meets the crack, if it does.
    pub(super) fn crack_on(&self, track: &Track) -> Option<f32> {
        let cracks =
            if self.places.len() <= CAREFUL_NODES_MAX { self.cracks() } else { Vec::new() };
        track.first_crossing(&cracks)
    }

    fn working_links(&self) -> impl Iterator<Item = Line> {
        let group = |node: &NodeId| self.groups.get(node.index());
        let working = self.links.iter().filter(move |(a, b)| group(a) == group(b));
        working.map(|(a, b)| match self.has_lanes() {
            true => self.line(*a, *b),
            false => (self.place(*a), self.place(*b)),
        })
    }

    fn crosses_working_link(&self, cracks: &[Line]) -> bool {
        let is_crossed = |(a, b): Line| cracks.iter().any(|crack| cross(a, b, crack.0, crack.1));
        self.places.len() <= CAREFUL_NODES_MAX && self.working_links().any(is_crossed)
    }

    /// How much wider than high the nodes stand. In a flattened ring, the borders would reach across links.
    fn flatness(&self) -> f32 {
        let span = |of: fn(&Point) -> f32| {
            let all = || self.places.iter().map(of);
            all().fold(0.0, f32::max) - all().fold(f32::MAX, f32::min) + 1.0
        };
        (span(|at| at.x) / span(|at| at.y)).clamp(0.3, 4.0)
    }

    /// The borders between groups of places, as they run on a floor that is `stretch` times as high.
    fn borders(&self, places: &[Point], groups: &[u8], stretch: f32) -> Vec<Line> {
        let stretched = Vec::from_iter(places.iter().map(|at| Point::new(at.x, at.y * stretch)));
        let borders = borders(&stretched, groups, self.floor.right, self.floor.bottom * stretch);
        let flat = |at: Point| Point::new(at.x, at.y / stretch);
        borders.into_iter().map(|(a, b)| (flat(a), flat(b))).collect()
    }

    /// A crack around one node, on this side of all other nodes and all working links. `None` if a link
    /// passes through the node's middle.
    fn fence(&self, node: NodeId) -> Option<Vec<Line>> {
        // Stretched like this, a card is a square.
        let stretch = self.card.width / self.card.height;
        let stretched = |at: Point| Point::new(at.x, at.y * stretch);
        let middle = stretched(self.place(node));

        let mut places = vec![self.place(node)];
        places.extend(self.nodes().filter(|other| *other != node).map(|other| self.place(other)));
        for (a, b) in self.working_links() {
            let nearest = nearest_on((stretched(a), stretched(b)), middle);
            let to_link = middle.distance(nearest);
            if to_link < 2.0 * CLEARANCE {
                return None;
            }

            let way = middle.direction(nearest);
            let to_corner = (way.x.abs() + way.y.abs()) * self.card.width / 2.0;
            let to_crack = to_corner.midpoint(to_link).min(to_link - CLEARANCE);
            // A border runs midway between two places, so this one puts it where the crack belongs.
            let mirrored = middle.toward(nearest, 2.0 * to_crack / to_link);
            places.push(Point::new(mirrored.x, mirrored.y / stretch));
        }

        // Two equal places would draw their border twice.
        let is_new = |(index, at): &(usize, &Point)| {
            places[..*index].iter().all(|other| other.distance(**at) > 1.0)
        };
        let places = Vec::from_iter(places.iter().enumerate().filter(is_new).map(|(_, at)| *at));
        let groups = Vec::from_iter((0..places.len()).map(|index| u8::from(index > 0)));
        Some(self.borders(&places, &groups, stretch))
    }
}

/// The pieces of a crack with a gap wherever a link crosses them.
fn with_gap(cracks: Vec<Line>, link: Line) -> Vec<Line> {
    let mut pieces = Vec::new();
    for (start, end) in cracks {
        let Some(crossing) = Track::along((start, end)).first_crossing(&[link]) else {
            pieces.push((start, end));
            continue;
        };
        let gap = GAP / start.distance(end);
        pieces.extend((crossing > gap).then(|| (start, start.toward(end, crossing - gap))));
        pieces.extend((crossing + gap < 1.0).then(|| (start.toward(end, crossing + gap), end)));
    }
    pieces
}

/// The point of a line that is nearest to `at`.
fn nearest_on((start, end): Line, at: Point) -> Point {
    let way = start.direction(end);
    let along = (at.x - start.x) * way.x + (at.y - start.y) * way.y;
    start.toward(end, (along / start.distance(end).max(1.0)).clamp(0.0, 1.0))
}
