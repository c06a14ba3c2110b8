//! Every write, and what its client had seen. The versions that the servers keep are checked against it.

use super::versions::{Dot, Siblings};
use super::{Message, Store, is_server};
use crate::vector_clocks::vector::Vector;
use engine::sim::sorted::SortedMap;
use engine::sim::{Broken, Cluster, Transition};

/// What was written, and what its client had seen.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Write {
    value: u16,
    seen: Vector,
}

/// All writes that a server has taken in.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Writes(SortedMap<Dot, Write>);

impl Writes {
    /// Notes the write of a step, if there was one.
    pub fn observe(&mut self, seen: &Transition<'_, Store>) {
        if let Some((id, Message::Write { value, seen: had_seen, .. })) = seen.delivered()
            && let Some(disk) = seen.disk(id.to)
        {
            let dot = Dot { server: id.to, k: disk.siblings.context.get(id.to) };
            self.0.insert(dot, Write { value: *value, seen: had_seen.clone() });
        }
    }

    /// How many writes there were.
    pub fn count(&self) -> usize {
        self.0.len()
    }

    /// The write by which somebody who had seen that version replaced it, as far as these versions know.
    fn replaced_by(&self, dot: Dot, siblings: &Siblings) -> Option<&Write> {
        let mut known = self.0.iter().filter(|(other, _)| other.is_in(&siblings.context));
        known.find(|(_, write)| dot.is_in(&write.seen)).map(|(_, write)| write)
    }

    /// Looks at what each server has.
    fn all(
        &self,
        cluster: &Cluster<'_, Store>,
        is_wrong: impl Fn(&Siblings, Dot, &Write) -> Option<String>,
    ) -> Result<(), Broken> {
        let servers = cluster.ids().filter(|id| is_server(*id));
        for (server, disk) in servers.filter_map(|id| Some((id, cluster.disk(id)?))) {
            let mut known = self.0.iter().filter(|(dot, _)| dot.is_in(&disk.siblings.context));
            let wrong = known.find_map(|(dot, write)| is_wrong(&disk.siblings, *dot, write));
            if let Some(how) = wrong {
                return Err(Broken { nodes: vec![server], says: format!("Node {server} {how}") });
            }
        }
        Ok(())
    }

    /// A version goes only if somebody who had seen it wrote another.
    pub fn none_lost(&self, cluster: &Cluster<'_, Store>) -> Result<(), Broken> {
        self.all(cluster, |siblings, dot, Write { value, .. }| {
            let is_lost = !siblings.has(dot) && self.replaced_by(dot, siblings).is_none();
            is_lost
                .then(|| format!("has lost {value}: nobody who had seen it wrote another value."))
        })
    }
    /// A version goes as soon as somebody who had seen it wrote another.
    pub fn none_false(&self, cluster: &Cluster<'_, Store>) -> Result<(), Broken> {
        self.all(cluster, |siblings, dot, Write { value, .. }| {
            let by = self.replaced_by(dot, siblings).filter(|_| siblings.has(dot))?;
            Some(format!(
                "still has {value}, though a client had seen and replaced it with {}.",
                by.value
            ))
        })
    }
}
