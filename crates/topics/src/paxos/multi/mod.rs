//! Multi-Paxos, a log of values: Lamport, "Paxos Made Simple", 2001, §3.
//!
//! Each slot of the log is an instance of Paxos. A leader goes through phase 1 once, for all slots
//! that it doesn't know to be chosen, and from then on each command takes phase 2 only.
//!
//! ```text
//!   a new leader    Prepare(b, slot) ─▶ all          an acceptor promises b, for every slot from there on
//!                   Promise(b, accepted) ◀─          from a quorum: propose what was reported, fill the gaps
//!   each command    Accept(b, slot, v) ─▶ all
//!                   Accepted(b, slot) ◀─             from a quorum: v is chosen in that slot
//! ```
//!
//! Each node is acceptor and learner, and may become the leader. The paper leaves open how a leader
//! is elected and how the others learn what is chosen. Here a node stands for election when it has
//! heard from no leader for a while, and the leader's messages say up to where it knows everything
//! to be chosen.

pub(super) mod params;
mod rules;
mod show;
pub(super) mod spec;
mod start;

use super::ballot::Ballot;
use super::spec::tally::{Slot, Tally};
use crate::common::letter::Letter;
use engine::sim::sorted::SortedMap;
use engine::sim::{
    CommandId, Context, Env, Messages, Node, NodeId, ParamSpec, Protocol, Timers, list,
};
pub use params::Append;
use std::fmt;

type Cx<'a> = Context<'a, Multi>;
type This<'a> = Node<'a, Multi>;

/// The protocol.
pub struct Multi;

/// What a slot of the log holds.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Value {
    /// Changes nothing: "a special 'no-op' command that leaves the state unchanged" (§3).
    Noop,
    /// Appends this letter to the text that all nodes keep.
    Append(Letter),
}

/// "C", or "–" for a no-op.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Noop => f.write_str("–"),
            Value::Append(letter) => letter.fmt(f),
        }
    }
}

/// An accepted proposal.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Accepted {
    pub ballot: Ballot,
    pub value: Value,
}

/// What survives a crash.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Stable {
    /// The acceptor's promise, for all slots: it takes part in no lower ballot.
    pub promised: Ballot,
    /// The last proposal that the acceptor accepted in each slot.
    pub accepted: SortedMap<Slot, Accepted>,
    /// The highest number of a ballot that the node has started or heard of.
    pub highest: u32,
    /// What the learner knows to be chosen.
    pub chosen: SortedMap<Slot, Value>,
    /// Slots up to this one were executed long ago, and are no longer kept.
    pub discarded: Slot,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Volatile {
    /// All slots up to this one are executed.
    pub executed: Slot,
    /// What the executed commands have written.
    pub text: String,
    /// Whom it follows.
    pub leader: Option<NodeId>,
    /// Its own ballot, while it has one.
    pub own: Option<Own>,
}

/// A ballot that a node has started.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Own {
    pub ballot: Ballot,
    pub phase: Phase,
}

/// How far a ballot is.
#[derive(Clone, PartialEq, Hash, Debug)]
pub enum Phase {
    /// Phase 1, for all slots from `first` on: who has promised, and for each slot the latest
    /// proposal that they reported.
    Preparing { first: Slot, promises: Vec<NodeId>, reported: SortedMap<Slot, Accepted> },
    /// Phase 2, for one command after the other.
    Leading(Leading),
}

/// What a leader keeps.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Leading {
    /// Proposals that are not chosen yet, each with who has accepted it.
    pub proposed: SortedMap<Slot, (Value, Vec<NodeId>)>,
    /// Where the next command goes.
    pub next: Slot,
    /// Clients that wait for a slot to be executed.
    pub clients: SortedMap<Slot, CommandId>,
    /// Commands that wait for the window to move on, the oldest first.
    pub queue: Vec<(CommandId, Letter)>,
}

/// What nodes send each other.
#[derive(Clone, PartialEq, Hash, Debug, Messages)]
pub enum Message {
    /// Phase 1, for all slots: will you take part in this ballot, and in no lower one?
    #[request("P", Candidate)]
    #[says((ballot, first) => "Prepare ballot {ballot} for all slots from {first} on")]
    #[label((ballot, _) => "Prepare {ballot}")]
    Prepare(Ballot, Slot),
    /// The acceptor will, and says what it has accepted in each slot.
    #[reply("OK", Candidate)]
    #[says(
        (ballot, accepted) => "Promise ballot {ballot}; accepted: {}",
        list(accepted.iter().map(|(slot, accepted)| in_slot(*slot, accepted)), "nothing")
    )]
    #[label((ballot, _) => "Promise {ballot}")]
    Promise(Ballot, SortedMap<Slot, Accepted>),
    /// Phase 2, for one slot: please accept this value in it.
    ///
    /// All slots up to `chosen` are chosen.
    #[request("A", Leader)]
    #[says("Accept {value} in slot {slot}, ballot {ballot}")]
    #[label("Slot {slot}: {value}?")]
    Accept { ballot: Ballot, slot: Slot, value: Value, chosen: Slot },
    /// The acceptor has accepted the value.
    #[reply("AD", Leader)]
    #[says((ballot, slot) => "Accepted slot {slot}, ballot {ballot}")]
    #[label((_, slot) => "Accepted slot {slot}")]
    Accepted(Ballot, Slot),
    /// Too late: the acceptor has promised a higher ballot.
    #[reply("NO", Bad)]
    #[says("No to ballot {ballot}: {promised} is promised")]
    #[label("No to {ballot}")]
    Nack { ballot: Ballot, promised: Ballot },
    /// The leader still leads, and says up to which slot everything is chosen.
    #[request("hb", Leader)]
    #[says((ballot, chosen) => "Ballot {ballot} leads; all is chosen up to slot {chosen}")]
    Heartbeat(Ballot, Slot),
    /// What is chosen from this slot on?
    #[request("?", Follower)]
    #[says((first) => "What is chosen from slot {first} on?")]
    #[label((first) => "I lack slot {first}")]
    Ask(Slot),
    /// These values are chosen, slot by slot.
    #[reply("CH", Good)]
    #[says((first, values) => "Chosen from slot {first} on: {}", list(values, "nothing"))]
    Chosen(Slot, Vec<Value>),
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// A sign of life from a leader, or an answer to its own Prepare.
    #[timer("patience", "stand for election now")]
    Patience,
    #[timer("heartbeat", "send the heartbeat now")]
    Heartbeat,
}

impl Protocol for Multi {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Append;
    type Ghost = Tally<Value>;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 5;

    /// What an acceptor would only confirm now, it may refuse later. A leader's word also ends a
    /// wait that begins later.
    fn may_matter_later(
        message: &Message,
        _: Option<&Self::Volatile>,
        _: &engine::sim::Params,
    ) -> bool {
        matches!(message, Message::Prepare(..) | Message::Accept { .. } | Message::Heartbeat(..))
    }

    fn blank_disk(env: &Env<'_>) -> Stable {
        start::disk(env.params, env.me)
    }
    fn wiped_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        let mut volatile = Volatile { executed: stable.discarded, ..Volatile::default() };
        let mut node = Node { stable, volatile: &mut volatile };
        rules::execute(&mut node, cx);
        rules::wait_for_leader(cx);
        volatile
    }
    fn on_restart(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        if !cx.on(params::PERSIST) {
            stable.promised = Ballot::default();
            stable.accepted.clear();
            cx.say(|| "I no longer know what I promised and accepted.".to_owned());
        }
        Self::on_start(stable, cx)
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match message {
            Message::Prepare(ballot, first) => {
                rules::handle_prepare(node, from, *ballot, *first, cx);
            }
            Message::Promise(ballot, accepted) => {
                rules::handle_promise(node, from, *ballot, accepted, cx);
            }
            Message::Accept { ballot, slot, value, chosen } => {
                let accepted = Accepted { ballot: *ballot, value: *value };
                rules::handle_accept(node, from, *slot, accepted, *chosen, cx);
            }
            Message::Accepted(ballot, slot) => {
                rules::handle_accepted(node, from, *ballot, *slot, cx);
            }
            Message::Nack { ballot, promised } => rules::handle_nack(node, *ballot, *promised, cx),
            Message::Heartbeat(ballot, chosen) => {
                rules::handle_heartbeat(node, from, *ballot, *chosen, cx);
            }
            Message::Ask(first) => rules::handle_ask(node, from, *first, cx),
            Message::Chosen(first, values) => rules::handle_chosen(node, *first, values, cx),
        }
    }
    fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Patience => rules::start_ballot(node, cx),
            Timer::Heartbeat => rules::send_heartbeat(node, cx),
        }
    }
    fn on_command(node: &mut This<'_>, id: CommandId, Append(letter): &Append, cx: &mut Cx<'_>) {
        rules::handle_command(node, id, *letter, cx);
    }
}

fn in_slot(slot: Slot, Accepted { ballot, value }: &Accepted) -> String {
    format!("{slot}:{value} ({ballot})")
}
