//! Well-known bugs of Raft, each as the only change to a right script in the style of the paper.

use crate::grades::{assert_plays, example};
use crate::parallel::all;
use crate::{failure, has_fewer_seeds, script};
use workbench::check::Checker;
use workbench::{Check, Task, Verdict};

fn task_of(script: &str) -> &'static Task {
    let name = if script == "raft-read-index" { "kv-store" } else { "raft-log" };
    Task::shipped(name).unwrap()
}

fn changed(name: &str, old: &str, new: &str) -> String {
    let right = example(name);
    assert_eq!(right.matches(old).count(), 1, "{name}: {old}");
    right.replace(old, new)
}

#[test]
#[ignore = "slow: checks whole scripts"]
fn bugs_that_need_leaders_to_take_turns_are_caught() {
    let bugs = [
        // A confirmation from before a read counts for it.
        ("raft-read-index", "number >= needed", "True"),
        // Figure 8: an entry of an earlier term is committed by counting its copies.
        ("raft-pre-vote", " and node.disk.log[n].term == node.disk.current_term", ""),
        // A reply of an earlier term is believed.
        ("raft", "LEADER or term != node.disk.current_term", "LEADER"),
    ];
    all(&bugs[..if has_fewer_seeds() { 1 } else { bugs.len() }], |(name, old, new)| {
        let source = changed(name, old, new);
        let found = failure(task_of(name), &source);

        assert!(
            ["one-entry-per-index", "linearizable"].contains(&&*found.promise),
            "{name}: {}",
            found.says
        );
        assert!(found.run.journal.len() <= 80, "{name}: {}", found.run.journal.len());
        assert_plays(task_of(name), &source, &found);
    });
}

#[test]
#[ignore = "slow: checks whole scripts"]
fn without_their_bugs_the_scripts_pass_every_kind_of_run() {
    let names = ["raft-read-index", "raft-pre-vote", "raft"];
    all(&names[..if has_fewer_seeds() { 1 } else { names.len() }], |name| {
        match Check::of_laps(&script(task_of(name), &example(name)), 1).finish() {
            Verdict::Passed(pass) => assert!(pass.successions > 300, "{name}: {pass:?}"),
            Verdict::Failed(failure) => panic!("{name}: {}", failure.says),
        }
    });
}

#[test]
#[ignore = "slow: a long search"]
fn a_log_that_outgrows_a_message_is_told_the_bound_and_the_cure_that_the_brief_names() {
    assert!(task_of("raft").bounds().contains("at most 2,000 values, so send"));

    let repeats = changed("raft", "any(e.request == request for e in node.disk.log)", "False");
    let checker = Checker::without_shrinking(&script(task_of("raft"), &repeats));
    let says =
        (0..checker.parts()).find_map(|part| checker.work(part).failure().cloned()).unwrap().says;
    assert!(says.contains("at most 2000 values. Send a long list in parts"), "{says}");
}
