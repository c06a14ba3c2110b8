//! A replica's log, with its high watermark and the part that has reached the disk.

use crate::common::letter::Letter;
use engine::sim::pages::Pages;

/// A position in the log, from 0.
pub type Offset = usize;
/// The number of a leader's term in office.
pub type Epoch = u32;
/// Tells the producer's records apart.
pub type Serial = u32;

/// What readers call a record.
pub fn letter(serial: Serial) -> Letter {
    Letter::nth(serial)
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Record {
    pub serial: Serial,
    /// The epoch of the leader that appended it.
    pub epoch: Epoch,
}

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Log {
    pub records: Pages<Record>,
    /// The replica knows that the records below this offset are committed.
    pub high_watermark: Offset,
    /// The records from this offset on are only in the page cache.
    pub flushed: Offset,
}

impl Log {
    /// The log end offset: where the next record goes.
    pub fn end(&self) -> Offset {
        self.records.len()
    }

    pub fn last_epoch(&self) -> Option<Epoch> {
        self.records.last().map(|record| record.epoch)
    }

    pub fn has(&self, offset: Offset, serial: Serial) -> bool {
        self.records.get(offset).is_some_and(|record| record.serial == serial)
    }

    /// The latest epoch of the log that is not above `epoch`, and the offset at which it ends.
    pub fn end_of(&self, epoch: Option<Epoch>) -> (Option<Epoch>, Offset) {
        let end = self.records.partition_point(|record| Some(record.epoch) <= epoch);
        (end.checked_sub(1).and_then(|last| self.records.get(last)).map(|record| record.epoch), end)
    }

    pub fn truncate(&mut self, end: Offset) {
        self.records.truncate(end);
        self.high_watermark = self.high_watermark.min(end);
        self.flushed = self.flushed.min(end);
    }
}
