//! The title bar: the algorithm and its setup, Reset, Settings, Share, and the list of tools.

use super::panels::share::Link;
use super::{algorithms, calm, tabs};
use crate::scenario::compare::Difference;
use crate::sim::Intervention;
use crate::ui::browser::page;
use crate::ui::pictures::stage::tools::target_pointer;
use crate::ui::widgets::flag::flag;
use crate::ui::widgets::markup::emits;
use crate::ui::widgets::svg::icon;
use presenter::action::{Action, ClickTarget, Tab};
use presenter::controller::Controller;
use presenter::run::Run;
use std::rc::Rc;
use yew::prelude::*;

/// The title bar. Style sheets decide which of the buttons for embedding and presenting are seen.
pub fn view(state: &Controller, act: &Callback<Action>) -> Html {
    let (run, is_listing) = (state.session().run.handle(), state.session().panels.is_listing);
    let here = run.clone();
    let difference = state.session().comparison.difference();
    // Build the link on click, since the position changes every frame.
    let leave = Callback::from(move |event: MouseEvent| link_to_now(&here, difference, &event));
    let shows_all = state.session().local_view().is_none();
    let reset = act.reform(|_: MouseEvent| {
        // There the button goes with the moves.
        if calm::is_on() {
            page::focus_on("play");
        }
        Action::Reset
    });
    html! {
        <div class="pg-title">
            { algorithms::list(state, act) }
            { scenario(state) }
            if shows_all && state.puzzle().is_none() { { rules_off(state, act) } }
            if shows_all && run.timeline().clock().is_manual() && state.session().story().is_none() {
                <button class="btn btn-quiet pg-manual" type="button" aria-disabled={run.locks(&Intervention::Manual(false)).map(|_| "true")}
                    onclick={emits(act, Action::Do(Intervention::Manual(false)))}>
                    { "Let the clock deliver" }{ target_pointer(state.session().view_state.click_target == Some(ClickTarget::Clock)) }
                </button>
            }
            if !state.lesson().tour.is_empty() && state.session().tour().is_none() {
                <a class="btn btn-quiet pg-tour" href="#story">{ icon("#i-play") }{ "Story" }</a>
            }
            <button class="btn btn-quiet" id="reset" type="button" onclick={reset}>{ icon("#i-reset") }{ "Reset" }</button>
            if state.offers(Tab::Settings) { { settings(state, act) } }
            if state.offers(Tab::Share) {
                <button class="btn btn-quiet" id="share" type="button" onclick={emits(act, Action::Tab(Tab::Share))}>{ "Share" }</button>
            }
            <button class="btn btn-quiet pg-panels" type="button" data-switch="panels">{ "Panels" }</button>
            <button class="btn btn-quiet present-out" type="button" data-switch="present">{ "Stop presenting" }</button>
            <a class="btn btn-quiet pg-out" href="./" target="_blank" rel="noopener" onclick={leave}>{ "Open in Faultline" }</a>
            if state.session().panels.is_lab && (state.has_text() || state.is_presenting()) {
                <button class="btn btn-main" id="leave-lab" type="button" onclick={emits(act, Action::Lab(false))}>{ "Leave the lab" }</button>
            }
            <button class="btn btn-quiet" id="tools" type="button" aria-expanded={is_listing.to_string()} onclick={emits(act, Action::Tools(!is_listing))}>
                { "Tools" }{ icon("#i-down") }
            </button>
            if is_listing { { tools(state, act) } }
        </div>
    }
}

/// The reader's setup, or else the scenario's title. A node's view shows neither.
fn scenario(state: &Controller) -> Html {
    if state.session().local_view().is_some() {
        return html! { <span class="pg-scenario"/> };
    }
    if let Some(setup) = state.setup_title() {
        return html! {
            <span class="pg-scenario" data-setup="" title={setup.clone()}>{ setup }{ flag("#pg-body", "data-setup") }</span>
        };
    }

    // A scenario's title may describe a state that the reader has since changed.
    let run = &state.session().run;
    let is_changed = run.timeline.borrow().journal().len() > run.scenario.journal.len();
    html! { <span class="pg-scenario" key={&*run.title} data-changed={is_changed.then_some("")}>{ AttrValue::from(Rc::clone(&run.title)) }</span> }
}

fn settings(state: &Controller, act: &Callback<Action>) -> Html {
    let is_open = state.session().open_tool() == Some(Tab::Settings);
    let action = if is_open { Action::CloseTab } else { Action::Tab(Tab::Settings) };
    html! {
        <button class="btn btn-quiet" id="settings" type="button" aria-label="Settings" aria-expanded={is_open.to_string()} onclick={emits(act, action)}>
            { icon("#i-settings") }<span>{ "Settings" }</span>
        </button>
    }
}

/// How many safety rules the reader has turned off. Those that the scenario turns off are its subject.
fn rules_off(state: &Controller, act: &Callback<Action>) -> Html {
    let timeline = state.session().run.timeline.borrow();
    let now = timeline.clock().world().params();
    // A search may start from other rules than its scenario has.
    let start = if state.has_free_setup() {
        state.session().run.as_given()
    } else {
        Rc::clone(&state.session().run.scenario)
    };
    let given = &start.params;
    let specs = (0u16..).zip(timeline.setup().algorithm.params());
    let is_own = state.session().run.source.base.is_some() && !state.session().panels.is_lab;
    let off = specs.filter(|(index, spec)| {
        spec.protects().is_some() && now.value(*index) == 0 && !(is_own && given.value(*index) == 0)
    });
    let words = match off.count() {
        0 => return Html::default(),
        1 => "1 rule off".to_owned(),
        off => format!("{off} rules off"),
    };
    html! { <button class="btn btn-quiet rule-off" type="button" onclick={emits(act, Action::Tab(Tab::Settings))}>{ words }</button> }
}

fn tools(state: &Controller, act: &Callback<Action>) -> Html {
    let onkeydown = act.filter_reform(|event: KeyboardEvent| {
        (event.key() == "Escape").then(|| {
            event.prevent_default();
            page::focus_on("tools");
            Action::Tools(false)
        })
    });
    let onkeydown = Callback::from(move |event| _ = onkeydown.emit(event));
    html! {
        <>
            <div class="tools-backdrop" onclick={emits(act, Action::Tools(false))}></div>
            <div class="tools" role="group" aria-label="Tools" {onkeydown}>
                { super::presenting::list(state, act) }
                { calm::menu(state, act) }
                { tabs::groups(state, None, act) }
                <div class="tools-ways">
                    if !state.session().panels.is_lab && state.puzzle().is_none() {
                        <button class="tool" type="button" onclick={emits(act, Action::Lab(true))}>
                            { "Open the lab " }<small>{ "stage, timeline, and a tool at once" }</small>
                        </button>
                    }
                    <button class="tool pg-present" type="button" data-switch="present" onclick={emits(act, Action::Tools(false))}>
                        { "Present " }<small>{ "large, for a room" }</small>
                    </button>
                </div>
            </div>
        </>
    }
}

/// Points the clicked link at the run's current moment.
fn link_to_now(here: &Run, difference: Option<Difference>, event: &MouseEvent) {
    let link = event
        .target_dyn_into::<web_sys::Element>()
        .and_then(|element| element.closest("a").ok().flatten());
    if let (Some(link), Ok(address)) =
        (link, Link::of_compared(here, here.extras.note.clone(), difference))
    {
        // The attribute name is a valid one.
        let _ = link.set_attribute("href", &address.address());
    }
}
