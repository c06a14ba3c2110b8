//! Every step waits for what its words name. The words are the witness: where they name a node, a value,
//! or a message, a move with another one must not tick the step.

use crate::checked::Checked;
use crate::page::Page;
use faultline::lessons::Experiment;
use faultline::lessons::goal::{Condition, Goal};
use faultline::scenario::deed::{Deed, Form, Target};
use faultline::scenario::export::value_in_words;
use faultline::sim::{Argument, Choice, Intervention, NodeId, ParamKind, Timeline};

/// How long a move may take to tick its step, in virtual microseconds.
const EFFECT_US: u64 = 3_000_000;
/// The most events that are played for that.
const EFFECT_EVENTS: u32 = 1_500;
/// How many nodes a wrong move is tried on.
const NODES_TRIED: u16 = 8;

/// A step's label as lowercase words, with a space at both ends.
struct Label(String);

impl Label {
    fn of(text: &str) -> Self {
        let text = text.to_lowercase().replace(',', "");
        let words =
            text.split(|sign: char| !sign.is_alphanumeric()).filter(|word| !word.is_empty());
        Label(format!(" {} ", words.collect::<Vec<_>>().join(" ")))
    }

    fn has(&self, words: &str) -> bool {
        self.0.contains(&Label::of(words).0)
    }

    /// Whether it leaves the target to the reader: "Crash one replica".
    fn is_open(&self) -> bool {
        ["a", "one", "two", "another", "messages"].iter().any(|word| self.has(word))
    }
}

fn with_node(what: &Intervention, node: NodeId) -> Option<Intervention> {
    let choice = match (what, Deed::of(what)?.form) {
        (_, Form::Node(make)) => make(node),
        (Intervention::Do(Choice::Command { id, call, .. }), _) => {
            Choice::Command { id: *id, node, call: call.clone() }
        }
        (Intervention::Do(Choice::ClockJump { by_us, .. }), _) => {
            Choice::ClockJump { node, by_us: *by_us }
        }
        _ => return None,
    };
    Some(Intervention::Do(choice))
}

/// The same move on other nodes, messages, or sides.
fn other_targets(
    what: &Intervention,
    label: &Label,
    run: &Timeline,
    is_instant: bool,
) -> Vec<Intervention> {
    let world = run.clock().world();
    let names = world.names();
    let nodes = (0..world.nodes().min(NODES_TRIED)).map(NodeId);
    let is_definite = is_instant && !label.is_open();
    let is_listed = |node| label.has("or") && label.has(&names.short(node));
    match (Target::of(what), Deed::of(what).unwrap().form, what) {
        (Target::Node(own), _, Intervention::Do(Choice::Command { .. }))
            if !label.has(&names.full(own)) =>
        {
            Vec::new()
        }
        (Target::Node(own), ..) if is_definite || label.has(&names.full(own)) => nodes
            .filter(|node| *node != own && !is_listed(*node))
            .filter_map(|node| with_node(what, node))
            .collect(),
        (Target::Message(own), Form::Message(make), _) if is_definite => world
            .in_flight()
            .map(|flight| flight.id)
            .filter(|id| (id.from, id.to) != (own.from, own.to) && !is_listed(id.to))
            .map(make)
            .collect(),
        (.., Intervention::Do(Choice::Partition(own))) if is_instant => nodes
            .map(|alone| (0..world.nodes()).map(|node| u8::from(node == alone.0)).collect())
            .filter(|groups: &Vec<u8>| {
                let is_same = |(one, other): (&u8, &u8)| (*one == groups[0]) == (*other == own[0]);
                !groups.iter().zip(own).all(is_same)
            })
            .map(|groups| Intervention::Do(Choice::Partition(groups)))
            .collect(),
        _ => Vec::new(),
    }
}

/// The same move with other arguments, another value, or another setting.
fn other_values(
    what: &Intervention,
    label: &Label,
    run: &Timeline,
    controls: &[u16],
) -> Vec<Intervention> {
    let specs = run.setup().algorithm.params();
    let choices: Vec<Choice> = match what {
        Intervention::Do(Choice::Command { id, node, call }) => (0..call.arguments.len())
            .filter(|place| label.has(&call.arguments[*place].to_string()))
            .map(|place| {
                let mut call = call.clone();
                call.arguments[place] = match &call.arguments[place] {
                    Argument::Number(number) => Argument::Number(number + 1),
                    Argument::Text(_) => Argument::Text("Z".into()),
                };
                Choice::Command { id: *id, node: *node, call }
            })
            .collect(),
        Intervention::Do(Choice::Param { index, value }) => {
            let spec = &specs[usize::from(*index)];
            let values = match spec.kind {
                ParamKind::Range { min, .. } if label.has(&value.to_string()) => vec![min],
                ParamKind::Range { .. } => Vec::new(),
                ParamKind::Choice(_) if !label.has(&value_in_words(Some(spec), *value)) => {
                    Vec::new()
                }
                ParamKind::Toggle | ParamKind::Rule(_) if label.is_open() => Vec::new(),
                _ => (0..8).collect(),
            };
            let wrong = values.into_iter().filter(|other| other != value);
            let unrelated = (0u16..).zip(specs).find(|(other, _)| !controls.contains(other));
            let unrelated = unrelated.filter(|_| controls.len() == 1);
            let now = run.clock().world().params();
            wrong
                .map(|value| Choice::Param { index: *index, value })
                .chain(unrelated.map(|(index, _)| Choice::Param { index, value: now.value(index) }))
                .collect()
        }
        _ => Vec::new(),
    };
    choices.into_iter().map(Intervention::Do).collect()
}

/// The first `count` steps of a goal.
fn first_steps(goal: &Goal, count: usize) -> Goal {
    Goal { steps: goal.steps[..count].to_vec(), params: Vec::new() }
}

/// A wrong move that ticks the current step as the right one does.
pub fn wrong_move(
    experiment: &Experiment,
    run: &Timeline,
    since_us: u64,
    right: &Intervention,
) -> Option<String> {
    let done = experiment.goal.progress(run, since_us).done as usize;
    let goal = first_steps(&experiment.goal, done + 1);
    let ticks_us = |what: Option<&Intervention>| {
        let mut tried = run.fork();
        what.map_or(Ok(()), |what| tried.intervene(what.clone())).ok()?;
        goal.progress(&tried, since_us).reached_us.or_else(|| {
            tried.play_to(run.now_us() + EFFECT_US, EFFECT_EVENTS).ok()?;
            goal.progress(&tried, since_us).reached_us
        })
    };
    let is_instant = ticks_us(Some(right))? == run.now_us();
    if !is_instant && ticks_us(None).is_some() {
        return None;
    }
    let words = &experiment.steps[done];
    let label = Label::of(words);
    let mut moves = other_targets(right, &label, run, is_instant);
    moves.extend(other_values(right, &label, run, &experiment.controls));
    let wrong = moves.iter().find(|what| ticks_us(Some(what)).is_some())?;
    Some(format!("\u{201c}{words}\u{201d} is ticked by {wrong:?}"))
}

pub fn none_of(complaints: &[String]) -> Result<(), String> {
    if complaints.is_empty() { Ok(()) } else { Err(complaints.join("; ")) }
}

/// In a run that has reached its goal, a step whose words name the node of its fact waits for that node.
pub fn steps_name_their_nodes(
    page: &Page,
    experiment: &Experiment,
    checked: &Checked,
) -> Result<(), String> {
    let run = page.session().run.timeline.borrow();
    let facts = run.setup().algorithm.facts();
    let names = run.clock().world().names();
    let complaint = |(index, (step, words)): (usize, (&String, &String))| {
        let goal = first_steps(&experiment.goal, index + 1);
        let at_us = goal.progress(&run, page.session().run.opened_us()).reached_us?;
        let fired = run.fired().iter().rfind(|fired| {
            fired.time_us <= at_us
                && facts[usize::from(fired.fact)].name == Condition::of(step).name()
        })?;
        let named = names.full(*fired.bindings.nodes.first()?);
        checked.note();
        let is_loose = Label::of(words).has(&named) && !step.contains("node=");
        is_loose.then(|| format!("`{step}` is about any node, and not about {named}"))
    };
    let steps = experiment.goal.steps.iter().zip(&experiment.steps);
    none_of(&steps.enumerate().filter_map(complaint).collect::<Vec<_>>())
}
