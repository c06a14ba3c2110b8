//! Around the editor: Check and its verdict, the hints and the solution, and the reader's other designs.

use super::studio::{Checking, Input, Studio};
use crate::scenario::words::count;
use crate::ui::browser::page;
use crate::ui::widgets::copy::CopyRow;
use crate::ui::widgets::markup::{alert, button, to_playground};
use design::check::{NoPass, Pass};
use std::cmp::Ordering;
use yew::prelude::*;

/// The ids of what the page brings into sight.
pub const VERDICT: &str = "design-verdict";
pub const BORROWED: &str = "design-borrowed";

fn sends(tell: &Callback<Input>, input: Input) -> Callback<MouseEvent> {
    tell.reform(move |_| input.clone())
}

/// What stands above the editor.
pub fn notices(studio: &Studio, tell: &Callback<Input>) -> Html {
    html! {
        <>
            { for studio.notice.clone().map(alert) }
            if let Some(what) = studio.borrowed {
                <p class="notice" id={BORROWED} tabindex="-1"><span>
                    { what }{ " Change it to make it yours, or " }
                    <button class="link-btn" type="button" onclick={sends(tell, Input::ShowDraft)}>{ "go back to your draft" }</button>{ "." }
                </span></p>
            }
        </>
    }
}

/// The bar that stays in sight while the reader edits.
pub fn bar(studio: &Studio, tell: &Callback<Input>) -> Html {
    let mistakes = studio.mistakes().len() as u64;
    let is_running = matches!(studio.checking, Checking::Running(_));
    let (state, words) = match &studio.checking {
        _ if mistakes > 0 => ("mistaken", format!("First fix {}.", count(mistakes, "step"))),
        Checking::Idle => ("idle", String::new()),
        Checking::Running(phase) => ("running", format!("{}\u{2026}", phase.activity())),
        Checking::Done(Ok(_)) => ("passed", "It passes.".to_owned()),
        Checking::Done(Err(why)) => ("failed", why.sentences()),
    };
    let watch = match studio.checking {
        Checking::Done(Err(NoPass::Failed(_))) => Some("Watch it"),
        Checking::Done(Ok(_)) if studio.last_failure.is_some() => Some("Watch the same bad day"),
        _ => None,
    };

    html! {
        <div class="design-bar" data-state={state}>
            <p role="status">
                { words }
                if let Some(watch) = watch {
                    { " " }<button class="link-btn" type="button" onclick={sends(tell, Input::PlayFailure)}>{ watch }</button>
                }
            </p>
            <div class="design-row">
                <button class="btn btn-main" id="check" type="button" aria-busy={is_running.then_some("true")} onclick={sends(tell, Input::Check)}>
                    { if is_running { "Stop" } else { "Check" } }
                </button>
                { button("A good day", sends(tell, Input::PlayGoodDay)) }
                if studio.brief.spec.rush.is_some() { { button("The rush", sends(tell, Input::PlayRush)) } }
                <button class="btn" id="undo" type="button" aria-disabled={(!studio.can_undo()).then_some("true")} onclick={sends(tell, Input::Undo)}>{ "Undo" }</button>
                { to_playground() }
            </div>
        </div>
    }
}

/// What stands below the editor.
pub fn view(studio: &Studio, tell: &Callback<Input>) -> Html {
    let brief = &studio.brief;
    let pass = if let Checking::Done(Ok(pass)) = &studio.checking { Some(pass) } else { None };
    let is_explained = pass.is_some() || studio.record.saw_solution;
    let hints = (1..).zip(&brief.hints).take(studio.record.hints);

    html! {
        <div class="design-results">
            { key_steps(studio) }
            { for pass.map(|pass| passed(studio, pass)) }
            if is_explained && !studio.hides_solution() {
                <div class="hint">
                    if pass.is_none() { { pattern(studio) } }
                    // The page writer has made this of the brief's Markdown.
                    { Html::from_html_unchecked(brief.explanation.clone().into()) }
                </div>
            }
            <div class="puzzle-hints" role="status">
                { for hints.map(|(number, hint)| html! {
                    <div class="hint"><p class="label">{ format!("Hint {number}") }</p><p>{ hint }</p></div>
                }) }
            </div>
            { help(studio, tell) }
            { other_designs(studio, tell) }
            <CopyRow id="design-link" label="A link to this design" button="Copy" text={format!("{}#s={}", page::address(), studio.link())}/>
        </div>
    }
}

fn key_steps(studio: &Studio) -> Html {
    html! {
        if studio.key_steps().next().is_some() {
            <ol class="design-keys" id={VERDICT} tabindex="-1" aria-label="The key steps of the failure">
                { for studio.key_steps().map(|(letter, step)| html! {
                    <li><span class="design-key">{ letter }</span>{ &step.says }</li>
                }) }
            </ol>
        }
    }
}

fn pattern(studio: &Studio) -> Html {
    html! { <p>{ "The usual answer is " }<b>{ &studio.brief.pattern }</b>{ "." }</p> }
}

fn passed(studio: &Studio, pass: &Pass) -> Html {
    let par = studio.brief.par;
    let standing = match pass.round_trips.cmp(&par) {
        Ordering::Less => format!("That beats our par of {par}."),
        Ordering::Equal => "That is par.".to_owned(),
        Ordering::Greater => format!("Par is {par}."),
    };
    let remark = match studio.borrowed {
        _ if studio.counts() => "",
        Some(_) => " Only your own draft earns a score.",
        None => " After the solution, it earns no score.",
    };
    let price = count(pass.round_trips, "round trip");

    html! {
        <div class="happened" id={VERDICT} tabindex="-1">
            if !studio.hides_solution() { { pattern(studio) } }
            <p>{ format!("A good day takes {price} to the stores. {standing}{remark}") }</p>
            <details class="design-terms">
                <summary>{ "What it has withstood. Beyond that, nothing is proven." }</summary>
                <ul>{ for pass.bounds.iter().map(|bound| html! { <li>{ bound }</li> }) }</ul>
            </details>
        </div>
    }
}

fn help(studio: &Studio, tell: &Callback<Input>) -> Html {
    let is_hidden = !studio.has_hint() && studio.hides_solution();
    let (words, remark) = match studio.has_hint() {
        true => (format!("Hint {} of {}", studio.record.hints + 1, studio.brief.hints.len()), ""),
        _ if is_hidden => {
            ("No more hints".to_owned(), "The solution is hidden until yours passes.")
        }
        _ if studio.record.saw_solution || studio.is_assigned => {
            ("Show the solution".to_owned(), "")
        }
        _ => ("Show the solution".to_owned(), "After that, this brief earns no new score."),
    };
    html! {
        <p class="puzzle-help">
            <button class="btn" id="help" type="button" aria-disabled={is_hidden.then_some("true")} onclick={sends(tell, Input::Help)}>{ words }</button>
            { " " }<small>{ remark }</small>
        </p>
    }
}

fn other_designs(studio: &Studio, tell: &Callback<Input>) -> Html {
    let open =
        |words: String, link: &String| button(words, sends(tell, Input::Resume(link.clone())));
    let best =
        studio.record.score.map(|score| format!("Your best: {}", count(score, "round trip")));
    let earlier = (1..).zip(&studio.draft.earlier);
    html! {
        if studio.draft.source.is_some() || best.is_some() {
            <div class="design-row" role="group" aria-label="Other designs">
                { button("The brief's start", sends(tell, Input::ShowStart)) }
                { for best.map(|words| open(words, &studio.record.run)) }
                { for earlier.map(|(number, link)| open(format!("Earlier draft {number}"), link)) }
            </div>
        }
    }
}
