//! What clocks promise and what they don't: wrong and missing servers, restarts, and refused writes.

use super::pair;
use crate::kit::{Act, Inspect, Played, Run, ask, crash, jump, restart, run};
use faultline::sim::{Conditions, Intervention, Latency, NodeId, Scope, Standing};

/// Where a promise stands, in words.
pub fn standing(played: &Played, name: &str) -> String {
    let promise = played.0.promises().into_iter().find(|promise| promise.name == name);
    match promise.unwrap().standing {
        Standing::Holds => "holds".to_owned(),
        Standing::Waiting => "waiting".to_owned(),
        Standing::Broken(violation) => format!("broken: {}", violation.broken.says),
        Standing::NotPromised { reason, harm: None } => format!("not promised: {reason}"),
        Standing::NotPromised { reason, harm: Some(harm) } => {
            format!("not promised: {reason}. {}", harm.broken.says)
        }
        Standing::Stuck { why } => format!("stuck: {}", why.unwrap_or("for no reason")),
    }
}

/// Every message takes this many milliseconds.
pub fn fixed(ms: u64) -> Conditions {
    Conditions::faultless(Latency::Fixed(ms * 1_000))
}

fn slow(scope: Scope, ms: u64) -> Act {
    Act::Do(Intervention::Network { scope, conditions: Some(fixed(ms)) })
}

fn servers(count: u16) -> Run {
    run("clock-sync").nodes(count + 1).set("servers", i64::from(count))
}

#[test]
fn a_wrong_server_pulls_a_client_within_the_error_of_the_others() {
    let near = servers(4).network(fixed(100)).at(0, slow(Scope::Node(NodeId(3)), 1));
    let played = near.at(0, jump(3, 90_000)).play_s(10);
    assert_eq!(played.never("falseticker").view(4).badge, "87.4 ms ahead");
    assert_eq!(standing(&played, "true-time-inside"), "holds");
}

#[test]
fn a_claim_allows_for_a_wrong_server_among_the_first_to_answer() {
    let run = servers(3).network(fixed(30)).at(0, jump(1, 40_000)).at(1, crash(2));
    assert_eq!(standing(run.play_s(5).happens("in-sync"), "true-time-inside"), "holds");
}

#[test]
fn right_servers_on_uneven_links_are_a_majority() {
    let link = |from, to| slow(Scope::Link(NodeId(from), NodeId(to)), 40);
    let played = servers(3).network(fixed(5)).at(0, link(3, 0)).at(0, link(1, 3)).play_s(3);
    played.never("no-majority").happens("in-sync").breaks(&[]);
}

#[test]
fn after_eight_polls_a_client_follows_the_one_server_that_is_left() {
    let run = servers(3).network(fixed(30)).at(0, jump(3, 300_000));
    let mut played = run.at(1, crash(0)).at(1, crash(1)).play_s(8);
    assert_eq!(played.view(3).badge, "300 ms ahead");
    assert_eq!(played.run_ms(5_000).breaks(&[]).view(3).badge, "right");
}

#[test]
fn a_client_says_why_it_has_no_time() {
    let split = servers(2).at(0, jump(1, 1_000_000)).play_s(8);
    assert_eq!(standing(&split, "clocks-corrected"), "stuck: no majority of the servers agrees");
    let hasty = pair(60, 60).set("poll_ms", 100).play_s(3);
    let reason = "stuck: answers take longer than the poll interval";
    assert_eq!(standing(&hasty, "clocks-corrected"), reason);
}

#[test]
fn a_restart_and_a_leap_second_show_as_clocks_that_go_back() {
    let corrected = pair(30, 30).at(0, jump(1, -300_000));
    let restarted = corrected.at(6_000, crash(1)).at(6_010, restart(1)).play_s(7);
    assert_eq!(
        standing(&restarted, "monotonic"),
        "not promised: a client restarted without its correction. The clock of the client went back by 290 ms."
    );
    let leaped = pair(30, 30).at(3_000, jump(0, -1_000_000)).play_s(4);
    assert_eq!(
        standing(&leaped, "monotonic"),
        "not promised: a clock was set back from outside. The clock of the time server went back by 1,000 ms."
    );
}

#[test]
fn a_jump_during_an_exchange_shows_as_harm_to_the_measurement() {
    let played = pair(30, 30).at(20, jump(1, -50_000)).play_ms(100);
    assert_eq!(
        standing(&played, "error-bounded"),
        "not promised: an oscillator jumped, or drifted more than assumed. The client mismeasured the time server by 25 ms, and half of the delay is 5 ms."
    );
    run("ptp").at(12, jump(0, 50_000)).play_ms(100).breaks(&["only-links-mislead"]);
}

#[test]
fn berkeley_settles_although_a_round_trip_takes_more_than_half_a_poll() {
    let run = run("clock-sync").nodes(3).set("method", "Berkeley").network(fixed(300));
    let mut played = run.at(0, jump(1, 90_000)).play_s(60);
    let settled = played.view(0).badge;
    for _ in 0..20 {
        played.run_ms(300);
        assert_eq!([0, 1, 2].map(|node| played.view(node).badge), [settled.as_str(); 3]);
    }
}

#[test]
fn a_refused_write_ends_the_promise_of_hybrid_clocks() {
    let apart = |us| {
        let run = run("timestamps").nodes(2).set("source", "hybrid").network(fixed(30));
        let run = run.at(0, jump(0, us)).at(60, ask(0, "write 1")).at(100, ask(1, "write 2"));
        standing(&run.play_s(1), "causal-order")
    };
    assert_eq!(apart(500_000), "holds");
    let harm =
        "not promised: clocks were further apart than the largest offset. 2 was written after 1";
    assert!(apart(600_000).starts_with(harm), "{}", apart(600_000));
}

#[test]
fn true_time_promises_nothing_of_a_clock_that_is_further_off_than_epsilon() {
    let run = run("timestamps").set("source", "TrueTime").at(0, jump(0, 500_000));
    let played = run.at(60, ask(0, "write 1")).at(250, ask(1, "write 2")).play_s(1);
    let harm = "not promised: a clock was off by more than ε. 2 was written after 1";
    assert!(standing(&played, "external-order").starts_with(harm));
}

/// The last two steps of the lesson's first experiment, however long the reader takes.
#[test]
fn all_nodes_agree_after_a_lost_write_even_if_they_agreed_before_it() {
    for gap_ms in 0..50 {
        let run = run("timestamps").seed(1).at(0, jump(0, 50_000)).at(100, ask(0, "write 1"));
        let facts = run.at(100 + gap_ms, ask(1, "write 2")).play_s(1).facts();
        assert!(facts.ends_with(&["later-write-lost", "all-agree"]), "{gap_ms} ms: {facts:?}");
    }
}
