//! The fields of an experiment that say how a win is shown: `won` and `lingers`.

use super::coaching::{Reader, short_text};
use super::ending::{in_braces, one_or_more};
use super::fields::Fields;
use super::mistake::{Mistake, unknown};
use crate::coaching::Coaching;
use crate::goal::Goal;

impl Reader<'_> {
    /// Reads those fields into `coaching`, which has its outcomes and its `compares` already.
    pub fn win(
        &self,
        fields: &mut Fields<'_>,
        goal: &Goal,
        coaching: &mut Coaching,
    ) -> Result<(), Mistake> {
        let judged = if coaching.outcome.is_empty() { goal } else { &coaching.outcome };
        let outcomes = [judged].into_iter().chain(&coaching.other_outcomes);
        let values = self.values_of(outcomes.flat_map(|outcome| &outcome.steps));
        let rows = coaching.compares.iter().flat_map(|row| [row.clone(), format!("{row} before")]);
        let known = Vec::from_iter(values.into_iter().map(str::to_owned).chain(rows));

        for written in one_or_more(fields, "won", "a sentence, or a list of sentences")? {
            let say = short_text(&written)?;
            if let Some(name) = in_braces(&say).find(|name| !known.iter().any(|one| one == name)) {
                return Err(written.mistake(unknown("value", name, &known)));
            }
            coaching.won.push(say);
        }
        if coaching.won.is_empty() && !coaching.compares.is_empty() {
            coaching.won.push(plain_comparison(&coaching.compares));
        }

        coaching.lingers_us = fields.take("lingers").map_or(Ok(0), |time| time.duration_us())?;
        Ok(())
    }
}

/// What a win says if its author has named rows, and written no sentence.
fn plain_comparison(rows: &[String]) -> String {
    let changes = rows.iter().map(|row| format!("{row}: {{{row}}} instead of {{{row} before}}"));
    Vec::from_iter(changes).join("; ") + "."
}
