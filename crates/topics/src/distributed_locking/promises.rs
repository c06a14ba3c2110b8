//! What all locks of the lesson assume, and the progress that they promise. Knows no lock.

use super::job::{Phase, REPEAT};
use super::protocol::{Lock, Locked, storage_at};
use crate::common::absence::present;
use crate::common::quorum::majority;
use crate::common::reach::{can_ask, running};
use engine::sim::promise::Setting;
use engine::sim::{Assumption, Liveness, NodeId, Status, World};

/// The name of the promise of progress.
pub const WORK_BEGINS: &[&str] = &["work-begins"];

/// The time limits with these indices stay as they are.
pub const fn fixed_times(source: &'static str, params: &'static [u16]) -> Assumption {
    let words = [
        "fixed-times",
        "The time limits stay the same.",
        "a time limit changed, but running timers did not",
    ];
    Assumption::fixed(words, source, params)
}

/// While clients wait for the lock, one of them gets it within this time.
pub const fn work_begins<L: Lock>(within_us: Setting<u64>) -> Liveness {
    let sentence = "While clients want the lock, one of them gets it and begins its work.";
    Liveness::new(WORK_BEGINS[0], sentence, within_us, is_busy_or_idle::<L>)
        .despite_down(|_, nodes| nodes)
        .stuck_when(what_is_down::<L>)
        .behind_when(why_unable::<L>)
}

fn is_busy_or_idle<L: Lock>(world: &World) -> bool {
    let cluster = world.cluster::<Locked<L>>();
    let phases = || cluster.up().filter_map(|(_, _, memory)| Some(memory.client()?.0.phase));
    phases().all(|phase| phase == Phase::Idle) || phases().any(|phase| phase == Phase::Working)
}

fn what_is_down<L: Lock>(world: &World) -> Option<&'static str> {
    let keepers = L::keepers(world.nodes());
    let up = (0..keepers).filter(|id| world.status(NodeId(*id)) != Status::Down).count();
    if up < usize::from(majority(keepers)) {
        return Some(if keepers == 1 { "the lock service is down" } else { "no majority is up" });
    }
    (world.status(storage_at::<L>(world.nodes())) == Status::Down).then_some("the storage is down")
}

/// Why no client could do its work, even if none wants to at present, or why one that wants to can't.
pub fn why_unable<L: Lock>(world: &World) -> Option<&'static str> {
    let keepers = L::keepers(world.nodes());
    let NodeId(storage) = storage_at::<L>(world.nodes());
    let clients = storage + 1..world.nodes();
    let is_out_of_reach = |servers, needed| {
        running(world, clients.clone()).next().is_some()
            && !can_ask(world, clients.clone(), &servers, needed)
    };

    what_is_down::<L>(world)
        .or_else(|| {
            if is_out_of_reach(0..keepers, majority(keepers)) {
                return Some("the lock is out of the clients' reach");
            }
            is_out_of_reach(storage..storage + 1, 1)
                .then_some("the storage is out of the clients' reach")
        })
        .or_else(|| is_a_client_shut_out::<L>(world).then_some("a client is cut off"))
}

/// Whether a client that has work to do can't reach the storage, or a majority of the keepers.
pub fn is_a_client_shut_out<L: Lock>(world: &World) -> bool {
    let keepers = L::keepers(world.nodes());
    let is_shut_out = |client| {
        present(world, client, 0..keepers) < majority(keepers)
            || present(world, client, keepers..keepers + 1) == 0
    };
    world.cluster::<Locked<L>>().up().any(|(node, _, memory)| {
        let has_work = memory
            .client()
            .is_some_and(|(job, _)| job.phase != Phase::Idle || world.params().on(REPEAT));
        has_work && is_shut_out(node)
    })
}
