//! The check tells right scripts from wrong ones, and its runs show what it says.

use crate::parallel::all;
use crate::{failure, has_fewer_seeds, here, pass, task, tasks, wrong_scripts};
use engine::sim::{Standing, Timeline};
use std::fs;
use workbench::check::{Failure, MEDALS};
use workbench::{Script, TASKS, Task};

/// Plays a failure's run as the page does.
pub fn assert_plays(task: &'static Task, source: &str, failure: &Failure) {
    let script = Script::load(task, source).unwrap();
    let mut timeline =
        Timeline::new(failure.run.setup(script.algorithm()), failure.run.journal.clone()).unwrap();
    timeline.seek_time(failure.run.fails_us.unwrap()).unwrap();
    let promise = timeline.promises().into_iter().find(|one| one.name == failure.promise).unwrap();
    match promise.standing {
        Standing::Broken(violation) => assert_eq!(violation.broken.says, failure.says),
        standing => assert_eq!(standing, Standing::Stuck { why: None }, "{source}"),
    }
    assert_eq!(timeline.skipped(), 0);
}

pub fn assert_shows(task: &'static Task, source: &str, failure: &Failure) {
    assert_plays(task, source, failure);
    assert!(failure.run.journal.len() <= 32, "{} steps:\n{source}", failure.run.journal.len());
}

pub fn example(name: &str) -> String {
    fs::read_to_string(here(&format!("tests/scripts/{name}.py"))).unwrap()
}

#[test]
#[ignore = "slow: checks whole scripts"]
fn every_solution_passes_and_the_verdict_claims_only_what_was_searched() {
    all(&tasks(), |task| {
        let pass = pass(task, task.solution);
        assert!(pass.long_runs > 0 && pass.busy_runs > 0 && pass.rounds > 0, "{pass:?}");
        assert_eq!(pass.solution, Some(pass.cost));
        assert_eq!(pass.search.is_exhausted, task.id != "register", "{}", task.id);
        let [.., search] = pass.sentences();
        assert_eq!(search.starts_with("No run within these bounds"), pass.search.is_exhausted);
        assert_eq!(search.ends_with("this is no proof."), !pass.search.is_exhausted);
        let medals = pass.spread.map(|spread| MEDALS.map(|medal| spread.wins(&medal)));
        assert_eq!(medals, (task.id == "broadcast").then_some([true, false]));
    });
}

#[test]
#[ignore = "slow: checks whole scripts"]
fn every_second_solution_passes() {
    let sample = tasks().into_iter().step_by(if has_fewer_seeds() { 3 } else { 1 });
    all(&Vec::from_iter(sample), |task| {
        pass(task, &fs::read_to_string(here(&format!("tasks/{}/other.py", task.id))).unwrap())
    });
}

#[test]
fn every_starter_runs_and_breaks_a_promise_of_its_task() {
    for task in &TASKS {
        let failure = failure(task, task.starter);
        assert_eq!(failure.place, None, "{}: {}", task.id, failure.says);
        assert_shows(task, task.starter, &failure);
    }
}

#[test]
#[ignore = "slow: checks whole scripts"]
fn every_wrong_solution_breaks_the_promise_that_it_names() {
    all(&tasks(), |task| {
        let files = wrong_scripts(task.id);
        let sources: Vec<String> =
            files.iter().map(|file| fs::read_to_string(file).unwrap()).collect();
        assert!(sources.len() >= 3, "{}", task.id);
        for source in sources {
            let failure = failure(task, &source);
            assert_eq!(
                source.lines().nth(1),
                Some(&*format!("# Breaks: {}", failure.promise)),
                "{source}"
            );
            assert_shows(task, &source, &failure);
        }
    });
}

#[test]
fn no_wrong_solution_has_other_constants_or_times_than_the_solution() {
    /// What a line sets, and to what.
    fn setting(line: &str) -> Option<(&str, &str)> {
        let code = line.split('#').next()?.trim_end();
        match code.trim_start().strip_prefix("set_timer(") {
            Some(arguments) => arguments.split_once(','),
            None => code.split_once(" = ").filter(|_| code.starts_with(char::is_uppercase)),
        }
    }

    for (name, task) in crate::mutation::tasks() {
        let right = Vec::from_iter(task.solution.lines().filter_map(setting));
        for path in wrong_scripts(name) {
            for own in fs::read_to_string(&path).unwrap().lines().filter_map(setting) {
                let is_new = right.iter().all(|(known, _)| *known != own.0);
                assert!(is_new || right.contains(&own), "{path:?}: {own:?}");
            }
        }
    }
}

#[test]
fn a_script_that_answers_nobody_or_always_the_same_fails() {
    for task in tasks() {
        let answers =
            ["0", "1", "7", "21", "None", "[]", "[7]", "[100, 100, 100]", "'commit'", "'abort'"];
        let bodies = answers.map(|answer| format!("reply(request, {answer})"));
        for body in bodies.iter().map(String::as_str).chain(["pass", "refuse(request)"]) {
            let source: String =
                task.requests().map(|(head, _)| format!("def {head}:\n    {body}\n")).collect();
            assert_shows(task, &source, &failure(task, &source));
        }
    }
}

#[test]
#[ignore = "slow: checks whole scripts"]
fn scripts_in_other_styles_get_their_verdicts() {
    let cases = [
        ("paxos", "paxos", None),
        ("paxos", "paxos-forgets", Some("one-value")),
        ("paxos", "paxos-own-value", Some("one-value")),
        ("paxos", "paxos-crash", Some("runs-without-error")),
        ("paxos", "silent", Some("requests-answered")),
        ("register", "abd", None),
        ("register", "abd-no-write-back", Some("linearizable")),
    ];
    all(&cases, |(id, name, breaks)| match breaks {
        None => drop(pass(task(id), &example(name))),
        Some(promise) => assert_eq!(failure(task(id), &example(name)).promise, *promise, "{name}"),
    });
}

#[test]
fn both_medals_can_be_won_at_once() {
    let pass = pass(task("broadcast"), &example("broadcast-batched"));
    assert_eq!(
        MEDALS.map(|medal| pass.spread.unwrap().wins(&medal)),
        [true, true],
        "{:?}",
        pass.spread
    );
}

#[test]
fn the_blank_page_judges_by_the_invariants_and_faults_that_a_script_declares() {
    let blank = task("blank");
    let found = failure(blank, blank.starter);
    assert_eq!(found.promise, "no-gaps");
    assert!(found.says.ends_with("a ticket was skipped"), "{}", found.says);
    let with = |faults: &str| blank.starter.replace("(\"reordering\", \"copies\")", faults);
    assert_eq!(failure(blank, &with("(\"loss\",)")).promise, "requests-answered");
    assert_eq!(pass(blank, &with("()")).solution, None);
}
