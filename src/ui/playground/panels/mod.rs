//! The panels behind the tabs. Knows which panels there are, not what they show.

mod challenge;
mod compare;
mod cost;
mod explore;
pub mod exports;
mod inspector;
mod invariants;
mod legend;
mod log;
mod pills;
mod review;
mod rules;
mod saving;
pub mod settings;
pub mod share;
pub mod stack;
mod steps;
mod teach;
mod thousand;
pub mod tools;

use crate::lessons::LessonData;
use crate::lessons::views::Promise;
use crate::ui::pictures::exhibits;
use crate::ui::pictures::fast_forward::use_fast_forward;
use presenter::action::{Action, Tab, ViewState};
use presenter::controller::comparison::{Compare, SplitView};
use presenter::controller::search::Explore;
use presenter::controller::story::Story;
use presenter::controller::teach::Teach;
use presenter::run::Run;
use std::rc::Rc;
use yew::prelude::*;

/// Properties of each panel.
#[derive(Properties, Clone)]
pub struct PanelsProps {
    /// The run. The handle changes only when an event happens.
    pub run: Run,
    /// Which panel is shown, and what is selected.
    pub view_state: ViewState,
    /// What is asked of the Explorer.
    pub explore: Rc<Explore>,
    /// The steps of the run that it found, while that is open.
    pub story: Option<Rc<Story>>,
    /// The extras to include when the run is shared.
    pub teach: Rc<Teach>,
    /// What is compared.
    pub compare: Rc<Compare>,
    /// Both runs, if there are two; the run is one of them.
    pub split: Option<SplitView>,
    /// The names of those two, the reader's first.
    pub side_names: [String; 2],
    /// The main promise, which knows what the chosen model is free to miss.
    pub promise: Option<Promise>,
    /// What Settings offers.
    pub settings: settings::Offer,
    /// The lesson around it.
    pub lesson: Rc<LessonData>,
    /// Where actions go.
    pub act: Callback<Action>,
}

/// What changes is replaced, so comparing handles is enough. This runs in every frame.
impl PartialEq for PanelsProps {
    fn eq(&self, other: &Self) -> bool {
        self.run == other.run
            && self.view_state == other.view_state
            && self.settings == other.settings
            && self.split == other.split
            && self.side_names == other.side_names
            && self.promise == other.promise
            && self.story.as_ref().map(Rc::as_ptr) == other.story.as_ref().map(Rc::as_ptr)
            && Rc::ptr_eq(&self.explore, &other.explore)
            && Rc::ptr_eq(&self.teach, &other.teach)
            && Rc::ptr_eq(&self.compare, &other.compare)
            && Rc::ptr_eq(&self.lesson, &other.lesson)
            && self.act == other.act
    }
}

/// What a panel shows, wherever it stands.
pub fn content(tab: Tab, props: &PanelsProps) -> Html {
    html! { <Content ..PanelsProps { view_state: ViewState { tab, ..props.view_state }, ..props.clone() }/> }
}

#[component]
fn Content(props: &PanelsProps) -> Html {
    let fast_forward = use_fast_forward();
    match props.view_state.tab {
        Tab::Exhibit(index) => {
            let bare = |_, picture| picture;
            exhibits::view(
                vec![index],
                bare,
                &props.run,
                props.view_state,
                &props.act,
                &fast_forward,
            )
        }
        _ => tools::view(props),
    }
}
