//! The list of all that can be assigned, with a box to tick for each.

use super::editor::Edit;
use crate::class::catalog::Kind;
use crate::class::{Assignment, Catalog, Offer, duration};
use yew::prelude::*;

pub fn view(catalog: &Catalog, draft: &Assignment, edit: &Callback<Edit>) -> Html {
    let keys: Vec<String> = draft.items.iter().map(|item| item.what.key()).collect();
    let places = catalog.offers.chunk_by(|one, next| one.place == next.place);
    html! { <div class="offers">{ for places.map(|offers| place(offers, &keys, edit)) }</div> }
}

fn place(offers: &[Offer], keys: &[String], edit: &Callback<Edit>) -> Html {
    let mut listed = Vec::new();
    for offer in offers {
        // A draft made from an earlier assignment may have an exercise with no kind chosen.
        if !offer.choices.is_empty() && keys.contains(&offer.key) {
            listed.push(offer);
        }
        listed.extend(offer.assignable());
    }

    let ticked = listed.iter().filter(|offer| keys.contains(&offer.key)).count();
    let core: Vec<&Offer> = offers.iter().filter(|offer| offer.is_core).collect();
    let minutes = duration(core.iter().map(|offer| offer.minutes).sum());
    let core_keys: Vec<String> = core.iter().map(|offer| offer.key.clone()).collect();
    let has_core = core_keys.iter().all(|key| keys.contains(key));
    let tick_core = edit.reform(move |_| Edit::Tick(core_keys.clone(), !has_core));
    html! {
        <details>
            <summary>{ &offers[0].place }if ticked > 0 { { " " }<span class="tag tag-act">{ format!("{ticked} ticked") }</span> }</summary>
            if !core.is_empty() {
                <button class="btn" type="button" onclick={tick_core}>
                    { if has_core { "Untick the core".to_owned() } else { format!("Tick the core ({minutes})") } }
                </button>
            }
            { for listed.iter().map(|offer| line(offer, keys.contains(&offer.key), !core.is_empty(), edit)) }
        </details>
    }
}

/// What a pass of a task does not show.
pub fn unchecked(offer: &Offer) -> Html {
    html! { if let Some(unchecked) = &offer.unchecked { <small class="unchecked">{ unchecked }</small> } }
}

fn line(offer: &Offer, checked: bool, has_core: bool, edit: &Callback<Edit>) -> Html {
    let key = offer.key.clone();
    let is_deep = has_core
        && !offer.is_core
        && !matches!(offer.kind, Kind::Puzzle | Kind::Design | Kind::Exercise);
    let about = format!(
        "{}{} \u{b7} {}",
        offer.kind.label(),
        if is_deep { " in a deep dive" } else { "" },
        duration(offer.minutes)
    );
    html! {
        <label class="offer" key={key.clone()}>
            <input type="checkbox" value={key.clone()} {checked} onchange={edit.reform(move |_| Edit::Tick(vec![key.clone()], !checked))}/>
            <span>{ &offer.title }<small>{ about }</small>{ unchecked(offer) }</span>
        </label>
    }
}
