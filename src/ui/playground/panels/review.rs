//! The result of a review in the Compare panel: both strips, the table, and its copy as Markdown.

use super::PanelsProps;
use super::share::Link;
use crate::scenario::Bookmark;
use crate::scenario::challenge::Extras;
use crate::scenario::review::{Reviewed, SEEDS, Side};
use crate::sim::Position;
use crate::sim::account::Grade;
use crate::ui::browser::{files, page};
use crate::ui::pictures::customers::marks::{row, sample};
use crate::ui::widgets::markup::{alert, emits, note};
use crate::ui::widgets::svg::icon;
use presenter::action::{Action, Comparing};
use presenter::controller::comparison::Asking;
use presenter::customers::table::{self, Figure};
use presenter::customers::words::grade_name;
use presenter::customers::{markdown, marks};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

const OUTDATED: &str =
    "Your run or your choice has changed since. Compare again to bring this up to date.";
const BLOCKED: &str = "Your browser blocked the clipboard. Copy the text from here yourself.";
/// How much of the run before its first fault the strips show, in microseconds.
const BEFORE_US: u64 = 5_000_000;

/// The latest review, if there is one.
pub fn view(props: &PanelsProps) -> Html {
    let Some(asking) = &props.compare.review else { return Html::default() };
    let reviewed = match &asking.result {
        Some(Err(why)) => return alert(why.clone()),
        Some(Ok(reviewed)) => Some(reviewed),
        None => None,
    };
    let run = &props.run;
    let began = &asking.began;
    let is_current = (began.nodes, &began.params, began.network)
        == (run.scenario.nodes, &run.scenario.params, run.scenario.network)
        && props.compare.difference == Some(asking.difference)
        && began.journal == run.timeline().branch().journal;
    let seeds = reviewed.map_or(0, Reviewed::seeds);

    html! {
        <div class="helps" aria-busy={asking.is_running().then_some("true")}>
            <div class="helps-head">
                if asking.is_running() {
                    <progress max={SEEDS.to_string()} value={seeds.to_string()} aria-label="Seeds played"/>
                    <span class="num">{ format!("{seeds} of {SEEDS} seeds") }</span>
                    <button class="btn btn-quiet" type="button" onclick={emits(&props.act, Action::Compare(Comparing::Stop))}>{ "Stop" }</button>
                } else {
                    <Copier asking={Rc::clone(asking)}/>
                }
            </div>
            if !is_current { <p class="notice">{ OUTDATED }</p> }
            if let Some(reviewed) = reviewed {
                <Shown/>
                <div class="helps-strips">
                    { for reviewed.sides.iter().zip(&asking.names).map(|(side, name)| strips(side, name, reviewed)) }
                    { legend(reviewed, began.seed) }
                </div>
                { figures(reviewed, &asking.names) }
                { note(table::method(reviewed)) }
            }
        </div>
    }
}

/// One setup's rows, with the first fault at the same place in both.
fn strips(side: &Side, name: &str, reviewed: &Reviewed) -> Html {
    let from_us = reviewed.from_us.saturating_sub(BEFORE_US);
    let span_us = marks::span_us(reviewed.until_us - from_us);
    let needle = (reviewed.from_us - from_us) as f64 / span_us as f64;
    let rows = marks::rows(&side.strip, from_us + side.delay_us, span_us);
    let line = |(place, cells): (&String, &Vec<_>)| {
        html! { <div class="served-row"><span>{ place }</span>{ row(cells, Some(needle)) }</div> }
    };
    html! { <div><h4>{ name }</h4>{ for side.places.iter().zip(&rows).map(line) }</div> }
}

fn legend(reviewed: &Reviewed, seed: u64) -> Html {
    let cells = || reviewed.sides.iter().flat_map(|side| side.strip.rows.iter().flatten());
    let shown = Grade::ALL.into_iter().filter(|grade| cells().any(|cell| cell.of(*grade) > 0));
    let entries = shown
        .map(|grade| html! { <>{ " " }<span>{ sample(grade) }{ grade_name(grade) }</span></> });
    html! { <p class="served-totals">{ format!("Seed {seed}:") }{ for entries }</p> }
}

fn figures(reviewed: &Reviewed, names: &[String; 2]) -> Html {
    let cell = |figure: &Figure| {
        html! {
            <td data-worse={figure.is_worse.then_some("")}>
                <b>{ &figure.median }</b>
                if figure.is_worse { <span class="sr-only">{ ", worse" }</span> }
                if !figure.spread.is_empty() { { " " }<small>{ format!("({})", figure.spread) }</small> }
            </td>
        }
    };
    let rows = table::rows(reviewed);
    html! {
        <table>
            <caption class="sr-only">{ "What the customers got" }</caption>
            <thead><tr><td/>{ for names.iter().map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
            <tbody>{ for rows.iter().map(|row| html! { <tr><th scope="row">{ &row.name }</th>{ for row.figures.iter().map(cell) }</tr> }) }</tbody>
        </table>
    }
}

/// Brings the beginning of a review to the top of its panel, once.
#[component]
fn Shown() -> Html {
    use_effect_with((), |()| {
        let head = page::all(".helps-head").pop();
        let panel = head.as_ref().and_then(|head| head.closest(".panel").ok()?);
        if let Some((head, panel)) = head.zip(panel) {
            let top = |element: &Element| element.get_bounding_client_rect().top();
            panel.scroll_by_with_x_and_y(0.0, top(&head) - top(&panel));
        }
    });
    Html::default()
}

#[derive(Properties, PartialEq)]
struct CopierProps {
    asking: Rc<Asking>,
}

/// The button, and what came of its last press.
#[component]
fn Copier(CopierProps { asking }: &CopierProps) -> Html {
    let outcome = use_state(|| None::<(String, bool)>);
    let onclick = {
        let asking = Rc::clone(asking);
        let outcome = outcome.setter();
        Callback::from(move |_| {
            let Some(text) = as_markdown(&asking) else { return };
            let outcome = outcome.clone();
            spawn_local(async move {
                let is_copied = files::copy(text.clone()).await;
                outcome.set(Some((text, is_copied)));
            });
        })
    };
    html! {
        <>
            <button class="btn" id="copy-review" type="button" {onclick}>{ icon("#i-copy") }{ "Copy as Markdown" }</button>
            <div role="status">
                { for outcome.iter().map(|(text, is_copied)| match is_copied {
                    true => html! { <p class="share-ok">{ "Copied." }</p> },
                    false => html! { <label>{ BLOCKED }<textarea class="field" readonly=true rows="6" value={text.clone()}/></label> },
                }) }
            </div>
        </>
    }
}

/// Its link opens at the end of the time that was reviewed, and repeats the review.
fn as_markdown(asking: &Asking) -> Option<String> {
    let reviewed = asking.result.as_ref()?.as_ref().ok()?;
    let mut scenario = asking.began.clone();
    scenario.moment =
        Bookmark { at: Position { time_us: reviewed.until_us, after: 0 }, fingerprint: None };
    let link = Link::of_pair(&scenario, &Extras::default(), Some(asking.difference)).ok()?;
    markdown::review(asking, reviewed, &link.address())
}
