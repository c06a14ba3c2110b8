//! Topology doesn't change: a client uses a service that moves from host to host.
//!
//! ```text
//!   client ──Request──▶ host 2      "Not here": the service has moved on
//!   client ──Where────▶ registry    "At host 3"
//!   client ──Request──▶ host 3 ──▶ Answer
//! ```
//!
//! The registry starts the service on the next host, waits until it runs, and then stops it on the
//! old one, repeating `Stop` until it is confirmed. Moves are numbered, so that a late `Stop` cannot
//! end a later stay on that host.

mod params;
mod rules;
mod show;
mod spec;

use engine::sim::sorted::SortedMap;
use engine::sim::{
    Cluster, Context, Env, Messages, Never, Node, NodeId, ParamSpec, Protocol, Timers,
};
use params::{EVERY, MOVE_EVERY};
use spec::Totals;

/// The protocol.
pub struct Directory;

const CLIENT: NodeId = NodeId(0);
/// Knows where the service is, and moves it.
const REGISTRY: NodeId = NodeId(1);
/// Where the service is at first. This node and all after it are hosts.
const FIRST_HOST: NodeId = NodeId(2);

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Stable {
    /// Of the registry: where the service is.
    home: NodeId,
    /// Of a host: whether it runs the service.
    serves: bool,
    /// The number of the latest move that it knows of.
    moves: u32,
    /// Of the registry: the hosts that have yet to confirm a `Stop`, each with its move.
    stopping: SortedMap<NodeId, u32>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Volatile {
    Client(Client),
    /// With the host to which it is moving the service.
    Registry(Option<NodeId>),
    Host,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Client {
    /// Where it thinks the service is.
    address: NodeId,
    /// Of its last request.
    number: u32,
    /// How often it has looked the service up for the request under way; `None` if there is none.
    under_way: Option<u32>,
    /// Whether it waits for the registry.
    is_looking_up: bool,
}

/// Requests are numbered, and so are moves.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// A request to the service.
    #[request("REQ", Follower)]
    #[says((number) => "Request {number}")]
    #[label((number) => "Request {number}")]
    Request(u32),
    /// The service's answer.
    #[reply("OK", Good)]
    #[says((number) => "Answer to request {number}")]
    #[label((number) => "Answer {number}")]
    Answer(u32),
    /// The service does not run here.
    #[reply("NO", Bad)]
    #[says((number) => "Request {number}: the service is not here")]
    #[label("Not here")]
    NotHere(u32),
    /// Where is the service?
    #[request("ASK", Candidate)]
    #[says("Where is the service?")]
    #[label("Where is it?")]
    Where,
    /// The host that runs the service.
    #[reply("ADR", Candidate)]
    #[says((host) => "The service is at host {host}")]
    #[label((host) => "At host {host}")]
    Address(NodeId),
    /// Run the service.
    #[request("RUN", Leader)]
    #[says((number) => "Move {number}: start the service")]
    Start(u32),
    /// The service runs here.
    #[reply("RUN", Leader)]
    #[says((number) => "Move {number}: the service runs here")]
    Started(u32),
    /// Stop the service.
    #[request("STOP", Leader)]
    #[says((number) => "Move {number}: stop the service")]
    Stop(u32),
    /// The host has got the order to stop.
    #[reply("STOP", Leader)]
    #[says((number) => "Move {number}: the stop is confirmed")]
    Stopped(u32),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    #[timer("next request", "ask now")]
    Request,
    #[timer("answer", "stop waiting now")]
    Answer,
    #[timer("next move", "move the service now")]
    Move,
    #[timer("stop again", "repeat the stop now")]
    Stop,
}

type Cx<'a> = Context<'a, Directory>;

impl Protocol for Directory {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Never;
    type Ghost = Totals;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 6;

    fn blank_disk(env: &Env<'_>) -> Stable {
        Stable {
            home: FIRST_HOST,
            serves: env.me == FIRST_HOST,
            moves: 0,
            stopping: SortedMap::new(),
        }
    }
    fn wiped_disk(env: &Env<'_>) -> Stable {
        Stable { serves: false, ..Self::blank_disk(env) }
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        match cx.me() {
            CLIENT => {
                cx.set_timer(Timer::Request, cx.us(EVERY));
                Volatile::Client(Client {
                    address: FIRST_HOST,
                    number: 0,
                    under_way: None,
                    is_looking_up: false,
                })
            }
            REGISTRY => {
                cx.set_timer(Timer::Move, cx.us(MOVE_EVERY));
                rules::send_stops(stable, cx);
                Volatile::Registry(None)
            }
            _ => Volatile::Host,
        }
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, message) {
            (Volatile::Client(client), message) => client.receive(from, message, cx),
            (Volatile::Registry(_), Message::Where) => {
                cx.send(from, Message::Address(node.stable.home))
            }
            (Volatile::Registry(next), Message::Started(number))
                if *next == Some(from) && *number >= node.stable.moves =>
            {
                *next = None;
                // A host knows a higher number only if the registry has lost its disk.
                node.stable.moves = *number;
                node.stable.stopping.insert(node.stable.home, *number);
                node.stable.home = from;
                rules::send_stops(node.stable, cx);
            }
            (Volatile::Registry(_), Message::Stopped(number)) => {
                node.stable.stopping.retain(|host, awaited| (*host, *awaited) != (from, *number));
                if node.stable.stopping.is_empty() {
                    cx.cancel_timer(Timer::Stop);
                }
            }
            (Volatile::Host, Message::Request(number)) if node.stable.serves => {
                cx.send(from, Message::Answer(*number))
            }
            (Volatile::Host, Message::Request(number)) => cx.send(from, Message::NotHere(*number)),
            (Volatile::Host, Message::Start(number)) => {
                node.stable.serves = true;
                node.stable.moves = node.stable.moves.max(*number);
                cx.send(from, Message::Started(node.stable.moves));
            }
            (Volatile::Host, Message::Stop(number)) => {
                if *number > node.stable.moves {
                    node.stable.serves = false;
                }
                cx.send(from, Message::Stopped(*number));
            }
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        match (timer, &mut *node.volatile) {
            (Timer::Request, Volatile::Client(client)) => {
                cx.set_timer(Timer::Request, cx.us(EVERY));
                if client.under_way.is_none() {
                    client.number += 1;
                    client.under_way = Some(0);
                    client.ask(cx);
                }
            }
            (Timer::Answer, Volatile::Client(client)) => client.find_nobody(cx),
            (Timer::Stop, _) => rules::send_stops(node.stable, cx),
            (Timer::Move, Volatile::Registry(next)) => {
                cx.set_timer(Timer::Move, cx.us(MOVE_EVERY));
                cx.rule("move the service");
                let hosts = cx.nodes().saturating_sub(FIRST_HOST.0).max(1);
                let to = NodeId(FIRST_HOST.0 + (node.stable.home.0 - FIRST_HOST.0 + 1) % hosts);
                *next = Some(to);
                node.stable.moves += 1;
                cx.send(to, Message::Start(node.stable.moves));
            }
            _ => {}
        }
    }
}

/// Where the client thinks the service is, unless the client is down.
fn address(cluster: &Cluster<'_, Directory>) -> Option<NodeId> {
    let Volatile::Client(client) = cluster.memory(CLIENT)? else { return None };
    Some(client.address)
}
