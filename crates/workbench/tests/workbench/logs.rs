//! The tasks that ship as files of format 1: a replicated log, a store on top of it, and the DNS race.

use crate::grades::assert_plays;
use crate::parallel::all;
use crate::{failure, has_fewer_seeds, here, pass, wrong_scripts};
use std::fs;
use workbench::Task;

const NAMES: [&str; 3] = ["raft-log", "kv-store", "dns-race"];
/// The wrong solutions that take the longest to catch. With fewer seeds they are left out.
const LATE: [&str; 2] = ["figure-8.py", "vote-in-memory.py"];

fn tasks() -> [(&'static str, &'static Task); NAMES.len()] {
    NAMES.map(|name| (name, Task::shipped(name).unwrap()))
}

#[test]
#[ignore = "slow: checks whole scripts"]
fn the_solutions_pass_and_the_starters_fail() {
    all(&tasks(), |(name, task)| {
        assert!(task.file.unwrap().hints.len() >= 3);
        let (passed, found) = (pass(task, task.solution), failure(task, task.starter));
        assert!(passed.long_runs > 0 && passed.busy_runs > 0 && passed.rounds > 0, "{passed:?}");
        assert!(found.place.is_none() && !found.is_of_task(), "{name}: {found:?}");
        assert_plays(task, task.starter, &found);
    });
}

#[test]
#[ignore = "slow: checks whole scripts"]
fn the_second_solutions_pass() {
    all(&tasks()[..if has_fewer_seeds() { 1 } else { NAMES.len() }], |(name, task)| {
        pass(task, &fs::read_to_string(here(&format!("tasks/{name}/other.py"))).unwrap());
    });
}

#[test]
#[ignore = "slow: checks whole scripts"]
fn every_wrong_solution_breaks_the_promise_that_it_names() {
    let mut wrong = Vec::new();
    for (name, task) in tasks() {
        let files = wrong_scripts(name);
        assert!(files.len() >= 5, "{name}");
        wrong.extend(files.into_iter().map(|file| (task, file)));
    }
    wrong.retain(|(_, path)| !(has_fewer_seeds() && LATE.iter().any(|late| path.ends_with(late))));
    all(&wrong, |(task, path)| {
        let source = fs::read_to_string(path).unwrap();
        let found = failure(task, &source);
        let named = source.lines().nth(1).unwrap().strip_prefix("# Breaks: ");
        assert_eq!(named, Some(&*found.promise), "{path:?}: {}", found.says);
        assert_plays(task, &source, &found);
    });
}

#[test]
fn in_the_dns_race_a_script_that_refuses_or_always_answers_the_same_fails() {
    let (_, task) = tasks().into_iter().find(|(name, _)| *name == "dns-race").unwrap();
    for (body, promise) in [
        ("refuse(request)", "runs-without-error"),
        ("pass", "requests-answered"),
        ("reply(request)", "nothing-invented"),
        ("reply(request, ([], 0))", "nothing-invented"),
        ("reply(request, (0, [[0], None]))", "never-empty"),
        ("reply(request, (0, {0}))", "never-older"),
    ] {
        let source: String =
            task.requests().map(|(head, _)| format!("def {head}:\n    {body}\n")).collect();
        assert_eq!(failure(task, &source).promise, promise, "{body}");
    }
}
