//! The read path of a log-structured merge tree: data in files, and in memory a Bloom filter of
//! each file (O'Neil et al. 1996; filters as in Bigtable, Chang et al. 2006, §6).
//!
//! Node 0 is the store. Every other node is a file on disk, the newest at node 1; reading it takes
//! a message and an answer. A key may be in several files, the newest of which has its latest
//! value. Filters are in memory: after a crash the store loads them from the files again.
//!
//! ```text
//!   get key 7 ─▶ filter of file 1: no    ─▶ skip
//!                filter of file 2: perhaps ── Read ─▶ not there: a wasted read
//!                filter of file 3: perhaps ── Read ─▶ Value
//! ```

mod params;
mod rules;
mod show;
mod spec;

use super::hashing::{Hashing, below, hash};
use super::sizing;
use engine::sim::{
    CommandId, Context, Env, Messages, Node, NodeId, Outcome, Packed, ParamSpec, Protocol, Timers,
};
use params::{ABSENT_PERCENT, KEYS, SHARE_PERCENT};
pub use spec::seen::{Sample, Seen};

/// The protocol.
pub struct Lsm;

/// Has the filters and answers clients.
pub const STORE: NodeId = NodeId(0);

const NO_SUCH_KEY: &str = "there is no such key";

/// Decides which keys are in which file.
const CONTENTS_SEED: u64 = 0x15E3;

type Cx<'a> = Context<'a, Lsm>;

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Stable {
    /// Of the store: everything is in files.
    Store,
    /// Of a file: its keys in order. They never change.
    File(Vec<u32>),
}

/// What a crash takes.
#[derive(Clone, PartialEq, Hash, Debug)]
pub enum Volatile {
    /// Of the store.
    Store(Memory),
    /// Of a file: nothing.
    File,
}

/// The store's memory.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Memory {
    /// The filter of each file, the newest first; `None` until it has arrived.
    pub filters: Vec<Option<Packed>>,
    /// Bits per key of the filters that it has asked for.
    pub bits_per_key: u64,
    /// Lookups under way.
    pub open: Vec<Lookup>,
    /// The last one that ended.
    pub last: Option<Lookup>,
    /// How many have ended.
    pub ended: u32,
    /// When it last asked for filters.
    asked_us: i64,
    /// Lookups so far, those under way included.
    pub count: u32,
}

/// What became of a file in a lookup.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Visit {
    /// Its filter said no.
    Skipped,
    /// It is being read.
    Reading,
    /// It was read, and the key was not there.
    Wasted,
    /// It was read, and the key was there.
    Found,
}

/// A lookup.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Lookup {
    /// From 1.
    pub number: u32,
    /// What is looked for.
    pub key: u32,
    /// The files that it has reached, in order.
    pub path: Vec<(NodeId, Visit)>,
    /// Bits per key of the filters when it began; 0 if none were asked.
    pub bits_per_key: u64,
    id: Option<CommandId>,
    /// When it began.
    began_us: i64,
    /// When it last asked for a file.
    asked_us: i64,
}

impl Lookup {
    /// Files that were read.
    pub fn reads(&self) -> u32 {
        u32::try_from(self.path.iter().filter(|(_, visit)| *visit != Visit::Skipped).count())
            .unwrap_or(0)
    }
    /// The file in which the key was found.
    pub fn found(&self) -> Option<NodeId> {
        self.path.iter().find(|(_, visit)| *visit == Visit::Found).map(|(file, _)| *file)
    }
}

/// A message.
#[derive(Clone, PartialEq, Hash, Debug, Messages)]
pub enum Message {
    /// The store asks a file for its filter.
    #[request("LDF", Leader)]
    #[says((bits_per_key) => "LoadFilter: your filter, {bits_per_key} bits per key")]
    #[label("Load filter")]
    LoadFilter(u64),
    /// The file's filter.
    ///
    /// The number is its bits per key.
    #[reply("FLT", Leader)]
    #[says((_, filter) => "Filter of {} bits", filter.len())]
    Filter(u64, Packed),
    /// A read of a file on disk, which filters are there to avoid.
    #[request("RD", Candidate)]
    #[says((number, key) => "Read for lookup {number}: key {key}")]
    #[label((_, key) => "Read key {key}")]
    Read(u32, u32),
    /// Whether the key is in the file.
    #[reply("VAL", Good)]
    #[says((number, key, true) => "Value for lookup {number}: key {key} is here")]
    #[says((number, key, false) => "Value for lookup {number}: key {key} is not here")]
    #[label((_, key, true) => "Key {key}: here")]
    #[label((_, key, false) => "No key {key}")]
    Value(u32, u32, bool),
}

/// What the store waits for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// The next lookup.
    #[timer("next lookup", "look a key up now")]
    Next,
}

/// The reader's command: look up a key.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Get(u32);

impl Protocol for Lsm {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Get;
    type Ghost = Seen;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 8;

    fn blank_disk(env: &Env<'_>) -> Stable {
        if env.me == STORE {
            return Stable::Store;
        }
        let is_here = |key: &u32| {
            let draw = hash(u64::from(*key), CONTENTS_SEED + u64::from(env.me.0));
            below(draw, 100) < env.params.count(SHARE_PERCENT)
        };
        Stable::File((0..env.params.count(KEYS)).filter(is_here).collect())
    }
    fn wiped_disk(env: &Env<'_>) -> Stable {
        if env.me == STORE { Stable::Store } else { Stable::File(Vec::new()) }
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        match stable {
            Stable::File(_) => Volatile::File,
            Stable::Store => {
                let mut memory = Memory::default();
                memory.load_filters(cx);
                rules::wait_for_lookup(cx);
                Volatile::Store(memory)
            }
        }
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&*node.stable, &mut *node.volatile, message) {
            (Stable::File(keys), _, Message::LoadFilter(bits_per_key)) => {
                cx.rule("make a filter");
                cx.send(from, Message::Filter(*bits_per_key, filter(keys, *bits_per_key)))
            }
            (Stable::File(keys), _, Message::Read(number, key)) => {
                cx.rule("read the file");
                cx.send(from, Message::Value(*number, *key, keys.binary_search(key).is_ok()));
            }
            (_, Volatile::Store(memory), Message::Filter(bits_per_key, filter)) => {
                memory.handle_filter(from, *bits_per_key, filter, cx)
            }
            (_, Volatile::Store(memory), Message::Value(number, key, found)) => {
                memory.handle_value(from, (*number, *key), *found, cx)
            }
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, _: Timer, cx: &mut Cx<'_>) {
        let Volatile::Store(memory) = node.volatile else { return };
        memory.try_again(cx);
        let keys = cx.params().count(KEYS);
        let is_absent = cx.choose(100) < cx.params().count(ABSENT_PERCENT);
        let key = cx.choose(keys) + if is_absent { keys } else { 0 };
        memory.look_up(key, None, cx);
        rules::wait_for_lookup(cx);
    }
    fn on_command(node: &mut Node<'_, Self>, id: CommandId, get: &Get, cx: &mut Cx<'_>) {
        match node.volatile {
            Volatile::Store(memory) => memory.look_up(get.0, Some(id), cx),
            Volatile::File => {
                cx.reply(id, Outcome::Refused("this is a file: ask the store, node 0"))
            }
        }
    }
}

/// The hash functions of a filter with this many bits per key: the best number of them.
fn hashing(bits_per_key: u64) -> Hashing {
    Hashing::independent(sizing::best_k(1.0, bits_per_key as f64), 0)
}

/// A file's filter.
fn filter(keys: &[u32], bits_per_key: u64) -> Packed {
    let bits = u32::try_from(keys.len() as u64 * bits_per_key)
        .unwrap_or(sizing::BITS_MAX)
        .clamp(8, sizing::BITS_MAX);
    let mut filter = Packed::new(1, bits);
    for key in keys {
        hashing(bits_per_key).cells(u64::from(*key), bits).for_each(|cell| filter.set(cell, 1));
    }
    filter
}
