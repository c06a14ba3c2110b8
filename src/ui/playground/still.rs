//! The playground's picture alone, as it stands in a phone's text. Only the page writer draws it.
//!
//! The page keeps its room before it loads, so each part says how high it is. For a panel, that is an
//! estimate, and `assets/stills.js` scales down a still that turns out higher.

use super::wires::Wires;
use super::{frame, panels, picture, promise};
use crate::sim::{Exhibit, Ledger};
use crate::ui::browser::measure::Room;
use crate::ui::pictures::stage::{self, StageProps};
use presenter::action::Tab;
use presenter::controller::Controller;
use presenter::controller::promise::Verdict;
use yew::prelude::*;

/// In CSS pixels, as are all lengths here. It is what a phone of 390 has for a figure.
pub const WIDTH: f32 = 372.0;
/// The margin beside a panel's content.
const MARGIN: f32 = 8.0;
/// The most that a still takes, so that it fits between a phone's bars with three lines of caption.
const HEIGHT_MAX: f32 = 430.0;
/// The least that the stage gets above a panel.
const STAGE_HEIGHT_MIN: f32 = 190.0;
const PROMISE_HEIGHT: f32 = 32.0;
const TITLE_HEIGHT: f32 = 26.0;
/// A chart's plot.
const PLOT_HEIGHT: f32 = 160.0;
const COLUMNS_MANY: usize = 9;

/// The picture that the controller shows, and its height. `None` while the reader looks through
/// a node's eyes.
pub fn view(state: &Controller) -> Option<(Html, f32)> {
    let session = state.session();
    if session.local_view().is_some() {
        return None;
    }

    let asked = session.frame.as_ref().and_then(|frame| frame.shows).map(Tab::Exhibit);
    let evidence = asked.filter(|_| session.panels.below() == asked && !session.panels.is_waiting);

    let evidence = evidence.map(|tab| panel(state, tab));
    let has_failed = matches!(
        state.verdict(),
        Some(Verdict::Broken(_) | Verdict::Stuck(_) | Verdict::Harm(..) | Verdict::Allowed(_))
    );
    let promise =
        has_failed.then(|| (promise::with_question(state, &Callback::noop()), PROMISE_HEIGHT));

    let room =
        HEIGHT_MAX - [&promise, &evidence].into_iter().flatten().map(|part| part.1).sum::<f32>();
    let (main, main_height) = match session.panels.picture() {
        Some(tab) => panel(state, tab),
        None => {
            let run = picture::told_run(state, true);
            let props = StageProps { run, view_state: session.view_state, act: Callback::noop() };
            stage::still::view(props, (WIDTH, room.max(STAGE_HEIGHT_MIN)))
        }
    };
    // The frame has asked for its evidence, so that is the last thing to go.
    let is_marked = session.frame.as_ref().is_some_and(|frame| !frame.look.is_empty());
    let fits = main_height <= room + PROMISE_HEIGHT || evidence.is_none() || is_marked;
    let promise = promise.filter(|_| !fits || main_height <= room + 1.0);
    let main = fits.then_some((main, main_height));
    let parts = Vec::from_iter([promise, main, evidence].into_iter().flatten());

    let height = parts.iter().map(|(_, height)| height).sum();
    let html = html! {
        <div class="pg still-picture">
            { for parts.into_iter().map(|(html, _)| html) }
        </div>
    };
    Some((html, height))
}

fn panel(state: &Controller, tab: Tab) -> (Html, f32) {
    let run = &state.session().run;
    let act = Callback::noop();
    if tab == Tab::Timeline {
        let height = 60.0 + 44.0 * f32::from(run.scenario.nodes.clamp(3, 6));
        return (within((WIDTH, height), picture::own_diagram(state, &act)), height);
    }

    let wires = Wires { act, on_other: Callback::noop(), on_loaded: Callback::noop() };
    let content = panels::content(tab, &frame::panels(state, None, &wires));
    let exhibit = exhibit(state, tab);
    // Cells would grow into any height that they are given.
    let room = if matches!(exhibit, Some(Exhibit::Series(_))) { PLOT_HEIGHT } else { 0.0 };
    let html = html! {
        <div class="pg-below">
            <h3>{ tab.title(&run.exhibits) }</h3>
            <div class="panel">{ within((WIDTH - 2.0 * MARGIN, room), content) }</div>
        </div>
    };
    (html, TITLE_HEIGHT + height(exhibit.as_ref()))
}

fn within(size: (f32, f32), content: Html) -> Html {
    html! { <ContextProvider<Room> context={Room(size)}>{ content }</ContextProvider<Room>> }
}

fn exhibit(state: &Controller, tab: Tab) -> Option<Exhibit> {
    let Tab::Exhibit(index) = tab else { return None };
    let timeline = state.session().run.timeline.borrow();
    let world = timeline.clock().world();
    world.algorithm().exhibits(world, &timeline.record().trace).into_iter().nth(index.into())
}

/// About how high a panel's content is.
fn height(exhibit: Option<&Exhibit>) -> f32 {
    let rows = |count: usize, each: f32| count as f32 * each;
    match exhibit {
        Some(Exhibit::Ledger(ledger)) => 24.0 + rows(ledger.rows.len(), row_height(ledger)),
        Some(Exhibit::Intervals(intervals)) => 24.0 + rows(intervals.lanes.len(), 20.0),
        Some(Exhibit::Series(series)) => {
            // The legend has two short entries to a line.
            let curves = series.curves.len();
            let lines = if curves <= 4 { curves.div_ceil(2) } else { curves };
            PLOT_HEIGHT + 26.0 + rows(lines, 21.0)
        }
        Some(Exhibit::History(_)) => 150.0,
        Some(Exhibit::Machine(_)) => 160.0,
        _ => 220.0,
    }
}

/// In a table of many columns, a cell's corner has a line of its own.
fn row_height(ledger: &Ledger) -> f32 {
    let mut cells = ledger.rows.iter().flat_map(|row| &row.cells);
    let is_stacked =
        ledger.columns.len() >= COLUMNS_MANY && cells.any(|cell| !cell.corner.is_empty());
    if is_stacked { 34.0 } else { 24.0 }
}
