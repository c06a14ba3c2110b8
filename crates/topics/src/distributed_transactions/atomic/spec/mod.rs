//! What every atomic commit promises: invariants, liveness, assumptions, and facts.

pub mod past;

use super::account::Waiting;
use super::log::Entry;
use super::params::{AGREEMENT, PATIENCE};
use super::{Atomic, COORDINATOR, Commit, State, Tx, Volatile, banks, rules};
use crate::common::reach::{can_ask, running};
use crate::common::timing;
use engine::sim::promise::Tries;
use engine::sim::{
    Acted, Assumption, Bindings, Broken, Choice, Cluster, Fact, Invariant, Liveness, NodeId,
    Observation, Outcome, Params, World,
};

pub const TRANSFERS_END: &str = "transfers-end";
/// The allowed time is enough for this many transfers in line for one account.
const IN_LINE_MAX: usize = 6;

type Seen<'a, C> = Observation<'a, Atomic<C>>;

pub const fn invariants<C: Commit>() -> [Invariant<Atomic<C>>; 3] {
    [
        Invariant {
            name: AGREEMENT,
            sentence: "No transfer is both committed and aborted.",
            check: |_, past| past.agreement(),
        },
        Invariant {
            name: "all-voted-yes",
            sentence: "A transfer is committed only if all banks have voted yes.",
            check: |cluster, past| past.all_voted_yes(cluster.nodes()),
        },
        Invariant {
            name: "no-overdraft",
            sentence: "No bank pays out more than there is in its account.",
            check: |cluster, _| no_overdraft(cluster),
        },
    ]
}

fn no_overdraft<C: Commit>(cluster: &Cluster<'_, Atomic<C>>) -> Result<(), Broken> {
    let overdrawn = cluster.up().find(|(_, _, memory)| memory.account.balance < 0);
    let Some((node, _, memory)) = overdrawn else { return Ok(()) };
    let says = format!("The account at node {node} is at {}.", memory.account.balance);
    Err(Broken { nodes: vec![node], says })
}

pub const DISKS: Assumption = Assumption::durable_disks("Gray and Lamport 2006, section 3.1");
pub const TIMERS_FIT: Assumption = timing::TIMERS_FIT.only(&[TRANSFERS_END]);

/// What the client of an aborted transfer is told.
pub const ABORTED: &str = "it was aborted";

/// Every protocol promises this with any number of nodes down, or says why it can't.
pub const fn progress<C: Commit>() -> Liveness {
    Liveness::new(
        TRANSFERS_END,
        "Every transfer ends at every running node, and unlocks its account.",
        within_us::<C>,
        is_over::<C>,
    )
    .moves_with(&["transfer-over"])
    .rightly_refusing(&[ABORTED])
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

/// Whether a message from one node gets through to another.
pub fn hears<C: Commit>(cluster: &Cluster<'_, Atomic<C>>, from: NodeId, to: NodeId) -> bool {
    let world = cluster.world();
    let group = |node: NodeId| world.groups().get(node.index());
    !world.is_cut(from, to) && group(from) == group(to)
}

/// The acting node, and the first transfer of which such a change was made by this step.
pub fn changed<C: Commit>(
    seen: &Seen<'_, C>,
    wanted: impl Fn(Option<State>, State) -> bool,
) -> Option<(NodeId, Tx)> {
    let Acted { node, before, after } = seen.acted()?;
    let (was, is) = (before.volatile.as_ref()?, after.volatile.as_ref()?);
    let mut all = is.transfers.iter();
    let (tx, _) = all.find(|(tx, transfer)| {
        let before = was.state(**tx);
        before != Some(transfer.state) && wanted(before, transfer.state)
    })?;
    Some((node, *tx))
}

/// The node that came to such a state in this step, and the transfer.
pub fn came_to<C: Commit>(seen: &Seen<'_, C>, state: State) -> Option<Bindings> {
    let (node, tx) = changed(seen, |_, after| after == state)?;
    Some(Bindings::node(node).with("tx", tx))
}

/// The facts of every protocol.
pub const fn facts<C: Commit>() -> [Fact<Atomic<C>>; 12] {
    [
        Fact::detail("transfer-started", "Node {node} begins {tx}.", |seen| {
            let (node, tx) = changed(seen, |before, _| before.is_none())?;
            (node == COORDINATOR).then(|| Bindings::node(node).with("tx", tx))
        }),
        Fact::detail("voted-yes", "Node {node} votes yes on {tx}.", |seen| {
            let (node, tx) = changed(seen, |before, after| {
                before != Some(State::Precommitted) && after == State::Uncertain
            })?;
            Some(Bindings::node(node).with("tx", tx))
        }),
        Fact::milestone(
            "all-uncertain",
            "All banks have voted yes on {tx}, and none of them knows the outcome.",
            all_uncertain,
        ),
        Fact::milestone("transfer-committed", "Node {node} is the first to commit {tx}.", |seen| {
            first(seen, State::Committed)
        }),
        Fact::milestone("transfer-aborted", "Node {node} is the first to abort {tx}.", |seen| {
            first(seen, State::Aborted)
        }),
        Fact::milestone("transfer-over", "{tx} is {outcome} at all banks that are up.", over),
        Fact::milestone(
            "two-outcomes",
            "Node {node} has committed {tx}, and node {other} has aborted it.",
            two_outcomes,
        ),
        Fact::detail(
            "transfer-waits",
            "{tx} waits at node {node}: the account is locked for {holder}.",
            transfer_waits,
        ),
        Fact::milestone(
            "read-waits",
            "Node {node} can't tell its balance: the account is locked for {holder}.",
            read_waits,
        ),
        Fact::detail(
            "balance-read",
            "Node {node} says that its balance is {balance}.",
            balance_read,
        ),
        Fact::milestone(
            "coordinator-crashed",
            "The coordinator crashes. Uncertain banks: {open}.",
            coordinator_crashed,
        ),
        Fact::detail("recovered", "Node {node} is back, and has read its log.", |seen| {
            let node = seen.started()?;
            (!seen.disk(node)?.log.is_empty()).then(|| Bindings::node(node))
        }),
    ]
}

/// The node that learned or made an outcome in this step, and the transfer.
pub fn decided<C: Commit>(seen: &Seen<'_, C>) -> Option<(NodeId, Tx)> {
    changed(seen, |_, after| after.is_decided())
}

/// A transfer was committed, or aborted, for the first time anywhere in this step.
fn first<C: Commit>(seen: &Seen<'_, C>, state: State) -> Option<Bindings> {
    let (node, tx) = changed(seen, |_, after| after == state)?;
    let past = seen.ghost();
    let count = if state == State::Committed {
        past.committed(tx).count()
    } else {
        past.aborted(tx).count()
    };
    (count == 1).then(|| Bindings::node(node).with("tx", tx))
}

/// All banks are uncertain: nobody but the coordinator can decide.
fn all_uncertain<C: Commit>(seen: &Seen<'_, C>) -> Option<Bindings> {
    let (_, tx) = changed(seen, |_, after| after == State::Uncertain)?;
    let is_uncertain =
        |bank| seen.memory(bank).and_then(|memory| memory.state(tx)) == Some(State::Uncertain);
    banks(seen.nodes())
        .all(is_uncertain)
        .then(|| Bindings::nodes(banks(seen.nodes())).with("tx", tx))
}

/// The last bank that is up has learned the outcome in this step.
fn over<C: Commit>(seen: &Seen<'_, C>) -> Option<Bindings> {
    let (node, tx) = decided(seen)?;
    let outcome = seen.memory(node)?.state(tx)?;
    let is_there = |bank| seen.memory(bank).is_none_or(|memory| memory.state(tx) == Some(outcome));
    let logs = seen.ids().filter_map(|id| Some(&seen.disk(id)?.log));
    let is_forced = |entry: &&Entry| entry.tx == tx && entry.is_forced;
    let writes = logs.flatten().filter(is_forced).count();
    (node != COORDINATOR && banks(seen.nodes()).all(is_there)).then(|| {
        let about = Bindings::nodes(banks(seen.nodes())).with("tx", tx);
        about.with("outcome", outcome.words()).with("writes", writes)
    })
}

/// One node has committed what another has aborted.
fn two_outcomes<C: Commit>(seen: &Seen<'_, C>) -> Option<Bindings> {
    let past = seen.ghost();
    let tx = past.conflict()?;
    let (node, other) = (past.committed(tx).next()?, past.aborted(tx).next()?);
    Some(Bindings::nodes([node, other]).with("node", node).with("other", other).with("tx", tx))
}

/// A transfer came to an account that is locked for another, in this step.
fn transfer_waits<C: Commit>(seen: &Seen<'_, C>) -> Option<Bindings> {
    waits(seen, |waiting| matches!(waiting, Waiting::Transfer(_)))
}

/// A client asked for a balance that nobody can tell, in this step.
fn read_waits<C: Commit>(seen: &Seen<'_, C>) -> Option<Bindings> {
    waits(seen, |waiting| matches!(waiting, Waiting::Reader(_)))
}

fn waits<C: Commit>(seen: &Seen<'_, C>, wanted: fn(&Waiting) -> bool) -> Option<Bindings> {
    let Acted { node, before, after } = seen.acted()?;
    let (was, is) = (&before.volatile.as_ref()?.account, &after.volatile.as_ref()?.account);
    let last = is.queue.last().filter(|last| wanted(last) && !was.queue.contains(last))?;
    let about = Bindings::node(node).with("holder", is.holder?);
    Some(match last {
        Waiting::Transfer(tx) => about.with("tx", tx),
        Waiting::Reader(_) => about,
    })
}

/// A bank told a client its balance in this step.
fn balance_read<C: Commit>(seen: &Seen<'_, C>) -> Option<Bindings> {
    let node = seen.actor()?;
    let is_now = |time_us: u64| time_us == seen.time_us();
    let answered = seen.operations().iter().rev().find(|operation| {
        operation.node == node && operation.done.as_ref().is_some_and(|(at, _)| is_now(*at))
    })?;
    match answered.done {
        Some((_, Outcome::Done(balance))) if node != COORDINATOR => {
            Some(Bindings::node(node).with("balance", balance))
        }
        _ => None,
    }
}

/// The coordinator crashed in this step, and left banks in doubt.
fn coordinator_crashed<C: Commit>(seen: &Seen<'_, C>) -> Option<Bindings> {
    let is_open = |(_, _, memory): &(NodeId, _, &Volatile<C::Memory>)| {
        rules::in_doubt(&memory.transfers).next().is_some()
    };
    let open = seen.up().filter(is_open).count();
    (matches!(seen.step().choice, Choice::Crash(COORDINATOR)) && open > 0)
        .then(|| Bindings::node(COORDINATOR).with("open", open))
}
