//! What an algorithm shows beside the cluster: one component a kind of exhibit. Knows no algorithm.

mod cells;
mod documents;
mod handle;
mod import;
mod intervals;
mod ledger;
mod machine;
mod ring;
mod scale;
mod series;
pub mod tree;

use crate::sim::{Documents, Exhibit, ExhibitKind, NodeId};
use crate::topics::for_judge;
use crate::ui::pictures::fast_forward::{self, FastForward};
use crate::ui::pictures::history::HistoryPanel;
use crate::ui::pictures::stage::StageProps;
use crate::ui::widgets::on_demand::{OnDemand, loaded};
use crate::ui::widgets::part::part;
use crate::ui::widgets::svg::icon;
use presenter::action::{Action, Selected, ViewState};
use presenter::run::Run;
use presenter::stage::arrangement::Arrangement;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// The context in which an exhibit is rendered.
pub struct Around<'a> {
    selected: Option<NodeId>,
    view_state: &'a ViewState,
    /// How the nodes stand, if the exhibit lies on the stage.
    arranged: Option<&'a Rc<Arrangement>>,
    run: &'a Run,
    act: &'a Callback<Action>,
}

/// Draws one kind of exhibit. Each is a separate file, which all lessons share.
#[derive(Clone, Copy)]
pub struct Drawer {
    kind: ExhibitKind,
    draw: fn(Exhibit, &Around<'_>) -> Html,
}

/// The drawers of all [`KINDS`].
pub struct Drawers(Vec<Drawer>);

thread_local! {
    /// The kinds of exhibit that this page's algorithms show.
    pub static KINDS: Cell<&'static [ExhibitKind]> = const { Cell::new(&[]) };
    /// Where their drawers are.
    pub static DRAWERS: Cell<OnDemand<Drawers>> = const { Cell::new(OnDemand::Unknown) };
}

impl Drawer {
    /// Call this in a constant to link only the drawer of that kind.
    pub const fn of(kind: ExhibitKind) -> Self {
        let draw = match kind {
            ExhibitKind::Ledger => ledger,
            ExhibitKind::Intervals => intervals,
            ExhibitKind::Tree => tree,
            ExhibitKind::Series => series,
            ExhibitKind::Cells => cells,
            ExhibitKind::History => history,
            ExhibitKind::Ring => ring,
            ExhibitKind::Documents => documents,
            ExhibitKind::Machine => machine,
            ExhibitKind::Import => import,
        };
        Drawer { kind, draw }
    }
}

impl Drawers {
    /// Keeps them for as long as the page lives.
    pub fn keep(drawers: Vec<Drawer>) -> &'static Self {
        Box::leak(Box::new(Drawers(drawers)))
    }

    fn of(&self, kind: ExhibitKind) -> Option<&Drawer> {
        self.0.iter().find(|drawer| drawer.kind == kind)
    }
}

fn ledger(exhibit: Exhibit, around: &Around<'_>) -> Html {
    let Exhibit::Ledger(ledger) = exhibit else { return Html::default() };
    html! { <ledger::LedgerTable {ledger} selected={around.selected} highlight={around.view_state.highlight}/> }
}

fn intervals(exhibit: Exhibit, around: &Around<'_>) -> Html {
    let Exhibit::Intervals(intervals) = exhibit else { return Html::default() };
    let now_us = around.run.timeline().now_us();
    part(
        intervals::IntervalsChartProps {
            intervals,
            selected: around.selected,
            highlight: around.view_state.highlight,
            now_us,
        },
        intervals::chart,
    )
}

fn tree(exhibit: Exhibit, around: &Around<'_>) -> Html {
    let Exhibit::Tree(tree) = exhibit else { return Html::default() };
    html! { <>{ lock(around.run, "deliver") }<tree::TreeChart {tree} act={around.act.clone()}/></> }
}

fn series(exhibit: Exhibit, around: &Around<'_>) -> Html {
    let Exhibit::Series(series) = exhibit else { return Html::default() };
    let handle = handle::Handle::of(&series, around.run.timeline().clock().world(), around.act);
    html! { <series::SeriesChart {series} {handle}/> }
}

fn cells(exhibit: Exhibit, _: &Around<'_>) -> Html {
    let Exhibit::Cells(cells) = exhibit else { return Html::default() };
    html! { <cells::CellsChart {cells}/> }
}

fn history(exhibit: Exhibit, around: &Around<'_>) -> Html {
    let Exhibit::History(view) = exhibit else { return Html::default() };
    let copy = around.run.edited.as_ref().map(|copy| Rc::clone(&copy.history));
    let history = copy.clone().unwrap_or_else(|| Rc::new(for_judge(&view.history)));
    html! { <HistoryPanel {history} is_copy={copy.is_some()} caption={view.caption} explains={around.view_state.model} act={Some(around.act.clone())}/> }
}

fn ring(exhibit: Exhibit, around: &Around<'_>) -> Html {
    let Exhibit::Ring(ring) = exhibit else { return Html::default() };
    html! { <ring::RingChart {ring} selected={around.selected}/> }
}

fn documents(exhibit: Exhibit, around: &Around<'_>) -> Html {
    let Exhibit::Documents(documents) = exhibit else { return Html::default() };
    html! { <>if around.arranged.is_none() { { lock(around.run, "command") } }<documents::DocumentsChart {documents} arranged={around.arranged.cloned()} highlight={around.view_state.highlight} click_target={around.view_state.click_target} tool={around.view_state.tool} run={around.run.clone()} act={around.act.clone()}/></> }
}

fn machine(exhibit: Exhibit, around: &Around<'_>) -> Html {
    let Exhibit::Machine(machine) = exhibit else { return Html::default() };
    let timeline = around.run.timeline();
    let (names, latest) = (timeline.clock().world().names(), machine::latest(&machine, &timeline));
    part(
        machine::MachineChartProps { machine, latest, selected: around.selected, names },
        machine::chart,
    )
}

fn import(exhibit: Exhibit, around: &Around<'_>) -> Html {
    let Exhibit::Import(import) = exhibit else { return Html::default() };
    html! { <import::ImportForm {import} run={around.run.clone()} act={around.act.clone()}/> }
}

/// Explains why the challenge locks an exhibit's action; empty if it is allowed.
fn lock(run: &Run, deed: &str) -> Html {
    let why = run.challenge().and_then(|challenge| challenge.locks_deed(deed));
    why.map_or_else(Html::default, |why| {
        html! { <p class="locked-why">{ icon("#i-lock") }{ why }</p> }
    })
}

/// Puts an exhibit's picture into the page, given its title.
pub type Frame = fn(&'static str, Html) -> Html;

/// Exhibits of the run's algorithm: at the present moment, or as far as it has been played ahead.
pub fn view(
    indices: Vec<u8>,
    frame: Frame,
    run: &Run,
    view_state: ViewState,
    act: &Callback<Action>,
    fast_forward: &FastForward,
) -> Html {
    let run = run.clone();
    let act = act.clone();
    let fast_forward = fast_forward.clone();
    loaded(&DRAWERS, "", move |drawers| {
        drawn(drawers, &indices, frame, &run, &view_state, &act, &fast_forward)
    })
}

/// The texts of a scene, each on its node.
pub fn on_stage(documents: Documents, arranged: Rc<Arrangement>, stage: &StageProps) -> Html {
    let run = stage.run.clone();
    let view_state = stage.view_state;
    let act = stage.act.clone();
    loaded(&DRAWERS, "", move |drawers: &Drawers| {
        let arranged = Some(&arranged);
        let around =
            Around { selected: None, view_state: &view_state, arranged, run: &run, act: &act };
        let drawer = drawers.of(ExhibitKind::Documents);
        let drawn =
            drawer.map(|drawer| (drawer.draw)(Exhibit::Documents(documents.clone()), &around));
        drawn.unwrap_or_default()
    })
}

fn drawn(
    drawers: &Drawers,
    indices: &[u8],
    frame: Frame,
    run: &Run,
    view_state: &ViewState,
    act: &Callback<Action>,
    fast_forward: &FastForward,
) -> Html {
    let timeline = run.timeline();
    let flight = fast_forward.of(run);
    let world = flight.as_ref().map_or(timeline.clock(), |flight| &flight.clock).world();
    let selected = match view_state.selected {
        Some(Selected::Node(node)) => Some(node),
        _ => None,
    };
    let exhibits = world.algorithm().exhibits(world, &timeline.record().trace);
    let mut exhibits = Vec::from_iter(exhibits.into_iter().map(Some));

    let around = Around { selected, view_state, arranged: None, run, act };
    let mut controls = Some(fast_forward::view(fast_forward, run));
    let mut pictures = Vec::new();
    for index in indices {
        if let Some(exhibit) = exhibits.get_mut(usize::from(*index)).and_then(Option::take) {
            let title = exhibit.title();
            let picture = drawers.of(exhibit.kind()).map(|drawer| (drawer.draw)(exhibit, &around));
            // All are played ahead together, so only the first gets the controls.
            let controls = controls.take();
            pictures.push(frame(title, html! { <>{ picture }{ controls }</> }));
        }
    }
    if pictures.is_empty() {
        return html! { <p class="exhibit-note">{ "There is nothing to show yet." }</p> };
    }
    Html::from_iter(pictures)
}
