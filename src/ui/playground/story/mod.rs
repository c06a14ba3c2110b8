//! A lesson's story, which takes the whole window in place of the playground. It loads when it is first
//! opened.

mod ending;
mod hand;
mod people;
mod slider;
mod words;

use super::wires::Wires;
use super::{frame, picture};
use crate::lessons::path;
use crate::lessons::story::Target;
use crate::ui::widgets::markup::emits;
use crate::ui::widgets::on_demand::OnDemand;
use crate::ui::widgets::svg::icon;
use hand::Hand;
use presenter::action::{Action, Walking};
use presenter::controller::{Controller, StoryStep};
use std::cell::Cell;
use yew::prelude::*;

/// What the page says in place of a story whose code can't be had.
pub const NOT_LOADED: &str = "The story could not be loaded. Check the connection and try again.";

/// The entry point of this part.
pub struct Table {
    pub(super) view: fn(&Controller, &StoryStep<'_>, &Wires) -> Html,
}

/// For the split point, and for programs that are not split.
pub static TABLE: Table = Table { view };

thread_local! {
    /// Where [`TABLE`] is.
    pub static STORY: Cell<OnDemand<Table>> = const { Cell::new(OnDemand::Unknown) };
}

fn view(state: &Controller, shown: &StoryStep<'_>, wires: &Wires) -> Html {
    let act = &wires.act;
    let has_table = !shown.step.table.is_empty();
    let offered = shown.ways.iter().filter(|_| shown.has_arrived);
    let moves = offered.filter_map(|(position, way)| Some((*position, way.hand.clone()?)));
    let (stops, targets): (Vec<_>, Vec<_>) = moves.partition(|(_, (on, _))| *on == Target::Slider);
    let key = format!("trail {}", state.trail().text());

    html! {
        <section class="story" aria-label="The story" data-playing={(!shown.has_arrived).then_some("")}>
            { head(state, shown, act) }
            <div class="story-scene" data-table={has_table.then_some("")}>
                <div class="story-picture picture-body" data-picture="" data-hurried={state.session().is_hurried().then_some("")}>
                    if has_table {
                        { table(&shown.step.table) }
                    } else {
                        { picture::alone(state, &frame::panels(state, None, wires)) }
                    }
                    if let Some(named) = shown.step.slider.as_ref().filter(|_| !stops.is_empty()) {
                        { slider::view(named, stops, act) }
                    }
                </div>
                if !has_table { { people::view(state, shown.step) } }
                if !targets.is_empty() { <Hand {key} {targets} act={act.clone()}/> }
            </div>
            { words::view(state, shown, act) }
        </section>
    }
}

/// The lesson, the reader's progress, and the ways back.
fn head(state: &Controller, shown: &StoryStep<'_>, act: &Callback<Action>) -> Html {
    let lesson = state.lesson();
    let title = path::stop_in(&lesson.slug).map_or(lesson.title.clone(), path::Stop::heading);
    // A detour adds marks, so that every step fills one.
    let taken = state.trail().text().len();
    let length = taken + state.views().story.length().saturating_sub(shown.number).max(1);
    let mark = |index| html! { <i data-on={(index <= taken).then_some("")}/> };
    let progress = format!("Step {} of {length}", taken + 1);
    let is_first = taken == 0;

    html! {
        <header class="story-head">
            <h2>{ title }</h2>
            <div class="story-progress" role="img" aria-label={progress}>{ for (0..length).map(mark) }</div>
            <button class="btn btn-quiet" id="tour-back" type="button" aria-disabled={is_first.then_some("true")} onclick={emits(act, Action::Walk(Walking::Back))}>
                { icon("#i-prev") }{ "Back" }
            </button>
            <button class="btn btn-quiet" id="tour-leave" type="button" onclick={emits(act, Action::Walk(Walking::Close))}>
                { icon("#i-close") }{ "Leave" }
            </button>
        </header>
    }
}

fn table(rows: &[Vec<String>]) -> Html {
    let cell = |(column, text): (usize, &String)| match text.strip_prefix('!') {
        Some(harm) => html! { <td data-harm="">{ icon("#i-warn") }{ harm }</td> },
        None if column == 0 => html! { <th scope="row">{ text }</th> },
        None => html! { <td>{ text }</td> },
    };
    let heading = |text: &String| html! { <th scope="col">{ text }</th> };
    let row = |row: &Vec<String>| html! { <tr>{ for row.iter().enumerate().map(cell) }</tr> };
    html! {
        <table class="story-table">
            <thead><tr>{ for rows.iter().take(1).flatten().map(heading) }</tr></thead>
            <tbody>{ for rows.iter().skip(1).map(row) }</tbody>
        </table>
    }
}
