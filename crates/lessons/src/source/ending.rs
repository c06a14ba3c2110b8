//! The fields of an experiment that say how its tries play out: `endings`, `waits`, and `race`.

use super::coaching::{Reader, sentence};
use super::fields::{Fields, Value};
use super::mistake::{Mistake, unknown};
use super::objective::list;
use crate::coaching::Coaching;
use crate::ending::{Ending, Trigger};
use crate::goal::Condition;

impl Reader<'_> {
    /// Reads those fields into `coaching`. Its rule at work becomes the last ending.
    pub fn tries(
        &mut self,
        fields: &mut Fields<'_>,
        coaching: &mut Coaching,
    ) -> Result<(), Mistake> {
        for ending in list(fields, "endings", "a list of endings")? {
            coaching.endings.push(self.ending(ending.table("an ending")?)?);
        }
        if let Some(rule) = coaching.rule.as_ref().filter(|rule| !rule.at_work.is_empty()) {
            let when = rule.at_work.steps.iter().map(|step| vec![step.clone()]).collect();
            let is_on = |(name, _): &(String, i64)| format!("do:param({name}=1)");
            let with = rule.at_work.params.iter().map(is_on).collect();
            coaching.endings.push(Ending {
                id: "rule".to_owned(),
                trigger: Trigger { when, with, ..Trigger::default() },
                say: rule.say.clone(),
                is_over: false,
            });
        }

        if let Some(written) = fields.take("waits") {
            let waits = coaching.waits.insert(Vec::new());
            for wait in written.list("a list of waits")? {
                let mut wait = wait.table("a wait")?;
                waits.push(self.trigger(&mut wait)?);
                wait.finish(self.mistakes);
            }
        }
        coaching.is_race = fields.switch("race")? == Some(true);
        Ok(())
    }

    fn ending(&mut self, mut fields: Fields<'_>) -> Result<Ending, Mistake> {
        let id = fields.need_text("id", "\"too-early\"")?;
        let trigger = self.trigger(&mut fields)?;
        let say = sentence(&mut fields, "say")?;
        let is_over = fields.switch("over")? == Some(true);

        let known = self.values_of(trigger.when.iter().flatten());
        if let Some(name) = in_braces(&say).find(|name| !known.contains(name)) {
            return Err(fields.mistake(unknown("value", name, &known)));
        }
        fields.finish(self.mistakes);
        Ok(Ending { id, trigger, say, is_over })
    }

    /// The names that a sentence about the events of these conditions may have in braces.
    pub fn values_of<'a>(&self, conditions: impl Iterator<Item = &'a String>) -> Vec<&'static str> {
        let algorithm = self.start.entry.algorithm;
        let named = Vec::from_iter(conditions.map(|condition| Condition::of(condition).name()));
        let facts = algorithm.facts().into_iter().filter(|fact| named.contains(&fact.name));

        let mut names = vec!["node", "other"];
        names.extend(facts.flat_map(|fact| in_braces(fact.sentence)));
        names.extend(algorithm.params().iter().map(|spec| spec.name));
        names.sort_unstable();
        names.dedup();
        names
    }

    fn trigger(&mut self, fields: &mut Fields<'_>) -> Result<Trigger, Mistake> {
        let mut trigger = Trigger::default();
        for step in one_or_more(fields, "when", "a list of conditions")? {
            trigger.when.push(self.some_conditions(step)?);
        }
        for setting in one_or_more(fields, "with", "a list of settings")? {
            let place = setting.mistake("");
            let condition = format!("do:param({})", setting.text()?);
            let checked = Condition::of(&condition).checked(self.start.entry.algorithm, 0);
            trigger.with.push(checked.map_err(|says| Mistake { says, ..place })?);
        }
        trigger.before = self.optional(fields, "before")?.steps;
        trigger.without = self.optional(fields, "without")?.steps;
        trigger.settles_us = fields.take("settles").map_or(Ok(0), |time| time.duration_us())?;
        trigger.after_us = fields.take("after").map_or(Ok(0), |time| time.duration_us())?;

        let mut all = trigger.when.iter().flatten().chain(&trigger.before).chain(&trigger.without);
        if all.any(|condition| Condition::of(condition).later_us() > 0) {
            return Err(fields.mistake("`later` is for goals. Here, write `after = \"200 ms\"`."));
        }
        Ok(trigger)
    }
}

pub(super) fn one_or_more<'a>(
    fields: &mut Fields<'a>,
    key: &'static str,
    what: &str,
) -> Result<Vec<Value<'a>>, Mistake> {
    match fields.take(key) {
        Some(value) if value.as_text().is_some() => Ok(vec![value]),
        Some(value) => value.list(what),
        None => Ok(Vec::new()),
    }
}

pub(super) fn in_braces(sentence: &str) -> impl Iterator<Item = &str> {
    sentence.split('{').skip(1).filter_map(|part| Some(part.split_once('}')?.0))
}
