//! Aims a run's moves at the same roles in another run: what hit the leader, or its region, hits the
//! leader there, whichever node that is.

use engine::sim::{Choice, Intervention, NodeId, Regions, Scope};

/// Which node and which region of the other run stands for each of the first run's.
pub(super) struct Roles<'a> {
    regions: Option<&'a Regions>,
    nodes: Vec<NodeId>,
    of_regions: Vec<usize>,
}

impl<'a> Roles<'a> {
    /// Each stands for itself.
    pub fn new(nodes: u16, regions: Option<&'a Regions>) -> Self {
        let count = regions.map_or(0, |regions| regions.all.len());
        Roles { regions, nodes: (0..nodes).map(NodeId).collect(), of_regions: (0..count).collect() }
    }

    /// Lets the leader `there` stand for the one `here`. All else stays as far as it can, so a repair
    /// finds what its fault has hit: a node that is down leads nowhere.
    pub fn align(&mut self, here: NodeId, there: NodeId) {
        give(&mut self.nodes, here.index(), there);
        if let Some(regions) = self.regions {
            give(&mut self.of_regions, regions.region_of(here), regions.region_of(there));
        }
    }

    /// The index of the other run's customer that stands for this one.
    pub fn place(&self, place: usize) -> usize {
        match self.regions {
            Some(_) => self.of_regions[place],
            None => self.nodes.get(place).map_or(place, |node| node.index()),
        }
    }

    /// The moves of one instant, as they are made in the other run.
    pub fn aim(&self, moves: &[Intervention]) -> Vec<Intervention> {
        self.aim_at_region(moves)
            .unwrap_or_else(|| moves.iter().map(|what| self.aim_one(what)).collect())
    }

    /// `None` unless the moves crash or restart one whole region. Its stand-in may have another size.
    fn aim_at_region(&self, moves: &[Intervention]) -> Option<Vec<Intervention>> {
        let regions = self.regions?;
        let deed = match moves.first()? {
            Intervention::Do(Choice::Crash(_)) => Choice::Crash,
            Intervention::Do(Choice::Restart(_)) => Choice::Restart,
            _ => return None,
        };
        let target = |what: &Intervention| match what {
            Intervention::Do(choice) => choice.actor().filter(|node| *choice == deed(*node)),
            _ => None,
        };
        let region = regions.made_of(&moves.iter().map(target).collect::<Option<Vec<_>>>()?)?;
        let members = regions.members(self.of_regions[region], self.nodes.len() as u16);
        Some(members.map(|node| Intervention::Do(deed(node))).collect())
    }

    fn aim_one(&self, what: &Intervention) -> Intervention {
        let mut what = what.clone();
        let aim =
            |node: &mut NodeId| *node = self.nodes.get(node.index()).copied().unwrap_or(*node);
        match &mut what {
            Intervention::Do(
                Choice::Crash(node)
                | Choice::Restart(node)
                | Choice::Wipe(node)
                | Choice::Pause(node)
                | Choice::Resume(node)
                | Choice::Command { node, .. }
                | Choice::ClockJump { node, .. }
                | Choice::ClockDrift { node, .. },
            )
            | Intervention::Network { scope: Scope::Node(node), .. } => aim(node),
            Intervention::Do(Choice::Cut { from, to } | Choice::Mend { from, to })
            | Intervention::Network { scope: Scope::Link(from, to), .. } => {
                aim(from);
                aim(to);
            }
            Intervention::Do(Choice::Partition(groups)) => *groups = self.partition(groups),
            _ => {}
        }
        what
    }

    /// A partition along the borders of regions follows the regions. Any other follows the nodes.
    fn partition(&self, groups: &[u8]) -> Vec<u8> {
        let nodes = self.nodes.len() as u16;
        let group = |node: NodeId| groups.get(node.index()).copied().unwrap_or(0);
        let mut aimed = vec![0; self.nodes.len()];
        for (here, there) in (0..).map(NodeId).zip(&self.nodes) {
            aimed[there.index()] = group(here);
        }

        let Some(regions) = self.regions else { return aimed };
        let of_region = |region| regions.members(region, nodes).next().map_or(0, group);
        if (0..nodes).map(NodeId).all(|node| group(node) == of_region(regions.region_of(node))) {
            for (here, there) in self.of_regions.iter().enumerate() {
                regions
                    .members(*there, nodes)
                    .for_each(|node| aimed[node.index()] = of_region(here));
            }
        }
        aimed
    }
}

/// Puts an item of a permutation at this index, by a swap.
fn give<T: PartialEq>(permutation: &mut [T], index: usize, item: T) {
    if let Some(at) = permutation.iter().position(|other| *other == item)
        && index < permutation.len()
    {
        permutation.swap(index, at);
    }
}
