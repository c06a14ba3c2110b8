//! The task's panel after a try that has not reached the goal: the reason, and the ways on.

use super::help;
use super::task::{Task, button};
use crate::lessons::Experiment;
use presenter::action::Action;
use presenter::controller::experiment::{Attempt, Try};
use presenter::controller::{Controller, account};
use yew::prelude::*;

/// `None` while the try is under way, or the guide has a move to name.
pub fn task(
    state: &Controller,
    experiment: &Experiment,
    attempt: &Attempt,
    act: &Callback<Action>,
) -> Option<Task> {
    let timeline = state.session().run.timeline.borrow();
    let is_guided = attempt.is_guided(&timeline);

    let task = match &attempt.state {
        Try::Missed(miss) if miss.is_over => Task::new("missed", "Missed", &miss.says),
        _ if state.session().view_state.playing
            || (attempt.has_asked(&timeline) && !attempt.is_lost()) =>
        {
            return None;
        }
        Try::Missed(miss) => Task::new("short", "Not yet", &miss.says),
        Try::Open(lack) if !is_guided || attempt.due(&timeline).is_none() => {
            Task::new("short", "Still open", lack)
        }
        _ if is_guided && attempt.is_lost() => {
            Task::new("short", "Still open", account::lack(attempt, experiment, &timeline)?)
        }
        _ => return None,
    };

    // Where the reader has only let the chance go by, Undo takes back the time.
    let can_undo = attempt.is_over() || !attempt.moves(&timeline).is_empty();
    let can_go_on = attempt.state.miss().is_some_and(|miss| !miss.is_over);
    let buttons = html! {
        <>
            if can_undo { { button("btn", "Undo", Action::Undo, act) } }
            if can_go_on {
                { button("btn", "Go on", Action::Play, act) }
            } else {
                { button("btn", "Start over", Action::StartOver, act) }
            }
            { help::button(state, experiment, attempt, act) }
        </>
    };
    Some(Task { buttons, ..task })
}
