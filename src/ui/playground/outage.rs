//! What an outage adds to the playground and to its text: the bet, how a replay ended, and the
//! results that open once they are seen.

use super::presenting;
use super::walkthrough::{Strip, button, frame, leave, next};
use crate::lessons::outage::{BET, Beat};
use crate::lessons::{order, story};
use crate::ui::browser::page;
use crate::ui::widgets::markup::emits;
use presenter::action::{Action, PhoneSheet, Walking};
use presenter::controller::Controller;
use yew::prelude::*;

/// The strip's name, for screen readers.
const NAME: &str = "The replay";

/// The story's bet, in place of the sentence.
pub fn bet(state: &Controller, act: &Callback<Action>) -> Option<Html> {
    let (question, options) = state.story_bet()?;
    let shown = order::shown(&state.lesson().slug, options, String::as_str);
    let option = |(place, (index, text)): (usize, (u8, &String))| {
        let onclick = emits(act, Action::Bet(BET.to_owned(), index));
        html! { <button class="btn" id={(place == 0).then_some("story-bet")} type="button" {onclick}>{ text }</button> }
    };
    let skip = button("tour-next", "btn btn-quiet", "No bet", Some(Walking::Next), act);
    let buttons = shown.into_iter().enumerate().map(option).chain([skip]).collect();
    Some(frame(NAME, "Your bet".to_owned(), html! { question }, buttons))
}

/// The strip at a beat.
pub(super) fn strip(state: &Controller, act: &Callback<Action>) -> Option<Strip> {
    let beat = state.beat()?;
    Some(Strip {
        name: NAME,
        at: beat.label.clone(),
        say: sentence(state, beat, &state.session().tour()?.stop()?.say),
        onward: Some(onward(state, beat, act)),
        leave: leave("Take over", act),
    })
}

/// The main button: to the next station, or back to the text.
fn onward(state: &Controller, beat: &Beat, act: &Callback<Action>) -> Html {
    let is_there = state.beat_reached().is_some();
    let Some((words, href)) = beat.onward.clone().filter(|_| is_there) else {
        return next(is_there, act);
    };
    let on_call = state
        .lesson()
        .experiments
        .first()
        .filter(|first| first.search.is_none() && beat.verdict.is_empty());
    if let Some(button) = on_call.and_then(|_| presenting::onward(state, 0, &words, act)) {
        return button;
    }
    // On a phone, the playground collapses to reveal the text.
    let action = on_call
        .map_or(Action::PhoneSheet(PhoneSheet::Collapsed), |first| Action::SetUp(first.id.clone()));
    html! { <a class="btn btn-main tour-on" id="tour-next" {href} onclick={emits(act, action)}>{ words }</a> }
}

/// What the strip says at a beat whose station says `say`.
fn sentence(state: &Controller, beat: &Beat, say: &str) -> Html {
    if let Some(words) = beat.on_the_way.as_ref().filter(|_| state.beat_reached().is_none()) {
        return html! { words };
    }
    let lead = match beat.settles.zip(state.progress().bets.get(BET)) {
        Some((right, placed)) => story::verdict(true, right == *placed),
        None => &beat.verdict,
    };
    html! { <><b>{ lead }</b>{ " " }{ say }</> }
}

/// Marks the beats that the reader has seen, and opens the text of the one that is reached.
pub fn show_in_text(state: &Controller) {
    // The attribute names and the selectors are valid ones, so none of this can fail.
    for place in page::all("[data-beat]") {
        let id = place.id();
        let _ = place
            .toggle_attribute_with_force("data-seen", state.progress().reached.contains_key(&id));
        let _ = place.toggle_attribute_with_force(
            "data-playing",
            state.beat().is_some_and(|beat| beat.id == id),
        );
        if state.beat_reached().is_some_and(|beat| beat.id == id)
            && let Ok(Some(result)) =
                place.query_selector("details:not([data-opened])[data-result]")
        {
            // Opened once; the reader may close it again.
            let _ = result.set_attribute("data-opened", "");
            let _ = result.set_attribute("open", "");
        }
    }
}
