//! What a check returns. Operations are named by their index in the history.

use crate::{Anomaly, Model};
use serde::{Deserialize, Serialize};

/// The verdicts of all models that apply to a history.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Report {
    /// In the order of [`DataType::models`](crate::DataType::models).
    pub verdicts: Vec<(Model, Verdict)>,
    /// For transactions, one example of each anomaly that was found, the most severe first.
    pub anomalies: Vec<Violation>,
}

impl Report {
    /// The verdict of a model, if the model applies to the history.
    pub fn verdict(&self, model: Model) -> Option<&Verdict> {
        self.verdicts.iter().find(|(other, _)| *other == model).map(|(_, verdict)| verdict)
    }

    /// Drops each anomaly that no violated model names, once verdicts have been withheld.
    pub fn keep_named_anomalies(&mut self) {
        self.anomalies.retain(|found| {
            self.verdicts.iter().any(|(_, verdict)| {
                matches!(verdict, Verdict::Violated(named) if named.anomaly == found.anomaly)
            })
        });
    }

    /// The verdict for a model that follows from a stronger model being satisfied.
    pub(crate) fn implied(&self, model: Model) -> Option<Verdict> {
        let (stronger, _) = self.verdicts.iter().find(|(other, verdict)| {
            other.implies(model) && matches!(verdict, Verdict::Satisfied(_))
        })?;
        let says = format!("This follows from the stronger model “{}”.", stronger.label());
        Some(Verdict::Satisfied(Witness { says, views: Vec::new() }))
    }

    /// Decides each undecided model that implies a violated one.
    pub(crate) fn propagate_violations(&mut self) {
        for index in 0..self.verdicts.len() {
            let (model, Verdict::Undecided(_)) = self.verdicts[index] else { continue };
            let weaker = self.verdicts.iter().find(|(other, verdict)| {
                model.implies(*other) && matches!(verdict, Verdict::Violated(_))
            });
            if let Some((_, verdict)) = weaker {
                self.verdicts[index].1 = verdict.clone();
            }
        }
    }
}

/// What one model says about a history.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Verdict {
    /// The model allows the history.
    Satisfied(Witness),
    /// The model forbids the history.
    Violated(Violation),
    /// The model of eventual consistency only: the reads have not converged, but they still may.
    NotYet(Violation),
    /// The check has no answer. The sentence says why.
    Undecided(String),
}

/// Why a model allows a history.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Witness {
    /// What was shown, in a sentence.
    pub says: String,
    /// Empty if the model asks for no order, or if a stronger model's witness covers this one.
    pub views: Vec<View>,
}

/// An order in which a single copy of the data would have returned the same results.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct View {
    /// Whose view it is, if each process has its own.
    pub process: Option<usize>,
    /// Its key, if each key has its own.
    pub key: Option<usize>,
    /// Failed operations are left out, and those with an unknown outcome may be.
    pub order: Vec<usize>,
}

/// Why a model forbids a history.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Violation {
    /// The operations that contradict each other, in ascending order.
    pub operations: Vec<usize>,
    /// The contradiction, in a sentence or two.
    pub says: String,
    /// Each edge ends where the next begins. Empty if no single cycle explains the violation.
    pub cycle: Vec<Edge>,
    /// Where there is no cycle: the explanation, one operation at a time.
    pub steps: Vec<Step>,
    /// For transactions, the anomaly's name.
    pub anomaly: Option<Anomaly>,
}

/// One sentence of an explanation.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Step {
    /// The operation that the sentence is about.
    pub operation: usize,
    /// A whole sentence.
    pub says: String,
}

/// One operation must come before another.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Edge {
    /// The earlier operation.
    pub from: usize,
    /// The later operation.
    pub to: usize,
    /// The kind of reason.
    pub dependency: Dependency,
    /// The reason, as a whole sentence.
    pub says: String,
}

/// Why one operation must come before another. The first three are Adya's (1999).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Dependency {
    /// The second overwrote what the first wrote.
    WriteWrite,
    /// The second read what the first wrote.
    WriteRead,
    /// The second overwrote what the first read: an anti-dependency.
    ReadWrite,
    /// One process ran both, in this order.
    Process,
    /// The first returned before the second was called.
    RealTime,
}

impl Dependency {
    /// A short label for an arrow.
    pub fn label(self) -> &'static str {
        match self {
            Dependency::WriteWrite => "ww",
            Dependency::WriteRead => "wr",
            Dependency::ReadWrite => "rw",
            Dependency::Process => "process",
            Dependency::RealTime => "real time",
        }
    }
}
