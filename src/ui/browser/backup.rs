//! Saves all that a browser keeps of a reader's work to a file, and loads such a file.

use crate::lessons::progress::{Backup, NOT_A_BACKUP, Progress};
use crate::lessons::work::Work;
use crate::sim::sorted::SortedMap;
use crate::ui::browser::{files, memory};
use submissions::same;

const FILE: &str = "faultline-progress.json";

/// Downloads the file. Both results are sentences.
pub fn save() -> Result<&'static str, &'static str> {
    let mut backup = Backup::of(memory::load_all());
    (backup.drafts, backup.assignments) = (memory::load_drafts(), memory::load_works());
    files::download(FILE, "application/json", &memory::to_json(&backup).unwrap_or_default())?;
    Ok("Saved as a download, faultline-progress.json.")
}

/// Adds what a file holds to what is here. Both results are sentences.
pub fn load(text: &str) -> Result<String, String> {
    take_in(memory::from_json(text).ok_or(NOT_A_BACKUP)?)
}

/// Like [`load`], for a file that has been read.
pub fn take_in(backup: Backup) -> Result<String, String> {
    backup.refusal().map_or(Ok(()), Err)?;
    for (id, work) in backup.assignments.iter() {
        if let Some(here) =
            memory::load_work(id).filter(|here| same::name(&here.name) != same::name(&work.name))
        {
            return Err(format!(
                "Nothing was loaded: this file has {}'s work on an assignment that {} has begun here. If that is you, change the name on the assignment's page first.",
                work.name, here.name
            ));
        }
    }
    let works: Option<usize> =
        backup.assignments.iter().map(|(id, work)| take_over_work(id, work)).sum();
    let count = || Some(works? + take_over_drafts(&backup)? + take_over(backup.lessons)?);
    Ok(match count().ok_or(NO_STORAGE)? {
        0 => "It held nothing new.".to_owned(),
        count => format!("Loaded: {count} things were new. What was here is unchanged."),
    })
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

/// The same for the work on one assignment. If any is new, that is opened, unless another is open.
fn take_over_work(id: &str, work: &Work) -> Option<usize> {
    let mut here = memory::load_work(id).unwrap_or_else(|| Work::new(work.assignment.clone()));
    let new = here.absorb(work);
    if new > 0 {
        memory::save_work(id, &here).then_some(())?;
        memory::assign(Some(&memory::assigned().unwrap_or_else(|| id.to_owned())));
    }
    Some(new)
}
