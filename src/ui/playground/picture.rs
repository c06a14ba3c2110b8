//! The large picture: the stage, the diagram, or an exhibit, with the promise on it.

use super::panels::PanelsProps;
use super::promise;
use crate::sim::{Choice, Intervention};
use crate::ui::pictures::diagram::{DIAGRAM, DiagramProps, Painter};
use crate::ui::pictures::exhibits;
use crate::ui::pictures::fast_forward::use_fast_forward;
use crate::ui::pictures::stage::{Stage, StageProps, crowd};
use crate::ui::widgets::markup::emits;
use crate::ui::widgets::on_demand::Loaded;
use crate::ui::widgets::part::part;
use presenter::action::{Action, Look, Side, Tab};
use presenter::controller::Controller;
use presenter::run::Run;
use yew::prelude::*;

/// The stage of a run.
pub fn stage(run: Run, look: Look, act: &Callback<Action>) -> Html {
    match crowd::Renderer::for_nodes(run.scenario.nodes) {
        Some(crowd) => crowd(StageProps { run, look, act: act.clone() }),
        None => html! { <Stage key="stage" {run} {look} act={act.clone()}/> },
    }
}

/// The space-time diagram of a run. `parted_us` is when it diverges from the one beside it.
pub fn diagram(
    run: Run,
    look: Look,
    (side, parted_us): (Side, Option<u64>),
    act: &Callback<Action>,
) -> Html {
    let props = DiagramProps { run, look, side, parted_us, act: act.clone() };
    let view = Callback::from(move |Painter(paint): &'static Painter| paint(props.clone()));
    html! { <Loaded<Painter> key="diagram" class="pg-diagram" part={&DIAGRAM} {view}/> }
}

#[component]
fn LargeExhibit(props: &PanelsProps) -> Html {
    let fast_forward = use_fast_forward();
    let Tab::Exhibit(index) = props.look.tab else { return Html::default() };
    html! {
        <div class="panel" role="group" aria-label="The picture" tabindex="0">{ exhibits::exhibit_at(index, &props.run, props.look, &props.act, &fast_forward) }</div>
    }
}

/// The picture `shown`, which is the stage if `None`.
pub fn view(
    state: &Controller,
    shown: Option<Tab>,
    panels: &PanelsProps,
    act: &Callback<Action>,
) -> Html {
    let mut run = state.run.handle();
    run.featured = state.featured();
    if let (Some(attempt), Some(_)) = (&state.attempt, state.look.menu)
        && attempt.is_guided(&state.run.timeline.borrow())
        && let Some(Intervention::Do(Choice::Command { call, .. })) =
            attempt.due(&state.run.timeline.borrow())
    {
        run.due = Some(call.clone());
    }
    let subject = state.showing.subject().filter(|_| panels.split.is_none());
    let subject = subject.and_then(|tab| tab.title(&state.run.exhibits));
    let drawing = match shown {
        None => stage(run, state.look, act),
        Some(Tab::Timeline) => diagram(run, state.look, (Side::Mine, None), act),
        Some(tab) => {
            html! { <LargeExhibit key={tab.id()} ..PanelsProps { look: Look { tab, ..panels.look }, ..panels.clone() }/> }
        }
    };
    html! {
        <div class="pg-picture" key="picture" data-shows={if shown.is_some() { "exhibit" } else { "stage" }}>
            <div class="picture-head">
                if let Some(title) = subject {
                    if shown.is_some() { <h3 class="picture-title">{ title }</h3> }
                    <button class="btn btn-quiet" id="swap" type="button" onclick={emits(act, Action::SwapPicture)}>
                        { if shown.is_some() { "Show the nodes".to_owned() } else { format!("Show \u{201c}{title}\u{201d}") } }
                    </button>
                }
                { part(state.verdict(), promise::view) }
            </div>
            <div class="picture-body" data-picture="">{ drawing }</div>
        </div>
    }
}
