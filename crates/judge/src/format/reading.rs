//! A file that was read, and what it is to be judged by.

use super::Parsed;
use crate::workloads::Workload;
use crate::{History, Model, Verdict};
use serde::{Deserialize, Serialize};

/// A [`Parsed`] file, and what else a verdict on it depends on.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Reading {
    /// The history, with its notes and its first mistake.
    pub parsed: Parsed,
    /// Whether Jepsen's events are written in JSON rather than EDN.
    pub is_json: bool,
    /// What the history is judged by.
    pub terms: Terms,
}

impl Reading {
    /// What to call the file's format.
    pub fn format_label(&self) -> &'static str {
        if self.is_json { "Jepsen events in JSON" } else { self.parsed.format.label() }
    }
}

/// What a file says about its verdicts that a [`History`] has no place for.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Terms {
    /// The workload, if an option names it or the file shows more of it than its data type does.
    pub workload: Option<Workload>,
    /// Why the history must not be shown as a pass, whatever a checker says.
    pub doubt: Option<String>,
}

impl Terms {
    /// The workloads whose promises apply, the usual one first.
    pub fn workloads(&self, history: &History) -> Vec<Workload> {
        let others = Workload::of(history).iter().copied();
        self.workload.into_iter().chain(others.filter(|one| Some(*one) != self.workload)).collect()
    }

    /// The models that apply, the strongest first. A bank and unique IDs have none.
    pub fn models(&self, history: &History) -> &'static [Model] {
        let has_models = self.workload.is_none_or(Workload::has_models);
        if has_models { history.data_type.models() } else { &[] }
    }

    /// The verdict to show for a checker's verdict: a pass that is in doubt is undecided.
    pub fn qualify(&self, verdict: Verdict) -> Verdict {
        match (verdict, &self.doubt) {
            (Verdict::Satisfied(_), Some(doubt)) => Verdict::Undecided(doubt.clone()),
            (verdict, _) => verdict,
        }
    }
}
