//! What the teacher's browser keeps. `docs/classes.md` has the formats.

use crate::class::{Assignment, Mark};
use crate::sim::sorted::SortedMap;
use crate::ui::browser::{memory, page};
use std::collections::BTreeMap;

const DRAFT: &str = "draft";
const MADE: &str = "assignments";
const DECISIONS: &str = "decisions";
const SCRIPTS: &str = "scripts";

pub const UNSAVED: &str = "This browser blocks storage for this site, or it is full. What you do here is lost when you close the page, so keep the link and the CSV.";

/// The assignment in the editor.
pub fn draft() -> Assignment {
    Assignment::decode(&memory::load_teaching::<String>(DRAFT)).unwrap_or_default()
}

pub fn save_draft(draft: &Assignment) -> bool {
    memory::save_teaching(DRAFT, &draft.encode())
}

/// The assignments that were made or graded here, the latest first.
pub fn made() -> Vec<Assignment> {
    let links: Vec<String> = memory::load_teaching(MADE);
    links.iter().rev().filter_map(|link| Assignment::decode(link).ok()).collect()
}

pub fn keep(assignment: &Assignment) -> bool {
    let (mut links, link): (Vec<String>, _) = (memory::load_teaching(MADE), assignment.encode());
    links.retain(|other| Assignment::decode(other).as_ref() != Ok(assignment));
    links.push(link);
    memory::save_teaching(MADE, &links)
}

pub fn decisions() -> SortedMap<String, bool> {
    memory::load_teaching(DECISIONS)
}

/// `None` takes a decision back.
pub fn decide(decisions: &mut SortedMap<String, bool>, cell: &str, credit: Option<bool>) -> bool {
    let mut stored = self::decisions();
    for decisions in [decisions, &mut stored] {
        match credit {
            Some(credit) => decisions.insert(cell.to_owned(), credit),
            None => decisions.remove(cell),
        };
    }
    memory::save_teaching(DECISIONS, &stored)
}

/// Marks of scripts are kept for one assignment, and for the build whose check gave them.
fn stamp(assignment: &Assignment) -> String {
    format!("{} {}", assignment.id(), page::named("workbench").unwrap_or_default())
}

/// The marks of the scripts that an earlier visit has checked.
pub fn scripts(assignment: &Assignment) -> BTreeMap<String, Mark> {
    let (kept, marks): (String, _) = memory::load_teaching(SCRIPTS);
    if kept == stamp(assignment) { marks } else { BTreeMap::new() }
}

/// If there is no room, the script is checked again after a reload.
pub fn keep_script(assignment: &Assignment, id: &str, mark: &Mark) {
    /// Leaves most of the storage to everything else, in characters.
    const ROOM: usize = 1_500_000;
    let mut marks = scripts(assignment);
    marks.insert(id.to_owned(), mark.clone());
    if marks.values().map(|mark| mark.says.len() + mark.address.len()).sum::<usize>() <= ROOM {
        memory::save_teaching(SCRIPTS, &(stamp(assignment), marks));
    }
}
