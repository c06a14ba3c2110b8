//! Replication with a single leader: it puts all writes in one order, its log, and ships that to its
//! followers.
//!
//! ```text
//!   each write   client ─▶ leader ─Append▶ followers       they write it to disk
//!                client ◀─ leader ◀Ack─ enough of them     now the write counts
//!
//!   failover     TakeOver(e) ─▶ all                        from now on they ignore earlier leaders
//!                History ◀─ enough of them                 the most complete log is that of the new leader
//! ```
//!
//! How many followers are enough is a param: none is asynchronous replication, all is synchronous, and one
//! is what MySQL calls semi-synchronous. The failover is the view change of Viewstamped Replication
//! (Liskov & Cowling, "Viewstamped Replication Revisited", 2012, §4.2), with quorums of these sizes.

pub(super) mod export;
mod params;
mod rules {
    pub mod failover;
    pub mod shipping;
}
mod show;
mod spec;

use crate::common::letter::{Letter, spelled};
use crate::common::long_log::LongLog;
use crate::common::samples::Samples;
use crate::common::text::several;
use engine::sim::pages::Pages;
use engine::sim::{
    CommandId, Context, Env, MessageKind, Messages, Node, NodeId, Outcome, ParamSpec, Params,
    Protocol, Timers, Tone,
};
use params::Command;
use rules::{failover, shipping};
use spec::ghost::Ghost;

type Cx<'a> = Context<'a, SingleLeader>;
type This<'a> = Node<'a, SingleLeader>;

/// The protocol.
pub struct SingleLeader;

/// The most nodes that there may be.
pub const NODES_MAX: u16 = 7;
/// Number of a leader's time in office. Epoch `e` is that of node `e` modulo the number of nodes, so
/// two leaders never share one.
pub type Epoch = u32;
/// A place in the log, from 1; 0 is before the first write.
pub type Position = u32;
/// A leader measures how far its followers are behind, at most this often.
const SAMPLES_APART_MS: u32 = 100;
/// Samples of the followers' lag that a leader keeps.
const SAMPLES_MAX: usize = 128;

/// A write in the log.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Entry {
    /// Of the leader that took it.
    pub epoch: Epoch,
    pub value: Letter,
}

/// Writes in the order in which a leader took them.
pub type Log = LongLog<Entry>;

/// A log, and the epoch of the last leader whose log it followed.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct History {
    pub followed: Epoch,
    pub log: Log,
}

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    pub history: History,
    /// The latest epoch that it has heard of.
    pub epoch: Epoch,
    /// Up to here the log is on disk and not only in the cache of the operating system.
    pub flushed: Position,
    /// Writes that it took out of its log, because a new leader didn't have them.
    pub dropped: Pages<Entry>,
    /// Whether it replaces a lost disk. Node 0 does not lead by default then.
    pub is_replacement: bool,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Volatile {
    /// It takes writes from this leader, if it knows one.
    Following(Option<NodeId>),
    /// It wants to lead in the epoch that it has heard of last, and asks the others for their logs.
    TakingOver {
        answered: Vec<NodeId>,
        best: History,
    },
    Leading(Leading),
}

/// What a leader keeps.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Leading {
    pub epoch: Epoch,
    /// Up to where each node is known to have its log.
    pub has: Vec<Position>,
    /// Up to where clients were told that their writes count.
    pub acknowledged: Position,
    /// Clients that wait, each for a position.
    pub clients: Vec<(Position, CommandId)>,
    /// If it does not wait forever: when each waiting write times out, by its monotonic clock.
    pub deadlines_us: Vec<(Position, i64)>,
    /// Whether it has given up waiting for followers.
    pub gave_up: bool,
    /// Writes of its other clients so far.
    pub streamed: u32,
    /// How many writes each node was behind.
    pub lag: Samples<[u16; NODES_MAX as usize], SAMPLES_MAX>,
}

/// What nodes send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// "I lead in this epoch, and this is my log after that position." Without writes: a heartbeat.
    Append { epoch: Epoch, after: Position, entries: Pages<Entry> },
    /// "I have your log up to here."
    Ack(Epoch, Position),
    /// "I have your log only up to here: start from there."
    Missing(Epoch, Position),
    /// "I take over in this epoch. What do you have?"
    TakeOver(Epoch),
    /// "This. I ignore earlier leaders from now on."
    History(Epoch, History),
    /// "There is a later leader, in this epoch."
    Refused(Epoch),
}

const APPEND: MessageKind = MessageKind::request(
    "Append",
    "A",
    Tone::Leader,
    "The leader's log, from the first write that the follower may lack.",
);
const HEARTBEAT: MessageKind = MessageKind::request(
    "Heartbeat",
    "hb",
    Tone::Leader,
    "The leader is alive, and has nothing new.",
);
const ACK: MessageKind =
    MessageKind::reply("Ack", "ok", Tone::Leader, "The follower has the log up to here.");
const MISSING: MessageKind = MessageKind::reply(
    "Missing",
    "?",
    Tone::Pending,
    "The follower lacks what comes before, and needs that first.",
);
const TAKE_OVER: MessageKind = MessageKind::request(
    "TakeOver",
    "T",
    Tone::Candidate,
    "The node takes over in a new epoch, and asks the others for their logs.",
);
const HISTORY: MessageKind =
    MessageKind::reply("History", "H", Tone::Candidate, "The log of a node, for the new leader.");
const REFUSED: MessageKind =
    MessageKind::reply("Refused", "NO", Tone::Bad, "There is a newer leader.");

impl Messages for Message {
    const KINDS: &'static [MessageKind] =
        &[APPEND, HEARTBEAT, ACK, MISSING, TAKE_OVER, HISTORY, REFUSED];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Append { entries, .. } if entries.is_empty() => &HEARTBEAT,
            Message::Append { .. } => &APPEND,
            Message::Ack(..) => &ACK,
            Message::Missing(..) => &MISSING,
            Message::TakeOver(_) => &TAKE_OVER,
            Message::History(..) => &HISTORY,
            Message::Refused(_) => &REFUSED,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Append { epoch, after, entries } if entries.is_empty() => {
                format!("Heartbeat of epoch {epoch}; you have the log up to position {after}")
            }
            Message::Append { epoch, after, entries } => {
                format!("Append after position {after}: {}; epoch {epoch}", text(entries))
            }
            Message::Ack(_, position) => format!("I have the log up to position {position}"),
            Message::Missing(_, position) => {
                format!("I have the log only up to position {position}")
            }
            Message::TakeOver(epoch) => format!("I take over in epoch {epoch}: what do you have?"),
            Message::History(_, History { followed, log }) => {
                format!("I have {}, and followed epoch {followed} last", text(log))
            }
            Message::Refused(epoch) => format!("Epoch {epoch} has begun"),
        }
    }
    fn label(&self) -> String {
        match self {
            Self::Append { entries, .. } if entries.is_empty() => "Heartbeat".to_owned(),
            Self::Append { entries, .. } if entries.len() <= LETTERS_MAX => {
                format!("Copy {}", text(entries))
            }
            Self::Append { entries, .. } => format!("Copy {} writes", entries.len()),
            Self::Ack(_, position) => format!("I have {}", several(*position as usize, "write")),
            Self::Missing(..) => "I missed some".to_owned(),
            Self::TakeOver(_) => "I take over".to_owned(),
            Self::History(..) => "My log".to_owned(),
            Self::Refused(_) => self.kind().name.to_owned(),
        }
    }
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// A follower: a sign of life from the leader.
    #[timer("patience", "take over now")]
    Patience,
    /// A leader: time for the next sign of life.
    #[timer("heartbeat", "send the heartbeat now")]
    Heartbeat,
    /// A leader: an answer from its followers. After it has resigned: a sign of another leader.
    #[timer("contact", "lose contact now")]
    Contact,
    /// A leader that does not wait forever: enough acknowledgments.
    #[timer("semi-sync timeout", "stop waiting now")]
    GiveUp,
    /// A leader: the next write of its other clients.
    #[timer("next write", "write now")]
    Stream,
}

impl Protocol for SingleLeader {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = Ghost;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 9;

    /// Logs only grow while a leader lasts, and nobody listens to earlier ones.
    fn late_is_gone(params: &Params) -> bool {
        params.on(params::FLUSH) && params.on(params::FENCE)
    }
    /// What a node would only confirm now, it may refuse later, or take as news after a restart.
    fn may_matter_later(message: &Message, _: Option<&Self::Volatile>, params: &Params) -> bool {
        match message {
            Message::Append { .. } | Message::TakeOver(_) => true,
            Message::Ack(..) => !params.on(params::RESIGN),
            _ => false,
        }
    }

    fn blank_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn wiped_disk(_: &Env<'_>) -> Stable {
        Stable { is_replacement: true, ..Stable::default() }
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        if stable.is_replacement {
            return Self::on_restart(stable, cx);
        }
        let mut volatile = Volatile::Following(Some(NodeId(0)));
        if cx.me() == NodeId(0) {
            let mut node = Node { stable, volatile: &mut volatile };
            failover::lead(&mut node, 0, History::default(), cx);
        } else {
            failover::wait_for_leader(cx);
        }
        volatile
    }
    fn on_restart(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        if !cx.on(params::FLUSH) {
            stable.history.log.truncate(stable.flushed as usize);
        }
        failover::wait_for_leader(cx);
        Volatile::Following(None)
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match message {
            Message::Append { epoch, after, entries } => {
                shipping::handle_append(node, from, *epoch, *after, entries, cx);
            }
            Message::Ack(epoch, position) => {
                shipping::handle_ack(node, from, *epoch, *position, cx);
            }
            Message::Missing(epoch, position) => {
                shipping::handle_missing(node, from, *epoch, *position, cx);
            }
            Message::TakeOver(epoch) => failover::handle_take_over(node, from, *epoch, cx),
            Message::History(epoch, history) => {
                failover::handle_history(node, from, *epoch, history, cx);
            }
            Message::Refused(epoch) => failover::handle_refused(node, *epoch, cx),
        }
    }
    fn wanted_timers(stable: &Stable, volatile: &Volatile, cx: &mut Cx<'_>) {
        if let Some(leading) = volatile.leading()
            && leading.acknowledged < end(&stable.history.log)
        {
            shipping::expect_copies(leading, cx);
        }
        if volatile.leading().is_some_and(|leading| leading.streamed < shipping::STREAM_MAX) {
            shipping::expect_others(cx);
        }
    }
    fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Patience => failover::take_over(node, cx),
            Timer::Heartbeat => shipping::send_heartbeat(node, cx),
            Timer::Contact => failover::resign(node, cx),
            Timer::GiveUp => shipping::give_up(node, cx),
            Timer::Stream => shipping::write_for_others(node, cx),
        }
    }
    fn on_command(node: &mut This<'_>, id: CommandId, command: &Command, cx: &mut Cx<'_>) {
        match command {
            Command::Write(value) => shipping::handle_write(node, Some(id), *value, cx),
            Command::Read => cx.reply(id, Outcome::Done(end(&node.stable.history.log).into())),
        }
    }
    fn on_customer(node: &mut This<'_>, id: CommandId, writes: Option<u32>, cx: &mut Cx<'_>) {
        let command = writes.map(Letter::of_customer).map_or(Command::Read, Command::Write);
        Self::on_command(node, id, &command, cx);
    }
}

/// The last position of a log.
pub fn end(log: &Pages<Entry>) -> Position {
    Position::try_from(log.len()).unwrap_or(Position::MAX)
}

/// The write at a position.
pub fn at(log: &Pages<Entry>, position: Position) -> Option<&Entry> {
    log.get((position as usize).checked_sub(1)?)
}

impl Volatile {
    /// What it keeps as the leader, if it leads.
    pub fn leading(&self) -> Option<&Leading> {
        match self {
            Volatile::Leading(leading) => Some(leading),
            _ => None,
        }
    }
    fn leading_mut(&mut self) -> Option<&mut Leading> {
        match self {
            Volatile::Leading(leading) => Some(leading),
            _ => None,
        }
    }
}

/// The most writes that a note or a caption spells out.
const LETTERS_MAX: usize = 6;

/// The letters of a log: "ABC".
fn text(log: &Pages<Entry>) -> String {
    spelled(log.iter().map(|entry| entry.value))
}
