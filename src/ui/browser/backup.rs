//! Saves all that a browser keeps of a reader's work to a file, and loads such a file.

use crate::lessons::progress::{self, AnswerKey, Backup, KIND, NOT_A_BACKUP, Progress};
use crate::lessons::work::Work;
use crate::sim::sorted::{SortedMap, SortedSet};
use crate::ui::browser::{files, memory, page};
use submissions::same;
use wasm_bindgen::JsCast;

const FILE: &str = "faultline-progress.json";
const OTHER_SCRIPT: &str =
    "A script in the file differs from your draft. The workbench has it under “Files”.";
const OTHER_DESIGN: &str =
    "A design in the file differs from your draft. Its page has it as an earlier draft.";
/// What a teacher's file calls itself.
const TEACHING: &str = "faultline-teaching";
const TEACHERS_FILE: &str = "This file holds a teacher’s assignments. Load it on the page for teachers, under “Keep your assignments”.";

/// All of the reader's work.
pub fn of_all() -> Backup {
    let mut backup = Backup::of(memory::load_all());
    backup.drafts = memory::load_drafts();
    backup.assignments = memory::load_works();
    backup.route = memory::route();
    backup
}

/// Downloads the file. Both results are sentences.
pub fn save() -> Result<&'static str, &'static str> {
    files::download(FILE, "application/json", &memory::to_json(&of_all()).unwrap_or_default())?;
    Ok("Saved as a download, faultline-progress.json.")
}

/// Adds what a file holds to what is here. Both results are sentences.
pub fn load(text: &str) -> Result<String, String> {
    take_in(read(text)?)
}

/// The error is a sentence.
pub fn read(text: &str) -> Result<Backup, String> {
    let value = js_sys::JSON::parse(text);
    let read = value.and_then(|value| Ok(serde_wasm_bindgen::from_value(value)?));
    read.map_err(|error| {
        let is_of = |kind: &str| text.contains(&format!("\"{kind}\""));
        match error.dyn_ref::<js_sys::Error>() {
            Some(error) if is_of(KIND) => format!(
                "This file of progress was edited or cut short, so nothing was loaded. Choose it as it was saved, or mend this: {}",
                String::from(error.message())
            ),
            _ if is_of(TEACHING) => TEACHERS_FILE.to_owned(),
            _ => NOT_A_BACKUP.to_owned(),
        }
    })
}

/// Like [`load`], for a file that has been read.
pub fn take_in(backup: Backup) -> Result<String, String> {
    backup.refusal().map_or(Ok(()), Err)?;
    check_names(&backup)?;
    let differing = backup.drafts.iter().filter(|(task, draft)| {
        let both = memory::load_draft(task).source.zip(draft.source.as_ref());
        both.is_some_and(|(here, there)| here != *there)
    });
    let remark = |task: &str| if progress::is_design(task) { OTHER_DESIGN } else { OTHER_SCRIPT };
    let remarks: SortedSet<&str> = differing.map(|(task, _)| remark(task)).collect();

    let before = of_all();
    // Each part is tried, since what storage refuses is still held while the page is open.
    let stored = [
        take_over_works(&backup),
        take_over_route(&backup),
        take_over_drafts(&backup),
        take_over(&backup.lessons),
    ];
    if stored.contains(&false) {
        return Err(format!(
            "{}, so not all of the file could be stored. Keep the file, and load it again when that is mended.",
            memory::why_unstored()
        ));
    }
    let told = progress::news(&before, &of_all());
    Ok(remarks.iter().fold(told, |told, remark| format!("{told} {remark}")))
}

/// Two students' work never mixes, whichever assignments it is for.
fn check_names(backup: &Backup) -> Result<(), String> {
    let works = memory::load_works();
    let differ = |here: &Work, there: &Work| same::name(&here.name) != same::name(&there.name);
    let is_stranger =
        works.values().all(|here| backup.assignments.values().all(|there| differ(here, there)));

    for (id, there) in backup.assignments.iter() {
        let here = works.get(id).or(works.values().next().filter(|_| is_stranger));
        if let Some(here) = here.filter(|here| differ(here, there)) {
            return Err(format!(
                "Nothing was loaded: this file has {0}'s work, and this browser has {1}'s. If you are {0}, give that name on the assignment's page first.",
                there.name, here.name
            ));
        }
    }
    Ok(())
}

/// Merges progress into storage; says whether all of it could be stored.
pub fn take_over(lessons: &SortedMap<String, Progress>) -> bool {
    // The page writer gives it to the pages that load progress.
    let place = page::all("[data-answer-key]").pop();
    let words = place.and_then(|place| place.get_attribute("data-answer-key"));
    let key = AnswerKey::read(&words.unwrap_or_default());

    let mut is_stored = true;
    for (slug, there) in lessons.iter() {
        let mut here = memory::load(slug);
        // What is here may be only held, after storage has refused it.
        if key.merge(slug, &mut here, there) > 0 || memory::has_unstored() {
            is_stored &= memory::save(slug, &here);
        }
    }
    is_stored
}

/// The same for the workbench's scripts.
fn take_over_drafts(backup: &Backup) -> bool {
    let mut is_stored = true;
    for (task, draft) in backup.drafts.iter() {
        let mut here = memory::load_draft(task);
        if here.absorb(draft.clone()) > 0 || memory::has_unstored() {
            is_stored &= memory::save_draft(task, &here);
        }
    }
    is_stored
}

/// The same for the route. One that the reader follows here stays.
fn take_over_route(backup: &Backup) -> bool {
    match &backup.route {
        Some(id) if memory::route().is_none() => memory::choose_route(id).is_some(),
        _ => true,
    }
}

/// The same for the work on assignments. Those with anything new are opened.
fn take_over_works(backup: &Backup) -> bool {
    let mut is_stored = true;
    for (id, work) in backup.assignments.iter() {
        let mut here = memory::load_work(id).unwrap_or_else(|| Work::new(work.assignment.clone()));
        let is_new = here.absorb(work) > 0;
        for (key, attempt) in work.items.iter() {
            here.item(key).offer_script(attempt);
        }
        is_stored &= memory::save_work(id, &here);
        if is_new {
            memory::assign(id, true);
        }
    }
    is_stored
}
