//! The key-value store on Raft: its ways to read, its retries, and the runs that try its rules.

use crate::kit::{
    Act, Inspect, Played, Run, ask, crash, cut, drift, entry, heal, hold, jump, partition, pause,
    release, resume, run, set,
};
use faultline::check::schedule::Shape;
use faultline::sim::scene::{Drawing, Fill, Seat};
use faultline::sim::{Conditions, Latency, Outcome};
use judge::Model;

pub const A: u16 = 3;
pub const B: u16 = 4;

fn store(reads: &str) -> Run {
    run("raft-store").set("reads", reads)
}

/// Server 0 is elected at 367 ms, and sends heartbeats every 100 ms. Client A writes 1.
pub fn steady(run: Run) -> Run {
    let network = Conditions::faultless(Latency::Fixed(30_000));
    run.seed(1).network(network).at(600, ask(A, "write 1 x"))
}

/// The same at a moment when all servers have applied that write, and no message is in flight.
pub fn settled(run: Run) -> Played {
    steady(run).play_ms(840)
}

pub fn isolate_server_0(ms: u64) -> [(u64, Act); 4] {
    [cut(0, 1), cut(1, 0), cut(0, 2), cut(2, 0)].map(|act| (ms, act))
}

/// Client A writes 2 at 1.6 s, and client B reads after that write is confirmed.
pub fn overwritten(run: Run) -> Run {
    steady(run).at(1_600, ask(A, "write 2 x")).at(2_050, ask(B, "read x"))
}

/// Random faults, while both clients ask all the time.
pub fn restless(run: Run, seed: u64) -> Run {
    let last = run.scenario().nodes - 1;
    let run = run.faults(seed, &Shape { calls: 0, ..Shape::default() });
    run.all((0..100).map(|turn| {
        let key = if turn % 7 == 0 { "y" } else { "x" };
        let words = match (turn / 2 + seed) % 3 {
            0 => format!("write {} {key}", turn % 9 + 1),
            _ => format!("read {key}"),
        };
        (60 * turn, ask(if turn % 2 == 0 { last - 1 } else { last }, words))
    }))
}

fn deposed(run: Run) -> Run {
    overwritten(run).all(isolate_server_0(1_100))
}

fn last_answer(played: &Played) -> i64 {
    let Some(Some(Outcome::Done(value))) = played.outcomes().pop() else { panic!("no answer") };
    value
}

#[test]
fn only_a_read_from_memory_is_stale_at_a_deposed_leader_and_the_export_shows_it() {
    for (reads, value) in [("memory", 1), ("lease", 2), ("read index", 2), ("log", 2)] {
        let played = deposed(store(reads)).play_s(3);
        assert_eq!(last_answer(&played), value, "{reads}");
        assert_eq!(played.has("stale-read"), value == 1, "{reads}");
        let history = entry("raft-store").workload.unwrap().history(&played.0).unwrap();
        assert_eq!(history.operations.len(), 3, "{reads}: a retry is no new operation");
        let verdict = judge::consistency::allows(&history, Model::Linearizable);
        assert_eq!(verdict, Some(value == 2), "{reads}");
    }
}

#[test]
fn only_a_read_through_the_log_adds_an_entry() {
    for (reads, entries) in [("memory", 2), ("lease", 2), ("read index", 2), ("log", 3)] {
        let played = steady(store(reads)).at(800, ask(B, "read x")).play_s(2);
        assert_eq!([0, 1, 2].map(|server| played.count(server, "entries")), [entries; 3]);
    }
}

#[test]
fn a_quorum_check_ends_the_stale_reads_only_after_a_while() {
    let read_at = |ms| {
        let run = steady(store("memory").set("check_quorum", true)).all(isolate_server_0(1_100));
        last_answer(&run.at(1_600, ask(A, "write 2 x")).at(ms, ask(B, "read x")).play_s(4))
    };
    assert_eq!([read_at(2_050), read_at(2_200)], [1, 2]);
}

#[test]
fn a_lease_survives_a_clock_that_jumps_back_but_not_a_slow_clock_or_a_long_lease() {
    let answer = |run: Run| last_answer(&deposed(run).play_s(4));
    assert_eq!(answer(store("lease").at(1_110, jump(0, -950_000))), 2);
    assert_eq!(answer(store("lease").set("lease_ms", 1_500)), 1);
    let long = || store("lease").set("lease_ms", 900);
    assert_eq!(answer(long()), 2);
    assert_eq!(answer(long().at(1_100, drift(0, -500_000))), 1);
}

#[test]
fn a_server_shows_that_its_clock_is_off() {
    let run = steady(store("lease")).at(700, drift(0, -500_000)).at(700, drift(1, 100_000));
    let played = run.play_ms(800);
    let labels = [0, 1, 2].map(|server| played.role(server).unwrap().label);
    assert_eq!(labels, ["slow clock", "fast clock", "follower"]);
}

#[test]
fn an_answer_that_is_late_after_the_look_at_the_lease_is_old_but_linearizable() {
    let mut played = settled(store("lease"));
    played.ask(B, "read x");
    let answer = played.run_ms(35).hold(0, B);
    played.ask(A, "write 2 x");
    played.until_fact("write-confirmed");
    played.now(release(answer)).run_ms(100);
    assert_eq!(played.outcomes()[1], Some(Outcome::Done(1)));
    played.breaks(&[]);
}

#[test]
fn a_follower_keeps_its_promise_through_a_restart() {
    let mut played = settled(store("lease"));
    played.crash(0).crash(1).restart(1).fire(1, "election timeout");
    assert_eq!(played.count(1, "currentTerm"), 1);
    assert_ne!(played.leader(), 0);
}

#[test]
fn the_next_leader_knows_a_retry_by_its_id() {
    for (deduplicate, value) in [(true, 3), (false, 2)] {
        // Client A hears nothing of its write, and tries again after client B's.
        let run = steady(store("log").set("deduplicate", deduplicate));
        let run = run.at(800, ask(A, "write 2 x")).at(880, pause(A));
        let run = run.at(880, cut(0, A)).at(1_000, ask(B, "write 3 x"));
        let run = run.at(1_300, crash(0)).at(2_500, resume(A));
        let played = run.at(3_500, ask(B, "read x")).play_s(5);
        assert_eq!(last_answer(&played), value);
    }
}

#[test]
fn the_keys_are_separate_and_a_client_has_one_request_open() {
    let run = steady(store("log")).at(800, ask(B, "write 9 y")).at(810, ask(B, "read x"));
    let run = run.at(1_000, ask(A, "read x")).at(1_000, ask(B, "read y"));
    let outcomes = run.at(1_200, ask(0, "read x")).play_s(2).outcomes();
    let values = outcomes.into_iter().map(|outcome| match outcome.unwrap() {
        Outcome::Done(value) => Some(value),
        Outcome::Refused(_) => None,
    });
    assert_eq!(Vec::from_iter(values), [Some(1), Some(9), None, Some(1), Some(9), None]);
}

#[test]
fn a_client_stops_before_it_would_use_an_id_again() {
    let writes = (0..1_023).map(|turn| (800 + 130 * turn, ask(A, "write 2 x")));
    let clock = steady(store("log")).all(writes).end_s(135).clock;
    let outcomes = clock.outcomes();
    assert_eq!(outcomes[1_022], Some(Outcome::Done(2)));
    assert_eq!(outcomes[1_023], Some(Outcome::Refused("it has used up its ids")));
}

#[test]
fn reads_through_the_log_are_linearizable_under_faults() {
    hold(0..200, 7_000, |seed| restless(store("log").seed(seed), seed));
}

/// Five servers, whose clients are nodes 5 and 6. After a first write, the leader is left with one follower
/// and client B, and client A writes 2 at the other three.
fn split_five(reads: &str) -> Played {
    let network = Conditions::faultless(Latency::Fixed(30_000));
    let mut played = store(reads).nodes(7).network(network).at(900, ask(5, "write 1 x")).play_s(2);
    let leader = played.leader();
    let first = played.ask(6, "read x");
    assert_eq!(played.run_ms(500).outcome(first), Some(Outcome::Done(1)));

    let side = |node| u8::from([leader, (leader + 1) % 5, 6].contains(&node));
    played.partition(&Vec::from_iter((0..7).map(side)));
    let write = played.ask(5, "write 2 x");
    assert_eq!(played.run_ms(4_000).outcome(write), Some(Outcome::Done(2)));
    played
}

#[test]
fn of_five_servers_a_leader_and_one_follower_answer_no_read() {
    for (reads, answer) in [("memory", Some(1)), ("lease", None), ("read index", None)] {
        let mut played = split_five(reads);
        let read = played.ask(6, "read x");
        assert_eq!(played.run_ms(1_000).outcome(read), answer.map(Outcome::Done), "{reads}");
    }
}

#[test]
fn of_five_servers_no_order_or_copy_of_messages_makes_one_follower_a_majority() {
    let mut played = split_five("read index");
    for server in 0..5 {
        if played.count(server, "x") == 2 {
            played.crash(server);
        }
    }
    let found = played.search().client(&[ask(6, "read x")]).duplicates(2).go();
    assert!(found.is_exhausted() > 10);
}

#[test]
fn of_five_servers_a_leader_and_two_followers_answer_reads() {
    for reads in ["lease", "read index"] {
        let mut played = store(reads).nodes(7).at(900, ask(5, "write 1 x")).play_s(2);
        let leader = played.leader();
        played.crash((leader + 1) % 5).crash((leader + 2) % 5);
        let read = played.run_ms(500).ask(5, "read x");
        assert_eq!(played.run_ms(300).outcome(read), Some(Outcome::Done(1)), "{reads}");
    }
}

/// Client A keeps writing and client B keeps reading, until and after B is cut off with the largest
/// minority of the servers. The seed chooses those, so they often include the leader.
fn reader_with_a_minority(reads: &str, nodes: u16, seed: u64) -> Run {
    let servers = nodes - 2;
    let first = (seed % u64::from(servers)) as u16;
    let is_in_minority = |server: u16| (server + first) % servers < (servers - 1) / 2;
    let sides = (0..servers).map(|server| u8::from(is_in_minority(server))).chain([0, 1]);

    let writes =
        (0..20).map(|turn| (300 * turn, ask(servers, format!("write {} x", turn % 9 + 1))));
    let run = store(reads).nodes(nodes).seed(seed).all(writes);
    let run = run.all((0..20).map(|turn| (300 * turn + 150, ask(servers + 1, "read x"))));
    run.at(2_000, partition(&Vec::from_iter(sides))).at(5_000, heal())
}

#[test]
fn four_or_five_servers_are_linearizable_under_faults() {
    for (nodes, reads) in [(6, "read index"), (7, "read index"), (7, "lease")] {
        hold(0..100, 7_000, |seed| restless(store(reads).nodes(nodes).seed(seed), seed));

        let stale_runs = |reads| {
            let played = (0..20).map(|seed| reader_with_a_minority(reads, nodes, seed).play_s(7));
            played.filter(|played| played.has("stale-read")).count()
        };
        assert_eq!(stale_runs(reads), 0, "{nodes} nodes, {reads}");
        assert_ne!(stale_runs("memory"), 0, "these runs must be able to show a stale read");
    }
}

#[test]
fn the_election_timeout_decides_when_a_crashed_leader_is_replaced() {
    let run = store("read index").set("election_timeout_min_ms", 2_000);
    let mut played = run.set("election_timeout_max_ms", 4_000).play_s(5);
    let leader = played.leader();
    played.crash(leader).run_ms(1_850);
    assert_eq!(played.fired("leader-elected").len(), 1);
    assert_eq!(played.run_ms(2_400).fired("leader-elected").len(), 2);
}

#[test]
fn every_stale_read_is_marked_and_a_fresh_one_between_them_is_not() {
    let run = deposed(store("memory")).at(2_150, ask(A, "read x")).at(2_250, ask(B, "read x"));
    let played = run.play_s(3);
    let world = played.0.clock().world();
    let scene = world.algorithm().scene(world, &played.0.record().trace, played.0.now_us());
    let Some(Drawing::Slots(calls)) = scene.at(Seat::Board).next() else { panic!("{scene:?}") };

    let fills = Vec::from_iter(calls.pieces.iter().map(|call| call.fill));
    assert_eq!(fills, [Fill::Solid, Fill::Harm, Fill::Solid, Fill::Harm], "{calls:?}");
    assert_eq!(played.fired("stale-read").len(), 2);
}

/// The assumptions that have ended the promise of this name.
fn ended(played: &Played, promise: &str) -> Vec<&'static str> {
    let lapses = played.0.clock().lapses().iter().filter(|lapse| lapse.promise == promise);
    lapses.map(|lapse| lapse.assumption.name).collect()
}

fn with_timeouts(run: Run, least_ms: i64, most_ms: i64) -> Run {
    run.with(&[("election_timeout_min_ms", least_ms), ("election_timeout_max_ms", most_ms)])
}

#[test]
fn with_timeouts_that_do_not_fit_no_client_is_served() {
    let played = steady(with_timeouts(store("read index"), 20, 40)).play_s(20);
    assert_eq!(ended(&played, "clients-served"), ["fitting-timeouts"]);
    assert_eq!(played.outcomes(), [None]);
}

#[test]
fn a_timeout_that_is_shortened_leaves_a_client_waiting_for_the_old_one() {
    let shorter = [set("election_timeout_min_ms", 300), set("election_timeout_max_ms", 600)];
    let run = steady(with_timeouts(store("read index"), 12_000, 20_000));
    let played = run.all(shorter.map(|act| (100, act))).play_s(11);
    let mut allowed_us = played.0.promises().into_iter().filter_map(|promise| promise.within_us);
    assert!(allowed_us.next().is_some_and(|us| us < 10_900_000));
    assert_eq!(ended(&played, "clients-served"), ["fixed-timeouts"]);
    assert_eq!(played.outcomes(), [None]);
}

#[test]
fn a_lease_outlasts_a_promise_that_was_given_under_a_shorter_timeout() {
    // At each moment the lease fits the timeout, but it counts from a promise of the old length.
    let longer = [
        set("election_timeout_max_ms", 4_000),
        set("election_timeout_min_ms", 3_000),
        set("lease_ms", 2_000),
    ];
    let run = overwritten(store("lease")).all(isolate_server_0(1_100));
    let played = run.all(longer.map(|act| (1_590, act))).play_s(4);
    assert_eq!(ended(&played, "linearizable"), ["fixed-promise"]);
    played.happens("stale-read");
}
