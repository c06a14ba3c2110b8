//! A run's reads and writes of registers, compact enough for a ghost. `topics::for_judge` turns
//! them into the general history that the judge checks.

/// What a call does to its register.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Access {
    /// It writes this value.
    Write(i64),
    /// A read and its result. A pending read has no result and imposes no constraint.
    Read(Option<i64>),
}

/// One operation of a client, between its call and its return. Every register holds 0 at first.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Call {
    /// Whose: an index into [`History::processes`].
    pub process: u16,
    /// On which register: an index into [`History::keys`].
    pub key: u16,
    /// What it does.
    pub access: Access,
    /// When it was called. Only the order of moments counts, so the unit is whatever the history's
    /// author likes.
    pub called: u64,
    /// When it returned. A pending write may take effect at any later time, or never.
    pub returned: Option<u64>,
}

impl Call {
    /// Whether it writes.
    pub fn is_write(&self) -> bool {
        matches!(self.access, Access::Write(_))
    }
    /// The value read, if this is a completed read.
    pub fn read(&self) -> Option<i64> {
        match self.access {
            Access::Read(value) => value,
            Access::Write(_) => None,
        }
    }
}

/// What clients asked of registers, in order of call.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct History {
    /// Names of the processes, which others call sessions or clients.
    pub processes: Vec<String>,
    /// Names of the registers.
    pub keys: Vec<String>,
    /// The operations.
    pub calls: Vec<Call>,
}
