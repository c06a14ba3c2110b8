//! "Why?" in runs that no author has foreseen.

use crate::acts::{Act, ask, crash, cut, partition, pause, set};
use crate::checked::Checked;
use crate::coaching::{attempt, begin, play_until};
use crate::every_lesson::{PATIENCE_MS, in_each_experiment, in_each_lesson};
use crate::page::Page;
use crate::why::{replay, walk};
use faultline::sim::{Choice, Intervention, NodeId};
use presenter::action::{Action, Question, Selected, Walking};
use presenter::controller::why::{IN_GENERAL, MATTERED, questions};
use presenter::stage::menu::Does;

/// An experiment's scenario, in free play.
fn scene(lesson: &str, id: &str) -> Page {
    let mut page = Page::of(lesson);
    page.act(Action::OpenNamed(page.lesson().experiment(id).unwrap().scenario.clone()));
    page
}

/// Does something, and lets this many milliseconds pass.
pub fn make(page: &mut Page, act: Act, ms: u64) {
    let algorithm = page.session().run.timeline.borrow().setup().algorithm;
    let mut asked = page.session().run.timeline.borrow().clock().world().operations().len() as u32;
    page.intervene(act.on(algorithm, &mut asked));
    page.act(Action::SeekTime(page.session().run.now_us() + 1_000 * ms));
}

/// Asserts that the answer has these phrases in this order, and returns all of it.
#[track_caller]
pub fn check(page: &mut Page, question: Action, phrases: &[&str]) -> String {
    page.act(question);
    let said = walk(page).unwrap_or_else(|says| panic!("{says}: {:?}", page.notice())).join("\n");
    page.act(Action::Walk(Walking::Leave));

    let mut rest = said.as_str();
    for phrase in phrases {
        rest = rest.split_once(phrase).unwrap_or_else(|| panic!("no {phrase:?} in:\n{said}")).1;
    }
    said
}

fn last_answer(page: &Page) -> Action {
    Action::Ask(Question::Answer(
        page.session().run.timeline.borrow().clock().world().operations().len() - 1,
    ))
}

pub fn role_of(node: u16) -> Action {
    Action::Ask(Question::Role(NodeId(node)))
}

#[test]
fn a_stale_read_is_led_back_to_the_message_that_never_came() {
    let mut page = Page::of("01");
    page.act(Action::OpenNamed(page.lesson().experiments[0].scenario.clone()));
    make(&mut page, partition(&[0, 1]), 100);
    make(&mut page, ask(0, "write 7"), 200);
    make(&mut page, ask(1, "read"), 100);

    let read = last_answer(&page);
    let said = check(&mut page, read, &["A partition", "x=7” from node 0 never reaches node 1"]);
    assert!(!said.contains(MATTERED), "the only fault needs no telling apart: {said}");
    check(&mut page, Action::Why, &["A partition", "write x = 7", "never reaches node 1"]);
}

#[test]
fn a_role_is_led_back_to_the_timer_and_the_votes_however_long_ago() {
    let mut page = scene("08", "crash");
    make(&mut page, crash(0), 150_000);
    assert!(page.session().run.timeline.borrow().record().trace.event(100).is_none());

    let phrases =
        ["Node 0 crashes.", "hears nothing from node 0", "my vote", "has the role “leader”"];
    check(&mut page, role_of(1), &phrases);
}

#[test]
fn two_actions_may_each_be_enough_for_a_wait() {
    let mut page = scene("12", "late-receipt");
    page.act(Action::SeekStep(2));
    make(&mut page, pause(0), 1);
    make(&mut page, partition(&[0, 1]), 1);
    make(&mut page, ask(1, "buy 20"), 200);

    let purchase = last_answer(&page);
    let both = "Your pause of the payment service and your partition are each enough.";
    let said = check(&mut page, purchase, &["never reaches", "still unanswered", both]);
    assert!(!said.contains("also happens"), "{said}");
}

#[test]
fn outside_an_experiment_a_cause_is_told_from_an_accident() {
    let mut page = scene("08", "crash");
    make(&mut page, crash(0), 2_000);
    make(&mut page, crash(2), 10);
    let phrases =
        [MATTERED, "also happens without your crash of node 2", "Without your crash of node 0"];
    check(&mut page, role_of(1), &phrases);
}

#[test]
fn a_request_to_the_wrong_node_is_told_with_its_refusal() {
    let mut page = scene("25", "stampede");
    make(&mut page, ask(1, "flush"), 0);
    let flush = last_answer(&page);
    check(&mut page, flush, &["is asked to", "is refused (“"]);
}

#[test]
fn the_fault_that_a_wait_names_is_not_said_to_change_nothing() {
    let mut page = scene("12", "outage");
    make(&mut page, cut(0, 1), 600);
    make(&mut page, pause(1), 5_000);

    let said = check(&mut page, Action::Why, &["The shop freezes", "no shop is running"]);
    assert!(!said.contains("also happens without your pause"), "{said}");
}

#[test]
fn a_wait_outlasts_a_move_that_repairs_nothing() {
    let mut page = scene("06", "block");
    make(&mut page, crash(0), 700);
    make(&mut page, ask(1, "read"), 10);
    check(&mut page, Action::Why, &["The system is waiting: the coordinator is down"]);
}

#[test]
fn a_request_to_the_wrong_node_is_no_wait() {
    // Only the first cut stops the relay.
    for (fault, state) in [(cut(1, 0), "waiting"), (cut(1, 2), "holds")] {
        let mut page = scene("12", "outage");
        make(&mut page, fault, 100);
        let before = page.verdict().unwrap();
        assert_eq!(before.state(), state);

        make(&mut page, ask(0, "change 20"), 10);
        assert_eq!(page.verdict(), Some(before));
    }
}

#[test]
fn a_request_does_not_wait_for_a_message_to_a_crashed_node() {
    let mut page = scene("07", "finish");
    make(&mut page, crash(2), 10);
    make(&mut page, ask(1, "propose C"), 2_005);

    let proposal = last_answer(&page);
    let said = check(&mut page, proposal, &["never reaches", "still unanswered"]);
    assert!(!said.contains("has yet to get"), "{said}");
}

#[test]
fn a_rule_that_was_off_is_shown_on_and_reset_returns_to_the_readers_scenario() {
    let mut page = Page::of("07");
    page.act(Action::OpenNamed(page.lesson().experiment("amnesia").unwrap().solution.clone()));
    page.act(Action::SeekTime(1_000_000));
    let own = page.session().run.scenario.clone();
    check(&mut page, Action::Why, &["I accept A", "I no longer know", "I accept C", "rule on"]);

    page.act(Action::Why);
    walk(&mut page).unwrap();
    assert!(
        page.session().shows_rule() && page.session().run.timeline.borrow().violations().is_empty()
    );
    page.act(Action::Reset);
    assert!(page.session().run.scenario == own);
}

#[test]
fn another_fault_is_among_the_authors_stops_and_those_that_it_bypasses_are_left_out() {
    let mut page = begin("09", "clock-jump");
    make(&mut page, pause(6), 0);
    assert!(play_until(&mut page, |page| attempt(page).is_reached()));
    let said = check(&mut page, Action::Why, &["three of five", "freezes.", "yes to client B"]);
    assert!(!said.contains("clock jumps"), "{said}");
}

#[test]
fn under_a_setting_that_the_card_does_not_offer_its_explanation_is_only_the_general_case() {
    let mut page = begin("08", "crash");
    make(&mut page, set("pre_vote", 1), 0);
    make(&mut page, crash(0), 0);
    assert!(play_until(&mut page, |page| attempt(page).is_reached()));
    let moral = attempt(&page).coaching.moral.clone();
    let said = check(&mut page, Action::Why, &["Node 0 crashes", IN_GENERAL, &moral]);
    assert!(!said.contains("Each follower's timeout has another length"), "{said}");
}

#[test]
fn an_amount_is_told_by_a_comparison_and_a_run_beyond_the_bounds_says_so() {
    let mut page = scene("21", "hockey-stick");
    make(&mut page, set("arrivals_per_min", 780), 120_000);
    check(&mut page, Action::Why, &["13 requests arrive each second, and 10 can be served"]);

    let mut page = scene("08", "two-leaders");
    page.act(Action::SeekStep(61_000));
    page.act(role_of(0));
    assert!(page.session().why().is_none() && page.notice().unwrap().contains("too long"));
}

#[test]
fn an_outages_story_goes_on_after_a_question() {
    let mut page = Page::of("outages");
    page.controller.env_mut().reduces_motion = true;
    page.act(Action::Tour);
    let steps = page.steps();
    check(&mut page, role_of(0), &["from here on"]);
    assert_eq!((page.session().tour().map(|tour| tour.index), page.steps()), (Some(0), steps));
}

#[test]
#[ignore = "slow: plays every algorithm"]
fn every_question_on_offer_is_answered_in_every_algorithm_and_leaves_the_run_as_it_was() {
    let checked = Checked::default();
    in_each_lesson(|slug| {
        let mut page = Page::of(slug);
        page.controller.env_mut().reduces_motion = true;
        let mut complaints = Vec::new();
        for algorithm in page.topic().algorithms.iter().map(|entry| entry.id) {
            page.act(Action::Algorithm(algorithm.to_owned()));
            page.act(Action::SeekTime(300_000));
            make(&mut page, crash(0), 1_500);

            let mut run = page.session().run.handle();
            run.explains = true;
            let nodes = [0, run.scenario.nodes - 1].map(|node| Selected::Node(NodeId(node)));
            let mut offered = Vec::from_iter(page.is_why_on_picture().then_some(Action::Why));
            for entry in nodes.into_iter().flat_map(|node| questions(&run, node)) {
                let Does::Ask(actions) = entry.does else { panic!("{}", entry.label) };
                offered.extend(actions);
            }

            let before = run.timeline().clock().fingerprint();
            for action in offered {
                checked.note();
                page.act(action.clone());
                complaints.extend(
                    walk(&mut page).err().map(|says| format!("{algorithm} {action:?}: {says}")),
                );
                page.act(Action::Walk(Walking::Leave));
                assert_eq!(
                    page.session().run.timeline.borrow().clock().fingerprint(),
                    before,
                    "{slug}"
                );
            }
        }
        complaints
    });
    checked.assert_some();
}

#[test]
#[ignore = "slow: plays every experiment again"]
fn in_free_play_each_solutions_harm_is_told_plainly_and_as_earlier_than_a_later_setting() {
    let checked = Checked::default();
    in_each_experiment(|page, experiment| {
        page.controller.env_mut().reduces_motion = true;
        page.act(Action::Solution(experiment.id.clone()));
        page.watch(PATIENCE_MS, |_| false);
        let end_us = page.session().run.now_us();
        page.act(Action::OpenNamed(experiment.solution.clone()));
        page.act(Action::SeekTime(end_us));
        if !page.is_why_on_picture() {
            return Ok(());
        }
        let is_marked = |stop: &String| stop.starts_with("Before your last change.");
        assert!(!replay(page)?.iter().any(is_marked), "{}: nothing was changed", experiment.id);
        page.act(Action::Walk(Walking::Leave));

        let Some(rule) = page.coaching(&experiment.id).rule else { return Ok(()) };
        let cure_step = page.steps();
        page.intervene(Intervention::Do(Choice::Param { index: rule.param, value: 1 }));
        if !page.is_why_on_picture() {
            return Ok(());
        }
        let said = replay(page)?;
        let own_stops = page
            .session()
            .why()
            .unwrap()
            .stops
            .iter()
            .rev()
            .skip(page.session().shows_rule().into());
        if own_stops.map(|stop| stop.moment().steps).max() > Some(cure_step) {
            return Ok(());
        }
        checked.note();
        if is_marked(&said[0]) {
            Ok(())
        } else {
            Err(format!("it seems to follow the cure: {said:?}"))
        }
    });
    checked.assert_some();
}
