//! A run's stage on its own, for the pictures that the page writer makes of a lesson.

use super::drawing::Pen;
use super::layers::{self, Moving};
use super::{StageProps, crowd, look_at};
use crate::ui::widgets::svg::view_box;
use presenter::action::ViewState;
use presenter::run::Run;
use presenter::stage::arrangement::Arrangement;
use std::rc::Rc;
use yew::prelude::*;

/// The present moment of a run, on a stage of this size. A crowd has a size of its own.
pub fn view(run: Run, size: (f32, f32)) -> Html {
    let props = StageProps { run, view_state: ViewState::default(), act: Callback::noop() };
    if let Some(crowd) = crowd::Renderer::for_nodes(props.run.scenario.nodes) {
        return crowd(props);
    }

    let arranged = Rc::new(Arrangement::of(size, &props.run));
    let (picture, now_us) = look_at(&props, &arranged, None, None);

    let pen = Pen::still(&picture, &picture.scene);
    html! {
        <svg class="stage" viewBox={view_box(size.0, size.1)}>
            { layers::view(&pen, &picture.spots(now_us), &Moving::default()) }
        </svg>
    }
}
