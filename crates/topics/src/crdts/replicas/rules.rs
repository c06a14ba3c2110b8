//! Three ways to spread an update: states and operations (Shapiro et al., RR-7506, 2011, §2), and
//! deltas (Almeida, Shoker & Baquero 2018, Algorithm 2).
//!
//! Replicas confirm whatever arrives, so that a cluster in which all know everything falls silent.
//! Shapiro et al. simply keep sending states.

use super::Replicas;
use super::data::{Delta, Effect};
use super::message::{Message, Operation};
use super::params::{CAUSAL, EXACTLY_ONCE, INTERVALS, Rules, Way};
use super::replica::Replica;
use super::seen::Seen;
use engine::sim::hash::stable_hash;
use engine::sim::{Context, NodeId};
use std::rc::Rc;

/// What a replica knows about what the others know. After a crash it has forgotten that, and sends
/// more than it needs to.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Session {
    /// States: a hash of the last state that each other is known to have had.
    digests: Vec<u64>,
    /// States: whether it may have lost a state that the others think it has. Then it sends even an
    /// empty one.
    may_have_lost: bool,
    /// Operations: how many of this replica's each other has confirmed.
    confirmed: Vec<u32>,
    /// Operations: how many there were at the last round. Later ones may still be on their way.
    due: u32,
    /// Deltas: those that not all have confirmed, the oldest first (`D`).
    buffer: Vec<Rc<Delta>>,
    /// Deltas: the count of the first in the buffer.
    first: u32,
    /// Deltas: the count up to which each other has confirmed them (`A`).
    acked: Vec<u32>,
    /// Deltas: the count up to which they were sent to each other. Used only without the rule
    /// `intervals`.
    sent: Vec<u32>,
}

impl Session {
    /// Nothing is known: after a start, and after a crash.
    pub fn new(replicas: u16, deltas: u32, may_have_lost: bool) -> Self {
        let none = || vec![0; usize::from(replicas)];
        Session {
            digests: vec![0; usize::from(replicas)],
            may_have_lost,
            confirmed: none(),
            first: deltas,
            acked: none(),
            sent: none(),
            ..Session::default()
        }
    }
}

fn of(counts: &[u32], node: NodeId) -> u32 {
    counts.get(node.index()).copied().unwrap_or(0)
}

fn raise(counts: &mut [u32], node: NodeId, to: u32) {
    if let Some(count) = counts.get_mut(node.index()) {
        *count = (*count).max(to);
    }
}

/// Notes a state that another has had.
fn has(session: &mut Session, node: NodeId, digest: u64) {
    if let Some(had) = session.digests.get_mut(node.index()) {
        *had = digest;
    }
}

fn digest(replica: &Replica) -> u64 {
    stable_hash(&(&replica.data, &replica.seen))
}

/// After an update that was made here: an operation is sent immediately, anything else in the next
/// round.
pub fn announce(
    way: Way,
    replica: &mut Replica,
    session: &mut Session,
    effect: &Effect,
    cx: &mut Context<'_, Replicas>,
) {
    match way {
        Way::States => {}
        Way::Operations => {
            if let Some(operation) =
                replica.log.last().filter(|_| Way::in_use(cx.params()).contains(&way))
            {
                cx.rule("send the operation");
                cx.broadcast(Message::Operations(vec![operation.clone()]));
            }
        }
        Way::Deltas => keep_delta(
            replica,
            session,
            replica.data.delta(effect, cx.me().0, &Rules::of(cx.params())),
        ),
    }
}

/// Puts a delta into the buffer, to be passed on.
fn keep_delta(replica: &mut Replica, session: &mut Session, delta: Delta) {
    session.buffer.push(Rc::new(delta));
    replica.deltas += 1;
}

/// A round of one way: sends each other replica what it has not confirmed. Says whether there was
/// anything.
pub fn round(
    way: Way,
    replica: &Replica,
    session: &mut Session,
    cx: &mut Context<'_, Replicas>,
) -> bool {
    match way {
        Way::States => send_states(replica, session, cx),
        Way::Operations => send_operations(replica, session, cx),
        Way::Deltas => send_deltas(replica, session, cx),
    }
}

fn send_states(replica: &Replica, session: &Session, cx: &mut Context<'_, Replicas>) -> bool {
    let digest = digest(replica);
    let is_worth_sending = session.may_have_lost || !replica.seen.is_empty();
    let mut is_open = false;
    for peer in cx.peers() {
        if is_worth_sending && session.digests.get(peer.index()) != Some(&digest) {
            cx.rule("send the state");
            is_open = true;
            cx.send(
                peer,
                Message::State {
                    data: Rc::clone(&replica.data),
                    seen: replica.seen.clone(),
                    clock: replica.clock,
                },
            );
        }
    }
    is_open
}

fn send_operations(
    replica: &Replica,
    session: &mut Session,
    cx: &mut Context<'_, Replicas>,
) -> bool {
    let mut is_open = false;
    for peer in cx.peers() {
        let confirmed = of(&session.confirmed, peer);
        let rest = replica.log.get(confirmed as usize..).unwrap_or(&[]);
        is_open |= !rest.is_empty();
        if confirmed < session.due && !rest.is_empty() {
            cx.rule("send the operation");
            cx.send(peer, Message::Operations(rest.to_vec()));
        }
    }
    session.due = u32::try_from(replica.log.len()).unwrap_or(u32::MAX);
    is_open
}

/// Algorithm 2, `periodically ship delta-interval or state`.
fn send_deltas(replica: &Replica, session: &mut Session, cx: &mut Context<'_, Replicas>) -> bool {
    let rules = Rules::of(cx.params());
    let with_intervals = cx.on(INTERVALS);
    let mut is_open = false;
    for peer in cx.peers() {
        let from = of(if with_intervals { &session.acked } else { &session.sent }, peer);
        if from >= replica.deltas {
            continue;
        }
        cx.rule("send the delta");
        is_open = true;
        raise(&mut session.sent, peer, replica.deltas);
        let delta = match from.checked_sub(session.first) {
            Some(skipped) => {
                let mut group = Delta::default();
                for delta in session.buffer.iter().skip(skipped as usize) {
                    group.merge(delta, &rules);
                }
                group
            }
            None => replica.data.whole(),
        };
        let (seen, clock) = (replica.seen.clone(), replica.clock);
        cx.send(peer, Message::Delta { delta: Rc::new(delta), seen, clock, until: replica.deltas });
    }
    is_open
}

/// Handles a message of one way. Says whether there is something to pass on.
pub fn receive(
    replica: &mut Replica,
    session: &mut Session,
    from: NodeId,
    message: &Message,
    cx: &mut Context<'_, Replicas>,
) -> bool {
    let rules = Rules::of(cx.params());
    match message {
        Message::State { data, seen, clock } => {
            cx.rule("merge the state");
            let before = (Rc::clone(&replica.data), replica.seen.clone());
            Rc::make_mut(&mut replica.data).merge(data, &rules);
            replica.note(seen, *clock);
            let digest = stable_hash(&(data, seen));
            has(session, from, digest);
            cx.send(from, Message::StateAck { digest });
            seen.is_empty() || before != (Rc::clone(&replica.data), replica.seen.clone())
        }
        Message::StateAck { digest } => {
            has(session, from, *digest);
            false
        }
        Message::Operations(operations) => {
            for operation in operations {
                take_operation(replica, operation, cx);
            }
            let number = received(replica, from);
            cx.send(from, Message::OperationAck { number });
            false
        }
        Message::OperationAck { number } => {
            raise(&mut session.confirmed, from, *number);
            false
        }
        Message::Delta { delta, seen, clock, until } => {
            cx.rule("merge the delta");
            cx.send(from, Message::DeltaAck { until: *until });
            take_delta(replica, session, delta, (seen, *clock), &rules)
        }
        Message::DeltaAck { until } => {
            cx.rule("forget confirmed deltas");
            raise(&mut session.acked, from, *until);
            forget_confirmed(session, cx);
            false
        }
    }
}

/// Causal broadcast, each operation once: one that it already has is ignored, one that is too early
/// waits.
fn take_operation(replica: &mut Replica, operation: &Operation, cx: &mut Context<'_, Replicas>) {
    cx.rule("apply the operation");
    let rules = Rules::of(cx.params());
    let is_known = replica.seen.contains(operation.stamp)
        || replica.waiting.iter().any(|other| other.stamp == operation.stamp);
    if is_known && cx.on(EXACTLY_ONCE) {
        cx.say(|| {
            format!(
                "It already has operation {} of replica {}.",
                operation.stamp.number, operation.stamp.replica
            )
        });
        return;
    }
    if !cx.on(CAUSAL) {
        return replica.deliver(operation, &rules);
    }
    replica.waiting.push(operation.clone());
    while let Some(at) =
        replica.waiting.iter().position(|other| replica.seen.admits(other.stamp, &other.after))
    {
        let next = replica.waiting.remove(at);
        replica.deliver(&next, &rules);
    }
}

/// How many operations of `from` are here without a gap, waiting ones included.
fn received(replica: &Replica, from: NodeId) -> u32 {
    let mut number = replica.seen.count(from.0);
    while replica
        .waiting
        .iter()
        .any(|operation| operation.stamp.replica == from.0 && operation.stamp.number == number + 1)
    {
        number += 1;
    }
    number
}

/// Algorithm 2, `on receive (delta)`: a delta that says something new is kept, to be passed on.
fn take_delta(
    replica: &mut Replica,
    session: &mut Session,
    delta: &Rc<Delta>,
    (seen, clock): (&Seen, u32),
    rules: &Rules,
) -> bool {
    let is_news = Rc::make_mut(&mut replica.data).absorb(delta, rules);
    replica.note(seen, clock);
    if is_news {
        session.buffer.push(Rc::clone(delta));
        replica.deltas += 1;
    }
    is_news
}

/// Algorithm 2, `garbage collect deltas`: drops those that all others have confirmed.
fn forget_confirmed(session: &mut Session, cx: &Context<'_, Replicas>) {
    let least = cx.peers().map(|peer| of(&session.acked, peer)).min().unwrap_or(0);
    let gone = least
        .saturating_sub(session.first)
        .min(u32::try_from(session.buffer.len()).unwrap_or(u32::MAX));
    session.buffer.drain(..gone as usize);
    session.first += gone;
}
