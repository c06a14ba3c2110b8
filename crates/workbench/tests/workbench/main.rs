//! Scripts on the engine: what loads, what the check says, and links.

#![cfg(test)]

mod api;
mod grades;
mod guards;
mod links;
mod opened;
#[path = "../../../../tests/kit/parallel.rs"]
mod parallel;

use std::path::{Path, PathBuf};
use workbench::check::Failure;
use workbench::{Check, Script, Task, Verdict};

fn here(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(path)
}

fn task(id: &str) -> &'static Task {
    Task::by_id(id).unwrap()
}

fn tasks() -> Vec<&'static Task> {
    workbench::TASKS.iter().filter(|task| task.id != "blank").collect()
}

fn grade(task: &'static Task, source: &str) -> Verdict {
    let script =
        Script::load(task, source).unwrap_or_else(|why| panic!("{}: {why}\n{source}", task.id));
    Check::new(&script).finish()
}

fn failure(task: &'static Task, source: &str) -> Failure {
    match grade(task, source) {
        Verdict::Failed(failure) => failure,
        Verdict::Passed(_) => panic!("{} passes:\n{source}", task.id),
    }
}
