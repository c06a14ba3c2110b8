//! Mutual exclusion by Lamport clocks, without anybody in charge: Lamport, "Time, Clocks, and the Ordering
//! of Events in a Distributed System", 1978.
//!
//! ```text
//!   Request(T) ─▶ all      each node queues it, by T and then by node
//!   Acknowledgement ◀─     from each: its clock is past T now
//!   ... inside ...         once the own request is first, and everybody's clock is known to be past it
//!   Release ─▶ all         each node removes the request
//! ```
//!
//! The paper assumes that no node fails, and here too: a node that is down keeps its state and answers
//! nobody, so all others wait.

pub(super) mod export;
mod params;
mod rules;
mod show;
mod spec;

use super::inbox::Inbox;
use super::stamp::Stamp;
use super::vector::Vector;
use engine::sim::{
    CommandId, Context, Env, MessageKind, Messages, Node, NodeId, ParamSpec, Protocol, Timers, Tone,
};
pub use params::Enter;
use spec::grants::Grants;

type Cx<'a> = Context<'a, Mutex>;
type This<'a> = Node<'a, Mutex>;

/// The protocol.
pub struct Mutex;

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    /// The Lamport clock.
    pub clock: u32,
    /// Requests that were not released yet, the first in front.
    pub queue: Vec<Stamp>,
    /// The latest stamp that came from each other node.
    pub heard: Vector,
    /// Whether the node has the resource.
    pub is_inside: bool,
    /// How many messages it has sent to each other node.
    pub sent: Vector,
    /// Messages that came too early.
    pub inbox: Inbox<Dated>,
}

impl Stable {
    /// The node's own request.
    pub fn request(&self, me: NodeId) -> Option<Stamp> {
        self.queue.iter().find(|stamp| stamp.node == me).copied()
    }
}

/// What a crash takes: clients that wait for their turn. The first is served by the present request.
pub type Volatile = Vec<CommandId>;

/// A message with its Lamport stamp.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Dated {
    pub time: u32,
    pub what: What,
}

/// What it says.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum What {
    /// "I want the resource."
    Request,
    /// "I have seen your request."
    Acknowledgement,
    /// "I no longer need it."
    Release,
}

/// What nodes send each other. The number says in which order the sender sent them on that link.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Message {
    pub number: u32,
    pub dated: Dated,
}

const REQUEST: MessageKind =
    MessageKind::request("Request", "R", Tone::Candidate, "Its sender wants the resource.");
const ACKNOWLEDGEMENT: MessageKind = MessageKind::reply(
    "Acknowledgement",
    "ack",
    Tone::Candidate,
    "The request is queued, and the sender's clock is past it.",
);
const RELEASE: MessageKind =
    MessageKind::request("Release", "L", Tone::Good, "Its sender no longer needs the resource.");

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &[REQUEST, ACKNOWLEDGEMENT, RELEASE];

    fn kind(&self) -> &'static MessageKind {
        match self.dated.what {
            What::Request => &REQUEST,
            What::Acknowledgement => &ACKNOWLEDGEMENT,
            What::Release => &RELEASE,
        }
    }
    fn describe(&self) -> String {
        format!("{}, stamp {}", self.kind().name, self.dated.time)
    }
    fn label(&self) -> String {
        match self.dated.what {
            What::Request => format!("Request, time {}", self.dated.time),
            What::Acknowledgement => "Got it".to_owned(),
            What::Release => "Release".to_owned(),
        }
    }
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// The end of its work with the resource.
    #[timer("work", "release the resource now")]
    Leave,
    /// The next time that it needs the resource.
    #[timer("pause", "ask for the resource now")]
    Again,
}

impl Protocol for Mutex {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Enter;
    type Ghost = Grants;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 4;

    fn blank_disk(env: &Env<'_>) -> Stable {
        let (heard, sent) = (Vector::zero(env.nodes), Vector::zero(env.nodes));
        Stable { heard, sent, ..Stable::default() }
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        if stable.is_inside {
            rules::work(cx);
        } else {
            rules::pause(cx);
        }
        Volatile::new()
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        rules::receive(node.stable, from, *message, cx);
    }
    fn wanted_timers(stable: &Stable, _: &Volatile, cx: &mut Cx<'_>) {
        if stable.request(cx.me()).is_none() {
            rules::pause(cx);
        }
    }
    fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Leave => rules::leave(node, cx),
            Timer::Again => rules::request(node.stable, cx),
        }
    }
    fn on_command(node: &mut This<'_>, id: CommandId, Enter: &Enter, cx: &mut Cx<'_>) {
        node.volatile.push(id);
        rules::request(node.stable, cx);
    }
}
