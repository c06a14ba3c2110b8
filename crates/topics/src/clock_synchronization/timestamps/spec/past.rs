//! The writes of a run, and whether their timestamps were in order.

use crate::clock_synchronization::timestamps::{Replicate, Timestamps, Write};
use engine::sim::sorted::SortedMap;
use engine::sim::{Choice, CommandId, NodeId, Outcome, Transition};

/// What happened in true order, which no node knows.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Past {
    /// Writes in the order in which clients asked for them, the last ones.
    pub writes: Vec<Asked>,
    /// The acknowledged write with the highest timestamp.
    pub acknowledged: Option<Write>,
    /// For each node the write with the highest timestamp that it has made or received, refused or not.
    known: SortedMap<NodeId, Write>,
    /// Requests that have no answer yet, the oldest first.
    open: Vec<Open>,
    /// A write that was acknowledged, and one that was asked for later and has a lower timestamp.
    pub overtaken: Option<(Write, Write)>,
    /// A write that its node knew, and one that it made later and that has no higher timestamp.
    pub inverted: Option<(Write, Write)>,
}

/// A write, and what had been acknowledged when a client asked for it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Asked {
    pub write: Write,
    pub after: Option<Write>,
}

impl Asked {
    /// The earlier write that wins over it.
    pub fn loses_to(&self) -> Option<Write> {
        self.after.filter(|after| after.stamp > self.write.stamp)
    }
}

/// A client's request, and the writes that must get lower timestamps than it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Open {
    id: CommandId,
    node: NodeId,
    /// The highest that any client had been told of.
    pub after: Option<Write>,
    /// The highest that its node knew.
    cause: Option<Write>,
}

/// The most writes that the table shows: the last ones.
const WRITES_MAX: usize = 12;

fn highest(one: Option<Write>, other: Option<Write>) -> Option<Write> {
    one.into_iter().chain(other).max_by_key(|write| write.stamp)
}

impl Past {
    fn learn(&mut self, node: NodeId, write: Write) {
        let known = self.known.get_or_insert_with(node, || write);
        if write.stamp > known.stamp {
            *known = write;
        }
    }

    /// Notes a request. The timestamp that its node reports goes only into the table.
    fn ask(&mut self, id: CommandId, node: NodeId, reported: Option<Write>) {
        let after = self.acknowledged;
        self.open.push(Open { id, node, after, cause: self.known.get(&node).copied() });
        if self.writes.len() >= WRITES_MAX {
            self.writes.remove(0);
        }
        self.writes.extend(reported.map(|write| Asked { write, after }));
    }

    /// Judges the requests that this step answered, by the timestamps that it sent to the others.
    fn read_answers(&mut self, seen: &Transition<'_, Timestamps>) {
        let Some((first, _)) = seen.sent().next() else { return };
        for (_, Replicate(write)) in seen.sent().filter(|(id, _)| id.to == first.to) {
            let is_answered = |open: &Open| {
                let operation = seen.operations().iter().rfind(|one| one.id == open.id);
                let done = operation.and_then(|one| one.done.as_ref());
                done.is_some_and(|(_, outcome)| *outcome == Outcome::Done(write.value.into()))
            };
            let Some(at) = self.open.iter().position(is_answered) else { continue };
            let Open { node, after, cause, .. } = self.open.remove(at);
            let above = |earlier: Option<Write>| {
                earlier.filter(|one| one.stamp >= write.stamp).map(|one| (one, *write))
            };
            self.overtaken = above(after.filter(|one| one.stamp != write.stamp)).or(self.overtaken);
            self.inverted = above(cause).or(self.inverted);
            self.acknowledged = highest(self.acknowledged, Some(*write));
            self.learn(node, *write);
        }
    }
}

pub fn observe(past: &mut Past, seen: &Transition<'_, Timestamps>) {
    match *seen.step().choice {
        Choice::Command { id, node, .. } => {
            past.ask(id, node, seen.memory(node).and_then(|memory| memory.begun));
        }
        Choice::Crash(node) => past.open.retain(|open| open.node != node),
        _ => {}
    }
    if let Some((id, Replicate(write))) = seen.delivered() {
        past.learn(id.to, *write);
    }
    past.read_answers(seen);
}
