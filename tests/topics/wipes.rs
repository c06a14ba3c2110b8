//! A wiped disk is empty, even if the run opened with data on it.

use crate::kit::{Inspect, Played, Run, crash, restart, run, wipe};
use faultline::sim::{NodeId, Standing};

/// A node loses its disk in the run's first instant, where no clock tells that from the start.
fn wiped(run: Run, node: u16) -> Played {
    let mut played = run.play_ms(0);
    played.crash(node).now(wipe(node)).restart(node);
    played
}

#[test]
fn a_wiped_node_is_like_one_of_a_run_that_opens_without_data() {
    for (id, opening, empty) in [("raft", 1, 0), ("multi-paxos", 1, 0), ("epidemic", 0, 1)] {
        let disk = |played: &Played| played.world().slot(NodeId(0)).unwrap().fingerprint();
        let [opening, empty] = [opening, empty].map(|start: i64| run(id).set("start", start));
        assert_ne!(disk(&opening.play_ms(0)), disk(&empty.play_ms(0)), "{id}");
        assert_eq!(disk(&wiped(opening, 0)), disk(&wiped(empty, 0)), "{id}");
    }
}

#[test]
fn a_wipe_brings_back_no_money_and_no_keys() {
    let banks = ["bank", "saga", "two-phase-commit", "three-phase-commit", "paxos-commit"];
    let all =
        banks.map(|id| (id, "balance")).into_iter().chain([("merkle", "keys"), ("lsm", "keys")]);
    for (id, field) in all {
        assert!(run(id).play_ms(0).count(1, field) > 0, "{id}");
        let mut played = wiped(run(id), 1);
        assert_eq!(played.count(1, field), 0, "{id}");
        assert_eq!(played.crash(1).restart(1).count(1, field), 0, "{id}, after another crash");
    }
}

#[test]
fn a_wiped_replica_gets_all_keys_from_the_others() {
    let run = run("merkle").set("compare_ms", 1_000);
    let played = run.at(10, crash(1)).at(20, wipe(1)).at(30, restart(1)).play_s(10);
    assert_eq!(played.standing("copies-converge"), Standing::Holds);
    assert_eq!(played.count(1, "keys"), played.count(0, "keys"));
}

#[test]
fn a_wiped_host_does_not_take_the_service_back() {
    let role = |played: &Played, node| played.role(node).unwrap().label;
    let opening = run("moving-service").play_ms(0);
    assert_ne!(role(&opening, 2), role(&opening, 3));
    assert_eq!(role(&wiped(run("moving-service"), 2), 2), role(&opening, 3));
}
