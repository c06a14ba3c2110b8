//! What the playground shows only while it explains a run, compares two, or looks through a node's eyes.
//! It loads on first use.

use super::{local_view, split_view, walkthrough};
use crate::ui::widgets::on_demand::{OnDemand, loaded};
use presenter::action::Action;
use presenter::controller::Controller;
use presenter::controller::comparison::SplitView;
use presenter::local_view::LocalView;
use std::cell::Cell;
use yew::prelude::*;

/// The entry points of this part.
pub struct Guides {
    pub(super) walkthrough: fn(&Controller, &Callback<Action>) -> Option<Html>,
    pub(super) local_view: fn(&Controller, &LocalView, Option<Html>, &Callback<Action>) -> Html,
    pub(super) pair: fn(&Controller, &SplitView, Option<Html>, &Callback<Action>) -> Html,
}

/// For the split point, and for programs that are not split.
pub static TABLE: Guides = Guides {
    walkthrough: walkthrough::view,
    local_view: local_view::view,
    pair: split_view::words,
};

thread_local! {
    /// Where [`TABLE`] is.
    pub static GUIDES: Cell<OnDemand<Guides>> = const { Cell::new(OnDemand::Unknown) };
}

/// What stands in their place and fetches them. It tells `on_loaded` when they are there.
pub(super) fn stand_in(on_loaded: &Callback<()>) -> Html {
    let on_loaded = on_loaded.clone();
    let view = loaded(&GUIDES, "pg-guides", move |_: &'static Guides| {
        on_loaded.emit(());
        Html::default()
    });
    html! { <key="guides">{ view }</> }
}

/// Whether the playground has something to show that waits for them.
pub(super) fn are_missing(state: &Controller) -> bool {
    let session = state.session();
    let are_needed = session.walkthrough().is_some()
        || session.local_view().is_some()
        || session.comparison.difference().is_some();
    are_needed && !state.is_in_story() && GUIDES.get().loaded().is_none()
}
