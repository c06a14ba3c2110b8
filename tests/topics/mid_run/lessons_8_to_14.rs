//! Lessons 8 to 14.

use crate::kit::played::bound;
use crate::kit::{Inspect, Run, ask, crash, jump, run, set};
use faultline::sim::{Conditions, Latency, Standing};

/// A run in which every message takes 30 ms.
fn steady(id: &str) -> Run {
    run(id).network(Conditions::faultless(Latency::Fixed(30_000)))
}

#[test]
fn candidates_that_lose_to_a_third_have_not_split_the_vote() {
    let mut played = steady("raft").nodes(5).play_ms(100);
    played.fire(0, "election timeout").run_ms(5);
    played.fire(3, "election timeout").fire(4, "election timeout").run_ms(500);
    assert_eq!(played.never("split-vote").leaders(), [0]);
}

#[test]
fn a_count_of_one_is_singular() {
    assert_eq!(run("ephemeral").nodes(2).play_s(1).view(0).badge, "1 znode");
    let played = run("swim-membership").nodes(3).at(100, crash(2)).play_s(6);
    assert_eq!(played.view(0).badge, "sees 1 other");
}

#[test]
fn a_jump_of_the_switchs_clock_does_not_count_as_time_in_its_queue() {
    let run = run("ptp").nodes(3).set("queue_ms", 100).at(41, jump(1, 1_000_000));
    run.play_s(1).happens("measured").never("wrongly-measured");
}

#[test]
fn nodes_have_not_ended_up_with_a_value_while_another_write_waits() {
    let run = steady("timestamps").set("source", "TrueTime").set("epsilon_ms", 200);
    let played = run.at(10, ask(0, "write 1")).at(300, ask(1, "write 2")).play_s(1);
    let agreed = played.fired("all-agree");
    assert_eq!(Vec::from_iter(agreed.iter().map(|fired| bound(fired, "value"))), ["2"]);
}

#[test]
fn a_dual_write_does_its_other_half_when_a_setting_changes_between_them() {
    let shop = run("outbox").with(&[("every_ms", 0), ("commit_ms", 1_000)]);
    let shop = shop.without(&["one_transaction"]).at(10, ask(0, "order"));
    for (publish_first, changed) in
        [(false, "one_transaction"), (false, "publish_first"), (true, "one_transaction")]
    {
        // The first step is at 540 ms, and the second at 1,506 ms.
        let run = shop.clone().set("publish_first", publish_first).at(600, set(changed, 1));
        let played = run.play_s(3);
        played.never("order-forgotten").never("phantom");
        assert_eq!(["order-committed", "charged"].map(|fact| played.fired(fact).len()), [1, 1]);
    }
}

#[test]
fn an_abandoned_transaction_does_not_hold_up_readers_of_uncommitted_records() {
    let run = steady("log-transactions").set("transfers", 3).set("same_id", false);
    let played = run.without(&["read_committed"]).at(70, crash(1)).play_s(40);
    played.happens("all-visible");
    assert!(!matches!(played.standing("transfers-seen"), Standing::Stuck { .. }));
    assert!(played.clock().stalls().is_empty());
}

#[test]
fn a_batch_that_the_input_does_not_fill_is_not_said_to_outlast_the_session() {
    let values = [("transfers", 2), ("batch", 20), ("work_ms", 500), ("session_ms", 2_000)];
    assert_eq!(steady("log-transactions").with(&values).play_s(1).0.why_waiting(), None);
}

#[test]
fn earlier_silence_is_not_counted_in_a_shorter_heartbeat_interval() {
    let crashed = steady("heartbeats").nodes(2).at(3_010, crash(1));
    let played = crashed.clone().at(3_250, set("interval_ms", 10)).play_s(4);
    played.happens("crash-noticed").never("slow-to-notice");

    let patient = crashed.set("timeout_ms", 1_500).at(4_400, set("step_ms", 10));
    patient.play_s(5).happens("slow-to-notice");
}

#[test]
fn rounds_of_gossip_are_counted_alike_if_the_writers_clock_is_ahead() {
    let crowd = steady("epidemic").nodes(100).set("start", "nobody has anything");
    let played = crowd.at(50, jump(0, 5_000_000)).at(150, ask(0, "write x 1")).play_ms(450);
    let rounds = played.fired("round-begins");
    assert_eq!(Vec::from_iter(rounds.iter().map(|fired| bound(fired, "round"))), ["1", "2", "3"]);
}

#[test]
fn a_healthy_leader_survives_a_quorum_check_that_was_off_for_a_while() {
    let mut played = steady("raft").set("check_quorum", true).play_ms(0);
    played.leader();
    // From just after one check to just before the next.
    played.run_ms(605).now(set("check_quorum", 0)).run_ms(590).now(set("check_quorum", 1));
    played.run_ms(2_000).never("leader-lost-quorum");
}
