//! In which order the resource was granted. No node sees all of it.

use crate::vector_clocks::mutex::Mutex;
use crate::vector_clocks::stamp::Stamp;
use engine::sim::sorted::SortedSet;
use engine::sim::{Broken, NodeId, Transition};

/// The latest grant, and whether one came too late.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Grants {
    /// Nodes that have the resource.
    inside: SortedSet<NodeId>,
    /// The highest request that was granted.
    last: Stamp,
    /// A request that was granted after a higher one, and that.
    overtaken: Option<(Stamp, Stamp)>,
    /// Whether a message was lost.
    pub has_lost: bool,
}

impl Grants {
    /// Notes who took the resource in a step, or gave it back.
    pub fn observe(&mut self, seen: &Transition<'_, Mutex>) {
        self.has_lost |= seen.dropped().is_some();
        let Some(node) = seen.actor() else { return };
        let Some(disk) = seen.disk(node) else { return };
        if !disk.is_inside {
            self.inside.remove(&node);
        } else if self.inside.insert(node)
            && let Some(request) = disk.request(node)
        {
            if request < self.last {
                self.overtaken.get_or_insert((request, self.last));
            }
            self.last = self.last.max(request);
        }
    }

    /// "Different requests for the resource must be granted in the order in which they are made"
    /// (condition II).
    pub fn in_order(&self) -> Result<(), Broken> {
        match self.overtaken {
            Some((late, early)) => Err(Broken {
                nodes: vec![late.node, early.node],
                says: format!("Request {early} was granted before request {late}."),
            }),
            None => Ok(()),
        }
    }
}
