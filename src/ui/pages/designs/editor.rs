//! The editor: each handler's steps as cards, the steps that can be added, and the settings.

use super::studio::{Input, Studio};
use crate::ui::widgets::controls::switch;
use crate::ui::widgets::markup::alert;
use crate::ui::widgets::svg::icon;
use design::{Edit, Field, STEPS_MAX, Setting, Step, fields};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The id of a step's card.
pub fn step_id(handler: usize, at: usize) -> String {
    format!("step-{}-{}", handler + 1, at + 1)
}

/// An input, and the id of the element that gets the focus afterward.
pub type Focused = (Input, String);

pub fn view(studio: &Studio, tell: &Callback<Input>, edit: &Callback<Focused>) -> Html {
    let setting = |&setting: &Setting| {
        let spec = setting.spec();
        let onset = tell.reform(move |_| Input::Toggle(setting));
        switch(spec.label, spec.help, studio.design.has(setting), None, onset)
    };
    let settings = &studio.brief.spec.settings;
    let store =
        if settings.contains(&Setting::ReadCommitted) { "The database" } else { "The cache" };
    html! {
        <>
            { for (0..studio.design.handlers.len()).map(|index| handler(studio, index, edit)) }
            if !settings.is_empty() {
                <section class="handler"><h2>{ store }</h2>{ for settings.iter().map(setting) }</section>
            }
        </>
    }
}

fn handler(studio: &Studio, index: usize, edit: &Callback<Focused>) -> Html {
    let spec = &studio.brief.spec;
    let duty = spec.system.duties()[index];
    let handler = &studio.design.handlers[index];
    let add = |&card: &Step| {
        let new = step_id(index, handler.place_for_new());
        let onclick = edit.reform(move |_| (Input::Edit(index, Edit::Add(card)), new.clone()));
        html! { <button class="btn" type="button" title={card.title(duty.trigger)} {onclick}>{ "+ " }{ card.label() }</button> }
    };

    html! {
        <section class="handler">
            <h2>{ duty.title }</h2>
            <p>{ duty.occasion() }</p>
            <ol>{ for (0..handler.steps.len()).map(|at| card(studio, index, at, edit)) }</ol>
            // It has the id of the next step, and so gets the focus when the last one is removed.
            <div class="design-row" id={step_id(index, handler.steps.len())} tabindex="-1" role="group" aria-label={format!("Add a step to {}", duty.title)}>
                if handler.steps.len() < STEPS_MAX {
                    { for spec.cards[index].iter().map(add) }
                } else {
                    <p>{ format!("A handler has at most {STEPS_MAX} steps.") }</p>
                }
            </div>
        </section>
    }
}

fn card(studio: &Studio, index: usize, at: usize, edit: &Callback<Focused>) -> Html {
    let system = studio.brief.spec.system;
    let handler = &studio.design.handlers[index];
    let step = handler.steps[at];
    let id = step_id(index, at);
    let title = step.title(system.duties()[index].trigger);
    let mistake = studio.mistakes().into_iter().find(|one| one.handler == index && one.at == at);
    let key_steps = studio.key_steps().filter(|(_, key)| key.place == Some((index, at)));
    let level = if studio.design.has(Setting::ReadCommitted) { "plain" } else { "serializable" };

    let onset = edit.reform(move |step| (Input::Edit(index, Edit::Set(at, step)), String::new()));
    let choices = fields(system, &studio.design, index, at).into_iter();
    let mut toggled = step;
    toggled.joined = !step.joined;
    let next = id.clone();
    let remove = edit.reform(move |_| (Input::Edit(index, Edit::Remove(at)), next.clone()));
    let mover = |way: &'static str, sign, to: Option<usize>| {
        let onclick = to.map(|to| {
            let focus = format!("{}-{way}", step_id(index, to));
            edit.reform(move |_| (Input::Edit(index, Edit::Swap(at.min(to))), focus.clone()))
        });
        html! {
            <button class="btn btn-quiet btn-icon" id={format!("{id}-{way}")} type="button" aria-label={format!("Move {way}: step {}, {title}", at + 1)}
                aria-disabled={to.is_none().then_some("true")} {onclick}>{ icon(sign) }</button>
        }
    };

    html! {
        <li key={at} class="design-step" id={id.clone()} tabindex="-1" data-joined={handler.is_joined(at).then_some("")}
            data-transaction={(handler.unit(at).len() > 1).then_some("")}>
            <div class="design-step-head">
                <span class="num">{ at + 1 }</span>
                <b>
                    { &title }
                    { for key_steps.map(|(letter, key)| html! {
                        <span class="design-key" role="img" title={key.says.clone()} aria-label={format!("Key step {letter}")}>{ letter }</span>
                    }) }
                </b>
                { mover("up", "#i-up", at.checked_sub(1)) }
                { mover("down", "#i-down", Some(at + 1).filter(|below| *below < handler.steps.len())) }
                <button class="btn btn-quiet btn-icon" type="button" aria-label={format!("Remove: step {}, {title}", at + 1)} onclick={remove}>{ icon("#i-close") }</button>
            </div>
            if handler.can_join(at) {
                <label class="design-join">
                    <input type="checkbox" checked={step.joined} onchange={onset.reform(move |_| toggled)}/>
                    { format!("One {level} transaction with step {at}") }
                </label>
            }
            <div class="design-choices">{ for choices.map(|field| html! { <Choice key={field.label} field={field.clone()} {step} onset={&onset}/> }) }</div>
            { for mistake.map(|mistake| alert(mistake.says)) }
        </li>
    }
}

#[derive(Properties, PartialEq)]
struct ChoiceProps {
    field: Field,
    step: Step,
    onset: Callback<Step>,
}

#[component]
fn Choice(ChoiceProps { field, step, onset }: &ChoiceProps) -> Html {
    let chosen = field.options.iter().position(|(_, option)| option == step).unwrap_or(0);
    let select = use_node_ref();
    // Once the reader has used a list, the browser ignores its attribute `selected`.
    use_effect_with((select.clone(), chosen), |(select, chosen)| {
        select.cast::<HtmlSelectElement>().inspect(|list| list.set_selected_index(*chosen as i32));
    });

    let options = field.options.clone();
    let onchange = onset.reform(move |event: Event| {
        let list: HtmlSelectElement = event.target_unchecked_into();
        options[usize::try_from(list.selected_index()).unwrap_or(chosen)].1
    });
    html! {
        <label>
            { field.label }
            <select class="select" ref={select} aria-label={field.label} {onchange}>
                { for field.options.iter().map(|(words, option)| html! { <option selected={option == step}>{ *words }</option> }) }
            </select>
        </label>
    }
}
