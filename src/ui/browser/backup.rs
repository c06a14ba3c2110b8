//! Saves all that a browser keeps of a reader's work to a file, and loads such a file.

use crate::lessons::progress::{Backup, NOT_A_BACKUP, Progress};
use crate::lessons::work::Work;
use crate::sim::sorted::{SortedMap, SortedSet};
use crate::ui::browser::{files, memory};
use submissions::same;

const FILE: &str = "faultline-progress.json";
const OTHER_SCRIPT: &str =
    "A script in the file differs from your draft. The workbench has it under “Files”.";
const OTHER_DESIGN: &str =
    "A design in the file differs from your draft. Its page has it as an earlier draft.";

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
    take_in(memory::from_json(text).ok_or(NOT_A_BACKUP)?)
}

/// Like [`load`], for a file that has been read.
pub fn take_in(backup: Backup) -> Result<String, String> {
    backup.refusal().map_or(Ok(()), Err)?;
    check_names(&backup)?;
    let differing = backup.drafts.iter().filter(|(task, draft)| {
        let both = memory::load_draft(task).source.zip(draft.source.as_ref());
        both.is_some_and(|(here, there)| here != *there)
    });
    let remark = |task: &str| if task.starts_with("design-") { OTHER_DESIGN } else { OTHER_SCRIPT };
    let remarks: SortedSet<&str> = differing.map(|(task, _)| remark(task)).collect();

    let works: Option<usize> =
        backup.assignments.iter().map(|(id, work)| take_over_work(id, work)).sum();
    let route = take_over_route(&backup);
    let count = || Some(works? + route? + take_over_drafts(&backup)? + take_over(backup.lessons)?);
    let told = match count().ok_or(NO_STORAGE)? {
        0 => "It held nothing new.".to_owned(),
        1 => "Loaded: 1 thing was new. What was here is unchanged.".to_owned(),
        count => format!("Loaded: {count} things were new. What was here is unchanged."),
    };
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

/// The sentence for a browser without storage.
pub const NO_STORAGE: &str = "This browser stores nothing for this site, so there is nowhere to load it to. Allow storage and try again.";

/// Merges progress into storage. Returns how much was new, or `None` if it cannot be stored.
pub fn take_over(lessons: SortedMap<String, Progress>) -> Option<usize> {
    let mut count = 0;
    for (slug, progress) in lessons.iter() {
        let mut here = memory::load(slug);
        let new = here.absorb(progress.clone());
        if new > 0 && !memory::save(slug, &here) {
            return None;
        }
        count += new;
    }
    Some(count)
}

/// The same for the workbench's scripts.
fn take_over_drafts(backup: &Backup) -> Option<usize> {
    let mut count = 0;
    for (task, draft) in backup.drafts.iter() {
        let mut here = memory::load_draft(task);
        let new = here.absorb(draft.clone());
        if new > 0 && !memory::save_draft(task, &here) {
            return None;
        }
        count += new;
    }
    Some(count)
}

/// The same for the route. One that the reader follows here stays.
fn take_over_route(backup: &Backup) -> Option<usize> {
    match &backup.route {
        Some(id) if memory::route().is_none() => memory::choose_route(id).map(|()| 1),
        _ => Some(0),
    }
}

/// The same for the work on one assignment. If any is new, that is opened.
fn take_over_work(id: &str, work: &Work) -> Option<usize> {
    let mut here = memory::load_work(id).unwrap_or_else(|| Work::new(work.assignment.clone()));
    let new = here.absorb(work);
    for (key, attempt) in work.items.iter() {
        here.item(key).offer_script(attempt);
    }
    memory::save_work(id, &here).then_some(())?;
    if new > 0 {
        memory::assign(id, true);
    }
    Some(new)
}
