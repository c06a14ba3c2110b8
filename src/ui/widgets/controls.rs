//! The controls of settings: a number with a slider that reports when it is let go, a choice of
//! several, a switch. Knows no setting.
//!
//! A control's label is its accessible name, and its help text is its description. A single
//! wrapping label would be read out in full, including a slider's value.

use presenter::units::{NumberFormat, Unit, round_stops};
use std::cell::Cell;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Text in a number field that has not been applied.
#[derive(Clone, PartialEq)]
struct Typed {
    text: String,
    /// The value when the text was typed. The text is stale once the value changes.
    over: i64,
    is_refused: bool,
}

/// Properties of [`Slider`].
#[derive(Properties, Clone, PartialEq)]
pub struct SliderProps {
    /// The label.
    pub label: AttrValue,
    /// One sentence on what it does.
    #[prop_or_default]
    pub help: AttrValue,
    /// The value now.
    pub value: i64,
    /// Smallest.
    pub min: i64,
    /// Largest.
    pub max: i64,
    /// Distance of neighboring values.
    pub step: i64,
    /// The slider's own end and step, if it offers fewer values than can be typed.
    #[prop_or_default]
    pub track: Option<(i64, i64)>,
    /// How the value reads.
    #[prop_or_default]
    pub number_format: NumberFormat,
    /// Shown behind the words: `ms`.
    #[prop_or_default]
    pub unit: Unit,
    /// Called with the value when the slider is released.
    pub onset: Callback<i64>,
}

impl SliderProps {
    /// The values of the thumb's positions. Empty if each position is its own value.
    fn stops(&self) -> Vec<i64> {
        if self.track.is_some() { Vec::new() } else { round_stops(self.min, self.max, self.step) }
    }

    /// The value at which the thumb stands.
    fn value_of(&self, input: &HtmlInputElement) -> Option<i64> {
        let position: i64 = input.value().parse().ok()?;
        Some(self.stops().get(position as usize).copied().unwrap_or(position))
    }

    /// Parses typed text. The error describes the valid values.
    fn read(&self, typed: &str) -> Result<i64, String> {
        let SliderProps { min, max, number_format, .. } = *self;
        let step = self.step.max(1);
        let number = self.unit.read(number_format, typed);
        let value = number.filter(|value| (min..=max).contains(value));
        value.filter(|value| (value - min) % step == 0).ok_or_else(|| {
            let [least, most, apart] = [min, max, step].map(|value| number_format.in_words(value));
            let has_steps = step > 1 || (typed.contains(['.', ',']) && number.is_none());
            let steps = if has_steps { format!(" in steps of {apart}") } else { String::new() };
            format!("Enter a number from {least} to {most}{steps}.")
        })
    }
}

/// A number: typed, or set by a slider. The slider shows its value while it moves and reports it
/// once when it is let go: each report goes into the run's journal. A held arrow key counts as one
/// move.
#[component]
pub fn Slider(props: &SliderProps) -> Html {
    let moving = use_state(|| None::<i64>);
    let typed = use_state(|| None::<Typed>);
    let onwrite = {
        let (typed, over) = (typed.setter(), props.value);
        Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            typed.set(Some(Typed { text, over, is_refused: false }));
        })
    };
    let onwritten = {
        let (typed, props) = (typed.setter(), props.clone());
        Callback::from(move |event: Event| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            let read = props.read(&text);
            let refused = Typed { text, over: props.value, is_refused: true };
            typed.set(read.is_err().then_some(refused));
            if let Some(value) = read.ok().filter(|value| *value != props.value) {
                props.onset.emit(value);
            }
        })
    };
    let key_down = use_mut_ref(|| Cell::new(false));
    let has_moved = use_mut_ref(|| false);
    let oninput = {
        let moving = moving.clone();
        let has_moved = has_moved.clone();
        let props = props.clone();
        Callback::from(move |event: InputEvent| {
            has_moved.replace(true);
            moving.set(props.value_of(&event.target_unchecked_into()))
        })
    };
    let report = {
        let moving = moving.clone();
        let props = props.clone();
        let has_moved = has_moved.clone();
        Callback::from(move |input: HtmlInputElement| {
            moving.set(None);
            // The thumb rounds a typed value to its own steps, which is no reason to change that.
            let was_moved = has_moved.replace(false);
            if let Some(set) = props.value_of(&input).filter(|set| was_moved && *set != props.value)
            {
                props.onset.emit(set);
            }
        })
    };
    let onchange = {
        let (report, key_down) = (report.clone(), key_down.clone());
        Callback::from(move |event: Event| {
            if !key_down.borrow().get() {
                report.emit(event.target_unchecked_into());
            }
        })
    };
    let onkeydown = {
        let key_down = key_down.clone();
        Callback::from(move |_: KeyboardEvent| key_down.borrow().set(true))
    };
    let onkeyup = {
        let (report, key_down) = (report.clone(), key_down.clone());
        Callback::from(move |event: KeyboardEvent| {
            key_down.borrow().set(false);
            report.emit(event.target_unchecked_into());
        })
    };
    let onblur = Callback::from(move |event: FocusEvent| {
        key_down.borrow().set(false);
        report.emit(event.target_unchecked_into());
    });
    let shown = moving.unwrap_or(props.value);
    let words = props.number_format.text(shown);
    let said = format!("{words} {}", props.unit.label).trim_end().to_owned();
    let typed = typed.as_ref().filter(|typed| moving.is_none() && typed.over == props.value);
    let refused = typed.filter(|typed| typed.is_refused);
    let text = typed.map_or(words, |typed| typed.text.clone());
    let (track_max, track_step) = props.track.unwrap_or((props.max, props.step));
    let stops = props.stops();
    let [first, last, position] = match stops.len() {
        0 => [props.min, track_max, shown],
        count => [0, count as i64 - 1, stops.partition_point(|stop| *stop < shown) as i64],
    };
    let keys = if props.number_format == NumberFormat::Number { "numeric" } else { "decimal" };
    html! {
        <label class="setting">
            { &props.label }
            <span class="setting-value">
                <input class="field" inputmode={keys} autocomplete="off" size={props.number_format.text(track_max).len().to_string()} aria-label={&props.label}
                    aria-invalid={refused.map(|_| "true")} value={text} oninput={onwrite} onchange={onwritten}/>
                { props.unit.label_for(shown) }
            </span>
            if let Some(why) = refused.and_then(|refused| props.read(&refused.text).err()) {
                <small class="setting-refused" role="alert">{ why }</small>
            }
            if !props.help.is_empty() { <small>{ &props.help }</small> }
            <input class="range" type="range" aria-label={&props.label} aria-description={(!props.help.is_empty()).then(|| props.help.clone())} min={first.to_string()} max={last.to_string()} step={track_step.to_string()}
                value={position.to_string()} aria-valuetext={said} {oninput} {onchange} {onkeydown} {onkeyup} {onblur}/>
        </label>
    }
}

/// A choice control, with a label, help text, options, and the selected index.
pub fn pick(
    label: &'static str,
    help: &'static str,
    options: &[AttrValue],
    chosen: usize,
    onset: Callback<usize>,
) -> Html {
    let onchange = onset.reform(move |event: Event| {
        let select: web_sys::HtmlSelectElement = event.target_unchecked_into();
        let picked = usize::try_from(select.selected_index()).unwrap_or(0);
        // The choice may be refused, and then nothing is drawn again.
        select.set_selected_index(i32::try_from(chosen).unwrap_or(0));
        picked
    });
    // An option that the reader has once picked ignores `selected`, so a new value gets new options.
    html! {
        <label class="setting">
            { label }
            if !help.is_empty() { <small>{ help }</small> }
            <select class="select" aria-label={label} aria-description={(!help.is_empty()).then_some(help)} {onchange}>
                { for options.iter().enumerate().map(|(index, words)| html! { <option key={format!("{index} {chosen}")} selected={index == chosen}>{ words }</option> }) }
            </select>
        </label>
    }
}

/// An on/off switch. One that `protects` something is a rule, and looks like a fault when it is off.
pub fn switch(
    label: &'static str,
    help: &'static str,
    on: bool,
    protects: Option<String>,
    onset: Callback<bool>,
) -> Html {
    let onchange =
        onset.reform(|event: Event| event.target_unchecked_into::<HtmlInputElement>().checked());
    let description =
        protects.as_ref().map_or_else(|| help.to_owned(), |protects| format!("{help} {protects}"));
    html! {
        <label class={classes!("switch", protects.is_some().then_some("switch-rule"))}>
            { label }
            <small>{ help }if let Some(protects) = protects { { " " }<b>{ protects }</b> }</small>
            <input type="checkbox" role="switch" aria-label={label} aria-description={description} checked={on} {onchange}/>
        </label>
    }
}
