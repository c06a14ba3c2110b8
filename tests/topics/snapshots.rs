//! Snapshots: how short the ways to a wrong sum are, the states that a snapshot may show, and what
//! a late barrier costs.

use crate::clocks::promised::{fixed, standing};
use crate::kit::played::bound;
use crate::kit::{Act, Inspect as _, Played, Run, Search, ask, crash, restart, run, set};
use faultline::sim::{Choice, Conditions, Intervention, Latency, MessageId, NodeId, Scope};

/// Node 0 takes a snapshot and pays node 1, in either order, and node 1 pays node 0.
pub fn three_clients(run: Run) -> Search {
    let search = run.search().client(&[ask(0, "snapshot")]).client(&[ask(0, "transfer 1 10")]);
    search.client(&[ask(1, "transfer 0 10")])
}

/// All nodes pay each other, and some of them take snapshots.
pub fn busy(run: Run, seed: u64) -> Run {
    let nodes = u64::from(run.setup.nodes);
    let node = |at: u64| ((seed + at) % nodes) as u16;
    run.set("every_ms", 50).all((1..6).map(|at| (at * 600, ask(node(at), "snapshot"))))
}

/// The lesson has these numbers in a table.
#[test]
fn without_a_rule_a_snapshot_goes_wrong_in_as_many_steps_as_the_lesson_says() {
    let check = |search: Search, invariant: &'static str, fewest: usize| {
        assert_eq!(search.invariant(invariant).go().steps(), Some((invariant, fewest)));
    };
    let two = || run("bank").nodes(2);
    check(three_clients(two()), "money-conserved", 4);
    for (run, invariant, fewest) in [
        (two().set("record_channels", false), "money-conserved", 3),
        (two().set("marker_first", false), "consistent-cut", 3),
        (run("bank").set("stop_at_marker", false), "money-conserved", 9),
    ] {
        check(three_clients(run).in_order(), invariant, fewest);
    }
    let colors = two().set("method", "colors").set("record_first", false);
    check(three_clients(colors), "consistent-cut", 3);
}

/// Chandy and Lamport, section 4: the recorded state lies between the state in which the recording
/// began and that in which it ended, though the run may never have passed through it.
#[test]
fn some_runs_never_pass_through_the_state_that_they_record() {
    let ends = |seed| busy(run("bank").seed(seed), seed).play_ms(4_000);
    let has = |fact: &str| (0..50).filter(|seed| ends(*seed).has(fact)).count();
    assert_eq!(has("snapshot-right"), 50);
    assert!(has("state-never-was") > 0);
}

/// What a late barrier holds back, or leaves under way, is rate × delay.
#[test]
fn ten_records_come_in_each_second_that_a_barrier_is_late() {
    let orderly = |us| Conditions { fifo: true, ..Conditions::faultless(Latency::Fixed(us)) };
    for (late_ms, records) in [(500, "5"), (1_000, "10"), (3_000, "30")] {
        for (barriers, kept) in [("aligned", "held"), ("unaligned", "stored")] {
            let scope = Scope::Link(NodeId(1), NodeId(2));
            let conditions = Some(orderly(50_000 + 1_000 * late_ms));
            let run = run("stream").network(orderly(50_000)).set("checkpoint_ms", 5_000);
            let run = run.set("barriers", barriers);
            let run = run.at(1, Act::Do(Intervention::Network { scope, conditions }));
            let recorded = run.play_ms(9_000).fired("state-recorded");
            assert_eq!(bound(&recorded[0], kept), records, "{barriers}, {late_ms} ms late");
        }
    }
}

#[test]
fn after_a_crash_each_record_counts_once_if_barriers_are_aligned() {
    let crashed = run("stream").at(2_500, crash(2)).at(2_600, restart(2));
    let played = crashed.play_ms(6_000);
    played.breaks(&[]).happens("state-restored").happens("checkpoint-after-crash");
}

/// The oldest message of a kind that is in flight on a link.
fn flying(played: &Played, from: u16, to: u16, kind: &str) -> MessageId {
    let algorithm = played.world().algorithm();
    let found = played.world().in_flight().find(|flight| {
        let name = algorithm.kinds()[usize::from(algorithm.kind(&*flight.payload))].name;
        (flight.id.from.0, flight.id.to.0, name) == (from, to, kind)
    });
    found.unwrap().id
}

fn lose(played: &mut Played, from: u16, to: u16, kind: &str) {
    played.now(Choice::Drop(flying(played, from, to, kind)));
}

fn quiet_bank() -> Run {
    run("bank").set("every_ms", 0).network(Conditions { fifo: true, ..fixed(200) })
}

fn lost_marker() -> Played {
    let mut played = quiet_bank().at(100, ask(0, "snapshot")).play_ms(150);
    lose(&mut played, 0, 1, "Marker");
    played
}

#[test]
fn a_lost_marker_stops_one_snapshot_and_not_the_next() {
    let mut played = lost_marker();
    let reason = "stuck: a message was lost, and nobody sends it again";
    assert_eq!(standing(played.run_ms(4_000), "snapshot-completes"), reason);
    played.now(ask(0, "snapshot")).run_ms(1_000).happens("snapshot-right").breaks(&[]);
    assert_eq!(standing(&played, "snapshot-completes"), "holds");
}

#[test]
fn after_a_loss_nothing_is_promised_and_the_harm_shows() {
    let mut naive = lost_marker();
    naive.run_ms(2_000).now(set("method", 2)).now(ask(1, "transfer 0 30")).now(ask(0, "snapshot"));
    let mut robbed = quiet_bank().at(100, ask(1, "transfer 0 30")).play_ms(150);
    lose(&mut robbed, 1, 0, "Transfer");
    robbed.now(ask(0, "snapshot"));
    for (mut played, number) in [(naive, 2), (robbed, 1)] {
        let harm = format!("Snapshot {number} holds 270, and the bank began with 300.");
        let money = standing(played.run_ms(1_000), "money-conserved");
        assert_eq!(money, format!("not promised: a message was lost. {harm}"));
    }
    lost_marker().now(ask(0, "transfer 1 10")).run_ms(1_000).breaks(&["consistent-cut"]);
    let search = three_clients(quiet_bank().nodes(2)).in_order().budget(|budget| budget.drops = 1);
    assert_eq!(search.invariant("money-conserved").go().name(), Some("money-conserved"));
}

#[test]
fn a_consistent_cut_by_hand_holds_all_the_money_with_what_crosses_it() {
    let run = quiet_bank().set("method", "by hand").at(10, ask(0, "transfer 1 10"));
    run.all((0..3).map(|node| (100, ask(node, "snapshot")))).play_s(1).breaks(&[]);
}

/// Source 1's first barrier is in flight from 1,050 to 1,450 ms, and source 0's arrives at 1,100 ms.
fn late_barrier() -> Run {
    let orderly = |ms| Conditions { fifo: true, ..fixed(ms) };
    let (scope, conditions) = (Scope::Link(NodeId(1), NodeId(2)), Some(orderly(400)));
    run("stream").network(orderly(50)).at(1, Act::Do(Intervention::Network { scope, conditions }))
}

#[test]
fn a_checkpoint_whose_barrier_is_lost_times_out_and_the_stream_goes_on() {
    let mut played = late_barrier().play_ms(1_200);
    lose(&mut played, 1, 2, "Barrier");
    played.run_ms(4_700).never("state-restored");
    played.run_ms(2_000).happens("checkpoint-after-crash").breaks(&[]);
}

#[test]
fn a_checkpoint_keeps_the_kind_of_barriers_that_it_began_with() {
    for (first, second) in [(0, 1), (1, 0)] {
        let run = late_barrier().set("barriers", first).at(1_250, set("barriers", second));
        let played = run.at(1_700, crash(2)).at(1_800, restart(2)).play_s(4);
        played.happens("checkpoint-after-crash").breaks(&[]);
    }
}

#[test]
fn records_that_a_barrier_overtook_count_once_after_a_crash_only_if_they_were_stored() {
    let narrow = Conditions { fifo: true, bytes_per_s: 50, ..fixed(50) };
    for crash_ms in (2_500..5_000).step_by(130) {
        let crashed = |stores: bool| {
            let run = run("stream").set("barriers", "unaligned").set("store_under_way", stores);
            // Both inputs have a queue, so the first barrier overtakes as well.
            let run = [0, 1].into_iter().fold(run, |run, source| {
                let scope = Scope::Link(NodeId(source), NodeId(2));
                run.at(1, Act::Do(Intervention::Network { scope, conditions: Some(narrow) }))
            });
            run.at(crash_ms, crash(2)).at(crash_ms + 50, restart(2)).play_s(15)
        };
        crashed(true).happens("checkpoint-after-crash").breaks(&[]);
        crashed(false).happens("records-lost");
    }
}

/// With copies of both messages, it would report a second offset for the same checkpoint.
#[test]
fn a_restarted_source_ignores_a_copy_of_an_old_restore() {
    let run = late_barrier().at(100, crash(2)).at(110, restart(2));
    let mut played = run.play_ms(280);
    let restore = flying(&played, 3, 0, "Restore");
    let copy = MessageId { copy: 1, ..restore };
    played.now(Choice::Duplicate(restore)).now(Act::Do(Intervention::Hold(copy))).run_ms(300);
    played.crash(0).restart(0).now(Choice::Deliver(copy));
    assert_eq!(played.role(0).unwrap().label, "restarted");
}
