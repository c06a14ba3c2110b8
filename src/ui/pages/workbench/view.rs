//! What stands under the editor: the last step, the verdict, and the buttons.

use super::bench::{Bench, Checking, Input};
use super::editor::Editor;
use super::page::open_file;
use crate::sim::{Choice, capital, list};
use crate::ui::browser::{files, page};
use crate::ui::widgets::copy::CopyRow;
use crate::ui::widgets::svg::icon;
use std::rc::Rc;
use web_sys::{Element, HtmlInputElement};
use workbench::check::{Failure, MEDALS, Pass};
use workbench::{Handled, Verdict};
use yew::prelude::*;

/// The node that has just acted, and what its script did.
pub fn last_step(bench: &Bench) -> Option<(String, Rc<Handled>)> {
    let timeline = bench.run.as_ref()?.timeline();
    let (event, world) = (timeline.record().trace.last()?, timeline.clock().world());
    let runs_code = matches!(
        event.choice()?,
        Choice::Deliver(_) | Choice::Fire(_) | Choice::Command { .. } | Choice::Restart(_)
    );
    let node = event.actor.filter(|_| runs_code)?;
    Some((capital(&world.names().full(node)), workbench::handled(world, node)?))
}

pub fn bar(bench: &Bench, editor: &Editor, tell: &Callback<Input>) -> Html {
    html! {
        <>
            if bench.external.fails_us.is_some() { { lines(bench) } }
            { step(bench) }
            if bench.is_visiting {
                <div class="bench-note" id="visiting">
                    <p>{ "This script came with a link. Your own draft is untouched." }</p>
                    { button("btn", "Back to my draft", tell, || Input::BackToDraft) }
                    { button("btn", "Make this my draft", tell, || Input::Keep) }
                </div>
            }
            if let Some(notice) = &bench.notice {
                <div class="bench-note" role="alert"><p>{ with_code(notice) }</p>{ button("btn btn-quiet", "Close", tell, || Input::Notice(None)) }</div>
            }
            <div class="bench-verdict" id="verdict" role="status">{ verdict(bench, editor, tell) }</div>
            if bench.is_sharing { { share(bench) } }
            { buttons(bench, tell) }
        </>
    }
}

pub fn button(
    class: &'static str,
    words: &str,
    tell: &Callback<Input>,
    input: impl Fn() -> Input + 'static,
) -> Html {
    html! { <button {class} type="button" onclick={tell.reform(move |_| input())}>{ words }</button> }
}

/// A sentence whose names stand in backticks, with those as code.
pub fn with_code(says: &str) -> Html {
    let piece = |(index, piece): (usize, &str)| {
        if index % 2 == 1 {
            html! { <code>{ piece }</code> }
        } else {
            html! { piece }
        }
    };
    says.split('`').enumerate().map(piece).collect()
}

/// The lines that have just run, for a window in which the playground leaves no room for the editor.
fn lines(bench: &Bench) -> Html {
    let ran = last_step(bench).filter(|_| bench.mistakes.is_empty());
    let numbers = ran.map(|(_, handled)| handled.lines.clone()).unwrap_or_default();
    let line = |number: &u32| {
        let text = bench.source.lines().nth((*number as usize).checked_sub(1)?)?.trim_end();
        // Half of the indentation leaves more room for the code.
        let text = text.get((text.len() - text.trim_start().len()) / 2..)?;
        Some(html! { <p><small>{ number }</small><code>{ text }</code></p> })
    };
    // The last step reads out their numbers.
    html! { <div class="bench-lines" id="lines" aria-hidden="true">{ for numbers.iter().filter_map(line) }</div> }
}

fn step(bench: &Bench) -> Html {
    let words = match last_step(bench) {
        Some((node, handled)) if !handled.handlers.is_empty() => html! {
            <>
                <p>
                    <b>{ node }</b>{ " ran " }<code>{ handled.handlers.join(", ") }</code>
                    // The editor shows them by color alone.
                    <span class="sr-only">{ format!(" (lines {})", list(&handled.lines, "none")) }</span>
                    { if handled.changes.is_empty() { ". Nothing in it changed." } else { ":" } }
                </p>
                { for handled.changes.iter().map(|change| html! {
                    <p class="bench-change"><code>
                        { &change.name }{ " = " }<ins>{ &change.after }</ins>
                        if let Some(before) = &change.before { <small>{ "  was " }{ before }</small> }
                    </code></p>
                }) }
                { for handled.printed.iter().map(|line| html! { <p class="bench-print"><small>{ "printed " }</small><samp>{ line }</samp></p> }) }
            </>
        },
        _ => {
            html! { <p class="bench-idle">{ "While the run plays or steps, this shows what your script does, and what it prints." }</p> }
        }
    };
    html! { <div class="bench-step" id="step" role="group" aria-label="The last step" tabindex="0">{ words }</div> }
}

fn line_button(editor: &Editor, (line, column): (u32, u32)) -> Html {
    let editor = editor.clone();
    html! { <button class="link-btn" type="button" onclick={move |_| editor.go_to(line, column)}>{ format!("Line {line}") }</button> }
}

fn verdict(bench: &Bench, editor: &Editor, tell: &Callback<Input>) -> Html {
    if !bench.mistakes.is_empty() && !bench.is_typing {
        return html! {
            <div data-state="mistake">
                { for bench.mistakes.iter().map(|mistake| html! {
                    <p>{ line_button(editor, (mistake.at.line, mistake.at.column)) }{ ": " }{ with_code(&mistake.says) }</p>
                }) }
                <p><small>{ "Until this is fixed, the playground runs the last version that loaded." }</small></p>
            </div>
        };
    }
    match &bench.checking {
        Checking::Idle if bench.has_old_pass() => html! {
            <div data-state="outdated"><p>
                { "You passed an earlier check. Today's tries more kinds of run. " }
                { button("link-btn", "Run the new check", tell, || Input::Check) }
            </p></div>
        },
        Checking::Idle => Html::default(),
        Checking::Running(_) => html! {
            <div data-state="running"><p>{ "Looking for a run that breaks a promise…" }</p></div>
        },
        Checking::Done(verdict, _) if bench.is_outdated() => match &**verdict {
            Verdict::Failed(failure) => {
                html! { <div data-state="outdated"><p>{ "Before your change: " }{ with_code(&failure.says) }</p></div> }
            }
            Verdict::Passed(_) => {
                html! { <div data-state="outdated"><p>{ "It passed before your change." }</p></div> }
            }
        },
        Checking::Done(verdict, _) => match &**verdict {
            Verdict::Failed(failure) if failure.is_undecided() => html! {
                <div data-state="undecided"><p><b>{ failure.headline() }</b>{ " " }{ with_code(&failure.says) }</p></div>
            },
            Verdict::Failed(failure) => failed(failure, editor, tell),
            Verdict::Passed(pass) => passed(bench, pass),
        },
    }
}

fn failed(failure: &Failure, editor: &Editor, tell: &Callback<Input>) -> Html {
    html! {
        <div data-state="failed">
            <p><b>{ icon("#i-warn") }{ failure.headline() }</b>{ " " }{ with_code(&failure.says) }</p>
            <p>
                { button("link-btn", "Play this run again", tell, || Input::ShowFailure) }
                if let Some(place) = failure.place { { " · " }{ line_button(editor, place) } }
                if failure.is_shortest { <small>{ " · No run of these requests breaks it sooner." }</small> }
            </p>
        </div>
    }
}

fn passed(bench: &Bench, pass: &Pass) -> Html {
    let is_own = |link: &Element| link.get_attribute("data-task").as_deref() == Some(bench.task.id);
    let next = page::all(".bench-tasks a").into_iter().skip_while(|link| !is_own(link)).nth(1);
    html! {
        <div data-state="passed" tabindex="0">
            <p>
                <b>{ icon("#i-check") }{ "Passed." }</b>
                if let Some(next) = next { { " " }<a href={next.get_attribute("href")}>{ "Next: " }{ next.get_attribute("data-title").unwrap_or_default() }</a> }
            </p>
            <ul>
                { for pass.sentences().map(|sentence| html! { <li>{ sentence }</li> }) }
                if pass.has_cost() { <li>{ pass.cost_sentence() }</li> }
                if let Some(spread) = pass.spread {
                    <li>{ spread.sentence() }</li>
                    { for MEDALS.iter().map(|medal| html! {
                        <li><b>{ format!("Medal \u{201c}{}\u{201d}: {}", medal.name, if spread.wins(medal) { "won" } else { "not yet" }) }</b>{ format!(" ({}).", medal.words()) }</li>
                    }) }
                }
            </ul>
        </div>
    }
}

fn share(bench: &Bench) -> Html {
    let location = page::window().map(|window| window.location());
    let address =
        location.and_then(|location| Some(location.origin().ok()? + &location.pathname().ok()?));
    let text = address.unwrap_or_default() + &bench.link();
    html! { <div class="bench-share"><CopyRow id="share-link" label="A link to this script and this run" button="Copy the link" {text}/></div> }
}

fn buttons(bench: &Bench, tell: &Callback<Input>) -> Html {
    let progress =
        if let Checking::Running(progress) = bench.checking { Some(progress) } else { None };
    let is_running = progress.is_some();
    let check = tell.reform(move |_| if is_running { Input::Cancel } else { Input::Check });
    html! {
        <div class="bench-acts">
            <button class="btn btn-main" id="check" type="button" aria-keyshortcuts="Control+Enter" onclick={check}>{ if is_running { "Cancel" } else { "Check" } }</button>
            <span class="bench-room">
                if let Some(progress) = progress {
                    <progress aria-label="How far the check is" max="100" value={progress.percent.to_string()}></progress>
                } else if bench.external.fails_us.is_some() {
                    { button("btn btn-quiet", "Example run", tell, || Input::ShowExample) }
                }
            </span>
            <button class="btn btn-quiet" id="share" type="button" aria-expanded={bench.is_sharing.to_string()} onclick={tell.reform(|_| Input::Share)}>{ "Share" }</button>
            <button class="btn btn-quiet" id="files" type="button" popovertarget="bench-files">{ "Files" }</button>
            { file_menu(bench, tell) }
        </div>
    }
}

fn file_menu(bench: &Bench, tell: &Callback<Input>) -> Html {
    let entry = |words: String, about: String, onclick: Callback<MouseEvent>| {
        html! { <button class="tool" type="button" popovertarget="bench-files" popovertargetaction="hide" {onclick}>{ words }{ " " }<small>{ about }</small></button> }
    };
    let replace = |source: &str| {
        let source = source.to_owned();
        tell.reform(move |_| Input::Replace(source.clone()))
    };
    let (name, source) = (format!("{}.py", bench.task.id), bench.source.clone());
    let about_saving = format!("as {name}");
    let save = tell.reform(move |_| {
        Input::Notice(files::download(&name, "text/x-python", &source).err().map(str::to_owned))
    });
    let choose = Callback::from(|_| {
        page::all("#script-file")
            .iter()
            .filter_map(wasm_bindgen::JsCast::dyn_ref)
            .for_each(web_sys::HtmlElement::click)
    });
    let opened = tell.clone();
    let onchange = Callback::from(move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let file = input.files().and_then(|files| files.get(0));
        // So that the same file can be chosen again.
        input.set_value("");
        file.into_iter().for_each(|file| open_file(file, opened.clone()));
    });
    let earlier = bench.draft.earlier.iter().enumerate().rev().map(|(index, source)| {
        entry(
            format!("Earlier draft {}", index + 1),
            format!("{} lines", source.lines().count()),
            replace(source),
        )
    });
    html! {
        <>
            <div class="bench-files" id="bench-files" popover="auto" role="group" aria-label="Files">
                { entry("Save".to_owned(), about_saving, save) }
                { entry("Open a file".to_owned(), "a script or a task; your draft is kept".to_owned(), choose) }
                { entry("Start over".to_owned(), "your draft is kept".to_owned(), replace(bench.task.starter)) }
                { for earlier }
            </div>
            <input type="file" id="script-file" hidden=true accept=".py,.txt,.gz,text/x-python,text/plain" aria-label="A script or a task" {onchange}/>
        </>
    }
}
