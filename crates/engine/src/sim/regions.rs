//! Nodes grouped into named regions, with one latency inside a region and one between two.

use super::{Algorithm, Error, NodeId, error};
use serde::{Deserialize, Serialize};
use std::ops::RangeInclusive;

/// How many regions there may be.
pub const COUNT: RangeInclusive<usize> = 2..=5;
/// The longest name of a region, in characters.
pub const NAME_CHARS_MAX: usize = 16;
/// What regions are called until a reader names them.
const NAMES: [&str; 5] = ["East", "West", "Europe", "Asia", "Australia"];

/// How many nodes the regions share: all but the clients at the end.
pub fn placed(algorithm: &dyn Algorithm, nodes: u16) -> u16 {
    let names = algorithm.names(nodes);
    (0..nodes).rfind(|node| !names.is_client(NodeId(*node))).map_or(0, |last| last + 1)
}

/// Where the nodes are. Links store this, so its fields and their order never change.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Regions {
    /// The regions. The first has the first nodes, the second the next ones, and so on.
    pub all: Vec<Region>,
    /// How long a message travels within a region, in microseconds.
    pub inside_us: u64,
    /// How long it travels from one region to another.
    pub between_us: u64,
}

/// One region.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Region {
    /// Its name, as the reader typed it.
    pub name: String,
    /// How many nodes it has, apart from those that are clients.
    pub size: u16,
}

impl Regions {
    /// Regions of these sizes, with the usual names, 1 ms inside and 70 ms between them.
    pub fn of(sizes: &[u16]) -> Self {
        let name = |index: usize| NAMES.get(index).copied().unwrap_or_default().to_owned();
        let region = |(index, size): (usize, &u16)| Region { name: name(index), size: *size };
        let all = sizes.iter().enumerate().map(region).collect();
        Regions { all, inside_us: 1_000, between_us: 70_000 }
    }

    /// So many nodes, spread as evenly as possible over `count` regions: 2 + 2 + 1.
    pub fn even(nodes: u16, count: u16) -> Vec<u16> {
        (0..count).map(|region| nodes / count + u16::from(region < nodes % count)).collect()
    }

    /// These regions with other sizes. Those that remain keep their names.
    pub fn resized(&self, sizes: &[u16]) -> Self {
        let mut all = Regions::of(sizes).all;
        let kept = &self.all[..self.all.len().min(all.len())];
        let mut unused = NAMES.iter().filter(|name| kept.iter().all(|old| old.name != **name));
        for (index, region) in all.iter_mut().enumerate() {
            region.name = match kept.get(index) {
                Some(old) => old.name.clone(),
                None => unused.next().copied().unwrap_or_default().to_owned(),
            };
        }
        Regions { all, ..*self }
    }

    /// How many nodes each region has, apart from clients.
    pub fn sizes(&self) -> Vec<u16> {
        self.all.iter().map(|region| region.size).collect()
    }

    /// The index of a node's region. The clients come last, and are dealt out to the regions in turn.
    pub fn region_of(&self, node: NodeId) -> usize {
        let mut left = node.0;
        for (index, region) in self.all.iter().enumerate() {
            match left.checked_sub(region.size) {
                Some(later) => left = later,
                None => return index,
            }
        }
        usize::from(left) % self.all.len().max(1)
    }

    /// The nodes of a region, in a cluster of so many.
    pub fn members(&self, region: usize, nodes: u16) -> impl Iterator<Item = NodeId> + Clone {
        (0..nodes).map(NodeId).filter(move |node| self.region_of(*node) == region)
    }

    /// The region whose nodes are exactly these, if there is one. Clients may be among them or not.
    pub fn made_of(&self, nodes: &[NodeId]) -> Option<usize> {
        let region = self.region_of(*nodes.first()?);
        let placed = self.all.iter().map(|region| region.size).sum();
        let is_whole = self.members(region, placed).all(|member| nodes.contains(&member));
        (is_whole && nodes.iter().all(|node| self.region_of(*node) == region)).then_some(region)
    }

    /// Refuses regions that don't fit a cluster with so many nodes apart from its clients.
    pub fn validate(&self, nodes: u16) -> Result<(), Error> {
        let refuse = |why: String| Err(Error::Range(why));
        if !COUNT.contains(&self.all.len()) {
            return refuse(format!("There can be {} to {} regions.", COUNT.start(), COUNT.end()));
        }
        let placed: u32 = self.all.iter().map(|region| u32::from(region.size)).sum();
        if placed != u32::from(nodes) || self.all.iter().any(|region| region.size == 0) {
            return refuse(format!("The regions must share {nodes} nodes, with one or more each."));
        }

        for (index, Region { name, .. }) in self.all.iter().enumerate() {
            if name.trim().is_empty() || name.chars().count() > NAME_CHARS_MAX {
                return refuse(format!("A region's name has 1 to {NAME_CHARS_MAX} characters."));
            }
            if name.chars().any(char::is_control) {
                return refuse("A region's name is one line of text.".to_owned());
            }
            if self.all[..index].iter().any(|earlier| earlier.name == *name) {
                return refuse(format!("Two regions are called “{name}”. Rename one of them."));
            }
        }
        error::check_delay(self.inside_us).and(error::check_delay(self.between_us))
    }
}
