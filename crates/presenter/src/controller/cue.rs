//! What to press on the stage in order to make a move.

use crate::action::{Cue, Selected};
use crate::stage::knobs;
use engine::sim::{Choice, Intervention, Timeline};
use scenario::deed::Target;

/// The picture's own button for the move if it has one, and otherwise the thing that the move is done to.
pub fn of(what: &Intervention, timeline: &Timeline) -> Option<Cue> {
    if let Some((cue, _)) = knobs::making(what, timeline) {
        return Some(cue);
    }
    Some(match (what, Target::of(what)) {
        (_, Target::Node(node)) => Cue::At(Selected::Node(node)),
        (_, Target::Message(id)) => Cue::At(Selected::Message(id)),
        (_, Target::Link(a, b)) => Cue::At(Selected::Link(a.min(b), a.max(b))),
        (Intervention::Do(Choice::Partition(_)), _) => Cue::Partition,
        (Intervention::Do(Choice::Heal), _) => Cue::Heal,
        _ => return None,
    })
}
