//! How far a reader has got in the stories.

use super::{Outline, Progress};
use serde::{Deserialize, Serialize};

/// That of one story. Its field names are stored.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct StoryProgress {
    /// Whether the reader has come to its end.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub done: bool,
    /// Until then, the text of their longest [`Trail`](crate::story::Trail).
    #[serde(skip_serializing_if = "String::is_empty")]
    pub trail: String,
}

impl StoryProgress {
    /// Whether the reader has yet to leave its first step.
    pub fn is_empty(&self) -> bool {
        *self == StoryProgress::default()
    }

    /// Takes over the other if that has got farther. Returns whether it has.
    pub fn absorb(&mut self, other: &StoryProgress) -> bool {
        let is_farther = !self.done && (other.done || other.trail.len() > self.trail.len());
        if is_farther {
            self.done = other.done;
            self.trail = if other.done { String::new() } else { other.trail.clone() };
        }
        is_farther
    }
}

/// The story that a reader goes on with, by its lesson's index: the one that they were in `last`, or
/// after that the next that isn't done. `None` if they have turned to that lesson's text.
pub fn next_story(
    outlines: &[Outline],
    last: Option<&str>,
    progress: impl Fn(&str) -> Progress,
) -> Option<usize> {
    let start = outlines.iter().position(|outline| Some(outline.slug.as_str()) == last)?;
    let there = progress(&outlines[start].slug);
    if there.story.is_empty() || there.has_begun_lesson() {
        return None;
    }
    (start..outlines.len())
        .chain(0..start)
        .find(|index| !progress(&outlines[*index].slug).story.done)
}
