//! Registers (Shapiro et al. 2011, §3.2): one where the last writer wins, and one that keeps all
//! values that no write has overwritten.

use crate::common::versions::Versions;

/// The last writer wins (Specification 8).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct LwwRegister {
    value: String,
    /// Time of the write, in milliseconds by the writer's clock, and the writer. 0 before the
    /// first write.
    stamp: (u64, u16),
}

impl LwwRegister {
    /// The value.
    pub fn value(&self) -> &str {
        &self.value
    }
    /// A stamp above all that were seen here: the specification asks for stamps that are consistent
    /// with causal order.
    pub fn next_stamp(&self, now_ms: u64, replica: u16) -> (u64, u16) {
        (now_ms.max(self.stamp.0 + 1), replica)
    }
    /// Writes.
    pub fn assign(&mut self, value: &str, stamp: (u64, u16), tie_break: bool) {
        self.merge(&LwwRegister { value: value.to_owned(), stamp }, tie_break);
    }
    /// Keeps the later write. Of two at the same time it keeps that of the higher replica, or its
    /// own without the rule `tie_break`.
    pub fn merge(&mut self, other: &Self, tie_break: bool) {
        let is_later =
            if tie_break { other.stamp > self.stamp } else { other.stamp.0 > self.stamp.0 };
        if is_later {
            self.clone_from(other);
        }
    }
}

/// Keeps all values that no other write has overwritten (Specification 10).
pub type MvRegister = Versions<String>;
