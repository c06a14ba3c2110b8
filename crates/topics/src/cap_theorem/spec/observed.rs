//! What an observer keeps of a run: the requests, whether a single copy could have answered them, and what
//! was lost.

use super::losses::Losses;
use super::requests::Requests;
use super::tally::Tally;
use crate::cap_theorem::ReplicatedRegister;
use crate::cap_theorem::state::Timer;
use crate::for_judge;
use engine::sim::{Access, Broken, Choice, History, NodeId, Timers as _, Transition, list};
use judge::{Budget, Model, Verdict, consistency};

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Observed {
    pub requests: Requests,
    pub losses: Losses,
    pub tally: Tally,
    /// Whether the history is no longer linearizable. That is for good.
    pub is_refused: bool,
}

impl Observed {
    /// Takes in a step.
    pub fn observe(&mut self, step: &Transition<'_, ReplicatedRegister>) {
        self.losses.observe(step);
        if step.world().has_customers() {
            return;
        }
        let ended = self.requests.observe(step);
        if let Some(node) = step.actor() {
            ended.iter().for_each(|end| self.tally.count(node, *end));
        }
        if !ended.is_empty() {
            self.is_refused = self.is_refused
                || consistency::allows(&for_judge(&self.requests.history()), Model::Linearizable)
                    == Some(false);
        }
        // A search has no time, and few timers: there it takes no samples.
        if matches!(step.step().choice, Choice::Fire(id) if id.code == Timer::Visit.code()) {
            self.tally.sample(step.time_us(), self.losses.count);
        }
    }

    /// The invariant `linearizable`.
    pub fn check(&self) -> Result<(), Broken> {
        if !self.is_refused {
            return Ok(());
        }
        let history = self.requests.history();
        let verdict =
            consistency::check(&for_judge(&history), Model::Linearizable, &mut Budget::default());
        let Verdict::Violated(violation) = verdict else {
            return Err(Broken {
                nodes: Vec::new(),
                says: "A single machine could not have given these answers.".to_owned(),
            });
        };
        let nodes = violation.operations.iter().filter_map(|call| self.requests.replica(*call));
        let mut nodes: Vec<NodeId> = nodes.collect();
        nodes.sort_unstable();
        nodes.dedup();
        let says = never_written(&history, &violation.operations).unwrap_or_else(|| {
            let calls = violation.operations.iter().filter_map(|call| self.told(&history, *call));
            format!("A single machine could not have given these answers: {}.", list(calls, ""))
        });
        Err(Broken { nodes, says })
    }

    /// A call in words: "node 0 writes x = 7".
    fn told(&self, history: &History, call: usize) -> Option<String> {
        let (verb, value) = match history.calls.get(call)?.access {
            Access::Write(value) => ("writes", value),
            Access::Read(value) => ("reads", value?),
        };
        Some(format!("node {} {verb} x = {value}", self.requests.replica(call)?))
    }
}

/// Why a read is refused by itself: what it returns was written by a client that heard of a failure, so
/// the write is not in the history.
fn never_written(history: &History, refused: &[usize]) -> Option<String> {
    let [call] = refused else { return None };
    let value = history.calls.get(*call)?.read().filter(|value| *value != 0)?;
    Some(format!(
        "A client reads {value}, but the client that wrote {value} was told that the write had failed."
    ))
}
