//! What the coordinator and a consumer keep.

use super::PARTITIONS_MAX;
use engine::sim::{NodeId, list};
use std::fmt;

/// A position in a partition, from 0.
pub type Offset = u32;
/// Counts the group's rebalances. A consumer that has not joined yet has 0.
pub type Generation = u32;
/// Tells a consumer's memberships apart. A later one has a higher id.
pub type MemberId = i64;
/// An offset for some of the partitions.
pub type Offsets = [Option<Offset>; PARTITIONS_MAX];
/// The seat of the member that gets each partition.
pub type Assignment = [Option<u16>; PARTITIONS_MAX];

/// A set of partitions.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Partitions([bool; PARTITIONS_MAX]);

impl Partitions {
    pub fn of(offsets: &Offsets) -> Self {
        Partitions(offsets.map(|offset| offset.is_some()))
    }
    pub fn has(self, partition: usize) -> bool {
        self.0[partition]
    }
    pub fn is_empty(self) -> bool {
        self == Partitions::default()
    }
    pub fn iter(self) -> impl Iterator<Item = usize> {
        (0..PARTITIONS_MAX).filter(move |partition| self.has(*partition))
    }
}

impl fmt::Display for Partitions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&list(self.iter().map(|partition| format!("P{partition}")), "nothing"))
    }
}

/// What a consumer shows with each request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Ticket {
    /// With its node, this is its member id. In Kafka the coordinator hands those out.
    pub member: MemberId,
    pub generation: Generation,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Member {
    /// Names its session's timer, and its part of an assignment.
    pub seat: u16,
    pub node: NodeId,
    /// The ticket of its latest JoinGroup.
    pub joined_with: Ticket,
    /// The partitions that it kept when it joined.
    pub owned: Partitions,
    /// Whether it waits for the next generation.
    pub has_rejoined: bool,
    /// Whether it waits for its assignment.
    pub is_syncing: bool,
    /// The number of its latest commit.
    pub commits: u32,
}

/// The states of a group, under Kafka's names.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Phase {
    Empty,
    /// The first member of an empty group waits for others. To Kafka this is `PreparingRebalance`.
    InitialDelay,
    PreparingRebalance,
    CompletingRebalance,
    Stable,
}

#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Coordinator {
    /// Where each partition of the topic ends.
    pub ends: Vec<Offset>,
    /// The next offset to handle, for each partition.
    pub committed: Vec<Offset>,
    pub phase: Phase,
    pub generation: Generation,
    /// In the order of their first joining. The first is the group's leader.
    pub members: Vec<Member>,
    pub assignment: Assignment,
}

/// Records of one partition that follow each other.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Span {
    pub partition: usize,
    pub start: Offset,
    pub end: Offset,
}

/// What one poll returns, or what is left of it. No span is empty.
pub type Batch = Vec<Span>;

pub fn size(batch: &[Span]) -> usize {
    batch.iter().map(|span| (span.end - span.start) as usize).sum()
}

/// How far a consumer has come with joining the group.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Standing {
    /// It has no generation, and joins at its next poll as a new member.
    Outside,
    /// It joins again at its next poll.
    MustRejoin,
    Joining,
    /// The group's leader has the assignment to hand in.
    Syncing(Option<Assignment>),
    /// It takes up these partitions at its next poll. Each comes with its committed offset.
    Assigned(Offsets),
    Stable,
}

/// What the application's thread is doing.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Task {
    /// It is in `poll`, with nothing to fetch.
    Waiting,
    Fetching,
    /// It has committed these offsets, and handles the batch if the coordinator agrees.
    Committing(Offsets, Batch),
    Handling(Batch),
}

#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Consumer {
    pub ticket: Ticket,
    pub standing: Standing,
    pub task: Task,
    /// The next offset to fetch, for each partition that it owns.
    pub positions: Offsets,
    /// Whether it has handled records since it last tried to commit.
    pub has_uncommitted: bool,
    pub is_auto_commit_due: bool,
    /// How many commits it has sent.
    pub commits: u32,
    /// How many commits have failed.
    pub failed_commits: u32,
    /// The partition that its next fetch begins with, so that each gets its turn.
    pub turn: usize,
}
