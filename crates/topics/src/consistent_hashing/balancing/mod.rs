//! A balancer that sends each request to the cache that its key belongs to: what a hot key does to
//! that cache, and what bounded loads do about it.
//!
//! Node 0 is the balancer, with the clients behind it; the others are servers, each with a cache
//! and a queue. The balancer counts the requests that a server has not answered. With bounded loads
//! a request whose server has its share of them goes on clockwise, to the first server that has not
//! (Mirrokni, Thorup & Zadimoghaddam 2018; the balls are requests in flight, as in load balancers).
//!
//! ```text
//!   client ─▶ balancer ── Request key 7 ──▶ server: answers soon if the key is in its cache;
//!                      ◀── Response ───────         fetches it first if not
//! ```

mod params;
mod rules;
mod show;
mod spec;

use super::placement::Placement;
use crate::common::samples::Samples;
use engine::sim::sorted::SortedSet;
use engine::sim::{
    ArgumentKind, Cluster, CommandId, Commands, Context, Env, Messages, Node, NodeId, Outcome,
    ParamSpec, Protocol, Request, Timers,
};
use spec::Past;

/// The protocol.
pub struct Balancing;

/// The balancer.
const BALANCER: NodeId = NodeId(0);
/// The hot key, which is asked for more than others.
const HOT: u16 = 0;
/// A server with this many requests is overloaded.
const OVERLOADED: usize = 20;
/// Once no server has more than this, all are relieved.
const RELIEVED: usize = 5;

/// Answers that tell how warm the caches are: as many as a word has bits.
const RECENT: u32 = u64::BITS;
const SAMPLES_MAX: usize = 200;
const SAMPLES_APART_MS: u32 = 40;

type Cx<'a> = Context<'a, Balancing>;

/// A crash takes everything.
#[derive(Clone, PartialEq, Hash, Debug)]
pub enum Volatile {
    Balancer(Desk),
    Server(Server),
}

/// What the balancer knows.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Desk {
    /// The number of the next request, from 1.
    pub next: u32,
    /// Requests that have not been answered, the oldest first.
    pub open: Vec<Open>,
    /// Servers that were taken out.
    pub out: SortedSet<NodeId>,
    /// Where keys went at the last request.
    pub placement: Option<Placement>,
    pub decision: Option<Decision>,
    /// Requests given to each node since the settings changed, and how many of them were for the
    /// hot key.
    pub given: Vec<(u32, u32)>,
    /// The last answers, the latest in the lowest bit: 1 if it came from a cache; and how many
    /// there have been.
    pub recent: (u64, u32),
    /// How many requests each server had.
    pub samples: Samples<Vec<u16>, SAMPLES_MAX>,
    settings: Vec<i64>,
}

/// A request that has not been answered.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Open {
    number: u32,
    key: u16,
    server: NodeId,
    since_us: i64,
}

/// Where a request was sent.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Decision {
    pub key: u16,
    /// The server that its key belongs to.
    pub owner: NodeId,
    /// The server that got it.
    pub to: NodeId,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Server {
    /// Numbers and keys of requests; the first is being served.
    pub queue: Vec<(u32, u16)>,
    /// Keys in its cache, the most recently used one last.
    pub cache: Vec<u16>,
    /// Requests that found their key in the cache, and that did not.
    pub found: (u32, u32),
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// A client's request, for the server of its key.
    #[request("REQ", Follower)]
    #[says((number, key) => "Request {number}: key {key}")]
    #[label((_, key) => "Get key {key}")]
    Request(u32, u16),
    /// The answer, from the cache or fetched.
    #[reply("OK", Good)]
    #[says((number, key, true) => "Response {number}: key {key}, from the cache")]
    #[says((number, key, false) => "Response {number}: key {key}, which had to be fetched")]
    #[label((_, key, true) => "Key {key}: hit")]
    #[label((_, key, false) => "Key {key}: miss")]
    Response(u32, u16, bool),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// The next request comes to the balancer.
    #[timer("next request", "request now")]
    Next,
    /// A server is done with a request.
    #[timer("service", "answer now")]
    Service,
}

/// What a reader may ask of the balancer.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    TakeOut(NodeId),
    PutBack(NodeId),
    /// A request for this key.
    Ask(u16),
}

const SERVER: (&str, ArgumentKind) =
    ("server", ArgumentKind::Number { min: 1, max: 10, default: 2 });

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "take-out",
            "Take a server out",
            "The server gets no more requests.",
            |given| Ok(Command::TakeOut(NodeId(given.number(0)))),
        )
        .taking(&[SERVER]),
        Request::new("put-back", "Put a server back", "The server gets requests again.", |given| {
            Ok(Command::PutBack(NodeId(given.number(0))))
        })
        .taking(&[SERVER]),
        Request::new("ask", "Ask for a key", "One more request arrives.", |given| {
            Ok(Command::Ask(given.number(0)))
        })
        .taking(&[("key", ArgumentKind::Number { min: 0, max: 499, default: 0 })]),
    ];

    fn in_words(&self) -> Option<String> {
        Some(match *self {
            Command::TakeOut(node) => format!("take node {node} out of service"),
            Command::PutBack(node) => format!("put node {node} back in service"),
            Command::Ask(key) => format!("get key {key}"),
        })
    }
}

impl Protocol for Balancing {
    type Stable = ();
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = Past;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 5;

    fn blank_disk(_: &Env<'_>) {}
    fn on_start((): &mut (), cx: &mut Cx<'_>) -> Volatile {
        if cx.me() != BALANCER {
            return Volatile::Server(Server::default());
        }
        rules::wait_for_request(cx);
        Volatile::Balancer(Desk {
            next: 1,
            samples: Samples::every(SAMPLES_APART_MS),
            ..Desk::default()
        })
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, *message) {
            (Volatile::Server(server), Message::Request(number, key)) => {
                server.handle_request(number, key, cx)
            }
            (Volatile::Balancer(desk), Message::Response(number, key, hit)) => {
                desk.handle_response(from, number, key, hit, cx)
            }
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, timer) {
            (Volatile::Balancer(desk), Timer::Next) => {
                let is_hot = cx.choose(100) < cx.params().count(params::HOT);
                let keys = cx.params().count(params::KEYS);
                let key = if is_hot { HOT } else { u16::try_from(cx.choose(keys)).unwrap_or(HOT) };
                desk.assign(key, cx);
                rules::wait_for_request(cx);
            }
            (Volatile::Server(server), Timer::Service) => server.finish(cx),
            _ => {}
        }
    }
    fn on_command(node: &mut Node<'_, Self>, id: CommandId, command: &Command, cx: &mut Cx<'_>) {
        let Volatile::Balancer(desk) = node.volatile else {
            return cx.reply(id, Outcome::Refused("ask the balancer, node 0"));
        };
        match *command {
            Command::Ask(key) => desk.assign(key, cx),
            Command::PutBack(server) => _ = desk.out.remove(&server),
            Command::TakeOut(server) if desk.members(cx.nodes()).all(|member| member == server) => {
                return cx.reply(id, Outcome::Refused("the last server cannot be taken out"));
            }
            Command::TakeOut(server) => _ = desk.out.insert(server),
        }
        cx.reply(id, Outcome::Done(1));
    }
}

/// The balancer's memory, while it is up.
fn desk<'a>(cluster: &Cluster<'a, Balancing>) -> Option<&'a Desk> {
    match cluster.memory(BALANCER)? {
        Volatile::Balancer(desk) => Some(desk),
        Volatile::Server(_) => None,
    }
}
