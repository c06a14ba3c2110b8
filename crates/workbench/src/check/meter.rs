//! What one part of a check may use of a script.
//!
//! Calls of handlers and the work within them are counted apart. A script that makes many calls, as
//! with a frequent timer, gets fewer runs. One that works much in each call gets them all, or no pass.

use crate::Script;

/// The fuel that a call may use on average.
pub const WORK_PER_CALL: u64 = 1_500;

pub struct Meter<'a> {
    script: &'a Script,
    began: (u64, u64),
    calls_max: u64,
}

impl<'a> Meter<'a> {
    pub fn new(script: &'a Script, calls_max: u64) -> Self {
        Meter { script, began: script.calls_and_work(), calls_max }
    }

    /// The calls so far, and their work.
    pub fn used(&self) -> (u64, u64) {
        let (calls, work) = self.script.calls_and_work();
        (calls - self.began.0, work - self.began.1)
    }

    /// Whether another run may begin.
    pub fn has_room(&self) -> bool {
        self.used().0 < self.calls_max && !self.is_overworked()
    }

    /// Whether even a run that is under way must end.
    pub fn is_overworked(&self) -> bool {
        let (calls, work) = self.used();
        work > WORK_PER_CALL * calls.max(self.calls_max)
    }
}
