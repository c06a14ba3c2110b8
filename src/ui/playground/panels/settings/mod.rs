//! What a reader may set: the main numbers, loss, and latency, with everything else folded below.

mod moment;
mod network;
mod places;
mod seed;

pub use network::network_control;

use super::PanelsProps;
use crate::lessons::goal;
use crate::sim::tuning::{Changed, Settings};
use crate::sim::{Choice, Intervention, ParamKind, Params, Protects, Scope, World, capital};
use crate::ui::widgets::controls::{Slider, pick, switch};
use crate::ui::widgets::markup::emits;
use crate::ui::widgets::svg::icon;
use presenter::action::{Action, Setting, Tab};
use presenter::controller::Controller;
use presenter::run::Run;
use presenter::units::{NumberFormat, Unit};
use presenter::words;
use seed::Seed;
use yew::prelude::*;

const RULE: &str = "Until you play, every setting is part of the setup. Later, load, network, \
    timeouts, and rules change the running system, and anything else replays your moves with the \
    new value. Another number of nodes starts a new run. Reset keeps only your settings.";
const ASKS_AGAIN: &str = "If a fault would go unnoticed, or nothing is left to do, the clients ask \
    once more. They never overwrite a value that you wrote.";

/// What the panel shows of the controller, besides the run.
#[derive(Clone, PartialEq, Default)]
pub struct Offer {
    main: Vec<Changed>,
    /// Whether the setup is the reader's, and not that of a task.
    is_free: bool,
    has_own_settings: bool,
    has_extra_requests: bool,
}

impl Offer {
    /// Empty while the panel is closed, since this is called in every frame.
    pub fn of(state: &Controller) -> Self {
        if state.session().open_tool() != Some(Tab::Settings)
            && !state.session().panels.has_place_for(Tab::Settings)
        {
            return Offer::default();
        }
        Offer {
            main: state.main_numbers(),
            is_free: state.has_free_setup(),
            has_own_settings: state.session().run.has_own_settings(),
            has_extra_requests: state.has_extra_requests(),
        }
    }
}

/// All settings.
#[component]
pub fn SettingsPanel(props: &PanelsProps) -> Html {
    let PanelsProps { run, view_state, settings: offer, act, .. } = props;
    let shows_help = use_state(|| false);
    let toggle_help = {
        let shows_help = shows_help.clone();
        move |_| shows_help.set(!*shows_help)
    };

    let mut rules = Vec::new();
    let mut others = vec![Changed::Size];
    for (index, spec) in (0..).zip(run.timeline().setup().algorithm.params()) {
        let list = if spec.protects().is_some() { &mut rules } else { &mut others };
        list.push(Changed::Param(index));
    }
    rules.retain(|rule| !offer.main.contains(rule));
    others.retain(|other| !offer.main.contains(other));

    let algorithm = run.timeline().setup().algorithm;
    let has_places = offer.is_free && algorithm.store().is_some();
    let has_customers = run.scenario.params.customers().is_some();
    if let Some(store) = algorithm.store().filter(|_| has_customers) {
        let is_replaced =
            |index: u16| store.replaced.contains(&algorithm.params()[usize::from(index)].name);
        others.retain(|other| !matches!(other, Changed::Param(index) if is_replaced(*index)));
    }

    // The title's "1 rule off" leads here. Later, the fold is the reader's to open and close.
    let opens_on_rules = use_state(|| {
        let timeline = run.timeline();
        let params = timeline.clock().world().params();
        rules.iter().any(|rule| matches!(rule, Changed::Param(index) if params.value(*index) == 0))
    });

    let rows =
        |list: &[Changed]| Html::from_iter(list.iter().map(|setting| row(run, *setting, act)));
    let network = run.locks(&Intervention::Network { scope: Scope::Everywhere, conditions: None });
    let details = html! { <network::Details run={run.clone()} selected={view_state.selected} act={act.clone()}/> };
    let seed = html! { <Seed seed={run.scenario.seed} onset={act.reform(|seed| Action::Set(Setting::Seed(seed)))}/> };
    html! {
        <div class="settings" data-help={shows_help.then_some("")}>
            if has_places && run.scenario.params.has_places() { <div class="settings-main">{ places::main(run, act) }</div> }
            <div class="settings-main">{ rows(&offer.main) }</div>
            <div class="settings-main">{ lockable(network.clone(), network::loss_and_latency(run, Scope::Everywhere, act)) }</div>
            if has_places && !run.scenario.params.has_places() { <div class="settings-main">{ places::main(run, act) }</div> }
            if offer.is_free && props.split.is_none() { <moment::PauseAt act={act.clone()}/> }
            <div class="settings-acts">
                <button class="link-btn" type="button" onclick={toggle_help}>{ if *shows_help { "Hide help" } else { "Show help" } }</button>
                if offer.is_free && offer.has_own_settings {
                    <button class="link-btn" type="button" onclick={emits(act, Action::RestorePreset)}>{ "Back to the preset" }</button>
                }
            </div>
            if *shows_help && offer.is_free { <p class="exhibit-note">{ RULE }</p> }
            if has_places { { places::details(run, act) } }
            if !rules.is_empty() {
                <details open={*opens_on_rules}><summary>{ "Rule switches" }</summary>{ rows(&rules) }</details>
            }
            <details>
                <summary>{ "More settings" }</summary>
                if offer.is_free && !has_customers {
                    { switch("Clients make extra requests", ASKS_AGAIN, offer.has_extra_requests, None, act.reform(Action::ExtraRequests)) }
                }
                { rows(&others) }
                { lockable(cluster_lock(run), seed) }
            </details>
            <details><summary>{ "More of the network" }</summary>{ lockable(network, details) }</details>
        </div>
    }
}

fn row(run: &Run, setting: Changed, act: &Callback<Action>) -> Html {
    match setting {
        Changed::Param(index) => param(run, index, Unit::displayed, act),
        _ => size(run, act).unwrap_or_default(),
    }
}

/// The control of one param outside this panel. It keeps the stored unit, which lessons speak of.
pub fn control(run: &Run, index: u16, act: &Callback<Action>) -> Html {
    param(run, index, |unit| (NumberFormat::Number, unit), act)
}

/// Disables controls that a challenge locks, and shows the reason.
fn lockable(locked: Option<String>, controls: Html) -> Html {
    match locked {
        None => controls,
        Some(why) => html! {
            <fieldset class="locked" disabled=true>
                <p class="locked-why">{ icon("#i-lock") }{ why }</p>
                { controls }
            </fieldset>
        },
    }
}

fn cluster_lock(run: &Run) -> Option<String> {
    run.challenge().map(|_| "The cluster and its seed are locked in this challenge.".to_owned())
}

fn param(
    run: &Run,
    index: u16,
    shown_as: fn(Unit) -> (NumberFormat, Unit),
    act: &Callback<Action>,
) -> Html {
    let timeline = run.timeline();
    let world = timeline.clock().world();
    let Some(spec) = world.algorithm().params().get(usize::from(index)) else {
        return Html::default();
    };

    let value = world.params().value(index);
    let onset: Callback<i64> = act.reform(move |value| Action::Set(Setting::Param(index, value)));
    let control = match spec.kind {
        ParamKind::Range { min, max, step, unit } => {
            let (number_format, unit) = shown_as(Unit::labeled(unit));
            html! { <Slider key={spec.name} label={spec.label} help={spec.help} {value} {min} {max} {step} {number_format} {unit} {onset}/> }
        }
        ParamKind::Choice(options) => {
            let options: Vec<AttrValue> = possible_options(run, index, options, value)
                .iter()
                .map(|words| world.names().within(words).into())
                .collect();
            let onset = onset.reform(|chosen| i64::try_from(chosen).unwrap_or(0));
            pick(spec.label, spec.help, &options, usize::try_from(value).unwrap_or(0), onset)
        }
        ParamKind::Toggle | ParamKind::Rule(_) => switch(
            spec.label,
            spec.help,
            value != 0,
            spec.protects().map(|protects| purpose(protects, world)),
            onset.reform(i64::from),
        ),
    };
    lockable(run.locks(&Intervention::Do(Choice::Param { index, value: 0 })), control)
}

/// A param's options, without the last ones if they need more nodes than the algorithm allows. A link
/// may have `chosen` one of those, which then stays.
pub(super) fn possible_options<'a>(
    run: &Run,
    index: u16,
    options: &'a [&'a str],
    chosen: i64,
) -> &'a [&'a str] {
    let Ok(entry) = run.scenario.entry() else { return options };
    let (_, _, most) = entry.nodes;
    let fits = |option: i64, nodes: u16| {
        let mut settings = Settings::new(nodes, Params::defaults(entry.algorithm.params()));
        settings.params.set(index, option);
        (entry.algorithm.tuning().fit)(&mut settings, Changed::Param(index)).is_ok()
    };
    let needs_more = |option: i64| option > chosen && !fits(option, most) && fits(option, 2 * most);
    &options[..(0..).zip(options).take_while(|(option, _)| !needs_more(*option)).count()]
}

/// What a rule protects: an invariant by its name, or what can happen without the rule.
fn purpose(protects: Protects, world: &World) -> String {
    match protects {
        Protects::Invariant(name) => format!("Protects the invariant “{}”.", words::title(name)),
        Protects::Against(name) => {
            format!("Guards against this: “{}”", goal::in_words(name, world.algorithm()).1)
        }
    }
}

/// The cluster's size as the field counts it; `None` if the reader has no say in it.
fn size(run: &Run, act: &Callback<Action>) -> Option<Html> {
    let entry = run.scenario.entry().ok()?;
    let (fewest, _, most) = entry.nodes;
    let size = entry.algorithm.tuning().size.filter(|_| fewest < most)?;

    let counted = |nodes: u16| i64::from(nodes.saturating_sub(size.supporting));
    let onset = act.reform(move |count: i64| {
        Action::Set(Setting::Nodes(u16::try_from(count).unwrap_or(0) + size.supporting))
    });
    let slider = html! {
        <Slider key="size" label={capital(size.many)} value={counted(run.scenario.nodes)} min={counted(fewest)} max={counted(most)} step={1} {onset}/>
    };
    Some(lockable(cluster_lock(run), slider))
}
