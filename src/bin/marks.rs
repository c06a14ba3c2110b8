//! The home page's small program: shows the reader's progress without waiting for the program that
//! plays the cluster. Empty on native targets.

#[cfg(all(target_arch = "wasm32", not(feature = "empty-programs")))]
fn main() {
    faultline::ui::home::start();
}

#[cfg(any(not(target_arch = "wasm32"), feature = "empty-programs"))]
fn main() {}
