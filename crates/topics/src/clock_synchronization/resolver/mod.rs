//! A DNS server that times its upstream resolvers and prefers the fastest, after Cloudflare's "How and
//! why the leap second affected Cloudflare DNS" (2017).
//!
//! ```text
//!   visitor ── Query ──▶ server ── Lookup ──▶ resolver     the server reads its clock,
//!   visitor ◀─ Answer ── server ◀── Found ─── resolver     reads it again, and averages the difference
//!   visitor ◀─ Failure ─ server                            if an average is negative
//! ```
//!
//! The report gives neither the smoothing nor the weighted choice in full, so both formulas are this
//! playground's. A lookup has no timeout here: one that is lost is never answered.

mod params;
mod rules;
mod show;
mod spec;

use engine::sim::{Context, Env, Messages, Never, Node, NodeId, ParamSpec, Protocol, Timers};

type Cx<'a> = Context<'a, UpstreamTiming>;

/// The protocol.
pub struct UpstreamTiming;

const VISITOR: NodeId = NodeId(0);
const SERVER: NodeId = NodeId(1);
const FIRST_RESOLVER: u16 = 2;
/// When the visitor first asks, after it has started.
const FIRST_QUERIES_US: u64 = 120_000;

/// What a node has in memory. Nothing is on disk.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Volatile {
    Visitor(Visitor),
    Server(Server),
    Resolver,
}

/// Stands for everybody who asks the server.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Visitor {
    /// The number of its last query.
    pub asked: u32,
    pub answered: u32,
    /// Queries that it gave up.
    pub failed: u32,
    /// How many of those came after the last answer.
    pub failed_in_a_row: u32,
    /// The last few queries that ended, the oldest first.
    pub ended: Vec<u32>,
}

/// The DNS server.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Server {
    /// What it knows of each resolver, in the order of their nodes.
    pub upstreams: Vec<Upstream>,
    /// The oldest first.
    pub pending: Vec<Pending>,
    pub last: Option<Timing>,
}

/// What the server knows of one resolver.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Upstream {
    pub resolver: NodeId,
    /// The smoothed round-trip time; `None` before the first timing, and once it is forgotten.
    pub average_us: Option<i64>,
    /// The last few, the oldest first. They are only shown.
    pub timings: Vec<Timing>,
}

/// A lookup that is under way.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Pending {
    pub query: u32,
    pub resolver: NodeId,
    pub start: Moment,
}

/// A reading of both clocks, as in Go's `time.Time` since version 1.9.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Moment {
    pub wall_us: i64,
    pub monotonic_us: i64,
}

/// A lookup that has ended.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Timing {
    pub lookup: Pending,
    pub end: Moment,
    pub is_monotonic: bool,
}

impl Timing {
    /// How long the server thinks that it took.
    fn took_us(self) -> i64 {
        if self.is_monotonic { self.by_monotonic_clock_us() } else { self.by_wall_clock_us() }
    }
    /// Whether the wall clock jumped during the lookup, and the timing counted that.
    fn includes_a_jump(self) -> bool {
        self.took_us() != self.by_monotonic_clock_us()
    }
    /// Whether the wall clock jumped during the lookup, and the timing left that out.
    fn ignores_a_jump(self) -> bool {
        self.took_us() != self.by_wall_clock_us()
    }
    fn by_monotonic_clock_us(self) -> i64 {
        self.end.monotonic_us - self.lookup.start.monotonic_us
    }
    fn by_wall_clock_us(self) -> i64 {
        self.end.wall_us - self.lookup.start.wall_us
    }
}

/// What nodes send each other.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// The visitor asks for the address of a name.
    #[request("Q", Neutral)]
    #[says("Query {query}: which address has this name?")]
    #[label("Query")]
    Query { query: u32, retries: u8 },
    /// The server passes a query on to the resolver that it has chosen.
    #[request("L", Candidate)]
    #[says("Look up the name of query {query}")]
    #[label("Lookup")]
    Lookup { query: u32 },
    /// The resolver has found the address.
    #[reply("F", Candidate)]
    #[says("Found the address for query {query}")]
    #[label("Found")]
    Found { query: u32 },
    /// The server gives the visitor the address.
    #[reply("A", Good)]
    #[says("The address for query {query}")]
    #[label("Address")]
    Answer { query: u32 },
    /// The server could not choose a resolver.
    #[reply("E", Bad)]
    #[says("Query {query} failed")]
    #[label("Error")]
    Failure { query: u32, retries: u8 },
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// The visitor's next queries are due.
    #[timer("next queries", "ask now")]
    Ask,
}

impl Protocol for UpstreamTiming {
    type Stable = ();
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Never;
    type Ghost = spec::Truth;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;

    fn blank_disk(_: &Env<'_>) {}
    fn on_start((): &mut (), cx: &mut Cx<'_>) -> Volatile {
        match cx.me() {
            VISITOR => {
                cx.set_timer(Timer::Ask, FIRST_QUERIES_US);
                Volatile::Visitor(Visitor::default())
            }
            SERVER => Volatile::Server(rules::start(cx)),
            _ => Volatile::Resolver,
        }
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, *message) {
            (Volatile::Server(server), Message::Query { query, retries }) => {
                rules::choose_resolver(server, query, retries, cx);
            }
            (Volatile::Resolver, Message::Lookup { query }) => rules::resolve(query, cx),
            (Volatile::Server(server), Message::Found { query }) => {
                rules::time_lookup(server, from, query, cx);
            }
            (Volatile::Visitor(visitor), Message::Answer { query }) => {
                rules::take_answer(visitor, query, cx);
            }
            (Volatile::Visitor(visitor), Message::Failure { query, retries }) => {
                rules::retry_or_give_up(visitor, query, retries, cx);
            }
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, Timer::Ask: Timer, cx: &mut Cx<'_>) {
        if let Volatile::Visitor(visitor) = &mut *node.volatile {
            rules::ask(visitor, cx);
        }
    }
}
