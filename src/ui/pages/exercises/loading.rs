//! Fetches what an exercise needs besides its code: its topics and its style sheet. The page must
//! name their files (`crates/site/src/pages/loading.rs`).

use crate::topics::Topic;
use crate::ui::browser::{page, renewal};
use crate::ui::pages::start::Parts;
use wasm_bindgen_futures::JsFuture;

/// The topics with these numbers. `None` if one does not arrive; the next call tries again.
pub async fn topics(parts: &Parts, numbers: &[u8]) -> Option<Vec<&'static Topic>> {
    let mut topics = Vec::new();
    for number in numbers {
        topics.push(&(parts.topic)(*number).await?.topic);
    }
    Some(topics)
}

/// Adds the exercises' style sheet to the page, and waits for it. `None` if it does not arrive.
pub async fn styles() -> Option<()> {
    if !page::all("link[data-styles-exercises]").is_empty() {
        return Some(());
    }
    let link = page::document()?.create_element("link").ok()?;
    link.set_attribute("rel", "stylesheet").ok()?;
    link.set_attribute("href", &page::named("exercise-sheet")?).ok()?;
    let arrival = js_sys::Promise::new(&mut |resolve, reject| {
        // A function can always be added as a listener.
        let _ = link.add_event_listener_with_callback("load", &resolve);
        let _ = link.add_event_listener_with_callback("error", &reject);
    });
    page::all("head").pop()?.append_child(&link).ok()?;

    if JsFuture::from(arrival).await.is_err() {
        link.remove();
        renewal::report_missing();
        return None;
    }
    link.set_attribute("data-styles-exercises", "").ok()
}
