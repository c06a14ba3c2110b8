//! The guide's next step in words: what the author has written, and how to do that on the page.

use super::Attempt;
use crate::action::ClickTarget;
use crate::controller::Controller;
use crate::stage::{knobs, menu};
use engine::sim::{Choice, Intervention, Latency, Names, NodeId, ParamKind, Timeline, capital};
use lessons::Experiment;
use lessons::goal::Condition;
use lessons::route::{Hint, Next};
use scenario::deed::{Deed, Target};
use scenario::export::{groups_in_words, value_in_words};

/// How an instruction refers to what the pointer is on.
const MARKED: &str = "the marked";

/// What the guide tells the reader.
pub struct Instruction {
    /// Which step it is.
    pub label: String,
    /// What to do.
    pub words: String,
    /// With which control; empty if the words say enough.
    pub how: String,
}

impl Attempt {
    /// The author's words for the step that is open.
    pub fn step_label<'a>(&'a self, experiment: &'a Experiment) -> &'a str {
        let step = experiment.steps.get(self.reached.done as usize).or(experiment.steps.last());
        let aim = Some(&self.coaching.aim).filter(|aim| !aim.is_empty());
        step.or(aim).unwrap_or(&experiment.title)
    }
}

impl Instruction {
    /// The instruction for the step that is open.
    pub fn of(state: &Controller, experiment: &Experiment, attempt: &Attempt) -> Self {
        let timeline = state.session().run.timeline.borrow();
        let (done, all) = (attempt.reached.done as usize, experiment.steps.len());
        let is_asked_for = attempt.has_asked(&timeline);
        let label = if is_asked_for {
            "Next step".to_owned()
        } else if all > 1 {
            format!("Step {} of {all}", (done + 1).min(all))
        } else {
            "Your task".to_owned()
        };
        let hint = attempt.hint(&timeline);
        let waits = matches!(attempt.next, Next::Move(..)) || matches!(hint, Some(Hint::Later(_)));
        let only_plays = attempt.next == Next::Play || matches!(hint, Some(Hint::Play));
        let is_set_again = |index: u16| {
            attempt.last_setting(&timeline).is_some_and(|(last, _)| last == index)
                && experiment
                    .goal
                    .steps
                    .get(done)
                    .is_none_or(|step| Condition::of(step).deed() != Some("param"))
        };
        let due = attempt.due(&timeline).filter(|_| state.session().panels.picture().is_none());
        let control = due.and_then(|what| knobs::making(what, &timeline));

        // The step's own words would only say the same again.
        if is_asked_for
            && control.is_none()
            && let Some(&Intervention::Do(Choice::Param { index, value })) = attempt.due(&timeline)
        {
            return Instruction::new(label, setting(index, value, &timeline));
        }

        if is_asked_for
            && let Some(Intervention::Network { scope, conditions: Some(wanted) }) =
                attempt.due(&timeline)
            && let Latency::Fixed(latency_us) = wanted.latency
            && wanted.latency != timeline.clock().network().at(*scope).latency
        {
            return Instruction::new(
                label,
                format!("Set \u{201c}Latency\u{201d} to {} ms.", latency_us / 1_000),
            );
        }

        // Where the card offers a choice, finding the right setting is the task.
        let is_choosing = !is_asked_for
            && control.is_none()
            && experiment.controls.len() > 1
            && matches!(attempt.due(&timeline), Some(Intervention::Do(Choice::Param { .. })));
        let how = match (attempt.due(&timeline), experiment.goal.wrong_param(&timeline)) {
            _ if experiment.history.is_some() => {
                "Drag an operation in the history, or select one to edit it.".to_owned()
            }
            _ if let Some((_, words)) = control => words,
            _ if is_choosing => "Use the experiment's settings.".to_owned(),
            (Some(Intervention::Do(Choice::Param { index, .. })), _) if is_set_again(*index) => {
                format!(
                    "First try another value for \u{201c}{}\u{201d}.",
                    param_label(*index, &timeline)
                )
            }
            // The step says what to do to the selection.
            _ if matches!(
                state.session().view_state.click_target,
                Some(ClickTarget::SelectAll | ClickTarget::CrashMany)
            ) =>
            {
                String::new()
            }
            // An exhibit has neither nodes nor the stage's buttons, and the step says what to do in it.
            (Some(Intervention::Do(Choice::Command { .. } | Choice::Heal)), ..)
                if state.session().panels.picture().is_some() =>
            {
                String::new()
            }
            (Some(what), ..) => how_to_make(what, &timeline),
            (None, Some(spec)) if done + 1 == all && !waits => {
                format!("The goal needs another value for \u{201c}{}\u{201d}.", spec.label)
            }
            _ if state.session().view_state.playing => String::new(),
            _ if only_plays => "Press Play.".to_owned(),
            _ if waits => "Press Play. The run will wait for you.".to_owned(),
            _ => "Follow the experiment's card, and press Play.".to_owned(),
        };
        // On a way of the reader's own, a step may have been passed over.
        let step = experiment.goal.steps.get(done).and_then(|step| Condition::of(step).deed());
        let is_passed_over = !attempt.coaching.outcome.is_empty() && only_plays && step.is_some();
        let words =
            if is_passed_over { &attempt.coaching.aim } else { attempt.step_label(experiment) };

        // A step may take several moves, and a reader who asks wants just the next. Only the step can say
        // which message or link is the marked one.
        let is_whole = !how.is_empty() && !how.contains(MARKED) && attempt.due(&timeline).is_some();
        if (is_asked_for && is_whole) || how == format!("Press \u{201c}{words}\u{201d}.") {
            return Instruction::new(label, how);
        }
        let is_said = words.starts_with(how.trim_end_matches('.'));
        Instruction {
            label,
            words: sentence(words),
            how: if is_said { String::new() } else { how },
        }
    }

    fn new(label: String, words: String) -> Self {
        Instruction { label, words, how: String::new() }
    }
}

fn sentence(words: &str) -> String {
    if words.ends_with(['.', '?', '!']) { words.to_owned() } else { format!("{words}.") }
}

fn param_label(index: u16, timeline: &Timeline) -> &'static str {
    timeline.setup().algorithm.params().get(usize::from(index)).map_or("", |spec| spec.label)
}

/// How to give a param this value.
fn setting(index: u16, value: i64, timeline: &Timeline) -> String {
    let spec = timeline.setup().algorithm.params().get(usize::from(index));
    let name = param_label(index, timeline);
    let value = value_in_words(spec, value);
    match spec.map(|spec| spec.kind) {
        Some(ParamKind::Toggle | ParamKind::Rule(_)) => {
            format!("Turn {value} \u{201c}{name}\u{201d}.")
        }
        Some(ParamKind::Choice(_)) => {
            format!("Under \u{201c}{name}\u{201d}, choose \u{201c}{value}\u{201d}.")
        }
        _ => format!("Set \u{201c}{name}\u{201d} to {value}."),
    }
}

/// The smaller side of a partition into two, if it has one node or two: "node 0 and node 3".
fn smaller_side(groups: &[u8], names: Names) -> Option<String> {
    let (first, rest): (Vec<_>, Vec<_>) =
        (0u16..).zip(groups).partition(|(_, group)| Some(*group) == groups.first());
    let is_in_two = rest.windows(2).all(|pair| pair[0].1 == pair[1].1);
    let side = if rest.len() < first.len() { rest } else { first };
    let named: Vec<String> = side.iter().map(|(node, _)| names.full(NodeId(*node))).collect();
    (is_in_two && matches!(named.len(), 1 | 2)).then(|| named.join(" and "))
}

/// How to cut off the smaller of two sides. More sides than two are listed.
fn partition(groups: &[u8], names: Names) -> String {
    if groups.len() == 2 {
        return "Press Partition, and then either node.".to_owned();
    }
    let Some(which) = smaller_side(groups, names) else {
        let sides = groups_in_words(groups, names);
        return format!("Press Partition, and divide the nodes: {sides}.");
    };
    format!("Press Partition, and cut off {which}.")
}

/// How to make a move.
fn how_to_make(what: &Intervention, timeline: &Timeline) -> String {
    let world = timeline.clock().world();
    let algorithm = world.algorithm();
    let entry = match what {
        Intervention::Do(Choice::Param { .. }) => return format!("Use {MARKED} setting."),
        Intervention::Network { .. } => {
            return "Change the network in the experiment's settings.".to_owned();
        }
        Intervention::Do(Choice::Partition(groups)) => return partition(groups, world.names()),
        Intervention::Do(Choice::Heal) => return "Press Heal.".to_owned(),
        Intervention::Manual(true) => return String::new(),
        Intervention::Manual(false) => {
            return "Press \u{201c}Let the clock deliver\u{201d}.".to_owned();
        }
        // The menu's form opens with the arguments that are due.
        Intervention::Do(Choice::Command { call, .. }) => {
            let commands = algorithm.commands();
            let Some(spec) = commands.get(usize::from(call.command)) else { return String::new() };
            // The step says what to type, and the pointer shows where.
            if algorithm
                .scene(world, &timeline.record().trace, timeline.now_us())
                .documents
                .is_some()
            {
                return String::new();
            }
            format!("\u{201c}{}\u{201d}", spec.label)
        }
        Intervention::Do(Choice::Fire(id)) => {
            let action = algorithm.timer(id.code).map_or("", |timer| timer.action);
            format!("\u{201c}{}\u{201d}", capital(&world.names().within(action)))
        }
        Intervention::Do(
            wanted @ (Choice::ClockJump { node, .. } | Choice::ClockDrift { node, .. }),
        ) => match menu::clock_choices(*node).iter().find(|(.., choice)| choice == wanted) {
            Some((_, label, _)) => format!("\u{201c}Clock\u{201d}, then \u{201c}{label}\u{201d}"),
            None => "\u{201c}Clock\u{201d}".to_owned(),
        },
        what => format!("\u{201c}{}\u{201d}", Deed::of(what).map_or("", |deed| deed.label)),
    };
    let target = match Target::of(what) {
        Target::Node(node) => world.names().full(node),
        Target::Link(..) => format!("{MARKED} link"),
        Target::Message(_) | Target::Cluster => format!("{MARKED} message"),
    };
    format!("Select {target}, and choose {entry}.")
}
