//! The Compare panel: two runs side by side, or this run against a thousand others. With customers, it
//! leads with what they get in two setups.

use super::{PanelsProps, review, thousand};
use crate::scenario::compare::Difference;
use crate::scenario::export::{choice_in_words, value_in_words};
use crate::sim::{Intervention, ParamKind, Timeline};
use crate::ui::widgets::controls::{Slider, pick};
use crate::ui::widgets::markup::{button, emits, note};
use presenter::action::{Action, Comparing, Side};
use presenter::controller::comparison::{
    SplitView, first_difference, last_value, moved_range, proposed, table,
};
use presenter::run::Run;
use presenter::time::format_time;
use presenter::units::Unit;
use presenter::words;
use yew::prelude::*;

/// Seeds that the slider offers.
const SEED_MAX: i64 = 1_000;
/// How many omitted interventions are listed by name.
const LEFT_OUT_NAMED: usize = 3;

const OTHER: &str = "The other run has the same seed and the same actions, with one difference. Whatever you do next happens in both.";
const SIDES: &str =
    "The buttons under the picture choose which run the panels show. The Timeline shows both.";

/// The panel.
pub fn view(props: &PanelsProps) -> Html {
    if props.run.scenario.params.customers().is_some() {
        let body = html! { <>{ choose(props) }{ review::view(props) }</> };
        return html! {
            <div class="compare">
                { section("compare-review", "Does it help?", body) }
                if let Some(split) = &props.split { { section("compare-two", "Two runs side by side", other_run(split, props)) } }
            </div>
        };
    }
    let two = match &props.split {
        Some(split) => other_run(split, props),
        None => choose(props),
    };
    html! {
        <div class="compare">
            { section("compare-two", "Two runs side by side", two) }
            { section("compare-thousand", "This run beside a thousand", thousand::view(props)) }
        </div>
    }
}

/// A section of the panel under a heading.
fn section(id: &'static str, title: &'static str, body: Html) -> Html {
    html! { <section aria-labelledby={id}><h3 {id}>{ title }</h3>{ body }</section> }
}

/// The available differences, each with its label and initial value.
fn offers(run: &Run) -> Vec<(String, Difference)> {
    let timeline = run.timeline();
    let mut offers = Vec::new();
    let specs = timeline.setup().algorithm.params();
    let range = timeline.setup().algorithm.tuning().range;
    let has_customers = run.scenario.params.customers().is_some();
    let store = timeline.setup().algorithm.store().filter(|_| has_customers);
    let replaced = store.map_or(&[][..], |store| store.replaced);
    for (index, spec) in (0u16..).zip(specs).filter(|(_, spec)| !replaced.contains(&spec.name)) {
        let now = last_value(&timeline, index);
        if let Some(range) = range.filter(|range| [range.least, range.most].contains(&index)) {
            if index == range.least {
                let ends = (now, last_value(&timeline, range.most));
                let moved = moved_range(specs, range, ends, proposed(spec, now));
                offers.push((range.label.to_owned(), moved));
            }
            continue;
        }
        let (value, is_switch) = match spec.kind {
            ParamKind::Rule(_) | ParamKind::Toggle => (1 - now, true),
            ParamKind::Choice(_) => (i64::from(now == 0), false),
            ParamKind::Range { .. } => (proposed(spec, now), false),
        };
        let words = if is_switch {
            format!("{}: {}", spec.label, value_in_words(Some(spec), value))
        } else {
            spec.label.to_owned()
        };
        offers.push((words, Difference::Param { index, value }));
    }
    for (index, entry) in (0u8..).zip(run.scenario.topic.algorithms) {
        let can_run =
            run.scenario.params.validate_places(entry.algorithm, run.scenario.nodes).is_ok();
        if index != run.scenario.algorithm && can_run {
            offers.push((entry.name.to_owned(), Difference::Algorithm(index)));
        }
    }
    // A review plays many seeds anyway.
    if !has_customers {
        offers
            .push(("Another seed".to_owned(), Difference::Seed(run.scenario.seed.wrapping_add(1))));
    }
    offers
}

/// Whether two differences are about the same thing.
fn is_same_thing(a: Difference, b: Difference) -> bool {
    match (a, b) {
        (Difference::Param { index, .. }, Difference::Param { index: other, .. }) => index == other,
        (Difference::Seed(_), Difference::Seed(_))
        | (Difference::Range(_), Difference::Range(_)) => true,
        (a, b) => a == b,
    }
}

/// Whether another run would differ in it.
fn differs(run: &Run, difference: Difference) -> bool {
    match difference {
        Difference::Param { .. } | Difference::Range(_) => {
            let params = difference.params();
            params.into_iter().any(|(index, value)| last_value(&run.timeline(), index) != value)
        }
        Difference::Algorithm(algorithm) => algorithm != run.scenario.algorithm,
        Difference::Seed(seed) => seed != run.scenario.seed,
        Difference::Without(..) => difference.applies_to(&run.timeline().branch().journal),
    }
}

/// The controls for choosing the difference.
fn choose(props: &PanelsProps) -> Html {
    let PanelsProps { run, compare, act, .. } = props;
    let offers = offers(run);
    let wanted = compare
        .difference
        .or(props.split.as_ref().map(|split| split.difference))
        .filter(|wanted| differs(run, *wanted))
        .unwrap_or_else(|| first_difference(run));
    let chosen = offers.iter().position(|(_, offer)| is_same_thing(*offer, wanted)).unwrap_or(0);
    let names: Vec<AttrValue> = offers.iter().map(|(words, _)| words.clone().into()).collect();
    let onset = act.reform(move |index: usize| {
        Action::Compare(Comparing::Differ(offers.get(index).map_or(wanted, |(_, offer)| *offer)))
    });
    let begin = Action::Compare(Comparing::Begin(wanted));
    let help = match wanted {
        Difference::Param { index, .. } | Difference::Range([(index, _), _]) => run
            .timeline()
            .setup()
            .algorithm
            .params()
            .get(usize::from(index))
            .map_or("", |spec| spec.help),
        _ => "",
    };
    if run.scenario.params.customers().is_some() {
        let review = Action::Compare(Comparing::Review(wanted));
        return html! {
            <>
                <div class="compare-ask">
                    { pick("What is different", "", &names, chosen, onset) }
                    { value(props, wanted) }
                    <div class="menu-acts">
                        <button class="btn btn-main" type="button" id="review-go" onclick={emits(act, review)}>{ "Compare" }</button>
                        if props.split.is_none() {
                            <button class="btn" type="button" id="compare-go" onclick={emits(act, begin)}>{ "Watch both" }</button>
                        }
                    </div>
                </div>
                { note(help) }
            </>
        };
    }
    html! {
        <>
            { note(OTHER) }
            <div class="compare-ask">
                { pick("What is different", "", &names, chosen, onset) }
                { value(props, wanted) }
                <button class="btn btn-main" type="button" id="compare-go" onclick={emits(act, begin)}>{ "Run side by side" }</button>
            </div>
            { note(help) }
        </>
    }
}

/// The value control, for a difference that is not a simple toggle.
fn value(props: &PanelsProps, difference: Difference) -> Html {
    let (index, value) = match difference {
        Difference::Param { index, value } => (Some(index), value),
        Difference::Seed(seed) => (None, i64::try_from(seed).unwrap_or(SEED_MAX)),
        Difference::Range(ends) => return range(props, ends).unwrap_or_default(),
        Difference::Algorithm(_) | Difference::Without(..) => return Html::default(),
    };
    let onset = props.act.reform(move |value: i64| {
        Action::Compare(Comparing::Differ(match index {
            Some(index) => Difference::Param { index, value },
            None => Difference::Seed(value.unsigned_abs()),
        }))
    });
    let spec = index
        .and_then(|index| props.run.timeline().setup().algorithm.params().get(usize::from(index)));
    let (min, max, step, unit) = match spec.map(|spec| spec.kind) {
        Some(ParamKind::Choice(options)) => {
            let possible =
                |index| super::settings::possible_options(&props.run, index, options, value);
            let options = index.map_or(options, possible);
            let names: Vec<AttrValue> =
                options.iter().map(|words| AttrValue::Static(words)).collect();
            let onset = onset.reform(|chosen| i64::try_from(chosen).unwrap_or(0));
            return pick(
                "In the other run",
                "",
                &names,
                usize::try_from(value).unwrap_or(0),
                onset,
            );
        }
        Some(ParamKind::Range { min, max, step, unit }) => (min, max, step, unit),
        Some(ParamKind::Rule(_) | ParamKind::Toggle) => return Html::default(),
        None => (1, SEED_MAX.max(value), 1, ""),
    };
    let (number_format, unit) = Unit::labeled(unit).displayed();
    html! { <Slider label="In the other run" {value} {min} {max} {step} {number_format} {unit} {onset}/> }
}

/// The controls for a range. Its lower end moves the whole of it, and its upper end only itself.
fn range(props: &PanelsProps, ends: [(u16, i64); 2]) -> Option<Html> {
    let algorithm = props.run.timeline().setup().algorithm;
    let range = algorithm.tuning().range?;
    let specs = algorithm.params();
    let slider = |label: &'static str, (index, value): (u16, i64), onset: Callback<i64>| {
        let ParamKind::Range { min, max, step, unit } = specs.get(usize::from(index))?.kind else {
            return None;
        };
        let (number_format, unit) = Unit::labeled(unit).displayed();
        Some(html! { <Slider {label} {value} {min} {max} {step} {number_format} {unit} {onset}/> })
    };

    let [least, most] = ends;
    let differ = props.act.reform(|difference| Action::Compare(Comparing::Differ(difference)));
    let on_least = differ.reform(move |value| moved_range(specs, range, (least.1, most.1), value));
    let on_most = differ.reform(move |value| Difference::Range([least, (most.0, value)]));
    Some(
        html! { <>{ slider("In the other run, from", least, on_least)? }{ slider("To", most, on_most)? }</> },
    )
}

/// The results of both runs.
fn other_run(split: &SplitView, props: &PanelsProps) -> Html {
    let PanelsProps { side_names: names, promise, act, .. } = props;
    let (here, there) = (split.here.timeline(), split.there.timeline());
    let head = |title: &'static str, side| {
        html! { <th class="n" scope="col">{ title }<small>{ &names[usize::from(side == Side::Other)] }</small></th> }
    };
    let rows = table::rows(promise.as_ref(), &here, &there).into_iter().map(|row| {
        let class = row.differs().then_some("differs");
        let table::Row { name, values: [here, there] } = row;
        html! { <tr {class}><th scope="row">{ name }</th><td class="n">{ here }</td><td class="n">{ there }</td></tr> }
    });
    html! {
        <>
            { left_out(split, &here) }
            if split.is_behind { { note("The other run is catching up, so its numbers are still changing.") } }
            <table>
                <caption class="sr-only">{ format!("Both runs up to {}", format_time(here.now_us())) }</caption>
                <thead><tr><td/>{ head("This run", Side::Mine) }{ head("The other", Side::Other) }</tr></thead>
                <tbody>{ for rows }</tbody>
            </table>
            <div class="menu-acts">
                { button("Open the other alone", emits(act, Action::Compare(Comparing::OpenOther))) }
                { button("End the comparison", emits(act, Action::Compare(Comparing::End))) }
            </div>
            { note(SIDES) }
        </>
    }
}

/// Lists the interventions that could not be mirrored in the other run.
fn left_out(split: &SplitView, here: &Timeline) -> Html {
    let all = split.left_out.len() as u64 + u64::from(split.refused);
    if all == 0 {
        return Html::default();
    }
    let named = split.left_out.iter().filter_map(|what| match what {
        Intervention::Do(choice) => Some(choice_in_words(here.clock().world(), choice, "it")),
        _ => None,
    });
    let named: Vec<String> = named.take(LEFT_OUT_NAMED).collect();
    let some = if named.is_empty() {
        String::new()
    } else {
        format!(" Among them: {}.", named.join("; "))
    };
    let things = words::count(all, "thing");
    html! { <p class="notice">{ format!("{things} done here could not be done there.{some}") }</p> }
}
