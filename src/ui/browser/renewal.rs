//! The program's side of `assets/renewal.js`, which gets the site's new version when a part of the
//! old one is gone.

use crate::ui::browser::page;
use gloo::events::EventListener;

/// Reports that a file did not arrive. The rest of the page still works.
pub fn report_missing() {
    page::announce("faultline:missing", "");
}

/// Reports that the program cannot start, because a file did not arrive.
pub fn report_stranded() {
    page::announce("faultline:stranded", "");
}

/// Says whether the page has work that a reload would lose.
pub fn mark_unstored(has_unstored: bool) {
    if let Some(root) = page::document().and_then(|document| document.document_element()) {
        // The attribute name is a valid one.
        let _ = root.toggle_attribute_with_force("data-unstored", has_unstored);
    }
}

/// Just before the page is renewed, gives its address this fragment.
pub fn reopen_at(fragment: impl Fn() -> Option<String> + 'static) -> Option<EventListener> {
    let write = move || {
        let window = page::window()?;
        let address = page::address() + &window.location().search().ok()? + &fragment()?;
        let history = window.history().ok()?;
        history.replace_state_with_url(&history.state().ok()?, "", Some(&address)).ok()
    };
    Some(EventListener::new(&page::window()?.into(), "faultline:renewing", move |_| _ = write()))
}
