//! Nodes whose places a drawing depends on: a row above its columns, and a circle.

use super::arrangement::Arrangement;
use super::card::Card;
use super::geometry::{Point, turned};
use engine::sim::scene::Plan;

/// The margin around the nodes of a plan.
const MARGIN: f32 = 8.0;
/// The least and the greatest width of a card in a row, and its share of its column.
const ROW_CARD: (f32, f32) = (48.0, 230.0);
const ROW_SHARE: f32 = 0.66;
/// How much longer than its other axis an axis of the circle may be.
const OVALNESS: f32 = 1.25;
/// On a low floor, the circle stays this wide, from its middle.
const REACH_MIN: f32 = 205.0;
/// In how many steps nodes that stand too close move from their places toward even gaps.
const EVENING_STEPS: u8 = 5;

/// The circle of a [`Plan::Circle`], as it is drawn.
#[derive(Clone, Default)]
pub(super) struct Oval {
    middle: Point,
    reach: Point,
    /// Each node's place on the circle, and the place at which it stands.
    places: Vec<(f64, f64)>,
}

impl Oval {
    /// Where a place is drawn. Between two nodes, it keeps its share of their gap.
    fn at(&self, turns: f64, outward: f32) -> Point {
        let (Some(first), Some(last)) = (self.places.first(), self.places.last()) else {
            return self.middle;
        };
        let turns = turns.rem_euclid(1.0);
        let next = self.places.partition_point(|(place, _)| *place < turns);
        let before = self.places[..next].last().copied().unwrap_or((last.0 - 1.0, last.1 - 1.0));
        let after = self.places.get(next).copied().unwrap_or((first.0 + 1.0, first.1 + 1.0));

        let share = (turns - before.0) / (after.0 - before.0);
        let way = turned(Point::default(), 1.0, before.1 + share * (after.1 - before.1));
        self.middle.plus(way.x * (self.reach.x + outward), way.y * (self.reach.y + outward))
    }
}

/// A card with a name of this size. It has a line of state if its size of `text` is not 0.
pub(super) fn card((width, height): (f32, f32), title: f32, text: f32) -> Card {
    Card { width, height, title, text, lines: u8::from(text > 0.0), ..Card::default() }
}

impl Arrangement {
    /// Puts the nodes where the algorithm's plan has them. Returns whether it has one that fits.
    pub(super) fn follow_plan(&mut self) -> bool {
        match self.staging.plan.clone() {
            Plan::Row => self.stand_in_row(),
            Plan::Circle(places) => self.stand_in_circle(&places),
            Plan::Places(places) => {
                self.stand_in_places(&places);
                true
            }
            _ => false,
        }
    }

    fn stand_in_row(&mut self) -> bool {
        let room = self.floor.width() - 2.0 * MARGIN;
        let count = self.places.len() as f32;
        let width = (ROW_SHARE * room / count).clamp(ROW_CARD.0, ROW_CARD.1);
        if self.board.is_none() || width * count >= room {
            self.board = None;
            return false;
        }

        self.card = match width {
            70.0.. => card((width, 40.0), 15.0, 12.0),
            _ => card((width, 36.0), 12.0, 12.0),
        };
        let pitch = (room - width) / (count - 1.0).max(1.0);
        let first = Point::new(MARGIN + width / 2.0, self.floor.bottom - self.card.height / 2.0);
        for (column, place) in self.places.iter_mut().enumerate() {
            *place = first.plus(column as f32 * pitch, 0.0);
        }
        true
    }

    /// Takes the largest card that fits, with the nodes as near to their true places as it allows.
    fn stand_in_circle(&mut self, places: &[f64]) -> bool {
        let count = places.len() as f64;
        let even = |index: usize| index as f64 / count;
        let lags = places.iter().enumerate().map(|(index, place)| place - even(index));
        let offset = lags.sum::<f64>() / count;

        // Each with how far it may move toward even gaps, and the gap that it needs.
        let cards = [
            (card((76.0, 42.0), 16.0, 13.5), 0, 10.0),
            (card((62.0, 35.0), 13.0, 12.0), EVENING_STEPS, 10.0),
            (card((56.0, 31.0), 12.0, 12.0), EVENING_STEPS, 2.0),
            (card((22.0, 18.0), 12.0, 0.0), EVENING_STEPS, 3.0),
            (card((7.0, 7.0), 0.0, 0.0), EVENING_STEPS, 1.0),
        ];
        for (card, steps, gap) in cards {
            let field = self.floor.grown(-card.width / 2.0 - MARGIN, -card.height / 2.0 - MARGIN);
            let across = (field.width() / 2.0).min(REACH_MIN.max(OVALNESS * field.height() / 2.0));
            let reach = Point::new(across, (field.height() / 2.0).min(OVALNESS * across));
            self.card = card;

            for step in 0..=steps {
                let evenness = f64::from(step) / f64::from(EVENING_STEPS);
                let shown = places.iter().enumerate().map(|(index, place)| {
                    (*place, place + evenness * (offset + even(index) - place))
                });
                self.oval = Oval { middle: field.middle(), reach, places: shown.collect() };
                self.places = places.iter().map(|place| self.oval.at(*place, 0.0)).collect();
                if self.are_cards_apart(gap) {
                    return true;
                }
            }
        }
        // The smallest card stays, since no other shape would have more room.
        true
    }

    fn are_cards_apart(&self, gap: f32) -> bool {
        self.nodes().all(|node| {
            let body = self.body(node).grown(gap, gap);
            self.nodes().skip(node.index() + 1).all(|other| !self.body(other).meets(&body))
        })
    }

    /// A place from 0 to 1 on the circle of a [`Plan::Circle`], or this many pixels outside it.
    pub fn on_circle(&self, turns: f64, outward: f32) -> Point {
        self.oval.at(turns, outward)
    }
}
