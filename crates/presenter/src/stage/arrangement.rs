//! Pure functions that position nodes on the stage.
//!
//! Nodes follow the algorithm's layout unless the reader has moved them. Each size of card is tried
//! in a few variants of that layout, and the one wins that best trades the size of the cards against
//! room for messages between them. If a partition's crack would cross a working link, the groups
//! slide apart. A single node that is cut off gets a crack around it instead.

use super::card::Card;
use super::geometry::{Area, Point, Track, between, within};
use super::plan::Oval;
use super::shapes::{VARIANTS, ring};
use super::{crack, seating};
use crate::run::Run;
use engine::sim::scene::{Board, Seats, Staging};
use engine::sim::sorted::sort_by;
use engine::sim::{Layout, Names, NodeId, Shape, World};

/// Above this many links, only those in an unusual state are drawn.
const LINKS_DRAWN_MAX: usize = 91;
/// The band at the top that belongs to the buttons and the promise.
pub const BAND: f32 = 38.0;
/// A stage of less height is low.
const LOW: f32 = 340.0;
/// How far the signs at a card's corners stick out.
const RIM: f32 = 8.0;
/// The size of a typical message.
const PILL: (f32, f32) = (80.0, 22.0);
/// The least gap between two cards with names.
pub(super) const GAP: f32 = 8.0;
/// Drawings hang outside only if they leave the ring of nodes this high.
const RING_HEIGHT_MIN: f32 = 130.0;
/// What it costs if cards overlap or leave the stage.
const UNFIT: f32 = 10_000.0;
/// What it costs if a link passes through the middle of a node.
const PIERCED: f32 = 70.0;
/// The length that a link needs for a message's symbol, and for a crack beside that.
const LINK_MIN: (f32, f32) = (28.0, 48.0);
/// What each pixel costs that the shortest link lacks.
const LINK_MIN_COST: f32 = 3.0;
/// Cards that cover more of the floor than this share leave names and callers too little.
const COVERED_MAX: f32 = 0.42;
/// What it would cost to cover a whole floor more.
const CROWDING_COST: f32 = 900.0;
/// Up to this many links, a reader can follow each one.
const LINKS_FEW: f32 = 12.0;

/// A cluster's positions on the stage. Compared by identity, since every change creates a new
/// value.
#[derive(Clone)]
pub struct Arrangement {
    /// What its nodes are called.
    pub names: Names,
    /// The whole stage.
    pub stage: Area,
    /// The line at its top that is kept for the scene's headline.
    pub headline: Option<Area>,
    /// The part of it that the nodes have, below the buttons and the headline.
    pub floor: Area,
    /// The part that the drawings of the whole cluster have.
    pub board: Option<Area>,
    /// The part that the scene's strip has.
    pub strip: Option<Area>,
    /// The room that the drawings have asked for.
    pub staging: Staging,
    /// The room for each node's drawings, seen from its middle; empty unless they hang outside.
    pub(super) hung: Vec<Area>,
    /// Where the clients stand, if they have a row above the nodes'.
    pub(super) clients: Option<Point>,
    /// The circle that the nodes stand on, if their plan has one.
    pub(super) oval: Oval,
    /// The boxes that they stand in, if their plan has any.
    pub boxes: Vec<Area>,
    /// The group of each node, as it was when they were placed; empty without a partition.
    pub groups: Vec<u8>,
    /// The size of all nodes.
    pub card: Card,
    /// The middle of each node.
    pub places: Vec<Point>,
    /// The pairs that usually talk, the smaller node first.
    pub links: Vec<(NodeId, NodeId)>,
}

impl PartialEq for Arrangement {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Arrangement {
    /// Arranges a cluster in its default positions. On a low stage, the headline gives way if it
    /// would cost the nodes their state or their drawings.
    pub fn new(
        (width, height): (f32, f32),
        layout: &Layout,
        staging: Staging,
        world: &World,
    ) -> Self {
        let stage = Area { left: 0.0, top: 0.0, right: width, bottom: height };
        let headline = seating::headline(stage, &staging);
        let below = Self::below(headline, stage, layout, staging, world);
        if headline.is_none() || height >= LOW {
            return below;
        }

        let bare = Self::below(None, stage, layout, below.staging.clone(), world);
        match (bare.detail() > below.detail(), below.has_whole_board()) {
            (false, _) => below,
            (true, false) => bare,
            // The board keeps its headline, and only the network takes that line.
            (true, true) => Arrangement { headline, board: below.board, ..bare },
        }
    }

    /// The arrangement of a run with its own drawings. A node's view knows of no partition.
    pub fn of(size: (f32, f32), run: &Run) -> Self {
        let timeline = run.timeline();
        let world = timeline.clock().world();
        let layout = world.algorithm().layout(world.nodes(), world.params());
        let mut arranged = Self::new(size, &layout, run.staging(), world);
        if let Some(trimming) = &run.trimming {
            arranged.put_at(&trimming.trim.places);
        }
        if run.has_eyes() {
            arranged.groups.clear();
        }
        arranged
    }

    /// Puts the first nodes at these places, in percent of the room that their middles have.
    fn put_at(&mut self, places: &[(u8, u8)]) {
        let margin = (self.floor.width() * 0.03).max(RIM);
        let room = self.floor.grown(-self.card.width / 2.0 - margin, -self.card.height / 2.0 - RIM);
        for (at, (x, y)) in self.places.iter_mut().zip(places) {
            let left = room.left + f32::from(*x) / 100.0 * room.width();
            let top = room.top + f32::from(*y) / 100.0 * room.height();
            *at = Point::new(left, top);
        }
    }

    /// How many of these it shows: the nodes' names, their state, their drawings, and the board.
    fn detail(&self) -> u8 {
        let shown = [
            self.card.has_name(),
            self.card.lines > 0,
            self.seat(NodeId(0)).is_some(),
            self.board.is_some(),
        ];
        shown.into_iter().map(u8::from).sum()
    }

    /// The arrangement below the line of a headline, or without one.
    fn below(
        headline: Option<Area>,
        stage: Area,
        layout: &Layout,
        staging: Staging,
        world: &World,
    ) -> Self {
        let nodes = world.nodes();
        let open = seating::open(stage, &staging, headline);
        let strip = seating::strip(open, &staging, nodes);
        let (floor, board) = seating::divide(stage, open, &staging, strip, nodes);
        let mut trial = Arrangement {
            names: world.names(),
            stage,
            headline,
            floor,
            board,
            strip,
            links: links(nodes, layout, &staging),
            staging,
            hung: Vec::new(),
            oval: Oval::default(),
            boxes: Vec::new(),
            clients: None,
            groups: Vec::new(),
            card: Card::default(),
            places: vec![Point::default(); nodes.into()],
        };

        if trial.follow_plan() {
            trial.groups = trial.shown_groups(world);
            return trial;
        }

        // Lanes keep their order if only single nodes are cut off.
        let sides = if crack::cut_off(world.groups()).is_some() { &[] } else { world.groups() };
        let has_lanes = trial.staging.board == Board::Across && trial.line_up(sides);
        if !has_lanes {
            trial.choose(&layout.shape, world);
            trial.try_ring(&layout.shape, world);
        }

        trial.groups = world.groups().to_vec();
        for shape in trial.parted_shapes(&layout.shape) {
            if !has_lanes && trial.is_cracked_wrongly() {
                trial.choose(&shape, world);
            }
        }
        trial
    }
    /// Takes the best card and the best variant of a shape.
    fn choose(&mut self, shape: &Shape, world: &World) {
        // A board beside the nodes shows what they hold.
        let has_board = self.board.is_some() && !self.has_whole_board();
        let plain = Card::sizes(!has_board && !world.algorithm().items().is_empty());
        // On a low floor, upright cards would leave messages no room.
        let tallest = self.floor.height() / 3.0;
        let plain = plain.filter(|card| !card.is_upright() || card.height <= tallest);
        let mut best_score = f32::MIN;
        let mut best = self.clone();
        let mut best_variant = 0;

        let drawn = Card::with_drawings(self.staging.seats);
        for card in self.grown_card().into_iter().chain(drawn).chain(plain) {
            self.card = card;
            for variant in 0..VARIANTS {
                let Some(cost) = self.rest(shape, variant) else { continue };
                let mut score = self.score() - cost;
                if score > best_score && self.is_cracked_wrongly() {
                    score -= UNFIT / 2.0;
                }
                if score > best_score && self.hang_drawings() {
                    best_score = score;
                    best = self.clone();
                    best_variant = variant;
                }
            }
        }
        *self = best;
        self.grow(shape, best_variant);
    }
    /// Puts all nodes on one ring, if that is better than columns that hide a link, or than a shape that
    /// has no room for drawings.
    fn try_ring(&mut self, shape: &Shape, world: &World) {
        let lacks_drawings = self.staging.seats != Seats::None && self.seat(NodeId(0)).is_none();
        let around = match shape {
            _ if !self.draws_all_links() => return,
            Shape::Columns(columns) if lacks_drawings || self.hidden_links() > 0 => {
                columns.concat()
            }
            // A hub leaves the middle.
            Shape::Ring(around) if lacks_drawings && around.len() < self.places.len() => {
                self.nodes().collect()
            }
            _ => return,
        };

        let mut ring = self.clone();
        ring.choose(&Shape::Ring(around), world);
        if ring.score() > self.score() {
            *self = ring;
        }
    }
    /// The shapes in which each group stands together, from the one that moves the nodes least.
    fn parted_shapes(&self, shape: &Shape) -> Vec<Shape> {
        let mut shapes = Vec::new();
        if let Shape::Ring(around) = shape {
            shapes.push(Shape::Ring(self.grouped(around).concat()));
        }

        let mut nodes = Vec::from_iter(self.nodes());
        sort_by(&mut nodes, |a, b| self.place(*a).x.total_cmp(&self.place(*b).x));
        let mut columns = self.grouped(&nodes);
        for column in &mut columns {
            sort_by(column, |a, b| self.place(*a).y.total_cmp(&self.place(*b).y));
        }

        // Many columns are too close together on a narrow stage.
        let ring = Shape::Ring(columns.concat());
        shapes.extend([Shape::Columns(columns), ring]);
        shapes
    }
    /// These nodes by group, in the order in which the groups first appear.
    fn grouped(&self, nodes: &[NodeId]) -> Vec<Vec<NodeId>> {
        let group = |node: &NodeId| self.groups.get(node.index());
        let mut sides: Vec<Vec<NodeId>> = Vec::new();
        for node in nodes {
            match sides.iter_mut().find(|side| side.first().map(group) == Some(group(node))) {
                Some(side) => side.push(*node),
                None => sides.push(vec![*node]),
            }
        }
        sides
    }
    /// The group of each node that is drawn; empty without a partition.
    pub fn shown_groups(&self, world: &World) -> Vec<u8> {
        world.groups().iter().copied().take(self.places.len()).collect()
    }
    /// All nodes that are drawn.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..).map(NodeId).take(self.places.len())
    }
    /// The same with some nodes where the reader has put them, in fractions of the stage.
    pub fn moved(&self, moved: &[Option<Point>]) -> Self {
        let mut this = self.clone();
        for (place, moved) in this.places.iter_mut().zip(moved) {
            if let Some(at) = moved {
                *place = self.clamp(Point::new(at.x * self.stage.right, at.y * self.stage.bottom));
            }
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
    pub(super) fn taken(&self, at: Point) -> Area {
        let body = Area::around(at, self.card.width, self.card.height);
        Area { bottom: body.bottom + self.card.overhang, ..body }
    }
    /// Whether links in their normal state are drawn too.
    pub fn draws_all_links(&self) -> bool {
        self.links.len() <= LINKS_DRAWN_MAX
    }
    /// The piece of the line between two nodes that can be seen.
    pub fn line(&self, a: NodeId, b: NodeId) -> (Point, Point) {
        if self.has_lanes() {
            let side = if self.has_rows() { 0.5 } else { -0.5 };
            let edge = |node| self.place(node).plus(side * self.card.width, 0.0);
            return (edge(a), edge(b));
        }
        between((self.place(a), self.place(b)), &self.body(a), &self.body(b))
    }
    /// The way of a message from the edge of one node to the edge of another, on their link.
    pub fn way(&self, from: NodeId, to: NodeId) -> Track {
        if self.has_rows() {
            return Track { bow: self.bow(from, to), ..Track::along(self.line(from, to)) };
        }

        let [sender, recipient] = self.ends(from, to);
        if from == to {
            // Along the edge that faces the middle of the stage.
            let is_above = sender.middle().y < self.floor.middle().y;
            let y = if is_above { sender.bottom } else { sender.top };
            return Track::along((
                Point::new(sender.left + RIM, y),
                Point::new(sender.right - RIM, y),
            ));
        }

        let way = self.place(from).direction(self.place(to));
        let (start, end) = between((self.place(from), self.place(to)), &sender, &recipient);
        Track { start, end, way, bow: 0.0 }
    }
    /// What stands at both ends of that way.
    pub(super) fn ends(&self, from: NodeId, to: NodeId) -> [Area; 2] {
        [from, to].map(|node| self.taken(self.place(node)))
    }

    /// Puts the nodes into one variant of a shape, and returns what that variant costs. `None` if the
    /// shape has no such variant.
    pub(super) fn rest(&mut self, shape: &Shape, variant: u8) -> Option<f32> {
        let Area { right: width, bottom: height, .. } = self.floor;
        let margin = if width < 480.0 { RIM + 2.0 } else { width * 0.03 };
        let rim = if self.card.has_name() { RIM } else { 0.0 };
        // On a phone, the promise may take a third line.
        let is_below_promise = self.stage.bottom > self.stage.right && self.headline.is_none();
        let rim = if is_below_promise { 2.0 * rim } else { rim };
        let bottom = height - self.card.overhang - 6.0;
        let field = Area { left: margin, top: self.floor.top + rim, right: width - margin, bottom };
        let outside = self.card.hangs.map_or(0.0, |(_, height)| height);
        let field = field.grown(-self.card.width / 2.0, -self.card.height / 2.0 - outside);
        let (middle, reach) =
            (field.middle(), Point::new(field.width() / 2.0, field.height() / 2.0));
        let is_flattened =
            outside > 0.0 && self.places.len() > 2 && field.height() < RING_HEIGHT_MIN;
        if is_flattened || (variant > 0 && reach.x.min(reach.y) < 0.0) {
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

    /// Whether cards touch each other, or leave the floor.
    pub(super) fn is_crowded(&self) -> bool {
        let gap = if self.card.has_name() { GAP / 2.0 } else { 0.5 };
        self.places.iter().enumerate().any(|(index, at)| {
            let area = self.taken(*at).grown(2.0 * gap, 2.0 * gap);
            !self.floor.grown(0.0, 0.05).holds(&self.taken(*at))
                || self.places.iter().skip(index + 1).any(|other| self.taken(*other).meets(&area))
        })
    }

    /// How good the present places are.
    fn score(&self) -> f32 {
        if self.is_crowded() {
            // If nothing fits, the smallest card wins.
            return -UNFIT - self.card.width;
        }
        if !self.draws_all_links() {
            return self.card.worth;
        }
        let mut sum = 0.0;
        let mut least = 50.0_f32;
        for (a, b) in &self.links {
            let track = self.way(*a, *b).clear_of(self.ends(*a, *b), PILL);
            let room = track.length().clamp(-100.0, 120.0);
            sum += room;
            least = least.min(room);
        }

        let hidden = self.hidden_links() as f32;
        let links = self.links.len().max(1) as f32;
        // Among many links, some are bound to be short.
        let least = least * if links > LINKS_FEW { 0.4 } else { 0.9 };
        // A wide stage can afford large cards.
        let worth = self.card.worth * if self.stage.right < 560.0 { 1.0 } else { 1.5 };
        // The more links there are, the less anybody follows a single one.
        let attention = (LINKS_FEW / links).min(1.0);
        let hiding = 400.0 * hidden / links + 70.0 * hidden.min(1.0);
        let piercing = if hidden > 0.0 && self.has_pierced_node() { PIERCED } else { 0.0 };
        let crowding = CROWDING_COST * (self.covered() - COVERED_MAX).max(0.0);
        let costs = self.cramping() + crowding + attention * (hiding + piercing);
        worth + 0.8 * sum / links + least - costs
    }

    /// What it costs that a link is short. A narrow stage has less to give, so it costs less there.
    fn cramping(&self) -> f32 {
        let is_enlarged = match self.staging.seats {
            Seats::Inside(_, height) | Seats::Outside(_, height) => self.card.drawn > height.into(),
            _ => false,
        };
        let shortest = self.shortest_link();
        let lacking = |least: f32| LINK_MIN_COST * (least - shortest).max(0.0);
        let is_wide = self.stage.right >= seating::WIDE;
        match (self.links.len() as f32 <= LINKS_FEW, is_wide) {
            (true, _) if is_enlarged => 2.0 * lacking(LINK_MIN.1),
            (true, true) => lacking(LINK_MIN.1) + lacking(LINK_MIN.0),
            (true, false) => lacking(LINK_MIN.1) / 2.0 + lacking(LINK_MIN.0),
            (false, true) => 2.0 * lacking(LINK_MIN.0),
            (false, false) => lacking(LINK_MIN.0),
        }
    }

    /// How many links pass behind a node, or so near that their messages do.
    pub(super) fn hidden_links(&self) -> usize {
        self.links_through(|node| self.body(node).grown(GAP, GAP))
    }

    /// Whether a link passes through the middle of a node, so that no crack could run between the two.
    fn has_pierced_node(&self) -> bool {
        self.links_through(|node| Area::around(self.place(node), 12.0, 12.0)) > 0
    }

    /// How many links pass through this part of a node that is not at one of their ends.
    fn links_through(&self, part: impl Fn(NodeId) -> Area) -> usize {
        let passes = |(a, b): &&(NodeId, NodeId)| {
            let line = self.line(*a, *b);
            let mut others = self.nodes().filter(|node| node != a && node != b);
            others.any(|node| within(line, &part(node)).is_some())
        };
        self.links.iter().filter(passes).count()
    }
}

/// The pairs that usually talk.
fn links(nodes: u16, layout: &Layout, staging: &Staging) -> Vec<(NodeId, NodeId)> {
    let pair = |a: u16| (a + 1..nodes).map(move |b| (NodeId(a), NodeId(b)));
    let mut links: Vec<_> = match &layout.linked {
        Some(linked) => linked.iter().map(|(a, b)| (*a.min(b), *a.max(b))).collect(),
        None => (0..nodes).flat_map(pair).collect(),
    };
    links.retain(|link| !staging.spare_links.contains(link));
    links
}
