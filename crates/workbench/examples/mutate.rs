//! Measures the check: grades every mutant of the solutions that `tasks/mutants.txt` has no result for.
//!
//! ```text
//! cargo run --profile bench -p workbench --example mutate [TASK…]
//! ```
//!
//! It can be stopped at any time, and goes on where it was. To grade a mutant again, delete its line.
//! The status is 1 if one passes and `tasks/harmless.txt` doesn't say why that is right.

#[path = "../tests/workbench/mutation.rs"]
mod mutation;

use mutation::{Mutant, PASSES};
use rayon::prelude::*;
use std::collections::BTreeMap;
use std::io;
use std::process::ExitCode;
use std::sync::{Mutex, PoisonError};
use workbench::TASKS;

type Results = BTreeMap<String, String>;

fn write(all: &[Mutant], results: &Results) -> io::Result<()> {
    let line = |one: &Mutant| Some(format!("{} => {}\n", one.name, results.get(&one.name)?));
    // The record stays whole if the command is stopped in between.
    let (new, record) = (mutation::path("mutants.new"), mutation::path("mutants.txt"));
    std::fs::write(&new, all.iter().filter_map(line).collect::<String>())?;
    std::fs::rename(new, record)
}

/// Prints the counts of each task, and returns whether every mutant that passes is harmless.
fn report(all: &[Mutant], results: &Results) -> bool {
    let (harmless, mut survivors) = (mutation::read("harmless.txt"), Vec::new());
    println!(
        "| task | caught | harmless | surviving | not graded |\n| --- | ---: | ---: | ---: | ---: |"
    );
    for task in TASKS.iter().filter(|task| !task.solution.is_empty()) {
        let mut counts = [0; 4];
        for Mutant { name, .. } in all.iter().filter(|one| one.task.id == task.id) {
            let column = match results.get(name).map(|result| result == PASSES) {
                Some(false) => 0,
                Some(true) if harmless.contains_key(name) => 1,
                Some(true) => 2,
                None => 3,
            };
            counts[column] += 1;
            survivors.extend((column == 2).then_some(name));
        }
        println!("| {} | {} |", task.id, counts.map(|count: u32| count.to_string()).join(" | "));
    }
    survivors.iter().for_each(|name| println!("survives: {name}"));
    survivors.is_empty()
}

fn run() -> io::Result<bool> {
    let wanted: Vec<String> = std::env::args().skip(1).collect();
    if let Some(unknown) = wanted.iter().find(|id| workbench::Task::by_id(id).is_none()) {
        return Err(io::Error::other(format!("There is no task {unknown}.")));
    }
    let (all, known) = (mutation::mutants()?, mutation::read("mutants.txt"));
    let is_open = |one: &&Mutant| {
        !known.contains_key(&one.name)
            && (wanted.is_empty() || wanted.iter().any(|id| id == one.task.id))
    };
    let results = Mutex::new(known.clone());
    all.iter().filter(is_open).par_bridge().try_for_each(|one| {
        let result = one.result();
        eprintln!("{} => {result}", one.name);
        let mut results = results.lock().unwrap_or_else(PoisonError::into_inner);
        results.insert(one.name.clone(), result);
        write(&all, &results)
    })?;
    let results = results.into_inner().unwrap_or_else(PoisonError::into_inner);
    write(&all, &results).map(|()| report(&all, &results))
}

fn main() -> ExitCode {
    match run() {
        Ok(is_fine) => u8::from(!is_fine).into(),
        Err(error) => {
            eprintln!("{error}");
            ExitCode::from(2)
        }
    }
}
