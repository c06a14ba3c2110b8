//! The tasks that ship with a workload: a bucket, a breaker, a filter, a ring, and a clock.

use crate::grades::assert_shows;
use crate::parallel::all;
use crate::{failure, grade, here, wrong_scripts};
use engine::sim::{Choice, Intervention};
use std::fs;
use workbench::{Task, Verdict};

pub const NAMES: [&str; 5] =
    ["token-bucket", "circuit-breaker", "bloom-filter", "hash-ring", "hybrid-clock"];

fn read(name: &str, file: &str) -> String {
    fs::read_to_string(here(&format!("tasks/{name}/{file}"))).unwrap()
}

pub fn task(name: &str) -> &'static Task {
    Task::from_file(&read(name, "task.py")).unwrap()
}

#[test]
#[ignore = "slow: checks whole scripts"]
fn both_solutions_pass_and_so_does_the_lesson_s_listing() {
    all(&NAMES, |name| {
        let task = task(name);
        for source in [task.solution, &read(name, "other.py"), &read(name, "listing.py")] {
            let verdict = grade(task, source);
            assert!(matches!(verdict, Verdict::Passed(_)), "{verdict:?}\n{source}");
        }
    });
}

#[test]
fn each_starter_runs_and_breaks_the_promise_that_its_first_hints_are_about() {
    let promises = [
        "within-the-limit",
        "spares-the-service",
        "few-false-positives",
        "no-needless-move",
        "causes-come-first",
    ];
    for (task, promise) in NAMES.map(task).into_iter().zip(promises) {
        let found = failure(task, task.starter);
        assert_eq!(found.promise, promise, "{}", found.says);
        assert_shows(task, task.starter, &found);
    }
}

#[test]
#[ignore = "slow: checks whole scripts"]
fn each_wrong_script_breaks_the_promise_that_it_names_in_a_short_run() {
    all(&NAMES, |name| {
        let files = wrong_scripts(name);
        assert!(files.len() >= 5, "{name}");
        for file in files {
            let source = fs::read_to_string(file).unwrap();
            let found = failure(task(name), &source);
            let named = source.lines().nth(1).unwrap().strip_prefix("# Breaks: ");
            assert_eq!(named, Some(&*found.promise), "{}\n{source}", found.says);
            assert_shows(task(name), &source, &found);
        }
    });
}

#[test]
fn no_clock_is_below_1_at_a_request_of_a_shrunk_run() {
    let task = task("hybrid-clock");
    for behind_ms in [1_800, 2_500, 10_000, 70_000] {
        let resets = format!("if not 0 <= node.disk.time - now() <= {behind_ms}:");
        let found = failure(task, &task.solution.replace("if now() > node.disk.time:", &resets));
        assert_eq!(found.promise, "causes-come-first");

        let mut offsets_us = [0; 2];
        for entry in &found.run.journal {
            match &entry.what {
                Intervention::Do(Choice::ClockJump { node, by_us }) => {
                    offsets_us[usize::from(node.0)] += by_us;
                }
                Intervention::Do(Choice::Command { node, .. }) => {
                    let clock_us = entry.at.time_us.cast_signed() + offsets_us[usize::from(node.0)];
                    assert!(clock_us >= 1_000, "{}", found.says);
                }
                _ => {}
            }
        }
    }
}

#[test]
#[ignore = "slow: checks whole scripts"]
fn a_verdict_names_what_led_to_the_wrong_answer() {
    for (name, file, says) in [
        ("token-bucket", "rounds-the-burst-down", "was full, but let only 3 of 4"),
        ("token-bucket", "one-bucket-for-all", "asked too"),
        ("circuit-breaker", "failed-probe-starts-over", "opened again at"),
        ("circuit-breaker", "trusts-a-result-from-ahead", "had not been admitted"),
        ("bloom-filter", "equal-hashes", "2048 bits, a Bloom filter can get that down to about 7"),
        ("hash-ring", "counts-joins", ") again, leave("),
    ] {
        let found = failure(task(name), &read(name, &format!("wrong/{file}.py")));
        assert!(found.says.contains(says), "{}", found.says);
    }
}

#[test]
fn a_script_that_always_answers_the_same_fails_and_the_task_is_not_blamed() {
    for task in NAMES.map(task) {
        for answer in
            ["None", "True", "False", "1", "'ab'", "(1, 0)", "[[], 0.5]", "{1: 2}", "1 // 0"]
        {
            let handler = |(head, _)| format!("def {head}:\n    reply(request, {answer})\n");
            let found = failure(task, &task.requests().map(handler).collect::<String>());
            assert!(!found.is_of_task() && !found.is_undecided(), "{}: {found:?}", task.id);
        }
    }
}
