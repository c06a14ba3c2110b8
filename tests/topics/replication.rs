//! Replication: how short the ways to a lost write are, what a write costs in each scheme, and how many
//! hashes find a wrong key.

use crate::cap::standing;
use crate::kit::played::bound;
use crate::kit::{
    Act, Inspect, Played, Run, Search, ask, crash, cut, heal, jump, partition, restart, run, set,
    wipe,
};
use faultline::check::explorer::Network;
use faultline::sim::{Choice, Conditions, Intervention, Latency, MessageId, NodeId, Outcome, Tone};
use faultline::topics::replication::theory::{hashes_compared, stale_probability};

fn steps(search: &Search) -> Option<usize> {
    search.go().steps().map(|(_, steps)| steps)
}

/// One write at the leader, and one node that runs out of patience.
fn one_write(run: &Run) -> Search {
    run.search().client(&[ask(0, "write A")]).fires(1).late_is_gone()
}

/// The lesson has these numbers in a table.
#[test]
fn an_acknowledged_write_is_lost_in_as_many_steps_as_the_lesson_says() {
    let asynchronous = run("single-leader").set("wait_for", "none");
    assert_eq!(steps(&one_write(&asynchronous).reach("acknowledged-write-lost")), Some(4));
    for (rule, fires, crashes, fewest) in
        [("compare", 1, 0, 4), ("wait", 2, 0, 5), ("fence", 1, 0, 6), ("flush", 1, 1, 8)]
    {
        let run = run("single-leader").set(rule, false);
        let search = one_write(&run).fires(fires).crashes(crashes).invariant("acknowledged-kept");
        assert_eq!(steps(&search), Some(fewest), "{rule}");
    }
}

#[test]
fn a_sloppy_quorum_misses_a_write_though_r_and_w_are_more_than_n() {
    let sloppy = run("leaderless").set("strict", false);
    let search = sloppy.search().client(&[ask(3, "write A")]).client(&[ask(0, "read")]).fires(1);
    assert_eq!(steps(&search), Some(7));
}

/// On links that keep the order of messages, as the paper assumes.
#[test]
fn a_chain_that_does_not_resend_loses_an_update_only_when_a_server_is_taken_out() {
    let mut search = run("chain").nodes(4).set("resend", false).search().fires(1);
    search.query.network = Network::Fifo;
    let search = search.client(&[ask(0, "write A")]).client(&[ask(0, "write B")]);
    assert_eq!(steps(&search.clone().fires(0)), None);
    assert_eq!(steps(&search), Some(5));
}

/// One sends all of them, or each sends one.
#[test]
fn a_write_is_copied_four_times_on_its_way_to_five_nodes() {
    let leader = run("single-leader").nodes(5).set("heartbeat_ms", 5_000);
    let chain = run("chain").nodes(6).set("alive_ms", 5_000);
    for (run, kind) in [(leader, "Append"), (chain, "Forward")] {
        let run = run.set("patience_ms", 20_000).at(10, ask(0, "write A"));
        assert_eq!(run.play_ms(1_000).sent(kind), 4, "{kind}");
    }
}

#[test]
fn a_tree_finds_wrong_keys_with_as_many_hashes_as_theory_says_at_most() {
    for wrong in [0_i64, 1, 3, 10] {
        let run = run("merkle").set("wrong", wrong).set("compare_ms", 20_000);
        let mut run = run.play_ms(10);
        run.fire(1, "anti-entropy").run_ms(2_000);
        let sent = run.count(0, "hashes sent") + run.count(1, "hashes sent");
        let most = u64::from(hashes_compared(1_024, wrong as u32));
        assert!(sent <= most && (wrong > 1 || sent == most), "{wrong}: {sent}");
        assert_eq!(run.field(0, "root"), run.field(1, "root"));
    }
}

#[test]
fn measured_reads_are_no_staler_than_the_formula_says() {
    for (w, r) in [(1_i64, 1_i64), (1, 2), (2, 1), (2, 2)] {
        let run =
            run("leaderless").network(Conditions::faultless(Latency::Exponential(5_000, 20_000)));
        let run = run.set("w", w).set("r", r).set("measure", true).play_s(120);
        let stale = run.field(4, "stale reads");
        let (stale, reads) = stale.split_once(" of ").unwrap();
        let share = stale.parse::<f64>().unwrap() / reads.parse::<f64>().unwrap();
        assert!(share <= stale_probability(3, w as u16, r as u16), "{w} {r}: {stale} of {reads}");
        if (w, r) == (1, 1) {
            assert_eq!(standing(&run, "reads-see-writes"), "W + R is not more than N: harm");
        }
    }
}

#[test]
fn a_copy_is_red_also_behind_the_writes_of_the_node_that_measures() {
    let run = run("leaderless").set("measure", true).at(2_000, partition(&[0, 0, 1, 0, 0]));
    assert_eq!(run.play_s(5).row("Copies", "Node 2").cells[0].tone, Tone::Bad);
}

#[test]
fn a_leader_that_comes_back_drops_what_its_successor_never_got() {
    let run = run("single-leader").set("wait_for", "none").at(490, partition(&[0, 1, 1]));
    let run = run.at(500, ask(0, "write A")).at(3_000, heal()).play_s(5);
    assert_eq!(bound(&run.fired("writes-dropped")[0], "writes"), "A");
    assert_eq!(bound(&run.fired("acknowledged-write-lost")[0], "writes"), "1 write");
    assert_eq!((run.leaders().len(), run.field(0, "log")), (1, run.field(1, "log")));
}

#[test]
fn waiting_for_more_followers_in_mid_run_ends_the_promise() {
    let run = run("single-leader").at(300, cut(0, 2)).at(310, ask(0, "write A"));
    let mut run = run.at(450, set("wait_for", 3)).at(500, crash(0)).play_ms(600);
    assert_eq!(
        standing(run.fire(2, "patience"), "acknowledged-kept"),
        "the followers to wait for changed, so a failover may miss a write: harm"
    );
}

#[test]
fn resigning_limits_what_an_asynchronous_leader_loses_and_does_not_prevent_it() {
    let lost = |resigns: bool| {
        let run = run("single-leader").set("wait_for", "none").set("resign", resigns);
        let run = run.at(1_500, partition(&[0, 1, 1]));
        let run = run.all((0..20).map(|k| (1_550 + 100 * k, ask(0, "write A"))));
        let run = run.at(4_500, heal()).play_s(8);
        assert_eq!(standing(&run, "acknowledged-kept"), "the leader waits for no follower: harm");
        run.field(0, "dropped").len()
    };
    assert!((2..=3).contains(&lost(true)));
    assert_eq!(lost(false), 20);
}

#[test]
fn a_cluster_in_which_every_node_has_resigned_gets_a_leader_again() {
    let run = run("single-leader").nodes(2).at(100, partition(&[0, 1])).at(5_000, heal());
    let mut run = run.play_s(10);
    let leader = run.leader();
    let write = run.ask(leader, "write A");
    assert_eq!(run.run_ms(200).outcome(write), Some(Outcome::Done(1)));
}

#[test]
fn a_leader_that_waits_for_a_dead_follower_is_stuck_and_says_why() {
    let run = run("single-leader").set("wait_for", "all").at(500, crash(2));
    let run = run.at(700, ask(0, "write A")).play_s(10);
    assert_eq!(
        standing(&run, "leader-answers"),
        "the leader waits for a follower that can't answer"
    );
}

#[test]
fn a_slow_clock_makes_overlapping_quorums_miss_a_write() {
    let play = |by_us| {
        let run = run("leaderless").nodes(3).at(50, jump(1, by_us)).at(500, ask(0, "write A"));
        run.at(1_000, ask(1, "write B")).at(1_500, ask(2, "read")).play_s(2)
    };
    let (slow, nearly_right) = (play(-2_000_000), play(-400_000));
    assert_eq!(bound(&slow.fired("stale-read")[0], "newer"), "B");
    assert_eq!(
        standing(&slow, "reads-see-writes"),
        "a clock gave a later write an earlier timestamp: harm"
    );
    assert_eq!(standing(&nearly_right, "reads-see-writes"), "holds");
}

#[test]
fn only_the_union_loses_no_item_when_a_conflict_is_resolved() {
    for (handler, expected) in [
        ("the union", "holds"),
        ("the latest", "the merge may hide items: harm"),
        ("what all", "the merge may hide items: harm"),
    ] {
        let run = run("multi-leader").set("handler", handler).at(100, ask(0, "add milk"));
        let run = run.at(105, ask(1, "add eggs")).at(500, ask(2, "add tea")).play_s(1);
        assert_eq!(standing(&run, "no-silent-loss"), expected, "{handler}");
    }
}

#[test]
fn a_write_on_a_single_disk_goes_with_that_disk() {
    for (id, write, promise) in
        [("merkle", "write 7", "newest-kept"), ("multi-leader", "add milk", "no-silent-loss")]
    {
        let run = run(id).nodes(2).at(10, partition(&[0, 1])).at(20, ask(1, write));
        let run = run.at(30, crash(1)).at(40, wipe(1)).at(50, restart(1)).play_ms(100);
        assert_eq!(standing(&run, promise), "a disk was wiped: harm", "{id}");
    }
}

/// Plays until a message is in flight on that link.
fn next_message(run: &mut Played, from: u16, to: u16) -> MessageId {
    let find = |run: &Played| {
        let mut ids = run.world().in_flight().map(|flight| flight.id);
        ids.find(|id| (id.from, id.to) == (NodeId(from), NodeId(to)))
    };
    find(run.until("a message", |run| find(run).is_some())).unwrap()
}

#[test]
fn a_late_answer_of_the_master_does_not_revive_a_lease() {
    let mut run = run("chain").nodes(4).play_ms(100);
    let answer = next_message(&mut run, 3, 2);
    run.now(Act::Do(Intervention::Hold(answer))).partition(&[0, 0, 1, 0]).run_ms(800);
    let write = run.ask(0, "write A");
    assert_eq!(run.run_ms(300).outcome(write), Some(Outcome::Done(1)));
    run.heal().now(cut(2, 3)).now(Choice::Deliver(answer));
    let read = run.ask(2, "read");
    assert!(matches!(run.outcome(read), Some(Outcome::Refused(_))));
}

#[test]
fn a_tail_without_a_lease_does_not_say_what_is_complete() {
    let run = run("chain").nodes(4).set("any_reads", true).at(10, cut(2, 3));
    let mut run = run.at(20, cut(1, 2)).at(30, ask(0, "write A")).play_ms(400);
    let read = run.ask(0, "read");
    assert_eq!(run.run_ms(90).outcome(read), None);
    // The question is repeated until the new tail answers it.
    assert_eq!(run.run_ms(500).outcome(read), Some(Outcome::Done(1)));
}

#[test]
fn an_acknowledgment_that_is_lost_halfway_up_the_chain_is_repeated() {
    let mut run = run("chain").nodes(4).at(10, cut(1, 0)).at(20, ask(0, "write A")).play_s(1);
    assert_eq!(run.count(0, "complete"), 0);
    assert_eq!(run.heal().run_ms(300).count(0, "complete"), 1);
}

#[test]
fn a_leader_that_has_lost_its_disk_fetches_the_log_and_answers_again() {
    let three = run("single-leader").nodes(3).at(100, ask(0, "write A")).at(200, ask(0, "write B"));
    let mut run = three.at(500, crash(0)).at(501, wipe(0)).at(502, restart(0)).play_s(1);
    let leader = run.leader();
    let write = run.ask(leader, "write C");
    assert_eq!(run.run_ms(500).outcome(write), Some(Outcome::Done(3)));
    assert_eq!(standing(&run, "leader-answers"), "holds");
}

#[test]
fn a_wiped_replica_is_promised_to_be_repaired() {
    let run = run("merkle").set("compare_ms", 1_000).at(5_000, crash(1)).at(5_100, wipe(1));
    assert_eq!(standing(&run.at(5_200, restart(1)).play_s(12), "copies-converge"), "holds");
}

#[test]
fn a_replica_that_returns_with_another_number_of_keys_ends_the_promise_of_repair() {
    let run = run("merkle").at(100, set("keys", 3)).at(200, crash(1)).at(300, wipe(1));
    let standing = standing(&run.at(400, restart(1)).play_s(1), "copies-converge");
    assert!(standing.starts_with("the number of keys changed"), "{standing}");
}

#[test]
fn only_an_item_that_was_in_the_basket_can_come_back() {
    for (removal, comes_back) in [("remove milk", true), ("remove eggs", false)] {
        let run = run("multi-leader").nodes(2).at(100, ask(0, "add milk"));
        let run = run.at(500, partition(&[0, 1])).at(600, ask(1, "add eggs"));
        let run = run.at(700, ask(0, removal)).at(900, heal()).play_s(3);
        assert_eq!(run.has("item-returned"), comes_back, "{removal}");
    }
}

#[test]
fn later_writes_do_not_postpone_a_handoff() {
    // Node 4 can't reach nodes 0 and 1, but their stand-in, node 3, can.
    let run = run("leaderless").set("strict", false).at(10, cut(4, 0)).at(10, cut(4, 1));
    let run = run.all((1..8).map(|nth| (400 * nth, ask(4, "write A"))));
    assert!(run.play_s(2).has("hint-delivered"));
}

#[test]
fn a_clock_that_jumps_does_not_end_a_lease() {
    let mut run = run("chain").nodes(4).at(490, jump(2, 5_000_000)).play_ms(495);
    let read = run.ask(2, "read");
    assert_eq!(run.outcome(read), Some(Outcome::Done(0)));
    assert_eq!(standing(&run, "reads-go-forward"), "holds");
}

#[test]
fn the_answer_to_a_fault_depends_on_its_place_in_the_chain() {
    for (fault, expected) in [
        (crash(1), "The neighbors close the gap"),
        (crash(3), "Server 2 is the new tail"),
        (cut(1, 2), "it takes neither out"),
    ] {
        let run = run("chain").at(100, ask(0, "write A")).at(110, fault).play_s(2);
        let answer = &run.0.consequences()[0].says;
        assert!(answer.contains(expected), "{answer}");
    }
}

#[test]
fn the_picture_joins_the_nodes_whose_answers_ended_the_read() {
    let run = run("leaderless").network(Conditions::faultless(Latency::Fixed(30_000)));
    let run = run.at(100, ask(2, "read")).at(200, set("r", 3)).play_ms(300);
    let scene = run.world().algorithm().scene(run.world(), &run.0.record().trace, 300_000);
    assert_eq!(scene.regions[0].nodes, [NodeId(0), NodeId(2)]);
}

#[test]
fn the_semi_sync_timeout_counts_from_each_write() {
    let run = run("single-leader").network(Conditions::faultless(Latency::Fixed(30_000)));
    let run = run.set("wait", false).set("give_up_ms", 100).at(100, ask(0, "write A"));
    let run = run.at(135, cut(0, 1)).at(135, cut(0, 2)).at(140, ask(0, "write B")).play_ms(300);
    assert_eq!(run.fired("gave-up-waiting")[0].time_us, 240_000);
}

#[test]
fn a_wiped_tail_does_not_take_its_old_place() {
    let run = run("chain").nodes(4).at(10, ask(0, "write A")).at(500, crash(2));
    let mut run = run.at(2_000, wipe(2)).at(2_010, restart(2)).play_ms(2_020);
    let read = run.ask(2, "read");
    assert!(matches!(run.outcome(read), Some(Outcome::Refused(_))));
}

#[test]
fn trees_are_compared_past_dead_neighbors() {
    let run = run("merkle").nodes(4).set("compare_ms", 1_000).at(10, crash(1)).at(10, crash(3));
    let run = run.at(20, ask(0, "write 7")).play_s(4);
    let repairs = run.fired("key-repaired");
    assert!(repairs.iter().any(|repair| bound(repair, "key") == "7"));
}
