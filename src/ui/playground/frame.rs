//! The frame of the playground: which of its parts are drawn, and in which order.

use super::banner::{self, BannerProps};
use super::caption::{self, CaptionStripProps};
use super::panels::{PanelsProps, settings};
use super::start::HiddenBody;
use super::transport;
use super::wires::Wires;
use super::{Host, eyes, offer, picture, split_view, tabs, task, title, walkthrough};
use crate::ui::widgets::flag::flag;
use crate::ui::widgets::markup::emits;
use crate::ui::widgets::part::keyed;
use crate::ui::widgets::svg::icon;
use presenter::action::{Action, Dock, Look, Side, Tab};
use presenter::controller::Controller;
use presenter::controller::caption::last_event;
use presenter::controller::comparison::SplitView;
use std::rc::Rc;
use yew::prelude::*;

/// The whole playground. A host may supply some of its parts.
pub fn view(
    state: &Controller,
    wires: &Wires,
    hidden_body: Option<&HiddenBody>,
    host: Option<&Host>,
) -> Html {
    html! {
        <>
            <h2 class="sr-only">{ "Playground" }</h2>
            <a class="to-text" href="#main">{ "Back to the text (Escape)" }</a>
            { dock(state, &wires.act) }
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
    let shows_all = state.eyes().is_none();
    let split = state.comparison.split(&state.run).filter(|_| shows_all);
    let pair = split.as_ref().map(|split| split_view::key(split.shown));
    let Parts { html, evidence, has_task } = run(state, split, wires, host);
    let tool_room = match state.open_tool().filter(|_| shows_all) {
        Some(Tab::Settings) => Some("settings"),
        Some(_) if state.showing.is_tool_tall => Some("tall"),
        _ => None,
    };
    html! {
        <div class="pg-body" id="pg-body" data-evidence={evidence} data-words={if has_task { "task" } else { "caption" }}
            data-pair={pair} data-copy={state.is_trying().then_some("")} data-eyes={state.eyes().map(|_| "")}
            data-tool={state.showing.tool().filter(|_| shows_all).map(|_| "")} data-tool-room={tool_room}
            data-tour={state.leader().map(|walk| if walk.is_why() { "why" } else { "" })}>
            { title::view(state, act) }
            { html }
            // These ask the page for more room.
            if evidence.is_some() { { flag(":root", "data-tall-dock") } }
            if pair.is_some() { { flag(".sandbox", "data-comparing") } }
            if tool_room == Some("settings") { { flag(".sandbox", "data-setting-up") } }
        </div>
    }
}

fn dock(state: &Controller, act: &Callback<Action>) -> Html {
    let is_open = state.look.dock == Dock::Full;
    let (sign, next, label) = match is_open {
        true => ("#i-prev", Dock::Bar, "Back to the "),
        false => ("#i-up", Dock::Full, "Open the playground: "),
    };
    let words = match &state.run.said {
        _ if is_open => "Text".into(),
        _ if let Some(seen) = state.eyes() => seen.thought.clone().into(),
        Some(said) if said.is_outdated() => format!("{} {}", said.lead, said.say).into(),
        Some(said) => AttrValue::from(said.say.clone()),
        None if state.run.is_of_section || state.attempt.is_some() => {
            Rc::clone(&state.run.title).into()
        }
        None => "The playground: break a real cluster".into(),
    };
    let said = state.run.said.as_ref().filter(|_| !is_open && state.eyes().is_none());
    let is_harm = said.is_some_and(|said| said.record.is_harm());

    let is_playing = state.look.playing;
    let (play, play_sign) = if is_playing { ("Pause", "#i-pause") } else { ("Play", "#i-play") };
    let to = act.clone();
    let onclick = move |_| {
        if !is_playing {
            to.emit(Action::Dock(Dock::Full));
        }
        to.emit(Action::TogglePlay);
    };
    html! {
        <div class="dock">
            <button class="dock-open" id="dock-open" type="button" aria-expanded={is_open.to_string()} aria-controls="pg-body"
                onclick={emits(act, Action::Dock(next))}>
                { icon(sign) }
                <span class="sr-only">{ label }</span>
                <span class="dock-words" data-harm={is_harm.then_some("")}>{ words }</span>
            </button>
            <button class="btn btn-main btn-icon" type="button" aria-label={play} {onclick}>{ icon(play_sign) }</button>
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
    if let Some(opening) = &state.run.opening {
        let percent = opening.percent(&state.run.timeline.borrow());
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
    if let Some(seen) = state.eyes() {
        let notice = state.notice.as_ref().map(|words| notice(words, &wires.act));
        return Parts { html: eyes::view(state, seen, notice, &wires.act), ..Parts::default() };
    }
    let (run, look, act) = (state.run.handle(), state.look, &wires.act);
    let panels = panels(state, split.as_ref(), wires);
    let diagram = || picture::own_diagram(state, act);
    let shown = state.showing.picture().filter(|_| split.is_none());
    let other_stage = split.as_ref().map(|split| {
        picture::stage(split.there.clone(), split.look_of_other(look), &wires.on_other)
    });
    let walkthrough = walkthrough::view(state, act);
    let caption =
        walkthrough.is_none().then(|| keyed("caption", caption_props(state), caption::strip));

    let mut parts = vec![
        keyed("banner", BannerProps { run: run.at_step(), act: act.clone() }, banner::view),
        picture::view(state, shown, other_stage, &panels, act),
    ];
    let mut words = Vec::new();
    let mut evidence = None;
    if let Some(split) = &split {
        words.push(split_view::words(split, caption, act));
    } else {
        let own = host.and_then(|host| host.below).filter(|_| !state.showing.is_lab);
        let below = own.map(|draw| draw(&run)).or_else(|| picture::below(state, &panels));
        evidence = below.is_some().then_some(if own.is_some() { "host" } else { "panel" });
        parts.extend(below);
        words.extend(caption);
    }

    let task = host.and_then(|host| host.task.as_ref()).filter(|_| state.why().is_none());
    let task = task.cloned().or_else(|| task::view(state, act));
    let has_task = task.is_some() || walkthrough.is_some();
    words.extend(walkthrough);
    words.extend(state.notice.as_ref().map(|words| notice(words, act)));
    words.extend(task);
    words.extend(offer::view(state, act));
    parts.push(html! { <div class="pg-words" key="words">{ for words }</div> });
    parts.push(transport::view(state, act));
    parts.extend((state.showing.is_lab && split.is_none()).then(diagram));
    parts.extend(tabs::view(state, &panels, wires));
    Parts { html: parts.into_iter().collect(), evidence, has_task }
}

fn caption_props(state: &Controller) -> CaptionStripProps {
    let (run, timeline) = (&state.run, state.run.timeline.borrow());
    // The latest event is read out to a reader who steps, unless a caption already covers it.
    let is_covered = run.said.as_ref().is_some_and(|said| said.time_us() == timeline.now_us());
    let step =
        if !state.look.is_paused || is_covered { String::new() } else { last_event(&timeline) };
    CaptionStripProps {
        said: run.said.clone(),
        note: Rc::clone(&run.note),
        step: step.into(),
        speaks: true,
        extra_requests: state.extra_requests(),
    }
}

/// What panels are given. It changes only with an event, and not when a menu opens.
fn panels(state: &Controller, split: Option<&SplitView>, wires: &Wires) -> PanelsProps {
    let (run, look, act) = match split.filter(|split| split.shown == Side::Other) {
        Some(split) => (split.there.clone(), split.look_of_other(state.look), &wires.on_other),
        None => (state.run.handle(), state.look, &wires.act),
    };
    let Look { tab, selected, cone, playing, lit, model, cue, tool, .. } = look;
    PanelsProps {
        run: run.at_step(),
        look: Look { tab, selected, cone, playing, lit, model, cue, tool, ..Look::default() },
        explore: Rc::clone(&state.explore),
        story: state.story().cloned(),
        teach: Rc::clone(&state.teach),
        compare: Rc::clone(&state.comparison.chosen),
        split: split.map(SplitView::at_step),
        settings: settings::Offer::of(state),
        lesson: Rc::clone(&state.lesson),
        act: act.clone(),
    }
}
