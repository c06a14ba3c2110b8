//! The parts of two compared runs: their names, costs, captions, and diagrams, and where they diverge.

use super::caption::{self, CaptionStripProps};
use super::picture;
use super::promise::is_alarming;
use super::wires::Wires;
use crate::lessons::mention::Roster;
use crate::lessons::views::breaches;
use crate::scenario::compare::Difference;
use crate::ui::widgets::markup::emits;
use crate::ui::widgets::part::part;
use presenter::action::{Action, Comparing, Side};
use presenter::controller::Controller;
use presenter::controller::comparison::table::cost;
use presenter::controller::comparison::{SplitView, range_in_words};
use presenter::controller::editor::Chip;
use presenter::run::Run;
use presenter::time::format_time;
use presenter::units::param_in_words;
use presenter::words;
use std::rc::Rc;
use yew::prelude::*;

/// The names of both runs, the reader's first.
pub fn names(state: &Controller, split: &SplitView) -> [String; 2] {
    [Side::Mine, Side::Other].map(|side| name(state, split, side))
}

/// Names a side's run by how it differs from the other.
fn name(state: &Controller, split: &SplitView, side: Side) -> String {
    let run = if side == Side::Other { &split.there } else { &split.here };
    match split.difference {
        fix if state.is_beside_fix()
            && let Some(label) = state.fix_label(fix) =>
        {
            let name = if side == Side::Other { label } else { "Without the fix" };
            name.to_owned()
        }
        // With the reader's settings, the algorithm may go by another name.
        Difference::Algorithm(_)
            if side == Side::Mine
                && let Some(preset) = state.preset() =>
        {
            preset.name
        }
        Difference::Param { index, .. } => {
            let timeline = run.timeline();
            let spec = timeline.setup().algorithm.params().get(usize::from(index));
            let value = timeline.clock().world().params().value(index);
            spec.map(|spec| format!("{}: {}", spec.label, param_in_words(spec, value)))
                .unwrap_or_default()
        }
        Difference::Range(_) => range_in_words(run.timeline().clock().world()).unwrap_or_default(),
        Difference::Algorithm(_) => run.scenario.entry().map_or("", |entry| entry.name).to_owned(),
        Difference::Seed(_) => format!("seed {}", run.scenario.seed),
        Difference::Without(gesture, _) => {
            let timeline = split.here.timeline();
            let chip = Chip::at(gesture, &timeline.branch().journal);
            let noun = chip.map_or("move".to_owned(), |chip| chip.noun(timeline.clock().world()));
            format!("{} the {noun}", if side == Side::Other { "Without" } else { "With" })
        }
    }
}

/// What stands under the two stages: each run's name and caption, and where the runs diverge.
pub fn words(
    state: &Controller,
    split: &SplitView,
    own_caption: Option<Html>,
    act: &Callback<Action>,
) -> Html {
    let other_caption = own_caption.is_some().then(|| caption(state, split));
    html! {
        <div class="halves" key="halves">
            <div class="half">{ head(state, split, Side::Mine, act) }{ for own_caption }</div>
            <div class="half">{ head(state, split, Side::Other, act) }{ for other_caption }</div>
            { strip(split, state.is_beside_fix(), act) }
        </div>
    }
}

/// The diagrams of both runs, one above the other.
pub fn diagrams(state: &Controller, split: &SplitView, wires: &Wires) -> Html {
    let view_state = state.session().view_state;
    let diagram = |side, run: &Run, view_state, act| {
        html! {
            <div class="half-diagram">
                <h3>{ format!("{} · {}", title(side), name(state, split, side)) }</h3>
                { picture::diagram(run.clone(), view_state, (side, split.parted_us()), act) }
            </div>
        }
    };
    html! {
        <>
            { diagram(Side::Mine, &split.here, view_state, &wires.act) }
            { diagram(Side::Other, &split.there, split.look_of_other(view_state), &wires.on_other) }
        </>
    }
}

/// What style sheets call a side.
pub fn key(side: Side) -> &'static str {
    if side == Side::Other { "there" } else { "here" }
}

fn title(side: Side) -> &'static str {
    if side == Side::Other { "The other" } else { "This run" }
}

/// The header of one side.
fn head(state: &Controller, split: &SplitView, side: Side, act: &Callback<Action>) -> Html {
    let run = if side == Side::Other { &split.there } else { &split.here };
    let timeline = run.timeline();
    let (messages, bytes) = cost(&timeline);
    let broken = breaches(state.main_promise(), &timeline) as u64;
    let holds = if timeline.violations().is_empty() {
        "all invariants hold".to_owned()
    } else if broken == 0 {
        "its own promises hold".to_owned()
    } else {
        format!("{} broken", words::count(broken, "invariant"))
    };
    let costs =
        format!("{} · {} · ", words::count(messages, "message"), words::count(bytes, "byte"));
    html! {
        <div class="half-head" data-side={key(side)}>
            <button class="half-side" type="button" aria-pressed={(split.shown == side).to_string()} title="Show this one"
                onclick={emits(act, Action::Compare(Comparing::Panels(side)))}>{ title(side) }</button>
            { " " }<h3 class="half-name">{ name(state, split, side) }</h3>
            <p class="half-cost"><span class="half-sent">{ costs }</span><span class={(broken > 0).then_some("half-broken")}>{ holds }</span></p>
        </div>
    }
}

/// The strip that shows where the runs diverge, with buttons to go there and to end the comparison.
fn strip(split: &SplitView, is_beside_fix: bool, act: &Callback<Action>) -> Html {
    let says = match &split.parting {
        _ if split.is_behind => "The other run is catching up.".to_owned(),
        Some(parting) => {
            format!("The runs diverge at {}{}", format_time(parting.time_us), parting.in_words())
        }
        None => "No difference so far.".to_owned(),
    };
    let now_us = split.here.timeline().now_us();
    html! {
        <div class="parting">
            <p data-says="" tabindex="0">{ says }</p>
            if let Some(parting) = &split.parting {
                // Use `aria-disabled`, so that the button keeps the focus.
                <button class="btn parting-go" type="button" aria-disabled={(parting.time_us == now_us).then_some("true")}
                    onclick={emits(act, Action::Compare(Comparing::GoToParting))}>{ "Go there" }</button>
            }
            if is_beside_fix {
                <button class="btn btn-main" id="take-fix" type="button" onclick={emits(act, Action::Compare(Comparing::TakeFix))}>{ "Go on with the fix" }</button>
            }
            <button class="btn" type="button" aria-label="End the comparison" onclick={emits(act, Action::Compare(Comparing::End))}>{ "End" }</button>
        </div>
    }
}

/// The other run's caption. The scenario's note describes only the reader's run.
fn caption(state: &Controller, split: &SplitView) -> Html {
    let props = CaptionStripProps {
        extra_requests: 0,
        roster: Roster::default(),
        is_stale: false,
        said: split.said.clone(),
        is_alarming: split.said.as_ref().is_some_and(|said| {
            is_alarming(&said.record, state.main_promise(), &split.there.timeline())
        }),
        note: Rc::from(""),
        step: AttrValue::default(),
        speaks: true,
    };
    part(props, caption::strip)
}
