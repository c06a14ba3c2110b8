//! What free play offers in the task's place: to watch a run that was sent, to run an opening again,
//! as it was or with its author's next move, to replay with a rule from the start, to see a broken
//! run beside its fix, to add customers, or to go from the reader's run to the place's own, and back.

use crate::sim::Customers;
use crate::ui::widgets::flag::flag;
use crate::ui::widgets::markup::emits;
use crate::ui::widgets::svg::icon;
use presenter::action::{Action, Comparing};
use presenter::controller::Controller;
use yew::prelude::*;

/// `None` if there is nothing to offer.
pub fn view(state: &Controller, act: &Callback<Action>) -> Option<Html> {
    let fix = state.fix().map(|difference| {
        let onclick = emits(act, Action::Compare(Comparing::BeginFix(difference)));
        let label = state.fix_label(difference).unwrap_or_default();
        html! { <button class="btn" id="fix" type="button" {onclick}><small>{ "See the fix: " }</small>{ label }</button> }
    });
    // The bar of a selected chip leaves no room for more.
    if state.session().slide.is_some() {
        return fix.map(|fix| html! { <div class="pg-offer" key="offer">{ fix }</div> });
    }

    let link_summary = state.link_summary();
    let caption = state.session().run.said.as_ref().map_or("", |said| &said.say);
    let words = link_summary.map_or("", |summary| summary.words_beside(caption));
    let offer = state.offer();
    let replay = match link_summary {
        // A setup that was sent before it was played has nothing to watch again.
        Some(_)
            if state.session().run.opened_us() == 0
                && state.session().run.readers_moves().is_empty() =>
        {
            None
        }
        Some(_) => Some(("Watch from the start", Action::WatchFromStart)),
        None if offer.is_some() => None,
        None => state.offer_to_run_again().map(|label| (label, Action::RunAgain)),
    };
    let way_back = state.way_back();
    let has_returned = state.has_returned();
    let switch = state.offer_to_switch_from_start();
    // There is room for two ways, and more would shrink the stage.
    let has_customers = state.offers_customers() && !has_returned;
    let has_ways = way_back.is_some() || has_returned || has_customers;
    let has_button = offer.is_some() || replay.is_some() || switch.is_some() || fix.is_some();
    if link_summary.is_none() && !has_button && !has_ways {
        return None;
    }

    Some(html! {
        <div class="pg-offer" key="offer">
            if let Some(link_summary) = link_summary {
                <p>
                    if let Some(setup) = &link_summary.setup { <b>{ "Setup:" }</b>{ format!(" {setup}. ") } }
                    if !words.is_empty() { <b>{ link_summary.lead }</b>{ " " }{ words } }
                    if link_summary.all_moves.is_some() {
                        { " " }<button class="link-btn" type="button" popovertarget="all-moves">{ "List every move" }</button>
                    }
                </p>
                if let Some(moves) = &link_summary.all_moves {
                    <ol id="all-moves" popover="auto" tabindex="0" aria-label="Every move">
                        { for moves.iter().map(|words| html! { <li>{ words }</li> }) }
                    </ol>
                }
            }
            if let Some(offer) = offer {
                <button class="btn btn-main" type="button" onclick={emits(act, Action::TakeOffer)}>{ icon("#i-reset") }{ &offer.label }</button>
                { flag("#pg-body", "data-offers") }
            }
            if let Some((label, action)) = replay {
                <button class="btn" type="button" onclick={emits(act, action)}>{ icon("#i-reset") }{ label }</button>
            }
            if let Some(label) = switch {
                <button class="btn" type="button" onclick={emits(act, Action::SwitchFromStart)}>{ label }</button>
            }
            { for fix }
            if has_ways {
                <div class="pg-ways">
                    if has_returned { <span data-says="">{ "This is your run." }</span> }
                    if has_customers {
                        <button class="link-btn" id="add-customers" type="button" onclick={emits(act, Action::Customers(Some(Customers::default())))}>{ "Add customers" }</button>
                    }
                    if state.offers_original() {
                        <button class="link-btn" type="button" onclick={emits(act, Action::ShowOriginal)}>{ "Show the original" }</button>
                    }
                    if let Some(label) = way_back {
                        <button class="link-btn" id="own-run" type="button" onclick={emits(act, Action::BackToOwnRun)}>{ label }</button>
                    }
                </div>
            }
        </div>
    })
}
