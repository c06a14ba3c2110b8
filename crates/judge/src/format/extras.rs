//! The columns and fields that are not read, and what else each of them may be.

use super::csv::cell;
use super::success::{is_refusal, reports_error};
use crate::history::abbreviate;
use crate::interner::{Interner, entry};
use crate::suspicion::{Change, Suspicion};
use crate::{History, Value};

/// Jepsen's events can name a new field on every line.
const COLUMNS_MAX: usize = 100;
/// A column with more different texts than this holds no outcomes, unless its words say so.
const OUTCOMES_MAX: usize = 4;

/// One cell or field that is no part of its operation.
pub struct Extra<'a> {
    pub name: &'a str,
    pub text: &'a str,
    /// Whether the name is one that loggers use for other things.
    pub is_familiar: bool,
    /// Whether it was unknown at the call, as no key is.
    pub is_late: bool,
}

#[derive(Default)]
pub struct Extras {
    /// Whether the file has a place of its own for keys.
    pub has_keys: bool,
    /// The same for outcomes.
    pub has_outcomes: bool,
    columns: Vec<Column>,
}

struct Column {
    name: String,
    is_familiar: bool,
    is_late: bool,
    ids: Interner,
    /// The different texts, beginning with the empty one.
    texts: Vec<String>,
    /// For each operation, an index into `texts`.
    cells: Vec<usize>,
}

impl Extras {
    pub fn record(&mut self, operation: usize, extra: &Extra<'_>) {
        let known = self.columns.iter().position(|column| column.name == extra.name);
        let index = known.unwrap_or(self.columns.len());
        if known.is_none() && index < COLUMNS_MAX {
            self.columns.push(Column::new(extra));
        }
        let Some(column) = self.columns.get_mut(index) else { return };

        let id = column.ids.intern(extra.text);
        if id == column.texts.len() {
            column.texts.push(extra.text.to_owned());
        }
        *entry(&mut column.cells, operation) = id;
        column.is_late |= extra.is_late;
    }

    pub fn suspicions(self, history: &History) -> Vec<Suspicion> {
        let mut suspicions = Vec::new();
        for mut column in self.columns {
            column.cells.resize(history.operations.len(), 0);
            let name = abbreviate(&column.name, 40);
            let says = format!(
                "The operations contradict each other only if “{name}” was rightly ignored. If it \
                 holds keys, outcomes, or results, move them to “key”, “outcome”, or “value”. If \
                 not, declare “ignore column: {name}” in a comment on the first line \
                 (--ignore-column)."
            );
            let mut suspect = |change| suspicions.push(Suspicion { says: says.clone(), change });

            if column.may_hold_keys(self.has_keys) {
                suspect(Change::Keys(column.cells.clone()));
            }
            for failures in column.failures(history, self.has_keys, self.has_outcomes) {
                suspect(Change::Outcomes(failures));
            }
            if let Some(results) = column.results(history) {
                suspect(Change::Results(results));
            }
        }
        suspicions
    }
}

impl Column {
    fn new(extra: &Extra<'_>) -> Self {
        let mut ids = Interner::default();
        ids.intern("");
        Column {
            name: extra.name.to_owned(),
            is_familiar: extra.is_familiar,
            is_late: false,
            ids,
            texts: vec![String::new()],
            cells: Vec::new(),
        }
    }

    /// Beside a column of keys, it may hold their tables or tenants. A column in which nothing
    /// repeats is more likely to number the rows.
    fn may_hold_keys(&self, has_keys: bool) -> bool {
        let varies = self.cells.iter().any(|id| *id != self.cells[0]);
        let repeats = self.texts.len() <= self.cells.len();
        let is_plausible = match (has_keys, self.is_familiar) {
            (false, false) => true,
            (true, true) => false,
            _ => repeats,
        };
        varies && is_plausible && !self.is_late
    }

    /// For each way to read the column as outcomes, the successes that it takes back.
    fn failures(&self, history: &History, has_keys: bool, has_outcomes: bool) -> Vec<Vec<usize>> {
        let successes: Vec<usize> =
            (0..self.cells.len()).filter(|index| history.operations[*index].is_ok()).collect();
        let with = |is_failure: &dyn Fn(usize) -> bool| -> Vec<usize> {
            successes.iter().copied().filter(|index| is_failure(self.cells[*index])).collect()
        };
        let says_no = |text: &String| {
            reports_error(&self.name, text) || is_refusal(&Value::Text(text.clone()))
        };
        let refusals: Vec<bool> = self.texts.iter().map(says_no).collect();
        let mut choices = vec![with(&|id| refusals[id])];

        // In codes or in another language, any of a few texts may mean success. If the column has
        // words that say no, or may just as well hold the keys, only its usual text is taken for that.
        let is_opaque = has_keys && !refusals.contains(&true);
        if !has_outcomes && !self.is_familiar && self.texts.len() <= OUTCOMES_MAX + 1 {
            for success in 0..self.texts.len() {
                let failures = with(&|id| id != success);
                let is_usual = 2 * failures.len() < successes.len();
                if (is_opaque || is_usual) && !choices.contains(&failures) {
                    choices.push(failures);
                }
            }
        }
        choices.retain(|failures| (1..successes.len()).contains(&failures.len()));
        choices
    }

    /// What the reads returned by this column, if none has a result of its own.
    fn results(&self, history: &History) -> Option<Vec<(usize, Value)>> {
        let mut results = Vec::new();
        for (index, (operation, id)) in history.operations.iter().zip(&self.cells).enumerate() {
            if !operation.is_ok() || !operation.action.has_result() {
                continue;
            }
            if self.is_familiar || operation.action.value() != Some(&Value::Nil) {
                return None;
            }
            let text = &self.texts[*id];
            results.extend((!cell::is_blank(text)).then(|| (index, cell::value(text, None))));
        }
        (!results.is_empty()).then_some(results)
    }
}
