//! The panels that few readers open: Rules, Explore, Compare, and Share. Their code loads on demand.

use super::{PanelsProps, compare, explore, rules, share};
use crate::ui::markup::{alert, button};
use crate::ui::on_demand::{self, OnDemand};
use std::cell::Cell;
use yew::prelude::*;

type View = fn(&PanelsProps) -> Html;

/// The view of each of these panels.
pub struct Tools {
    pub(super) rules: View,
    pub(super) explore: View,
    pub(super) compare: View,
    pub(super) share: View,
}

/// Code that only this table leads to moves into a file of its own, as long as the program reaches
/// the table only through its split point in `src/main.rs`.
pub static TABLE: Tools = Tools {
    rules: |panel| html! { <rules::RulesPanel ..panel.clone()/> },
    explore: explore::view,
    compare: compare::view,
    share: |panel| html! { <share::Share ..panel.clone()/> },
};

thread_local! {
    /// Where [`TABLE`] is.
    pub static TOOLS: Cell<OnDemand<Tools>> = const { Cell::new(OnDemand::Unknown) };
}

/// One of the panels, or why it is not there yet.
pub(super) fn view(panel: PanelsProps, pick: fn(&Tools) -> View) -> Html {
    let view = Callback::from(move |tools: &'static Tools| pick(tools)(&panel));
    html! { <Loader {view}/> }
}

#[derive(Properties, PartialEq)]
struct LoaderProps {
    view: Callback<&'static Tools, Html>,
}

#[component]
fn Loader(props: &LoaderProps) -> Html {
    // Setting it renders again, whether or not it changes.
    let has_failed = use_state(|| false);
    let setter = has_failed.setter();
    use_effect_with(*has_failed, move |has_failed| {
        if !has_failed && TOOLS.get().loaded().is_none() {
            wasm_bindgen_futures::spawn_local(async move {
                setter.set(on_demand::load(&TOOLS).await.is_none());
            });
        }
    });
    match TOOLS.get().loaded() {
        Some(tools) => props.view.emit(tools),
        None if *has_failed => html! {
            <>
                { alert("This panel could not be loaded. Check the connection and try again, or reload the page.") }
                <p>{ button("Try again", Callback::from(move |_| has_failed.set(false))) }</p>
            </>
        },
        None => on_demand::waiting(),
    }
}
