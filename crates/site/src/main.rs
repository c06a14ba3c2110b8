//! The page writer: turns `index.html`, as Trunk left it, and the lessons into every page of the
//! site. Knows no algorithm. `docs/pages.md` says how to add a page.
//!
//! Trunk runs it as its `post_build` hook and tells it by environment variables where things are.
//! With `FAULTLINE_SITE` set to the address at which the site will be served, pages name their own
//! address, and there is a map of the site. Its commands for authors are in [`cli`].

mod blocks;
mod bundle;
mod cli;
mod colors;
mod content;
mod crawlers;
mod demo;
mod dives;
mod drafts;
mod evidence;
mod fallacies;
mod folds;
mod glossary;
mod home;
mod html;
mod icons;
mod imports;
mod judge_page;
mod lesson;
mod live;
mod lost;
mod map;
mod merge;
mod offline;
mod outages;
mod page;
mod programs;
mod puzzle_report;
mod puzzles;
mod review;
mod routes;
mod rules;
mod run;
mod sandbox;
mod search;
mod site;
mod stress;
mod teach;
mod template;
mod widgets;
mod workbench;

use clap::Parser as _;
use faultline::lessons::path;
use site::Site;
use std::path::Path;
use std::process::ExitCode;

/// The site's name, as titles end.
const SITE: &str = "Faultline";

fn main() -> ExitCode {
    let done = match cli::Arguments::try_parse() {
        Ok(arguments) => arguments.command.map_or_else(write_site, cli::Command::execute),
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
    offline::write(staging)
}

/// An environment variable, unless it is empty.
fn variable(name: &str) -> Option<String> {
    std::env::var(name).ok().filter(|value| !value.is_empty())
}

fn read(path: &Path) -> Result<String, String> {
    std::fs::read_to_string(path)
        .map_err(|error| format!("{} cannot be read: {error}", path.display()))
}

fn write(path: &Path, text: &str) -> Result<(), String> {
    let fail = |error: std::io::Error| format!("{} cannot be written: {error}", path.display());
    if let Some(folder) = path.parent() {
        std::fs::create_dir_all(folder).map_err(fail)?;
    }
    std::fs::write(path, text).map_err(fail)
}

/// The part of the path that a lesson belongs to, from 1; for its color and its sign. A page
/// outside the path borrows the nearest part.
fn part_of(slug: &str) -> usize {
    let slug = path::lesson_of_dive(slug).map_or(slug, |lesson| lesson.slug);
    let nearest = if slug == path::FALLACIES.slug { 1 } else { path::PATH.len() };
    path::find(slug).map_or(nearest, |(part, _, _)| part)
}
