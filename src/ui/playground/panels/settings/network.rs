//! The controls of the network's conditions.

use crate::lessons::NetworkSetting;
use crate::sim::{Conditions, Latency, Layout, NodeId, Scope, limits};
use crate::ui::widgets::controls::{Slider, pick, switch};
use crate::ui::widgets::markup::emits;
use presenter::action::{Action, Selected, Setting};
use presenter::run::Run;
use presenter::units::{NumberFormat, Unit};
use presenter::words;
use yew::prelude::*;

/// Where the sliders of latency end, in microseconds. Longer ones can be typed.
const LATENCY_US_USUAL: u64 = 1_000_000;
/// Up to this size, every link is offered. In a larger cluster, only the selected one is.
const LISTED_LINKS_NODES_MAX: u16 = 4;
/// Parts per million in a percent.
const PERCENT_PPM: i64 = 10_000;
/// Bandwidths on offer, in bytes per second; 0 is without limit.
const BANDWIDTHS: &[u32] = &[0, 1_000, 4_000, 16_000, 64_000, 256_000, 1_000_000];

/// The conditions of a scope, and where new ones go.
fn conditions(
    run: &Run,
    scope: Scope,
    act: &Callback<Action>,
) -> (Conditions, Callback<Conditions>) {
    let now = *run.timeline().clock().network().at(scope);
    (now, act.reform(move |new| Action::Set(Setting::Network(scope, Some(new)))))
}

/// The two conditions that most questions are about. Regions have latencies of their own.
pub fn loss_and_latency(run: &Run, scope: Scope, act: &Callback<Action>) -> Html {
    let (now, set) = conditions(run, scope, act);
    let is_replaced = scope == Scope::Everywhere && run.scenario.params.regions().is_some();
    html! { <>{ loss(now, &set) }if !is_replaced { { latency(now, &set) } }</> }
}

#[derive(Properties, PartialEq)]
pub struct DetailsProps {
    pub run: Run,
    pub selected: Option<Selected>,
    pub act: Callback<Action>,
}

/// The other conditions of all links, and all those of one node or of the link that is selected.
#[component]
pub fn Details(DetailsProps { run, selected, act }: &DetailsProps) -> Html {
    let chosen = use_state(|| Scope::Everywhere);
    let timeline = run.timeline();
    let world = timeline.clock().world();

    let scopes = scopes(world.nodes(), *selected);
    let at = scopes.iter().position(|scope| *scope == *chosen).unwrap_or(0);
    let scope = scopes.get(at).copied().unwrap_or(Scope::Everywhere);
    let names: Vec<AttrValue> =
        scopes.iter().map(|scope| words::scope(*scope, world.names()).into()).collect();
    let choose = Callback::from(move |index: usize| {
        if let Some(scope) = scopes.get(index) {
            chosen.set(*scope);
        }
    });

    let (now, set) = conditions(run, scope, act);
    // Resetting the global scope restores the scenario's conditions; a narrower scope falls back to
    // the wider one.
    let back = match scope {
        Scope::Everywhere => (now != run.scenario.network).then_some(Some(run.scenario.network)),
        Scope::Node(_) | Scope::Link(..) => {
            timeline.clock().network().is_set(scope).then_some(None)
        }
    };
    html! {
        <>
            { pick("Where", "", &names, at, choose) }
            <div key={at}>
                if scope != Scope::Everywhere { { loss_and_latency(run, scope, act) } }
                { distribution(now, &set) }
                { disorder(now, &set) }
                { bandwidth(now, &set) }
                { fifo(now, &set) }
            </div>
            if let Some(conditions) = back {
                <button class="btn" type="button" onclick={emits(act, Action::Set(Setting::Network(scope, conditions)))}>
                    { "Restore the network" }
                </button>
            }
        </>
    }
}

/// One network setting for one scope, outside the Settings tab.
pub fn network_control(
    run: &Run,
    (scope, setting): (Scope, NetworkSetting),
    act: &Callback<Action>,
) -> Html {
    let (now, set) = conditions(run, scope, act);
    let controls = match setting {
        NetworkSetting::Latency => html! { <>{ distribution(now, &set) }{ latency(now, &set) }</> },
        NetworkSetting::Rates => html! { <>{ loss(now, &set) }{ disorder(now, &set) }</> },
        NetworkSetting::Bandwidth => bandwidth(now, &set),
        NetworkSetting::Fifo => fifo(now, &set),
    };
    html! {
        <fieldset>
            <legend class="label">{ words::scope(scope, run.timeline().clock().world().names()) }</legend>
            { controls }
        </fieldset>
    }
}

fn scopes(nodes: u16, selected: Option<Selected>) -> Vec<Scope> {
    let mut scopes = vec![Scope::Everywhere];
    if nodes <= LISTED_LINKS_NODES_MAX {
        for from in (0..nodes).map(NodeId) {
            let others = (0..nodes).map(NodeId).filter(|to| *to != from);
            scopes.extend(others.map(|to| Scope::Link(from, to)));
        }
    } else if let Some(Selected::Link(a, b)) = selected {
        scopes.extend([Scope::Link(a, b), Scope::Link(b, a)]);
    }
    // Of a crowd, only the selected node is offered.
    let is_offered =
        |node: &NodeId| !Layout::is_crowd(nodes) || selected == Some(Selected::Node(*node));
    scopes.extend((0..nodes).map(NodeId).filter(is_offered).map(Scope::Node));
    scopes
}

/// The kind of latency. Another kind keeps the numbers.
fn distribution(now: Conditions, set: &Callback<Conditions>) -> Html {
    let (kind, first_us, second_us) = match now.latency {
        Latency::Fixed(us) => (0, us, us),
        Latency::Uniform(low_us, high_us) => (1, low_us, high_us),
        Latency::Exponential(least_us, mean_us) => (2, least_us, mean_us),
    };
    let onset = set.reform(move |kind: usize| {
        let latency = match kind {
            0 => Latency::Fixed(first_us),
            1 => Latency::Uniform(first_us.min(second_us), first_us.max(second_us)),
            _ => Latency::Exponential(first_us, second_us),
        };
        Conditions { latency, ..now }
    });
    let kinds = ["constant", "uniform", "exponential"].map(AttrValue::Static);
    pick("Latency distribution", "", &kinds, kind, onset)
}

/// The latency's one or two numbers. A bound that passes the other takes it along.
fn latency(now: Conditions, set: &Callback<Conditions>) -> Html {
    let set = set.reform(move |latency| Conditions { latency, ..now });
    match now.latency {
        Latency::Fixed(us) => delay("Latency", us, set.reform(Latency::Fixed)),
        Latency::Uniform(low_us, high_us) => html! {
            <>
                { delay("Latency, at least", low_us, set.reform(move |us| Latency::Uniform(us, high_us.max(us)))) }
                { delay("Latency, at most", high_us, set.reform(move |us| Latency::Uniform(low_us.min(us), us))) }
            </>
        },
        Latency::Exponential(least_us, mean_us) => html! {
            <>
                { delay("Latency, at least", least_us, set.reform(move |us| Latency::Exponential(us, mean_us))) }
                { delay("Mean extra delay", mean_us, set.reform(move |us| Latency::Exponential(least_us, us))) }
            </>
        },
    }
}

pub(super) fn delay(label: &'static str, us: u64, onset: Callback<u64>) -> Html {
    let track = (LATENCY_US_USUAL.max(us).cast_signed(), 1_000);
    html! {
        <Slider {label} help="One way, for each message." value={us.cast_signed()} min={0} max={limits::DELAY_US_MAX.cast_signed()}
            step={1} {track} number_format={NumberFormat::Milliseconds} unit={Unit::labeled("ms")} onset={onset.reform(i64::unsigned_abs)}/>
    }
}

fn loss(now: Conditions, set: &Callback<Conditions>) -> Html {
    let onset = set.reform(move |loss_ppm| Conditions { loss_ppm, ..now });
    share("Messages lost", "How many messages never arrive.", now.loss_ppm, onset)
}

/// Messages that arrive twice, or late.
fn disorder(now: Conditions, set: &Callback<Conditions>) -> Html {
    let duplicate = set.reform(move |duplicate_ppm| Conditions { duplicate_ppm, ..now });
    let reorder = set.reform(move |reorder_ppm| Conditions { reorder_ppm, ..now });
    let late = "How many messages take up to four times as long, so that later ones overtake them.";
    html! {
        <>
            { share("Duplicated", "How many messages the network copies.", now.duplicate_ppm, duplicate) }
            { share("Reordered", late, now.reorder_ppm, reorder) }
        </>
    }
}

fn share(label: &'static str, help: &'static str, ppm: u32, onset: Callback<u32>) -> Html {
    let max = 100 * PERCENT_PPM;
    html! {
        <Slider {label} {help} value={i64::from(ppm)} min={0} {max} step={1} track={(max, PERCENT_PPM)} number_format={NumberFormat::Percent} unit={Unit::labeled("%")}
            onset={onset.reform(|ppm: i64| u32::try_from(ppm).unwrap_or(0))}/>
    }
}

fn fifo(now: Conditions, set: &Callback<Conditions>) -> Html {
    switch(
        "In-order delivery (FIFO)",
        "On: a message never overtakes one sent before it on the same link.",
        now.fifo,
        None,
        set.reform(move |fifo| Conditions { fifo, ..now }),
    )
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
