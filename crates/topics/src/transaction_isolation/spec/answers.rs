//! What clients were told in this round, as seen on the network.
//!
//! Values repeat, so answers alone do not say which version a read saw. The judge takes that from the
//! database's schedule, which is believed only as far as it explains every answer.

use crate::transaction_isolation::schedule::Schedule;
use crate::transaction_isolation::{DATABASE, Effect, Message, Transaction, TwoRows};
use engine::sim::Transition;

/// The database's answers, by client, and for each in the order in which they were sent.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Answers(Vec<(Transaction, Effect)>);

impl Answers {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Transition<'_, TwoRows>) {
        if seen.crashed() == Some(DATABASE) {
            self.0.clear();
        }
        for (id, message) in seen.sent() {
            match message {
                Message::Start { .. } => self.0.clear(),
                Message::Result(_, effect) => {
                    let place = self.0.partition_point(|(to, _)| *to <= id.to);
                    self.0.insert(place, (id.to, *effect));
                }
                Message::Execute(..) => {}
            }
        }
    }

    /// Whether the schedule has exactly these answers, and each read returned the newest of the
    /// versions that the schedule claims for it.
    pub fn is_explained_by(&self, schedule: &Schedule) -> bool {
        let answered = schedule.0.iter().filter(|step| step.effect != Effect::Waits);
        let is_same = |answers: &[(Transaction, Effect)]| {
            let own = answered.clone().filter(|step| step.by == answers[0].0);
            own.map(|step| (step.by, step.effect)).eq(answers.iter().copied())
        };
        answered.clone().count() == self.0.len()
            && self.0.chunk_by(|one, other| one.0 == other.0).all(is_same)
            && schedule.explains_its_reads()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transaction_isolation::Row;
    use crate::transaction_isolation::schedule::Step;
    use engine::sim::NodeId;

    #[test]
    fn a_schedule_that_hides_a_dirty_read_explains_nothing() {
        let (write, read) = (Effect::Wrote(Row::X, 500), Effect::Read(Row::X, 500));
        let answers = Answers(vec![(NodeId(1), write), (NodeId(2), read)]);
        let written = Schedule(vec![Step { by: NodeId(1), effect: write, visible: Vec::new() }]);
        let explains = |effect, visible| {
            let mut schedule = written.clone();
            schedule.0.push(Step { by: NodeId(2), effect, visible });
            answers.is_explained_by(&schedule)
        };
        assert!(explains(read, written.versions(Row::X, &|_| true)));
        assert!(!explains(read, Vec::new()));
        assert!(!explains(Effect::Read(Row::X, 50), Vec::new()));
        assert!(!answers.is_explained_by(&written));
    }
}
