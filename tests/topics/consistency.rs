//! Lesson 2: registers on three replicas, in five ways. What becomes of the copies, and the history
//! that is shown.

use crate::kit::{
    Act, Inspect, Run, ask, crash, everywhere, heal, partition, restart, run, runs_until,
};
use faultline::sim::{
    Conditions, Exhibit, Intervention, Latency, NodeId, Operation, Outcome, Scope, rng,
};
use faultline::topics::consistency_models::store::{JUDGED_MAX, REPLICAS};

const CLIENTS: u16 = 4;
const CALM_MS: u64 = 2_500;

/// Four clients, on networks that let messages overtake each other.
pub fn store(run: Run, kind: &str, seed: u64) -> Run {
    let latency = if seed.is_multiple_of(2) {
        Latency::Uniform(2_000, 120_000)
    } else {
        Latency::Exponential(2_000, 50_000)
    };
    let run = run.nodes(REPLICAS + CLIENTS).seed(seed).network(Conditions::faultless(latency));
    run.set("store", kind).set("sync_ms", 400)
}

/// Reads and writes of all clients at random moments, moves if they may, and now and then a slow
/// link, a partition, a crash or lost messages.
pub fn troubled(mut run: Run, seed: u64, moves: bool) -> Run {
    let mut luck = rng::stream(seed);
    let mut draw = |n: u64| rng::pick(&mut luck, n);
    for k in 0..24 {
        let client = REPLICAS + draw(CLIENTS.into()) as u16;
        let key = if draw(4) == 0 { "y" } else { "x" };
        let words = match draw(if moves { 5 } else { 4 }) {
            0 | 1 => format!("write {key} {}", 1 + k),
            2 | 3 => format!("read {key}"),
            _ => format!("move {}", draw(3)),
        };
        run = run.at(draw(CALM_MS), ask(client, words));
    }
    let replica = draw(3) as u16;
    let begins = draw(CALM_MS / 2);
    let ends = begins + CALM_MS / 4;
    match draw(6) {
        0 => {
            let alone = |node| u8::from(node == replica);
            let groups: Vec<u8> = (0..REPLICAS + CLIENTS).map(alone).collect();
            run.at(begins, partition(&groups)).at(ends, heal())
        }
        1 => {
            let slow = Conditions::faultless(Latency::Fixed(300_000 + draw(400_000)));
            let scope = Scope::Link(NodeId(replica), NodeId(draw(3) as u16));
            run.at(0, Act::Do(Intervention::Network { scope, conditions: Some(slow) }))
        }
        2 => run.at(begins, crash(replica)).at(ends, restart(replica)),
        3 => {
            let lossy = Conditions {
                loss_ppm: 150_000,
                duplicate_ppm: 100_000,
                ..Conditions::faultless(Latency::Uniform(5_000, 90_000))
            };
            run.at(0, everywhere(Some(lossy))).at(CALM_MS, everywhere(None))
        }
        _ => run,
    }
}

/// Whether the replicas hold different values in the end.
fn differ(kind: &str, seed: u64) -> bool {
    let moves = kind.starts_with("anti-entropy");
    let run = troubled(store(run("store"), kind, seed), seed, moves).end_s(10);
    let copies: Vec<String> = (0..REPLICAS).map(|node| run.clock.view(node).badge).collect();
    copies.windows(2).any(|pair| pair[0] != pair[1])
}

#[test]
fn copies_agree_eventually_in_one_order_or_by_stamps_and_may_differ_forever_where_each_applies_as_it_hears()
 {
    let count = |kind: &str| (0..150).filter(|seed| differ(kind, *seed)).count();
    assert_eq!(["total order", "anti-entropy"].map(count), [0, 0]);
    assert!(["causal", "FIFO"].map(count).iter().all(|count| *count > 10));
}

#[test]
fn the_history_has_every_read_and_write_in_its_lane_and_none_that_was_refused() {
    let kinds = ["quorum", "total order", "causal", "FIFO", "anti-entropy"];
    for seed in 0..40 {
        let run = store(run("store"), kinds[seed as usize % 5], seed);
        let run = troubled(run, seed, true).play_s(4);
        let Some(Exhibit::History(shown)) = run.exhibits().into_iter().next() else {
            panic!("the first exhibit is the history")
        };
        let is_counted = |operation: &&Operation| {
            operation.call.command < 2 && !matches!(operation.done, Some((_, Outcome::Refused(_))))
        };
        let operations = run.world().operations().iter();
        assert_eq!(shown.history.calls.len(), operations.filter(is_counted).count());
        assert!(shown.history.calls.len() <= JUDGED_MAX);
        let mut calls = shown.history.calls.iter();
        assert!(calls.all(|call| call.returned.is_none_or(|returned| returned > call.called)));
    }
}

/// With one stamp for both, A could read 2 and then 1.
#[test]
fn two_writes_through_one_replica_bear_stamps_of_their_own() {
    let search = run("store").nodes(7).search().late_is_gone();
    let a = [ask(3, "write x 1"), ask(3, "read x"), ask(3, "read x")];
    search.client(&a).client(&[ask(6, "write x 2")]).go().is_exhausted();
}

#[test]
fn what_local_reads_promise_hangs_on_the_same_rules_in_every_store() {
    for (kind, rule, moves, invariant) in [
        ("causal", "sticky_sessions", true, "causal"),
        ("FIFO", "sticky_sessions", true, "pram"),
        ("causal", "sender_order", false, "causal"),
    ] {
        runs_until(invariant, 6_000, 4_000, |seed| {
            troubled(store(run("store").set(rule, false), kind, seed), seed, moves)
        });
    }
}
