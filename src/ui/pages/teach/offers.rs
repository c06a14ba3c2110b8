//! The list of all that can be assigned, with a box to tick for each.

use super::Site;
use super::editor::Edit;
use crate::class::catalog::Kind;
use crate::class::{Assignment, Catalog, Offer, duration};
use std::rc::Rc;
use yew::prelude::*;

pub fn view(site: &Rc<Site>, draft: &Assignment, edit: &Callback<Edit>) -> Html {
    let keys: Rc<[String]> = draft.items.iter().map(|item| item.what.key()).collect();
    let place =
        |index| html! { <Place site={site} {index} keys={Rc::clone(&keys)} edit={edit.clone()}/> };
    html! { <div class="offers">{ for (0..places(&site.catalog).count()).map(place) }</div> }
}

fn places(catalog: &Catalog) -> impl Iterator<Item = &[Offer]> {
    catalog.offers.chunk_by(|one, next| one.place == next.place)
}

#[derive(Properties, PartialEq)]
struct PlaceProps {
    site: Rc<Site>,
    /// Which of the catalog's places it is.
    index: usize,
    /// The keys of all ticked offers.
    keys: Rc<[String]>,
    edit: Callback<Edit>,
}

/// The offers of one page. There are hundreds in all, and Yew yields to the browser only between components.
#[component]
fn Place(PlaceProps { site, index, keys, edit }: &PlaceProps) -> Html {
    let Some(offers) = places(&site.catalog).nth(*index) else { return Html::default() };
    let ticked = offers.iter().filter(|offer| keys.contains(&offer.key)).count();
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
            { for offers.iter().map(|offer| line(offer, keys.contains(&offer.key), !core.is_empty(), edit)) }
        </details>
    }
}

fn line(offer: &Offer, checked: bool, has_core: bool, edit: &Callback<Edit>) -> Html {
    let key = offer.key.clone();
    let is_deep = has_core && !offer.is_core && offer.kind != Kind::Puzzle;
    let about = format!(
        "{}{} \u{b7} {}",
        offer.kind.label(),
        if is_deep { " in a deep dive" } else { "" },
        duration(offer.minutes)
    );
    html! {
        <label class="offer">
            <input type="checkbox" value={key.clone()} {checked} onchange={edit.reform(move |_| Edit::Tick(vec![key.clone()], !checked))}/>
            <span>{ &offer.title }<small>{ about }</small></span>
        </label>
    }
}
