//! Follows a run from each fault until the algorithm has said what came of it.

use super::{Fault, Outcome, Sequel};
use crate::sim::timeline::Entry;
use crate::sim::world::Slot;
use crate::sim::{
    Choice, Clock, CommandCall, Event, FactInfo, Flight, Intervention, NodeId, Record, Status,
    World, capital,
};
use std::rc::Rc;

/// A fault that has no answer after this many steps gets none.
const PATIENCE_STEPS: u64 = 10_000;
/// Marks an answer that repeats the last one.
const AS_BEFORE: &str = "As before: ";

/// What came of a fault or a repair.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Consequence {
    /// The step at which it showed.
    pub step: u64,
    /// When it is told, in virtual microseconds. That is always after the fault's own instant.
    pub time_us: u64,
    /// What it is the consequence of.
    pub fault: Fault,
    /// The step of that fault.
    pub fault_step: u64,
    /// The algorithm's sentence.
    pub says: String,
    /// How its author has marked it.
    pub outcome: Option<Outcome>,
}

/// A request of the journal that could not be made, because its node was not running. It is no step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Refusal {
    /// The number of the run's steps before it.
    pub steps: u64,
    /// When it was due, in virtual microseconds.
    pub time_us: u64,
    /// The node that was to be asked.
    pub node: NodeId,
    /// Whether that node was down or paused.
    pub status: Status,
    /// The request.
    pub call: CommandCall,
}

/// The latest fault, while it waits for its answer.
#[derive(Clone)]
pub(super) struct Unanswered {
    pub fault: Fault,
    step: u64,
    /// After this time it gets no answer.
    until_us: u64,
    /// Right after the fault.
    pub world: Rc<World>,
    /// The node before its crash.
    pub crashed: Option<Rc<Slot>>,
    pub losses: Vec<Flight>,
    pub facts: Rc<[FactInfo]>,
}

/// Part of a timeline's state, so it is rewound with it.
#[derive(Clone, Default)]
pub(in crate::sim) struct Follower {
    unanswered: Option<Unanswered>,
    pub consequences: Rc<Vec<Consequence>>,
    pub refusals: Rc<Vec<Refusal>>,
}

impl Follower {
    pub fn is_waiting(&self) -> bool {
        self.unanswered.is_some()
    }

    /// Takes in the step that was just recorded.
    pub fn take_in(&mut self, clock: &Clock, record: &Record) {
        let Some(event) = record.trace.last() else { return };
        let Some(choice) = event.choice() else { return };
        if event.by_hand
            && let Some(fault) = Fault::of(choice)
            && clock.world().algorithm().has_free_play()
            // The answers speak of the reader's requests. What customers got is in the account.
            && !clock.world().has_customers()
        {
            self.follow(fault, clock, event);
        }

        let Some(unanswered) = &mut self.unanswered else { return };
        let fault_us = unanswered.world.now_us();
        if event.time_us > unanswered.until_us || event.step > unanswered.step + PATIENCE_STEPS {
            self.unanswered = None;
            return;
        }
        if let Choice::Drop(_) = choice {
            unanswered.losses.extend(event.message.clone());
        }

        let first = record.fired.partition_point(|fired| fired.step < unanswered.step);
        let end = record.fired.partition_point(|fired| fired.step <= event.step);
        let sequel = Sequel { unanswered, clock, event, fired: &record.fired[first..end] };
        let Some(answer) = clock.world().algorithm().consequence(sequel) else { return };

        // The same words again would look as if the reader's move had gone unnoticed.
        let mut says = capital(&clock.world().names().within(&answer.says));
        if self
            .consequences
            .last()
            .is_some_and(|last| last.says.trim_start_matches(AS_BEFORE) == says)
        {
            says.insert_str(0, AS_BEFORE);
        }

        Rc::make_mut(&mut self.consequences).push(Consequence {
            step: event.step,
            time_us: event.time_us.max(fault_us + 1),
            fault: unanswered.fault,
            fault_step: unanswered.step,
            says,
            outcome: answer.outcome,
        });
        self.unanswered = None;
    }

    fn follow(&mut self, fault: Fault, clock: &Clock, event: &Event) {
        // The faults of one instant get one answer.
        Rc::make_mut(&mut self.consequences).pop_if(|last| last.time_us > event.time_us);

        let crashed = if let Fault::Crash(node) = fault { clock.slot_before(node) } else { None };
        let patience_ms = clock.world().algorithm().patience_ms(clock.world().params());
        self.unanswered = Some(Unanswered {
            fault,
            step: event.step,
            until_us: event.time_us + u64::from(patience_ms) * 1000,
            world: Rc::new(clock.world().clone()),
            crashed: crashed.cloned(),
            losses: Vec::new(),
            facts: clock.world().algorithm().facts().into(),
        });
    }

    /// Takes in an entry of the journal that was just skipped.
    pub fn note_skipped(&mut self, entry: &Entry, world: &World) {
        let Intervention::Do(Choice::Command { node, call, .. }) = &entry.what else { return };
        let status = world.status(*node);
        if status != Status::Up {
            Rc::make_mut(&mut self.refusals).push(Refusal {
                steps: world.steps(),
                time_us: world.now_us(),
                node: *node,
                status,
                call: call.clone(),
            });
        }
    }
}
