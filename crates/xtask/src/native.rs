//! Runs the native tests. A slow one says so itself, with `#[ignore = "slow: …"]`.

use crate::process::{Run, with_progress};
use crate::project::Project;
use crate::tally::Tally;
use crate::{Result, files, tools};
use std::process::Command;

/// Makes random tests try all their seeds.
pub const ALL_SEEDS: &str = "FAULTLINE_ALL_SEEDS";

/// The slow tests that CI has time for: a test program, and a module or the start of a name in it.
const CLAIMS: [(&str, &str); 10] = [
    ("controller", "endings::"),
    ("controller", "free_play::"),
    ("controller", "solutions::"),
    ("determinism", "every_change_of_events_is_declared"),
    ("lessons", "numbers::"),
    ("stress", "no_promise_fails"),
    ("stress", "every_picture_agrees_with_the_witness"),
    ("workbench", "every_solution_passes"),
    ("workbench", "the_solutions_pass_and_the_starters_fail"),
    ("workbench", "every_wrong_solution_breaks_the_promise"),
];
/// This one repeats long searches, so CI has time for only a few lessons.
const EVIDENCE: (&str, &str) = ("lessons", "every_trial_and_search_comes_out_as_recorded");
const EVIDENCE_LESSONS: &str = "05 08 16 outages/aws";

pub fn quick(project: &Project, tally: &mut Tally) -> Result {
    // The unit tests of the topics compile them all a second time, so they have a step of their own.
    // `--tests` leaves out the examples, also those in the docs.
    run(&mut cargo_test(project, "--exclude topics --tests --"), tally)
}

pub fn all(project: &Project, tally: &mut Tally) -> Result {
    run(cargo_test(project, "-- --include-ignored").env(ALL_SEEDS, "true"), tally)
}

pub fn claims(project: &Project, tally: &mut Tally) -> Result {
    let mut results = Vec::new();
    for claim @ (program, name) in CLAIMS.into_iter().chain([EVIDENCE]) {
        let mut cargo = cargo_test(project, &format!("--test {program} -- --ignored {name}"));
        if claim == EVIDENCE {
            cargo.env("FAULTLINE_LESSONS", EVIDENCE_LESSONS);
        }

        let passed_before = tally.passed;
        results.push(with_progress(&format!("Testing {name}"), || tally.run(&mut cargo)));
        // Cargo takes a name that matches no test for a success.
        if tally.passed == passed_before {
            results.push(Err(format!("No slow test of {program} matches {name}.")));
        }
    }
    results.into_iter().collect()
}

/// If only some lessons have changed, their tests, with the slow ones. Otherwise a plain `cargo test`.
pub fn of_changes(project: &Project, tally: &mut Tally) -> Result {
    tools::need_node(project)?;
    let changed = project.line("node scripts/changed.mjs").read()?;
    let Some((lessons, filters)) = changed.split_once('\n') else {
        return run(&mut cargo_test(project, "--"), tally);
    };

    println!("Only for the lessons that have changed since the last commit: {lessons}.");
    let mut programs = test_programs(project)?;
    programs.retain(|program| program != "topics");
    let runs = [
        &format!("--lib --test run --test {} --", programs.join(" --test ")),
        "--test controller --test determinism --test lessons --test stress -- --ignored",
        &format!("--test topics -- --include-ignored {}", filters.trim()),
    ];
    let results =
        runs.map(|words| run(cargo_test(project, words).env("FAULTLINE_LESSONS", lessons), tally));
    results.into_iter().collect()
}

/// The words must include the `--` after which the test programs' own arguments stand.
fn cargo_test(project: &Project, words: &str) -> Command {
    project.line(&format!("cargo test --locked --workspace --no-fail-fast {words} --quiet"))
}

fn run(cargo: &mut Command, tally: &mut Tally) -> Result {
    with_progress("Testing", || tally.run(cargo))
}

/// The names of the test programs in `tests/`.
fn test_programs(project: &Project) -> Result<Vec<String>> {
    let mut all = files::list(&project.root.join("tests"))?;
    all.retain(|path| files::name(path).ends_with(".rs") || path.join("main.rs").is_file());
    Ok(all.iter().map(|path| files::name(path).trim_end_matches(".rs").to_owned()).collect())
}
