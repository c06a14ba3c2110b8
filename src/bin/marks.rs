//! The small program of the home page and of the lists of puzzles and outages: shows the reader's
//! progress without waiting for the program that plays a cluster. Empty on native targets.

#[cfg(target_arch = "wasm32")]
fn main() {
    use faultline::ui::browser::{page, readers};
    use faultline::ui::pages::{home, outages, puzzle};
    readers::DECODER.set(Some(|| Box::pin(async { Some(readers::decode_unicode as _) })));
    let has = |selector| !page::all(selector).is_empty();
    if has(".puzzle-list") {
        puzzle::list::start();
    } else if has(".outage-list") {
        outages::show();
    } else {
        home::start();
    }
}

#[cfg(not(target_arch = "wasm32"))]
fn main() {}
