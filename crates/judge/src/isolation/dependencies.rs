//! Adya's direct serialization graph, as far as a history reveals it, with process and real-time
//! edges added.
//!
//! A list's versions are ordered by its longest read, and appends that nobody read come after
//! those. Of a register's versions, only two things are known: the initial one is first, and a
//! transaction's write follows the version that it read.

use super::versions::{Read, Versions};
use super::{Findings, name};
use crate::budget::{Budget, Limit};
use crate::graph::{Event, Graph, events};
use crate::{Anomaly, Dependency, Edge, Violation};

/// The most data edges: about 300 MB.
const EDGES_MAX: usize = 1 << 24;

/// The evidence for a data edge, as positions in [`Versions::reads`] and [`Versions::writes`].
#[derive(Clone, Copy)]
enum Evidence {
    Follows { earlier: usize, later: usize },
    Saw { read: usize, write: usize },
    Missed { read: usize, write: usize },
}

pub struct Dependencies<'a> {
    pub versions: &'a Versions<'a>,
    /// The data edges come first, then the process edges, then the real-time edges.
    pub graph: Graph,
    evidence: Vec<Evidence>,
    first_real_time_edge: usize,
    /// Whether the order of all versions is known.
    pub is_complete: bool,
}

impl<'a> Dependencies<'a> {
    pub fn infer(
        versions: &'a Versions<'a>,
        findings: &mut Findings,
        budget: &mut Budget<'_>,
    ) -> Result<Self, Limit> {
        let history = versions.history;
        let successors = successors(versions);
        let mut dependencies = Dependencies {
            versions,
            graph: Graph::new(history.operations.len()),
            evidence: Vec::new(),
            first_real_time_edge: 0,
            is_complete: successors.iter().all(|later| later.len() <= 1),
        };
        dependencies.find_lost_update(findings);
        // Edges added later are tried first, so a cycle has no rw edge where another would do.
        for (read, details) in versions.reads.iter().enumerate() {
            let missed = &successors[state(versions, details)];
            budget.reach(details.transaction);
            budget.spend(1 + missed.len())?;
            if dependencies.evidence.len() > EDGES_MAX {
                return Err(Limit::Memory);
            }
            missed.iter().for_each(|&write| dependencies.add(Evidence::Missed { read, write }));
        }
        for (read, details) in versions.reads.iter().enumerate() {
            if let Some(write) = details.version {
                dependencies.add(Evidence::Saw { read, write });
            }
        }
        // Between a register's versions, every known ww edge runs beside a wr edge.
        if versions.has_lists() {
            for (earlier, later) in successors.iter().enumerate().take(versions.writes.len()) {
                later
                    .iter()
                    .for_each(|&later| dependencies.add(Evidence::Follows { earlier, later }));
            }
        }

        let all: Vec<usize> = (0..history.operations.len()).collect();
        let mut events = events(history, &all);
        events.retain(|event| versions.is_committed[event.node]);
        let process = |event: Event| Some((history.operations[event.node].process, 0));
        dependencies.graph.add_time_order(&events, &process);
        dependencies.first_real_time_edge = dependencies.graph.edge_count();
        dependencies.graph.add_time_order(&events, &|_| Some((0, 0)));
        Ok(dependencies)
    }

    /// The number of data edges, plus the timing edges up to this kind.
    pub fn edge_count(&self, timing: Option<Dependency>) -> usize {
        match timing {
            None => self.evidence.len(),
            Some(Dependency::Process) => self.first_real_time_edge,
            Some(_) => self.graph.edge_count(),
        }
    }

    pub fn is_transaction(&self, node: usize) -> bool {
        node < self.versions.is_committed.len()
    }

    /// The committed transactions in an order that respects the edges, unless there is a cycle.
    pub fn serial_order(&self, timing: Option<Dependency>) -> Option<Vec<usize>> {
        let mut order = self.graph.topological_order(self.edge_count(timing))?;
        order.retain(|node| self.versions.is_committed.get(*node) == Some(&true));
        Some(order)
    }

    pub fn kind(&self, edge: usize) -> Dependency {
        match self.evidence.get(edge) {
            Some(Evidence::Follows { .. }) => Dependency::WriteWrite,
            Some(Evidence::Saw { .. }) => Dependency::WriteRead,
            Some(Evidence::Missed { .. }) => Dependency::ReadWrite,
            None if edge < self.first_real_time_edge => Dependency::Process,
            None => Dependency::RealTime,
        }
    }

    /// Explains the step between two transactions that ends with this edge.
    pub fn explain(&self, from: usize, to: usize, edge: usize) -> Edge {
        let (dependency, first, second) = (self.kind(edge), name(from), name(to));
        let says = match self.evidence.get(edge) {
            Some(evidence) => self.describe(*evidence),
            None if dependency == Dependency::Process => {
                format!("{first} came before {second} in the same process.")
            }
            None => format!("{first} returned before {second} began."),
        };
        Edge { from, to, dependency, says }
    }

    fn ends(&self, evidence: Evidence) -> (usize, usize) {
        let Versions { reads, writes, .. } = self.versions;
        match evidence {
            Evidence::Follows { earlier, later } => {
                (writes[earlier].transaction, writes[later].transaction)
            }
            Evidence::Saw { read, write } => (writes[write].transaction, reads[read].transaction),
            Evidence::Missed { read, write } => {
                (reads[read].transaction, writes[write].transaction)
            }
        }
    }

    fn describe(&self, evidence: Evidence) -> String {
        let versions = self.versions;
        let describe_read = |read: usize| versions.describe_read(&versions.reads[read]);
        let (subject, verb, write) = match evidence {
            Evidence::Follows { earlier, later } => {
                (versions.describe_write(later), "came after", earlier)
            }
            Evidence::Saw { read, write } => (describe_read(read), "and saw", write),
            Evidence::Missed { read, write } => (describe_read(read), "and missed", write),
        };
        let (from, to) = self.ends(evidence);
        format!(
            "{subject} {verb} {}, so {} comes before {}.",
            versions.describe_write(write),
            name(from),
            name(to)
        )
    }

    fn add(&mut self, evidence: Evidence) {
        let (from, to) = self.ends(evidence);
        if from != to {
            self.graph.add_edge(from, to);
            self.evidence.push(evidence);
        }
    }

    /// Two updates of one version are an anomaly whichever came first, so their order is not needed.
    fn find_lost_update(&self, findings: &mut Findings) {
        let versions = self.versions;
        let mut updates = vec![None; versions.writes.len() + versions.keys.len()];
        for (read, details) in versions.reads.iter().enumerate() {
            let Some(write) = details.update else { continue };
            let Some((first_read, first_write)) =
                updates[state(versions, details)].replace((read, write))
            else {
                continue;
            };
            let edge = |read, write| {
                let evidence = Evidence::Missed { read, write };
                let (from, to) = self.ends(evidence);
                Edge { from, to, dependency: Dependency::ReadWrite, says: self.describe(evidence) }
            };
            let first = versions.reads[first_read].transaction;
            return findings.add(Violation {
                operations: vec![first, details.transaction],
                says: format!(
                    "{} and {}, and both then updated it. Neither saw the other's update.",
                    name(first),
                    versions.describe_read(details)
                ),
                cycle: vec![edge(first_read, write), edge(read, first_write)],
                steps: Vec::new(),
                anomaly: Some(Anomaly::LostUpdate),
            });
        }
    }
}

/// Numbers the state that a read saw: the versions first, then each key's initial state.
pub fn state(versions: &Versions<'_>, read: &Read<'_>) -> usize {
    read.version.unwrap_or(versions.writes.len() + read.key)
}

/// For each state, the committed writes whose latest known predecessor it is.
fn successors(versions: &Versions<'_>) -> Vec<Vec<usize>> {
    let Versions { writes, keys, reads, .. } = versions;
    let mut predecessors: Vec<usize> = writes
        .iter()
        .map(|write| keys[write.key].order.last().copied().unwrap_or(writes.len() + write.key))
        .collect();
    let mut is_relevant: Vec<bool> = writes.iter().map(|write| write.is_final).collect();
    for (index, key) in keys.iter().enumerate() {
        let mut previous = writes.len() + index;
        for &version in &key.order {
            predecessors[version] = std::mem::replace(&mut previous, version);
            is_relevant[version] = true;
        }
    }
    for read in reads.iter().filter(|_| !versions.has_lists()) {
        if let Some(update) = read.update {
            predecessors[update] = state(versions, read);
        }
    }
    let mut successors = vec![Vec::new(); writes.len() + keys.len()];
    for (version, write) in writes.iter().enumerate() {
        if is_relevant[version]
            && versions.is_committed[write.transaction]
            && !keys[write.key].is_forked
        {
            successors[predecessors[version]].push(version);
        }
    }
    successors
}
