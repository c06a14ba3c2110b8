//! Lessons 1 to 7.

use crate::kit::played::bound;
use crate::kit::{Inspect, Played, Run, ask, crash, restart, run, wipe};
use faultline::sim::Outcome;

/// A node crashes at that moment, and is back 20 ms later with an empty disk.
fn wiped(run: Run, ms: u64, node: u16) -> Run {
    run.at(ms, crash(node)).at(ms + 10, wipe(node)).at(ms + 20, restart(node))
}

/// The sentence of a fact that has come true, with nothing filled in.
fn sentence(played: &Played, fact: &str) -> &'static str {
    let fired = &played.happens(fact).fired(fact)[0];
    played.0.setup().algorithm.facts()[usize::from(fired.fact)].sentence
}

#[test]
fn a_wiped_first_leader_returns_as_a_follower() {
    let run = wiped(run("single-leader").at(100, ask(0, "write A")), 500, 0);
    let mut played = run.play_ms(521);
    let write = played.ask(0, "write B");
    assert_eq!(played.outcome(write), Some(Outcome::Refused("not the leader")));
    played.run_ms(5_000).never("acknowledged-write-lost");
    assert_eq!(played.field(0, "log"), "A");
}

#[test]
fn each_of_many_requests_without_a_quorum_times_out() {
    let run = run("leaderless").at(10, crash(1)).at(10, crash(2));
    let played = run.all((100..133).map(|ms| (ms, ask(0, "read")))).play_s(1);
    assert_eq!(played.outcomes(), vec![Some(Outcome::Refused("too few nodes answered")); 33]);
}

#[test]
fn a_copy_that_returns_late_is_behind_by_at_least_five_seconds() {
    let run = run("leaderless").at(10, crash(2)).at(100, ask(0, "write A"));
    let played = run.at(20_000, restart(2)).play_s(21);
    assert!(sentence(&played, "left-behind").contains("at least five seconds"));
}

#[test]
fn a_write_that_opens_the_run_counts_as_a_newest_version() {
    // Node 0 begins the first comparison alone, and takes over the older version of node 1.
    let run = run("merkle").at(10, crash(1)).at(500, restart(1));
    run.play_s(2).breaks(&[]);
    run.set("newer", false).play_s(2).breaks(&["newest-kept"]);
}

#[test]
fn the_bound_on_loads_counts_the_keys_that_a_node_owns_and_not_its_copies() {
    let run = run("sharding").set("method", "bounded loads").set("replicas", 2);
    let played = run.at(500, ask(0, "join 5 1")).play_s(2);
    assert_eq!(bound(&played.fired("within-bound")[0], "bound"), "15");
    assert!((1..=5).any(|node| played.field(node, "keys").split(',').count() > 15));
    assert!(sentence(&played, "within-bound").contains("owns"));
}

#[test]
fn a_repair_that_cannot_bring_keys_back_does_not_call_them_in_place() {
    let played = wiped(run("sharding"), 1_000, 1).play_s(2);
    played.happens("key-lost");
    for fact in ["move-finished", "few-keys-moved"] {
        assert!(!sentence(&played, fact).contains("in place"), "{fact}");
    }
}

#[test]
fn a_balancer_that_forgets_its_requests_relieves_no_server() {
    let run = run("balancing").with(&[("rate", 200), ("hot_percent", 100)]);
    let played = run.at(1_000, crash(0)).at(1_010, restart(0)).play_s(2);
    played.happens("overloaded").never("relieved");
}

#[test]
fn a_bank_that_is_wiped_after_its_commit_has_aborted_nothing() {
    for id in ["two-phase-commit", "three-phase-commit", "paxos-commit"] {
        wiped(run(id), 2_000, 1).play_s(4).happens("transfer-committed").never("two-outcomes");
    }
}

#[test]
fn a_finished_saga_is_not_abandoned_when_a_bank_is_wiped() {
    let run = wiped(run("saga").set("led_by", "nobody"), 2_000, 2);
    run.play_s(4).happens("saga-done").never("abandoned");
}

#[test]
fn a_wiped_learner_is_not_told_later_values_for_discarded_slots() {
    let played = wiped(run("multi-paxos").set("start", "the paper"), 2_000, 1).play_s(4);
    assert_eq!(played.count(0, "executed"), 140);
    assert_eq!(played.count(1, "executed"), 0);
}
