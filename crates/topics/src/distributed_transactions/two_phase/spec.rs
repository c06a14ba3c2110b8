//! What two-phase commit promises: assumptions and facts.

use super::TwoPhase;
use super::message::Message;
use crate::common::text::several;
use crate::distributed_transactions::atomic::params::HOLD_LOCKS;
use crate::distributed_transactions::atomic::{Atomic, COORDINATOR, State, banks, spec};
use crate::joined;
use engine::sim::{Assumption, Bindings, Fact, NodeId, Observation, Status};

type Seen<'a> = Observation<'a, Atomic<TwoPhase>>;

pub const ASSUMPTIONS: &[Assumption] = &[spec::DISKS, spec::TIMERS_FIT];

pub const FACTS: [Fact<Atomic<TwoPhase>>; 17] = joined(&[
    &spec::facts(),
    &[
        Fact::milestone(
            "blocked",
            "No running bank can say what became of {tx}. Accounts that stay locked: {locked}.",
            blocked,
        ),
        Fact::detail("asked-around", "Node {node} asks what became of {tx}.", asked),
        Fact::detail(
            "told-nothing",
            "Node {other} can't tell node {node} what became of {tx}.",
            told_nothing,
        ),
        Fact::milestone(
            "told-by-a-bank",
            "Node {node} learns from node {other}, and not from the coordinator, what became of {tx}.",
            told_by_a_bank,
        ),
        Fact::detail(
            "still-blocked",
            "The banks ask about {tx} in vain, and {accounts} can't be unlocked.",
            still_blocked,
        ),
    ],
]);

/// A bank asked about a transfer in this step.
fn asked(seen: &Seen<'_>) -> Option<Bindings> {
    seen.sent().find_map(|(id, message)| match message {
        Message::Ask(tx) => Some(Bindings::node(id.from).with("tx", tx)),
        _ => None,
    })
}

/// A bank was told in this step that the one it had asked is uncertain too.
fn told_nothing(seen: &Seen<'_>) -> Option<Bindings> {
    let (id, Message::Unsure(tx)) = seen.delivered()? else { return None };
    let about = Bindings::nodes([id.to, id.from]).with("node", id.to).with("other", id.from);
    Some(about.with("tx", tx))
}

/// A bank learned the outcome from another bank in this step.
fn told_by_a_bank(seen: &Seen<'_>) -> Option<Bindings> {
    let (id, Message::Commit(tx) | Message::Abort(tx)) = seen.delivered()? else { return None };
    let (node, changed) = spec::decided(seen)?;
    (id.from != COORDINATOR && changed == *tx).then(|| {
        Bindings::nodes([node, id.from]).with("node", node).with("other", id.from).with("tx", tx)
    })
}

/// Every bank that is up is uncertain about a transfer, the coordinator is out of reach, and no message
/// on its way will tell.
fn blocked(seen: &Seen<'_>) -> Option<Bindings> {
    let up = || seen.up().filter(|(bank, ..)| *bank != COORDINATOR);
    let (_, _, first) = up().next()?;
    let tx = first.transfers.iter().find(|(_, transfer)| transfer.state == State::Uncertain)?.0;
    let is_uncertain = up().all(|(_, _, memory)| memory.state(*tx) == Some(State::Uncertain));
    let is_reached = |bank: NodeId| {
        seen.status(COORDINATOR) == Status::Up && spec::hears(seen, COORDINATOR, bank)
    };
    let tells =
        |message: &Message| matches!(message, Message::Commit(of) | Message::Abort(of) if of == tx);
    let is_told =
        seen.messages().any(|(id, message)| tells(message) && spec::hears(seen, id.from, id.to));
    let is_blocked = is_uncertain && !is_told && !banks(seen.nodes()).any(is_reached);
    is_blocked.then(|| {
        Bindings::nodes(up().map(|(bank, ..)| bank)).with("tx", tx).with("locked", up().count())
    })
}

/// In this step a bank has asked for the outcome of a [`blocked`] transfer, or was told nothing.
fn still_blocked(seen: &Seen<'_>) -> Option<Bindings> {
    let question = asked(seen).or_else(|| told_nothing(seen))?;
    let about = blocked(seen).filter(|about| about.value("tx") == question.value("tx"))?;
    let accounts = several(about.nodes.len(), "account");
    seen.params().on(HOLD_LOCKS).then(|| about.with("accounts", accounts))
}
