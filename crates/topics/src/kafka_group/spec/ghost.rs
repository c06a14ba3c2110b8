//! How often each record was handled, and what a restart has cost the other consumers.

use super::{Nodes, consumers, coordinator, is_settled, members};
use crate::kafka_group::message::Message;
use crate::kafka_group::state::{Consumer, Offset, Partitions, Standing, Task};
use crate::kafka_group::{CONSUMERS_MAX, COORDINATOR, Group, PARTITIONS_MAX, Timer};
use engine::sim::{Choice, NodeId, Timers, Transition};

/// So many requests without an answer are too many for a slow network to explain.
pub const ASKED_IN_VAIN: u8 = 6;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Record {
    pub partition: usize,
    pub offset: Offset,
}

/// A consumer's crash, until it is back at work.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Absence {
    pub node: NodeId,
    /// The others that have given up all their partitions meanwhile.
    pub stopped: Vec<NodeId>,
    /// The size of the group, once it has settled with this consumer.
    pub members_after: Option<usize>,
}

/// What the latest step has done.
#[derive(Clone, Copy, PartialEq, Hash, Debug)]
pub enum News {
    Handled(Record),
    /// A member has run out of its poll interval.
    Overrun,
    /// This record is the next after a commit.
    Committed(Record),
}

/// A consumer as it was after its latest step. An observer can't look at the state before a step.
#[derive(Clone, Copy, PartialEq, Hash, Debug, Default)]
struct Glimpse {
    handling: Option<Record>,
    is_member: bool,
    owned: Partitions,
}

impl Glimpse {
    fn of(consumer: &Consumer) -> Self {
        let batch = if let Task::Handling(batch) = &consumer.task { batch.first() } else { None };
        Glimpse {
            handling: batch.map(|span| Record { partition: span.partition, offset: span.start }),
            is_member: consumer.standing != Standing::Outside,
            owned: Partitions::of(&consumer.positions),
        }
    }
}

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Ghost {
    pub news: Option<News>,
    /// By the node's number.
    consumers: [Glimpse; CONSUMERS_MAX as usize + 1],
    committed: [Offset; PARTITIONS_MAX],
    /// By partition and offset.
    times: [Vec<u8>; PARTITIONS_MAX],
    /// The records that were handled more than once, in the order of their second time.
    pub repeated: Vec<Record>,
    /// The records below a committed offset that nobody has handled, or has in hand.
    pub skipped: Vec<Record>,
    /// The first partition whose committed offset went back.
    pub set_back: Option<usize>,
    /// How often a consumer has overrun the poll interval since an offset last rose.
    pub overruns: u32,
    /// The same for each partition, by its owner and its own offset.
    pub overruns_at: [u32; PARTITIONS_MAX],
    /// By the node's number: how many fetches and commits a consumer has sent since it last got an answer,
    /// up to [`ASKED_IN_VAIN`].
    pub unanswered: [u8; CONSUMERS_MAX as usize + 1],
    /// The partitions whose committed offsets have risen since the last overrun.
    pub moving: [bool; PARTITIONS_MAX],
    pub absence: Option<Absence>,
    /// Below these offsets, every record is handled or counted as skipped.
    accounted: [Offset; PARTITIONS_MAX],
}

impl Ghost {
    pub fn times(&self, record: Record) -> u8 {
        self.times[record.partition].get(record.offset as usize).copied().unwrap_or(0)
    }

    pub fn observe(&mut self, seen: &Transition<'_, Group>) {
        self.news = None;
        if let Some(node) = seen.actor().filter(|node| *node != COORDINATOR) {
            self.note_consumer(node, seen);
            self.note_asking(node, seen);
        }
        self.note_commit(seen);
        self.note_skipped(seen);
        if let Some(absence) =
            self.absence.as_mut().filter(|absence| absence.members_after.is_none())
        {
            let is_back = members(seen).any(|(node, _)| node == absence.node) && is_settled(seen);
            absence.members_after = is_back.then(|| members(seen).count());
        }
    }

    fn note_consumer(&mut self, node: NodeId, seen: &Transition<'_, Group>) {
        let consumer = seen.memory(node).and_then(Option::as_ref);
        let after = consumer.map(Glimpse::of).unwrap_or_default();
        let before = std::mem::replace(&mut self.consumers[node.index()], after);
        let has_fired = |timer: Timer| matches!(seen.step().choice, Choice::Fire(id) if id.code == timer.code());

        if let Some(record) = before.handling.filter(|_| has_fired(Timer::Work)) {
            self.note_handled(record);
        } else if before.is_member && has_fired(Timer::PollInterval) {
            self.news = Some(News::Overrun);
            self.overruns += 1;
            for (partition, position) in
                consumer.iter().flat_map(|own| own.positions.iter().enumerate())
            {
                let has_uncommitted = *position > Some(self.committed[partition]);
                self.overruns_at[partition] += u32::from(has_uncommitted);
            }
            self.moving = Default::default();
        }

        if seen.crashed().is_some() {
            self.absence = Some(Absence { node, stopped: Vec::new(), members_after: None });
        } else if let Some(absence) =
            self.absence.as_mut().filter(|absence| absence.members_after.is_none())
        {
            let has_stopped =
                !before.owned.is_empty() && after.owned.is_empty() && node != absence.node;
            if has_stopped && !absence.stopped.contains(&node) {
                absence.stopped.push(node);
            }
        }
    }

    fn note_asking(&mut self, node: NodeId, seen: &Transition<'_, Group>) {
        let count = &mut self.unanswered[node.index()];
        let is_answered =
            matches!(seen.delivered(), Some((_, Message::Records(_) | Message::Committed { .. })));
        if is_answered || self.consumers[node.index()].owned.is_empty() {
            *count = 0;
        }
        if seen
            .sent()
            .any(|(_, sent)| matches!(sent, Message::Fetch { .. } | Message::OffsetCommit { .. }))
        {
            *count = ASKED_IN_VAIN.min(*count + 1);
        }
    }

    fn note_handled(&mut self, record: Record) {
        self.news = Some(News::Handled(record));
        let times = &mut self.times[record.partition];
        let offset = record.offset as usize;
        times.resize(times.len().max(offset + 1), 0);
        times[offset] = times[offset].saturating_add(1);
        if times[offset] == 2 {
            self.repeated.push(record);
        }
    }

    fn note_commit(&mut self, cluster: &Nodes<'_>) {
        let Some(coordinator) = coordinator(cluster) else { return };
        for (partition, &offset) in coordinator.committed.iter().enumerate() {
            let before = std::mem::replace(&mut self.committed[partition], offset);
            if offset < before {
                self.set_back.get_or_insert(partition);
            } else if offset > before {
                self.news = Some(News::Committed(Record { partition, offset }));
                self.overruns = 0;
                self.overruns_at[partition] = 0;
                self.moving[partition] = true;
            }
        }
    }

    fn note_skipped(&mut self, cluster: &Nodes<'_>) {
        let Some(coordinator) = coordinator(cluster) else { return };
        for (partition, committed) in coordinator.committed.iter().enumerate() {
            for offset in self.accounted[partition]..*committed {
                let record = Record { partition, offset };
                if self.times(record) == 0 {
                    if holder(cluster, record).is_some() {
                        break;
                    }
                    self.skipped.push(record);
                }
                self.accounted[partition] = offset + 1;
            }
        }
    }
}

/// The running consumer that has this record in the batch that it is about to handle.
pub fn holder(cluster: &Nodes<'_>, record: Record) -> Option<NodeId> {
    consumers(cluster).find_map(|(node, consumer)| {
        let (Task::Handling(batch) | Task::Committing(_, batch)) = &consumer.task else {
            return None;
        };
        let mut spans = batch.iter().filter(|span| span.partition == record.partition);
        spans.any(|span| (span.start..span.end).contains(&record.offset)).then_some(node)
    })
}
