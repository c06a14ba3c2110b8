//! The strip under the picture: a row of marks for each place, and a sentence of totals.

use super::marks::{row, sample};
use crate::sim::account::Cell;
use crate::sim::capital;
use crate::ui::browser::measure::SizeWatch;
use crate::ui::browser::page;
use crate::ui::widgets::markup::emits;
use crate::ui::widgets::svg::px;
use presenter::action::{Action, Tab};
use presenter::customers::{marks, words};
use presenter::run::Run;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// How far the scrubber's thumb stays from the ends of its track, in CSS pixels.
const THUMB: f64 = 7.0;
/// A scrubber that is shorter than this share of the strip would leave the marks too little room.
const TRACK_SHARE_MIN: f64 = 0.4;
/// The scrubber is measured again after so much of the run, in microseconds. Each time costs a layout.
const MEASURE_US: u64 = 500_000;

#[derive(Properties, PartialEq, Clone)]
pub struct StripProps {
    pub run: Run,
    /// The time that the scrubber spans, from 0 on, in virtual microseconds.
    pub span_us: u64,
    /// Whether a button leads to Compare.
    pub offers_review: bool,
    pub act: Callback<Action>,
}

#[component]
pub fn Strip(StripProps { run, span_us, offers_review, act }: &StripProps) -> Html {
    let root = use_node_ref();
    let timeline = run.timeline();
    let world = timeline.clock().world();
    let moves = timeline.branch().journal.len();
    use_effect_with((root.clone(), world.now_us() / MEASURE_US, moves), |(root, ..)| {
        _ = align(root)
    });
    use_effect_with(root.clone(), |root| {
        let root = root.clone();
        let watch = root
            .cast()
            .and_then(|element| SizeWatch::new(element, Callback::from(move |_| _ = align(&root))));
        move || drop(watch)
    });
    let Some((all, so_far)) = timeline.final_account().zip(world.account()) else {
        return Html::default();
    };

    let rows = marks::rows(all.strip(), 0, *span_us);
    let needle = world.now_us() as f64 / *span_us as f64;
    let merged = marks::merged(&rows);
    let all =
        html! { <span class="served-row served-all"><span/>{ row(&merged, Some(needle)) }</span> };
    let count = rows.len();
    let has_regions = world.params().regions().is_some();
    let each = Html::from_iter(world.places().into_iter().zip(&rows).enumerate().map(|(index, (place, cells))| {
        let name = if has_regions { place.name } else { capital(&place.name) };
        html! { <span class="served-row" data-row={index.to_string()}><span>{ name }</span>{ row(cells, Some(needle)) }</span> }
    }));
    let onclick = on_press(rows, merged, world.steps(), act);

    let (lead, clauses) = words::totals(so_far.totals());
    let last = clauses.len().saturating_sub(1);
    let clauses = clauses.into_iter().enumerate().map(|(index, (grade, words))| {
        html! { <>{ " " }<span>{ sample(grade) }{ words }{ if index == last { "." } else { "," } }</span></> }
    });
    html! {
        <div class="served" role="group" aria-label="What the customers got" data-many={(count > 3).then_some("")} ref={root}>
            // A row alone would be too low for a target.
            <button class="served-rows" type="button" {onclick}>{ all }{ each }<span class="sr-only">{ "Go to a request" }</span></button>
            <div class="served-foot">
                <p class="served-totals num">{ lead }{ for clauses }</p>
                if *offers_review {
                    <button class="link-btn" id="open-review" type="button" onclick={emits(act, Action::Tab(Tab::Compare))}>{ "Compare setups" }</button>
                }
            </div>
        </div>
    }
}

/// A pointer goes to the request under it, and a key to the next change in any row.
fn on_press(
    rows: Vec<Vec<Cell>>,
    merged: Vec<Cell>,
    steps: u64,
    act: &Callback<Action>,
) -> Callback<MouseEvent> {
    let step = move |event: &MouseEvent| {
        if event.detail() == 0 {
            return marks::next_change(&merged, steps);
        }
        let line = event.target_dyn_into::<Element>()?.closest(".served-row").ok()??;
        let own =
            line.get_attribute("data-row").and_then(|index| rows.get(index.parse::<usize>().ok()?));
        let bounds = line.last_element_child()?.get_bounding_client_rect();
        let share = (f64::from(event.client_x()) - bounds.left()) / bounds.width();
        marks::pressed(own.unwrap_or(&merged), share)
    };
    let act = act.clone();
    Callback::from(move |event| {
        step(&event).into_iter().for_each(|step| act.emit(Action::SeekRequest(step)))
    })
}

/// Puts the rows right above the scrubber's track. Without a track in sight, they stay where they are.
fn align(root: &NodeRef) -> Option<()> {
    let strip = root.cast::<Element>()?;
    let own = strip.get_bounding_client_rect();
    let track =
        page::all("#transport .scrub > .range").into_iter().next()?.get_bounding_client_rect();
    let is_under = track.left() >= own.left() && track.right() <= own.right();
    if !is_under || track.width() < TRACK_SHARE_MIN * own.width() {
        return None;
    }

    let style = strip.dyn_ref::<HtmlElement>()?.style();
    let left = track.left() + THUMB - own.left();
    let right = own.right() - track.right() + THUMB;
    style.set_property("--before", &format!("{}px", px(left))).ok()?;
    style.set_property("--after", &format!("{}px", px(right))).ok()
}
