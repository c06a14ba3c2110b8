//! The experiment's task, under the caption: the goal or the current step, and then how it ended.
//! An audience can't see the card, so it is asked for its bet here.

use super::{card, finish, help, miss};
use crate::lessons::route::Next;
use crate::lessons::{Bet, Experiment, order};
use crate::sim::capital;
use crate::ui::pictures::stage::tools::target_pointer;
use crate::ui::widgets::flag::flag;
use crate::ui::widgets::markup::emits;
use presenter::action::{Action, Exploring, PhoneSheet, Tab};
use presenter::controller::Controller;
use presenter::controller::experiment::{Attempt, Instruction, Try};
use presenter::controller::search::Asked;
use yew::prelude::*;

const RACE: &str = "This is a race, so time is paused until you press Play.";

/// What the strip says.
pub(in crate::ui) struct Task {
    pub state: &'static str,
    pub label: String,
    pub words: String,
    pub how: String,
    /// Whether `how` tells of a lost bet, which must not look like a success.
    pub is_bet_lost: bool,
    /// Whether the words stand in the caption's place.
    pub is_alone: bool,
    pub buttons: Html,
}

impl Task {
    pub fn new(state: &'static str, label: impl Into<String>, words: impl Into<String>) -> Self {
        Task {
            state,
            label: label.into(),
            words: words.into(),
            how: String::new(),
            is_bet_lost: false,
            is_alone: false,
            buttons: Html::default(),
        }
    }

    pub fn view(self) -> Html {
        html! {
            <section class="task" key="task" aria-label="Your task" data-state={self.state}
                data-lost={self.is_bet_lost.then_some("")} data-alone={self.is_alone.then_some("")}>
                <p class="task-words">
                    <span class="task-label" data-says="">{ self.label }</span>{ " " }
                    <b data-says="">{ self.words }</b>{ " " }
                    <span class="task-how" data-says="">{ self.how }</span>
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
        if finish::is_core_done(state, experiment) {
            task.label += ", all core goals done";
        }
        task.buttons = html! { <>{ task.buttons }{ onward(state, experiment, attempt, act) }</> };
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
            Task::new("step", "The solution", attempt.step_label(experiment))
        }
        _ if let Some(task) = miss::task(state, experiment, attempt, act) => task,
        _ if !is_guided => alone(state, experiment, attempt, act),
        _ => {
            let buttons = help::button(state, experiment, attempt, act);
            let Instruction { label, words, how } = Instruction::of(state, experiment, attempt);
            Task { how, buttons, ..Task::new("step", label, words) }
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
        _ if state.session().view_state.playing && attempt.next == Next::Play && !is_untouched => {
            "Now watch."
        }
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

/// The button for the replay, if there is one.
fn why(experiment: &Experiment, attempt: &Attempt, act: &Callback<Action>) -> Html {
    let has_run = experiment.history.is_none()
        && experiment.search.as_ref().is_none_or(|search| search.finds);
    html! {
        if has_run || !attempt.coaching.why.is_empty() {
            <button class="btn" id="why" type="button" onclick={emits(act, Action::Why)}>{ "Why?" }</button>
        }
    }
}

/// The way on from a win. A reader's leads to the moral, and on a phone the playground collapses to
/// reveal that. An audience can't see the text, and gets the next experiment.
fn onward(
    state: &Controller,
    experiment: &Experiment,
    attempt: &Attempt,
    act: &Callback<Action>,
) -> Html {
    if state.is_presenting() {
        let next = super::presenting::onward(state, attempt.index + 1, "Next experiment", act);
        return next.unwrap_or_default();
    }
    let onclick = act.reform(|_: MouseEvent| Action::PhoneSheet(PhoneSheet::Collapsed));
    let href = format!("#experiment-{}-happened", experiment.id);
    html! { <a class="btn btn-main task-onward" {href} {onclick}>{ "Read on" }</a> }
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
        let words = match (state.is_outage(), has_run) {
            (false, true) => "The search has found a run.",
            (false, false) => "Within its bounds, the search has found no such run.",
            (true, true) => "A run beats the fix.",
            (true, false) => "No run in this search beats the fix.",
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
        let (look, label) = match (state.is_outage(), how) {
            (false, _) => ("reached", "Goal reached"),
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
        None => Task { buttons, ..Task::new("step", "Your task", attempt.step_label(experiment)) },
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
    let is_bet_lost = placed.is_some() && right.is_some() && placed != attempt.settled;
    let how = match (placed, right) {
        (_, Some(right)) if is_bet_lost => format!("You lost your bet. The answer: {}", right.text),
        (Some(_), Some(_)) => "You called it.".to_owned(),
        (Some(_), None) if attempt.is_bet_void => {
            "Your bet was about another way there.".to_owned()
        }
        (Some(_), None) if experiment.bet.is_some() => "Play on to settle your bet.".to_owned(),
        _ => String::new(),
    };

    let (label, buttons) = if attempt.is_solution {
        let again = Action::SetUp(experiment.id.clone());
        ("The solution reached the goal", button("btn btn-main", "Your turn", again, act))
    } else {
        ("Goal reached", why(experiment, attempt, act))
    };
    // Once the run has gone on, the sentence is no longer true of the picture.
    let is_alone = attempt.is_telling_win(&state.session().run.timeline.borrow());
    let words = attempt.achievement.sentence().filter(|_| is_alone).unwrap_or_default();
    Task { how, is_bet_lost, is_alone, buttons, ..Task::new("reached", label, words) }
}
