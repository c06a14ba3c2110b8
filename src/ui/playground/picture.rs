//! The large picture: the stage, the diagram, or a panel, with the promise on it and the evidence
//! under it.

use super::panels::{self, PanelsProps};
use super::promise;
use crate::scenario::deed::Deed;
use crate::sim::scene::Board;
use crate::sim::{Choice, Intervention, Layout};
use crate::ui::pictures::diagram::{DIAGRAM, DiagramProps, Painter};
use crate::ui::pictures::stage::{Stage, StageProps, crowd};
use crate::ui::pictures::verbs::{self, Drawn};
use crate::ui::pictures::{customers, local_view, meters};
use crate::ui::widgets::markup::{emits, note};
use crate::ui::widgets::on_demand::loaded;
use presenter::action::{Action, PointerTool, Side, Tab, ViewState};
use presenter::controller::{Controller, Overlay};
use presenter::run::Run;
use presenter::stage::subjects::Subjects;
use yew::prelude::*;

/// The stage of a run.
pub fn stage(run: Run, view_state: ViewState, act: &Callback<Action>) -> Html {
    match crowd::Renderer::for_nodes(run.scenario.nodes) {
        Some(crowd) => crowd(StageProps { run, view_state, act: act.clone() }),
        None => html! { <Stage key="stage" {run} {view_state} act={act.clone()}/> },
    }
}

/// The space-time diagram of a run. `parted_us` is when it diverges from the one beside it.
pub fn diagram(
    run: Run,
    view_state: ViewState,
    (side, parted_us): (Side, Option<u64>),
    act: &Callback<Action>,
) -> Html {
    let props = DiagramProps { run, view_state, side, parted_us, act: act.clone() };
    let view = loaded(&DIAGRAM, "pg-diagram", move |Painter(paint): &'static Painter| {
        paint(props.clone())
    });
    html! { <key="diagram">{ view }</> }
}

/// The diagram of the reader's run.
pub fn own_diagram(state: &Controller, act: &Callback<Action>) -> Html {
    // Hundreds of arrows would rush past, and take all of a frame's time.
    if state.session().is_rushing() {
        return html! { <div key="no-diagram" class="pg-diagram not-loaded">{ note("Pause, or slow down, to see the messages.") }</div> };
    }
    diagram(state.session().run.handle(), state.session().view_state, (Side::Mine, None), act)
}

/// A panel that no tab leads to.
fn standing(state: &Controller, tab: Tab, props: &PanelsProps) -> Html {
    let title = tab.title(&state.session().run.exhibits);
    html! { <div class="panel" key={tab.id()} role="group" aria-label={title} tabindex="0">{ panels::content(tab, props) }</div> }
}

/// The panel under the picture; `None` if the picture is all the evidence.
pub fn below(state: &Controller, panels: &PanelsProps) -> Option<Html> {
    let tab = state.session().panels.below()?;
    let content = match tab {
        _ if state.session().panels.is_waiting => note("This appears after your bet."),
        Tab::Timeline => own_diagram(state, &panels.act),
        _ => standing(state, tab, panels),
    };
    Some(html! {
        <div class="pg-below" key="below"><h3>{ tab.title(&state.session().run.exhibits) }</h3>{ content }</div>
    })
}

/// The verbs above a picture that is not the stage. An experiment or a walkthrough has chosen that
/// picture for what it shows, and leaves faults to the stage.
fn verbs_of_panel(state: &Controller, tab: Tab, act: &Callback<Action>) -> Html {
    if tab == Tab::Explore || !matches!(state.session().overlay, Overlay::None | Overlay::Challenge)
    {
        return Html::default();
    }

    let run = state.session().run.handle();
    html! { <div class="stage-tools">{ verbs::view(&run, state.session().view_state, Drawn::Nothing, act) }</div> }
}

/// How many buttons follow the faults in the stage's top band. The promise gets the rest of it.
fn buttons_in_band(run: &Run) -> u8 {
    let timeline = run.timeline();
    let world = timeline.clock().world();
    // A crowd has a button that crashes many nodes, and a drawing has one that shows the network.
    let has_own = Layout::is_crowd(world.nodes())
        || world.algorithm().staging(world.nodes(), world.params()).board == Board::Whole;
    verbs::repair_count(run, world) + u8::from(has_own)
}

/// The run, with what the caption and the director point out in it.
pub fn told_run(state: &Controller, is_alone: bool) -> Run {
    let mut run = state.session().run.handle();
    // The director features messages of this run alone, which would make equal runs look different.
    if is_alone {
        run.featured = state.session().featured();
    }
    run.subjects = Subjects::of(state).into();
    run.hides_headline = state.hides_headline();
    run
}

/// The picture of a story, without anything around it. Its stage takes no input.
pub fn alone(state: &Controller, panels: &PanelsProps) -> Html {
    let session = state.session();
    if let Some(seen) = session.local_view() {
        return local_view::view(seen);
    }
    match session.panels.picture() {
        None => {
            let stage = stage(told_run(state, true), session.view_state, &Callback::noop());
            html! { <div class="story-stage" data-eyes={session.run.handle().has_eyes().then_some("")} inert=true>{ stage }</div> }
        }
        Some(Tab::Timeline) => own_diagram(state, &Callback::noop()),
        Some(tab) => standing(state, tab, panels),
    }
}

/// The picture `shown`, which is the stage if `None`. In a comparison, `other_stage` stands beside it.
pub fn view(
    state: &Controller,
    shown: Option<Tab>,
    other_stage: Option<Html>,
    panels: &PanelsProps,
    act: &Callback<Action>,
) -> Html {
    let mut run = told_run(state, other_stage.is_none());
    run.solution = state.pending_solution();
    run.has_local_view = true;
    run.explains = state.can_ask();
    if let (Some(attempt), Some(_)) = (state.session().attempt(), state.session().view_state.menu)
        && attempt.is_guided(&state.session().run.timeline.borrow())
        && let Some(due) = attempt.due(&state.session().run.timeline.borrow())
    {
        if let Intervention::Do(Choice::Command { call, .. }) = due {
            let commands = run.timeline().setup().algorithm.commands();
            let command = commands.get(usize::from(call.command));
            run.first = command.iter().map(|spec| spec.name.to_owned()).collect();
            run.due = Some(call.clone());
        } else if let Some(deed) = Deed::of(due) {
            run.first = [deed.name.to_owned()].into();
        }
    }
    let subject = state.session().panels.subject().filter(|_| panels.split.is_none());
    let subject = subject.and_then(|tab| tab.title(&state.session().run.exhibits));
    let buttons = buttons_in_band(&run);
    let is_crowd = Layout::is_crowd(run.scenario.nodes);
    let is_full = buttons > 1 || is_crowd || subject.is_some();
    let is_aiming = state.session().view_state.tool != PointerTool::Point;
    let drawing = match shown {
        None => stage(run, state.session().view_state, act),
        Some(Tab::Timeline) => diagram(run, state.session().view_state, (Side::Mine, None), act),
        Some(tab) => standing(state, tab, panels),
    };
    html! {
        <div class="pg-picture" key="picture" data-shows={if shown.is_some() { "exhibit" } else { "stage" }}>
            <div class="picture-head" data-buttons={buttons.to_string()} data-crowd={is_crowd.then_some("")}
                data-full={is_full.then_some("")} data-aiming={is_aiming.then_some("")}>
                if let Some(tab) = shown { { verbs_of_panel(state, tab, act) } }
                if let Some(title) = subject {
                    if shown.is_some() { <h3 class="picture-title">{ title }</h3> }
                    <button class="btn btn-quiet" id="swap" type="button" onclick={emits(act, Action::SwapPicture)}>
                        { if shown.is_some() { "Show the nodes".to_owned() } else { format!("Show \u{201c}{title}\u{201d}") } }
                    </button>
                }
                { promise::with_question(state, act) }
            </div>
            <div class="picture-body" data-picture="" data-hurried={state.session().is_hurried().then_some("")}>{ drawing }<key="other">{ for other_stage }</></div>
            if panels.split.is_none() { { meters::view(state) }{ customers::strip(state, act) } }
        </div>
    }
}
