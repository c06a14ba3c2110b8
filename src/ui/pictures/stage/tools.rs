//! The stage's buttons: the verbs, the other ways to a partition, and the way to the network.

use super::{Stage, StageEvent, StageProps, figure};
use crate::sim::scene::Board;
use crate::sim::{Choice, Intervention, Timeline};
use crate::ui::pictures::verbs::{self, Drawn};
use crate::ui::widgets::flag::flag;
use presenter::action::{Action, PointerTool, StageMode};
use presenter::stage::geometry::clusters;
use presenter::stage::groups::in_words;
use presenter::stage::picture::{Picture, has_nodes, spoken};
use presenter::stage::verbs::lock;
use yew::prelude::*;

/// The stage's buttons, and the drawings' `news` for screen readers. `moved`: whether a node was put somewhere by hand.
pub fn view(ctx: &Context<Stage>, picture: &Picture, news: &[String], moved: bool) -> Html {
    let StageProps { run, view_state, act } = ctx.props();
    let arranged = &picture.key.arranged;
    let is_whole = arranged.has_whole_board();
    // A drawing without nodes has nothing to aim a verb at, so its targets are listed instead.
    let shows_nodes =
        !is_whole || picture.scene.drawings.iter().any(|(_, drawing)| has_nodes(drawing));
    let drawn = if shows_nodes { Drawn::Network } else { Drawn::Nothing };
    let (other, stage_mode) =
        if is_whole { ("Network", StageMode::Network) } else { ("Drawing", StageMode::Idea) };
    let is_aiming = view_state.tool != PointerTool::Point;

    html! {
        <>
            <div class="stage-tools">
                { verbs::view(run, *view_state, drawn, act) }
                if view_state.tool == PointerTool::Cut {
                    { button("Choose groups\u{2026}".to_owned(), ctx.link().callback(|_| StageEvent::Dialog(true))) }
                }
                if arranged.staging.board == Board::Whole && !is_aiming {
                    <button class="btn stage-mode" type="button" onclick={ctx.link().callback(move |_| StageEvent::Ask(Action::StageMode(stage_mode)))}>{ other }</button>
                }
                if moved && !is_whole && !is_aiming {
                    { after_move(ctx, picture, lock(PointerTool::Cut, run).is_none()) }
                }
            </div>
            if is_whole && arranged.staging.has_knobs && !view_state.playing && !is_aiming && has_just_sent(&run.timeline()) {
                <p class="stage-hint stage-sent" data-says="">{ "Your request is on its way. Press Play." }</p>
            }
            { announcements(picture, news) }
        </>
    }
}

/// What the picture shows as its point, for `assets/announcer.js`. A drop is in the caption already.
fn announcements(picture: &Picture, news: &[String]) -> Html {
    let lost = picture.losses.iter().filter(|loss| !loss.by_hand).map(spoken::loss);
    let says = |words: String| html! { <p data-says="">{ words }</p> };
    html! { <div class="sr-only" aria-hidden="true">{ for lost.chain(news.iter().cloned()).map(says) }</div> }
}

/// Whether the last step was a request that sent a message, which a drawing alone does not show.
fn has_just_sent(timeline: &Timeline) -> bool {
    let last = timeline.record().trace.last().filter(|last| last.by_hand);
    last.is_some_and(|last| {
        matches!(last.choice(), Some(Choice::Command { .. }))
            && timeline.clock().world().in_flight_unordered().any(|it| it.cause == last.step)
    })
}

/// The buttons that appear once a node was put somewhere by hand.
fn after_move(ctx: &Context<Stage>, picture: &Picture, can_cut: bool) -> Html {
    let arranged = &picture.key.arranged;
    let as_placed = clusters(&arranged.places, arranged.card.width / 4.0);
    html! {
        <div class="stage-moved">
            { flag(".pg-picture", "data-rearranged") }
            { button("Tidy up".to_owned(), ctx.link().callback(|_| StageEvent::Tidy)) }
            if let Some(groups) = as_placed.filter(|groups| can_cut && *groups != picture.groups) {
                { button(format!("Cut {}", in_words(&groups, arranged.names)), ctx.link().callback(move |_| cut(Choice::Partition(groups.clone())))) }
            }
        </div>
    }
}

/// The mark within a control that the reader should use next. `assets/focus.js` scrolls to an
/// `in-sight` element when it appears.
pub fn target_pointer(is_targeted: bool) -> Html {
    html! { if is_targeted { <svg class="cue cue-button" aria-hidden="true">{ figure::pointer() }</svg><in-sight/> } }
}

fn cut(choice: Choice) -> StageEvent {
    StageEvent::Ask(Action::Do(Intervention::Do(choice)))
}

fn button(label: String, onclick: Callback<MouseEvent>) -> Html {
    html! { <button class="btn" type="button" {onclick}>{ label }</button> }
}
