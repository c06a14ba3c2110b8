//! What a fault does to a comparison of copies: it breaks off, and a later one starts over.

use crate::common::absence::{absent, lost_anyway};
use crate::common::text::several;
use crate::replication::merkle::Merkle;
use crate::replication::merkle::spec::Latest;
use engine::sim::free_play::{Aftermath, Ask, Fault, Work};
use engine::sim::{Cluster, MessageId, NodeId};

type After<'a> = Aftermath<'a, Merkle>;
type Nodes<'a> = Cluster<'a, Merkle>;

const PAUSE_MS: u32 = 100;
/// Odd, so that successive writes visit every key.
const KEYS_APART: u32 = 7;

pub fn consequence(after: &After<'_>) -> Option<String> {
    let Some((first, ..)) = after.up().next() else {
        return Some("Every node is down, so nobody compares copies.".to_owned());
    };
    let own = match after.fault() {
        Fault::Drop(id) => lost_anyway(after).or_else(|| made_up_for(after, id)),
        Fault::Heal => repaired(after, first),
        Fault::Restart(node) => repaired(after, node),
        _ => None,
    };
    own.or_else(|| broken_off(after))
}

/// Once the copies are the same, a write gives the next comparison something to find.
pub fn next_work(cluster: &Nodes<'_>, _: &Latest) -> Work {
    let Some((node, copy, _)) = cluster.up().next() else { return Work::Ongoing };
    if cluster.ids().any(|other| cluster.disk(other) != Some(copy)) {
        return Work::Ongoing;
    }
    let key = KEYS_APART * cluster.operations().len() as u32 % copy.versions.len().max(1);
    Work::Requests(vec![Ask::new(PAUSE_MS, node, "write").number(key)])
}

fn broken_off(after: &After<'_>) -> Option<String> {
    let (MessageId { from, to, .. }, _) = after.lost()?;
    let absent = absent(after.world(), from, [to])?;
    let count = differing(after, &[from, to]);
    let keys = several(count, "key");
    (count > 0).then(|| {
        format!(
            "{absent}, so node {from}'s comparison gets no reply, and their copies still differ \
             in {keys}."
        )
    })
}

fn made_up_for(after: &After<'_>, MessageId { from, to, .. }: MessageId) -> Option<String> {
    if differing(after, &[from, to]) > 0 {
        return None;
    }
    Some(match differing(&after.at_fault(), &[from, to]) {
        0 => "No harm: the two copies are the same, so that comparison had nothing to repair."
            .to_owned(),
        count => format!(
            "Nobody resends the lost message. Another comparison finds {} that differed, and the \
             two copies agree.",
            several(count, "key")
        ),
    })
}

fn repaired(after: &After<'_>, node: NodeId) -> Option<String> {
    let group = Vec::from_iter(after.ids().filter(|other| after.can_talk(node, *other)));
    if group.len() < 2 {
        let absent = absent(after.world(), node, after.ids())?;
        return Some(format!("Node {node} still has nobody to compare with: {absent}."));
    }
    if differing(after, &group) > 0 {
        return None;
    }

    Some(match differing(&after.at_fault(), &group) {
        0 => format!(
            "There is nothing to repair: node {node} has the same copy as the nodes that it \
             reaches."
        ),
        count => format!(
            "Comparisons get through again, and repair {} that differed. Nobody had to remember \
             what was missed.",
            several(count, "key")
        ),
    })
}

/// How many keys have more than one version among these nodes.
fn differing(cluster: &Nodes<'_>, nodes: &[NodeId]) -> usize {
    let copies =
        Vec::from_iter(nodes.iter().filter_map(|node| Some(&cluster.disk(*node)?.versions)));
    let Some(first) = copies.first() else { return 0 };
    (0..first.len())
        .filter(|key| copies.iter().any(|copy| copy.get(*key) != first.get(*key)))
        .count()
}
