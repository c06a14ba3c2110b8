//! The settings of the lock service.

use crate::distributed_locking::{job, token_params};
use engine::sim::tuning::SIZE;
use engine::sim::{Tuning, params};

params! {
    ..token_params::PARAMS;

    /// For this long after a lease ran out nobody gets the lock. A lock that was released is free
    /// immediately.
    pub LOCK_DELAY = lock_delay_ms("Lock-delay"): 0..=10_000 ms, step 50;

    /// A release says which turn it is for, and the service checks. Without this rule a late client
    /// releases its successor's lock.
    pub OWNER_CHECK = owner_check("Only the holder can release"): rule protects "lease-honoured";

    /// The service takes back a lock that was not renewed for its time to live. Without this rule a
    /// holder that crashes, or whose release is lost, keeps it forever.
    pub EXPIRY = expiry("Leases run out"): rule against "locked-forever";

    /// After a crash the service still knows who has the lock, and which token was the last.
    /// Without this rule it lends the lock again, with a token that it has used before.
    pub PERSISTED = persisted("The lock table is on disk"): rule protects "lease-honoured";
}

pub const TUNING: Tuning = Tuning::new(&[SIZE, "ttl_ms", "work_min_ms", "work_max_ms"])
    .counting("client", "clients", 2)
    .with_live(&["work_min_ms", "work_max_ms", "repeat", "renew"])
    .with_range("Time to work", job::WORK_MIN, job::WORK_MAX)
    .with_fit(job::fit);
