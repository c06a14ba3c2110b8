//! The database's progress. Isolation itself assumes nothing.

use super::DATABASE;
use super::show::{database, finished};
use crate::common::absence::absent;
use engine::sim::{Assumption, Liveness, NodeId};

const FINISH: &str = "rounds-finish";
/// A round of three transactions that wait for each other takes about 30 messages in a row.
const MESSAGE_US: u64 = 60_000;

pub const ASSUMPTIONS: &[Assumption] = &[Assumption::durable_disks(
    "PostgreSQL: recovery restores the next transaction ID from the log",
)
.only(&[FINISH])];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    FINISH,
    "There is a round in which every transaction commits or aborts.",
    |_, _| 50 * MESSAGE_US,
    |world| finished(world).is_some(),
)
.behind_when(|world| {
    let Some(database) = database(&world.cluster()) else { return Some("the database is down") };
    let is_silent = world.in_flight_unordered().next().is_none();
    let is_stalled = database.round > 0 && is_silent && finished(world).is_none();
    let is_missing = absent(world, DATABASE, (0..world.nodes()).map(NodeId)).is_some();
    is_stalled.then_some(if is_missing {
        "a client and the database can't reach each other"
    } else {
        "a transaction can't go on"
    })
})
.stuck_when(|world| {
    let mut flights = world.in_flight_unordered();
    let is_slow = flights.any(|flight| flight.ends_us - flight.sent_us > MESSAGE_US);
    is_slow.then_some("messages take too long")
})];
