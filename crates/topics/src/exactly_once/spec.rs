//! Whether a pipeline moves. It may never be empty, so progress means that something more gets done.

use std::hash::{Hash, Hasher};

/// The part of a ghost that promises of progress go by.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Pace {
    done: usize,
    /// Whether the last step got something done.
    pub has_moved: bool,
    /// The longest that a message has taken since then, in microseconds.
    pub slowest_us: u64,
    /// When a paused node last woke up, in microseconds.
    pub resumed_us: u64,
}

impl Pace {
    /// Notes how much is done after a step.
    pub fn note(&mut self, done: usize) {
        self.has_moved = done > self.done;
        self.done = done;
        if self.has_moved {
            self.slowest_us = 0;
        }
    }
}

/// No invariant reads it, so it must not tell the states of a search apart.
impl Hash for Pace {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
