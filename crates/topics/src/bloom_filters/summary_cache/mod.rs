//! Caches that exchange digests of what they hold, so that each knows whom to ask before it asks
//! the origin (Fan, Cao, Almeida and Broder, "Summary Cache", 2000).
//!
//! Node 0 is the origin server. Every other node is a cache that evicts its least recently used
//! objects. It keeps a summary of what it holds, a counting filter, and now and then sends the
//! others one bit per counter: its digest.
//!
//! ```text
//!   request ─▶ have it? ─ no ─▶ another's digest says yes? ─ Query ─▶ Hit: done
//!                                     │ no                    └─ Miss: a false positive, or a stale digest
//!                                     └──────▶ Fetch from the origin
//! ```

mod params;
mod rules;
mod show;
mod spec;

use super::hashing::Hashing;
use super::sizing;
use engine::sim::{
    CommandId, Context, Env, Messages, Node, NodeId, Outcome, Packed, ParamSpec, Protocol, Timers,
};
use params::{DIGEST_EVERY, OBJECTS};
pub use spec::seen::Seen;

/// The protocol.
pub struct SummaryCache;

/// The origin server.
pub const ORIGIN: NodeId = NodeId(0);
/// Bits of a counter of a summary (§5.2: four suffice).
const COUNTER_BITS: u32 = 4;

/// How long a cache waits for an answer before it asks the next cache, or the origin again.
const TIMEOUT_US: u64 = 2_000_000;
/// Options of the param `asked`.
const ASKED_BY_DIGEST: usize = 0;

type Cx<'a> = Context<'a, SummaryCache>;

/// What a crash takes: everything. The origin still has every object.
#[derive(Clone, PartialEq, Hash, Debug)]
pub enum Volatile {
    /// The origin has every object.
    Origin,
    /// A cache.
    Cache(Cache),
}

/// A cache.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Cache {
    /// What it holds, the most recently used last.
    pub objects: Vec<u64>,
    /// Its objects in a counting filter.
    pub summary: Summary,
    /// The last digest of each other cache.
    pub digests: Vec<(NodeId, Summary)>,
    /// Requests under way.
    pub open: Vec<Request>,
    /// Requests so far, and how many of them it could serve itself.
    pub requests: (u32, u32),
    /// Digests sent so far.
    pub digests_sent: u32,
}

/// What a cache holds: the cells of a filter, and how many functions set them. Both follow from the
/// room that the cache had when it started.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Summary {
    /// Counters, or in a digest one bit for each.
    pub cells: Packed,
    /// Number of hash functions. They are the same at all caches.
    pub hashes: u32,
}

impl Summary {
    /// The cells of an object.
    pub fn cells_of(&self, object: u64) -> impl Iterator<Item = u32> + use<> {
        Hashing::independent(self.hashes, 0).cells(object, self.cells.len())
    }
    /// Whether all cells of an object are in use.
    pub fn covers(&self, object: u64) -> bool {
        !self.cells.is_empty() && self.cells_of(object).all(|cell| self.cells.get(cell) != 0)
    }
}

/// A request that a cache could not serve itself.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Request {
    number: u32,
    object: u64,
    id: Option<CommandId>,
    /// Caches that it has yet to ask.
    rest: Vec<NodeId>,
    /// When it began, by the monotonic clock. Only observers read this.
    began_us: i64,
    /// When it last asked somebody, by the monotonic clock.
    asked_us: i64,
}

/// A message, with the number of the request that it serves and the object.
#[derive(Clone, PartialEq, Hash, Debug, Messages)]
pub enum Message {
    /// What the sender holds, as the bits of a Bloom filter.
    ///
    /// One bit per counter.
    #[request("DIG", Leader)]
    #[says(
        (digest) => "Digest of {} bits, {} of them set",
        digest.cells.len(),
        digest.cells.filled(0, digest.cells.len())
    )]
    Digest(Summary),
    /// Do you have this object?
    #[request("ASK", Follower)]
    #[says((_, object) => "Query: do you have object {object}?")]
    #[label((_, object) => "Have {object}?")]
    Query(u32, u64),
    /// Here it is.
    #[reply("HIT", Good)]
    #[says((_, object) => "Hit: here is object {object}")]
    #[label((_, object) => "Hit {object}")]
    Hit(u32, u64),
    /// It is not here, whatever the digest said.
    #[reply("MISS", Bad)]
    #[says((_, object) => "Miss: object {object} is not here")]
    #[label((_, object) => "Miss {object}")]
    Miss(u32, u64),
    /// To the origin: send me this object.
    #[request("GET", Candidate)]
    #[says((_, object) => "Fetch object {object}")]
    #[label((_, object) => "Fetch {object}")]
    Fetch(u32, u64),
    /// The object, from the origin.
    #[reply("OBJ", Candidate)]
    #[says((_, object) => "Object {object}")]
    #[label((_, object) => "Object {object}")]
    Object(u32, u64),
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// A user's next request.
    #[timer("next request", "request now")]
    Request,
    /// Time for the next digest.
    #[timer("next digest", "send a digest now")]
    Digest,
}

/// The reader's command: get this object.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Get(u64);

impl Protocol for SummaryCache {
    type Stable = ();
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Get;
    type Ghost = Seen;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 8;

    fn blank_disk(_: &Env<'_>) {}
    fn on_start((): &mut (), cx: &mut Cx<'_>) -> Volatile {
        if cx.me() == ORIGIN {
            return Volatile::Origin;
        }
        rules::wait_for_request(cx);
        cx.set_timer(Timer::Digest, cx.us(DIGEST_EVERY));
        let (counters, capacity) =
            (params::counters(cx.params()), params::capacity(cx.params()) as f64);
        let summary = Summary {
            cells: Packed::new(COUNTER_BITS, counters),
            hashes: sizing::best_k(capacity, f64::from(counters)),
        };
        Volatile::Cache(Cache { summary, ..Cache::default() })
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, message) {
            (Volatile::Origin, Message::Fetch(number, object)) => {
                cx.send(from, Message::Object(*number, *object))
            }
            (Volatile::Cache(cache), message) => rules::handle(cache, from, message, cx),
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        let Volatile::Cache(cache) = node.volatile else { return };
        match timer {
            Timer::Request => {
                rules::time_out(cache, cx);
                // Two draws favor low numbers.
                let most = cx.choose(cx.params().count(OBJECTS));
                let object = u64::from(cx.choose(most + 1));
                rules::request(cache, object, None, cx);
                rules::wait_for_request(cx);
            }
            Timer::Digest => rules::send_digest(cache, cx),
        }
    }
    fn on_command(node: &mut Node<'_, Self>, id: CommandId, get: &Get, cx: &mut Cx<'_>) {
        match node.volatile {
            Volatile::Origin => {
                cx.reply(id, Outcome::Refused("ask a cache: users do not talk to the origin"))
            }
            Volatile::Cache(cache) => rules::request(cache, get.0, Some(id), cx),
        }
    }
}
