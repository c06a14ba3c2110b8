//! Anti-entropy with a tree of hashes: two copies of many keys find those in which they differ (DeCandia
//! et al., "Dynamo", SOSP 2007, §4.7).
//!
//! ```text
//!   Hashes(root) ─▶         same? done
//!   ◀─ Hashes(children)     where they differ, one level down
//!   …                       until the leaves
//!   Keys(versions) ─▶       only those that differ; each side keeps the newer one
//! ```

mod free_play;
mod params;
mod promises;
mod scene;
mod show;
pub mod tree;

use engine::sim::sorted::SortedMap;
use engine::sim::{
    CommandId, Context, Env, Messages, Node, NodeId, Outcome, Packed, ParamSpec, Protocol, Timers,
    Transition, list,
};
use params::{COMPARE, NEWER, TREE, Write, keys, wrong};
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

/// The latest version of each key that was ever written.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Latest(pub SortedMap<u32, u64>);

impl Protocol for Merkle {
    type Stable = Copy;
    type Volatile = Sent;
    type Message = Message;
    type Timer = Compare;
    type Command = Write;
    type Ghost = Latest;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;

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
            Message::Hashes(theirs) => compare_hashes(node, from, theirs, cx),
            Message::Keys(theirs) => take_newer(node, from, theirs, cx),
        }
    }
    fn on_timer(node: &mut This<'_>, Compare: Compare, cx: &mut Cx<'_>) {
        begin(node, cx);
        cx.set_timer(Compare, cx.us(COMPARE));
    }
    fn on_command(node: &mut This<'_>, id: CommandId, Write(key): &Write, cx: &mut Cx<'_>) {
        let versions = &mut node.stable.versions;
        let key = key % versions.len().max(1);
        versions.set(key, versions.get(key) + 1);
        cx.reply(id, Outcome::Done(i64::try_from(versions.get(key)).unwrap_or(i64::MAX)));
    }
}

/// Asks each other node in turn to compare: by the root of the tree, or key by key.
fn begin(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("begin with the root");
    let Some(turn) = (node.volatile.turn + 1).checked_rem(cx.nodes() - 1) else { return };
    let peer = NodeId((cx.me().0 + 1 + node.volatile.turn) % cx.nodes());
    node.volatile.turn = turn;
    node.volatile.compared.clear();
    if cx.on(TREE) {
        send_hashes(node, peer, &[1], cx);
    } else {
        let all: Vec<u32> = (0..node.stable.versions.len()).collect();
        send_keys(node, peer, &all, cx);
    }
}

fn send_hashes(node: &mut This<'_>, to: NodeId, places: &[Place], cx: &mut Cx<'_>) {
    let versions = &node.stable.versions;
    let hashes: Vec<(Place, u32)> =
        places.iter().map(|place| (*place, tree::hash(versions, *place))).collect();
    node.volatile.hashes += count(places);
    cx.send(to, Message::Hashes(hashes));
}

fn send_keys(node: &mut This<'_>, to: NodeId, keys: &[u32], cx: &mut Cx<'_>) {
    let versions = &node.stable.versions;
    let versions = keys.iter().map(|key| (*key, versions.get(*key))).collect();
    node.volatile.keys += count(keys);
    cx.send(to, Message::Keys(versions));
}

fn count(things: &[u32]) -> u32 {
    u32::try_from(things.len()).unwrap_or(u32::MAX)
}

/// "If the hash values of the roots of two trees are equal, then the values of the leaf nodes in the tree
/// are equal and the nodes require no synchronization. If not, [the nodes] exchange the hash values of
/// children" (§4.7).
fn compare_hashes(node: &mut This<'_>, from: NodeId, theirs: &[(Place, u32)], cx: &mut Cx<'_>) {
    cx.rule("go down where hashes differ");
    let keys = node.stable.versions.len();
    let (mut deeper, mut differ) = (Vec::new(), Vec::new());
    if theirs.iter().any(|(place, _)| *place == 1) {
        node.volatile.compared.clear();
    }
    for (place, theirs) in theirs.iter().filter(|(place, _)| (1..2 * keys).contains(place)) {
        let is_same = tree::hash(&node.stable.versions, *place) == *theirs;
        node.volatile.compared.insert(*place, !is_same);
        match tree::key(*place, keys) {
            _ if is_same => {}
            Some(key) => differ.push(key),
            None => deeper.extend([2 * place, 2 * place + 1]),
        }
    }
    if !deeper.is_empty() {
        cx.say(|| match deeper.len() / 2 {
            1 => "1 hash differs: I send those below it.".to_owned(),
            hashes => format!("{hashes} hashes differ: I send those below them."),
        });
        send_hashes(node, from, &deeper, cx);
    }
    if !differ.is_empty() {
        cx.say(|| match differ.len() {
            1 => "1 key differs: I send my version.".to_owned(),
            keys => format!("{keys} keys differ: I send my versions."),
        });
        send_keys(node, from, &differ, cx);
    }
}

/// Keeps the newer version of each key, and sends its own where that is newer.
fn take_newer(node: &mut This<'_>, from: NodeId, theirs: &[(u32, u64)], cx: &mut Cx<'_>) {
    cx.rule("keep the newer version");
    let versions = &mut node.stable.versions;
    let mut newer = Vec::new();
    for (key, theirs) in theirs {
        let mine = versions.get(*key);
        if *theirs > mine || (*theirs < mine && !cx.on(NEWER)) {
            versions.set(*key, *theirs);
        } else if *theirs < mine {
            newer.push(*key);
        }
    }
    if !newer.is_empty() {
        send_keys(node, from, &newer, cx);
    }
}

impl Latest {
    fn observe(&mut self, seen: &Transition<'_, Merkle>) {
        if let Some(disk) = seen.started().and_then(|node| seen.disk(node)) {
            // The run opens with writes that only node 0 has.
            for key in (0..disk.versions.len()).filter(|key| disk.versions.get(*key) > 1) {
                self.note(key, disk);
            }
        }

        let engine::sim::Choice::Command { node, call, .. } = seen.step().choice else { return };
        let Some(disk) = seen.disk(*node) else { return };
        let Some(Write(key)) = params::written(call) else { return };
        self.note(key % disk.versions.len().max(1), disk);
    }

    fn note(&mut self, key: u32, disk: &Copy) {
        let latest = self.0.get_or_insert_with(key, || 0);
        *latest = (*latest).max(disk.versions.get(key));
    }
}
