//! Stops a build of the whole workspace for WebAssembly with one sentence, before the native
//! packages fail with hundreds of errors.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if std::env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|architecture| architecture == "wasm32") {
        println!(
            "cargo::error=Add `-p faultline` to this command: only that package runs in a browser."
        );
    }
}
