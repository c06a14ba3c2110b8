//! The experiment's task, under the caption: the goal or the current step, and then how it ended.
//! An audience can't see the card, so it is asked for its bet here.

use super::{achievement, card, finish, help, miss};
use crate::lessons::goal::Condition;
use crate::lessons::route::{Hint, Next};
use crate::lessons::{Bet, Experiment, order};
use crate::scenario::deed::{Deed, Target};
use crate::scenario::export::value_in_words;
use crate::sim::{Choice, Intervention, Latency, Names, Timeline, capital};
use crate::ui::pictures::stage::tools::target_pointer;
use crate::ui::widgets::flag::flag;
use crate::ui::widgets::markup::emits;
use presenter::action::{Action, ClickTarget, Exploring, PhoneSheet, Tab};
use presenter::controller::Controller;
use presenter::controller::account::smaller_side;
use presenter::controller::experiment::{Attempt, Try};
use presenter::controller::search::Asked;
use presenter::stage::{knobs, menu};
use yew::prelude::*;

const RACE: &str = "This is a race, so time is paused until you press Play.";

/// What the strip says.
pub(in crate::ui) struct Task {
    pub state: &'static str,
    pub label: String,
    pub words: String,
    pub how: String,
    /// What follows the words, such as what a win has achieved.
    pub figures: Html,
    pub buttons: Html,
}

impl Task {
    pub fn new(state: &'static str, label: impl Into<String>, words: impl Into<String>) -> Self {
        Task {
            state,
            label: label.into(),
            words: words.into(),
            how: String::new(),
            figures: Html::default(),
            buttons: Html::default(),
        }
    }

    pub fn view(self) -> Html {
        html! {
            <section class="task" key="task" aria-label="Your task" data-state={self.state}>
                <p class="task-words">
                    <span class="task-label" data-says="">{ self.label }</span>{ " " }
                    <b data-says="">{ self.words }</b>{ " " }
                    <span class="task-how" data-says="">{ self.how }</span>
                    { self.figures }
                </p>
                <div class="task-acts">{ self.buttons }</div>
                if matches!(self.state, "open" | "short") { { flag("#pg-body", "data-unguided") } }
            </section>
        }
    }
}

/// The strip; `None` outside an experiment.
pub fn view(state: &Controller, act: &Callback<Action>) -> Option<Html> {
    let (experiment, attempt) =
        state.experiment().filter(|_| state.session().walkthrough().is_none())?;
    let mut task = current(state, experiment, attempt, act);
    if attempt.is_race()
        && state.session().view_state.is_paused
        && matches!(task.state, "step" | "open")
    {
        task.how = format!("{RACE} {}", task.how);
    }
    if task.state == "reached" && !attempt.is_solution {
        if let Some(link) = finish::link(state, experiment, act) {
            task.label += ", all core goals done";
            task.buttons = html! { <>{ task.buttons }{ link }</> };
        }
        let next = super::presenting::onward(state, attempt.index + 1, "Next experiment", act);
        task.buttons = html! { <>{ task.buttons }{ for next }</> };
    }
    let mut settings = None;
    if experiment.has_settings()
        && !attempt.is_solution
        && matches!(task.state, "step" | "open" | "short" | "missed")
    {
        // Style sheets show it where the card is out of sight.
        let onclick = emits(act, Action::Tab(Tab::Card));
        let is_open = state.session().panels.tool() == Some(Tab::Card);
        settings =
            card::fits_under_task(experiment).then(|| card::under_task(state, attempt.index, act));
        let is_targeted =
            card::click_target(state, experiment).is_some() && !is_open && settings.is_none();
        task.buttons = html! { <><button class="btn" id="open-card" type="button" {onclick}>{ "Open card" }{ target_pointer(is_targeted) }</button>{ task.buttons }</> };
    }
    Some(html! { <key="task">{ task.view() }{ for settings }</> })
}

/// The task in short, for a panel that lies over the strip.
pub fn reminder(state: &Controller, act: &Callback<Action>) -> Option<Html> {
    let (experiment, attempt) = state.experiment()?;
    let task = current(state, experiment, attempt, act);
    Some(
        html! { <p class="task-reminder"><span class="task-label">{ task.label }</span>{ " " }{ task.words }</p> },
    )
}

fn current(
    state: &Controller,
    experiment: &Experiment,
    attempt: &Attempt,
    act: &Callback<Action>,
) -> Task {
    let is_guided = attempt.is_guided(&state.session().run.timeline.borrow());
    match (&experiment.bet, state.session().decision()) {
        (Some(bet), _) if state.asks_audience() => ask(experiment, bet, act),
        (_, Some(decision)) => super::decision::task(state, decision, act),
        _ if experiment.search.is_some() => search(state, experiment, attempt, act),
        _ if attempt.is_reached() => reached(state, experiment, attempt, act),
        _ if attempt.is_solution => {
            Task::new("step", "The solution", step_label(experiment, attempt))
        }
        _ if let Some(task) = miss::task(state, experiment, attempt, act) => task,
        _ if !is_guided => alone(state, experiment, attempt, act),
        _ => {
            let buttons = help::button(state, experiment, attempt, act);
            Task { buttons, ..step(state, experiment, attempt) }
        }
    }
}

pub(super) fn button(
    class: &'static str,
    words: &str,
    action: Action,
    act: &Callback<Action>,
) -> Html {
    html! { <button {class} type="button" onclick={emits(act, action)}>{ words }</button> }
}

fn ask(experiment: &Experiment, bet: &Bet, act: &Callback<Action>) -> Task {
    let id = &experiment.id;
    let options = order::shown(id, &bet.options, |option| &option.text)
        .into_iter()
        .map(|(index, option)| button("btn", &option.text, Action::Bet(id.clone(), index), act));
    let buttons = html! { <>{ for options }{ button("btn btn-quiet", "No bet", Action::SkipBet(id.clone()), act) }</> };
    Task { buttons, ..Task::new("bet", "Your bet", capital(&bet.question)) }
}

/// The goal of an experiment whose moves the reader is to find.
fn alone(
    state: &Controller,
    experiment: &Experiment,
    attempt: &Attempt,
    act: &Callback<Action>,
) -> Task {
    let timeline = state.session().run.timeline.borrow();
    let is_untouched = attempt.moves(&timeline).is_empty();
    let how = match attempt.state {
        _ if state.session().view_state.playing => "",
        _ if attempt.waits_every_us(&timeline).is_some() => {
            "You pick the moment: move now, or press Play to go on a little."
        }
        Try::Waiting => "Your move, or press Play to go on.",
        _ if timeline.clock().is_manual() => "Your move.",
        _ if is_untouched && attempt.due(&timeline).is_some() => "Your move.",
        _ if is_untouched && attempt.next_wait_us(&timeline).is_some() => {
            "Press Play. The run will wait for you."
        }
        _ => "Make a move, or press Play.",
    };
    // The mistake behind a miss may lie further back than the move that the reader has just undone.
    let offers_undo = attempt.misses > 0 && !is_untouched;
    let buttons = html! {
        <>
            if offers_undo { { button("btn btn-quiet", "Undo", Action::Undo, act) } }
            { help::button(state, experiment, attempt, act) }
        </>
    };
    Task { how: how.to_owned(), buttons, ..Task::new("open", "Your goal", &attempt.coaching.aim) }
}

/// The replay, or else a link to the explanation. On a phone the playground collapses to reveal that.
fn why(experiment: &Experiment, attempt: &Attempt, act: &Callback<Action>) -> Html {
    let has_run = experiment.history.is_none()
        && experiment.search.as_ref().is_none_or(|search| search.finds);
    if has_run || !attempt.coaching.why.is_empty() {
        return html! { <button class="btn" id="why" type="button" onclick={emits(act, Action::Why)}>{ "Why?" }</button> };
    }
    let leave = act.reform(|_: MouseEvent| Action::PhoneSheet(PhoneSheet::Collapsed));
    html! { <a class="btn task-why" href={format!("#experiment-{}-happened", experiment.id)} onclick={leave}>{ "Why?" }</a> }
}

/// The button that takes the reader to a search's result: its run, or what it shows that there is none.
pub fn to_result(state: &Controller, experiment: &Experiment, act: &Callback<Action>) -> Html {
    let has_run = state.session().explore.asked.as_ref().and_then(Asked::found).is_some();
    let act = act.clone();
    let onclick = move |_| {
        act.emit(Action::PhoneSheet(if has_run {
            PhoneSheet::Expanded
        } else {
            PhoneSheet::Collapsed
        }));
        act.emit(Action::Explore(if has_run { Exploring::Open } else { Exploring::Read }));
    };
    if has_run {
        return html! { <button class="btn btn-main to-result" type="button" {onclick}>{ "Watch it" }</button> };
    }
    let href = format!("#experiment-{}-happened", experiment.id);
    html! { <a class="btn btn-main to-result" {href} {onclick}>{ "Read what that shows" }</a> }
}

fn search(
    state: &Controller,
    experiment: &Experiment,
    attempt: &Attempt,
    act: &Callback<Action>,
) -> Task {
    if state.has_unseen_result(experiment) {
        let has_run = state.session().explore.asked.as_ref().and_then(Asked::found).is_some();
        let words = match (state.beats(), has_run) {
            ([], true) => "The search has found a run.",
            ([], false) => "Within its bounds, the search has found no such run.",
            (_, true) => "A run beats the fix.",
            (_, false) => "No run in this search beats the fix.",
        };
        let buttons = html! {
            <>
                { to_result(state, experiment, act) }
                if has_run { { why(experiment, attempt, act) } }
            </>
        };
        return Task { buttons, ..Task::new("result", "The result", words) };
    }
    if state.is_met(experiment) {
        let how = match state.session().explore.asked.as_ref().and_then(|asked| asked.found()) {
            Some(_) => "Press \u{201c}Play this run\u{201d} to see it step by step.",
            None => "",
        };
        let (look, label) = match (state.beats(), how) {
            ([], _) => ("reached", "Goal reached"),
            (_, "") => ("reached", "No run in this search beats the fix"),
            _ => ("astray", "A run beats the fix"),
        };
        return Task {
            how: how.to_owned(),
            buttons: why(experiment, attempt, act),
            ..Task::new(look, label, "")
        };
    }
    let search = Action::Explore(Exploring::Goal(experiment.id.clone()));
    let buttons = html! {
        if !state.session().explore.is_running() {
            { button("btn btn-main", "Start the search", search, act) }
            { help::button(state, experiment, attempt, act) }
        }
    };
    match state.session().search_miss(experiment) {
        Some(says) => Task { buttons, ..Task::new("short", "Not yet", says) },
        None => Task { buttons, ..Task::new("step", "Your task", step_label(experiment, attempt)) },
    }
}

fn reached(
    state: &Controller,
    experiment: &Experiment,
    attempt: &Attempt,
    act: &Callback<Action>,
) -> Task {
    let placed = state.placed_bet(&experiment.id);
    let right = attempt
        .settled
        .zip(experiment.bet.as_ref())
        .and_then(|(right, bet)| bet.options.get(usize::from(right)));
    let (words, how) = match (placed, right) {
        (Some(_), Some(right)) if placed == attempt.settled => {
            ("You called it:", right.text.as_str())
        }
        (Some(_), Some(right)) => ("You lost your bet. The answer:", right.text.as_str()),
        (Some(_), None) if attempt.is_bet_void => ("Your bet was about another way there.", ""),
        (Some(_), None) if experiment.bet.is_some() => ("Play on to settle your bet.", ""),
        _ => ("", ""),
    };
    let figures = achievement::line(attempt);
    if attempt.is_solution {
        let buttons =
            button("btn btn-main", "Your turn", Action::SetUp(experiment.id.clone()), act);
        return Task {
            how: how.to_owned(),
            figures,
            buttons,
            ..Task::new("reached", "The solution reached the goal", words)
        };
    }
    let buttons = why(experiment, attempt, act);
    Task { how: how.to_owned(), figures, buttons, ..Task::new("reached", "Goal reached", words) }
}

fn step_label<'a>(experiment: &'a Experiment, attempt: &'a Attempt) -> &'a str {
    let step = experiment.steps.get(attempt.reached.done as usize).or(experiment.steps.last());
    let aim = Some(&attempt.coaching.aim).filter(|aim| !aim.is_empty());
    step.or(aim).unwrap_or(&experiment.title)
}

fn step(state: &Controller, experiment: &Experiment, attempt: &Attempt) -> Task {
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
        let setting = param_label(index, &timeline);
        let value =
            value_in_words(timeline.setup().algorithm.params().get(usize::from(index)), value);
        return Task::new("step", label, format!("Set \u{201c}{setting}\u{201d} to {value}."));
    }

    if is_asked_for
        && let Some(Intervention::Network { scope, conditions: Some(wanted) }) =
            attempt.due(&timeline)
        && let Latency::Fixed(latency_us) = wanted.latency
        && wanted.latency != timeline.clock().network().at(*scope).latency
    {
        return Task::new(
            "step",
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
        (Some(what), ..) => instruction(what, &timeline),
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
        if is_passed_over { &attempt.coaching.aim } else { step_label(experiment, attempt) };
    Task { how, ..Task::new("step", label, sentence(words)) }
}

fn sentence(words: &str) -> String {
    if words.ends_with(['.', '?', '!']) { words.to_owned() } else { format!("{words}.") }
}

fn param_label(index: u16, timeline: &Timeline) -> &'static str {
    timeline.setup().algorithm.params().get(usize::from(index)).map_or("", |spec| spec.label)
}

/// How to cut off the smaller of two sides. More sides than two are listed.
fn partition(groups: &[u8], names: Names) -> String {
    if groups.len() == 2 {
        return "Press Partition, and then either node.".to_owned();
    }
    let Some(which) = smaller_side(groups, names) else {
        let sides = crate::scenario::export::groups_in_words(groups, names);
        return format!("Press Partition, and divide the nodes: {sides}.");
    };
    format!("Press Partition, and cut off {which}.")
}

/// How to make a move.
fn instruction(what: &Intervention, timeline: &Timeline) -> String {
    let world = timeline.clock().world();
    let algorithm = world.algorithm();
    let entry = match what {
        Intervention::Do(Choice::Param { .. }) => return "Use the marked setting.".to_owned(),
        Intervention::Network { .. } => {
            return "Change the network in the experiment's settings.".to_owned();
        }
        Intervention::Do(Choice::Partition(groups)) => return partition(groups, world.names()),
        Intervention::Do(Choice::Heal) => return "Press Heal.".to_owned(),
        Intervention::Manual(true) => return String::new(),
        Intervention::Manual(false) => {
            return "Press \u{201c}Let the clock deliver\u{201d}.".to_owned();
        }
        Intervention::Do(Choice::Command { call, .. }) => {
            let commands = algorithm.commands();
            let Some(spec) = commands.get(usize::from(call.command)) else { return String::new() };
            let named = spec.arguments.iter().zip(&call.arguments);
            let arguments: Vec<String> =
                named.map(|((name, _), value)| format!("{name}: {value}")).collect();
            let with = if arguments.is_empty() {
                String::new()
            } else {
                format!(" ({})", arguments.join(", "))
            };
            format!("\u{201c}{}\u{201d}{with}", spec.label)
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
        Target::Link(..) => "the marked link".to_owned(),
        Target::Message(_) | Target::Cluster => "the marked message".to_owned(),
    };
    format!("Select {target}, and choose {entry}.")
}
