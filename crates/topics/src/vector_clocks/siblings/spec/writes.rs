//! Every write, and the versions that its client had before it. The versions that the servers keep are
//! checked against this. No vector is consulted, so a dot that is used twice hides nothing.

use crate::vector_clocks::siblings::versions::{Dot, Version};
use crate::vector_clocks::siblings::{Message, SERVERS, Store, is_server};
use engine::sim::sorted::SortedMap;
use engine::sim::{Broken, Choice, Cluster, NodeId, Transition};

/// What was written, and what has reached each server.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Writes {
    /// The versions that a client had when it sent a write, by the number of the request.
    asked: SortedMap<(NodeId, u32), Vec<Version>>,
    /// The same by the version that a server made of the write.
    replaces: SortedMap<Version, Vec<Version>>,
    /// The versions that have reached a server, or led to one that has, each with the value that replaced it.
    known: SortedMap<(NodeId, Version), Option<u16>>,
}

impl Writes {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Transition<'_, Store>) {
        let Some((node, disk)) = seen.actor().and_then(|node| Some((node, seen.disk(node)?)))
        else {
            return;
        };
        for (_, message) in seen.sent() {
            if let Message::Write { request, .. } = message {
                self.asked.insert((node, *request), disk.siblings.versions.clone());
            }
        }
        match seen.delivered() {
            Some((id, Message::Write { request, value, .. })) => {
                let dot = Dot { server: node, k: disk.siblings.context.get(node) };
                let version = Version { dot, value: *value };
                let replaced = self.asked.get(&(id.from, *request)).cloned().unwrap_or_default();
                self.replaces.insert(version, replaced);
                self.learn(node, &[version]);
            }
            Some((_, Message::Sync(siblings))) => self.learn(node, &siblings.versions),
            _ if matches!(seen.step().choice, Choice::Wipe(_)) && is_server(node) => {
                self.forget(node, seen);
            }
            _ => {}
        }
    }

    fn learn(&mut self, server: NodeId, versions: &[Version]) {
        let mut news: Vec<_> = versions.iter().map(|version| (*version, None)).collect();
        while let Some((version, by)) = news.pop() {
            if let Some(known) = self.known.get_mut(&(server, version)) {
                *known = (*known).max(by);
            } else {
                self.known.insert((server, version), by);
                let replaced = self.replaces.get(&version).into_iter().flatten();
                news.extend(replaced.map(|old| (*old, Some(version.value))));
            }
        }
    }

    /// A wiped server still answers for the versions that no other server has or is about to get.
    fn forget(&mut self, wiped: NodeId, cluster: &Cluster<'_, Store>) {
        let before = self.known.clone();
        let is_elsewhere = |version: &Version| {
            let mut others = (0..SERVERS).map(NodeId).filter(|server| *server != wiped);
            others.any(|server| before.contains_key(&(server, *version)))
                || cluster.messages().any(|(_, message)| {
                    matches!(message, Message::Sync(sent) if sent.versions.contains(version))
                })
        };
        self.known.retain(|(server, version), by| {
            *server != wiped || (by.is_none() && !is_elsewhere(version))
        });
    }

    /// The versions that have reached a server: those that a write has replaced, or the others.
    pub fn known_at(&self, server: NodeId, is_replaced: bool) -> impl Iterator<Item = Version> {
        let known = self
            .known
            .iter()
            .filter(move |((at, _), by)| *at == server && by.is_some() == is_replaced);
        known.map(|((_, version), _)| *version)
    }

    /// How many writes there were.
    pub fn count(&self) -> usize {
        self.replaces.len()
    }

    /// The first version that a server has although it is replaced, or lacks although it isn't.
    fn find(
        &self,
        cluster: &Cluster<'_, Store>,
        is_replaced: bool,
    ) -> Option<(NodeId, u16, Option<u16>)> {
        let mut known = self.known.iter().filter(|(_, by)| by.is_some() == is_replaced);
        known.find_map(|((server, version), by)| {
            let has = cluster.disk(*server)?.siblings.versions.contains(version);
            (has == is_replaced).then_some((*server, version.value, *by))
        })
    }

    /// A version goes only if somebody who had seen it wrote another.
    pub fn none_lost(&self, cluster: &Cluster<'_, Store>) -> Result<(), Broken> {
        let Some((server, value, _)) = self.find(cluster, false) else { return Ok(()) };
        let says = format!("Node {server} has lost {value}, although no later write had seen it.");
        Err(Broken { nodes: vec![server], says })
    }
    /// A version goes as soon as somebody who had seen it wrote another.
    pub fn none_false(&self, cluster: &Cluster<'_, Store>) -> Result<(), Broken> {
        let Some((server, value, Some(by))) = self.find(cluster, true) else { return Ok(()) };
        let says = format!(
            "Node {server} still has {value}, though a client had seen and replaced it with {by}."
        );
        Err(Broken { nodes: vec![server], says })
    }
}
