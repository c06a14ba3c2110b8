//! Chang–Roberts: what an election costs, and that only the largest wins.

use super::{SCHEDULES, crashes};
use crate::kit::seeds::share;
use crate::kit::{Act, Inspect, Played, Run, ask, crash, ends, partition, run, runs_until};
use faultline::check::schedule::Shape;
use faultline::sim::{Clock, Conditions, Latency, Params, Standing};
use faultline::topics::leader_election::ring::{Ring, number_of};

/// Five processes on links that may reorder, each seed with numbers in another order.
fn shuffled(seed: u64) -> Run {
    let permutation = i64::try_from(seed).unwrap();
    run("ring").nodes(5).seed(seed).set("permutation", permutation).network(Conditions::default())
}

/// Messages of each kind that an election of `nodes` processes took, all of them starting at once.
fn cost(nodes: u16, arrangement: &str) -> (u64, u64) {
    let run = run("ring").nodes(nodes).set("arrangement", arrangement).play_s(20);
    run.breaks(&[]);
    assert!((0..nodes).all(|i| elected(run.clock(), i) == Some(u32::from(nodes))));
    (run.sent("Election"), run.sent("Elected"))
}

fn elected(clock: &Clock, node: u16) -> Option<u32> {
    clock.world().parts::<Ring>(faultline::sim::NodeId(node))?.volatile.as_ref()?.elected
}

/// An election started somewhere every 700 ms.
fn elections(seed: u64, nodes: u16, until_ms: u64) -> impl Iterator<Item = (u64, Act)> {
    (0..until_ms / 700).map(move |k| {
        let node = u16::try_from((seed + k) % u64::from(nodes)).unwrap();
        (k * 700 + seed % 97, ask(node, "start-election"))
    })
}

#[test]
fn numbers_that_rise_along_the_way_cost_2n_minus_1_and_falling_ones_n_n_plus_1_over_2() {
    for nodes in 2..=12u16 {
        let n = u64::from(nodes);
        assert_eq!(cost(nodes, "rising"), (2 * n - 1, n), "rising, n = {n}");
        assert_eq!(cost(nodes, "falling"), (n * (n + 1) / 2, n), "falling, n = {n}");
    }
}

#[test]
fn over_all_arrangements_an_election_costs_n_times_the_nth_harmonic_number() {
    let election_messages = |nodes, permutation: u64| {
        let permutation = i64::try_from(permutation).unwrap();
        let end = run("ring").nodes(nodes).set("permutation", permutation).end_s(20);
        u64::from(end.clock.ghost::<Ring>().election_messages())
    };
    for nodes in 3..=7u16 {
        let n = u64::from(nodes);
        let count: u64 = (1..=n).product();
        let total: u64 = (0..count).map(|permutation| election_messages(nodes, permutation)).sum();
        // The sum over all n! arrangements is n! · n · Hₙ, an integer: n · Σ n!/k.
        let expected: u64 = n * (1..=n).map(|k| count / k).sum::<u64>();
        assert_eq!(total, expected, "n = {n}");
    }
}

#[test]
fn on_links_that_reorder_a_late_number_may_start_an_election_after_the_victory() {
    let sent = |seed| {
        let run = run("ring").nodes(5).seed(seed).network(Conditions::default());
        run.play_s(20).sent("Election")
    };
    let (in_order, reordered) = (cost(5, "shuffled").0, (0..1_000).map(sent).max().unwrap());
    assert!(reordered > in_order, "{reordered} > {in_order}");
}

#[test]
fn every_shuffle_gives_each_process_a_number_of_its_own() {
    for permutation in [0, 53, 5_039, 40_319, 479_001_599] {
        let params: Params = run("ring").set("permutation", permutation).setup.params;
        for nodes in 2..=12u16 {
            let mut numbers: Vec<u32> =
                (0..nodes).map(|place| number_of(place, nodes, &params)).collect();
            numbers.sort_unstable();
            assert_eq!(numbers, (1..=u32::from(nodes)).collect::<Vec<u32>>());
        }
    }
}

/// Whom each node thinks elected at the end of each run. None of them breaks anything.
fn results(make: impl Fn(u64) -> Run) -> Vec<[Option<u32>; 5]> {
    ends(0..share(SCHEDULES), 8_000, make, |clock| [0, 1, 2, 3, 4].map(|node| elected(clock, node)))
}

fn victories(results: &[[Option<u32>; 5]]) -> u64 {
    results.iter().map(|nodes| u64::from(nodes.iter().any(Option::is_some))).sum()
}

#[test]
fn only_the_largest_is_elected_whatever_happens_to_nodes_and_messages() {
    let shape = Shape { faults: 8, ..Shape::default() };
    let results = results(|seed| shuffled(seed).faults(seed, &shape));
    assert!(results.iter().flatten().all(|number| number.is_none_or(|number| number == 5)));
    assert!(victories(&results) > share(SCHEDULES) / 4, "{}", victories(&results));
}

#[test]
fn skipping_dead_successors_elects_the_largest_that_was_up_if_acknowledgements_are_never_late() {
    let results = results(|seed| {
        shuffled(seed)
            .set("skip_dead", true)
            .all(crashes(seed, 5, 1_500, 8_000))
            .all(elections(seed, 5, 8_000))
    });
    assert!(victories(&results) > share(SCHEDULES) / 2, "{}", victories(&results));
}

#[test]
fn without_swallowing_everybody_is_elected() {
    let run = run("ring").nodes(5).set("swallow", false).network(Conditions::default());
    assert_eq!(run.end_s(5).broken, Some("largest-elected"));
    let run = run.play_s(5);
    run.happens("two-leaders");
    assert_eq!(run.leaders().len(), 1, "the news of the last victory silences the others");
}

#[test]
fn skipping_a_successor_that_is_only_slow_or_out_of_reach_elects_a_smaller_one() {
    let skipping = |seed| run("ring").nodes(5).seed(seed).set("skip_dead", true);
    let slow = Conditions::faultless(Latency::Uniform(20_000, 200_000));
    runs_until("largest-elected", 10_000, 6_000, |seed| skipping(seed).network(slow));
    runs_until("largest-elected", 10_000, 6_000, |seed| {
        let run = skipping(seed).network(Conditions::default());
        run.at(100, partition(&[0, 0, 0, 1, 1]))
    });
}

#[test]
fn a_dead_node_breaks_the_papers_ring_and_skipping_it_mends_it() {
    let ring = run("ring")
        .nodes(5)
        .set("initiators", "nobody")
        .set("arrangement", "rising")
        .at(100, crash(2))
        .at(500, ask(0, "start-election"));
    let papers = ring.play_s(10);
    papers.happens("token-lost").never("leader-elected");
    assert!((0..5).all(|node| elected(papers.clock(), node).is_none()));

    let mended = ring.set("skip_dead", true).network(Conditions::default()).end_s(10);
    assert_eq!(mended.broken, None);
    assert!([0, 1, 3, 4].into_iter().all(|node| elected(&mended.clock, node) == Some(5)));
}

/// Node 1's number skips node 2, which is down. Node 2 returns, and node 1 stands again before that
/// number is home. So both win.
fn restart_after_being_skipped() -> Played {
    let steady = Conditions::faultless(Latency::Fixed(20_000));
    let ring = run("ring").nodes(3).network(steady).set("arrangement", "rising");
    let ring = ring.set("initiators", "nobody").set("skip_dead", true);
    let ring = ring.at(10, ask(0, "start-election")).at(500, crash(2));
    let mut run = ring.at(510, ask(1, "start-election")).play_ms(520);
    run.until("the number has skipped node 2", |run| {
        run.world().in_flight().any(|flight| (flight.id.from.0, flight.id.to.0) == (1, 0))
    });
    run.run_ms(1).restart(2).crash(1).restart(1).now(ask(1, "start-election")).run_ms(2_000);
    run
}

#[test]
fn a_number_that_skipped_a_dead_node_is_not_blamed_for_its_restart() {
    assert_eq!(restart_after_being_skipped().standing("largest-elected"), Standing::Holds);
}

#[test]
fn the_news_of_two_winners_does_not_circle_forever() {
    let run = restart_after_being_skipped();
    assert_eq!(run.world().in_flight().count(), 0);
    assert!((0..3).all(|node| elected(run.clock(), node) == Some(3)));
}
