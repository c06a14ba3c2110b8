//! The marks that messages leave where they were dropped or lost. They are read from the trace, so
//! they follow a rewind.

use super::messages::{MarkPicture, mark};
use super::motion::{Going, start};
use super::{Key, Picture};
use crate::stage::geometry::{Area, Point};
use engine::sim::{Choice, Status, Timeline};
use std::rc::Rc;

/// How many marks there are at most.
const LOSSES_MAX: usize = 3;
/// For how many events a mark stays: if the reader dropped the message, and if the network lost it.
const DROPPED_EVENTS: usize = 150;
const LOST_EVENTS: usize = 20;
/// After how many events a mark fades.
const FRESH_EVENTS: u64 = 10;

/// A message that never arrived.
#[derive(Clone, PartialEq, Debug)]
pub struct LossPicture {
    /// The step at which it ended.
    pub step: u64,
    /// The message.
    pub mark: Rc<MarkPicture>,
    /// Whether the reader dropped it.
    pub by_hand: bool,
    /// Whether much has happened since.
    pub is_old: bool,
    /// Where it ended.
    pub at: Point,
    /// Whether there is room for its label.
    pub is_whole: bool,
    /// The fraction of its path that it had covered.
    progress: f32,
}

impl LossPicture {
    /// What it covers, with the word under it.
    pub fn area(&self) -> Area {
        let pill = self.mark.pill.around(self.at);
        if self.is_whole {
            Area { bottom: pill.bottom + 14.0, ..pill }
        } else {
            Area::around(self.at, 14.0, 14.0)
        }
    }
}

pub(super) fn paint_losses(
    key: &Key,
    timeline: &Timeline,
    before: Option<&Picture>,
) -> Vec<LossPicture> {
    let world = timeline.clock().world();
    let recent = || timeline.record().trace.events().rev();
    let dropped = recent().take(DROPPED_EVENTS).filter(|event| event.by_hand);
    let lost = recent().take(LOST_EVENTS).filter(|event| !event.by_hand);
    let mut losses: Vec<LossPicture> = Vec::new();
    for event in dropped.chain(lost) {
        let (Some(Choice::Drop(id)), Some(flight)) = (event.choice(), &event.message) else {
            continue;
        };
        let mark = Rc::new(mark(&key.arranged, world, flight));
        let progress = if event.by_hand {
            let marked = |before: &Picture| {
                let mut losses = before.losses.iter();
                losses
                    .find(|old| (old.step, old.mark.id) == (event.step, *id))
                    .map(|old| old.progress)
            };
            let flying =
                |before: &Picture| Some(before.message(*id)?.motion.progress(event.time_us));
            before.and_then(|before| marked(before).or_else(|| flying(before))).unwrap_or_else(
                || {
                    let going =
                        if flight.ends_us == u64::MAX { Going::Held } else { Going::Flying };
                    start(flight, mark.track, (going, false), None, 0).progress(event.time_us)
                },
            )
        } else if world.status(id.to) == Status::Down && !flight.will_be_lost {
            1.0
        } else {
            0.5
        };
        let (step, by_hand) = (event.step, event.by_hand);
        // Away from the very ends, where the word under it would touch a node.
        let at = mark.track.at(progress.clamp(0.15, 0.85));
        let at = key.arranged.readable(at, (mark.pill.width, mark.pill.height));
        let is_old = world.steps().saturating_sub(step) > FRESH_EVENTS;
        let mut loss =
            LossPicture { step, by_hand, is_old, at, is_whole: mark.fits, mark, progress };
        let is_clear =
            |loss: &LossPicture| !losses.iter().any(|other| other.area().meets(&loss.area()));
        loss.is_whole &= key.arranged.is_free(&loss.area());
        if is_clear(&loss) {
            losses.push(loss);
        }
        if losses.len() == LOSSES_MAX {
            break;
        }
    }
    losses
}
