//! A store's regions and customers.

use super::network::delay;
use crate::sim::customers::{POLICY, RATE, TIMEOUT_MS};
use crate::sim::regions::NAME_CHARS_MAX;
use crate::sim::{Customers, Regions};
use crate::ui::widgets::controls::{Slider, pick, switch};
use presenter::action::Action;
use presenter::customers::regions::{layout_name, layouts};
use presenter::run::Run;
use presenter::units::Unit;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const CUSTOMERS: &str = "One lives in each region, or beside each node, and keeps reading and writing. The rate is that of all together.";
const REGIONS: &str =
    "How many nodes each region has. Press a region's name to cut it off or crash it.";

/// The choice of a layout, the latency between its regions, and the customers' switch and rate.
pub fn main(run: &Run, act: &Callback<Action>) -> Html {
    let params = &run.scenario.params;
    let switched = act.reform(|is_on: bool| Action::Customers(is_on.then(Customers::default)));
    html! {
        <>
            { layout(run, act) }
            if let Some(regions) = params.regions() {
                { delay("Latency between regions", regions.between_us, change(regions, act, |regions, us| regions.between_us = us)) }
            }
            { switch("Customers keep asking", CUSTOMERS, params.customers().is_some(), None, switched) }
            { for params.customers().map(|customers| rate(customers, act)) }
        </>
    }
}

/// The rest, in a fold for each.
pub fn details(run: &Run, act: &Callback<Action>) -> Html {
    let params = &run.scenario.params;
    html! {
        <>
            if let Some(customers) = params.customers() {
                <details key="customers">
                    <summary>{ "Customers" }</summary>
                    { load(customers, act) }
                    <p class="exhibit-note">{ POLICY }</p>
                </details>
            }
            if let Some(regions) = params.regions() {
                <details key="regions">
                    <summary>{ "Regions" }</summary>
                    { delay("Latency inside a region", regions.inside_us, change(regions, act, |regions, us| regions.inside_us = us)) }
                    { for (0..regions.all.len()).map(|index| name(regions, index, act)) }
                </details>
            }
        </>
    }
}

fn change<T: 'static>(
    regions: &Regions,
    act: &Callback<Action>,
    set: impl Fn(&mut Regions, T) + 'static,
) -> Callback<T> {
    let regions = regions.clone();
    act.reform(move |value| {
        let mut changed = regions.clone();
        set(&mut changed, value);
        Action::Regions(Some(changed))
    })
}

fn layout(run: &Run, act: &Callback<Action>) -> Html {
    let present = run.scenario.params.regions().cloned();
    let layouts = layouts(&run.scenario);
    let sizes = present.as_ref().map(Regions::sizes);
    let chosen = layouts
        .iter()
        .position(|layout| Some(layout) == sizes.as_ref())
        .map_or(0, |index| index + 1);
    let names = layouts.iter().map(|sizes| AttrValue::from(layout_name(sizes)));
    let names = Vec::from_iter([AttrValue::Static("none")].into_iter().chain(names));

    let onset = act.reform(move |index: usize| {
        let sizes = index.checked_sub(1).and_then(|index| layouts.get(index));
        Action::Regions(sizes.map(|sizes| match &present {
            Some(present) => present.resized(sizes),
            None => Regions::of(sizes),
        }))
    });
    pick("Regions", REGIONS, &names, chosen, onset)
}

fn name(regions: &Regions, index: usize, act: &Callback<Action>) -> Html {
    let present = regions.all[index].name.clone();
    let rename = change(regions, act, move |regions, name| regions.all[index].name = name);
    let onchange = {
        let present = present.clone();
        rename.reform(move |event: Event| {
            let field = event.target_unchecked_into::<HtmlInputElement>();
            let typed = field.value().trim().to_owned();
            // The name may be refused, and then nothing is drawn again.
            field.set_value(&present);
            typed
        })
    };
    html! {
        <label class="setting" key={present.clone()}>
            { format!("Name of region {}", index + 1) }
            <input class="field setting-text" maxlength={NAME_CHARS_MAX.to_string()} defaultvalue={present} {onchange}/>
        </label>
    }
}

fn rate(customers: Customers, act: &Callback<Action>) -> Html {
    let onset = act.reform(move |rate: i64| {
        Action::Customers(Some(Customers { per_s: rate as u16, ..customers }))
    });
    html! {
        <Slider label="Requests a second" value={i64::from(customers.per_s)} min={i64::from(*RATE.start())} max={i64::from(*RATE.end())} step={1} {onset}/>
    }
}

fn load(customers: Customers, act: &Callback<Action>) -> Html {
    let set = |with: fn(Customers, i64) -> Customers| {
        act.reform(move |value| Action::Customers(Some(with(customers, value))))
    };
    html! {
        <>
            <Slider label="Share of reads" value={i64::from(customers.read_percent)} min={0} max={100} step={1} unit={Unit::labeled("%")}
                onset={set(|customers, share| Customers { read_percent: share as u8, ..customers })}/>
            <Slider label="Customer's timeout" value={i64::from(customers.timeout_ms)} min={i64::from(*TIMEOUT_MS.start())} max={i64::from(*TIMEOUT_MS.end())} step={1} unit={Unit::labeled("ms")}
                onset={set(|customers, timeout| Customers { timeout_ms: timeout as u32, ..customers })}/>
        </>
    }
}
