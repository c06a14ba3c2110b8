//! The harm that the scenes of both detectors mark.

use engine::sim::{Cluster, NodeId, Protocol, Status};

/// Words for the suspects that have not crashed, if there are any.
pub fn false_positives<P: Protocol>(
    cluster: &Cluster<'_, P>,
    suspects: impl Iterator<Item = NodeId>,
) -> Option<String> {
    match Vec::from_iter(suspects.filter(|node| cluster.status(*node) != Status::Down))[..] {
        [] => None,
        [one] => Some(format!("suspects live node {one}")),
        ref all => Some(format!("suspects {} live nodes", all.len())),
    }
}
