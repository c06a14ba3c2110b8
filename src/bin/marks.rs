//! The home page's small program: shows the reader's progress without waiting for the program that
//! plays the cluster. Empty on native targets.

#[cfg(target_arch = "wasm32")]
fn main() {
    faultline::ui::home::start();
}

#[cfg(not(target_arch = "wasm32"))]
fn main() {}
