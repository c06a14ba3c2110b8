//! Workers read transfers of money from one topic and write two records for each to another: a debit and a
//! credit. A worker may be slow, crash, or be replaced while its messages are still on their way. The
//! protocol is that of Apache Kafka: KIP-98, "Exactly Once Delivery and Transactional Messaging", 2016,
//! with the epochs of KIP-890, "Transactions Server-Side Defense", 2022.
//!
//! ```text
//!   worker ◀─ Begin(epoch, first) ───── broker     the work is yours from here on
//!          ── Produce(epoch, seq, …) ─▶            appended once, in order
//!          ◀─ Appended(epoch, seq) ────
//!          ── End(epoch, upto) ───────▶            a commit marker and the new offset, together
//!          ◀─ Begin(epoch + 1, upto) ──
//! ```
//!
//! Node 0 is the broker: both topics in one partition each, the transaction coordinator, and the group
//! coordinator. The others are workers, of which one has the work. `Begin`
//! stands for a rebalance, InitProducerId, and the fetch of offset and transfers.

mod params;
mod rules;
mod show;
mod spec;

use engine::sim::{
    Context, Env, Messages, Never, Node, NodeId, ParamSpec, Protocol, Timers, capital,
};
use std::fmt;

type Cx<'a> = Context<'a, Transactions>;
type This<'a> = Node<'a, Transactions>;

/// The protocol.
pub struct Transactions;

/// The broker; every other node is a worker.
const BROKER: NodeId = NodeId(0);

/// Counts the incarnations of the producer, and its transactions too if each has an epoch of its own.
pub type Epoch = u32;

/// One half of a transfer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Side {
    /// Money leaves an account.
    Debit,
    /// It arrives in another.
    Credit,
}

impl Side {
    /// The other half.
    pub fn other(self) -> Self {
        match self {
            Side::Debit => Side::Credit,
            Side::Credit => Side::Debit,
        }
    }
}

/// "debit", "credit"
impl fmt::Display for Side {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Side::Debit => "debit",
            Side::Credit => "credit",
        })
    }
}

/// What a worker writes.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Record {
    /// From 1.
    pub transfer: u32,
    pub side: Side,
    pub epoch: Epoch,
    /// Its place among the records of the epoch, from 0.
    pub sequence: u32,
}

/// What is in the topic.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Item {
    Record(Record),
    /// The records since the last marker are valid.
    Commit,
    /// The records since the last marker never happened.
    Abort,
    /// The place of an abort marker that is still to come: the records since the last marker are open,
    /// and their worker is gone.
    Abandoned,
}

/// What survives a crash: all that the broker knows. Workers keep nothing.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    pub topic: Vec<Item>,
    /// How many transfers count as read.
    pub offset: u32,
    /// The producer's present epoch. Lower ones are over.
    pub epoch: Epoch,
    /// The epoch of the last commit.
    pub committed: Epoch,
    /// The worker that has the work.
    pub owner: NodeId,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Volatile {
    /// Whether it is the broker, and no worker.
    pub is_broker: bool,
    /// What a worker is doing.
    pub work: Option<Work>,
}

/// A transaction, as its worker sees it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Work {
    pub epoch: Epoch,
    /// It carries out the transfers after this one,
    pub first: u32,
    /// up to this one.
    pub last: u32,
    /// Records that the broker has not confirmed.
    pub open: Vec<Record>,
    /// The sequence number of the next record in this epoch.
    pub sequence: u32,
    /// Whether the records are committed, and only the offset is still to be stored.
    pub is_committed: bool,
}

/// What nodes send each other.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// The next transaction is yours.
    #[reply("GO", Leader)]
    #[says((epoch, first) => "Go on after transfer {first}, in epoch {epoch}")]
    #[label((epoch, _) => "Begin epoch {epoch}")]
    Begin(Epoch, u32),
    /// Append this record.
    #[request("REC", Candidate)]
    #[says(
        (Record { transfer, side, epoch, sequence }) =>
        "Append the {side} of transfer {transfer}: epoch {epoch}, record {sequence}"
    )]
    #[label((record) => "{} {}", capital(&record.side.to_string()), record.transfer)]
    Produce(Record),
    /// The record is in the topic.
    #[reply("OK", Candidate)]
    #[says((epoch, sequence) => "Record {sequence} of epoch {epoch} is in the topic")]
    Appended(Epoch, u32),
    /// Commit what I have written, and how far I have read.
    #[request("END", Good)]
    #[says((epoch, upto) => "Commit epoch {epoch}: I have read up to transfer {upto}")]
    #[label("Commit")]
    End(Epoch, u32),
    /// The transaction is committed.
    ///
    /// Sent only if the offset is stored apart.
    #[reply("OK", Good)]
    #[says((epoch) => "Epoch {epoch} is committed")]
    Committed(Epoch),
    /// I have read the transfers up to here.
    ///
    /// Sent only if the offset is stored apart.
    #[request("OFF", Pending)]
    #[says((_, upto) => "I have read up to transfer {upto}")]
    #[label((_, upto) => "Read up to {upto}")]
    StoreOffset(Epoch, u32),
    /// That epoch is over: another worker has the work.
    #[reply("NO", Bad)]
    #[says((epoch) => "Epoch {epoch} is over")]
    #[label((epoch) => "Epoch {epoch} is over")]
    Fenced(Epoch),
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// Worker: the transfers are worked out, and their records can be written.
    #[timer("work", "finish the work now")]
    Work,
    /// Worker: the broker has not answered.
    #[timer("retry", "send again now")]
    Retry,
    /// Broker: the worker was silent for the session timeout.
    #[timer("session timeout", "let the session expire")]
    Session,
    /// Broker: the abandoned transaction that ends at this place of the topic has been open too long.
    #[timer("transaction timeout", "abort the transaction now", first_code = 16)]
    Abort(u32),
}

impl Protocol for Transactions {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Never;
    type Ghost = super::spec::Pace;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 6;

    fn blank_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        let is_broker = cx.me() == BROKER;
        if is_broker {
            rules::hand_over(stable, cx);
        }
        Volatile { is_broker, work: None }
    }
    fn on_restart(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        let is_broker = cx.me() == BROKER;
        if is_broker {
            rules::watch(stable, cx);
            rules::wait_to_abort(stable, 0, cx);
        }
        Volatile { is_broker, work: None }
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        let (stable, work) = (&mut *node.stable, &mut node.volatile.work);
        match *message {
            Message::Begin(epoch, first) => rules::begin(work, epoch, first, cx),
            Message::Appended(epoch, sequence) => rules::confirm(work, epoch, sequence, cx),
            Message::Committed(epoch) => rules::store_apart(work, epoch, cx),
            Message::Fenced(epoch) => rules::stop(work, epoch, cx),
            Message::Produce(record) => rules::append(stable, from, record, cx),
            Message::End(epoch, upto) => rules::commit(stable, from, epoch, upto, cx),
            Message::StoreOffset(epoch, upto) => {
                rules::store_offset(stable, from, epoch, upto, cx);
            }
        }
    }
    fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Work | Timer::Retry => rules::send(&node.volatile.work, cx),
            Timer::Session => rules::hand_over(node.stable, cx),
            Timer::Abort(place) => rules::abort(node.stable, place, cx),
        }
    }
}
