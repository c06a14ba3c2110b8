//! Paxos: how short the ways to two chosen values are, which sizes of quorums are safe, and the worked
//! example of "Paxos Made Simple".

pub mod promised;

use crate::kit::played::bound;
use crate::kit::{Run, crash, run};
use faultline::check::explorer::Pruning;
use faultline::topics::common::quorum::intersect;

fn steps(run: &Run, timeouts: u8, crashes: u8) -> Option<usize> {
    let search = run.search().invariant("one-value").fires(timeouts).crashes(crashes);
    search.go().steps().map(|(_, steps)| steps)
}

/// The lesson has these numbers in a table. A reader turns a rule off when the run has begun.
#[test]
fn without_a_rule_two_values_are_chosen_in_as_many_steps_as_the_lesson_says() {
    for (rule, timeouts, crashes, fewest) in [
        ("keep_promises", 0, 0, 6),
        ("adopt_accepted", 0, 0, 6),
        ("unique_ballots", 2, 0, 8),
        ("persist", 0, 1, 8),
        ("highest_ballot", 1, 0, 9),
        ("accepting_promises", 1, 0, 9),
    ] {
        let search = run("synod").search().set(rule, 0).invariant("one-value");
        let found = search.fires(timeouts).crashes(crashes).go();
        assert_eq!(found.steps(), Some(("one-value", fewest)), "{rule}");
    }
}

/// The text of the paper, read literally, takes three ballots to go wrong.
#[test]
fn two_ballots_do_not_show_that_accepting_has_to_promise() {
    assert_eq!(steps(&run("synod").set("accepting_promises", false), 0, 0), None);
}

#[test]
fn two_values_are_chosen_exactly_if_two_quorums_may_have_no_node_in_common() {
    for nodes in 3..=4 {
        for (one, two) in (1..=nodes).flat_map(|one| (1..=nodes).map(move |two| (one, two))) {
            let sizes = run("synod").nodes(nodes).set("phase_1", i64::from(one));
            let found = steps(&sizes.set("phase_2", i64::from(two)), 0, 0);
            assert_eq!(found.is_none(), intersect(nodes, one, two), "{one} and {two} of {nodes}");
        }
    }
}

/// "Paxos Made Simple", section 3: values are proposed again in slots 135 and 140, no-ops fill 136 and
/// 137, and the next command goes to slot 141.
#[test]
fn a_new_leader_finishes_the_log_of_the_papers_example() {
    let example = run("multi-paxos").nodes(3).set("start", "the paper's example");
    let mut played = example.set("patience_ms", 20_000).at(1, crash(2)).play_ms(10);
    played.fire(0, "patience").until_fact("executed");
    let proposed = played.fired("gap-filled").len() + played.fired("value-adopted").len();
    assert_eq!(proposed, 2);
    played.run_ms(1_000).ask(0, "append G");
    played.run_ms(1_000);
    let last = played.fired("executed").into_iter().next_back().unwrap();
    assert_eq!(bound(&last, "slot"), "141");
    assert_eq!(bound(&last, "text"), "“…ADEFG”");
}

/// The searches leave out what comes too late. That hides nothing.
#[test]
fn without_the_messages_that_come_too_late_the_same_is_found() {
    let rules = ["keep_promises", "adopt_accepted", "unique_ballots"];
    let without = rules.map(|rule| run("synod").set(rule, false));
    for run in without.into_iter().chain([run("synod")]) {
        let fewer = run.search().invariant("one-value");
        let mut all = fewer.clone();
        all.query.pruning = Pruning::Idle;
        let (all, fewer) = (all.go(), fewer.go());
        assert_eq!((all.steps(), &all.verdict), (fewer.steps(), &fewer.verdict));
        assert!(fewer.progress.distinct < all.progress.distinct);
    }
}
