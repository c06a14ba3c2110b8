//! The oral message algorithm OM(m): Lamport, Shostak, and Pease, "The Byzantine Generals Problem",
//! 1982, §3, and its relative with signatures, §4.
//!
//! ```text
//!   commander ─▶ all        attack!
//!   each      ─▶ all others "the commander told me: attack"          m relays, one inside the other
//!   each                    takes the majority of what it heard
//! ```
//!
//! Node 0 commands. Rounds are synchronous: an order with k names on it that has not come by the end
//! of round k counts as *retreat*. A lieutenant that has heard everything does not wait. Nothing
//! is signed with real keys; a message says whether its signatures would fit.

mod params;
mod path;
mod rules;
mod show;
mod spec;

use engine::sim::sorted::SortedMap;
use engine::sim::{
    CommandId, Context, Env, MessageKind, Messages, Node, NodeId, Outcome, ParamSpec, Params,
    Protocol, Timers, Tone, capital,
};
pub use params::Tell;
use path::Path;
use std::fmt;

type Cx<'a> = Context<'a, Oral>;
type This<'a> = Node<'a, Oral>;

/// The protocol.
pub struct Oral;

/// The general who gives the order.
const COMMANDER: NodeId = NodeId(0);
/// When it does, in microseconds.
const ORDER_AT_US: u64 = 200_000;

/// What a general may do.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum Order {
    /// Also what absence means.
    #[default]
    Retreat,
    /// Only worth it if all loyal generals do.
    Attack,
}

impl Order {
    /// The other one.
    pub fn opposite(self) -> Self {
        match self {
            Order::Retreat => Order::Attack,
            Order::Attack => Order::Retreat,
        }
    }
}

impl fmt::Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Order::Retreat => "retreat",
            Order::Attack => "attack",
        })
    }
}

/// What a general knows. It keeps this through a crash: a general who forgets is a traitor too.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    /// What it was told, by the way on which that came. `None`: the signatures did not fit.
    pub heard: SortedMap<Path, Option<Order>>,
    /// How many rounds are over.
    pub rounds: u32,
    /// What it does.
    pub decided: Option<Order>,
    /// Whether it is a traitor, when it last acted.
    pub is_traitor: bool,
}

/// What a traitor tells whom, as the reader has planned it.
pub type Plan = SortedMap<NodeId, Order>;

/// "So I was told, on that way."
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Message {
    /// The generals through whom it came, the sender last.
    pub path: Path,
    /// What the sender says.
    pub order: Order,
    /// Whether the signatures of all of them would fit, if there are any.
    pub is_genuine: bool,
}

const COMMAND: MessageKind = MessageKind::request(
    "Order",
    "O",
    Tone::Leader,
    "The commander tells a lieutenant what to do.",
);
const RELAY: MessageKind = MessageKind::request(
    "Relay",
    "R",
    Tone::Candidate,
    "A lieutenant tells another one what it was told.",
);

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &[COMMAND, RELAY];

    fn kind(&self) -> &'static MessageKind {
        if self.path.before().is_none() { &COMMAND } else { &RELAY }
    }
    fn describe(&self) -> String {
        match self.path.before() {
            None => format!("Order to {}", self.order),
            Some(before) => format!("I heard from {before}: {}", self.order),
        }
    }
    fn label(&self) -> String {
        match self.path.before() {
            None => capital(&format!("{}!", self.order)),
            Some(_) => format!("Heard: {}", self.order),
        }
    }
}

/// What generals wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// The moment at which the commander gives the order.
    #[timer("order", "give the order now")]
    Order,
    /// The end of a round.
    #[timer("deadline", "wait no longer")]
    Deadline,
}

impl Protocol for Oral {
    type Stable = Stable;
    type Volatile = Plan;
    type Message = Message;
    type Timer = Timer;
    type Command = Tell;
    type Ghost = ();

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 3;

    /// A decision is final, and what was heard stays heard.
    fn late_is_gone(_: &Params) -> bool {
        true
    }
    /// The opposite order. Its signatures fit only if all of them belong to traitors.
    fn tampered(message: &Message, sender: &Env<'_>) -> Option<Message> {
        let is_traitor = |node| params::is_traitor(sender.params, sender.nodes, node);
        is_traitor(sender.me).then(|| Message {
            path: message.path,
            order: message.order.opposite(),
            is_genuine: message.path.generals().all(is_traitor),
        })
    }
    fn blank_disk(env: &Env<'_>) -> Stable {
        let is_traitor = params::is_traitor(env.params, env.nodes, env.me);
        Stable { is_traitor, ..Stable::default() }
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Plan {
        if stable.decided.is_some() {
            cx.say(|| "I have already decided.".to_owned());
        } else if cx.me() == COMMANDER {
            cx.set_timer(Timer::Order, ORDER_AT_US);
        } else {
            let begins_us = if stable.rounds == 0 { ORDER_AT_US } else { 0 };
            cx.set_timer(Timer::Deadline, begins_us + cx.us(params::ROUND));
        }
        Plan::new()
    }
    fn on_message(node: &mut This<'_>, _: NodeId, message: &Message, cx: &mut Cx<'_>) {
        node.stable.is_traitor = params::is_traitor(cx.params(), cx.nodes(), cx.me());
        rules::hear(node, *message, cx);
    }
    fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
        node.stable.is_traitor = params::is_traitor(cx.params(), cx.nodes(), cx.me());
        match timer {
            Timer::Order => rules::give_order(node, cx),
            Timer::Deadline => rules::end_round(node.stable, cx),
        }
    }
    fn on_command(node: &mut This<'_>, id: CommandId, tell: &Tell, cx: &mut Cx<'_>) {
        if !params::is_traitor(cx.params(), cx.nodes(), cx.me()) {
            return cx.reply(id, Outcome::Refused("A loyal general says only what it was told."));
        }
        node.volatile.insert(tell.whom, tell.order);
        cx.say(|| format!("I will tell node {} to {}.", tell.whom, tell.order));
        cx.reply(id, Outcome::Done(tell.whom.0.into()));
    }
}
