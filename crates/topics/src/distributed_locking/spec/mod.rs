//! What all locks of the lesson promise: invariants, liveness, and assumptions.

pub mod facts;

use super::job::{Phase, REPEAT, TTL, VALIDITY_CHECK, WORK_MAX};
use super::protocol::{Disk, Ghost, Lock, Locked, Message, storage_at};
use super::storage::{Request, Storage, StoreMessage};
use super::token_params::RENEW;
use crate::common::absence::present;
use crate::common::quorum::majority;
use crate::common::reach::{can_ask, running};
use crate::common::timing::TRIES_IN_VAIN;
use engine::sim::promise::{Setting, Tries};
use engine::sim::{
    Assumption, Choice, Cluster, Exchange, Invariant, Liveness, NodeId, Outcome, Params, Status,
    Transition, World,
};
use std::ops::Range;

/// The name of the promise of progress.
pub const WORK_BEGINS: &[&str] = &["work-begins"];

/// The facts with which a job begins, and succeeds.
pub const BEGUN: &[&str] = &["lock-acquired"];
pub const WRITTEN: &[&str] = &["write-taken"];

const TOO_LONG: &str = "the work takes longer than the lock lasts";

/// The invariant of every lock.
pub const fn no_lost_update<L: Lock>() -> Invariant<Locked<L>> {
    Invariant {
        name: "no-lost-update",
        sentence: "The counter keeps every acknowledged write until one that has seen it takes its place. This is what the lock is for.",
        check: |_, ghost| ghost.history.check_no_lost_update(),
    }
}

/// The invariant of locks that hand out tokens.
pub const fn token_order<L: Lock>() -> Invariant<Locked<L>> {
    Invariant {
        name: "token-order",
        sentence: "Once a holder has written, the storage rejects earlier holders' writes. Fencing tokens ensure this, whatever the clocks do.",
        check: |_, ghost| ghost.history.check_token_order(),
    }
}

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
        .moves_with(&["lock-acquired", "write-taken"])
        .holding_up_work()
        .despite_down(|_, nodes| nodes)
        .stuck_when(what_is_down::<L>)
        .behind_when(why_behind::<L>)
        .starved_when(why_shut_out::<L>)
        .in_vain_when(BEGUN, WRITTEN, why_abandoned::<L>)
}

pub fn why_shut_out<L: Lock>(world: &World) -> Option<&'static str> {
    is_a_client_shut_out::<L>(world)
        .then_some("a client has lost touch with the lock or the storage")
}

/// A client is served once its write is taken, however long it has rightly waited for the lock.
pub fn exchange<M>(message: &Message<M>) -> Option<Exchange> {
    Some(match message {
        Message::Store(StoreMessage::Written { .. }) => Exchange::Serves,
        _ => Exchange::Competes,
    })
}

/// Whether the work can last longer than a lock that nobody renews.
pub fn may_outlast_lock<L: Lock>(params: &Params) -> bool {
    // Only the locks with tokens have renewals.
    let is_renewed = L::TOKENS && params.on(RENEW);
    !is_renewed && params.us(WORK_MAX) >= params.us(TTL)
}

/// Why one holder after another loses the lock before it has written.
pub fn why_abandoned<L: Lock>(world: &World, tries: Tries) -> Option<&'static str> {
    // The grant takes one round trip, and both the read and the first renewal take another.
    let params = world.params();
    if params.on(VALIDITY_CHECK) && params.us(TTL) <= 2 * tries.fastest_trip_us {
        return Some("the lock runs out within the two round trips before the work");
    }

    let is_too_long = may_outlast_lock::<L>(params);
    let why = if is_too_long { TOO_LONG } else { "each holder loses the lock before it can write" };
    (tries.count >= TRIES_IN_VAIN).then_some(why)
}

/// Why the clients get no work done, or could get none done.
pub fn why_behind<L: Lock>(world: &World) -> Option<&'static str> {
    // Where clients don't come back, one abandoned job is all that there is to go by.
    let last = world.operations().iter().rfind(|job| job.done.is_some());
    let was_abandoned = last.is_some_and(|job| {
        matches!(job.done, Some((ended_us, Outcome::Refused(_))) if ended_us > job.invoked_us)
    });
    let is_hopeless =
        was_abandoned && !world.params().on(REPEAT) && may_outlast_lock::<L>(world.params());
    why_unable::<L>(world).or(is_hopeless.then_some(TOO_LONG))
}

/// Why a lock that the keepers hold for `client` is free only once it runs out, if that is so.
/// `is_turn` knows the turn that it was given for, and `frees` the messages that lead to its release.
pub fn why_deserted<L: Lock>(
    world: &World,
    client: NodeId,
    is_turn: impl Fn(Request) -> bool,
    frees: impl Fn(&L::Message) -> bool,
) -> Option<&'static str> {
    let cluster = world.cluster::<Locked<L>>();
    let status = world.status(client);
    let is_being_freed = cluster.messages().any(|(id, message)| {
        let is_own = id.from == client || (id.to == client && status == Status::Up);
        is_own && matches!(message, Message::Lock(message) if frees(message))
    });
    if is_being_freed {
        return None;
    }

    match status {
        Status::Down => Some("the lock's holder is down, and the lock is still taken"),
        Status::Paused => Some("the lock's holder is paused, and the lock is still taken"),
        Status::Up => {
            let Disk::Client(request) = cluster.disk(client)? else { return None };
            let (job, _) = cluster.memory(client)?.client()?;
            let is_in_use = is_turn(*request) && job.phase != Phase::Idle;
            (!is_in_use).then_some("nobody uses the lock, but it was never released")
        }
    }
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

/// Why no client could do its work, even if none wants to at present.
pub fn why_unable<L: Lock>(world: &World) -> Option<&'static str> {
    let keepers = L::keepers(world.nodes());
    let NodeId(storage) = storage_at::<L>(world.nodes());
    let clients = storage + 1..world.nodes();
    let is_out_of_reach = |servers, needed| {
        running(world, clients.clone()).next().is_some()
            && !can_ask(world, clients.clone(), &servers, needed)
    };

    what_is_down::<L>(world).or_else(|| {
        if is_out_of_reach(0..keepers, majority(keepers)) {
            return Some("the clients have lost touch with the lock");
        }
        is_out_of_reach(storage..storage + 1, 1)
            .then_some("the clients have lost touch with the storage")
    })
}

/// Whether a client that has work to do can't reach the storage, or a majority of the keepers.
pub fn is_a_client_shut_out<L: Lock>(world: &World) -> bool {
    let keepers = L::keepers(world.nodes());
    let is_shut_out = |client| {
        present(world, client, 0..keepers) < majority(keepers)
            || present(world, client, keepers..keepers + 1) == 0
    };
    is_any_with_work::<L>(world, is_shut_out)
}

/// Whether this is true of a client that has work to do.
pub fn is_any_with_work<L: Lock>(world: &World, is_so: impl Fn(NodeId) -> bool) -> bool {
    world.cluster::<Locked<L>>().up().any(|(node, _, memory)| {
        let has_work = memory
            .client()
            .is_some_and(|(job, _)| job.phase != Phase::Idle || world.params().on(REPEAT));
        has_work && is_so(node)
    })
}

/// The clients of the lock.
pub fn clients<L: Lock>(nodes: u16) -> Range<u16> {
    L::keepers(nodes) + 1..nodes
}

pub fn storage<'a, L: Lock>(cluster: &Cluster<'a, Locked<L>>) -> Option<&'a Storage> {
    cluster.disk(storage_at::<L>(cluster.nodes()))?.storage()
}

/// Lets the ghost take in what became of the storage's writes.
pub fn observe<L: Lock>(ghost: &mut Ghost<L::Ghost>, seen: &Transition<'_, Locked<L>>) {
    if *seen.step().choice == Choice::Wipe(storage_at::<L>(seen.nodes())) {
        ghost.history.forget_versions();
    }
    if let Some((id, Message::Store(asked))) = seen.delivered()
        && let Some((_, Message::Store(answer))) = seen.sent().next()
    {
        ghost.history.overhear(id.from, asked, answer);
    }
    if let Some(storage) = storage(seen) {
        ghost.history.compare(storage.value);
    }

    if let Choice::Partition(_) | Choice::Cut { .. } = seen.step().choice {
        let world = seen.world();
        let is_cut_off = |client: &NodeId| {
            let mut servers = (0..=storage_at::<L>(seen.nodes()).0).map(NodeId);
            servers.any(|server| world.is_cut(*client, server) || world.is_cut(server, *client))
        };
        ghost.cut_off = clients::<L>(seen.nodes()).map(NodeId).filter(is_cut_off).collect();
    }
}
