//! Lamport clocks and vector clocks, side by side on the same events: Lamport, "Time, Clocks, and the
//! Ordering of Events in a Distributed System", 1978; Fidge 1988; Mattern 1989.
//!
//! ```text
//!   an event of one's own    C ← C + 1                 V[i] ← V[i] + 1
//!   a message leaves         it carries C and V
//!   a message arrives        C ← max(C, its C) + 1     V ← the larger of each entry, then V[i] ← V[i] + 1
//! ```
//!
//! Sending and receiving are events too. Nodes do something at random moments, and whatever a client
//! tells them to.

pub mod params;
mod rules;
pub(super) mod show;
pub(super) mod spec;

use super::vector::Vector;
use engine::sim::{CommandId, Context, Env, Messages, Node, NodeId, ParamSpec, Protocol, Timers};
pub use params::Deed;
use spec::past::Past;

type Cx<'a> = Context<'a, Clocks>;
type This<'a> = Node<'a, Clocks>;

/// The protocol.
pub struct Clocks;

/// Both clocks of a node. They survive a crash: a clock that began again at 0 would give new events old
/// stamps.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    /// The Lamport clock.
    pub lamport: u32,
    /// The vector clock.
    pub vector: Vector,
    /// Events that happened here, whether a clock has counted them or not.
    pub events: u32,
    /// Events that the node will still bring about of its own accord.
    pub left: u32,
}

/// Carries its send event's Lamport stamp and vector.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Messages)]
#[request("m", Follower)]
#[says(if *shows_vector => "Message stamped {lamport} and {vector}")]
#[says("Message stamped {lamport}")]
#[label(if *shows_vector => "{vector}")]
#[label("Timestamp {lamport}")]
pub struct Message {
    /// Which event of its sender sent it, from 1.
    pub event: u32,
    pub lamport: u32,
    pub vector: Vector,
    /// Whether the page shows the vector. No rule reads this.
    pub shows_vector: bool,
}

/// What a node waits for: the next event of its own.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
#[timer("next event", "let something happen now")]
pub struct NextEvent;

impl Protocol for Clocks {
    type Stable = Stable;
    type Volatile = ();
    type Message = Message;
    type Timer = NextEvent;
    type Command = Deed;
    type Ghost = Past;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;

    fn blank_disk(env: &Env<'_>) -> Stable {
        let left = env.params.count(params::EVENTS);
        Stable { vector: Vector::zero(env.nodes), left, ..Stable::default() }
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) {
        rules::wait(stable, cx);
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        rules::receive(node.stable, from, message, cx);
    }
    fn on_timer(node: &mut This<'_>, NextEvent: NextEvent, cx: &mut Cx<'_>) {
        rules::act(node.stable, cx);
    }
    fn on_command(node: &mut This<'_>, id: CommandId, deed: &Deed, cx: &mut Cx<'_>) {
        rules::obey(node.stable, id, *deed, cx);
    }
}
