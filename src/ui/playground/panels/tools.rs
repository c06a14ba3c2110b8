//! The panels that are tools and not the lesson's own exhibits. Their code loads on demand.

use super::{
    PanelsProps, challenge, compare, cost, explore, inspector, invariants, legend, log, rules,
    settings, share, steps,
};
use crate::ui::widgets::on_demand::{OnDemand, loaded};
use presenter::action::{Action, Tab};
use presenter::controller::{EXPLAINER, Explainer};
use presenter::run::Run;
use std::cell::Cell;
use yew::prelude::*;

/// Draws the tool whose tab is open.
pub struct Tools {
    draw: fn(&PanelsProps) -> Html,
    challenge: fn(&Run, &Callback<Action>) -> Html,
    /// What answers "Why?", which loads with the panels.
    pub explainer: &'static Explainer,
}

/// Code that only this leads to moves into a file of its own, as long as the program reaches it only
/// through its split point in `src/main.rs`.
pub static TABLE: Tools = Tools { draw, challenge: challenge::card, explainer: &EXPLAINER };

fn draw(panel: &PanelsProps) -> Html {
    match panel.view_state.tab {
        Tab::Inspector => inspector::panel(panel),
        Tab::Log => html! { <log::Log ..panel.clone()/> },
        Tab::Rules => html! { <rules::RulesPanel ..panel.clone()/> },
        Tab::Invariants => invariants::panel(panel),
        Tab::Steps => html! { <steps::StepsPanel ..panel.clone()/> },
        Tab::Cost => cost::panel(panel),
        Tab::Legend => legend::panel(panel),
        Tab::Explore => explore::view(panel),
        Tab::Compare => compare::view(panel),
        Tab::Settings => html! { <settings::SettingsPanel ..panel.clone()/> },
        Tab::Share => html! { <share::Share ..panel.clone()/> },
        Tab::Exhibit(_) | Tab::Timeline | Tab::Card => Html::default(),
    }
}

thread_local! {
    /// Where [`TABLE`] is.
    pub static TOOLS: Cell<OnDemand<Tools>> = const { Cell::new(OnDemand::Unknown) };
}

/// The open tool, or why it is not there yet.
pub(super) fn view(panel: &PanelsProps) -> Html {
    let panel = panel.clone();
    loaded(&TOOLS, "", move |tools: &'static Tools| (tools.draw)(&panel))
}

/// The card of the run's challenge, or why it is not there yet.
pub fn challenge(run: &Run, act: &Callback<Action>) -> Html {
    let run = run.clone();
    let act = act.clone();
    loaded(&TOOLS, "brief", move |tools: &'static Tools| (tools.challenge)(&run, &act))
}
