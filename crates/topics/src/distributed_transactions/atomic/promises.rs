//! What every atomic commit assumes, and its promise that transfers end.

use super::params::PATIENCE;
use super::{Atomic, Commit};
use crate::common::reach::{can_ask, running};
use crate::common::timing;
use engine::sim::promise::Tries;
use engine::sim::{Assumption, Liveness, Params, World};

pub const DISKS: Assumption = Assumption::durable_disks("Gray and Lamport 2006, section 3.1");
pub const TIMERS_FIT: Assumption = timing::TIMERS_FIT.only(&[TRANSFERS_END]);

pub const TRANSFERS_END: &str = "transfers-end";
/// The allowed time is enough for this many transfers in line for one account.
pub const IN_LINE_MAX: usize = 6;

/// Every protocol promises this with any number of nodes down, or says why it can't.
pub const fn progress<C: Commit>() -> Liveness {
    Liveness::new(
        TRANSFERS_END,
        "Every transfer ends at every running node, and unlocks its account.",
        within_us::<C>,
        is_over::<C>,
    )
    .moves_with(&["transfer-over"])
    .holding_up_work()
    .despite_down(|_, nodes| nodes)
    .behind_when(why_behind::<C>)
    .in_vain_when(&["transfer-aborted"], &["transfer-committed"], why_timed_out)
    .stuck_when(|world| {
        let in_line = "many transfers need the same accounts, and each may take a timeout";
        C::why_stuck(world).or_else(|| is_line_moving::<C>(world).then_some(in_line))
    })
}

/// An abort is an answer too, unless the network leaves no transfer a chance.
fn why_timed_out(world: &World, tries: Tries) -> Option<&'static str> {
    let is_too_short = world.params().us(PATIENCE) <= tries.slowest_trip_us;
    (tries.count > 0 && is_too_short).then_some(timing::TIMEOUT_TOO_SHORT)
}

fn why_behind<C: Commit>(world: &World) -> Option<&'static str> {
    if running(world, 1..world.nodes()).next().is_none() {
        return Some("no bank is running");
    }
    // An open transfer hides nothing: if it ends without that node, the next one aborts.
    let blocked = (!is_over::<C>(world)).then(|| C::why_blocked(&world.cluster())).flatten();
    blocked.or(lacks_a_node(world).then_some("a new transfer needs every node"))
}

/// Whether the coordinator has stopped, or cannot reach every bank.
pub fn lacks_a_node(world: &World) -> bool {
    !can_ask(world, 0..1, &(1..world.nodes()), world.nodes() - 1)
}

fn within_us<C: Commit>(params: &Params, _: u16) -> u64 {
    C::TIMEOUTS * params.us(PATIENCE) + 2_000_000
}

/// Whether a long line of transfers is getting shorter. One that stands still is a hang.
fn is_line_moving<C: Commit>(world: &World) -> bool {
    let lately_us = within_us::<C>(world.params(), world.nodes()) / 2;
    let moved_us = world.ghost::<Atomic<C>>().and_then(|past| past.moved_us);
    moved_us.is_some_and(|moved_us| world.now_us() - moved_us <= lately_us)
}

fn is_over<C: Commit>(world: &World) -> bool {
    world.cluster::<Atomic<C>>().up().all(|(_, _, memory)| {
        memory.account.holder.is_none()
            && memory.transfers.values().rev().all(|transfer| transfer.state.is_decided())
    })
}
