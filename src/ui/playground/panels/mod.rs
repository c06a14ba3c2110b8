//! The panels beside the stage, behind tabs. Knows which panels there are, not what they show.

mod compare;
mod controls;
pub mod copy;
mod cost;
mod explore;
mod inspector;
mod invariants;
mod legend;
mod log;
mod picture;
mod rules;
pub mod settings;
pub mod share;
pub mod teach;
mod thousand;
pub mod tools;
pub mod words;

use crate::lessons::LessonData;
use crate::sim::Exhibit;
use crate::ui::action::{Action, Look, Side, Tab};
use crate::ui::exhibits;
use crate::ui::fast_forward::{FastForward, use_fast_forward};
use crate::ui::page;
use crate::ui::playground::compare::{Compare, SplitView};
use crate::ui::playground::explore::Explore;
use crate::ui::run::Run;
use std::rc::Rc;
use teach::Teach;
use yew::prelude::*;

/// Properties of [`Panels`], and of each panel.
#[derive(Properties, Clone)]
pub struct PanelsProps {
    /// The run. The handle changes only when an event happens.
    pub run: Run,
    /// Which panel is shown, and what is selected.
    pub look: Look,
    /// What is asked of the Explorer.
    pub explore: Rc<Explore>,
    /// The extras to include when the run is shared.
    pub teach: Rc<Teach>,
    /// What is compared.
    pub compare: Rc<Compare>,
    /// Both runs, if there are two; the run is one of them.
    pub split: Option<SplitView>,
    /// The lesson around it.
    pub lesson: Rc<LessonData>,
    /// Where actions go.
    pub act: Callback<Action>,
}

/// What changes is replaced, so comparing handles is enough. This runs in every frame.
impl PartialEq for PanelsProps {
    fn eq(&self, other: &Self) -> bool {
        self.run == other.run
            && self.look == other.look
            && self.split == other.split
            && Rc::ptr_eq(&self.explore, &other.explore)
            && Rc::ptr_eq(&self.teach, &other.teach)
            && Rc::ptr_eq(&self.compare, &other.compare)
            && Rc::ptr_eq(&self.lesson, &other.lesson)
            && self.act == other.act
    }
}

/// A tab: what it opens, its id in the page, its words, and a short state behind them.
struct Head {
    tab: Tab,
    id: AttrValue,
    words: AttrValue,
    count: Option<AttrValue>,
    alarm: bool,
}

impl Head {
    fn new(tab: Tab, id: &'static str, words: &'static str) -> Self {
        Head {
            tab,
            id: AttrValue::Static(id),
            words: AttrValue::Static(words),
            count: None,
            alarm: false,
        }
    }
}

/// All tabs in their order, in three groups: what the algorithm shows, what is said of the run, and
/// what can be done with it.
struct Heads([Vec<Head>; 3]);

impl Heads {
    fn iter(&self) -> impl Iterator<Item = &Head> {
        self.0.iter().flatten()
    }
}

/// The tabs and the panel that is shown.
#[component]
pub fn Panels(props: &PanelsProps) -> Html {
    let PanelsProps { run, look, act, .. } = props;
    let side = props.split.as_ref().map_or(Side::Mine, |split| split.shown);
    let titles = use_titles(run, side);
    let fast_forward = use_fast_forward();
    let heads = heads(props, &titles);
    // Another algorithm may have fewer exhibits, and one that has not started may have none.
    let place = |tab: Tab| heads.iter().position(|head| head.tab == tab);
    let shown = place(look.tab)
        .or_else(|| place(Tab::Exhibit(0)))
        .or_else(|| place(Tab::Inspector))
        .unwrap_or(0);
    let onkeydown = {
        let (act, order): (_, Vec<(Tab, AttrValue)>) =
            (act.clone(), heads.iter().map(|head| (head.tab, head.id.clone())).collect());
        Callback::from(move |event: KeyboardEvent| {
            let last = order.len().saturating_sub(1);
            let next = match event.key().as_str() {
                "ArrowRight" => {
                    if shown == last {
                        0
                    } else {
                        shown + 1
                    }
                }
                "ArrowLeft" => shown.checked_sub(1).unwrap_or(last),
                "Home" => 0,
                "End" => last,
                _ => return,
            };
            let Some((tab, id)) = order.get(next) else { return };
            event.prevent_default();
            act.emit(Action::Tab(*tab));
            focus(id);
        })
    };
    let tab = heads.iter().nth(shown).map_or(Tab::Inspector, |head| head.tab);
    let labelled_by = heads.iter().nth(shown).map(|head| head.id.clone());
    let panel = PanelsProps { look: Look { tab, ..*look }, ..props.clone() };
    html! {
        <div class="pg-tabs">
            // `assets/divider.js` handles the divider's behavior and ARIA values.
            <div class="pg-divider" role="separator" tabindex="0" aria-label="Size of the panel" aria-controls="panel" aria-valuemin="20" aria-valuemax="80" aria-valuenow="50"></div>
            <div class="tablist" role="tablist" aria-label="What to look at" {onkeydown}>
                { for heads.0.iter().map(|group| html! {
                    <div class="tabs" role="none">{ for group.iter().map(|head| view_head(head, head.tab == tab, act)) }</div>
                }) }
            </div>
            // Keyed, so that each panel starts at its own top.
            <div class="panel" role="tabpanel" id="panel" tabindex="0" key={labelled_by.as_deref().unwrap_or_default()} aria-labelledby={labelled_by.clone()}>
                { view_panel(panel, &fast_forward) }
            </div>
        </div>
    }
}

fn view_panel(panel: PanelsProps, fast_forward: &FastForward) -> Html {
    match panel.look.tab {
        Tab::Inspector => inspector::panel(&panel),
        Tab::Log => html! { <log::Log ..panel/> },
        Tab::Rules => tools::view(panel, |tools| tools.rules),
        Tab::Invariants => invariants::panel(&panel),
        Tab::Exhibit(index) => exhibits::exhibit_at(&panel, index, fast_forward),
        Tab::Cost => cost::panel(&panel),
        Tab::Legend => legend::panel(&panel),
        Tab::Explore => tools::view(panel, |tools| tools.explore),
        Tab::Compare => tools::view(panel, |tools| tools.compare),
        Tab::Settings => settings::panel(&panel),
        Tab::Share => tools::view(panel, |tools| tools.share),
    }
}

fn view_head(head: &Head, selected: bool, act: &Callback<Action>) -> Html {
    let tab = head.tab;
    html! {
        <button class="tab" role="tab" type="button" id={head.id.clone()} key={&*head.id} aria-controls="panel"
            aria-selected={if selected { "true" } else { "false" }} tabindex={if selected { "0" } else { "-1" }}
            data-alarm={head.alarm.then_some("")} onclick={act.reform(move |_: MouseEvent| Action::Tab(tab))}>
            { &head.words }
            if let Some(count) = &head.count {
                // The space separates the label from the count for screen readers.
                { " " }<span class="count">{ count }</span>
            }
        </button>
    }
}

/// The titles of the algorithm's exhibits. They stay the same during a run, so they are asked for
/// once all nodes have started and not at each event.
#[hook]
fn use_titles(run: &Run, side: Side) -> std::rc::Rc<Vec<&'static str>> {
    let started = run.timeline().step_count() >= u64::from(run.scenario.nodes);
    use_memo((run.scenario.topic.number, run.scenario.algorithm, started, side), |_| {
        let timeline = run.timeline();
        let world = timeline.clock().world();
        world
            .algorithm()
            .exhibits(world, &timeline.record().trace)
            .iter()
            .map(Exhibit::title)
            .collect()
    })
}

fn heads(props: &PanelsProps, titles: &[&'static str]) -> Heads {
    let PanelsProps { run, explore, compare, split, .. } = props;
    // Searches and settings apply only to the reader's own run.
    let is_mine = split.as_ref().is_none_or(|split| split.shown == Side::Mine);
    let timeline = run.timeline();
    let steps = timeline.step_count();
    let broken = timeline.violations().len();
    let all = timeline.setup().algorithm.invariants().len();
    let exhibits = (0u8..).zip(titles).map(|(index, title)| Head {
        id: format!("tab-exhibit-{index}").into(),
        ..Head::new(Tab::Exhibit(index), "", title)
    });
    let told = vec![
        Head::new(Tab::Rules, "tab-rules", "Rules"),
        Head {
            count: Some(
                if broken > 0 {
                    format!("{broken} violated")
                } else {
                    format!("{all} {}", if all == 1 { "holds" } else { "hold" })
                }
                .into(),
            ),
            alarm: broken > 0,
            ..Head::new(Tab::Invariants, "tab-invariants", "Invariants")
        },
        Head {
            count: Some(words::thousands(steps).into()),
            ..Head::new(Tab::Log, "tab-log", "Events")
        },
        Head::new(Tab::Inspector, "tab-inspector", "Inspector"),
    ];
    let mut tools = Vec::new();
    let is_running = explore.asked.as_ref().is_some_and(|asked| asked.is_running);
    if is_mine {
        tools.push(Head {
            count: is_running.then_some("searching".into()),
            ..Head::new(Tab::Explore, "tab-explore", "Explore")
        });
    }
    let is_counting = compare.asked.as_ref().is_some_and(|asked| asked.is_running);
    tools.push(Head {
        count: is_counting.then_some("counting".into()),
        ..Head::new(Tab::Compare, "tab-compare", "Compare")
    });
    tools.push(Head::new(Tab::Cost, "tab-cost", "Cost"));
    if is_mine {
        tools.push(Head::new(Tab::Settings, "tab-settings", "Settings"));
    }
    tools.push(Head::new(Tab::Legend, "tab-legend", "Legend"));
    tools.push(Head::new(Tab::Share, "tab-share", "Share"));
    Heads([exhibits.collect(), told, tools])
}

/// Gives the focus to the element of that id, if it can take it.
pub fn focus(id: &str) {
    if let Some(element) = page::document().and_then(|document| document.get_element_by_id(id)) {
        page::focus(&element);
    }
}
