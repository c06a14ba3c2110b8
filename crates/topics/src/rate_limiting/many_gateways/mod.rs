//! Several gateways that keep one limit together.
//!
//! ```text
//!   in one step         Hit ─▶ store ─▶ Verdict                     the store counts and decides
//!   read, write back    Get ─▶ store ─▶ Value, Set ─▶ store ─▶ Stored    the gateway decides
//!   with reports        Report ─▶ store ─▶ Total                    now and then; the gateway decides
//!   equal shares        no messages
//! ```
//!
//! Node 0 is the store, all others are gateways. What clients send arrives at a gateway without a message.

mod message;
mod params;
mod rules {
    pub mod gateway;
    pub mod store;
}
mod show;
mod spec;

use engine::sim::{CommandId, Context, Env, Node, NodeId, Outcome, ParamSpec, Protocol, Timers};
use message::Message;
use params::Arrive;
use rules::gateway::{self, Gateway};
use rules::store::{self, Store};
use spec::tally::Tally;

type Cx<'a> = Context<'a, Shared>;

/// The protocol.
pub struct Shared;

/// The store; all other nodes are gateways.
const STORE: NodeId = NodeId(0);

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    /// How often the node has started.
    starts: u32,
}

/// Where a node begins to number requests or versions, so that none comes twice: each start has a million.
fn first_number(starts: u32) -> u32 {
    starts.wrapping_mul(1 << 20)
}

/// What a crash takes. A store that forgets its counts forgives.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Volatile {
    Store(Store),
    Gateway(Gateway),
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// Gateway: its next request.
    #[timer("next request", "let a request arrive now")]
    Next,
    /// Store: the counter expires.
    #[timer("expiry", "let the counter expire now")]
    Expiry,
    /// Gateway: to report.
    #[timer("next report", "report now")]
    Report,
    /// Gateway: for the store's answer about that request.
    #[timer("patience", "stop waiting for the store", first_code = 3)]
    Patience(u32),
}

impl Protocol for Shared {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Arrive;
    type Ghost = Tally;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 4;

    fn blank_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        stable.starts += 1;
        if cx.me() == STORE {
            Volatile::Store(store::start(stable.starts))
        } else {
            Volatile::Gateway(gateway::start(stable.starts, cx))
        }
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match &mut *node.volatile {
            Volatile::Store(store) => store::handle(store, from, *message, cx),
            Volatile::Gateway(gateway) => gateway::handle(gateway, *message, cx),
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, timer) {
            (Volatile::Store(store), Timer::Expiry) => store::expire(store, cx),
            (Volatile::Gateway(gateway), Timer::Next) => gateway::next(gateway, cx),
            (Volatile::Gateway(gateway), Timer::Report) => gateway::report(gateway, cx),
            (Volatile::Gateway(gateway), Timer::Patience(number)) => {
                gateway::decide_alone(gateway, number, cx);
            }
            _ => {}
        }
    }
    fn on_command(
        node: &mut Node<'_, Self>,
        id: CommandId,
        Arrive(requests): &Arrive,
        cx: &mut Cx<'_>,
    ) {
        let outcome = match &mut *node.volatile {
            Volatile::Gateway(gateway) => {
                (0..*requests).for_each(|_| gateway::arrive(gateway, cx));
                Outcome::Done(i64::from(*requests))
            }
            Volatile::Store(_) => Outcome::Refused("requests arrive at the gateways"),
        };
        cx.reply(id, outcome);
    }
}
