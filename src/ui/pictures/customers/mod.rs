//! What is drawn only for a run with regions or customers. It loads on first use.

mod boxes;
pub mod marks;
mod menus;
mod strip;

use crate::ui::widgets::on_demand::{OnDemand, loaded};
use presenter::action::{Action, PointerTool};
use presenter::controller::{Controller, HOST, Host};
use presenter::run::Run;
use presenter::stage::arrangement::Arrangement;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// The entry points of this part.
pub struct Table {
    boxes: fn(&Run, &Arrangement) -> Html,
    menus: fn(menus::MenusProps) -> Html,
    strip: fn(strip::StripProps) -> Html,
    /// What carries out the actions on them.
    pub host: &'static Host,
}

/// For the split point, and for programs that are not split.
pub static TABLE: Table = Table {
    boxes: boxes::view,
    menus: |props| html! { <menus::Menus ..props/> },
    strip: |props| html! { <strip::Strip ..props/> },
    host: &HOST,
};

thread_local! {
    /// Where [`TABLE`] is.
    pub static CUSTOMERS: Cell<OnDemand<Table>> = const { Cell::new(OnDemand::Unknown) };
}

/// The boxes that the nodes stand in, with their names and customers, as a layer of the stage.
pub fn boxes(run: &Run, arranged: &Rc<Arrangement>) -> Html {
    let run = run.clone();
    let arranged = Rc::clone(arranged);
    loaded(&CUSTOMERS, "sr-only", move |table| (table.boxes)(&run, &arranged))
}

/// The regions' buttons and menus, which lie over the stage.
pub fn menus(
    run: &Run,
    arranged: &Rc<Arrangement>,
    tool: PointerTool,
    act: &Callback<Action>,
) -> Html {
    if arranged.boxes.is_empty()
        || run.scenario.params.regions().is_none()
        || run.trimming.is_some()
    {
        return Html::default();
    }
    let props = menus::MenusProps {
        run: run.at_step(),
        arranged: Rc::clone(arranged),
        tool,
        act: act.clone(),
    };
    loaded(&CUSTOMERS, "sr-only", move |table| (table.menus)(props.clone()))
}

/// The strip of what the customers got, under the picture.
pub fn strip(state: &Controller, act: &Callback<Action>) -> Html {
    if !state.session().has_customers() {
        return Html::default();
    }
    let run = state.session().run.handle();
    let props = strip::StripProps {
        run: if state.session().is_rushing() { run.at_glance() } else { run },
        span_us: state.strip_span_us(),
        offers_review: state.offers_review(),
        act: act.clone(),
    };
    loaded(&CUSTOMERS, "served", move |table| (table.strip)(props.clone()))
}
