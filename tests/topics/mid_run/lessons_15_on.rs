//! Lessons from 15 on.

use crate::kit::played::bound;
use crate::kit::{Inspect, ask, crash, jump, partition, restart, run, set};

#[test]
fn a_gateway_whose_clock_is_ahead_does_not_stop_the_reports_of_the_others() {
    let run = run("shared-limiter").nodes(4).set("counting", "each gateway, with reports");
    let run = run.with(&[("rate_per_s", 0), ("limit", 5)]);
    let run = run.at(100, jump(3, 20_000_000)).at(200, ask(3, "send 1"));
    let run = run.at(2_100, ask(1, "send 5")).at(2_300, ask(2, "send 1"));
    assert_eq!(run.at(2_800, ask(2, "send 1")).play_s(3).count(2, "refused"), 1);
}

#[test]
fn requests_under_a_higher_limit_are_not_held_against_a_lower_one() {
    let run = run("shared-limiter").set("rate_per_s", 0).at(2_000, ask(1, "send 15"));
    run.at(2_500, set("limit", 2)).play_s(4).never("limit-gone").never("over-limit");
}

#[test]
fn a_slow_client_is_no_flood_however_long_it_sends() {
    run("limiter").set("rate_per_min", 20).play_s(120).never("limit-held");
}

#[test]
fn a_shortened_stream_is_counted_like_one_that_was_always_short() {
    let shortened = run("sketches").set("events", "4,000").at(2_200, set("events", 0));
    let restarted = shortened.clone().at(2_500, crash(0)).at(2_600, restart(0));
    let estimates = [run("sketches").set("events", "400"), shortened, restarted]
        .map(|run| bound(&run.play_s(8).fired("all-counted")[0], "estimate"));
    assert!(estimates.iter().all(|estimate| *estimate == estimates[0]), "{estimates:?}");
}

#[test]
fn a_question_that_the_collector_refuses_has_no_estimate() {
    let played = run("sketches").at(10, crash(1)).at(2_000, ask(0, "count 0")).play_s(3);
    played.never("asked-exact").never("asked-far-too-high");
}

#[test]
fn no_digest_is_blamed_where_caches_ask_everybody() {
    run("summary-cache").at(0, set("asked", 1)).play_s(5).never("stale-hit").never("false-hit");
}

#[test]
fn a_miner_that_was_down_for_long_gives_up_no_block() {
    let run = run("proof-of-work").set("interval_ms", 500).at(3_000, crash(0));
    let mut played = run.play_s(100);
    let undone = played.count(0, "undone");
    let found = played.count(0, "found");
    played.restart(0).until("it catches up", |now| now.field(0, "tip") == now.field(1, "tip"));
    // Only what it mines on its old chain after the restart is lost.
    assert_eq!(played.count(0, "undone") - undone, played.count(0, "found") - found);
}

#[test]
fn the_hash_rate_after_a_crash_is_that_of_one_side_of_the_cut() {
    let run = run("proof-of-work").nodes(5).with(&[("interval_ms", 500), ("share_percent", 20)]);
    let played = run.at(1_000, partition(&[0, 0, 1, 1, 1])).at(2_000, crash(4)).play_s(10);
    let says = &played.0.consequences().last().unwrap().says;
    assert!(says.ends_with("on this side with 40% of the hash rate."), "{says}");
}
