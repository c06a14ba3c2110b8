//! The history of a run, and what the models of consistency say of it.

use super::watch::Watch;
use crate::consistency_models::store::{CLIENTS, Command, KEYS, REPLICAS, Store};
use crate::for_judge;
use engine::sim::{Access, Broken, Cluster, Commands, History, NodeId, Operation, Transition};
use judge::{Budget, Model, Verdict, consistency};

/// A run's history is judged as long as it has no more reads and writes than this.
pub const JUDGED_MAX: usize = 40;

/// The history, and one bit for each model that it violates. A violation is permanent, so only the
/// other models are checked again. `Eventual` is not checked: reads may still converge.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Observed {
    watch: Watch,
    refused: u16,
}

impl Observed {
    /// Whether the history so far is one that `model` refuses.
    pub fn refuses(&self, model: Model) -> bool {
        self.refused & bit(model) != 0
    }

    /// Whether the history is still short enough to be judged.
    pub(super) fn is_judged(&self) -> bool {
        self.watch.count() <= JUDGED_MAX
    }

    /// Notes what clients asked and were told, and judges the history after each return.
    pub fn observe(&mut self, seen: &Transition<'_, Store>) {
        let has_returned = self.watch.note(seen.operations(), reading);
        if !has_returned || !self.is_judged() {
            return;
        }
        let history = for_judge(&self.history(seen));
        let mut satisfied: Vec<Model> = Vec::new();
        for &model in Model::CONSISTENCY.iter().filter(|model| **model != Model::Eventual) {
            if self.refuses(model) || satisfied.iter().any(|stronger| stronger.implies(model)) {
                continue;
            }
            match consistency::allows(&history, model) {
                Some(true) => satisfied.push(model),
                Some(false) => self.refused |= bit(model),
                None => {}
            }
        }
    }

    /// The history so far.
    pub fn history(&self, cluster: &Cluster<'_, Store>) -> History {
        let clients = usize::from(cluster.nodes().saturating_sub(REPLICAS));
        self.watch.history(
            CLIENTS.iter().take(clients).map(|name| format!("client {name}")).collect(),
            KEYS.map(str::to_owned).to_vec(),
        )
    }

    /// The invariant of that model.
    pub fn check(&self, model: Model, cluster: &Cluster<'_, Store>) -> Result<(), Broken> {
        if !self.refuses(model) {
            return Ok(());
        }
        let history = self.history(cluster);
        let verdict = consistency::check(&for_judge(&history), model, &mut Budget::default());
        let Verdict::Violated(violation) = verdict else {
            let says = "No order of the operations explains these answers.".to_owned();
            return Err(Broken { nodes: Vec::new(), says });
        };
        let calls = violation.operations.iter().filter_map(|call| history.calls.get(*call));
        let mut nodes: Vec<NodeId> = calls.map(|call| NodeId(call.process + REPLICAS)).collect();
        nodes.sort_unstable();
        nodes.dedup();
        Err(Broken { nodes, says: violation.says })
    }
}

fn bit(model: Model) -> u16 {
    Model::CONSISTENCY.iter().position(|other| *other == model).map_or(0, |at| 1 << at)
}

/// What an operation is to the history.
pub fn reading(operation: &Operation) -> Option<(u16, u16, Access)> {
    let process = operation.node.0.checked_sub(REPLICAS)?;
    match Command::parse(&operation.call).ok()? {
        Command::Write { key, value } => Some((process, key.into(), Access::Write(value))),
        Command::Read { key } => Some((process, key.into(), Access::Read(None))),
        Command::Move(_) => None,
    }
}
