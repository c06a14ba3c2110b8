//! What an observer sees who knows what every cache holds: which questions were for nothing, and
//! why.

use crate::bloom_filters::summary_cache::{Message, ORIGIN, SummaryCache, Volatile};
use engine::sim::{NodeId, Transition};

/// How a question ended.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Ended {
    /// The other cache had the object.
    RemoteHit,
    /// It did not, and by now its summary says so: the digest was stale.
    StaleHit,
    /// It did not, but its summary says that it does: other objects set those bits.
    FalseHit,
    /// The origin was asked although a cache had the object: no digest said so yet.
    MissedChance,
    /// The origin was asked, and no cache had the object.
    Fetched,
}

/// In the order of the counts.
pub const ENDS: [Ended; 5] =
    [Ended::RemoteHit, Ended::StaleHit, Ended::FalseHit, Ended::MissedChance, Ended::Fetched];

/// Counts, and what the last step showed.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Seen {
    /// How many questions ended in each way.
    pub counts: [u32; 5],
    /// How a question has just ended: whose, about whom, for which object.
    pub last: Option<(Ended, NodeId, NodeId, u64)>,
}

impl Seen {
    /// Takes a step in.
    pub fn observe(&mut self, step: &Transition<'_, SummaryCache>) {
        self.last = ended(step);
        let Some((ended, ..)) = self.last else { return };
        for (count, _) in self.counts.iter_mut().zip(ENDS).filter(|(_, way)| *way == ended) {
            *count += 1;
        }
    }

    /// How many questions ended in one of these ways.
    pub fn count(&self, ways: &[Ended]) -> u32 {
        let counts = self.counts.iter().zip(ENDS).filter(|(_, way)| ways.contains(way));
        counts.map(|(count, _)| count).sum()
    }
}

fn ended(step: &Transition<'_, SummaryCache>) -> Option<(Ended, NodeId, NodeId, u64)> {
    match step.delivered() {
        Some((id, Message::Hit(_, object))) => {
            return Some((Ended::RemoteHit, id.to, id.from, *object));
        }
        Some((id, Message::Miss(_, object))) => {
            let is_false = matches!(
                step.memory(id.from),
                Some(Volatile::Cache(cache)) if cache.summary.covers(*object)
            );
            let ended = if is_false { Ended::FalseHit } else { Ended::StaleHit };
            return Some((ended, id.to, id.from, *object));
        }
        _ => {}
    }
    let (node, object) = step.sent().find_map(|(id, message)| match message {
        Message::Fetch(_, object) => Some((id.from, *object)),
        _ => None,
    })?;
    let holder = step.up().find(
        |(_, (), node)| matches!(node, Volatile::Cache(cache) if cache.objects.contains(&object)),
    );
    Some(match holder {
        Some((other, ..)) => (Ended::MissedChance, node, other, object),
        None => (Ended::Fetched, node, ORIGIN, object),
    })
}
