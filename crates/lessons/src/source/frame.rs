//! Reads the fields by which a passage or a question names its frame. They are much like a station's.

use super::fields::Fields;
use super::mistake::Mistake;
use super::script::{Script, exhibit};
use super::tour;
use crate::frame::Frame;
use crate::goal::Goal;

/// Whether a block names a frame at all.
pub(super) fn is_named(fields: &Fields<'_>) -> bool {
    ["at", "from", "later", "say", "look", "shows"].iter().any(|key| fields.has(key))
}

/// The frame at which a scenario opens.
pub(super) fn at_opening(id: &str, script: &Script) -> Frame {
    Frame::new(id, &script.id, script.open_us(), script.open_us())
}

/// Takes a frame's fields from those of its block, and finds its moments in the run.
pub(super) fn read(id: &str, script: &Script, fields: &mut Fields<'_>) -> Result<Frame, Mistake> {
    let mut frame = at_opening(id, script);
    if !is_named(fields) {
        return Ok(frame);
    }

    let (_, mut timeline) = script.open(script.seed())?;
    if let Some(from) = fields.take("from") {
        (frame.from_us, _) = tour::moment(from, 0, &mut timeline)?;
    }
    frame.at_us = frame.from_us;
    let mut goal = Goal::default();
    if let Some(at) = fields.take("at") {
        (frame.at_us, goal) = tour::moment(at, frame.from_us, &mut timeline)?;
    }
    if let Some(later) = fields.take("later") {
        frame.at_us = frame.at_us.saturating_add(later.duration_us()?);
    }

    if frame.at_us < frame.from_us {
        return Err(fields.mistake("`at` lies before the start of Play: give an earlier `from`."));
    }
    tour::play(&mut timeline, frame.at_us).map_err(|says| fields.mistake(says))?;

    // The scenario's note is written for the moment at which it opens.
    let say = if frame.at_us == script.open_us() {
        fields.take("say")
    } else {
        Some(fields.need("say", "\"Node 1 still holds the old value.\"")?)
    };
    if let Some(say) = say {
        frame.say = tour::said(&say, &goal, &timeline)?;
    }

    if let Some(look) = fields.take("look") {
        let subjects = look.texts("nodes and pieces, such as [\"node 1\"]")?;
        frame.look = subjects.into_iter().map(|(subject, _)| subject).collect();
    }
    frame.shows = fields.take("shows").map(|title| exhibit(&title, &timeline)).transpose()?;
    Ok(frame)
}
