//! Lesson 1: which quorums are enough, how short the ways to a wrong answer are, and what becomes of
//! requests while the network is split.

use crate::kit::{Played, Run, Search, ask, crash, heal, partition, restart, run, set, wipe};
use faultline::sim::{Exhibit, Outcome, Standing};
use faultline::topics::common::quorum::intersect;

/// Where a promise stands, in words: the reason if it is off or stuck, and whether harm followed.
pub fn standing(run: &Played, promise: &str) -> String {
    let state = run.0.promises().into_iter().find(|state| state.name == promise).unwrap();
    match state.standing {
        Standing::Holds => "holds".to_owned(),
        Standing::Waiting => "waiting".to_owned(),
        Standing::Broken(_) | Standing::Stuck { why: None } => "broken".to_owned(),
        Standing::NotPromised { reason, harm: Some(_) } => format!("{reason}: harm"),
        Standing::NotPromised { reason, .. } | Standing::Stuck { why: Some(reason) } => {
            reason.to_owned()
        }
    }
}

fn register(asks: &str) -> Run {
    run("replicated-register").set("asks", asks).set("clients_ms", 0)
}

/// Attiya, Bar-Noy & Dolev need majorities. What they use of them is that each read meets each write.
#[test]
fn answers_are_those_of_one_machine_exactly_if_each_read_meets_each_write() {
    for (reads, writes) in (1..=3).flat_map(|reads| (1..=3).map(move |writes| (reads, writes))) {
        let sizes = register("a quorum").set("reads", i64::from(reads));
        let search = sizes.set("writes", i64::from(writes)).search().client(&[ask(0, "write 7")]);
        let found = search.client(&[ask(1, "read"), ask(2, "read")]).go();
        assert_eq!(found.name().is_none(), intersect(3, reads, writes), "R {reads}, W {writes}");
    }
}

/// Two writes through one replica at the same time, and any replica may crash: the register's answers are
/// those of one machine, so the two never share a stamp.
#[test]
#[ignore = "slow: a long search"]
fn two_writes_through_one_replica_are_two_even_if_a_replica_crashes() {
    let search = register("a quorum").search().client(&[ask(0, "write 7")]);
    let search = search.client(&[ask(0, "write 8")]).client(&[ask(1, "read")]);
    search.crashes(1).late_is_gone().go().is_exhausted();
}

/// The lesson has these numbers in a table.
#[test]
fn without_a_rule_a_wrong_answer_takes_as_many_steps_as_the_lesson_says() {
    let check = |rule: &str, fewest: usize, ways: fn(Search) -> Search| {
        let search = ways(register("a quorum").set(rule, false).search());
        assert_eq!(search.go().steps(), Some(("linearizable", fewest)), "{rule}");
    };
    check("count_silent", 6, |search| {
        search.client(&[ask(0, "write 7")]).client(&[ask(1, "read")]).fires(4)
    });
    check("write_back", 9, |search| {
        search.client(&[ask(0, "write 7")]).client(&[ask(0, "read"), ask(1, "read")])
    });
    check("timeout_is_unknown", 9, |search| {
        search.client(&[ask(0, "write 7")]).client(&[ask(0, "read")]).fires(1)
    });
    check("ask_first", 11, |search| {
        search.client(&[ask(0, "write 1")]).client(&[ask(1, "write 2"), ask(1, "read")])
    });
    check("persist", 12, |search| {
        search.client(&[ask(0, "write 7")]).client(&[ask(1, "read")]).crashes(1)
    });
}

#[test]
fn replicas_that_ask_nobody_give_an_old_answer_even_if_the_network_is_fine() {
    let search = register("nobody").nodes(2).search().client(&[ask(0, "write 7"), ask(1, "read")]);
    assert_eq!(search.reach("stale-read").go().steps(), Some(("stale-read", 2)));
}

#[test]
fn a_minority_answers_nothing_and_what_it_could_not_write_is_nowhere() {
    let mut run = register("a quorum").nodes(5).at(100, partition(&[0, 0, 1, 1, 1])).play_ms(200);
    let (cut_off, majority) = (run.ask(0, "write 1"), run.ask(4, "write 2"));
    run.run_ms(2_000).happens("no-answer");
    assert_eq!((run.outcome(cut_off), run.outcome(majority)), (None, Some(Outcome::Done(2))));
    run.heal();
    let read = run.ask(0, "read");
    run.run_ms(1_000).breaks(&[]);
    assert_eq!(run.outcome(read), Some(Outcome::Done(2)));
}

#[test]
fn old_requests_are_forgotten_and_stale_reads_are_still_noticed() {
    let busy = run("replicated-register").nodes(5).set("asks", "nobody").set("clients_ms", 200);
    let run = busy.at(20_000, partition(&[0, 0, 1, 1, 1])).at(40_000, heal()).play_s(60);
    let Some(Exhibit::History(shown)) = run.exhibits().into_iter().next() else {
        panic!("the first exhibit is the history")
    };
    assert!((20..=30).contains(&shown.history.calls.len()), "{}", shown.history.calls.len());
    run.happens("stale-reads").happens("linearizable-refused").breaks(&["linearizable"]);
    assert_eq!(standing(&run, "linearizable"), "replicas answer without asking: harm");
    assert_eq!(standing(&run, "nothing-lost"), "holds");
}

#[test]
fn a_quorum_that_is_wiped_or_resized_promises_nothing_and_the_wrong_answer_shows() {
    let written = |run: Run| run.at(10, partition(&[0, 0, 1])).at(100, ask(0, "write 7"));
    let wiped = written(register("a quorum")).all([(500, crash(1)), (510, wipe(1))]);
    let wiped = wiped.at(520, restart(1)).at(600, partition(&[0, 1, 1])).at(700, ask(2, "read"));
    assert_eq!(standing(&wiped.play_s(2), "linearizable"), "a disk was wiped: harm");
    // R + W > N before and after each change.
    let resized = written(register("a quorum")).at(500, set("writes", 3)).at(510, set("reads", 1));
    let resized = resized.at(600, heal()).at(700, ask(2, "read")).play_s(2);
    assert_eq!(
        standing(&resized, "linearizable"),
        "a quorum size changed, so new quorums may miss old ones: harm"
    );
}

#[test]
fn a_replica_is_stuck_only_while_it_reaches_no_quorum() {
    let mut run =
        register("a quorum").at(10, partition(&[0, 1, 1])).at(1_500, ask(0, "read")).play_s(3);
    assert_eq!(standing(&run, "requests-answered"), "a replica can't reach a quorum");
    run.heal().run_ms(1_500).ask(0, "read");
    assert_eq!(standing(run.run_ms(1_500), "requests-answered"), "holds");
}

/// The write of 100 lacks a quorum. A read returns it, and 7 replaces it, before its client gives up.
#[test]
fn a_write_that_was_read_and_replaced_before_its_client_gave_up_stays_in_the_history() {
    let run = run("replicated-register").nodes(3).seed(2_541_533_635).set("writes", "4");
    let run = run.at(125, crash(2)).at(228, ask(0, "write 12")).at(1_518, ask(1, "write 7"));
    let run = run.at(1_518, ask(0, "read")).at(1_590, restart(2)).play_s(3);
    assert_eq!(standing(&run, "linearizable"), "holds");
}

#[test]
fn a_missed_write_names_its_reader_and_its_writer() {
    let run = run("replicated-register").nodes(3).set("asks", "nobody").set("clients_ms", 0);
    let run = run.at(100, ask(1, "write 7")).at(105, ask(2, "read")).play_s(1);
    let missed = run.fired("write-missed");
    let values = ["node", "other", "value", "newer"].map(|name| missed[0].bindings.value(name));
    assert_eq!(values, ["2", "1", "0", "7"].map(Some));
}
