//! The program's side of `assets/keeping.js`, which keeps the reader's work in the tab and their run
//! in the address. Each side puts its answer on the other's event.

use crate::ui::browser::page;
use gloo::events::EventListener;
use js_sys::Reflect;
use wasm_bindgen::JsValue;
use web_sys::Event;

/// The reader's work on this page.
#[derive(Default)]
pub struct Work {
    /// What [`arrival`] gives back; empty if there is nothing to keep.
    pub text: String,
    /// Whether the open run is a part of it.
    pub is_open: bool,
    /// What the address should have from `#` on; `None` for what the reader came by.
    pub fragment: Option<String>,
    /// What [`places`] gives back, at any address of this page.
    pub places: Option<String>,
}

/// What the address that the page has come to means for its run.
pub enum Arrival {
    /// The address says what opens.
    New,
    /// The reader has been here, and left the work with this text.
    Kept(String),
    /// The reader has only gone to another place in the text, and their run stays.
    Same,
}

/// Hands over the work whenever the script asks. With `None`, what was kept before stays.
pub fn serve(work: impl Fn() -> Option<Work> + 'static) -> Option<EventListener> {
    let answer = move |event: &Event| {
        let Some(Work { text, is_open, fragment, places }) = work() else { return };
        let fields: [(&str, JsValue); 4] = [
            ("text", text.into()),
            ("isOpen", is_open.into()),
            ("fragment", fragment.into()),
            ("places", places.into()),
        ];
        for (name, value) in fields {
            // An event takes any field.
            let _ = Reflect::set(event, &name.into(), &value);
        }
    };
    Some(EventListener::new(&page::window()?.into(), "faultline:keep", answer))
}

/// Says that the work may have changed. The script asks for it in a later task, saves it, and
/// updates the address.
pub fn note_change() {
    page::announce("faultline:changed", "");
}

/// Says that the run has played on. The script saves the work, and leaves the address alone.
pub fn note_playing() {
    page::announce("faultline:played", "");
}

/// Takes the run out of the address and out of the tab's memory.
pub fn forget() {
    page::announce("faultline:forget", "");
}

/// Adds a step to the browser's history, for a run that the page has just opened.
pub fn push(fragment: &str) {
    page::announce("faultline:push", fragment);
}

/// The runs that the reader has left on this page, as text.
pub fn places() -> Option<String> {
    let answered = page::announce("faultline:places", "")?;
    Reflect::get(&answered, &"text".into()).ok()?.as_string()
}

/// Call this once at the start, and once for each change of the address.
pub fn arrival() -> Arrival {
    let answered = page::announce("faultline:arrive", "");
    let field = |name: &str| Reflect::get(answered.as_ref()?, &name.into()).ok();

    if field("isSame").is_some_and(|is_same| is_same.is_truthy()) {
        return Arrival::Same;
    }
    field("text").and_then(|text| text.as_string()).map_or(Arrival::New, Arrival::Kept)
}
