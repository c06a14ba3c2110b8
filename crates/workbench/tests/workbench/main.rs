//! Scripts on the engine: what loads, what the check says, and links.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

mod adversary;
mod api;
mod cpython;
mod everyday;
mod files;
mod grades;
mod guards;
mod links;
mod logs;
mod mutants;
mod mutation;
mod opened;
#[path = "../../../../tests/kit/parallel.rs"]
mod parallel;
mod proofs;
mod raft;
mod shown;
mod solutions;
mod subtle;
mod tools;
mod workloads;

use std::path::{Path, PathBuf};
use workbench::check::{Failure, LAPS, Pass};
use workbench::{Check, Script, Task, Verdict};

fn here(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(path)
}

/// The scripts of a task that must fail.
fn wrong_scripts(task: &str) -> Vec<PathBuf> {
    let files = std::fs::read_dir(here(&format!("tasks/{task}/wrong"))).unwrap();
    let paths = files.map(|file| file.unwrap().path());
    paths.filter(|path| path.extension().is_some_and(|ending| ending == "py")).collect()
}

fn task(id: &str) -> &'static Task {
    Task::by_id(id).unwrap()
}

fn tasks() -> Vec<&'static Task> {
    workbench::TASKS.iter().filter(|task| task.id != "blank").collect()
}

fn has_fewer_seeds() -> bool {
    std::env::var_os("FAULTLINE_ALL_SEEDS").is_none()
}

fn script(task: &'static Task, source: &str) -> Script {
    Script::load(task, source).unwrap_or_else(|why| panic!("{}: {why}\n{source}", task.id))
}

fn grade(task: &'static Task, source: &str) -> Verdict {
    Check::new(&script(task, source)).finish()
}

/// What a right script is told. With fewer seeds, that is by the first lap of the check.
fn pass(task: &'static Task, source: &str) -> Pass {
    match Check::of_laps(&script(task, source), if has_fewer_seeds() { 1 } else { LAPS }).finish() {
        Verdict::Passed(pass) => pass,
        Verdict::Failed(failure) => panic!("{}: {}\n{source}", task.id, failure.says),
    }
}

fn failure(task: &'static Task, source: &str) -> Failure {
    match grade(task, source) {
        Verdict::Failed(failure) => failure,
        Verdict::Passed(_) => panic!("{} passes:\n{source}", task.id),
    }
}
