//! A story's picture: the stage with fewer parts and other words, or with plain cards.

use engine::sim::scene::{Board, Fill, Look, Piece, Plan, Scene, Seat, Seats, Slots, Staging};
use engine::sim::{Flight, NodeId, Tone, World};
use lessons::story::{Part, Trim};

/// How one step shows its run.
#[derive(Clone, PartialEq, Debug)]
pub struct Trimming {
    /// The story's picture.
    pub trim: Trim,
    /// The node whose knowledge is all that it shows.
    pub eyes: Option<NodeId>,
    /// When the step begins, in virtual microseconds. Earlier losses have no cross.
    pub from_us: u64,
}

impl Trimming {
    /// Whether it draws this. Of a node's view, only the cards are left.
    pub fn has(&self, part: Part) -> bool {
        self.trim.has(part) && (self.eyes.is_none() || part == Part::Seats)
    }

    /// Whether it shows only that this node exists.
    pub fn hides(&self, node: NodeId) -> bool {
        self.eyes.is_some_and(|eyes| eyes != node)
    }

    /// What a message is called, and its color if it has one; `None` if it isn't drawn.
    pub fn message(&self, flight: &Flight, world: &World) -> Option<(String, Option<Tone>)> {
        let usual = world.names().within(&world.algorithm().label(&*flight.payload));
        let directed = format!("{}>{} {usual}", flight.id.from, flight.id.to);
        let is_directed = self.trim.labels.iter().any(|label| label.of == directed);
        let (label, tone) = self.trim.label(if is_directed { &directed } else { &usual });
        (!label.is_empty() && self.eyes.is_none()).then_some((label, tone))
    }

    /// The room that it needs of what the algorithm asks for.
    pub fn staging(&self, mut own: Staging, nodes: u16) -> Staging {
        let has = |part| self.trim.has(part);
        own.has_headline &= has(Part::Headline);
        own.has_knobs = own.has_knobs && has(Part::Legend) || has(Part::Slider);
        if !has(Part::Strip) {
            own.strip = 0;
        }
        if !has(Part::Seats) {
            own.seats = Seats::None;
        }
        if !has(Part::Board) {
            own.board = Board::None;
            if own.plan == Plan::Row || self.trim.has_cards() {
                own.plan = Plan::Free;
            }
        }
        if self.trim.has_cards() {
            own.seats = if nodes <= 3 { Seats::Inside(112, 50) } else { Seats::Inside(88, 36) };
            own.grows = true;
        }
        own
    }

    /// What it keeps of the algorithm's scene.
    pub fn scene(&self, mut scene: Scene, world: &World) -> Scene {
        self.leave_out(&mut scene);
        scene.for_each_piece(&mut |piece| {
            piece.tone = self.trim.label(&piece.text).1.unwrap_or(piece.tone);
        });
        scene.for_each_text(&|text| *text = self.trim.label(text).0);
        scene.harms.retain(|(_, words)| !words.is_empty());

        for node in (0..world.nodes()).map(NodeId) {
            let held = match () {
                () if self.hides(node) => {
                    Some(Piece::new(0_u8, "?", Tone::Neutral).fill(Fill::Empty))
                }
                () => self.held(node, world),
            };
            if let Some(piece) = held {
                scene.put(Seat::Node(node), Slots::default().pieces([piece]).is_stretched(true));
            }
        }
        let colored = world.in_flight_unordered().filter_map(|flight| {
            Some((flight.id, Look::default().tone(self.message(flight, world)?.1?)))
        });
        scene.message_looks.splice(0..0, colored);
        scene
    }

    fn leave_out(&self, scene: &mut Scene) {
        let mut on_board = 0;
        scene.drawings.retain(|(seat, _)| match seat {
            Seat::Node(node) => {
                let is_kept = self.trim.seats.is_empty() || self.trim.seats.contains(node);
                self.has(Part::Seats) && is_kept && !self.trim.has_cards() && !self.hides(*node)
            }
            Seat::Board => {
                on_board += 1;
                let is_kept =
                    self.trim.board.is_empty() || self.trim.board.contains(&(on_board - 1));
                self.has(Part::Board) && is_kept
            }
            Seat::Floor | Seat::Link(..) | Seat::Clients => self.has(Part::Board),
        });
        scene.knobs.clear();
        scene.headline.take_if(|_| !self.has(Part::Headline));
        scene.strip.take_if(|_| !self.has(Part::Strip));
        scene.documents.take_if(|_| !self.has(Part::Seats));
        scene.legend.retain(|_| self.has(Part::Legend));
        scene.harms.retain(|_| self.has(Part::Harms));
        scene.arrows.retain(|_| self.has(Part::Arrows));
        scene.regions.retain(|_| self.has(Part::Arrows));
        if self.trim.has_cards() {
            scene.message_looks.clear();
            scene.node_looks.retain(|_| self.has(Part::Roles));
        }
    }

    /// The one value on a node's plain card.
    fn held(&self, node: NodeId, world: &World) -> Option<Piece> {
        let algorithm = world.algorithm();
        let view = self.trim.has_cards().then(|| algorithm.view(world, node))?;
        let value = self.trim.holds.iter().find_map(|name| match name.as_str() {
            "role" => Some(algorithm.role(world, node)?.label.into_owned()),
            "badge" => Some(view.badge.clone()),
            _ => Some(view.fields.iter().find(|field| field.name == name)?.value.clone()),
        })?;
        let (text, tone) = self.trim.label(&value);
        (!text.is_empty()).then(|| Piece::new(0_u8, text, tone.unwrap_or(Tone::Pending)))
    }
}
