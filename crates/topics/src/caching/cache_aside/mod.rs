//! One price, in a database and in a cache beside it (Nishtala et al. 2013, sections 2 and 3.2.1).
//!
//! ```text
//!   read     Get ─▶ cache, and after a miss:   Query ─▶ database,   Set(price, lease) ─▶ cache
//!   change   Update ─▶ database,   Delete ─▶ cache,   confirm
//! ```

mod params;
mod rules;
mod show;
mod spec;

use super::{CACHE, DATABASE};
use engine::sim::sorted::SortedMap;
use engine::sim::{
    Cluster, CommandId, Context, Env, Messages, Node, NodeId, ParamSpec, Protocol, Timers,
};
use params::Command;

type Cx<'a> = Context<'a, CacheAside>;
type This<'a> = Node<'a, CacheAside>;

/// In dollars. It only rises, so observers can tell an old price from a new one. No node compares prices.
type Price = u32;
/// The number of a request at its server.
type RequestId = u32;
type Lease = u32;

const OPENING_PRICE: Price = 20;
const PRICE_STEP: Price = 5;

/// The protocol.
pub struct CacheAside;

/// What survives a crash.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Stable {
    /// The cache's latest lease, or a server's latest request. It is on disk so that none is used twice.
    serial: u32,
    /// The database's price.
    price: Price,
    /// The price that each update led to, so that the database applies a repeated one only once.
    updates: SortedMap<(NodeId, RequestId), Price>,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Hash, Debug)]
pub enum Volatile {
    Cache(Cache),
    Database,
    Server(Server),
}

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Cache {
    price: Option<Price>,
    /// The lease that is still valid.
    lease: Option<Lease>,
}

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Server {
    reads: SortedMap<RequestId, Read>,
    changes: SortedMap<RequestId, Change>,
    /// The read that it answered last.
    shown: Option<(RequestId, Price)>,
    /// The result of the change that it confirmed last.
    confirmed: Option<Price>,
}

#[derive(Clone, Copy, PartialEq, Hash, Debug)]
struct Read {
    /// `None` for the other customers' reads.
    client: Option<CommandId>,
    has_missed: bool,
    lease: Option<Lease>,
}

#[derive(Clone, Copy, PartialEq, Hash, Debug)]
struct Change {
    client: CommandId,
    /// The new price, once the database has it.
    written: Option<Price>,
    is_deleted: bool,
    /// When its last step is repeated, by the monotonic clock.
    due_us: i64,
}

/// What nodes send each other.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// A server asks the cache for the price.
    #[request("GET", Follower)]
    #[says("Get the price for request {request}")]
    Get { request: RequestId },
    /// The cache has a price.
    #[reply("HIT", Good)]
    #[says("Hit for request {request}: ${price}")]
    #[label("Hit: ${price}")]
    Hit { request: RequestId, price: Price },
    /// The cache has no price. A lease allows the server to store one.
    #[reply("MISS", Pending)]
    #[says("Miss for request {request}{}", lease_remark(*lease))]
    #[label("Miss{}", lease_remark(*lease))]
    Miss { request: RequestId, lease: Option<Lease> },
    /// A server asks the database for the price.
    #[request("Q", Follower)]
    #[says("Query the price for request {request}")]
    Query { request: RequestId },
    /// The price that the database had when the query arrived.
    #[reply("ROW", Follower)]
    #[says("The price for request {request} is ${price}")]
    #[label("Price: ${price}")]
    Row { request: RequestId, price: Price },
    /// A server refills the cache with what it has read.
    #[request("SET", Candidate)]
    #[says("Store ${price}{}", lease_remark(*lease))]
    #[label("Set ${price}")]
    Set { price: Price, lease: Option<Lease> },
    /// A server raises the price in the database.
    #[request("UP", Leader)]
    #[says("Raise the price for request {request}")]
    Update { request: RequestId },
    /// The database has committed the new price.
    #[reply("OK", Leader)]
    #[says("Request {request} raised the price to ${price}")]
    #[label("Now ${price}")]
    Updated { request: RequestId, price: Price },
    /// A server tells the cache to forget the price.
    #[request("DEL", Leader)]
    #[says("Delete the price for request {request}")]
    Delete { request: RequestId },
    /// The cache has forgotten the price.
    #[reply("OK", Good)]
    #[says("Deleted for request {request}")]
    Deleted { request: RequestId },
}

fn lease_remark(lease: Option<Lease>) -> String {
    lease.map(|lease| format!(", lease {lease}")).unwrap_or_default()
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    #[timer("TTL", "let the price expire")]
    Expiry,
    #[timer("timeout", "try again now")]
    Retry,
    #[timer("next customer", "take a read now")]
    Customer,
}

impl Protocol for CacheAside {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = spec::Audit;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 3;

    fn blank_disk(_: &Env<'_>) -> Stable {
        Stable { price: OPENING_PRICE, ..Stable::default() }
    }
    fn wiped_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn on_start(_: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        rules::await_customer(cx);
        match cx.me() {
            CACHE => Volatile::Cache(Cache::default()),
            DATABASE => Volatile::Database,
            _ => Volatile::Server(Server::default()),
        }
    }
    fn wanted_timers(_: &Stable, _: &Volatile, cx: &mut Cx<'_>) {
        rules::await_customer(cx);
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match node.volatile {
            Volatile::Cache(cache) => cache.receive(node.stable, from, *message, cx),
            Volatile::Database => rules::serve_from_disk(node.stable, from, *message, cx),
            Volatile::Server(server) => server.receive(*message, cx),
        }
    }
    fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, timer) {
            (Volatile::Cache(cache), Timer::Expiry) => cache.expire(cx),
            (Volatile::Server(server), Timer::Retry) => server.try_again(cx),
            (Volatile::Server(server), Timer::Customer) => server.take_customer(node.stable, cx),
            _ => {}
        }
    }
    fn on_command(node: &mut This<'_>, client: CommandId, command: &Command, cx: &mut Cx<'_>) {
        rules::handle_command(node, client, *command, cx);
    }
}

/// The cache's memory, unless it is down.
fn cache<'a>(cluster: &Cluster<'a, CacheAside>) -> Option<&'a Cache> {
    cluster.memory(CACHE)?.as_cache()
}

fn true_price(cluster: &Cluster<'_, CacheAside>) -> Price {
    cluster.disk(DATABASE).map_or(0, |disk| disk.price)
}

impl Volatile {
    fn as_cache(&self) -> Option<&Cache> {
        if let Volatile::Cache(cache) = self { Some(cache) } else { None }
    }
    fn as_server(&self) -> Option<&Server> {
        if let Volatile::Server(server) = self { Some(server) } else { None }
    }
}
