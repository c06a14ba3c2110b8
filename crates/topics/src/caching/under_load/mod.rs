//! A stream of reads, an LRU cache, and a database that could not serve them alone.
//!
//! Nothing is written here, so messages carry keys without values. A lease has only its second job: it
//! lets one request refill a key while the others wait (Nishtala et al. 2013, section 3.2.1).

mod params;
mod rules {
    pub mod cache;
    pub mod database;
    pub mod server;
}
mod show;
mod spec;

use super::{CACHE, DATABASE, FIRST_SERVER as SERVER};
use engine::sim::{
    Cluster, CommandId, Context, Env, Messages, Node, NodeId, Outcome, ParamSpec, Protocol, Timers,
};
use params::Command;
use rules::cache::Cache;
use rules::database::Database;
use rules::server::{self, Server};

type Cx<'a> = Context<'a, UnderLoad>;
type This<'a> = Node<'a, UnderLoad>;

/// A key's rank by popularity, from 1.
type Key = u32;

/// The protocol.
pub struct UnderLoad;

/// A request for a key.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Read {
    number: u32,
    key: Key,
}

/// What survives a crash.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Stable {
    /// The number of the server's latest request.
    requests: u32,
    /// Whether the run is just beginning. Only then may the cache start with keys in it.
    is_opening: bool,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Hash, Debug)]
pub enum Volatile {
    Cache(Cache),
    Database(Database),
    Server(Server),
}

/// What nodes send each other.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// The server asks the cache for a key.
    #[request("GET", Follower)]
    #[says("Get key {}{}", read.key, if *is_retry { " again" } else { "" })]
    Get { read: Read, is_retry: bool },
    /// The cache has the key.
    #[reply("HIT", Good)]
    #[says((read) => "Hit for key {}", read.key)]
    Hit(Read),
    /// The cache lacks the key, and this request should fetch it.
    #[reply("MISS", Candidate)]
    #[says((read) => "Miss for key {}", read.key)]
    Miss(Read),
    /// The cache lacks the key, and another request has its lease.
    #[reply("WAIT", Pending)]
    #[says((read) => "Wait for key {}", read.key)]
    Wait(Read),
    /// The server asks the database for a key.
    #[request("Q", Candidate)]
    #[says((read) => "Query key {}", read.key)]
    Query(Read),
    /// The database's answer.
    #[reply("ROW", Good)]
    #[says((read) => "The value of key {}", read.key)]
    Row(Read),
    /// The database's queue is full.
    #[reply("BUSY", Bad)]
    #[says((read) => "Too busy for key {}", read.key)]
    Busy(Read),
    /// The server refills a key.
    #[request("SET", Leader)]
    #[says((key) => "Store key {key}")]
    Set(Key),
    /// A request has failed, and returns its lease.
    #[request("REL", Neutral)]
    #[says((key) => "Release the lease of key {key}")]
    Release(Key),
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    #[timer("next request", "take a request now")]
    Arrival,
    #[timer("short wait", "ask the cache again now")]
    Tick,
    #[timer("query", "finish the query now")]
    Work,
}

impl Protocol for UnderLoad {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = ();

    const PARAMS: &'static [ParamSpec] = params::PARAMS;

    fn blank_disk(_: &Env<'_>) -> Stable {
        Stable { requests: 0, is_opening: true }
    }
    fn wiped_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn on_start(disk: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        let is_opening = std::mem::take(&mut disk.is_opening);
        match cx.me() {
            CACHE if is_opening => Volatile::Cache(Cache::opening(cx.params())),
            CACHE => Volatile::Cache(Cache::default()),
            DATABASE => Volatile::Database(Database::default()),
            _ => Volatile::Server(Server::start(cx)),
        }
    }
    fn wanted_timers(_: &Stable, _: &Volatile, cx: &mut Cx<'_>) {
        if cx.me() == SERVER {
            server::await_arrival(cx);
        }
    }
    fn on_message(node: &mut This<'_>, _: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, *message) {
            (Volatile::Cache(cache), Message::Get { read, is_retry }) => {
                cache.get(read, is_retry, cx)
            }
            (Volatile::Cache(cache), Message::Set(key)) => cache.set(key, cx),
            (Volatile::Cache(cache), Message::Release(key)) => cache.release(key, cx),
            (Volatile::Database(database), Message::Query(read)) => database.admit(read, cx),
            (Volatile::Server(server), answer) => server.receive(answer, cx),
            _ => {}
        }
    }
    fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, timer) {
            (Volatile::Server(server), Timer::Arrival) => server.take_arrival(node.stable, cx),
            (Volatile::Server(server), Timer::Tick) => server.tick(cx),
            (Volatile::Database(database), Timer::Work) => database.finish(cx),
            _ => {}
        }
    }
    fn on_command(node: &mut This<'_>, client: CommandId, command: &Command, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, *command) {
            (Volatile::Cache(cache), Command::Flush) => cache.flush(client, cx),
            (Volatile::Server(server), Command::Read) => {
                server.ask_cache(node.stable, 1, Some(client), cx)
            }
            (_, Command::Flush) => {
                cx.reply(client, Outcome::Refused("Send this request to the cache."))
            }
            (_, Command::Read) => {
                cx.reply(client, Outcome::Refused("Send this request to the server."))
            }
        }
    }
}

fn cache<'a>(cluster: &Cluster<'a, UnderLoad>) -> Option<&'a Cache> {
    if let Volatile::Cache(cache) = cluster.memory(CACHE)? { Some(cache) } else { None }
}

fn server<'a>(cluster: &Cluster<'a, UnderLoad>) -> Option<&'a Server> {
    if let Volatile::Server(server) = cluster.memory(SERVER)? { Some(server) } else { None }
}

/// The queries at the database, the oldest first.
fn line<'a>(cluster: &Cluster<'a, UnderLoad>) -> &'a [Read] {
    if let Some(Volatile::Database(database)) = cluster.memory(DATABASE) {
        &database.line
    } else {
        &[]
    }
}
