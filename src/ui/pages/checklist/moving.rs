//! Taking an assignment to another browser, in a progress file or in a hand-in.

use super::list::Props;
use super::session::Session;
use crate::class::catalog::Kind;
use crate::class::{Assignment, hand_in};
use crate::lessons::draft::Draft;
use crate::lessons::progress::Backup;
use crate::sim::sorted::SortedMap;
use crate::ui::browser::{backup, chooser, files, students};
use crate::ui::widgets::markup::alert;
use std::rc::Rc;
use submissions::HAND_IN;
use yew::prelude::*;

/// Both results are sentences.
fn load(session: &Session, text: &str) -> Result<String, String> {
    let file = match text.contains(&format!("\"{HAND_IN}\"")) {
        true => of_hand_in(session, text)?,
        false => backup::read(text)?,
    };
    let told = backup::take_in(file.clone())?;
    students::ask_to_persist();

    // The file may be of another version of this assignment.
    if !file.assignments.contains_key(&session.id) {
        session.change(|list| {
            for (key, attempt) in file.assignments.values().flat_map(|work| work.items.iter()) {
                if list.assignment.position(key).is_some() {
                    list.work.item(key).offer_script(attempt);
                }
            }
        });
    }
    session.resume();
    Ok(told)
}

fn of_hand_in(session: &Session, text: &str) -> Result<Backup, String> {
    let work = hand_in::read(text)?;
    let mut file = Backup::of(SortedMap::new());
    for offer in session.list().offers.iter().filter(|offer| offer.kind == Kind::Task) {
        let script = work.items.get(&offer.key).map(|attempt| attempt.script.clone());
        if let Some(script) = script.filter(|script| !script.is_empty()) {
            file.drafts.get_or_insert_with(offer.id.clone(), Draft::default).replace(script);
        }
    }
    file.assignments.insert(Assignment::decode(&work.assignment)?.id(), work);
    Ok(file)
}

#[component]
pub fn Moving(Props { session }: &Props) -> Html {
    let said = use_state(|| None::<Result<String, String>>);
    let save = {
        let said = said.setter();
        move |_| said.set(Some(backup::save().map(str::to_owned).map_err(str::to_owned)))
    };
    let onchange = {
        let (session, said) = (Rc::clone(session), said.setter());
        move |event: Event| {
            let Some(file) = chooser::take_files(&event).pop() else { return };
            let (session, said) = (Rc::clone(&session), said.clone());
            wasm_bindgen_futures::spawn_local(async move {
                said.set(Some(
                    files::read(&file)
                        .await
                        .map_err(str::to_owned)
                        .and_then(|text| load(&session, &text)),
                ));
            });
        }
    };
    html! {
        <section class="assignment-more">
            <h2>{ "Keep a copy" }</h2>
            <p>{ "Save your progress whenever you stop for the day. A private window forgets it when you close it, and Safari may after seven days without a visit. You can load that file, or a hand-in, here or on another device." }</p>
            <div class="share-row">
                <button class="btn" type="button" onclick={save}>{ "Save my progress" }</button>
                <button class="btn" type="button" onclick={|_| chooser::choose("work-file")}>{ "Load a file" }</button>
                <input type="file" id="work-file" aria-label="A file of progress, or a hand-in" hidden=true {onchange}/>
            </div>
            <div role="status">{ for said.iter().flatten().map(|words| html! { <p class="share-ok">{ words }</p> }) }</div>
            { for said.iter().filter_map(|said| said.clone().err()).map(alert) }
        </section>
    }
}
