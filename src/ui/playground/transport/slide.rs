//! The time bar while a chip is selected: the band of its endings, the chip itself, and its buttons.

use super::chips::{self, PRESS, Press, listener, share};
use crate::sim::capital;
use crate::sim::free_play::Outcome;
use crate::ui::browser::page;
use crate::ui::widgets::markup::emits;
use crate::ui::widgets::svg::icon;
use presenter::action::{Action, Editing};
use presenter::controller::Controller;
use presenter::controller::editor::{EDITOR, Editor, Ending, Landmark, Slide, Stretch};
use presenter::time::format_time;
use presenter::words::thousands;
use yew::prelude::*;

/// The least share of the bar that has room for a stretch's sign, and for its word.
const SIGN_SHARE: f64 = 0.05;
const WORD_SHARE: f64 = 0.22;
/// The same for the words of a blank stretch.
const BLANK_SHARE: f64 = 0.3;
/// How much of each end of the selected chip belongs to its arrow, in CSS pixels.
const ARROW_PX: f64 = 26.0;

/// What a selected chip needs.
pub struct Table {
    pub(super) draw: fn(&Controller, &Slide, &Callback<Action>) -> Html,
    /// What plays the edited runs.
    pub editor: &'static Editor,
}

/// Code that only this leads to moves into a file of its own, as long as the program reaches it only
/// through its split point in `src/main.rs`.
pub static TABLE: Table = Table { draw, editor: &EDITOR };

fn draw(state: &Controller, slide: &Slide, act: &Callback<Action>) -> Html {
    let edit = |editing| emits(act, Action::Edit(editing));
    let onkeydown = listener(act, |event: &KeyboardEvent| {
        (event.key() == "Escape").then(|| {
            event.prevent_default();
            PRESS.set(None);
            Action::Edit(Editing::Close)
        })
    });
    // A key that is held down is one drag.
    let is_dragged = slide.is_dragged();
    let onkeyup = listener(act, move |_: &KeyboardEvent| {
        (is_dragged && PRESS.get().is_none()).then_some(Action::Edit(Editing::LetGo))
    });
    html! {
        <div class="slide" role="group" aria-label="The selected move" tabindex="-1" data-dragged={is_dragged.then_some("")} {onkeydown} {onkeyup}>
            { lead(slide) }
            if slide.chip().slides() { { bar(state, slide, act) } } else { { fixed(state, slide) } }
            <div class="slide-keys">
                <button class="btn btn-main" id="watch" type="button" aria-label="Watch" title="Watch how this comes about" onclick={edit(Editing::Watch)}>
                    { icon("#i-play") }<span>{ "Watch" }</span>
                </button>
                { chips::undo_buttons(state.undo_offer(), act) }
            </div>
            <div class="slide-acts">
                <button class="btn" id="remove-chip" type="button" onclick={edit(Editing::Remove)}>{ "Remove" }</button>
                <button class="btn" id="compare-without" type="button" onclick={edit(Editing::CompareWithout)}>{ "Compare without it" }</button>
                <button class="btn" id="close-chip" type="button" onclick={edit(Editing::Close)}>{ "Done" }</button>
            </div>
        </div>
    }
}

fn lead(slide: &Slide) -> Html {
    let chip = slide.chip();
    let noun = match chip.deed.name {
        _ if chip.is_repair() => "repair",
        "clock" | "network" => "change",
        name => name,
    };
    let stops = slide.stops_us().len() as u64;
    let all = thousands(stops + slide.skipped() as u64);
    html! {
        <p class="slide-lead">
            if chip.slides() { <b>{ format!("If the {noun} comes here:") }</b> }
            if slide.skipped() > 0 { <small>{ format!(" {stops} of {all} moments tried") }</small> }
        </p>
    }
}

/// What stands in the bar's place for a move on one message.
fn fixed(state: &Controller, slide: &Slide) -> Html {
    let noun = slide.chip().noun(state.session().run.timeline.borrow().clock().world());
    html! {
        <p class="slide-fixed" id="selected-chip" tabindex="-1">
            <b>{ format!("{} at {}.", capital(&noun), format_time(slide.time_us())) }</b>
            { " It stays with its message, so it doesn\u{2019}t slide." }
        </p>
    }
}

fn bar(state: &Controller, slide: &Slide, act: &Callback<Action>) -> Html {
    let timeline = state.session().run.timeline.borrow();
    let world = timeline.clock().world();
    let chip = slide.chip();
    let own = slide.chip_in(&timeline).map(|chip| chip.gesture);
    let all = state.chips();
    let others = chips::shown(&all, slide.time_us()).iter();
    let others = others.filter(|other| Some(other.gesture) != own).map(|other| {
        html! {
            <span class="slide-other" data-share={share(slide.share(other.time_us()))}>{ chips::button(other, chips::Word::Nothing, world, act) }</span>
        }
    });

    let own_share = slide.share(slide.time_us());
    let stop_share = slide.width(&(slide.stop()..slide.stop() + 1));
    let onpointerdown =
        listener(act, move |event: &PointerEvent| press(event, own_share, stop_share));
    let time = format_time(slide.time_us());
    let value = format!("{time}. {}", in_words(slide.ending()));
    html! {
        <div class="slide-bar" id="slide-bar" {onpointerdown}>
            { for slide.landmarks().into_iter().map(landmark) }
            { band(slide) }
            { tips(slide) }
            { for others }
            <span id="slide-needle" data-share={share(own_share)}/>
            <span class="chip" id="selected-chip" role="slider" tabindex="0" data-share={share(own_share)} data-repair={chip.is_repair().then_some("")}
                aria-label={format!("Moment of the {}", chip.noun(world))} aria-valuemin="0" aria-valuemax={(slide.stops_us().len() - 1).to_string()}
                aria-valuenow={slide.stop().to_string()} aria-valuetext={value} data-us={slide.time_us().to_string()} onkeydown={listener(act, key)}>
                { capital(chip.deed.name) }{ " " }<span class="num">{ time }</span>
            </span>
        </div>
    }
}

/// A press on the chip takes hold of it, and on one of its arrows also moves it by a stop. Anywhere
/// else, it brings the chip there.
fn press(event: &PointerEvent, own_share: f64, stop_share: f64) -> Option<Action> {
    let bar = page::all("#slide-bar").pop()?.get_bounding_client_rect();
    let target: web_sys::Element = event.target_dyn_into().filter(|_| event.button() == 0)?;
    let x = chips::x_of(event) - bar.left();
    if let Some(chip) = target.closest("#selected-chip").ok()? {
        let chip = chip.get_bounding_client_rect();
        let is_later = chip.right() - chips::x_of(event) < ARROW_PX;
        let is_earlier = chips::x_of(event) - chip.left() < ARROW_PX;
        let stops = isize::from(is_later) - isize::from(is_earlier);
        let offset = (own_share + stops as f64 * stop_share) * bar.width() - x;
        chips::begin_drag(event, Press::Dragging(offset));
        return (stops != 0).then_some(Action::Edit(Editing::Step(stops)));
    }
    chips::begin_drag(event, Press::Dragging(0.0));
    Some(Action::Edit(Editing::Slide(x / bar.width())))
}

fn key(event: &KeyboardEvent) -> Option<Action> {
    let editing = match event.key().as_str() {
        "ArrowLeft" | "ArrowDown" => Editing::Step(-1),
        "ArrowRight" | "ArrowUp" => Editing::Step(1),
        "Home" => Editing::Step(isize::MIN),
        "End" => Editing::Step(isize::MAX),
        "PageUp" => Editing::Leap { is_later: true },
        "PageDown" => Editing::Leap { is_later: false },
        _ => return None,
    };
    event.prevent_default();
    Some(Action::Edit(editing))
}

/// An outcome's word, and its sign.
fn look(outcome: Outcome) -> (&'static str, &'static str) {
    match outcome {
        Outcome::Harmless => ("harmless", "#i-check"),
        Outcome::Waiting => ("waiting", "#i-clock"),
        Outcome::Harmful => ("harmful", "#i-warn"),
    }
}

fn in_words(ending: &Ending) -> String {
    match ending.outcome {
        Some(outcome) => format!("{}. {}", capital(look(outcome).0), ending.says),
        None => ending.says.clone(),
    }
}

fn landmark(Landmark { share: place, is_leftward, words }: Landmark) -> Html {
    html! { <span class="landmark" data-share={share(place)} data-leftward={is_leftward.then_some("")}>{ words }</span> }
}

fn band(slide: &Slide) -> Html {
    let stretch = |stretch: &Stretch| {
        let width = slide.width(&stretch.stops);
        let is_widened = slide.is_widened(stretch);
        let endings = &slide.endings()[stretch.stops.clone()];
        let (word, sign) = match stretch.outcome.map(look) {
            Some((word, sign)) => (word, Some(sign)),
            None if endings.iter().any(|ending| ending.is_cut_short) => ("too long to try", None),
            None => ("no promise breaks", None),
        };
        let has_word = width >= if sign.is_some() { WORD_SHARE } else { BLANK_SHARE };
        let label = format!("From {}: {word}", format_time(slide.stops_us()[stretch.stops.start]));
        html! {
            <li data-outcome={sign.map(|_| word)} data-share={share(width)} data-widened={is_widened.then_some("")} aria-label={label}>
                <span aria-hidden="true">
                    if let Some(sign) = sign.filter(|_| is_widened || width >= SIGN_SHARE) { { icon(sign) } }
                    if has_word { { word } }
                </span>
            </li>
        }
    };
    let untried = slide.width(&(slide.endings().len()..slide.stops_us().len()));
    html! {
        <ol class="band" data-share={share(slide.edge(0))} aria-label="How the run comes out" aria-busy={(!slide.is_complete()).then_some("true")}>
            { for slide.stretches().iter().map(stretch) }
            if !slide.is_complete() { <li class="band-untried" data-share={share(untried)} aria-hidden="true"/> }
        </ol>
    }
}

/// The sentence of each part of the band, for a pointer that rests on it.
fn tips(slide: &Slide) -> Html {
    let mut tips = Vec::new();
    for stretch in slide.stretches() {
        let is_widened = slide.is_widened(&stretch);
        let mut stop = stretch.stops.start;
        for alike in
            slide.endings()[stretch.stops].chunk_by(|ending, next| ending.says == next.says)
        {
            let stops = stop..stop + alike.len();
            stop = stops.end;
            tips.push(html! {
                <span data-share={share(slide.width(&stops))} data-widened={is_widened.then_some("")}>
                    <span class="band-tip">{ in_words(&alike[0]) }</span>
                </span>
            });
        }
    }
    html! { <div class="band-tips" data-share={share(slide.edge(0))} aria-hidden="true">{ for tips }</div> }
}
