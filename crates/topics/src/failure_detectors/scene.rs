//! The harm that the scenes of both detectors mark.

use engine::sim::{Cluster, NodeId, Protocol, Status};

/// Words for the suspects that have not crashed, if there are any. They go on from the node's role,
/// which names its suspects.
pub fn false_positives<P: Protocol>(
    cluster: &Cluster<'_, P>,
    suspects: impl Iterator<Item = NodeId>,
) -> Option<String> {
    match Vec::from_iter(suspects.filter(|node| cluster.status(*node) != Status::Down))[..] {
        [] => None,
        [one] => Some(format!("but node {one} is alive")),
        ref all => Some(format!("but {} of them are alive", all.len())),
    }
}
