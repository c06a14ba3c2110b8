//! What the reader has typed into a page, in the tab's storage, so that it outlasts Reload and Back.
//! A name belongs to one page, and to one student (see [`memory::turn`]).

use crate::ui::browser::{memory, page};
use web_sys::Storage;

/// The sentence for a text that [`keep`] refuses.
pub const NOT_KEPT: &str = "What you typed will be lost if you reload or leave this page: it is too large for this tab’s storage, or the browser blocks that.";

/// The text that was last kept under this name.
pub fn recall(name: &str) -> Option<String> {
    storage()?.get_item(&key(name)).ok()?
}

/// Says whether it could. If not, the name has no text, since an older one would pass for the latest.
pub fn keep(name: &str, text: &str) -> bool {
    forget(name);
    storage().is_some_and(|storage| storage.set_item(&key(name), text).is_ok())
}

/// Removes the text with this name.
pub fn forget(name: &str) {
    // Without storage there is nothing to remove.
    let _ = storage().map(|storage| storage.remove_item(&key(name)));
}

fn key(name: &str) -> String {
    format!("faultline.typed {} {} {name}", memory::turn(), page::address())
}

fn storage() -> Option<Storage> {
    // Browsers that block storage throw here.
    page::window()?.session_storage().ok()?
}
