//! How many blocks each miner has given up. Miners forget old blocks, so after a long partition only
//! an observer still knows where the branches parted.

use crate::byzantine_faults::chain::params::share_percent;
use crate::byzantine_faults::chain::rules::attack::mined_on;
use crate::byzantine_faults::chain::rules::{KEPT, common_height};
use crate::byzantine_faults::chain::{Block, Chain, Stable};
use engine::sim::{NodeId, Transition};

/// Chains are compared once in this many blocks, well before a new fork is forgotten.
const COMPARED_EVERY: u32 = KEPT / 4;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Forks {
    miners: Vec<Miner>,
    /// The blocks that the miner of the last step gave up in it.
    pub just_undone: u32,
    /// The largest share of the work that the last miner has had.
    pub(super) share_percent_max: u32,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct Miner {
    tip: Block,
    undone: u32,
    /// For each miner, the height up to which it had the same chain at the last comparison.
    shared: Vec<u32>,
}

impl Forks {
    /// The blocks that a miner took to be valid, and then gave up.
    pub fn undone(&self, node: NodeId) -> u32 {
        self.miners.get(node.index()).map_or(0, |miner| miner.undone)
    }

    pub fn observe(&mut self, seen: &Transition<'_, Chain>) {
        let nodes = usize::from(seen.nodes());
        self.miners.resize_with(nodes, || Miner { shared: vec![0; nodes], ..Miner::default() });
        self.just_undone = 0;
        self.share_percent_max = self.share_percent_max.max(share_percent(seen.params()));

        let Some(node) = seen.actor() else { return };
        let Some(disk) = seen.disk(node) else { return };
        let old_tip = self.miners[node.index()].tip;
        self.miners[node.index()].tip = disk.tip;

        // An attacker that publishes its own branch gives nothing up.
        if let Some((id, _)) = seen.delivered()
            && disk.tip.id.miner != node
        {
            let kept = match common_height((disk, old_tip), (disk, disk.tip)) {
                Some(height) => height,
                None => self.join(node, id.from),
            };
            self.just_undone = old_tip.height.saturating_sub(kept);
            self.miners[node.index()].undone += self.just_undone;
        }
        if old_tip.height / COMPARED_EVERY != disk.tip.height / COMPARED_EVERY {
            self.compare(node, disk, seen);
        }
    }

    /// A miner has taken over the sender's chain. Returns the height at which their chains parted.
    fn join(&mut self, node: NodeId, sender: NodeId) -> u32 {
        let shared = self.miners[sender.index()].shared.clone();
        for (other, height) in (0..).map(NodeId).zip(&shared) {
            self.share(node, other, *height);
        }
        shared[node.index()]
    }

    fn compare(&mut self, node: NodeId, disk: &Stable, seen: &Transition<'_, Chain>) {
        for other in seen.ids() {
            if let Some(theirs) = seen.disk(other)
                && let Some(height) =
                    common_height((disk, mined_on(disk)), (theirs, mined_on(theirs)))
            {
                self.share(node, other, height);
            }
        }
    }

    fn share(&mut self, node: NodeId, other: NodeId, height: u32) {
        self.miners[node.index()].shared[other.index()] = height;
        self.miners[other.index()].shared[node.index()] = height;
    }
}
