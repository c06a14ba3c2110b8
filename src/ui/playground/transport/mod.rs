//! The transport: play, step, rewind, speed, branches, and the scrubber with its marks.

mod branches;
mod marks;

use crate::scenario::words::thousands;
use crate::sim::Timeline;
use crate::ui::widgets::part::part;
use crate::ui::widgets::svg::{self, icon};
use marks::{MarksProps, span_us, stops};
use presenter::action::{Action, Look, SPEED_AUTO, SPEEDS};
use presenter::run::Run;
use presenter::time::format_time;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// Page Up and Page Down move by `1 / PAGES` of the scrubber's span.
const PAGES: u64 = 10;

/// What [`view`] shows.
#[derive(PartialEq)]
pub struct TransportProps {
    /// The run, at the present moment.
    pub run: Run,
    /// Whether time passes, and how fast.
    pub look: Look,
    /// When the compared runs diverge, in virtual microseconds.
    pub parted_us: Option<u64>,
    /// Whether it has the lab's buttons for marks, and counts steps.
    pub is_lab: bool,
    /// Whether time in which nothing moves is being skipped.
    pub is_skipping: bool,
    /// Where actions go.
    pub act: Callback<Action>,
}

/// The transport.
pub fn view(props: &TransportProps) -> Html {
    let timeline = props.run.timeline();
    let (now_us, steps, (end_steps, end_us)) =
        (timeline.now_us(), timeline.step_count(), timeline.end());
    let span_us = span_us(end_us);
    let act = &props.act;
    // Every seek renders the transport again, so a thumb dragged past the end snaps back.
    let oninput = act.reform(move |event: InputEvent| {
        let time_us = event.target_unchecked_into::<HtmlInputElement>().value().parse();
        Action::SeekTime(time_us.unwrap_or(0).min(end_us))
    });
    let onkeydown = scrubber_keys(act, now_us, end_us, span_us);
    let play = if props.look.playing { ("Pause", "#i-pause") } else { ("Play", "#i-play") };
    let press = |action: fn() -> Action| Some(act.reform(move |_| action()));
    let at_end = steps >= end_steps;
    html! {
        <div class="pg-transport" role="group" aria-label="Time">
            <div class="keys">
                if props.is_lab { { key("Previous mark", "", "#i-prev", mark_before(&timeline).map(|step| seek(act, step))) } }
                { key("Step back", "Back", "#i-back", press(|| Action::StepBack).filter(|_| steps > 0)) }
                <button class="btn btn-main" id="play" type="button" aria-label={play.0} onclick={press(|| Action::TogglePlay)}>
                    { icon(play.1) }<span class="key-word">{ play.0 }</span>
                </button>
                { key("Step", "Step", "#i-step", press(|| Action::Step)) }
                if props.is_lab { { key("Next mark", "", "#i-next", mark_after(&timeline).map(|step| seek(act, step))) } }
            </div>
            <div class="scrub">
                { part(MarksProps { run: props.run.at_step(), span_us, parted_us: props.parted_us }, marks::drawn) }
                <input class="range" type="range" min="0" max={span_us.to_string()} value={now_us.to_string()} aria-label="Moment of the run"
                    aria-valuetext={format!("{}, step {steps} of {end_steps}", format_time(now_us))} {oninput} {onkeydown}/>
            </div>
            <p class="readout" data-skipping={props.is_skipping.then_some("")}>
                <b class="num">{ format_time(now_us) }</b><span class="num">{ readout(steps, end_steps, at_end) }</span>
                <i aria-hidden="true">{ "skipping ahead" }</i>
            </p>
            { part(ChoicesProps { run: props.run.at_step(), speed: props.look.speed, act: act.clone() }, choices) }
        </div>
    }
}

fn readout(steps: u64, end_steps: u64, at_end: bool) -> String {
    let (steps, end_steps) = (thousands(steps), thousands(end_steps));
    if at_end { format!("step {steps}") } else { format!("step {steps} of {end_steps}") }
}

fn seek(act: &Callback<Action>, step: u64) -> Callback<MouseEvent> {
    act.reform(move |_| Action::SeekStep(step))
}

/// A transport button. It stays focusable when disabled, so that the focus is not lost.
fn key(
    label: &'static str,
    word: &'static str,
    icon: &'static str,
    onclick: Option<Callback<MouseEvent>>,
) -> Html {
    let off = onclick.is_none().then_some("true");
    html! {
        <button class="btn" type="button" aria-label={label} title={label} aria-disabled={off} {onclick}>
            { svg::icon(icon) }<span class="key-word">{ word }</span>
        </button>
    }
}

/// The step after the last mark before the present.
fn mark_before(timeline: &Timeline) -> Option<u64> {
    let steps = timeline.step_count();
    stops(timeline).rev().find(|stop| *stop < steps)
}

/// The step after the next mark.
fn mark_after(timeline: &Timeline) -> Option<u64> {
    let steps = timeline.step_count();
    stops(timeline).find(|stop| *stop > steps)
}

/// On the scrubber the arrow keys step from event to event, and not by a millisecond.
fn scrubber_keys(
    act: &Callback<Action>,
    now_us: u64,
    end_us: u64,
    span_us: u64,
) -> Callback<KeyboardEvent> {
    let act = act.clone();
    Callback::from(move |event: KeyboardEvent| {
        let page_us = span_us / PAGES;
        let action = match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => Action::StepBack,
            "ArrowRight" | "ArrowUp" => Action::Step,
            "Home" => Action::SeekStep(0),
            "End" => Action::SeekTime(end_us),
            "PageUp" => Action::SeekTime((now_us + page_us).min(end_us)),
            "PageDown" => Action::SeekTime(now_us.saturating_sub(page_us)),
            _ => return,
        };
        event.prevent_default();
        act.emit(action);
    })
}

#[derive(PartialEq)]
struct ChoicesProps {
    /// Changes only when an event happens.
    run: Run,
    speed: u8,
    act: Callback<Action>,
}

/// The branch and speed selectors, and a shortcut to the first violation.
fn choices(props: &ChoicesProps) -> Html {
    let timeline = props.run.timeline();
    let first_broken =
        timeline.record().violations.iter().map(|violation| violation.step + 1).min();
    let first_broken = first_broken.filter(|step| *step != timeline.step_count());
    let onchange = props.act.reform(|event: Event| {
        Action::Speed(
            event.target_unchecked_into::<HtmlSelectElement>().value().parse().unwrap_or(0),
        )
    });
    html! {
        <div class="transport-set">
            if let Some(step) = first_broken {
                <button class="btn btn-fault" type="button" aria-label="First violation" onclick={seek(&props.act, step)}>
                    { icon("#i-warn") }<span class="key-word">{ "First violation" }</span>
                </button>
            }
            if timeline.branches().len() > 1 {
                { branches::menu(&timeline, &props.act) }
            }
            <label class="sr-only" for="speed">{ "Speed" }</label>
            <select class="select" id="speed" title="Speed" {onchange}>
                <option value={SPEED_AUTO.to_string()} selected={props.speed == SPEED_AUTO}>{ "Auto" }</option>
                { for (0u8..).zip(SPEEDS).map(|(index, (_, _, name))| html! {
                    <option value={index.to_string()} selected={index == props.speed}>{ *name }</option>
                }) }
            </select>
        </div>
    }
}
