//! What a reader may set: the algorithm's params and rules, the network, the cluster. Knows no
//! algorithm by name.

use super::PanelsProps;
use crate::lessons::{NetworkSetting, goal};
use crate::sim::{
    Choice, Conditions, Intervention, Latency, Layout, NodeId, ParamKind, ParamSpec, Protects,
    Scope, World,
};
use crate::topics::Entry;
use crate::ui::widgets::controls::{Reads, Slider, pick, switch};
use crate::ui::widgets::svg::icon;
use presenter::action::{Action, Selected};
use presenter::run::Run;
use presenter::words;
use yew::prelude::*;

/// Latencies that the sliders offer, in milliseconds; a run that has longer ones stretches them.
const LATENCY_MS_MAX: u64 = 1_000;
/// Parts per million in a percent.
const PERCENT_PPM: u32 = 10_000;
/// Bandwidths on offer, in bytes per second; 0 is without limit.
const BANDWIDTHS: &[u32] = &[0, 1_000, 4_000, 16_000, 64_000, 256_000, 1_000_000];
/// Seeds that are drawn stay below this, so that they can be read out to somebody.
const SEED_DRAWN_MAX: u64 = 1_000_000;

/// All settings.
pub fn panel(props: &PanelsProps) -> Html {
    let PanelsProps { run, look, act, .. } = props;
    let timeline = run.timeline();
    let world = timeline.clock().world();
    let entry = run.scenario.entry().ok();
    let specs = timeline.setup().algorithm.params();
    let network = run.locks(&Intervention::Network { scope: Scope::Everywhere, conditions: None });
    let fixed = run
        .challenge()
        .map(|_| "The cluster and its seed are locked in this challenge.".to_owned());
    let (rules, others): (Vec<_>, Vec<_>) =
        (0u16..).zip(specs).partition(|(_, spec)| spec.protects().is_some());
    html! {
        <div class="settings">
            <fieldset>
                <legend class="label">{ "Cluster" }</legend>
                { lockable(fixed, html! {
                    <>
                        if let Some(entry) = entry {
                            { nodes(entry, world.nodes(), act) }
                        }
                        <Seed seed={run.scenario.seed} act={act.clone()}/>
                    </>
                }) }
                <p class="exhibit-note">{ "Changing either of these restarts the run. All other settings take effect immediately." }</p>
            </fieldset>
            if !rules.is_empty() {
                <fieldset>
                    <legend class="label">{ format!("Rules of {}", entry.map_or("the algorithm", |entry| entry.name)) }</legend>
                    { for rules.into_iter().map(|(index, spec)| lockable(run.locks(&set(index, 0)), param(index, spec, world, act))) }
                </fieldset>
            }
            if !others.is_empty() {
                <fieldset>
                    <legend class="label">{ "Parameters" }</legend>
                    { for others.into_iter().map(|(index, spec)| lockable(run.locks(&set(index, 0)), param(index, spec, world, act))) }
                </fieldset>
            }
            { lockable(network, html! { <NetworkSettings run={run.clone()} selected={look.selected} act={act.clone()}/> }) }
        </div>
    }
}

fn set(index: u16, value: i64) -> Intervention {
    Intervention::Do(Choice::Param { index, value })
}

/// The control of one param, wherever it stands.
pub fn control(run: &Run, index: u16, act: &Callback<Action>) -> Html {
    let timeline = run.timeline();
    let Some(spec) = timeline.setup().algorithm.params().get(usize::from(index)) else {
        return Html::default();
    };
    lockable(run.locks(&set(index, 0)), param(index, spec, timeline.clock().world(), act))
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

fn param(index: u16, spec: &'static ParamSpec, world: &World, act: &Callback<Action>) -> Html {
    let value = world.params().value(index);
    let onset: Callback<i64> = act.reform(move |value| Action::Do(set(index, value)));
    match spec.kind {
        ParamKind::Range { min, max, step, unit } => html! {
            <Slider key={spec.name} label={spec.label} help={spec.help} {value} {min} {max} {step} {unit} {onset}/>
        },
        ParamKind::Choice(options) => {
            let options: Vec<AttrValue> =
                options.iter().map(|words| AttrValue::Static(words)).collect();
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
    }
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

fn nodes(entry: &Entry, now: u16, act: &Callback<Action>) -> Html {
    let (min, _, max) = entry.nodes;
    if min == max {
        return html! { <p class="exhibit-note">{ format!("{} runs with {} here.", entry.name, words::count(u64::from(min), "node")) }</p> };
    }
    let onset: Callback<i64> = act.reform(|value| Action::Nodes(u16::try_from(value).unwrap_or(1)));
    html! {
        <Slider label="Nodes" value={i64::from(now)} min={i64::from(min)} max={i64::from(max)} step={1} {onset}/>
    }
}

#[derive(Properties, PartialEq)]
struct SeedProps {
    seed: u64,
    act: Callback<Action>,
}

/// The seed control. The same seed and the same actions give the same run.
#[component]
fn Seed(props: &SeedProps) -> Html {
    let wrong = use_state(|| false);
    let onchange = {
        let (wrong, act) = (wrong.clone(), props.act.clone());
        Callback::from(move |event: Event| {
            let text = event.target_unchecked_into::<web_sys::HtmlInputElement>().value();
            let seed = text.trim().parse::<u64>();
            wrong.set(seed.is_err());
            if let Ok(seed) = seed {
                act.emit(Action::Seed(seed));
            }
        })
    };
    let draw = {
        let wrong = wrong.clone();
        props.act.reform(move |_: MouseEvent| {
            wrong.set(false);
            // The only use of real randomness. If it is unavailable, any seed will do.
            Action::Seed(getrandom::u64().unwrap_or_default() % SEED_DRAWN_MAX)
        })
    };
    html! {
        <>
            <label class="label" for="seed">{ "Seed" }</label>
            <div class="share-row">
                <input class="field" id="seed" inputmode="numeric" autocomplete="off" value={props.seed.to_string()} aria-invalid={wrong.then_some("true")} {onchange}/>
                <button class="btn" type="button" onclick={draw}>{ "New seed" }</button>
            </div>
            if *wrong {
                <p class="notice" data-tone="bad" role="alert">{ "A seed is a whole number, 0 or greater, with at most 19 digits." }</p>
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct NetworkProps {
    run: Run,
    selected: Option<Selected>,
    act: Callback<Action>,
}

/// How messages fare: everywhere, at one node, or on the link that is selected.
#[component]
fn NetworkSettings(props: &NetworkProps) -> Html {
    let chosen = use_state(|| Scope::Everywhere);
    let timeline = props.run.timeline();
    let network = timeline.clock().network();
    let world = timeline.clock().world();
    let scopes = scopes(world.nodes(), props.selected);
    let at = scopes.iter().position(|scope| *scope == *chosen).unwrap_or(0);
    let scope = scopes.get(at).copied().unwrap_or(Scope::Everywhere);
    let now = *network.at(scope);
    let names: Vec<AttrValue> =
        scopes.iter().map(|scope| words::scope(*scope, world.names()).into()).collect();
    let choose = Callback::from(move |index: usize| {
        if let Some(scope) = scopes.get(index) {
            chosen.set(*scope);
        }
    });
    let all = [
        NetworkSetting::Latency,
        NetworkSetting::Rates,
        NetworkSetting::Bandwidth,
        NetworkSetting::Fifo,
    ];
    // Resetting the global scope restores the scenario's conditions; a narrower scope falls back to
    // the wider one.
    let back = match scope {
        Scope::Everywhere => {
            (now != props.run.scenario.network).then_some(Some(props.run.scenario.network))
        }
        Scope::Node(_) | Scope::Link(..) => network.is_set(scope).then_some(None),
    };
    html! {
        <fieldset>
            <legend class="label">{ "Network" }</legend>
            { pick("Where", "", &names, at, choose) }
            <div key={at}>
                { for all.map(|setting| network_setting((scope, setting), now, &props.act)) }
            </div>
            if let Some(conditions) = back {
                <button class="btn" type="button" onclick={props.act.reform(move |_: MouseEvent| network_action(scope, conditions))}>
                    { "Restore the network" }
                </button>
            }
        </fieldset>
    }
}

/// One network setting for one scope, outside the Settings tab.
pub fn network_control(
    run: &Run,
    (scope, setting): (Scope, NetworkSetting),
    act: &Callback<Action>,
) -> Html {
    let timeline = run.timeline();
    let clock = timeline.clock();
    html! {
        <fieldset>
            <legend class="label">{ words::scope(scope, clock.world().names()) }</legend>
            { network_setting((scope, setting), *clock.network().at(scope), act) }
        </fieldset>
    }
}

fn network_setting(
    (scope, setting): (Scope, NetworkSetting),
    now: Conditions,
    act: &Callback<Action>,
) -> Html {
    let set = act.reform(move |conditions| network_action(scope, Some(conditions)));
    match setting {
        NetworkSetting::Latency => latency(now, &set),
        NetworkSetting::Rates => rates(now, &set),
        NetworkSetting::Bandwidth => bandwidth(now, &set),
        NetworkSetting::Fifo => switch(
            "In-order delivery (FIFO)",
            "On: a message never overtakes one sent before it on the same link.",
            now.fifo,
            None,
            set.reform(move |fifo| Conditions { fifo, ..now }),
        ),
    }
}

fn network_action(scope: Scope, conditions: Option<Conditions>) -> Action {
    Action::Do(Intervention::Network { scope, conditions })
}

fn scopes(nodes: u16, selected: Option<Selected>) -> Vec<Scope> {
    let mut scopes = vec![Scope::Everywhere];
    if let Some(Selected::Link(a, b)) = selected {
        scopes.extend([Scope::Link(a, b), Scope::Link(b, a)]);
    }
    // Of a crowd, only the selected node is offered.
    let is_offered =
        |node: &NodeId| !Layout::is_crowd(nodes) || selected == Some(Selected::Node(*node));
    scopes.extend((0..nodes).map(NodeId).filter(is_offered).map(Scope::Node));
    scopes
}

/// The kind of latency, and its one or two numbers.
fn latency(now: Conditions, set: &Callback<Conditions>) -> Html {
    let (kind, first_us, second_us) = match now.latency {
        Latency::Fixed(us) => (0, us, us),
        Latency::Uniform(low_us, high_us) => (1, low_us, high_us),
        Latency::Exponential(least_us, mean_us) => (2, least_us, mean_us),
    };
    let make = move |kind: usize, first_us: u64, second_us: u64| {
        let latency = match kind {
            0 => Latency::Fixed(first_us),
            1 => Latency::Uniform(first_us.min(second_us), first_us.max(second_us)),
            _ => Latency::Exponential(first_us, second_us),
        };
        Conditions { latency, ..now }
    };
    let kinds = ["constant", "uniform", "exponential"].map(AttrValue::Static);
    let max_ms = LATENCY_MS_MAX.max(first_us / 1_000).max(second_us / 1_000);
    let slider = |label: &'static str, us: u64, onset: Callback<u64>| {
        html! {
            <Slider {label} value={in_ms(us)} min={0} max={i64::try_from(max_ms).unwrap_or(i64::MAX)} step={1} unit="ms"
                onset={onset.reform(|ms: i64| u64::try_from(ms).unwrap_or(0) * 1_000)}/>
        }
    };
    let (label_first, label_second) = match kind {
        0 => ("Latency", None),
        1 => ("At least", Some("At most")),
        _ => ("At least", Some("Mean extra delay")),
    };
    html! {
        <>
            { pick("Latency distribution", "", &kinds, kind, set.reform(move |kind| make(kind, first_us, second_us))) }
            { slider(label_first, first_us, set.reform(move |us: u64| make(kind, us, second_us))) }
            if let Some(label) = label_second {
                { slider(label, second_us, set.reform(move |us: u64| make(kind, first_us, us))) }
            }
        </>
    }
}

fn in_ms(us: u64) -> i64 {
    i64::try_from(us / 1_000).unwrap_or(i64::MAX)
}

fn rates(now: Conditions, set: &Callback<Conditions>) -> Html {
    let slider = |label: &'static str,
                  help: &'static str,
                  ppm: u32,
                  change: fn(&mut Conditions, u32)| {
        html! {
            <Slider {label} {help} value={i64::from(ppm)} min={0} max={1_000_000} step={i64::from(PERCENT_PPM)} reads={Reads::Percent}
                onset={set.reform(move |ppm: i64| {
                    let mut conditions = now;
                    change(&mut conditions, u32::try_from(ppm).unwrap_or(0));
                    conditions
                })}/>
        }
    };
    html! {
        <>
            { slider("Lost", "How many messages never arrive.", now.loss_ppm, |conditions, ppm| conditions.loss_ppm = ppm) }
            { slider("Duplicated", "How many messages the network copies.", now.duplicate_ppm, |conditions, ppm| conditions.duplicate_ppm = ppm) }
            { slider("Reordered", "How many messages take up to four times as long, so that later ones overtake them.", now.reorder_ppm,
                |conditions, ppm| conditions.reorder_ppm = ppm) }
        </>
    }
}

fn bandwidth(now: Conditions, set: &Callback<Conditions>) -> Html {
    let mut options = BANDWIDTHS.to_vec();
    // An imported run may use a bandwidth that is not in the list.
    if !options.contains(&now.bytes_per_s) {
        options.push(now.bytes_per_s);
    }
    let names: Vec<AttrValue> = options
        .iter()
        .map(|bytes| match bytes {
            0 => AttrValue::Static("no limit"),
            bytes => format!("{} bytes/s", words::thousands(u64::from(*bytes))).into(),
        })
        .collect();
    let at = options.iter().position(|bytes| *bytes == now.bytes_per_s).unwrap_or(0);
    pick(
        "Bandwidth of a link",
        "Messages queue up while the link is busy.",
        &names,
        at,
        set.reform(move |index: usize| Conditions {
            bytes_per_s: options.get(index).copied().unwrap_or(0),
            ..now
        }),
    )
}
