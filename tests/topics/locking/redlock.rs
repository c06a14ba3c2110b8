//! Redlock: safe where its assumptions hold, and what each rule and each assumption is for.

use super::{PROMPT, SCHEDULES, SEARCH_MAX, crashes, freezes};
use crate::kit::{
    Inspect, Played, Run, ask, crash, cut, hold, jump, restart, run, runs_until, wipe,
};
use faultline::sim::NodeId;

/// Three masters, the storage, two clients.
const NODES: u16 = 6;
const STORAGE: u16 = 3;
const CLIENTS: std::ops::Range<u16> = 4..6;
const UNTIL_MS: u64 = 12_000;

/// Clients that come back for more and may need longer than their lock lasts.
pub fn busy(run: Run) -> Run {
    super::busy(run.nodes(NODES).network(PROMPT), 2_000, 2_500)
}

#[test]
fn with_its_key_on_disk_a_master_may_answer_at_once_after_a_crash() {
    hold(0..SCHEDULES, UNTIL_MS, |seed| {
        let run = busy(run("redlock").seed(seed)).all(crashes(seed, 0..STORAGE, UNTIL_MS));
        run.set("delayed_restart", false).set("persisted", true)
    });
}

#[test]
fn with_all_rules_on_a_freeze_still_loses_an_update() {
    runs_until("no-lost-update", SEARCH_MAX, UNTIL_MS, |seed| {
        busy(run("redlock").seed(seed)).all(freezes(seed, CLIENTS, UNTIL_MS))
    });
}

#[test]
fn with_all_rules_on_a_clock_that_jumps_ahead_on_a_majority_gives_the_lock_away_and_a_small_jump_does_not()
 {
    // The first holder has all three masters. Two of them jump ahead past the end of its key.
    let play = |by_us: i64| -> Played {
        let run = run("redlock").nodes(NODES).network(PROMPT).set("repeat", true);
        let run = run.set("ttl_ms", 5_000).set("work_min_ms", 3_000).set("work_max_ms", 3_000);
        run.at(600, jump(0, by_us)).at(600, jump(1, by_us)).play_s(6)
    };
    play(5_000_000).happens("key-jumped").happens("two-holders").breaks(&["no-lost-update"]);
    play(50_000).never("two-holders").breaks(&[]);
}

#[test]
fn a_client_goes_on_without_a_minority_of_the_masters_and_not_without_a_majority() {
    let writes = |down: u16| {
        let run = run("redlock").seed(3).network(PROMPT).set("repeat", true);
        let end = run.all((0..down).map(|node| (10, crash(node)))).end_s(10);
        assert_eq!(end.broken, None);
        end.clock.count(5, "writes")
    };
    assert!(writes(0) > 3 && writes(2) > 3, "{} and {}", writes(0), writes(2));
    assert_eq!(writes(3), 0);
}

#[test]
fn a_master_with_a_new_disk_stays_silent_like_one_that_crashed() {
    for persisted in [false, true] {
        let run = run("redlock").nodes(NODES).set("persisted", persisted).set("ttl_ms", 4_000);
        let run = run.set("work_min_ms", 2_000).set("work_max_ms", 2_000);
        // The two majorities share master 1.
        let run = run.at(10, cut(4, 2)).at(10, cut(5, 0));
        let run = run.at(100, ask(4, "add 1")).at(600, ask(5, "add 10"));
        let run = run.at(1_100, crash(1)).at(1_110, wipe(1)).at(1_120, restart(1)).play_s(10);
        assert_eq!(run.never("two-holders").breaks(&[]).field(STORAGE, "counter"), "11");
    }
}

#[test]
fn a_master_names_no_holder_once_its_clock_has_jumped_past_the_key() {
    let badge = |by_us: i64| {
        let run = run("redlock").nodes(NODES).network(PROMPT).set("repeat", true);
        let run = run.set("ttl_ms", 5_000).set("work_min_ms", 3_000).set("work_max_ms", 3_000);
        let played = run.at(600, jump(0, by_us)).play_ms(601);
        let world = played.0.clock().world();
        world.algorithm().view(world, NodeId(0)).badge
    };

    assert!(badge(50_000).starts_with("by "));
    assert_eq!(badge(5_000_000), "now expired");
}
