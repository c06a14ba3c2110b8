//! The tabs under the picture: the lesson's own, or in the lab all of them.

use super::panels::PanelsProps;
use crate::ui::browser::page;
use crate::ui::widgets::markup::emits;
use crate::ui::widgets::part::part;
use crate::ui::widgets::svg::icon;
use presenter::action::{Action, Side, Tab};
use presenter::controller::Controller;
use presenter::words;
use yew::prelude::*;

/// A tab: what it opens, its words, and a short state behind them.
#[derive(PartialEq)]
struct Head {
    tab: Tab,
    words: &'static str,
    count: Option<String>,
    is_alarming: bool,
}

#[derive(PartialEq)]
struct ListProps {
    heads: Vec<Head>,
    open: Tab,
    /// Whether a tab is there that the reader can close.
    has_tool: bool,
    act: Callback<Action>,
}

/// Every panel that can be opened now. `has_diagram` leaves out the diagram, which is in sight.
pub fn all(state: &Controller, has_diagram: bool) -> Vec<Tab> {
    let exhibits = (0u8..).zip(state.run.exhibits.iter()).map(|(index, _)| Tab::Exhibit(index));
    let mut tabs: Vec<Tab> = exhibits.chain(Tab::TOOLS.iter().map(|(tab, ..)| *tab)).collect();
    tabs.retain(|tab| is_there(state, *tab, has_diagram));
    tabs
}

fn is_there(state: &Controller, tab: Tab, has_diagram: bool) -> bool {
    match (tab, state.terms()) {
        (Tab::Timeline, _) => !has_diagram,
        (Tab::Steps, _) => state.story().is_some(),
        (_, Some(terms)) => terms.offers(tab),
        // A host shows its own code, and makes its own links.
        (Tab::Rules | Tab::Share, None) => state.hosted.is_none(),
        _ => true,
    }
}

/// The tabs, and the `panel` of the open one; `None` if the view has no tabs.
pub fn view(
    state: &Controller,
    panels: &PanelsProps,
    has_diagram: bool,
    panel: impl FnOnce(Tab) -> Html,
) -> Option<Html> {
    let mut tabs =
        if state.showing.is_lab { all(state, has_diagram) } else { state.showing.tabs() };
    // Searches and settings apply only to the reader's own run.
    let other = panels.split.as_ref().filter(|split| split.shown == Side::Other);
    tabs.retain(|tab| {
        is_there(state, *tab, has_diagram)
            && !(other.is_some() && matches!(tab, Tab::Explore | Tab::Settings))
    });
    let exhibits = other.map_or(&state.run.exhibits, |split| &split.exhibits);
    let heads: Vec<Head> =
        tabs.iter().filter_map(|tab| Some(head(*tab, tab.title(exhibits)?, panels))).collect();
    let open = heads.iter().find(|head| head.tab == state.look.tab).or(heads.first())?.tab;
    let list = ListProps {
        heads,
        open,
        has_tool: state.showing.tool().is_some(),
        act: panels.act.clone(),
    };
    Some(html! {
        <div class="pg-tabs" key="tabs">
            if state.showing.is_lab {
                // `assets/divider.js` handles the divider's behavior and ARIA values.
                <div class="pg-divider" role="separator" aria-orientation="vertical" tabindex="0" aria-label="Size of the panel" title="Drag to resize" aria-controls="panel"
                    aria-valuemin="20" aria-valuemax="80" aria-valuenow="40"></div>
            }
            { part(list, tab_list) }
            { panel(open) }
        </div>
    })
}

fn head(tab: Tab, words: &'static str, panels: &PanelsProps) -> Head {
    let timeline = panels.run.timeline();
    let broken = timeline.violations().len();
    let is_counting = || panels.compare.asked.as_ref().is_some_and(|asked| asked.is_running);
    let count = match tab {
        Tab::Invariants if broken > 0 => Some(format!("{broken} violated")),
        Tab::Log => Some(words::thousands(timeline.step_count())),
        Tab::Explore if panels.explore.is_running() => Some("searching".to_owned()),
        Tab::Compare if is_counting() => Some("counting".to_owned()),
        _ => None,
    };
    Head { tab, words, count, is_alarming: tab == Tab::Invariants && broken > 0 }
}

fn tab_list(ListProps { heads, open, has_tool, act }: &ListProps) -> Html {
    let (order, to): (Vec<Tab>, _) = (heads.iter().map(|head| head.tab).collect(), act.clone());
    let at = order.iter().position(|tab| tab == open).unwrap_or(0);
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let next = match event.key().as_str() {
            "ArrowRight" => at + 1,
            "ArrowLeft" => at + order.len() - 1,
            "Home" => 0,
            "End" => order.len() - 1,
            _ => return,
        };
        let Some(tab) = order.get(next % order.len()) else { return };
        event.prevent_default();
        to.emit(Action::Tab(*tab));
        page::focus_on(&tab.id());
    });
    html! {
        <div class="tab-bar">
            <div class="tablist" role="tablist" aria-label="What to look at" {onkeydown}>
                { for heads.iter().map(|head| tab(head, head.tab == *open, act)) }
            </div>
            if *has_tool {
                <button class="btn btn-quiet btn-icon" id="close-tab" type="button" aria-label="Close this tool" title="Close this tool" onclick={emits(act, Action::CloseTab)}>
                    { icon("#i-close") }
                </button>
            }
        </div>
    }
}

fn tab(head: &Head, is_open: bool, act: &Callback<Action>) -> Html {
    html! {
        <button class="tab" role="tab" type="button" id={head.tab.id()} key={head.tab.id()} aria-controls="panel"
            aria-selected={is_open.to_string()} tabindex={if is_open { "0" } else { "-1" }}
            data-alarm={head.is_alarming.then_some("")} onclick={emits(act, Action::Tab(head.tab))}>
            { head.words }
            if let Some(count) = &head.count {
                // The space separates the label from the count for screen readers.
                { " " }<span class="count">{ count }</span>
            }
        </button>
    }
}
