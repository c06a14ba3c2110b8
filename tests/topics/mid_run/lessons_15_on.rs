//! Lessons from 15 on.

use crate::kit::played::bound;
use crate::kit::{Inspect, ask, crash, jump, partition, restart, run, set, wipe};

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

#[test]
fn a_wipe_does_not_make_a_complete_snapshot_stuck() {
    let run = run("bank").set("every_ms", 0).at(100, ask(0, "snapshot"));
    let run = run.at(1_000, crash(1)).at(1_050, wipe(1)).at(1_100, restart(1));
    run.play_s(2).happens("snapshot-right").never("snapshot-stuck");
}

#[test]
fn pbft_goes_on_when_checkpoints_become_more_frequent() {
    let append = |letter| ask(1, format!("append {letter}"));
    let run = run("pbft").all((100..).step_by(200).zip("ABCDE".chars().map(append)));
    let played = run.at(1_500, set("checkpoint_every", 2)).at(2_000, append('F')).play_s(5);
    played.never("view-left");
    assert!(played.outcomes().iter().all(Option::is_some), "{:?}", played.outcomes());
}

#[test]
fn blocks_found_with_a_larger_share_are_not_held_against_a_smaller_one() {
    let run = run("proof-of-work").with(&[("interval_ms", 500), ("share_percent", 50)]);
    run.at(100_000, set("share_percent", 10)).play_s(110).never("more-than-its-share");
}

#[test]
fn a_jump_of_the_gateways_clock_is_no_wait_in_its_queue() {
    let run = run("limiter").set("limiter", "leaky bucket as a queue").set("rate_per_min", 0);
    let run = run.at(100, ask(1, "send 6"));
    assert_eq!(bound(&run.play_s(6).fired("burst-drained")[0], "ms"), "5000");
    run.at(1_000, jump(0, 60_000_000)).play_s(6).happens("all-done").never("burst-drained");
}

#[test]
fn a_log_that_a_clock_jump_has_emptied_has_not_held_its_limit() {
    let run = run("limiter").set("limiter", "sliding log").set("rate_per_min", 600);
    run.at(2_000, jump(0, 20_000_000)).play_s(9).never("limit-held");
}

#[test]
fn no_whole_window_is_without_requests_before_the_first_has_ended() {
    let run = run("shared-limiter").set("without_store", "refuse the request").at(1, crash(0));
    assert!(run.play_s(2).fired("nobody-passes")[0].time_us >= 1_000_000);
}

#[test]
fn a_schedule_that_is_no_longer_used_refuses_nobody() {
    let run = run("shared-limiter").set("counting", "the store, by GCRA");
    let run = run.at(1_000, set("counting", 0)).at(2_000, jump(0, -60_000_000));
    run.play_s(3).never("shut-for-long");
}

#[test]
fn a_breaker_that_was_off_when_its_trial_call_ended_tries_again() {
    let run = run("service-chain").nodes(3).set("breaker", true).at(1_000, crash(1));
    // The trial call leaves at 7.9 s, and times out a second later.
    let run = run.at(8_200, set("breaker", 0)).at(9_000, restart(1));
    let run = run.at(9_000, set("requests_per_s", 0)).at(13_000, set("breaker", 1));
    let played = run.at(13_000, set("requests_per_s", 80)).play_s(20);
    played.happens("breaker-closed").happens("recovered");
}

#[test]
fn a_chain_that_serves_its_few_requests_is_not_still_down() {
    let run = run("service-chain").nodes(3).at(1_000, crash(1));
    let run = run.at(10_000, set("requests_per_s", 0)).at(15_000, restart(1));
    run.at(20_000, set("requests_per_s", 1)).play_s(45).happens("down").never("down-30-s");
}

#[test]
fn the_readers_key_does_not_stand_in_for_the_clients_last() {
    let played = run("bloom").set("keys", "6").at(50, ask(0, "insert apple")).play_s(3);
    assert_eq!(bound(&played.fired("all-inserted")[0], "keys"), "7");
}

#[test]
fn a_dispatcher_that_ignores_errors_is_not_said_to_avoid_them() {
    let twice = [(100, ask(2, "fail")), (1_000, ask(2, "repair")), (28_000, ask(2, "fail"))];
    let blind = run("queueing").all(twice);
    blind.play_s(35).never("errors-avoided");
    let comparing = blind.set("dispatch", "the shortest queue").set("count_errors", false);
    comparing.play_s(35).never("errors-avoided");
}

#[test]
fn no_server_attracts_customers_who_are_sent_at_random() {
    let run = run("queueing").at(100, ask(2, "fail")).at(100, ask(3, "fail"));
    run.at(28_000, ask(2, "repair")).play_s(35).never("sinkhole");
}
