//! The fields of an experiment that say what earns its goal: today, and in the revisions that
//! `formerly` lists.

use super::blocks::Writer;
use super::coaching::{Reader, sentence};
use super::fields::{Fields, Value};
use super::mistake::Mistake;
use super::script::Script;
use super::shape::Shape;
use super::{Lesson, history, search};
use crate::Experiment;
use crate::coaching::{Coaching, Exclusion};
use crate::goal::Goal;
use crate::objective::Objective;

impl Reader<'_> {
    /// Reads `outcome`, `or`, and `unless`. Every outcome needs the params of `goal`.
    pub fn outcomes(&mut self, fields: &mut Fields<'_>, goal: &Goal) -> Result<Coaching, Mistake> {
        let mut coaching = Coaching::default();
        if let Some(outcome) = fields.take("outcome") {
            coaching.outcome = Goal { params: goal.params.clone(), ..self.conditions(outcome)? };
        }

        for other in list(fields, "or", "a list of outcomes")? {
            let steps = self.some_conditions(other)?;
            coaching.other_outcomes.push(Goal { steps, params: goal.params.clone() });
        }

        for exclusion in list(fields, "unless", "a list of exclusions")? {
            let mut fields = exclusion.table("an exclusion")?;
            let when = self.some_conditions(fields.need("when", "\"do:crash\"")?)?;
            let until = self.optional(&mut fields, "until")?.steps;
            let say = sentence(&mut fields, "say")?;
            fields.finish(self.mistakes);
            coaching.unless.push(Exclusion { when, until, say });
        }
        Ok(coaching)
    }

    /// One condition, or a list that is not empty.
    pub fn some_conditions(&mut self, value: Value<'_>) -> Result<Vec<String>, Mistake> {
        let empty = value.mistake("expected at least one condition.");
        let steps = self.conditions(value)?.steps;
        if steps.is_empty() { Err(empty) } else { Ok(steps) }
    }
}

pub(super) fn list<'a>(
    fields: &mut Fields<'a>,
    key: &'static str,
    what: &str,
) -> Result<Vec<Value<'a>>, Mistake> {
    fields.take(key).map_or(Ok(Vec::new()), |value| value.list(what))
}

/// Reads `missing`, which has a sentence for each condition of the outcome that is judged.
pub(super) fn missing(fields: &mut Fields<'_>, judged: &Goal) -> Result<Vec<String>, Mistake> {
    let Some(written) = fields.take("missing") else { return Ok(Vec::new()) };
    let count = judged.steps.len();
    let mismatch = written.mistake(format!(
        "`missing` needs one sentence for each condition that is judged: {count}."
    ));

    let sentences = written.texts("a list of sentences")?;
    if sentences.len() != count {
        return Err(mismatch);
    }
    Ok(sentences.into_iter().map(|(sentence, _)| sentence).collect())
}

impl Writer<'_> {
    /// Reads `formerly`. Its scenarios go into `coaching`, and its goals into the lesson's shape.
    pub(super) fn formerly(
        &mut self,
        id: &str,
        fields: &mut Fields<'_>,
        start: &Script,
        coaching: &mut Coaching,
    ) -> Result<(), Mistake> {
        for entry in list(fields, "formerly", "a list of scenarios and goals")? {
            if !entry.is_table() {
                coaching.formerly.push(self.script(&entry)?);
                continue;
            }

            let mut fields = entry.table("an earlier goal")?;
            let own = fields.take("scenario").map(|name| self.script(&name)).transpose()?;
            let start = own.as_ref().and_then(|name| self.scripts.get(name)).unwrap_or(start);
            let former = self.former_goal(&mut fields, start)?;
            fields.finish(&mut self.mistakes);
            coaching.formerly.extend(own);
            self.shape.former_goals.entry(id.to_owned()).or_default().push(former);
        }
        Ok(())
    }

    /// An earlier objective, and the steps that led to it.
    fn former_goal(
        &mut self,
        fields: &mut Fields<'_>,
        start: &Script,
    ) -> Result<(Objective, Goal), Mistake> {
        let mut former = Experiment::default();
        let mut coaching = Coaching::default();
        if let Some(table) = fields.table("search", "a search")? {
            former.search = Some(search::read(table, start, &mut self.mistakes)?.0);
        } else if let Some(table) = fields.table("history", "a history")? {
            former.history = Some(history::read(table, &mut self.mistakes)?);
        } else {
            let steps = fields.need("goal", "[\"do:crash\", \"leader-elected\"]")?;
            former.goal = self.goal(steps, fields.table("goal_params", "[goal_params]")?, start)?;
            coaching =
                Reader { start, mistakes: &mut self.mistakes }.outcomes(fields, &former.goal)?;
        }
        Ok((Objective::of(&former, &coaching), former.goal))
    }
}

impl Shape {
    /// The objectives of the lesson's experiment at this index, by their revisions. The last is today's.
    ///
    /// Revision 0 is for work that names none. It is the first goal as it was graded before goals had
    /// revisions, when the guide's steps counted too.
    pub fn revisions(&self, lesson: &Lesson, index: usize) -> Vec<Objective> {
        let Some(experiment) = lesson.data.experiments.get(index) else { return Vec::new() };
        let coaching = self.coaching.get(index).cloned().unwrap_or_default();
        let mut all = self.former_goals.get(&experiment.id).cloned().unwrap_or_default();
        all.push((Objective::of(experiment, &coaching), experiment.goal.clone()));

        let unrevised = all.first().cloned().map(|(first, steps)| first.or(steps));
        unrevised.into_iter().chain(all.into_iter().map(|(objective, _)| objective)).collect()
    }
}
