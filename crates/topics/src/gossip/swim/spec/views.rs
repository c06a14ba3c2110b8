//! What each member has known of each other one, over all of a run.

use crate::gossip::swim::Swim;
use crate::gossip::swim::news::News;
use crate::gossip::swim::params::DEAD_MAY_RETURN;
use engine::sim::sorted::SortedMap;
use engine::sim::{Broken, NodeId, Transition};

/// The newest that each member has known of the others since it started.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Views {
    newest: SortedMap<NodeId, SortedMap<NodeId, News>>,
    /// The highest incarnation that each member has had on its disk.
    pub reached: SortedMap<NodeId, u32>,
    /// A member that went back to older news, and whom that was about.
    went_back: Option<(NodeId, NodeId)>,
}

impl Views {
    /// Takes a step in.
    pub fn take_in(&mut self, seen: &Transition<'_, Swim>) {
        let Some(member) = seen.actor() else { return };
        let reached = self.reached.get_or_insert_with(member, || 0);
        *reached = seen.disk(member).map_or(0, |disk| disk.incarnation).max(*reached);
        let Some(memory) = seen.memory(member).filter(|_| seen.started().is_none()) else {
            self.newest.remove(&member);
            return;
        };
        let may_return = seen.params().on(DEAD_MAY_RETURN);
        let newest = self.newest.get_or_insert_with(member, SortedMap::new);
        for (other, news) in &memory.members {
            let before = newest.get_or_insert_with(*other, || *news);
            if news.rank(may_return) < before.rank(may_return) {
                self.went_back.get_or_insert((member, *other));
            }
            *before = *news;
        }
    }

    /// Whether nobody ever went back to older news.
    pub fn newer_counts(&self) -> Result<(), Broken> {
        let Some((member, other)) = self.went_back else { return Ok(()) };
        let says = format!("Node {member} went back to older news of node {other}.");
        Err(Broken { nodes: vec![member, other], says })
    }
}
