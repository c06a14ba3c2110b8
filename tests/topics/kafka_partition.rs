//! A Kafka partition: the ways to lose a record, and what prevents each.

use crate::kit::played::bound;
use crate::kit::{Inspect, Played, Run, crash, cut, heal, partition, restart, run, wipe};
use faultline::check::schedule::Shape;
use faultline::sim::free_play::Outcome;
use faultline::sim::scene::{Drawing, Seat};
use faultline::sim::{Conditions, Latency, NodeId};

/// Faults over several of the partition's timeouts.
pub const SHAPE: Shape = Shape { calm_from_us: 20_000_000, faults: 16, calls: 0, wipes: false };

/// With a fixed latency, a record that is sent at 500 ms is acknowledged at 700 ms.
pub fn steady(run: Run) -> Run {
    run.network(Conditions::faultless(Latency::Fixed(50_000)))
}

fn three_brokers() -> Run {
    steady(run("kafka-partition"))
}

/// Brokers 2 and 3 are cut off from everybody else.
fn alone(run: Run) -> Run {
    run.at(2_200, partition(&[0, 0, 1, 1, 0, 0]))
}

fn elections(played: &Played) -> Vec<String> {
    let elected = played.fired("leader-elected");
    elected.iter().map(|won| format!("{} {}", bound(won, "node"), bound(won, "kind"))).collect()
}

#[test]
fn a_failover_loses_a_record_with_acks_1_and_none_with_acks_all() {
    let isolated = three_brokers().at(2_200, partition(&[0, 0, 1, 1, 1, 1]));
    isolated.clone().set("acks", "1").play_s(8).breaks(&["acknowledged-kept"]);
    isolated.play_s(8).happens("leader-elected").breaks(&[]);
}

#[test]
fn the_last_in_sync_replica_is_awaited_unless_elections_are_unclean() {
    let run = alone(three_brokers()).at(7_000, crash(1)).at(7_000, heal());
    run.play_s(15).happens("leaderless").never("leader-elected").breaks(&[]);

    let played = run.set("unclean_leader_election", true).play_s(15);
    assert_eq!(elections(&played), ["2 unclean"]);
    played.happens("record-lost").happens("read-lost");
}

#[test]
fn the_headline_counts_the_lost_records_that_are_not_drawn() {
    let run = alone(three_brokers()).set("unclean_leader_election", true);
    let mut played = run.at(12_000, crash(1)).at(12_000, heal()).play_s(12);
    played.until_fact("record-lost");
    let world = played.0.clock().world();
    let scene = world.algorithm().scene(world, &played.0.record().trace, played.0.now_us());

    let Some(Drawing::Log(row)) = scene.at(Seat::Node(NodeId(0))).next() else { panic!() };
    let drawn = row.pieces.iter().filter(|piece| piece.under == "lost").count();
    let says = &scene.headline.as_ref().unwrap().says;
    let numbers = Vec::from_iter(says.split(' ').filter_map(|word| word.parse::<usize>().ok()));
    assert!(says.ends_with("not in view") && numbers[0] == drawn + numbers[1], "{drawn}: {says}");
}

#[test]
fn below_the_minimum_acks_all_is_refused_and_the_high_watermark_stands_still() {
    let run = alone(three_brokers()).set("min_insync_replicas", 2);
    let refused = run.play_s(10);
    assert_eq!(refused.happens("write-refused").field(1, "HW"), "2");

    let taken = run.set("acks", "1").play_s(10);
    assert_eq!([taken.never("write-refused").field(1, "HW"), taken.field(1, "LEO")], ["2", "10"]);
}

#[test]
fn only_a_power_cut_loses_what_was_not_flushed() {
    let run = alone(three_brokers()).at(7_800, crash(1)).at(8_000, restart(1));
    run.play_s(14).happens("leader-elected").breaks(&[]);

    let power_cut = run.set("crash", "a power cut");
    power_cut.play_s(14).happens("cache-lost").happens("record-lost");
    power_cut.set("write_back_ms", 0).play_s(14).happens("leader-elected").breaks(&[]);
}

#[test]
fn an_eligible_replica_is_elected_in_place_of_the_last_one_standing() {
    let run = alone(three_brokers()).set("min_insync_replicas", 2).set("crash", "a power cut");
    let run = run.at(5_000, crash(1)).at(5_100, restart(1)).at(12_000, heal());
    let played = run.play_s(16);
    assert_eq!(elections(played.happens("record-lost")), ["1 in-sync"]);

    let played = run.set("eligible_leader_replicas", true).play_s(16);
    assert_eq!(elections(played.breaks(&[])), ["3 eligible"]);
}

#[test]
fn the_last_leader_returns_when_no_eligible_replica_is_left() {
    let run = alone(three_brokers()).set("eligible_leader_replicas", true);
    let played = run.at(7_000, crash(1)).at(7_100, restart(1)).play_s(13);
    assert_eq!(elections(played.breaks(&[])), ["1 last-leader"]);
}

#[test]
fn an_old_leader_cuts_off_just_the_records_that_its_successor_lacks() {
    let apart = [cut(1, 2), cut(1, 3)].map(|cut| (2_200, cut));
    let run = three_brokers().all(apart).at(2_800, crash(1)).at(9_000, heal());
    let played = run.at(9_000, restart(1)).play_ms(12_300);
    assert_eq!(bound(&played.fired("log-truncated")[0], "offset"), "2");
    assert_eq!(played.breaks(&[]).field(1, "LEO"), played.field(2, "LEO"));
    assert_eq!(played.field(5, "ISR"), "1, 2, 3");
}

#[test]
fn a_wiped_follower_copies_everything_before_it_is_in_sync_again() {
    let run = three_brokers().at(4_200, crash(2)).at(4_200, wipe(2)).at(4_300, restart(2));
    let played = run.play_ms(12_300);
    assert_eq!(
        [played.field(2, "LEO"), played.field(5, "ISR")],
        [played.field(1, "LEO"), "1, 2, 3".into()]
    );
    played.happens("broker-registered").breaks(&[]);
}

#[test]
fn each_fault_is_answered_with_what_came_of_it_even_after_production_timeouts() {
    let isolated = |run: Run| run.at(2_200, partition(&[0, 0, 1, 1, 1, 1]));
    let patient = three_brokers().set("replica_lag_time_max_ms", 30_000);
    for (run, outcome, words) in [
        (three_brokers().at(4_400, crash(1)), Outcome::Harmless, "Broker 2 was in sync"),
        (three_brokers().at(4_400, crash(5)), Outcome::Harmless, "without the controller"),
        (isolated(three_brokers()).set("acks", "1"), Outcome::Harmful, "With acks=1"),
        (alone(three_brokers()), Outcome::Harmless, "broker 1 alone"),
        (alone(three_brokers()).set("min_insync_replicas", 2), Outcome::Waiting, "refuses writes"),
        (alone(three_brokers()).at(7_000, crash(1)), Outcome::Waiting, "has no leader"),
        (alone(three_brokers()).at(7_000, heal()), Outcome::Harmless, "has caught up"),
        (patient.at(4_400, cut(3, 1)), Outcome::Harmless, "dropped broker 3"),
    ] {
        let played = run.play_s(40);
        let answer = played.0.consequences().last().unwrap();
        assert!(answer.says.contains(words), "{}", answer.says);
        assert_eq!(answer.outcome, Some(outcome), "{}", answer.says);
    }
}
