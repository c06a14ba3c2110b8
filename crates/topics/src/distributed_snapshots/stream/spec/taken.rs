//! How far the counter has got in each log, as the messages show it. Its counts are checked against
//! this.

use crate::distributed_snapshots::stream::{
    BySource, COUNTER, Memory, Message, SOURCES, Stream, source,
};
use engine::sim::{NodeId, Transition};

/// The counter as it was after its last step.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Taken {
    attempt: u32,
    /// Records that it has counted or holds back.
    has: BySource,
    /// Different records up to the last that it took, or up to where the sources go on.
    due: BySource,
}

impl Taken {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Transition<'_, Stream>) {
        let counter = match seen.memory(COUNTER) {
            Some(Memory::Counter(counter)) if counter.attempt > 0 => counter,
            _ => return *self = Taken::default(),
        };
        let ([a, b], [held_a, held_b]) = (counter.counted, counter.held);
        let has = [a + held_a, b + held_b];
        match seen.delivered() {
            Some((_, Message::Restore { checkpoint, .. })) if counter.attempt != self.attempt => {
                self.due = checkpoint.offsets;
            }
            Some((id, Message::Record { offset, .. })) if has != self.has => {
                if let Some(due) = source(id.from).and_then(|from| self.due.get_mut(from)) {
                    *due = offset + 1;
                }
            }
            _ => {}
        }
        (self.attempt, self.has) = (counter.attempt, has);
    }

    /// A source whose records don't count once each: how many the counter has, and how many it should.
    pub fn wrong(&self) -> Option<(NodeId, u32, u32)> {
        let all = SOURCES.into_iter().zip(self.has.into_iter().zip(self.due));
        all.map(|(source, (has, due))| (source, has, due)).find(|(_, has, due)| has != due)
    }
}
