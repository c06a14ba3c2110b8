//! The rules of anti-entropy with a tree.

use super::params::{NEWER, TREE};
use super::tree::{self, Place};
use super::{Cx, Message, This};
use engine::sim::NodeId;

/// Asks each other node in turn to compare: by the root of the tree, or key by key.
pub fn begin(node: &mut This<'_>, cx: &mut Cx<'_>) {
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
pub fn compare_hashes(node: &mut This<'_>, from: NodeId, theirs: &[(Place, u32)], cx: &mut Cx<'_>) {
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
pub fn take_newer(node: &mut This<'_>, from: NodeId, theirs: &[(u32, u64)], cx: &mut Cx<'_>) {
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
