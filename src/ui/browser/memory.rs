//! The reader's data in local storage. Missing or corrupt data is harmless, and data that this
//! version cannot read is backed up before it is overwritten.

use crate::lessons::draft::Draft;
use crate::lessons::progress::Progress;
use crate::lessons::work::Work;
use crate::sim::sorted::SortedMap;
use crate::ui::browser::{assigned, page};
use serde::Serialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::JsValue;
use web_sys::Storage;

/// The key for the most recently used lesson. All keys start with `faultline.`, so that the error
/// banner can clear them (`assets/start.js`).
const LAST: &str = "faultline.last";
/// `assets/theme.js` reads this one before the first paint.
const LAB: &str = "faultline.lab";
const PROGRESS: &str = "faultline.progress.";
const DRAFT: &str = "faultline.draft.";
/// Where a draft that this version cannot read is set aside.
const UNREAD_DRAFT: &str = "faultline.draft.unread.";
const WORK: &str = "faultline.assignment.";
const UNREAD_WORK: &str = "faultline.assignment.unread.";
/// The id of the open assignment. `assets/theme.js` reads it too.
const ASSIGNED: &str = "faultline.assigned";
const TEACH: &str = "faultline.teach.";
const UNREAD_TEACH: &str = "faultline.teach.unread.";
/// The key prefix for backups of unreadable values.
const UNREAD: &str = "faultline.unread.";

fn storage() -> Option<Storage> {
    // Browsers that block storage throw here; reading is then as if nothing was stored.
    page::window()?.local_storage().ok()?
}

/// Parses JSON; `None` if it is not a valid `T`.
pub fn from_json<T: DeserializeOwned>(text: &str) -> Option<T> {
    serde_wasm_bindgen::from_value(js_sys::JSON::parse(text).ok()?).ok()
}

/// The JSON text of a value.
pub fn to_json<T: Serialize>(value: &T) -> Option<String> {
    let value: JsValue =
        value.serialize(&serde_wasm_bindgen::Serializer::json_compatible()).ok()?;
    js_sys::JSON::stringify(&value).ok().map(String::from)
}

fn read(text: &str) -> Option<Progress> {
    from_json(text).filter(Progress::is_understood)
}

/// The progress in a lesson; none if nothing readable is stored.
pub fn load(slug: &str) -> Progress {
    let stored = || read(&storage()?.get_item(&format!("{PROGRESS}{slug}")).ok()??);
    stored().unwrap_or_default()
}

/// All stored progress, by lesson folder.
pub fn load_all() -> SortedMap<String, Progress> {
    let mut lessons = SortedMap::new();
    for name in storage().iter().flat_map(names) {
        if let Some(slug) = name.strip_prefix(PROGRESS) {
            lessons.insert(slug.to_owned(), load(slug));
        }
    }
    lessons
}

/// Stores the progress in a lesson; says whether it could.
pub fn save(slug: &str, progress: &Progress) -> bool {
    let saved = write([PROGRESS, UNREAD], slug, to_json(progress), |old| read(old).is_some());
    assigned::observer().inspect(|observer| observer.stored());
    saved.is_some()
}

/// Stores a text under the first prefix. What stands there and cannot be read moves to the second.
fn write(
    [prefix, unread]: [&str; 2],
    id: &str,
    text: Option<String>,
    is_readable: fn(&str) -> bool,
) -> Option<()> {
    let (storage, name) = (storage()?, format!("{prefix}{id}"));
    if let Some(old) = storage.get_item(&name).ok()?.filter(|old| !is_readable(old)) {
        storage.set_item(&format!("{unread}{id}"), &old).ok()?;
    }
    storage.set_item(&name, &text?).ok()
}

fn read_draft(text: &str) -> Option<Draft> {
    from_json(text).filter(Draft::is_understood)
}

/// The scripts for a task of the workbench; none if nothing readable is stored.
pub fn load_draft(task: &str) -> Draft {
    let stored = || read_draft(&storage()?.get_item(&format!("{DRAFT}{task}")).ok()??);
    stored().unwrap_or_default()
}

/// All stored drafts, by task.
pub fn load_drafts() -> SortedMap<String, Draft> {
    let mut drafts = SortedMap::new();
    for name in storage().iter().flat_map(names).filter(|name| !name.starts_with(UNREAD_DRAFT)) {
        if let Some(task) = name.strip_prefix(DRAFT) {
            drafts.insert(task.to_owned(), load_draft(task));
        }
    }
    drafts
}

/// Stores the scripts for a task; says whether it could.
pub fn save_draft(task: &str, draft: &Draft) -> bool {
    let saved = write([DRAFT, UNREAD_DRAFT], task, to_json(draft), |old| read_draft(old).is_some());
    assigned::observer().inspect(|observer| observer.stored());
    saved.is_some()
}

fn read_work(text: &str) -> Option<Work> {
    from_json(text).filter(Work::is_understood)
}

/// The student's work on the assignment with this id, if any that is readable is stored.
pub fn load_work(id: &str) -> Option<Work> {
    read_work(&storage()?.get_item(&format!("{WORK}{id}")).ok()??)
}

/// The work on all assignments, by their ids.
pub fn load_works() -> SortedMap<String, Work> {
    let mut works = SortedMap::new();
    for name in storage().iter().flat_map(names).filter(|name| !name.starts_with(UNREAD_WORK)) {
        if let Some((id, work)) = name.strip_prefix(WORK).and_then(|id| Some((id, load_work(id)?)))
        {
            works.insert(id.to_owned(), work);
        }
    }
    works
}

/// Stores the work on an assignment; says whether it could.
pub fn save_work(id: &str, work: &Work) -> bool {
    write([WORK, UNREAD_WORK], id, to_json(work), |old| read_work(old).is_some()).is_some()
}

/// The id of the assignment whose checklist follows the student.
pub fn assigned() -> Option<String> {
    storage()?.get_item(ASSIGNED).ok()?
}

/// Opens an assignment, or puts it away.
pub fn assign(id: Option<&str>) {
    // Without storage the work can't be saved either, and the student is told so.
    let _ = storage().map(|storage| match id {
        Some(id) => storage.set_item(ASSIGNED, id),
        None => storage.remove_item(ASSIGNED),
    });
    page::mark_assigned(id.is_some());
}

/// One of the teacher's values; the default if nothing readable is stored.
pub fn load_teaching<T: DeserializeOwned + Default>(name: &str) -> T {
    let stored = || from_json(&storage()?.get_item(&format!("{TEACH}{name}")).ok()??);
    stored().unwrap_or_default()
}

/// Stores one of the teacher's values; says whether it could.
pub fn save_teaching<T: Serialize + DeserializeOwned>(name: &str, value: &T) -> bool {
    write([TEACH, UNREAD_TEACH], name, to_json(value), |old| from_json::<T>(old).is_some())
        .is_some()
}

/// The folder of the lesson in which the reader did something last.
pub fn last() -> Option<String> {
    storage()?.get_item(LAST).ok()?
}

/// Notes that the reader does something in a lesson.
pub fn visit(slug: &str) {
    // Without storage there is no progress to resume, so ignore failures.
    let _ = storage().map(|storage| storage.set_item(LAST, slug));
}

/// Notes whether lessons open with the lab.
pub fn remember_lab(is_lab: bool) {
    // Without storage the choice lasts as long as the page.
    let _ = storage().map(|storage| {
        if is_lab { storage.set_item(LAB, "open") } else { storage.remove_item(LAB) }
    });
}

/// Forgets the progress in all lessons, and where the reader was.
pub fn forget_progress() {
    remove(|name| name == LAST || name.starts_with(PROGRESS) || name.starts_with(UNREAD));
}

fn remove(goes: impl Fn(&str) -> bool) {
    let Some(storage) = storage() else { return };
    for name in names(&storage).iter().filter(|name| goes(name)) {
        // If one key cannot be removed, still remove the others.
        let _ = storage.remove_item(name);
    }
}

fn names(storage: &Storage) -> Vec<String> {
    let count = storage.length().unwrap_or(0);
    (0..count).filter_map(|index| storage.key(index).ok().flatten()).collect()
}
