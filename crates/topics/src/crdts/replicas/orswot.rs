//! The OR-Set without tombstones (Bieniusa et al., "An optimized conflict-free replicated set",
//! 2012), in the form that also works for deltas: the add-wins set of Almeida, Shoker & Baquero 2018.
//!
//! A state has the live tags and a causal context, which is every tag that it has ever seen. A tag
//! that is in the context but not live was removed. In a whole state the context has no gaps, so it
//! is a version vector.

use super::seen::{Seen, Stamp};
use engine::sim::sorted::SortedSet;

/// A state or a delta.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Orswot {
    live: SortedSet<(String, Stamp)>,
    context: Seen,
}

impl Orswot {
    /// The delta that removes an element: its tags are in the context, and not live.
    pub fn remove_delta(&self, element: &str) -> Self {
        let mut delta = Orswot::default();
        for (_, tag) in self.live.iter().filter(|(other, _)| other == element) {
            delta.context.insert(*tag);
        }
        delta
    }
    /// The delta that adds an element under the replica's next tag, which replaces its older tags.
    pub fn add_delta(&self, element: &str, replica: u16) -> Self {
        let tag = Stamp { replica, number: self.context.count(replica) + 1 };
        let mut delta = self.remove_delta(element);
        delta.live.insert((element.to_owned(), tag));
        delta.context.insert(tag);
        delta
    }
    /// A tag stays if it is live on both sides, or if the side that lacks it has never seen it.
    pub fn merge(&mut self, other: &Self) {
        self.live.retain(|entry| other.live.contains(entry) || !other.context.contains(entry.1));
        for entry in other.live.iter().filter(|(_, tag)| !self.context.contains(*tag)) {
            self.live.insert(entry.clone());
        }
        self.context.merge(&other.context);
    }
    /// Its elements.
    pub fn value(&self) -> Vec<&str> {
        let mut elements: Vec<&str> =
            self.live.iter().map(|(element, _)| element.as_str()).collect();
        elements.dedup();
        elements
    }
    /// Each live tag with its element.
    pub fn live(&self) -> impl Iterator<Item = &(String, Stamp)> {
        self.live.iter()
    }
    /// The tags that it has seen.
    pub fn context(&self) -> &Seen {
        &self.context
    }
}
