//! Several students at one browser. It holds one's work at a time, and keeps the others' apart.

use crate::ui::browser::{backup, memory, page};
use js_sys::{Function, Reflect};
use submissions::person;
use wasm_bindgen::JsCast;

/// The name under which assignments are done here.
pub fn present() -> Option<String> {
    let open = memory::assigned().iter().find_map(|id| memory::load_work(id));
    open.or_else(|| memory::load_works().values().next().cloned()).map(|work| work.name)
}

/// Corrects a student's name in all of their assignments.
pub fn rename(old: &str, new: &str) {
    for (id, work) in memory::load_works().iter_mut() {
        if person::is_same(&work.name, old) {
            new.clone_into(&mut work.name);
            memory::save_work(id, work);
        }
    }
}

/// Sets the present work aside. The error is a sentence, and then nothing has changed.
pub fn make_room() -> Result<(), &'static str> {
    if !memory::park(&backup::of_all()) {
        return Err(
            "This browser has no room to set the earlier work aside, so nothing has changed. Use another browser or profile.",
        );
    }
    memory::forget_student();
    Ok(())
}

/// Brings back what was set aside of this student's work.
pub fn welcome(name: &str) {
    memory::unpark(|parked| {
        let is_theirs = parked.assignments.values().any(|work| person::is_same(&work.name, name));
        is_theirs && backup::take_in(parked).is_ok()
    });
}

/// Deletes the present student's work. What was set aside without a name takes its place.
pub fn remove() {
    memory::forget_student();
    memory::unpark(|parked| parked.assignments.is_empty() && backup::take_in(parked).is_ok());
}

/// Asks the browser not to clear this site's storage by itself. It may decline.
pub fn ask_to_persist() -> Option<()> {
    let storage = Reflect::get(&page::window()?.navigator(), &"storage".into()).ok()?;
    let persist: Function = Reflect::get(&storage, &"persist".into()).ok()?.dyn_into().ok()?;
    persist.call0(&storage).ok().map(drop)
}
