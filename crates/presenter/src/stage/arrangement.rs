//! Pure functions that position nodes on the stage.
//!
//! Nodes follow the algorithm's layout unless the reader has moved them. Each size of card is tried
//! in a few variants of that layout, and the one wins that best trades the size of the cards against
//! room for messages between them. If a partition's crack would cross a working link, the groups
//! slide apart.

use super::card::Card;
use super::geometry::{Area, Point, Track, between, borders, cos, cross, sin, within};
use super::seating;
use engine::sim::scene::{Seats, Staging};
use engine::sim::sorted::sort_by;
use engine::sim::{Layout, Names, NodeId, Shape, World};
use std::f32::consts::{FRAC_PI_2, TAU};

/// Above this many links, only those in an unusual state are drawn.
const LINKS_DRAWN_MAX: usize = 91;
/// Up to this many nodes slide apart, if a partition's crack would cross a working link.
const SLIDING_MAX: usize = 10;
/// The band at the top that belongs to the buttons and the promise.
pub(super) const BAND: f32 = 38.0;
/// How far the signs at a card's corners stick out.
const RIM: f32 = 8.0;
/// The size of a typical message.
const PILL: (f32, f32) = (90.0, 22.0);
/// A message's offset from its link, so that opposite directions pass each other.
const LANE: f32 = 12.0;
/// Room for a caller and its bubble, from the largest down.
const BUBBLES: [(f32, f32); 4] = [(164.0, 44.0), (118.0, 36.0), (84.0, 32.0), (64.0, 28.0)];

/// A cluster's positions on the stage. Compared by identity, since every change creates a new
/// value.
#[derive(Clone)]
pub struct Arrangement {
    /// What its nodes are called.
    pub names: Names,
    /// The whole stage.
    pub stage: Area,
    /// The part of it that the nodes have.
    pub floor: Area,
    /// The part that the drawings of the whole cluster have.
    pub board: Option<Area>,
    /// The room that the drawings have asked for.
    pub staging: Staging,
    /// The room for drawings in a node's row, seen from its middle.
    pub(super) seat: Option<Area>,
    /// The group of each node, as it was when they were placed; empty without a partition.
    pub groups: Vec<u8>,
    /// The size of all nodes.
    pub card: Card,
    /// The middle of each node.
    pub places: Vec<Point>,
    /// Where each node shows what it was asked; empty if the algorithm takes no commands.
    pub bubbles: Vec<Option<Area>>,
    /// The pairs that talk, the smaller node first.
    pub links: Vec<(NodeId, NodeId)>,
}

impl PartialEq for Arrangement {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Arrangement {
    /// Arranges a cluster in its default positions.
    pub fn new(
        (width, height): (f32, f32),
        layout: &Layout,
        staging: Staging,
        world: &World,
    ) -> Self {
        let (nodes, has_callers) = (world.nodes(), !world.algorithm().commands().is_empty());
        let stage = Area { left: 0.0, top: 0.0, right: width, bottom: height };
        let (floor, board) = seating::divide(stage, &staging);
        let mut trial = Arrangement {
            names: world.names(),
            stage,
            floor,
            board,
            staging,
            seat: None,
            groups: Vec::new(),
            card: Card::default(),
            places: vec![Point::default(); nodes.into()],
            bubbles: Vec::new(),
            links: links(nodes, layout),
        };
        let has_rows = trial.staging.seats == Seats::Rows && trial.line_up(world.groups());
        if !has_rows {
            trial.choose(&layout.shape, world);
        }
        trial.groups = world.groups().to_vec();
        if !has_rows && trial.is_cracked_wrongly() {
            let groups = trial.groups_in_order();
            trial.choose(&Shape::Columns(groups.clone()), world);
            // Many columns are too close together on a narrow stage.
            if trial.is_cracked_wrongly() {
                trial.choose(&Shape::Ring(groups.concat()), world);
            }
        }
        if has_callers {
            trial.place_bubbles();
        }
        trial
    }
    /// Takes the best card and the best variant of a shape.
    fn choose(&mut self, shape: &Shape, world: &World) {
        let algorithm = world.algorithm();
        // On a small stage or in a large cluster, the nodes need all the room that there is.
        let plans_callers = !algorithm.commands().is_empty()
            && self.places.len() <= 8
            && self.stage.right >= 560.0
            && self.stage.bottom >= 320.0;
        let mut cards = Vec::new();
        if let Seats::Inside(width, height) | Seats::Outside(width, height) = self.staging.seats {
            cards.extend(Card::around_drawings(width.into(), height.into()));
        }
        cards.extend(Card::sizes(!algorithm.items().is_empty()));
        let mut best = (f32::MIN, Card::default(), Vec::new());
        for card in cards {
            self.card = card;
            for variant in 0..VARIANTS {
                let Some(cost) = self.rest(shape, variant) else { continue };
                let mut score = self.score() - cost;
                if score > best.0 && self.is_cracked_wrongly() {
                    score -= UNFIT / 2.0;
                }
                if score > best.0 && plans_callers {
                    self.place_bubbles();
                    score -= if self.bubbles.contains(&None) { 100.0 } else { 0.0 };
                }
                if score > best.0 {
                    best = (score, card, self.places.clone());
                }
            }
        }
        (_, self.card, self.places) = best;
    }
    /// The pieces of a partition's crack.
    pub fn cracks(&self) -> Vec<(Point, Point)> {
        borders(&self.places, &self.groups, self.floor.right, self.floor.bottom)
    }
    /// Whether the crack crosses a link within a group.
    pub fn is_cracked_wrongly(&self) -> bool {
        let cracks = if self.places.len() <= SLIDING_MAX { self.cracks() } else { Vec::new() };
        let mut working = self
            .links
            .iter()
            .filter(|(a, b)| self.groups.get(a.index()) == self.groups.get(b.index()));
        working.any(|(a, b)| {
            cracks.iter().any(|crack| cross(self.place(*a), self.place(*b), crack.0, crack.1))
        })
    }
    /// The groups from left to right, each from the top, as they stand now.
    fn groups_in_order(&self) -> Vec<Vec<NodeId>> {
        let mut nodes: Vec<NodeId> = (0..).map(NodeId).take(self.places.len()).collect();
        sort_by(&mut nodes, |a, b| self.place(*a).x.total_cmp(&self.place(*b).x));
        let mut columns: Vec<Vec<NodeId>> = Vec::new();
        let group = |node: &NodeId| self.groups.get(node.index());
        for node in nodes {
            match columns.iter_mut().find(|column| column.first().map(group) == Some(group(&node)))
            {
                Some(column) => column.push(node),
                None => columns.push(vec![node]),
            }
        }
        columns.iter_mut().for_each(|column| {
            sort_by(column, |a, b| self.place(*a).y.total_cmp(&self.place(*b).y))
        });
        columns
    }
    /// The same with some nodes where the reader has put them, in fractions of the stage.
    pub fn moved(&self, moved: &[Option<Point>]) -> Self {
        let mut this = self.clone();
        for (place, moved) in this.places.iter_mut().zip(moved) {
            if let Some(at) = moved {
                *place = self.clamp(Point::new(at.x * self.stage.right, at.y * self.stage.bottom));
            }
        }
        if !this.bubbles.is_empty() {
            this.place_bubbles();
        }
        this
    }
    /// The nearest place to `at` at which a whole card can be seen.
    pub fn clamp(&self, at: Point) -> Point {
        self.floor.grown(-self.card.width / 2.0 - 2.0, -self.card.height / 2.0 - 2.0).nearest(at)
    }
    /// Where a node stands.
    pub fn place(&self, node: NodeId) -> Point {
        self.places.get(node.index()).copied().unwrap_or_default()
    }
    /// A node's card.
    pub fn body(&self, node: NodeId) -> Area {
        Area::around(self.place(node), self.card.width, self.card.height)
    }
    /// The card at that place, with the things that it holds.
    fn taken(&self, at: Point) -> Area {
        let body = Area::around(at, self.card.width, self.card.height);
        Area { bottom: body.bottom + self.card.overhang, ..body }
    }
    /// Whether an area is on the stage and clear of all nodes.
    pub fn is_free(&self, area: &Area) -> bool {
        self.floor.holds(area) && !self.places.iter().any(|at| self.taken(*at).meets(area))
    }
    /// Whether links in their normal state are drawn too.
    pub fn draws_all_links(&self) -> bool {
        self.links.len() <= LINKS_DRAWN_MAX
    }
    /// The piece of the line between two nodes that can be seen.
    pub fn line(&self, a: NodeId, b: NodeId) -> (Point, Point) {
        let left = |node| Point::new(self.body(node).left, self.place(node).y);
        if self.has_rows() {
            return (left(a), left(b));
        }
        between((self.place(a), self.place(b)), &self.body(a), &self.body(b))
    }
    /// The path on which a mark of that size goes from the edge of one node to the edge of another,
    /// to the right of their link.
    pub fn track(&self, from: NodeId, to: NodeId, (width, height): (f32, f32)) -> Track {
        let (a, b) = (self.place(from), self.place(to));
        let clear = |at| self.taken(at).grown(width / 2.0 + 2.0, height / 2.0 + 2.0);
        if self.has_rows() {
            // A message to the node itself goes round a small loop.
            let (loop_y, bow) = if from == to { (8.0, -16.0) } else { (0.0, self.bow(from, to)) };
            let (start, end) = self.line(from, to);
            let (start, end) = (start.plus(-7.0, -loop_y), end.plus(-7.0, loop_y));
            return Track { start, end, way: start.direction(end), bow: bow + 7.0 };
        }
        if from == to {
            // Along the edge that faces the middle of the stage.
            let y = if a.y < self.floor.middle().y { clear(a).bottom } else { clear(a).top };
            let (start, end) = (Point::new(a.x - 20.0, y), Point::new(a.x + 20.0, y));
            return Track { start, end, way: start.direction(end), bow: 0.0 };
        }
        let way = a.direction(b);
        let lane = (height / 2.0 + 1.0).max(LANE).min(self.card.height / 2.0);
        let aside = |at: Point| at.plus(-way.y * lane, way.x * lane);
        let (start, end) = between((aside(a), aside(b)), &clear(a), &clear(b));
        Track { start, end, way, bow: 0.0 }
    }

    /// Puts the nodes into one variant of a shape, and returns what that variant costs. `None` if the
    /// shape has no such variant.
    fn rest(&mut self, shape: &Shape, variant: u8) -> Option<f32> {
        let Area { right: width, bottom: height, .. } = self.floor;
        let margin = if width < 480.0 { RIM + 2.0 } else { width * 0.04 };
        let rim = if self.card.has_name() { RIM } else { 0.0 };
        let bottom = height - (height * 0.04).max(self.card.overhang + 4.0);
        let field = Area { left: margin, top: BAND + rim, right: width - margin, bottom };
        let field = field.grown(-self.card.width / 2.0, -self.card.height / 2.0);
        let (middle, reach) =
            (field.middle(), Point::new(field.width() / 2.0, field.height() / 2.0));
        if variant > 0 && reach.x.min(reach.y) < 0.0 {
            return None;
        }
        let (offsets, cost) = match shape {
            Shape::Ring(_) if self.places.len() == 1 => (Vec::new(), 0.0),
            Shape::Ring(around) => ring(around, reach, variant)?,
            Shape::Columns(all) => self.columns(all, reach, variant)?,
        };
        self.places.fill(middle);
        for (node, offset) in offsets {
            if let Some(at) = self.places.get_mut(node.index()) {
                *at = middle.plus(offset.x, offset.y);
            }
        }
        Some(cost + if reach.x.min(reach.y) < 0.0 { UNFIT } else { 0.0 })
    }

    /// Columns from left to right, or in the odd variants rows from top to bottom. Higher variants bend
    /// a column that is long or whose nodes talk to each other, and the last ones fold a chain.
    fn columns(&self, columns: &[Vec<NodeId>], reach: Point, variant: u8) -> Option<Variant> {
        const BENDS: [f32; 5] = [0.0, 0.6, 1.15, 1.7, 2.3];
        let is_turned = variant % 2 == 1;
        let turned = |at: Point| if is_turned { Point::new(at.y, at.x) } else { at };
        let card = turned(Point::new(self.card.width, self.card.height + self.card.overhang));
        let (reach, last) = (turned(reach), columns.len().saturating_sub(1));
        let bend = BENDS.get(usize::from(variant / 2));
        if bend.is_none() && (last < 2 || columns.iter().any(|nodes| nodes.len() > 1)) {
            return None;
        }
        let mut offsets = Vec::new();
        for (column, nodes) in columns.iter().enumerate() {
            let x = spread(column, last) * reach.x;
            let gaps = nodes.len().saturating_sub(1);
            let talks = self.links.iter().any(|(a, b)| nodes.contains(a) && nodes.contains(b));
            let is_long = gaps as f32 * (card.y + GAP) > 2.0 * reach.y;
            let y = if talks { reach.y } else { reach.y.min(gaps as f32 * (card.y + 90.0) / 2.0) };
            for (row, node) in nodes.iter().enumerate() {
                let off = spread(row, gaps);
                let at = match bend {
                    None => Point::new(x, if column % 2 == 0 { -reach.y } else { reach.y }),
                    Some(bend) if *bend > 0.0 && gaps > 1 && (talks || is_long) => {
                        const ARC: f32 = 1.25;
                        let depth = bend * (card.x + 16.0) * if column == 0 { 1.0 } else { -1.0 };
                        let inward = (1.0 - cos(off * ARC)) / (1.0 - cos(ARC));
                        Point::new(x + depth * inward, y * sin(off * ARC) / sin(ARC))
                    }
                    Some(_) => Point::new(x, off * y),
                };
                offsets.push((*node, turned(at)));
            }
        }
        let cost = bend.map_or(30.0, |bend| bend * 8.0) + if is_turned { 45.0 } else { 0.0 };
        Some((offsets, cost))
    }

    /// How good the present places are.
    fn score(&self) -> f32 {
        let gap = if self.card.has_name() { GAP / 2.0 } else { 0.5 };
        let crowded = self.places.iter().enumerate().any(|(index, at)| {
            let area = self.taken(*at).grown(2.0 * gap, 2.0 * gap);
            !Area { top: BAND - 0.05, ..self.floor }.holds(&self.taken(*at))
                || self.places.iter().skip(index + 1).any(|other| self.taken(*other).meets(&area))
        });
        if crowded {
            // If nothing fits, the smallest card wins.
            return -UNFIT - self.card.width;
        }
        if !self.draws_all_links() {
            return self.card.worth;
        }
        let (mut sum, mut least, mut crossing) = (0.0, 50.0f32, 0.0);
        for (a, b) in &self.links {
            let room = self.track(*a, *b, PILL).length().clamp(-50.0, 120.0);
            (sum, least) = (sum + room, least.min(room));
            let line = self.line(*a, *b);
            let mut others = (0..).map(NodeId).take(self.places.len()).filter(|n| n != a && n != b);
            if others.any(|node| within(line, &self.body(node).grown(4.0, 4.0)).is_some()) {
                crossing += 1.0;
            }
        }
        let links = self.links.len().max(1) as f32;
        // Among many links, some are bound to be short.
        let least = least * if links > 12.0 { 0.4 } else { 0.9 };
        // A wide stage can afford large cards.
        let worth = self.card.worth * if self.stage.right < 560.0 { 1.0 } else { 1.5 };
        worth + 0.8 * sum / links + least - 400.0 * crossing / links
    }

    /// Finds room beside each node for a caller and its bubble: never over a node, and if possible
    /// over no link and no other bubble.
    fn place_bubbles(&mut self) {
        self.bubbles.clear();
        if self.has_rows() {
            self.bubbles = self.places.iter().map(|at| Some(self.bubble_in_row(*at))).collect();
            return;
        }
        let (below_band, cracks) =
            (Area { top: BAND, ..self.floor.grown(-3.0, -3.0) }, self.cracks());
        for at in &self.places {
            let taken = self.taken(*at);
            let mut best: Option<(f32, Area)> = None;
            for (size, (width, height)) in BUBBLES.into_iter().enumerate() {
                let around = taken.grown(width / 2.0 + height * 0.27, height * 0.77);
                let inside = below_band.grown(-width / 2.0, -height / 2.0);
                let (x, y) = (width / 2.0, height / 2.0);
                let spots = [0.0, -1.0, 1.0].into_iter().flat_map(|off| {
                    let across = [around.top, around.bottom].map(|y| Point::new(at.x + off * x, y));
                    let beside = [around.left, around.right].map(|x| Point::new(x, at.y + off * y));
                    across.into_iter().chain(beside).map(move |spot| (spot, off * off))
                });
                for (spot, shifted) in spots {
                    let area = Area::around(inside.nearest(spot), width, height);
                    let parts =
                        |crack: &(Point, Point)| cross(*at, area.middle(), crack.0, crack.1);
                    if !self.is_free(&area.grown(2.0, 2.0)) || cracks.iter().any(parts) {
                        continue;
                    }
                    let lanes = area.grown(LANE, LANE);
                    let links = self.links.iter().take(LINKS_DRAWN_MAX);
                    let covered =
                        links.filter(|(a, b)| within(self.line(*a, *b), &lanes).is_some());
                    let others = self.bubbles.iter().flatten().filter(|other| other.meets(&area));
                    let cost = (3 * covered.count() + 8 * others.count() + size * size) as f32;
                    let cost = cost + shifted / 2.0;
                    if best.is_none_or(|(least, _)| cost < least) {
                        best = Some((cost, area));
                    }
                }
            }
            self.bubbles.push(best.map(|(_, area)| area));
        }
    }
}

/// How many variants a shape has at most.
const VARIANTS: u8 = 12;
/// The least gap between two cards with names.
const GAP: f32 = 8.0;
/// What it costs if cards overlap or leave the stage.
const UNFIT: f32 = 10_000.0;

/// The offsets of nodes from the middle, and a cost for straying from the plain shape.
type Variant = (Vec<(NodeId, Point)>, f32);

/// The place of `index` among `last + 1` things that are spread evenly from -1 to 1.
fn spread(index: usize, last: usize) -> f32 {
    if last == 0 { 0.0 } else { index as f32 / last as f32 * 2.0 - 1.0 }
}

/// The pairs that talk.
fn links(nodes: u16, layout: &Layout) -> Vec<(NodeId, NodeId)> {
    let pair = |a: u16| (a + 1..nodes).map(move |b| (NodeId(a), NodeId(b)));
    match &layout.linked {
        Some(linked) => linked.iter().map(|(a, b)| (*a.min(b), *a.max(b))).collect(),
        None => (0..nodes).flat_map(pair).collect(),
    }
}

/// Clockwise from the top, stretched to touch all four sides. Higher variants move nodes from the
/// sides toward the top and the bottom, or the other way.
fn ring(around: &[NodeId], reach: Point, variant: u8) -> Option<Variant> {
    let skew = *[0.0, 0.12, -0.12, 0.24, -0.24].get(usize::from(variant))?;
    if let [only] = around {
        // The middle may be taken by a hub.
        return Some((vec![(*only, Point::new(reach.x, 0.0))], 0.0));
    }
    let count = around.len() as f32;
    // An even number has two nodes at the top, and two alone stand side by side.
    let first = if around.len().is_multiple_of(2) { -0.5 } else { 0.0 };
    let on_circle = |index: usize| {
        let angle = (index as f32 + first) / count * TAU - FRAC_PI_2;
        let angle = angle + skew * sin(2.0 * angle);
        Point::new(cos(angle), sin(angle))
    };
    let points = || (0..around.len()).map(on_circle);
    let (right, top, bottom) = points()
        .fold((0.01f32, 1.0f32, -1.0f32), |(right, top, bottom), at| {
            (right.max(at.x), top.min(at.y), bottom.max(at.y))
        });
    let stretched = |at: Point| {
        let y = (2.0 * at.y - top - bottom) / (bottom - top).max(0.5);
        Point::new(at.x / right * reach.x, y * reach.y)
    };
    Some((around.iter().copied().zip(points().map(stretched)).collect(), skew.abs() * 40.0))
}
