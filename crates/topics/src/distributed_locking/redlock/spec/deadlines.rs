//! When each client's lock runs out. A crash erases the client's own note of that, but not the lock.

use crate::distributed_locking::protocol::{Disk, Locked, Message, storage_at};
use crate::distributed_locking::redlock::Redlock;
use crate::distributed_locking::storage::{Request, StoreMessage};
use engine::sim::sorted::SortedMap;
use engine::sim::{NodeId, Transition};

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Deadlines {
    /// Each client's latest lock, and its end by that client's clock, in microseconds.
    locks: SortedMap<NodeId, (Request, i64)>,
    /// The storage's count of writes after the last step.
    writes: u32,
    /// Whether the storage has taken a write whose lock was over.
    pub was_missed: bool,
}

impl Deadlines {
    pub fn observe(&mut self, seen: &Transition<'_, Locked<Redlock>>) {
        if let Some(node) = seen.actor()
            && let Some(Disk::Client(request)) = seen.disk(node)
            && let Some((job, _)) = seen.memory(node).and_then(|memory| memory.client())
            && job.has_lock()
        {
            self.locks.insert(node, (*request, job.until_us));
        }
        let storage = seen.disk(storage_at::<Redlock>(seen.nodes())).and_then(Disk::storage);
        let Some(storage) = storage else { return };
        // The storage ignores a repeat of its last write, so that can't be late.
        let is_taken = std::mem::replace(&mut self.writes, storage.version) < storage.version;
        if let Some((id, Message::Store(StoreMessage::Write { request, .. }))) = seen.delivered()
            && is_taken
        {
            let now_us = seen.world().clock_us(id.from);
            let lock = self.locks.get(&id.from).filter(|(held, _)| held == request);
            // A copy that comes after another client's write comes after the release.
            let is_repeat = storage
                .attempts
                .iter()
                .rev()
                .skip(1)
                .any(|earlier| (earlier.client, earlier.request) == (id.from, *request));
            self.was_missed |= is_repeat || lock.is_none_or(|(_, until_us)| *until_us <= now_us);
        }
    }
}
