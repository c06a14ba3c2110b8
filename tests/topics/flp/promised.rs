//! What ends the promises of consensus, and what holds a decision up.

use crate::kit::{
    Act, Inspect, Played, crash, cut, heal, partition, pause, restart, resume, run, seeds, set,
    wipe,
};
use crate::paxos::promised::{standing, steady};
use faultline::sim::{Choice, Intervention};

/// Drops what is in flight on these links.
fn lose(played: &mut Played, is_hit: fn(u16, u16) -> bool) -> &mut Played {
    let ids: Vec<_> = played.world().in_flight().map(|flight| flight.id).collect();
    let hit = ids.into_iter().filter(|id| is_hit(id.from.0, id.to.0));
    hit.fold(played, |played, id| played.now(Choice::Drop(id)))
}

#[test]
fn all_decide_after_any_cuts_pauses_and_restarts() {
    for id in ["ben-or", "chandra-toueg"] {
        for seed in 0..seeds::share(200) {
            let (node, ms) = ((seed % 3) as u16, 1 + seed * 7 % 90);
            let other = (node + 1) % 3;
            let faults = match seed / 3 % 4 {
                0 => vec![(ms, partition(&[0, 1, 2])), (900, heal())],
                1 => vec![
                    (ms, crash(node)),
                    (ms, crash(other)),
                    (500, restart(node)),
                    (900, restart(other)),
                ],
                // A message waits for the last of three repairs.
                2 => vec![
                    (ms, pause(node)),
                    (200, partition(&[0, 1, 2])),
                    (300, crash(node)),
                    (400, heal()),
                    (900, restart(node)),
                ],
                _ => vec![
                    (ms, cut(node, other)),
                    (ms, pause(other)),
                    (400, heal()),
                    (900, resume(other)),
                ],
            };
            let played = run(id).nodes(3).seed(seed).all(faults).play_s(10);
            assert_eq!(standing(played.breaks(&[]), "termination"), "holds", "{id}, seed {seed}");
        }
    }
}

#[test]
fn a_run_by_hand_waits_once_no_vote_can_arrive() {
    let mut played = run("ben-or").nodes(3).play_ms(1);
    played.now(Act::Do(Intervention::Manual(true)));
    assert_eq!(played.0.why_waiting(), None);

    played.partition(&[0, 1, 2]);
    assert_eq!(played.0.why_waiting().as_deref(), Some("a node lacks the votes to go on"));
}

#[test]
fn a_message_waits_at_a_cut_and_arrives_once_after_the_heal() {
    let mut played = run("ben-or").at(1, partition(&[0, 1, 2])).play_s(5);
    assert_eq!(played.world().arrivals(), 0);
    assert_eq!(played.0.why_waiting().as_deref(), Some("a node lacks the votes to go on"));
    // One is held back meanwhile, and stays so.
    let held = played.hold(0, 1);
    played.heal().run_ms(5_000).happens("all-decided");
    assert_eq!(played.world().in_flight().map(|flight| flight.id).collect::<Vec<_>>(), [held]);
    let untold = played.clock().tallies().iter().map(|tally| tally.sent - tally.delivered);
    assert_eq!(untold.sum::<u64>(), 1);
}

#[test]
fn heartbeats_do_not_pile_up_at_a_crashed_node() {
    let played = run("chandra-toueg").at(1, crash(0)).play_s(30);
    assert!(played.world().in_flight().count() < 40);
    assert_eq!(standing(&played, "termination"), "holds");
}

#[test]
fn a_dropped_message_ends_termination_unless_one_of_its_nodes_stays_down() {
    let lost = "not promised: a message was lost";
    let mut played = run("ben-or").play_ms(1);
    assert_eq!(standing(lose(&mut played, |from, _| from == 0), "termination"), lost);
    assert_eq!(standing(&played, "agreement"), "holds");
    let links: [fn(u16, u16) -> bool; 2] = [|from, _| from == 0, |_, to| to == 0];
    for is_hit in links {
        let mut played = run("ben-or").at(1, crash(0)).play_ms(2);
        assert_eq!(standing(lose(&mut played, is_hit).run_ms(5_000), "termination"), "holds");
        assert_eq!(standing(played.restart(0), "termination"), lost);
    }
}

#[test]
fn a_decision_counts_after_its_disk_is_wiped() {
    // All decide 0. Then all lose their disks, and start over with 1.
    let each = |ms, act: fn(u16) -> _| (0..3).map(move |node| (ms, act(node)));
    let first = steady("ben-or").set("inputs", 0).all(each(200, crash)).at(201, set("inputs", 7));
    let played = first.all(each(202, wipe)).all(each(203, restart)).play_s(1);
    assert_eq!(standing(played.happens("disagreement"), "agreement"), "harm: a disk was wiped");
    assert_eq!(standing(&played, "validity"), "holds");
}

#[test]
fn a_new_t_ends_agreement() {
    let raised = run("ben-or").nodes(5).at(50, set("tolerated", 2)).play_ms(51);
    assert_eq!(
        standing(&raised, "agreement"),
        "not promised: the number t changed, so nodes may count votes differently"
    );
}

#[test]
fn too_many_crashes_are_stuck_by_design_and_a_missing_rule_is_not() {
    let two_down = run("ben-or").at(1, crash(0)).at(1, crash(1)).play_s(21);
    assert_eq!(standing(&two_down, "termination"), "stuck: more than t nodes are down");
    let crashed = |suspects: bool| {
        let run = run("chandra-toueg").set("suspect", suspects).at(1, crash(0));
        standing(&run.play_s(6), "termination")
    };
    assert_eq!([crashed(true), crashed(false)], ["holds", "broken"]);
}
