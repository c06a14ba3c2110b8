//! Raft under random faults: nothing breaks, and the cluster recovers when they are over.

use crate::kit::{CLIENT, Inspect as _, Run, ask, run, runs_until};
use faultline::check::schedule::Shape;
use faultline::sim::{Clock, Operation, Outcome};

/// The settings under which Raft must be safe, one after the other.
const VARIANTS: &[&[(&str, i64)]] = &[
    &[],
    &[("batch_entries", 1)],
    &[("pre_vote", 1)],
    &[("check_quorum", 1)],
    &[("pre_vote", 1), ("check_quorum", 1)],
    &[("compact_after", 2)],
    &[("compact_after", 5), ("batch_entries", 2), ("pre_vote", 1)],
    &[("backtrack", 1), ("noop_on_election", 1)],
    &[("compact_after", 1), ("noop_on_election", 1), ("check_quorum", 1)],
    &[("election_timeout_min_ms", 100), ("election_timeout_max_ms", 150), ("heartbeat_ms", 50)],
];

/// Elections as often as can be, in a cluster that is hardly ever in peace.
pub fn hurried(run: Run) -> Run {
    run.set("election_timeout_min_ms", 100)
        .set("election_timeout_max_ms", 200)
        .set("heartbeat_ms", 200)
        .set("batch_entries", 1)
}

/// More with `FAULTLINE_SCHEDULES=100000`.
fn schedules() -> u64 {
    let asked = std::env::var("FAULTLINE_SCHEDULES").ok().and_then(|count| count.parse().ok());
    asked.unwrap_or(crate::kit::seeds::share(10_000))
}

fn committed(clock: &Clock) -> usize {
    clock.outcomes().iter().filter(|outcome| matches!(outcome, Some(Outcome::Done(_)))).count()
}

#[test]
fn every_invariant_holds_under_random_faults_and_the_cluster_recovers() {
    let shape = Shape::default();
    let (mut events, mut commits) = (0, 0);
    for seed in 0..schedules() {
        let params = VARIANTS[(seed / 2) as usize % VARIANTS.len()];
        let nodes = if seed.is_multiple_of(2) { 3 } else { 5 };
        let run = run("raft").nodes(nodes).seed(seed).with(params).faults(seed, &shape);
        let mut end = run.end_ms(shape.calm_from_us / 1_000);
        let context = format!("seed {seed}, {nodes} nodes, {params:?}");
        assert_eq!(end.broken, None, "{context}: {}", end.says);
        commits += committed(&end.clock) as u64;
        events += end.clock.world().steps();
        if seed.is_multiple_of(4) {
            recovers(&mut end.clock, &context);
        }
    }
    // The schedules must not be so harsh that nothing happens under them.
    assert!(commits > schedules(), "{commits} commands were committed in {events} events");
    println!(
        "{} schedules, {events} events, {commits} commands committed before the calm",
        schedules()
    );
}

/// After the faults a leader emerges and commits what a client asks.
fn recovers(clock: &mut Clock, context: &str) {
    let until_us = clock.world().now_us() + 30_000_000;
    let (mut asked, mut ask_us) = (0, 0);
    while clock.step(until_us, None).unwrap() {
        assert_eq!(clock.world().check(0), None, "{context}");
        let is_new = |one: &Operation| {
            one.id.client == CLIENT && matches!(one.done, Some((_, Outcome::Done(_))))
        };
        if clock.world().operations().iter().any(is_new) {
            return;
        }
        // A leader that is about to be deposed never answers: ask again after a while.
        if let ([leader], true) = (clock.leaders().as_slice(), clock.world().now_us() >= ask_us) {
            let write = ask(*leader, "write 7").on(clock.world().algorithm(), &mut asked);
            clock.intervene(&write, None).unwrap();
            ask_us = clock.world().now_us() + 2_000_000;
        }
    }
    panic!(
        "{context}: nothing was committed in 30 s after the faults; leaders: {:?}",
        clock.leaders()
    );
}

#[test]
fn without_the_check_of_terms_committed_entries_are_lost_too() {
    runs_until("leader-completeness", 20_000, 5_000, |seed| {
        let run = run("raft").seed(seed).set("terms_checked", false);
        hurried(run).faults(seed, &Shape::default())
    });
}
