//! The steps of a run that a search has found, as a list.

use super::PanelsProps;
use crate::ui::widgets::markup::emits;
use presenter::narrator::Sentence;
use presenter::time::format_time;
use web_sys::Element;
use yew::prelude::*;

/// The panel. A click on a step goes there.
#[component]
pub fn StepsPanel(props: &PanelsProps) -> Html {
    let told = props.story.as_ref().map_or(0, |story| story.told(&props.run.timeline()));
    let list = use_node_ref();
    use_effect_with((told, list.clone()), |(_, list)| {
        list.cast().as_ref().and_then(show_present_step);
    });
    let Some(story) = &props.story else { return Html::default() };
    let is_timed = story.is_timed();
    let item = |(number, line): (usize, &Sentence)| {
        html! {
            <li aria-current={(number == told).then_some("step")}>
                <button class="link-btn" type="button" onclick={emits(&props.act, line.seek())}>{ &line.say }</button>
                if !line.means.is_empty() { { " " }{ &line.means } }
                if is_timed { { " " }<span class="found-at num">{ format_time(line.time_us()) }</span> }
            </li>
        }
    };
    html! {
        <ol class={classes!("found-steps", is_timed.then_some("found-timed"))} ref={list}>
            { for (1..).zip(&story.lines).map(item) }
        </ol>
    }
}

/// Scrolls the panel, but not the page, as little as it takes.
fn show_present_step(list: &Element) -> Option<()> {
    let panel = list.closest(".panel").ok()??;
    let step =
        list.query_selector("[aria-current]").ok()?.or_else(|| list.first_element_child())?;
    let (step, view) = (step.get_bounding_client_rect(), panel.get_bounding_client_rect());
    let by = (step.bottom() - view.bottom()).max(0.0).min(step.top() - view.top());
    panel.set_scroll_top(panel.scroll_top() + by.ceil() as i32);
    Some(())
}
