//! Replication without a leader: DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store",
//! SOSP 2007, §4.5 to §4.7.
//!
//! ```text
//!   write   client ─▶ any node ─Put▶ N replicas     counts once W have stored it
//!   read    client ─▶ any node ─Get▶ N replicas     answered once R have sent their copies
//!
//!   later   fallback node ─Handoff▶ replica     hinted handoff, §4.6
//!           reader ─Repair▶ stale replica       read repair, §5
//!           replica ─Compare▶ replica           anti-entropy, §4.7
//! ```
//!
//! There is one value, a letter. Of two writes the one with the later timestamp wins, as in Cassandra;
//! Dynamo itself keeps both. With a single value the tree of hashes by which Dynamo compares copies is a
//! single leaf: `merkle` has the tree.

pub(super) mod export;
mod meter;
mod params;
mod rules {
    pub mod coordinator;
    pub mod repair;
}
mod show;
mod spec;

use crate::common::letter::Letter;
use engine::sim::sorted::SortedMap;
use engine::sim::{
    CommandId, Context, Env, Messages, Node, NodeId, ParamSpec, Params, Protocol, Timers,
};
use meter::Meter;
use params::{Command, Quorums};
use rules::{coordinator, repair};
use spec::ghost::{Ghost, value};

type Cx<'a> = Context<'a, Leaderless>;
type This<'a> = Node<'a, Leaderless>;

/// The most nodes, and so the most copies.
pub(super) const NODES_MAX: u16 = 7;

/// The protocol.
pub struct Leaderless;

/// When a write was taken, in milliseconds by the clock of the node that took it, then that node, then
/// the number of the request there.
pub type Stamp = (i64, u16, u32);

/// A value with its timestamp.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Record {
    pub stamp: Stamp,
    pub value: Letter,
}

/// The newer of two copies.
pub fn newer(one: Option<Record>, other: Option<Record>) -> Option<Record> {
    one.into_iter().chain(other).max_by_key(|record| record.stamp)
}

/// Whether a copy is older than another.
pub fn is_older(one: Option<Record>, than: Option<Record>) -> bool {
    one.map(|record| record.stamp) < than.map(|record| record.stamp)
}

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    /// The node's own copy, if it is a replica.
    pub record: Option<Record>,
    /// What it keeps for others.
    pub hints: SortedMap<NodeId, Record>,
    /// Requests that it has served.
    pub requests: u32,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Volatile {
    /// Requests that it serves at present.
    pub requests: Vec<Request>,
    /// The last one of a client that it answered.
    pub answered: Option<Answered>,
    pub meter: Meter,
    /// How many replicas its next comparison skips.
    pub turn: u16,
}

/// A request that a node serves: it is its coordinator.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Request {
    pub number: u32,
    /// Who asked; nobody if the node measures.
    pub client: Option<CommandId>,
    /// What is to be written; nothing for a read.
    pub writes: Option<Record>,
    /// Who has answered, and with what copy.
    pub answers: Vec<(NodeId, Option<Record>)>,
    /// Whether the client has its answer.
    pub is_answered: bool,
    /// As they were set when it began.
    pub quorums: Quorums,
    /// The fallback nodes that were asked, each with its replica.
    pub stand_ins: Vec<(NodeId, NodeId)>,
}

impl Request {
    /// W for a write, and R for a read.
    fn needed(&self) -> u16 {
        if self.writes.is_some() { self.quorums.w } else { self.quorums.r }
    }

    /// The replicas that have not answered, and for which no fallback node has.
    fn silent_homes(&self) -> impl Iterator<Item = NodeId> {
        (0..self.quorums.n).map(NodeId).filter(|home| {
            let mut heard = self.answers.iter().map(|(node, _)| *node);
            !heard.any(|node| node == *home || self.stand_ins.contains(&(node, *home)))
        })
    }
}

/// What a client was told.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Answered {
    pub client: CommandId,
    pub is_write: bool,
    /// The nodes whose answers ended the request, a bit for each.
    pub quorum: u8,
    pub record: Option<Record>,
}

/// What nodes send each other. An answer names the request that it is for.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// Store this value.
    ///
    /// It is for another node if one is named.
    #[request("P", Leader)]
    #[says((_, record, None) => "Store {}", record.value)]
    #[says(
        (_, record, Some(home)) => "Store {} for node {home}, which doesn't answer", record.value
    )]
    #[label((_, record, _) => "Store {}", record.value)]
    Put(u32, Record, Option<NodeId>),
    /// The node has stored the value.
    #[reply("ok", Leader)]
    #[says("Stored")]
    Stored(u32),
    /// Send your copy.
    #[request("G", Follower)]
    #[says("What do you have?")]
    #[label("Read")]
    Get(u32),
    /// A node's copy.
    #[reply("C", Follower)]
    #[says((_, record) => "I have {}", value(*record))]
    #[label((_, record) => "I have {}", value(*record))]
    Copy(u32, Option<Record>),
    /// This is newer than your copy.
    #[request("R", Good)]
    #[says((record) => "{} is newer than your copy", record.value)]
    #[label((record) => "Read repair {}", record.value)]
    Repair(Record),
    /// A fallback node delivers what it kept for a replica.
    #[request("H", Good)]
    #[says((record) => "I kept {} for you", record.value)]
    #[label((record) => "Hand over {}", record.value)]
    Handoff(Record),
    /// The replica has it, so the fallback node may forget it.
    #[reply("ok", Good)]
    #[says((record) => "I have {} now", record.value)]
    #[label("Got it")]
    Taken(Record),
    /// Two replicas compare their copies.
    #[request("=", Neutral)]
    #[says((record) => "I have {}. Is yours newer?", value(*record))]
    Compare(Option<Record>),
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// Time to hand over what is kept for others.
    #[timer("handoff", "hand over now")]
    Handoff,
    /// Time to compare copies.
    #[timer("anti-entropy", "compare copies now")]
    Compare,
    /// The next write or read of a node that measures.
    #[timer("measurement", "measure now")]
    Measure,
    /// Answers to the request with this number.
    #[timer("patience", "stop waiting now", first_code = 16)]
    Patience(u32),
}

impl Protocol for Leaderless {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = Ghost;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 9;

    /// An old value never becomes new again, and a request that is over stays so.
    fn late_is_gone(_: &Params) -> bool {
        true
    }
    /// A comparison finds more the later it comes.
    fn may_matter_later(message: &Message, _: Option<&Self::Volatile>, _: &Params) -> bool {
        matches!(message, Message::Compare(_))
    }

    fn blank_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        repair::expect_comparison(cx);
        repair::expect_handoff(stable, cx);
        meter::start(cx);
        Volatile::default()
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Put(request, record, home) => {
                coordinator::store(node.stable, record, home, cx);
                cx.send(from, Message::Stored(request));
            }
            Message::Stored(request) => coordinator::handle_answer(node, from, request, None, cx),
            Message::Get(request) => {
                cx.send(from, Message::Copy(request, coordinator::newest_copy(node.stable)));
            }
            Message::Copy(request, record) => {
                coordinator::handle_answer(node, from, request, record, cx);
            }
            Message::Repair(record) => coordinator::store(node.stable, record, None, cx),
            Message::Handoff(record) => {
                coordinator::store(node.stable, record, None, cx);
                cx.send(from, Message::Taken(record));
            }
            Message::Taken(record) => repair::forget_hint(node.stable, from, record),
            Message::Compare(record) => repair::handle_comparison(node.stable, from, record, cx),
        }
    }
    fn wanted_timers(_: &Stable, volatile: &Volatile, cx: &mut Cx<'_>) {
        repair::expect_comparison(cx);
        // A measurement that is under way goes on by itself.
        if volatile.requests.iter().all(|request| request.client.is_some() || request.is_answered) {
            meter::start(cx);
        }
    }
    fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Handoff => repair::hand_over(node.stable, cx),
            Timer::Compare => repair::compare(node, cx),
            Timer::Measure => meter::go_on(node, cx),
            Timer::Patience(number) => coordinator::run_out_of_patience(node, number, cx),
        }
    }
    fn on_command(node: &mut This<'_>, id: CommandId, command: &Command, cx: &mut Cx<'_>) {
        let value = match command {
            Command::Write(value) => Some(*value),
            Command::Read => None,
        };
        coordinator::begin(node, Some(id), value, cx);
    }
    fn on_customer(node: &mut This<'_>, id: CommandId, writes: Option<u32>, cx: &mut Cx<'_>) {
        coordinator::begin(node, Some(id), writes.map(Letter::of_customer), cx);
    }
}
