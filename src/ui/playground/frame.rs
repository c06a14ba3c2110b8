//! The frame of the playground: which of its parts are drawn, and in which order.

use super::banner::{self, BannerProps};
use super::caption::{self, CaptionStripProps};
use super::guides::{self, GUIDES};
use super::panels::{PanelsProps, settings};
use super::promise::is_alarming;
use super::start::HiddenBody;
use super::story::STORY;
use super::transport;
use super::wires::Wires;
use super::{Host, calm, offer, picture, split_view, tabs, task, title};
use crate::lessons::mention::Roster;
use crate::ui::widgets::flag::flag;
use crate::ui::widgets::markup::emits;
use crate::ui::widgets::on_demand::waiting;
use crate::ui::widgets::part::keyed;
use crate::ui::widgets::svg::icon;
use presenter::action::{Action, PhoneSheet, Side, StageMode, Tab, ViewState};
use presenter::controller::Controller;
use presenter::controller::comparison::SplitView;
use presenter::narrator::caption::last_event;
use std::rc::Rc;
use yew::prelude::*;

/// The whole playground. A host may supply some of its parts.
pub fn view(
    state: &Controller,
    wires: &Wires,
    hidden_body: Option<&HiddenBody>,
    host: Option<&Host>,
) -> Html {
    if let Some(shown) = state.story_step() {
        let story = STORY.get().loaded();
        return story.map_or_else(waiting, |story| (story.view)(state, &shown, wires));
    }
    html! {
        <>
            <h2 class="sr-only">{ "Playground" }</h2>
            <a class="to-text" href="#main">{ "Back to the text (Escape)" }</a>
            { phone_sheet(state, &wires.act) }
            { hidden_body.map_or_else(|| body(state, wires, host), HiddenBody::view) }
        </>
    }
}

/// The parts below the title bar, and what the grid needs to know of them.
#[derive(Default)]
struct Parts {
    html: Html,
    /// What fills the evidence's slot: a `panel`, or something of the `host`.
    evidence: Option<&'static str>,
    /// Whether the words have a task or a walkthrough.
    has_task: bool,
}

fn body(state: &Controller, wires: &Wires, host: Option<&Host>) -> Html {
    let act = &wires.act;
    let shows_all = state.session().local_view().is_none();
    let split = state.session().comparison.split(&state.session().run).filter(|_| shows_all);
    let pair = split.as_ref().map(|split| split_view::key(split.shown));
    let Parts { html, evidence, has_task } = run(state, split, wires, host);
    let tool_room = match state.session().open_tool().filter(|_| shows_all) {
        Some(Tab::Settings) => Some("settings"),
        Some(_) if state.session().panels.is_tool_tall => Some("tall"),
        _ => None,
    };
    // An outage's wrong options belong to its task, and the network is where faults are made.
    let is_faultless =
        state.session().attempt().is_some_and(|attempt| attempt.solution.is_faultless())
            && !state.is_outage()
            && state.session().view_state.stage_mode != StageMode::Network;
    html! {
        <div class="pg-body" id="pg-body" data-calm={calm::phase(state)} data-evidence={evidence} data-words={if has_task { "task" } else { "caption" }}
            data-faultless={is_faultless.then_some("")} data-pair={pair} data-copy={state.session().shows_copy().then_some("")} data-eyes={state.session().local_view().map(|_| "")}
            data-tool={state.session().panels.tool().filter(|_| shows_all).map(|_| "")} data-tool-room={tool_room}
            data-chips={state.has_room_for_chips().then_some("")} data-opening={state.is_at_opening().then_some("")} data-tour={state.session().leader().map(|_| if state.session().why().is_some() { "why" } else { "" })}>
            { title::view(state, act) }
            { html }
            if !state.is_at_opening() { { flag(".lesson-head .lesson-tour", "data-begun") } }
            // These ask the page for more room.
            if evidence.is_some() { { flag(":root", "data-tall-dock") } }
            if pair.is_some() { { flag(".sandbox", "data-comparing") } }
            if tool_room == Some("settings") { { flag(".sandbox", "data-setting-up") } }
        </div>
    }
}

fn phone_sheet(state: &Controller, act: &Callback<Action>) -> Html {
    let is_open = state.session().view_state.phone_sheet == PhoneSheet::Expanded;
    let (sign, next, label) = match is_open {
        true => ("#i-prev", PhoneSheet::Collapsed, "Back to the "),
        false => ("#i-up", PhoneSheet::Expanded, "Open the playground: "),
    };
    let words = match &state.session().run.said {
        _ if is_open => "Text".into(),
        _ if let Some(seen) = state.session().local_view() => seen.thought.clone().into(),
        // The frame's sentence is in the text already, under its still.
        _ if state.still().is_some() => Rc::clone(&state.session().run.title).into(),
        Some(said) if said.is_outdated() => format!("{} {}", said.lead, said.say).into(),
        Some(said) => AttrValue::from(said.say.clone()),
        None if state.session().run.source.is_section() || state.session().attempt().is_some() => {
            Rc::clone(&state.session().run.title).into()
        }
        None => "The playground: break a real cluster".into(),
    };
    let said = state
        .session()
        .run
        .said
        .as_ref()
        .filter(|_| !is_open && state.session().local_view().is_none());
    let is_harm = said.is_some_and(|said| {
        is_alarming(&said.record, state.main_promise(), &state.session().run.timeline.borrow())
    });

    let is_playing = state.session().view_state.playing;
    let (play, play_sign) = if is_playing { ("Pause", "#i-pause") } else { ("Play", "#i-play") };
    let to = act.clone();
    let onclick = move |_| {
        if !is_playing {
            to.emit(Action::PhoneSheet(PhoneSheet::Expanded));
        }
        to.emit(Action::TogglePlay);
    };
    html! {
        <div class="dock" data-opening={state.is_at_opening().then_some("")}>
            <button class="dock-open" id="dock-open" type="button" aria-expanded={is_open.to_string()} aria-controls="pg-body"
                onclick={emits(act, Action::PhoneSheet(next))}>
                { icon(sign) }
                <span class="sr-only">{ label }</span>
                <span class="dock-words" data-harm={is_harm.then_some("")}>{ words }</span>
            </button>
            <button class="btn btn-main btn-icon dock-play" type="button" aria-label={play} {onclick}>{ icon(play_sign) }</button>
        </div>
    }
}

fn notice(notice: &str, act: &Callback<Action>) -> Html {
    html! {
        <div class="pg-notice" key="notice" role="alert">
            <p>{ notice }</p>
            <button class="btn btn-quiet btn-icon" type="button" aria-label="Close this message" onclick={emits(act, Action::Notice(None))}>
                { icon("#i-close") }
            </button>
        </div>
    }
}

/// All parts are keyed, so that components survive when the lab or another run opens or closes.
fn run(state: &Controller, split: Option<SplitView>, wires: &Wires, host: Option<&Host>) -> Parts {
    if let Some(replay) = &state.session().run.replay {
        let percent = replay.percent(&state.session().run.timeline.borrow());
        let html = html! {
            <div class="pg-wait">
                <p>{ format!("Replaying the run: {percent}%") }</p>
                if host.is_none() {
                    <button class="btn" type="button" onclick={emits(&wires.act, Action::StopReplay)}>{ "Start a new run instead" }</button>
                }
            </div>
        };
        return Parts { html, ..Parts::default() };
    }
    let guides = GUIDES.get().loaded();
    let missing = || guides::stand_in(&wires.on_loaded);
    if let Some(seen) = state.session().local_view() {
        let notice = state.notice().map(|words| notice(words, &wires.act));
        let html = guides.map(|guides| (guides.local_view)(state, seen, notice, &wires.act));
        return Parts { html: html.unwrap_or_else(missing), ..Parts::default() };
    }
    let (run, view_state, act) =
        (state.session().run.handle(), state.session().view_state, &wires.act);
    let panels = panels(state, split.as_ref(), wires);
    let diagram = || picture::own_diagram(state, act);
    let shown = state.session().panels.picture().filter(|_| split.is_none());
    let other_stage = split.as_ref().map(|split| {
        let mut there = split.there.clone();
        there.hides_headline = state.hides_headline();
        picture::stage(there, split.look_of_other(view_state), &wires.on_other)
    });
    let walkthrough = match guides {
        Some(guides) => (guides.walkthrough)(state, act),
        None => state.session().walkthrough().map(|_| missing()),
    };
    let caption =
        walkthrough.is_none().then(|| keyed("caption", caption_props(state), caption::strip));

    let mut parts = vec![
        keyed("banner", BannerProps { run: run.at_step(), act: act.clone() }, banner::view),
        picture::view(state, shown, other_stage, &panels, act),
    ];
    let mut words = Vec::new();
    let mut evidence = None;
    if let Some(split) = &split {
        words.extend(match guides {
            Some(guides) => Some((guides.pair)(state, split, caption, act)),
            None => walkthrough.is_none().then(missing),
        });
    } else {
        let own = host.and_then(|host| host.below).filter(|_| !state.session().panels.is_lab);
        let below = own.map(|draw| draw(&run)).or_else(|| picture::below(state, &panels));
        evidence = below.is_some().then_some(if own.is_some() { "host" } else { "panel" });
        parts.extend(below);
        words.extend(caption);
    }

    let task = host.and_then(|host| host.task.as_ref()).filter(|_| state.session().why().is_none());
    let task = task.cloned().or_else(|| task::view(state, act));
    let has_task = task.is_some() || walkthrough.is_some();
    words.extend(walkthrough);
    words.extend(state.notice().map(|words| notice(words, act)));
    words.extend(task);
    words.extend(offer::view(state, act));
    parts.push(html! { <div class="pg-words" key="words">{ for words }</div> });
    parts.push(transport::view(state, act));
    parts.extend((state.session().panels.is_lab && split.is_none()).then(diagram));
    parts.extend(tabs::view(state, &panels, wires));
    Parts { html: parts.into_iter().collect(), evidence, has_task }
}

fn caption_props(state: &Controller) -> CaptionStripProps {
    let (run, timeline) = (&state.session().run, state.session().run.timeline.borrow());
    // The latest event is read out to a reader who steps, unless a caption already covers it.
    let is_covered = run.said.as_ref().is_some_and(|said| said.time_us() == timeline.now_us());
    let step = if !state.session().view_state.is_paused || is_covered {
        String::new()
    } else {
        last_event(&timeline)
    };
    CaptionStripProps {
        said: run.said.clone(),
        is_alarming: run
            .said
            .as_ref()
            .is_some_and(|said| is_alarming(&said.record, state.main_promise(), &timeline)),
        note: Rc::clone(&run.note),
        roster: Roster::of(timeline.clock().world()),
        step: step.into(),
        speaks: true,
        is_stale: run.said.as_ref().is_some_and(|said| said.is_outdated() && !said.is_answer())
            && state.session().comparison.difference().is_none(),
        extra_requests: state.session().extra_requests(),
    }
}

/// What panels are given. It changes only with an event, and not when a menu opens.
pub(super) fn panels(state: &Controller, split: Option<&SplitView>, wires: &Wires) -> PanelsProps {
    let (run, view_state, act) = match split.filter(|split| split.shown == Side::Other) {
        Some(split) => {
            (split.there.clone(), split.look_of_other(state.session().view_state), &wires.on_other)
        }
        None => (state.session().run.handle(), state.session().view_state, &wires.act),
    };
    let ViewState { tab, selected, cone, playing, highlight, model, click_target, tool, .. } =
        view_state;
    PanelsProps {
        promise: state.main_promise().cloned(),
        side_names: split.map(|split| split_view::names(state, split)).unwrap_or_default(),
        run: if state.session().is_rushing() { run.at_glance() } else { run.at_step() },
        view_state: ViewState {
            tab,
            selected,
            cone,
            playing,
            highlight,
            model,
            click_target,
            tool,
            ..ViewState::default()
        },
        explore: Rc::clone(&state.session().explore),
        story: state.session().story().cloned(),
        teach: Rc::clone(&state.session().teach),
        compare: Rc::clone(&state.session().comparison.chosen),
        split: split.map(SplitView::at_step),
        settings: settings::Offer::of(state),
        lesson: Rc::clone(state.lesson()),
        act: act.clone(),
    }
}
