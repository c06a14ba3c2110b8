//! What a tab keeps of an exercise across Reload and Back. A tab may outlive a release, so only add
//! fields. Instances are the texts of their links.

use super::card::Entered;
use crate::ui::browser::{memory, tab};
use serde::{Deserialize, Serialize};

/// The reader's work in one frame.
#[derive(PartialEq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Kept {
    /// The instance on the card, unless a fresh one would do as well.
    pub posed: Option<String>,
    /// Whether its first try counts.
    pub counts: bool,
    pub entered: Entered,
    /// The reader's own problem, as they last typed it.
    pub typed: Option<String>,
    /// What stands in the form, while that is open.
    pub draft: Option<String>,
}

impl Kept {
    /// Empty if nothing readable has this name.
    pub fn recall(name: &str) -> Self {
        tab::recall(name).and_then(|text| memory::from_json(&text)).unwrap_or_default()
    }

    /// Says whether a reload would lose nothing.
    pub fn keep(&self, name: &str) -> bool {
        if *self == Kept::default() {
            tab::forget(name);
            return true;
        }
        memory::to_json(self).is_some_and(|text| tab::keep(name, &text))
    }
}
