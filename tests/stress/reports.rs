//! Runs that restate what people have reported of Kafka and of breakers. Each file's note says what is so in its run.

use crate::cases::Picture;
use faultline::sim::Standing;
use faultline::sim::free_play::Outcome;

fn picture(name: &str) -> Picture {
    let slug = match &name[..2] {
        "04" => "04-replication/kafka-partition",
        "12" => "12-exactly-once/kafka-group",
        _ => "19-circuit-breaker",
    };
    Picture::of_file(slug, name)
}

#[test]
fn the_picture_goes_by_what_each_party_gets_and_says_why() {
    let mut wrong = Vec::new();
    for (name, seconds, line) in [
        (
            "04-kafka-acks-1-consumer-starves",
            10..=30,
            "waiting: Nothing is committed, so the consumer gets no new record.",
        ),
        ("04-kafka-consumer-cut-off", 5..=30, "waiting: The consumer can't reach the leader."),
        ("04-kafka-controller-cut-off", 1..=40, "holds"),
        ("04-kafka-far-follower-dropped", 1..=40, "holds"),
        (
            "04-kafka-lost-acks-wrong-direction",
            3..=10,
            "waiting: The leader's answers don't reach the producer.",
        ),
        (
            "04-kafka-quick-restart-no-reason",
            3..=10,
            "waiting: The leader has restarted, and may not register until its old session ends.",
        ),
        ("04-kafka-unclean-turned-off-again", 13..=14, "not promised: Unclean elections are on."),
        ("04-kafka-unclean-turned-off-again", 16..=24, "not promised: Unclean elections were on."),
        (
            "12-kafka-dead-owner-still-green",
            12..=50,
            "waiting: A partition's owner is silent, and keeps it until its session ends.",
        ),
        ("12-kafka-dead-spare-stops-group", 1..=45, "holds"),
        (
            "12-kafka-deaf-member-called-silent",
            6..=30,
            "waiting: A partition's owner hears nothing, but its heartbeats keep it in the group.",
        ),
        (
            "12-kafka-late-member-removed-untold",
            7..=11,
            "waiting: The rebalance waits for a silent member.",
        ),
        (
            "12-kafka-one-consumer-loops",
            8..=45,
            "waiting: A batch takes longer than max.poll.interval.ms.",
        ),
        (
            "12-kafka-rebalance-waits-for-batch",
            30..=95,
            "waiting: The rebalance waits for a member to finish its batch.",
        ),
        ("12-kafka-static-member-on-new-disk", 10..=20, "holds"),
        (
            "19-hung-trial-still-green",
            6..=13,
            "waiting: A half-open breaker waits for a trial call that hangs.",
        ),
    ] {
        let mut picture = picture(name);
        let mut lines = seconds.map(|second| (second, picture.at(second * 1_000).line()));
        wrong.extend(lines.find(|(_, said)| !said.starts_with(line)).map(|said| (name, said)));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_far_follower_stays_in_sync() {
    let mut picture = picture("04-kafka-far-follower-dropped");
    assert_eq!(picture.at(120_000).said("isr-shrunk", "node"), [""; 0]);
    assert!(picture.said("record-stored", "record").len() > 110);
}

#[test]
fn the_producer_finds_a_new_leader_between_two_records() {
    let mut picture = picture("04-kafka-producer-keeps-dead-leader");
    assert_eq!(picture.at(24_000).said("record-stored", "record"), ["A", "B", "E"]);
}

#[test]
fn a_static_member_with_a_new_disk_takes_its_place_at_once() {
    let mut picture = picture("12-kafka-static-member-on-new-disk");
    let generations = picture.at(20_000).said("group-settled", "generation");
    assert_eq!(generations, ["1"; 3]);
    assert_eq!(picture.standing("none-skipped"), Standing::Holds);
}

#[test]
fn a_member_that_misses_a_rebalance_is_named() {
    let mut picture = picture("12-kafka-late-member-removed-untold");
    assert_eq!(picture.at(14_000).said("rebalance-missed", "node"), ["1"]);
}

#[test]
fn a_headline_tells_of_no_stop_and_no_rebalance_that_did_not_happen() {
    let mut fenced = picture("04-kafka-controller-cut-off");
    assert_eq!(fenced.at(18_000).headline(), "The leader works on, unaware that it is fenced");
    assert_eq!(fenced.run.consequences()[0].outcome, Some(Outcome::Harmless));

    let mut looping = picture("12-kafka-one-consumer-loops");
    assert!(looping.at(45_000).headline().starts_with("No commit in 2 partitions"));
}
