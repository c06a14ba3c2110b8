//! Chain replication: van Renesse & Schneider, "Chain Replication for Supporting High Throughput and
//! Availability", OSDI 2004, with the reads of Terrace & Freedman, "Object Storage on CRAQ", 2009.
//!
//! ```text
//!   update   client ─▶ head ─Forward▶ … ─Forward▶ tail ─▶ client
//!                      head ◀Ack─ … ◀Ack─ tail               complete: everybody has it
//!   read     client ─▶ tail ─▶ client
//!
//!   master   Alive ◀─ each server      a silent one is taken out, and Configure ─▶ the others
//! ```
//!
//! The last node is the master; the others are the chain, in order. The paper assumes that a server that
//! fails stops and that the master is certain of it. Here it may be wrong, which a lease makes up for
//! (Gray & Cheriton, "Leases", 1989). A server that has crashed does not come back into the chain.

mod params;
mod rules;
mod show;
mod spec;

use crate::common::letter::{Letter, spelled};
use crate::common::long_log::LongLog;
use engine::sim::pages::Pages;
use engine::sim::{CommandId, Context, Env, Messages, Node, NodeId, ParamSpec, Protocol, Timers};
use params::Command;
use spec::ghost::Ghost;

type Cx<'a> = Context<'a, Chain>;
type This<'a> = Node<'a, Chain>;

/// The protocol.
pub struct Chain;

/// A place in the history, from 1; 0 is before the first update.
pub type Position = u32;

/// An update, and who is to be told of it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Update {
    pub value: Letter,
    pub client: CommandId,
}

/// The servers in order, from the head on, and how often that has changed.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Servers {
    pub version: u32,
    pub order: Vec<NodeId>,
}

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    /// The paper's Hist: all updates that the server has.
    pub history: LongLog<Update>,
    /// Up to here they are complete: the tail has them. Those after it are the paper's Sent.
    pub complete: Position,
    /// The chain, as the master has it. Servers don't keep it on disk.
    pub servers: Servers,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Volatile {
    /// The chain as far as a server knows it; `None` once it is no longer in it.
    pub servers: Option<Servers>,
    /// Whether the master has answered lately.
    pub has_lease: bool,
    /// When the lease ends, by the server's monotonic clock, in microseconds.
    pub lease_ends_us: i64,
    /// Reads that wait for the tail.
    pub reads: Vec<CommandId>,
    /// The last read that it answered, and up to where the answer went.
    pub answered: Option<(CommandId, Position)>,
}

/// What nodes send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// Updates for the next server of the chain: all that may not have reached the tail.
    ///
    /// They follow the position `after`, in this version of the chain.
    #[request("F", Leader)]
    #[says("Forward after position {after}: {}", text(updates))]
    #[label(if updates.len() == 1 => "Write {}", text(updates))]
    #[label("{} writes", updates.len())]
    Forward { version: u32, after: Position, updates: Pages<Update> },
    /// The tail has the updates up to here.
    #[reply("ok", Leader)]
    #[says((position) => "The tail has everything up to position {position}")]
    #[label((position) => "Tail has write {position}")]
    Ack(Position),
    /// A server asks the tail up to where all updates are complete.
    #[request("?", Follower)]
    #[says("Up to where is everything complete?")]
    #[label("What is complete?")]
    Ask(CommandId),
    /// Complete up to here.
    #[reply("C", Follower)]
    #[says((_, position) => "Complete up to position {position}")]
    #[label((_, position) => "Up to write {position}")]
    Complete(CommandId, Position),
    /// A server tells the master that it is there.
    ///
    /// It carries the server's monotonic clock, in microseconds.
    #[request("hb", Neutral)]
    #[says("I am there")]
    Alive(i64),
    /// The master says who is in the chain, and renews the lease of a server.
    ///
    /// Only an answer to `Alive` renews it, and repeats the clock that came with that.
    #[reply("M", Neutral)]
    #[says((servers, _) => "The chain is {}, version {}", order(&servers.order), servers.version)]
    #[label("Current chain")]
    Configure(Servers, Option<i64>),
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// A server: time for the next sign of life.
    #[timer("sign of life", "tell the master now")]
    Alive,
    /// A server: an answer from the master.
    #[timer("lease", "let the lease end now")]
    Lease,
    /// The master: a sign of life from that server.
    #[timer("patience", "take the silent server out now", first_code = 16)]
    Silence(NodeId),
}

/// The node that configures the chain.
pub fn master(nodes: u16) -> NodeId {
    NodeId(nodes.saturating_sub(1))
}

impl Protocol for Chain {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = Ghost;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 8;

    /// Repeated updates draw an acknowledgment of whatever has reached the tail by then.
    fn may_matter_later(
        message: &Message,
        _: Option<&Self::Volatile>,
        _: &engine::sim::Params,
    ) -> bool {
        matches!(message, Message::Forward { .. })
    }

    fn blank_disk(env: &Env<'_>) -> Stable {
        let order = (0..master(env.nodes).0).map(NodeId).collect();
        Stable { servers: Servers { version: 0, order }, ..Stable::default() }
    }
    fn wiped_disk(env: &Env<'_>) -> Stable {
        if env.me == master(env.nodes) { Self::blank_disk(env) } else { Stable::default() }
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        if cx.me() == master(cx.nodes()) {
            rules::master::start(&stable.servers, cx);
            return Volatile::default();
        }
        // A wiped server stays out of the chain, like any other that has crashed.
        if stable.servers.order.is_empty() {
            return Volatile::default();
        }
        let servers = Some(std::mem::take(&mut stable.servers));
        let mut volatile = Volatile { servers, ..Volatile::default() };
        rules::renew_lease(&mut volatile, cx.monotonic_us(), cx);
        cx.set_timer(Timer::Alive, cx.us(params::ALIVE));
        volatile
    }
    fn on_restart(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        if cx.me() == master(cx.nodes()) {
            rules::master::start(&stable.servers, cx);
        }
        Volatile::default()
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match message {
            Message::Forward { version, after, updates } => {
                rules::handle_forward(node, *version, *after, updates, cx);
            }
            Message::Ack(position) => rules::handle_ack(node, *position, cx),
            Message::Ask(read) if node.volatile.is_tail(cx.me()) && rules::may_answer(node, cx) => {
                cx.send(from, Message::Complete(*read, node.stable.complete));
            }
            Message::Ask(_) => {}
            Message::Complete(read, position) => {
                rules::handle_complete(node, *read, *position, cx);
            }
            Message::Alive(sent_us) => {
                rules::master::handle_alive(&node.stable.servers, from, *sent_us, cx)
            }
            Message::Configure(servers, asked_us) => {
                rules::handle_configure(node, servers, *asked_us, cx)
            }
        }
    }
    fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Alive => rules::say_alive(node, cx),
            Timer::Lease => node.volatile.has_lease = false,
            Timer::Silence(server) => rules::master::take_out(&mut node.stable.servers, server, cx),
        }
    }
    fn on_command(node: &mut This<'_>, id: CommandId, command: &Command, cx: &mut Cx<'_>) {
        match command {
            Command::Write(value) => rules::handle_update(node, id, *value, cx),
            Command::Read => rules::handle_read(node, id, cx),
        }
    }
    fn on_customer(node: &mut This<'_>, id: CommandId, writes: Option<u32>, cx: &mut Cx<'_>) {
        let command = writes.map(Letter::of_customer).map_or(Command::Read, Command::Write);
        Self::on_command(node, id, &command, cx);
    }
}

/// The last position of a history.
pub fn end(history: &Pages<Update>) -> Position {
    Position::try_from(history.len()).unwrap_or(Position::MAX)
}

impl Servers {
    /// The neighbor that many places further down the chain.
    fn beside(&self, me: NodeId, places: isize) -> Option<NodeId> {
        let place = self.order.iter().position(|server| *server == me)?;
        self.order.get(place.checked_add_signed(places)?).copied()
    }
}

impl Volatile {
    /// The next server toward the tail, if there is one.
    pub fn successor(&self, me: NodeId) -> Option<NodeId> {
        self.servers.as_ref()?.beside(me, 1)
    }
    /// The next server toward the head, if there is one.
    pub fn predecessor(&self, me: NodeId) -> Option<NodeId> {
        self.servers.as_ref()?.beside(me, -1)
    }
    /// Whether the node takes updates, as far as it knows.
    pub fn is_head(&self, me: NodeId) -> bool {
        self.servers.as_ref().is_some_and(|servers| servers.order.first() == Some(&me))
    }
    /// Whether the node answers, as far as it knows.
    pub fn is_tail(&self, me: NodeId) -> bool {
        self.servers.as_ref().is_some_and(|servers| servers.order.last() == Some(&me))
    }
}

/// "ABC".
fn text(history: &Pages<Update>) -> String {
    spelled(history.iter().map(|update| update.value))
}

/// "0 → 1 → 2".
fn order(servers: &[NodeId]) -> String {
    let names: Vec<String> = servers.iter().map(ToString::to_string).collect();
    names.join(" → ")
}
