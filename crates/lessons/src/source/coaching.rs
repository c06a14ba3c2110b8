//! The fields of an experiment that say how the page accompanies it: `guided`, `why`, `[rule]`, and
//! `[decision]`.

use super::fields::{Fields, Value};
use super::mistake::{Mistake, Mistakes, unknown};
use super::script::{self, Script};
use super::{compares, length, objective};
use crate::coaching::{Alternative, Coaching, Decision, Rule, Stop};
use crate::goal::{Condition, Goal, unknown_condition};
use crate::history::HistoryGoal;
use crate::{BetOption, Caption};
use std::ops::RangeInclusive;

/// How many stops "Why?" has, with the one that a rule adds.
const STOPS: RangeInclusive<usize> = 2..=4;
/// The most words of a sentence that stands beside the picture.
const WORDS_MAX: usize = 28;
/// The most characters of a card's explanation that stand there, unless its first sentence has more.
const MORAL_CHARS_MAX: usize = 200;

/// What the stops of "Why?" lead through.
#[derive(Clone, Copy)]
pub(super) enum Replayed<'a> {
    /// The reader's run, with the condition of a stop that names none.
    Run(&'a str),
    /// The run that a search has found.
    Found,
    /// The reader's copy of a history, one model at a time.
    History(&'a HistoryGoal),
}

/// Reads conditions about runs that go on from one scenario.
pub(super) struct Reader<'a> {
    pub start: &'a Script,
    pub mistakes: &'a mut Mistakes,
}

impl Reader<'_> {
    /// One condition, or a list of them.
    pub fn conditions(&mut self, value: Value<'_>) -> Result<Goal, Mistake> {
        let values = match value.as_text() {
            Some(_) => vec![value],
            None => value.list("a list of conditions")?,
        };
        let steps = values.into_iter().map(|value| self.condition(value));
        Ok(Goal { steps: steps.collect::<Result<_, _>>()?, params: Vec::new() })
    }

    fn condition(&mut self, value: Value<'_>) -> Result<String, Mistake> {
        let (algorithm, place) = (self.start.entry.algorithm, value.mistake(""));
        let step = value.text()?;
        let condition = Condition::of(&step);
        let checked = match unknown_condition(condition.name(), algorithm) {
            Some((name, known)) => {
                Err(unknown("condition", &name, &known.split(", ").collect::<Vec<_>>()))
            }
            None => condition.checked(algorithm, self.start.nodes()),
        };
        Ok(self.mistakes.keep(checked.map_err(|says| Mistake { says, ..place })).unwrap_or(step))
    }

    fn node(&self, value: &Value<'_>) -> Result<u16, Mistake> {
        let node = value.number("a node")?;
        let nodes = self.start.nodes();
        let unknown = || value.mistake(format!("expected a node below {nodes}, found {node}."));
        (node < nodes).then_some(node).ok_or_else(unknown)
    }

    /// The conditions under a key; none if it is left out.
    pub fn optional(
        &mut self,
        fields: &mut Fields<'_>,
        key: &'static str,
    ) -> Result<Goal, Mistake> {
        fields.take(key).map_or(Ok(Goal::default()), |value| self.conditions(value))
    }

    /// The coaching of an experiment with this goal, and this `aim` in plain words.
    pub fn coaching(
        &mut self,
        fields: &mut Fields<'_>,
        goal: &Goal,
        aim: String,
    ) -> Result<Coaching, Mistake> {
        let mut coaching = self.outcomes(fields, goal)?;
        let judged = if coaching.outcome.is_empty() { goal } else { &coaching.outcome };
        coaching.missing = objective::missing(fields, judged)?;
        coaching.is_guided = fields.switch("guided")? == Some(true);
        coaching.waits_every_us = waits_every_us(fields, &coaching)?;
        coaching.compares = compares::read(fields, self.start)?;
        self.win(fields, goal, &mut coaching)?;
        if !coaching.outcome.is_empty() {
            coaching.aim = aim;
        }

        coaching.rule = fields.table("rule", "[rule]")?.map(|rule| self.rule(rule)).transpose()?;
        self.tries(fields, &mut coaching)?;
        let decision = fields.table("decision", "[decision]")?;
        coaching.decision = decision.map(|decision| self.decision(decision)).transpose()?;
        let end = coaching.outcome.steps.last().or(goal.steps.last()).cloned().unwrap_or_default();
        self.with_why(coaching, fields, Replayed::Run(&end))
    }

    /// Adds the stops of "Why?", if the experiment has any.
    pub fn with_why(
        &mut self,
        mut coaching: Coaching,
        fields: &mut Fields<'_>,
        replayed: Replayed<'_>,
    ) -> Result<Coaching, Mistake> {
        let Some(why) = fields.take("why") else { return Ok(coaching) };
        let (least, most) = STOPS.into_inner();
        let most = most - usize::from(coaching.rule.is_some());
        let miscounted = why.mistake(format!("`why` needs {least} to {most} stops here."));
        for stop in why.list("a list of stops")? {
            coaching.why.push(self.stop(stop.table("a stop")?, replayed)?);
        }

        // Stops at settings stand for the reader's choices, of which a run makes one.
        let is_setting = |stop: &&Stop| Condition::of(&stop.caption.when).deed() == Some("param");
        let settings = coaching.why.iter().filter(is_setting).count();
        let count = coaching.why.len() - settings.saturating_sub(1);
        if (least..=most).contains(&count) { Ok(coaching) } else { Err(miscounted) }
    }

    fn stop(&mut self, mut fields: Fields<'_>, replayed: Replayed<'_>) -> Result<Stop, Mistake> {
        let when = match replayed {
            Replayed::Run(end) => {
                fields.take("at").map_or(Ok(end.to_owned()), |at| self.condition(at))?
            }
            Replayed::Found => self.condition(fields.need("at", "\"do:crash\"")?)?,
            Replayed::History(goal) => {
                let models: Vec<&String> = goal.refused.iter().chain(&goal.admitted).collect();
                let at = fields.need("at", "\"linearizable\"")?;
                let name = at.as_text().unwrap_or_default().to_owned();
                if !models.contains(&&name) {
                    return Err(at.mistake(unknown("model", &name, &models)));
                }
                name
            }
        };
        let say = sentence(&mut fields, "say")?;
        let look = fields.take("look");
        let role = look.as_ref().and_then(Value::as_text).map(str::to_owned);
        let nodes = look.filter(|_| role.is_none());
        let nodes = nodes.map_or(Ok(Vec::new()), |all| all.list("a list of nodes, or a role"))?;
        let look = nodes.iter().map(|node| self.node(node)).collect::<Result<_, _>>()?;
        fields.finish(self.mistakes);
        let caption = Caption { when, say, slow: false };
        Ok(Stop { caption, look, role: role.unwrap_or_default() })
    }

    fn rule(&mut self, mut fields: Fields<'_>) -> Result<Rule, Mistake> {
        let name = fields.need("name", "\"persist\"")?;
        let specs = (0u16..).zip(self.start.entry.algorithm.params());
        let rules: Vec<_> = specs.filter(|(_, spec)| spec.protects().is_some()).collect();
        let Some((param, spec)) = rules.iter().find(|(_, spec)| name.as_text() == Some(spec.name))
        else {
            let known: Vec<&str> = rules.iter().map(|(_, spec)| spec.name).collect();
            return Err(name.mistake(unknown("rule", name.as_text().unwrap_or_default(), &known)));
        };
        let when = self.optional(&mut fields, "when")?;
        let at_work = Goal { params: vec![(spec.name.to_owned(), 1)], ..when };
        let say = sentence(&mut fields, "say")?;
        fields.finish(self.mistakes);
        Ok(Rule { param: *param, at_work, say })
    }

    fn decision(&mut self, mut fields: Fields<'_>) -> Result<Decision, Mistake> {
        let node = fields.take("node").map(|node| self.node(&node)).transpose()?;
        let after = self.optional(&mut fields, "after")?;
        let question = sentence(&mut fields, "question")?;
        let because = sentence(&mut fields, "because")?;
        let through_eyes = fields.switch("eyes")? == Some(true);
        let example = "[{ text = \"Grant it\" }, { text = \"Refuse\", when = \"vote-denied\" }]";
        let list = fields.need("options", example)?;
        let too_few = list.mistake("a decision has two options or more, and one of them a `when`.");
        let mut options = Vec::new();
        let mut alternatives = Vec::new();
        for option in list.list("a list of options")? {
            let mut option = option.table("an option")?;
            let text = option.need_text("text", "\"Refuse\"")?;
            let when = option.take("when").map(|when| self.condition(when)).transpose()?;
            alternatives.push(self.alternative(&mut option)?);
            option.finish(self.mistakes);
            let when = Goal { steps: when.into_iter().collect(), params: Vec::new() };
            options.push(BetOption { text, when });
        }
        if options.len() < 2 || options.iter().all(|option| option.when.is_empty()) {
            return Err(too_few);
        }
        fields.finish(self.mistakes);
        Ok(Decision { node, after, question, options, because, alternatives, through_eyes })
    }

    fn alternative(&mut self, option: &mut Fields<'_>) -> Result<Option<Alternative>, Mistake> {
        let Some(settings) = option.table("set", "settings")? else { return Ok(None) };
        let params = script::params(self.start.entry, settings, self.mistakes);
        let is_early = option.switch("early")? == Some(true);
        let until = self.condition(option.need("until", "\"lost-update\"")?)?;
        let say = sentence(option, "say")?;

        let mut request = None;
        if let Some(mut fields) = option.table("request", "a request")? {
            let node = self.node(&fields.need("node", "1")?)?;
            request = Some((node, script::call(self.start.entry, &mut fields)?));
            fields.finish(self.mistakes);
        }
        Ok(Some(Alternative { params, is_early, request, until, say }))
    }
}

/// As many sentences of a text's first paragraph as fit beside the picture, in plain words.
pub(super) fn opening_sentences(html: &str) -> String {
    let paragraph = length::plain(html.split("</p>").next().unwrap_or_default());
    let paragraph = paragraph.split_whitespace().collect::<Vec<_>>().join(" ");
    let whole = paragraph.split_inclusive(". ").filter(|sentence| !sentence.ends_with(':'));

    let mut text = String::new();
    for sentence in whole {
        if !text.is_empty() && text.chars().count() + sentence.chars().count() > MORAL_CHARS_MAX {
            break;
        }
        text += sentence;
    }
    text.trim_end().to_owned()
}

pub(super) fn sentence(fields: &mut Fields<'_>, key: &'static str) -> Result<String, Mistake> {
    short_text(&fields.need(key, "\"Node {node} refuses.\"")?)
}

/// A text that fits beside the picture.
pub(super) fn short_text(value: &Value<'_>) -> Result<String, Mistake> {
    let fits = |text: &str| (text.split_whitespace().count() <= WORDS_MAX).then(|| text.to_owned());
    value.parsed(&format!("at most {WORDS_MAX} words"), fits)
}

fn waits_every_us(fields: &mut Fields<'_>, coaching: &Coaching) -> Result<Option<u64>, Mistake> {
    let Some(value) = fields.take("waits_every") else { return Ok(None) };
    if !coaching.is_open() {
        return Err(value.mistake("only an unguided experiment leaves the moment to the reader."));
    }
    match value.duration_us()? {
        0 => Err(value.mistake("expected a time above zero, such as \"100 ms\".")),
        every_us => Ok(Some(every_us)),
    }
}
