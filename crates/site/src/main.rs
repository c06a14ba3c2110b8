//! The page writer: turns `index.html`, as Trunk left it, and the lessons into every page of the
//! site. Knows no algorithm. `docs/engine-and-build.md` says how to add a page.
//!
//! Trunk runs it as its `post_build` hook and tells it by environment variables where things are.
//! With `FAULTLINE_SITE` set to the address at which the site will be served, pages name their own
//! address, and there is a map of the site. Its commands for authors are in [`commands`].

// Empty in WebAssembly, for which the wasm tests build every package.
#![cfg_attr(target_arch = "wasm32", no_main)]
#![cfg(not(target_arch = "wasm32"))]

mod bundle;
mod colors;
mod commands;
mod content;
mod html;
mod live;
mod pages;
mod site;
mod splitter;

use clap::Parser as _;
use site::Site;
use std::path::Path;
use std::process::ExitCode;

fn main() -> ExitCode {
    let done = match commands::Arguments::try_parse() {
        Ok(arguments) => arguments.command.map_or_else(write_site, commands::Command::execute),
        Err(help) if !help.use_stderr() => help.print().map_err(|error| error.to_string()),
        // Not clap's status 2: every failure of `pages` has status 1.
        Err(mistake) => Err(mistake.to_string().trim_end().to_owned()),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("{why}");
            ExitCode::FAILURE
        }
    }
}

/// Trunk's hook.
fn write_site() -> Result<(), String> {
    let staging = variable("TRUNK_STAGING_DIR")
        .ok_or("TRUNK_STAGING_DIR is not set: run `trunk build`, which runs this.")?;
    let staging = Path::new(&staging);
    let index = bundle::join_styles(&read(&staging.join("index.html"))?, staging)?;
    Site::write(staging, &index)?;
    pages::offline::write(staging)
}

/// An environment variable, unless it is empty.
fn variable(name: &str) -> Option<String> {
    std::env::var(name).ok().filter(|value| !value.is_empty())
}

/// Whether to favor build speed over output size.
fn is_draft() -> bool {
    variable("FAULTLINE_DRAFT").is_some()
}

fn read(path: &Path) -> Result<String, String> {
    std::fs::read_to_string(path)
        .map_err(|error| format!("{} cannot be read: {error}", path.display()))
}

fn write(path: &Path, contents: impl AsRef<[u8]>) -> Result<(), String> {
    let fail = |error: std::io::Error| format!("{} cannot be written: {error}", path.display());
    if let Some(folder) = path.parent() {
        std::fs::create_dir_all(folder).map_err(fail)?;
    }
    std::fs::write(path, contents).map_err(fail)
}
