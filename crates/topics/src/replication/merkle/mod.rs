//! Anti-entropy with a tree of hashes: two copies of many keys find those in which they differ (DeCandia
//! et al., "Dynamo", SOSP 2007, §4.7).
//!
//! ```text
//!   Hashes(root) ─▶         same? done
//!   ◀─ Hashes(children)     where they differ, one level down
//!   …                       until the leaves
//!   Keys(versions) ─▶       only those that differ; each side keeps the newer one
//! ```

mod params;
mod rules;
mod show;
mod spec;
pub mod tree;

use engine::sim::sorted::SortedMap;
use engine::sim::{
    CommandId, Context, Env, Messages, Node, NodeId, Outcome, Packed, ParamSpec, Protocol, Timers,
    list,
};
use params::{COMPARE, Write, keys, wrong};
use spec::Latest;
use tree::Place;

type Cx<'a> = Context<'a, Merkle>;
type This<'a> = Node<'a, Merkle>;

/// The protocol.
pub struct Merkle;

/// Bits of a version.
const VERSION_BITS: u32 = 16;

/// What survives a crash.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Copy {
    /// The version of each key; 0 if the node lacks it.
    pub versions: Packed,
}

/// What a node counts: what it has sent to compare its copy.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Sent {
    /// Hashes.
    pub hashes: u32,
    /// Keys with their versions.
    pub keys: u32,
    /// The nodes of the tree that were compared since the last comparison began, and whether they
    /// differed.
    pub compared: SortedMap<Place, bool>,
    /// How many nodes its next comparison skips.
    pub turn: u16,
}

/// What nodes send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// Hashes of some nodes of the tree, to be compared.
    #[request("H", Follower)]
    #[says((hashes) => "{} hashes", hashes.len())]
    #[label((hashes) if hashes.len() > 1 => "{} hashes", hashes.len())]
    #[label("Hash of all keys")]
    Hashes(Vec<(Place, u32)>),
    /// Keys with their versions: the newer ones win.
    #[request("K", Good)]
    #[says((keys) if keys.len() > 4 => "{} keys with their versions", keys.len())]
    #[says(
        (keys) => list(keys.iter().map(|(key, version)| format!("key {key}, version {version}")), "")
    )]
    #[label((keys) if keys.len() > 1 => "{} keys", keys.len())]
    #[label((keys) => "Key {}", list(keys.iter().map(|(key, _)| key), ""))]
    Keys(Vec<(u32, u64)>),
}

/// When the next comparison begins.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
#[timer("anti-entropy", "compare copies now")]
pub struct Compare;

impl Protocol for Merkle {
    type Stable = Copy;
    type Volatile = Sent;
    type Message = Message;
    type Timer = Compare;
    type Command = Write;
    type Ghost = Latest;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 8;

    /// Every node begins with version 1 of each key, and node 0 with version 2 of some.
    fn blank_disk(env: &Env<'_>) -> Copy {
        let mut versions = Packed::new(VERSION_BITS, keys(env.params));
        (0..versions.len()).for_each(|key| versions.set(key, 1));
        if env.me == NodeId(0) {
            wrong(env.params).for_each(|key| versions.set(key, 2));
        }
        Copy { versions }
    }
    fn wiped_disk(env: &Env<'_>) -> Copy {
        Copy { versions: Packed::new(VERSION_BITS, keys(env.params)) }
    }
    fn on_start(_: &mut Copy, cx: &mut Cx<'_>) -> Sent {
        cx.set_timer(Compare, cx.us(COMPARE));
        Sent::default()
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match message {
            Message::Hashes(theirs) => rules::compare_hashes(node, from, theirs, cx),
            Message::Keys(theirs) => rules::take_newer(node, from, theirs, cx),
        }
    }
    fn on_timer(node: &mut This<'_>, Compare: Compare, cx: &mut Cx<'_>) {
        rules::begin(node, cx);
        cx.set_timer(Compare, cx.us(COMPARE));
    }
    fn on_command(node: &mut This<'_>, id: CommandId, Write(key): &Write, cx: &mut Cx<'_>) {
        let versions = &mut node.stable.versions;
        let key = key % versions.len().max(1);
        versions.set(key, versions.get(key) + 1);
        cx.reply(id, Outcome::Done(i64::try_from(versions.get(key)).unwrap_or(i64::MAX)));
    }
}
