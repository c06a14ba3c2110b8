//! The task at a decision: the question, the reader's choice as it plays, and what the node does.

use super::task::Task;
use crate::ui::widgets::markup::emits;
use presenter::action::Action;
use presenter::controller::Controller;
use presenter::controller::decision::{Deciding, Phase};
use yew::prelude::*;

/// No option is called wrong: the one that the algorithm takes may be the harmful one.
pub(super) fn task(state: &Controller, decision: &Deciding, act: &Callback<Action>) -> Task {
    let option = |index: u8| {
        let words = decision.options.get(usize::from(index));
        words.map(|words| format!("{words}.")).unwrap_or_default()
    };
    let go_on = |class: &'static str, words: &'static str| {
        html! { <button {class} id="go-on" type="button" onclick={emits(act, Action::Decide(None))}>{ words }</button> }
    };

    match decision.phase {
        Phase::Answered(picked) if state.session().shows_copy() => {
            let consequence = state.session().consequence();
            let (look, class) =
                if consequence.is_some() { ("decided", "btn btn-main") } else { ("trying", "btn") };
            Task {
                how: consequence.unwrap_or("It plays on a copy of your run.").to_owned(),
                buttons: go_on(class, "Back to my run"),
                ..Task::new(look, "Your choice:", option(picked))
            }
        }
        Phase::Answered(picked) => {
            let label = match picked == decision.taken {
                true if decision.is_readers() => "Your choice:",
                true => "As you predicted:",
                false if decision.can_play(picked) => "With your run's settings:",
                false => "What it does:",
            };
            Task {
                how: decision.because.clone(),
                buttons: go_on("btn btn-main", "Go on"),
                ..Task::new("decided", label, option(decision.taken))
            }
        }
        Phase::Asked | Phase::Over => question(decision, act),
    }
}

fn question(decision: &Deciding, act: &Callback<Action>) -> Task {
    let button = |(index, words): (u8, &String)| {
        html! { <button class="btn" type="button" onclick={emits(act, Action::Decide(Some(index)))}>{ words }</button> }
    };
    let label = if decision.is_readers() { "You decide" } else { "Predict" };
    Task {
        buttons: (0u8..).zip(&decision.options).map(button).collect(),
        ..Task::new("bet", label, &decision.question)
    }
}
