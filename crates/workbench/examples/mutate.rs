//! Measures the check: grades every mutant of the solutions that `tasks/mutants.txt` has no result for.
//!
//! ```text
//! cargo run --profile bench -p workbench --example mutate -- [--parts N] [--unexplained] [PREFIX…]
//! ```
//!
//! A prefix is a task, or more of a mutant's name. `--parts` does only the first parts of each check, and
//! `--unexplained` leaves out the mutants that are known to be harmless.
//!
//! It can be stopped at any time, and goes on where it was. To grade a mutant again, delete its line.
//! The status is 1 if one passes and `tasks/harmless.txt` doesn't say why that is right.

// Empty in WebAssembly, for which the wasm tests build every package.
#![cfg_attr(target_arch = "wasm32", no_main)]
#![cfg(not(target_arch = "wasm32"))]

#[path = "../tests/workbench/mutation.rs"]
mod mutation;

use mutation::{Mutant, PASSES};
use rayon::prelude::*;
use std::collections::BTreeMap;
use std::io;
use std::process::ExitCode;
use std::sync::{Mutex, PoisonError};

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
    for (task, _) in mutation::tasks() {
        let mut counts = [0; 4];
        for Mutant { name, .. } in all.iter().filter(|one| one.name.split('/').next() == Some(task))
        {
            let column = match results.get(name) {
                Some(result) if !result.starts_with(PASSES) => 0,
                Some(_) if harmless.contains_key(name) => 1,
                Some(result) if result == PASSES => 2,
                _ => 3,
            };
            counts[column] += 1;
            survivors.extend((column == 2).then_some(name));
        }
        println!("| {task} | {} |", counts.map(|count: u32| count.to_string()).join(" | "));
    }
    survivors.iter().for_each(|name| println!("survives: {name}"));
    survivors.is_empty()
}

struct Options {
    parts: usize,
    is_unexplained_only: bool,
    prefixes: Vec<String>,
}

fn options(all: &[Mutant]) -> io::Result<Options> {
    let mut options =
        Options { parts: usize::MAX, is_unexplained_only: false, prefixes: Vec::new() };
    let mut words = std::env::args().skip(1);
    while let Some(word) = words.next() {
        match word.as_str() {
            "--unexplained" => options.is_unexplained_only = true,
            "--parts" => {
                let parts = words.next().and_then(|number| number.parse().ok());
                options.parts = parts.ok_or_else(|| io::Error::other("--parts needs a number."))?;
            }
            _ if all.iter().any(|one| one.name.starts_with(&word)) => options.prefixes.push(word),
            _ => return Err(io::Error::other(format!("No task or mutant begins with {word}."))),
        }
    }
    Ok(options)
}

fn run() -> io::Result<bool> {
    let all = mutation::mutants()?;
    let Options { parts, is_unexplained_only, prefixes } = options(&all)?;
    let (known, harmless) = (mutation::read("mutants.txt"), mutation::read("harmless.txt"));
    let is_wanted = |one: &&Mutant| {
        (prefixes.is_empty() || prefixes.iter().any(|prefix| one.name.starts_with(prefix)))
            && !(is_unexplained_only && harmless.contains_key(&one.name))
    };
    let open = all.iter().filter(is_wanted).filter_map(|one| {
        let first = known
            .get(&one.name)
            .map_or(Some(0), |result| mutation::part(result.strip_prefix(PASSES)?))?;
        (first < parts).then_some((one, first))
    });
    let results = Mutex::new(known.clone());
    open.par_bridge().try_for_each(|(one, first)| {
        let result = one.result(first..parts);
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
