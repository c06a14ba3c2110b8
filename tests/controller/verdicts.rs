//! What the page says of a try is true of the reader's own run.

use crate::acts::{Act, ask, crash, heal, partition, pause, restart, set};
use crate::coaching::{attempt, begin, cut_off, go, play_until, shortfall};
use crate::page::Page;
use crate::wins;
use faultline::lessons::goal::Goal;
use faultline::lessons::objective::Objective;
use faultline::sim::{Choice, Intervention, NodeId};
use presenter::action::Action;

/// Plays until the page has a verdict: the result that it tells, or the reason for its refusal.
fn verdict(page: &mut Page) -> Result<String, String> {
    // What is still open may yet come by itself.
    play_until(page, |page| attempt(page).is_reached() || attempt(page).state.miss().is_some());
    page.act(Action::Interrupt);
    if !attempt(page).is_reached() {
        return Err(shortfall(page).unwrap().to_owned());
    }
    Ok(wins::is_told(page).unwrap())
}

#[track_caller]
fn assert_says(said: &str, words: &[&str]) {
    assert!(words.iter().all(|word| said.contains(word)), "{said}");
}

pub fn race_without_a_store() -> Page {
    let mut page = begin("18", "vanish");
    page.intervene(page.due().unwrap());
    page.intervene(Intervention::Do(Choice::Crash(NodeId(0))));
    page
}

#[test]
fn a_remedy_that_is_slower_than_the_solution_is_not_refused() {
    for remedy in [set("retry_budget", 1), set("attempts", 1)] {
        let mut page = go("19", "rescue", &vec![(0, remedy)]);
        verdict(&mut page).unwrap();
        assert_eq!(attempt(&page).misses, 0);
    }
}

#[test]
#[ignore = "slow: watches long runs"]
fn a_remedy_that_does_not_work_is_refused_with_a_reason() {
    let mut page = go("19", "rescue", &vec![(0, set("backoff", 1))]);
    assert!(shortfall(&page).is_none());
    assert_says(&verdict(&mut page).unwrap_err(), &["Backoff delays the retries"]);
}

#[test]
fn a_snapshot_that_misses_a_dropped_payment_meets_the_printed_goal() {
    let mut page = go("15", "caught", &vec![(0, ask(1, "transfer 0 30"))]);
    page.intervene(Intervention::Do(Choice::Drop(page.in_flight()[0])));
    let algorithm = page.session().run.timeline.borrow().setup().algorithm;
    page.intervene(ask(0, "snapshot").on(algorithm, &mut 1));
    assert_says(&verdict(&mut page).unwrap(), &["no channel", "30 short"]);
}

#[test]
fn a_dead_store_does_not_earn_the_goal_of_a_race_and_the_run_can_go_on() {
    let mut page = race_without_a_store();
    assert_says(&verdict(&mut page).unwrap_err(), &["store"]);
    let later_us = page.session().run.now_us() + 3_000_000;
    assert!(play_until(&mut page, |page| page.session().run.now_us() > later_us));
    assert!(page.progress().reached.is_empty());
}

#[test]
fn what_the_goal_rules_out_takes_nothing_back_once_it_is_reached() {
    let mut page = begin("18", "vanish");
    page.intervene(page.due().unwrap());
    let result = verdict(&mut page).unwrap();
    page.intervene(Intervention::Do(Choice::Crash(NodeId(0))));
    assert_eq!(verdict(&mut page), Ok(result));
}

#[test]
fn a_dropped_receipt_is_refused_as_lost_and_can_be_had_back() {
    let mut page = begin("12", "late-receipt");
    let receipt = page.in_flight()[0];
    page.intervene(Intervention::Do(Choice::Drop(receipt)));
    assert_says(&verdict(&mut page).unwrap_err(), &["lost"]);

    page.act(Action::Undo);
    assert_eq!(page.due(), Some(Intervention::Hold(receipt)));
    assert_eq!(
        page.session().run.timeline.borrow().branch().journal,
        page.session().run.scenario.journal
    );
}

#[test]
fn an_overloaded_server_is_not_called_too_little_load() {
    let mut page = go("21", "hockey-stick", &vec![(0, set("arrivals_per_min", 780))]);
    assert_says(&verdict(&mut page).unwrap(), &["p99 of the wait has gone from"]);
}

#[test]
fn a_stale_read_proves_the_theorem_only_during_a_partition() {
    let race = [(0, ask(0, "write 7")), (0, ask(1, "read"))];
    for before in [vec![], vec![(0, partition(&[0, 1])), (0, heal())]] {
        let page = go("01", "proof", &[&before[..], &race].concat());
        assert!(!attempt(&page).is_reached());
    }

    let late = vec![(0, ask(0, "write 7")), (0, partition(&[0, 1])), (0, ask(1, "read"))];
    assert_says(&verdict(&mut go("01", "proof", &late)).unwrap(), &["answered 1, although 7"]);
}

#[test]
fn a_crash_before_or_after_the_goal_gives_a_bet_no_other_answer() {
    let written = [(0, partition(&[0, 1])), (0, ask(0, "write 7"))];
    let mut page = go("01", "proof", &[&written[..], &[(0, ask(1, "read"))]].concat());
    page.intervene(Intervention::Do(Choice::Crash(NodeId(1))));
    assert_eq!(attempt(&page).settled, Some(1));

    // While node 1 is down, all copies agree on 7.
    let detour = [(0, crash(1)), (0, restart(1)), (0, ask(1, "read"))];
    let page = go("01", "proof", &[&written[..], &detour].concat());
    assert!(attempt(&page).is_bet_void && attempt(&page).settled.is_none());
}

#[test]
fn the_result_fits_a_partition_other_than_the_solutions() {
    let mut page = go("06", "disagree", &vec![(35, partition(&[0, 1, 1, 0]))]);
    assert_says(&verdict(&mut page).unwrap(), &["one side of the cut has committed"]);
}

#[test]
fn the_result_names_no_dead_node_as_a_voter() {
    let moves = [set("persist", 0), restart(0), crash(1), ask(2, "propose C")];
    let mut page = go("07", "amnesia", &moves.map(|one| (0, one)).to_vec());
    let said = verdict(&mut page).unwrap();
    assert!(said.contains("second value") && !said.contains("ode 1"), "{said}");
}

#[test]
fn the_result_of_a_pause_has_no_sides() {
    let said = verdict(&mut go("08", "two-leaders", &vec![(0, pause(0))])).unwrap();
    assert_says(&said, &["node 0 still thinks that it leads"]);
    assert!(!said.contains("side") && !said.contains("partition"), "{said}");
}

#[test]
fn a_run_gets_the_same_verdict_if_its_experiment_was_not_set_up() {
    let mut page = Page::of("08");
    page.act(Action::OpenNamed("one-leader".to_owned()));
    cut_off(&mut page, 0);
    assert!(play_until(&mut page, |page| page.progress().reached.contains_key("two-leaders")));
}

#[test]
fn a_run_at_rest_says_what_is_missing_and_one_under_way_says_nothing() {
    let mut page = go("15", "caught", &vec![(0, ask(0, "snapshot"))]);
    assert_eq!(shortfall(&page), None);
    assert!(play_until(&mut page, |page| page.in_flight().is_empty()));
    assert!(shortfall(&page).is_some());
}

#[test]
fn a_new_try_begins_once_each_fault_that_the_goal_rules_out_is_undone() {
    let exclusion = "when = ['do:crash']\nuntil = ['do:restart']\nsay = 'A node is down.'";
    let objective = Objective::Run {
        outcomes: vec![Goal::from_text("do:pause")],
        unless: vec![toml::from_str(exclusion).unwrap()],
    };
    let is_met = |moves: &[Act]| {
        let page = go("08", "two-leaders", &moves.iter().map(|one| (1, one.clone())).collect());
        objective.standing(&page.session().run.timeline.borrow(), 0).reached_us.is_some()
    };
    assert!(is_met(&[crash(1), restart(1), pause(3)]));
    assert!(!is_met(&[crash(1), pause(3), restart(1)]));
    assert!(!is_met(&[crash(1), crash(2), restart(1), pause(3)]));
    assert!(is_met(&[pause(3), crash(1)]));
}

#[test]
fn a_drifting_ptp_clock_is_not_blamed_on_a_wait() {
    let mut page = Page::of("10-clock-synchronization");
    page.act(Action::Algorithm("ptp".to_owned()));
    page.intervene(Intervention::Do(Choice::ClockDrift { node: NodeId(2), ppm: 10_000 }));
    play_until(&mut page, |page| !page.session().run.timeline.borrow().violations().is_empty());

    let verdict = page.verdict().unwrap();
    let why = verdict.why();
    assert!(why.contains("drifted") && why.contains("mismeasured"), "{why}");
    assert!(!why.contains("wait"), "{why}");
}
