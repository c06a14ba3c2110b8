//! What an experiment's card shows once it is set up: the settings that it needs, a checklist, and
//! a status line.

use super::experiments::Attempt;
use super::panels::settings;
use super::{Playground, format_time};
use crate::lessons::{Experiment, NetworkSetting};
use crate::sim::{Choice, Scope, Timeline};
use crate::ui::action::Action;
use crate::ui::page;
use crate::ui::part::part;
use crate::ui::run::Run;
use crate::ui::svg::icon;
use yew::prelude::*;

/// The least that a run goes on before the card suggests starting over, in virtual microseconds.
const PATIENCE_US: u64 = 4_000_000;

/// The parts of a card that follow the run. Empty before the reader has done anything.
#[derive(Default)]
pub struct Card {
    /// Settings and checklist.
    pub body: Html,
    /// How far the reader is.
    pub status: String,
}

/// The card of an experiment at this moment.
pub fn of(playground: &Playground, experiment: &Experiment) -> Card {
    let was_reached = playground.progress.reached.contains_key(&experiment.id);
    let attempt = playground.attempt.as_ref().filter(|attempt| attempt.is_at(&experiment.id));
    let (Some(attempt), Some(run)) = (attempt, &playground.run) else {
        let status = if was_reached { "You have reached this goal." } else { "" };
        return Card { status: status.to_owned(), ..Card::default() };
    };
    let run = run.handle().at_step();
    let mut status = status(experiment, attempt, &run, was_reached);
    if !experiment.goal.is_empty() && !attempt.is_shown() && attempt.reached().reached_us.is_none()
    {
        status.push_str(advice(playground, experiment, &run.timeline()));
    }
    let (params, network) = (experiment.controls.clone(), experiment.network.clone());
    let body = html! {
        <div>
            if experiment.has_settings() {
                { part(ControlsProps { run, params, network, act: playground.act.clone() }, controls) }
            }
            // A single step is the goal itself, which the card already states.
            if experiment.steps.len() > 1 {
                { checklist(&experiment.steps, attempt.reached().done) }
            }
        </div>
    };
    Card { body, status }
}

#[derive(PartialEq)]
struct ControlsProps {
    run: Run,
    params: Vec<u16>,
    network: Vec<(Scope, NetworkSetting)>,
    act: Callback<Action>,
}

fn controls(ControlsProps { run, params, network, act }: &ControlsProps) -> Html {
    let params = params.iter().map(|index| settings::control(run, *index, act));
    let network = network.iter().map(|setting| settings::network_control(run, *setting, act));
    html! {
        <div class="experiment-settings" role="group" aria-label="Settings for this experiment">{ for params.chain(network) }</div>
    }
}

fn checklist(steps: &[String], done: u32) -> Html {
    let item = |(index, label): (u32, &String)| {
        let is_done = index < done;
        html! {
            <li data-done={is_done.then_some("")} aria-current={if index == done { "step" } else { "false" }}>
                { icon("#i-check") }{ label }<span class="sr-only">{ if is_done { " (done)" } else { "" } }</span>
            </li>
        }
    };
    html! { <ol class="experiment-steps">{ for (0..).zip(steps).map(item) }</ol> }
}

/// Whether the run's last event was a client's request.
pub fn is_after_request(timeline: &Timeline) -> bool {
    let last = timeline.record().trace.events().next_back();
    last.is_some_and(|event| matches!(event.choice(), Some(Choice::Command { .. })))
}

/// Shows in the playground whether the goal is reached, since the card may be out of sight.
pub fn mark_playground(attempt: Option<&Attempt>) {
    let is_reached =
        attempt.is_some_and(|one| !one.is_shown() && one.reached().reached_us.is_some());
    if let Some(root) = page::playground() {
        // The attribute name is valid, so this cannot fail.
        let _ = root.toggle_attribute_with_force("data-reached", is_reached);
    }
}

/// What to do if the run is getting no closer to the goal. Follows the status.
fn advice(playground: &Playground, experiment: &Experiment, timeline: &Timeline) -> &'static str {
    let acted_us = timeline.journal().last().map_or(0, |entry| entry.at.time_us);
    let idle_us = timeline.now_us().saturating_sub(acted_us.max(playground.opened_at_us()));
    if !playground.look.playing && (timeline.broke_now() || is_after_request(timeline)) {
        " The run is paused: press play when you're ready."
    } else if idle_us > PATIENCE_US.max(2 * experiment.lasts_us.unwrap_or(0)) {
        " Missed the moment? Rewind, or set it up again."
    } else {
        ""
    }
}

fn status(experiment: &Experiment, attempt: &Attempt, run: &Run, was_reached: bool) -> String {
    if experiment.search.is_some() {
        let status = if was_reached {
            "Reached. Try a search of your own."
        } else {
            "Under way: press Search."
        };
        return status.to_owned();
    }
    let (done, steps) = (attempt.reached().done as usize, experiment.steps.len());
    let again = if was_reached { " again" } else { "" };
    match (attempt.reached().reached_us.map(format_time), attempt.is_shown()) {
        (Some(time), true) => format!("The solution reached the goal at {time}. Your turn."),
        (Some(time), false) => format!("Reached at {time}."),
        (None, true) => "The solution is playing.".to_owned(),
        (None, false) => match experiment.goal.wrong_param(&run.timeline()) {
            Some(spec) if done == steps => {
                format!("Almost: the goal needs a different value for “{}”.", spec.label)
            }
            _ if steps > 1 => format!("Under way{again}: {done} of {steps} steps done."),
            _ => format!("Under way{again}."),
        },
    }
}
