//! What miners take for granted, and by when a fork ends.

use super::Chain;
use super::params::{INTERVAL, Strategy, strategy};
use crate::common::sources::FIXED_SETTING;
use engine::sim::{Assumption, Liveness};

const ONE_CHAIN: &str = "one-chain";

pub const ASSUMPTIONS: &[Assumption] = &[Assumption::fixed(
    [
        "fixed-interval",
        "The time between blocks stays the same.",
        "the time between blocks changed, but running timers did not",
    ],
    FIXED_SETTING,
    &[INTERVAL.index()],
)
.only(&[ONE_CHAIN])];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    ONE_CHAIN,
    "All honest miners come to build on the same block, unless luck is very bad.",
    |params, _| 100 * params.us(INTERVAL),
    |world| {
        let is_honest = |node| strategy(world.params(), world.nodes(), node) == Strategy::Honest;
        let cluster = world.cluster::<Chain>();
        let mut tips =
            cluster.up().filter(|(node, ..)| is_honest(*node)).map(|(_, disk, _)| disk.tip);
        tips.next().is_none_or(|first| tips.all(|tip| tip == first))
    },
)
.despite_down(|_, nodes| (nodes - 1) / 2)
.stuck_when(|world| {
    let interval_us = world.params().us(INTERVAL);
    let mut flights = world.in_flight_unordered();
    let is_slow = flights.any(|flight| flight.ends_us - flight.sent_us > interval_us);
    is_slow.then_some("blocks are found faster than they travel")
})];
