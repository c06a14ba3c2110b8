//! Where each message is drawn at a moment, and which of them shrink to a dot.

use super::Picture;
use crate::action::Selected;
use crate::stage::geometry::{Area, Point};

/// The diameter of a message that has shrunk.
pub const DOT: f32 = 11.0;
/// With more messages than this in flight, nobody could read them.
const PILLS_MAX: usize = 24;
/// How many places a dot may move along its link to be seen.
const STEPS_MAX: i8 = 10;
/// How many places a dot tries on a curved link.
const CURVE_PLACES: i8 = 32;

/// A message's place at one moment.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Spot {
    /// Its middle.
    pub at: Point,
    /// Whether it is too crowded there for its label.
    pub is_dot: bool,
}

impl Picture {
    /// The spot of each of `messages`. One keeps its label unless it would cover a node, a bubble, or
    /// a message that is held or arrives sooner. One that the reader attends to always does.
    pub fn spots(&self, now_us: u64) -> Vec<Spot> {
        let arranged = &*self.key.arranged;
        let places = self.messages.iter().map(|message| message.motion.place(now_us));
        let mut spots: Vec<Spot> = places.map(|at| Spot { at, is_dot: true }).collect();
        let is_calm = self.in_flight <= PILLS_MAX;
        let named = self
            .messages
            .iter()
            .filter(|message| !self.key.run.is_routine(message.mark.id))
            .count();
        let mut turns = Vec::new();
        for (index, message) in self.messages.iter().enumerate() {
            match self.key.singles_out(Selected::Message(message.mark.id)) {
                true => turns.push((None, index)),
                false if self.key.run.is_routine(message.mark.id) => {}
                false if named <= PILLS_MAX && message.mark.fits => {
                    turns.push((message.arrives_us().or(Some(message.flight.sent_us)), index));
                }
                false => {}
            }
        }
        turns.sort_unstable();
        let mut pills: Vec<Area> = Vec::new();
        for (turn, index) in turns {
            let (Some(message), Some(spot)) = (self.messages.get(index), spots.get_mut(index))
            else {
                continue;
            };
            let pill = message.mark.pill;
            let mut at = arranged.readable(spot.at, (pill.width, pill.height));
            let is_free = |at: &Point| {
                let area = pill.around(*at);
                let mut taken = pills.iter().chain(self.calls.iter().map(|call| &call.bubble));
                arranged.is_free(&area) && !taken.any(|other| other.meets(&area))
            };
            // Nodes and bubbles are drawn over messages, so the selected one moves out from under them.
            if self.key.selected == Some(Selected::Message(message.mark.id)) {
                let shifts = (0..=STEPS_MAX).map(|step| f32::from(step) * DOT / 2.0);
                let ways = shifts.flat_map(|by| [(0.0, by), (0.0, -by), (by, 0.0), (-by, 0.0)]);
                at = ways.map(|(x, y)| at.plus(x, y)).find(is_free).unwrap_or(at);
            }
            if turn.is_none() || is_free(&at) {
                *spot = Spot { at, is_dot: false };
                pills.push(pill.around(at));
            }
        }
        // A dot steps aside for a label.
        for spot in spots.iter_mut().filter(|spot| spot.is_dot && is_calm) {
            let dot = |at| Area::around(at, DOT, DOT);
            let Some(pill) = pills.iter().find(|pill| pill.meets(&dot(spot.at))) else { continue };
            let around = pill.grown(0.0, DOT / 2.0 + 0.5);
            let mut sides = [around.top, around.bottom].map(|y| Point::new(spot.at.x, y));
            if spot.at.y > pill.middle().y + 0.5 {
                sides.reverse();
            }
            let is_free = |at: &Point| {
                arranged.is_free(&dot(*at)) && !pills.iter().any(|pill| pill.meets(&dot(*at)))
            };
            spot.at = sides.into_iter().find(is_free).unwrap_or(spot.at);
        }
        if is_calm {
            self.line_up(&mut spots, &pills, now_us);
        }
        spots
    }

    /// Moves dots that would hide each other along their link, so that a burst looks like one.
    fn line_up(&self, spots: &mut [Spot], pills: &[Area], now_us: u64) {
        let mut taken = pills.to_vec();
        for (spot, message) in spots.iter_mut().zip(&self.messages).filter(|(spot, _)| spot.is_dot)
        {
            let (dot, way) = (|at| Area::around(at, DOT, DOT), message.mark.track.way);
            let is_hidden = |at| taken.iter().any(|other| other.meets(&dot(at)));
            if is_hidden(spot.at) {
                let steps = (1..=STEPS_MAX).flat_map(|step| [-step, step]);
                let shifts = steps.map(|step| f32::from(step) * (DOT + 4.0));
                let beyond = shifts.map(|shift| spot.at.plus(way.x * shift, way.y * shift));
                // A curved link is filled up first.
                let (track, share) = (message.mark.track, message.motion.progress(now_us));
                let steps = (1..=CURVE_PLACES).flat_map(|step| [-step, step]);
                let shares = steps.map(|step| share + f32::from(step) / f32::from(CURVE_PLACES));
                let on_curve =
                    shares.filter(|share| track.bow != 0.0 && (0.0..=1.0).contains(share));
                let mut places = on_curve.map(|share| track.at(share)).chain(beyond);
                let is_free = |at: &Point| self.key.arranged.is_free(&dot(*at)) && !is_hidden(*at);
                spot.at = places.find(is_free).unwrap_or(spot.at);
            }
            taken.push(dot(spot.at));
        }
    }
}
