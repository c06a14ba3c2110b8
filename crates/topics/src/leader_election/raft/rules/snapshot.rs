//! Log compaction (§7).

use super::election;
use crate::leader_election::raft::log::Snapshot;
use crate::leader_election::raft::message::Message;
use crate::leader_election::raft::params::COMPACT_AFTER;
use crate::leader_election::raft::{Cx, This};
use engine::sim::NodeId;

/// Takes a snapshot once enough entries have been applied since the last. Called before a node
/// applies more, so that what a step applies is still in the log after the step.
pub fn compact_if_due(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let after = cx.params().count(COMPACT_AFTER);
    let applied = node.volatile.last_applied;
    if after == 0 || applied.saturating_sub(node.stable.log.snapshot().last_index) < after {
        return;
    }
    cx.rule("take a snapshot");
    node.stable.log.compact(applied, node.volatile.register);
    cx.say(|| {
        format!(
            "I keep the state after entry {applied} as a snapshot and drop the entries up to it"
        )
    });
}

/// "InstallSnapshot RPC, receiver implementation", in one chunk.
pub fn handle_install_snapshot(
    node: &mut This<'_>,
    from: NodeId,
    snapshot: &Snapshot,
    cx: &mut Cx<'_>,
) {
    let term = node.stable.current_term;
    if !election::follow(node, from, cx) {
        return;
    }
    cx.rule("install a snapshot");
    let index = snapshot.last_index;
    if index <= node.volatile.commit_index {
        cx.say(|| format!("the snapshot ends at entry {index}, which I already have"));
    } else {
        let kept = node.stable.log.install(*snapshot);
        node.volatile.commit_index = index;
        node.volatile.last_applied = index;
        node.volatile.register = snapshot.register;
        let rest = if kept { "I keep what follows it in my log" } else { "I drop my own log" };
        cx.say(|| format!("I take over the state after entry {index}; {rest}"));
    }
    cx.send(from, Message::SnapshotReply { term, match_index: index });
}
