//! In free play, the clock is the reader's: a system with work plays until Pause, and each stop says why.

use crate::coaching::{attempt, begin};
use crate::every_lesson::{PATIENCE_MS, in_each_lesson};
use crate::free_play::has_opening;
use crate::free_play::links::received;
use crate::page::{Page, passage};
use faultline::sim::{Choice, Intervention, NodeId};
use presenter::action::{Action, Editing, PointerTool, Setting};
use presenter::controller::experiment::Try;
use presenter::controller::promise::Verdict;
use presenter::controller::{Halt, Input, TextPart, UsedPart};

const CRASH: Intervention = Intervention::Do(Choice::Crash(NodeId(0)));

/// A page whose reader keeps watching.
pub fn watched(lesson: &str) -> Page {
    let mut page = Page::of(lesson);
    page.looks_away = false;
    page
}

/// Raft, once the crash of its leader has been answered.
pub fn going_on() -> Page {
    let mut page = watched("08");
    page.act(Action::OpenNamed("one-leader".to_owned()));
    page.intervene(CRASH);
    page.watch(PATIENCE_MS, |page| page.session().is_going_on());
    assert!(page.session().is_going_on());
    page
}

fn plays(page: &Page) -> bool {
    page.session().view_state.playing
}

fn is_broken(page: &Page) -> bool {
    matches!(page.verdict(), Some(Verdict::Broken(_) | Verdict::Harm(..)))
}

#[test]
fn heartbeats_play_on_after_a_fault_until_pause_and_the_answer_stays() {
    let mut page = going_on();
    let answer = page.session().run.said.clone().unwrap();
    let steps = page.steps();
    assert!(answer.is_answer(), "{}", answer.say);

    assert_eq!(page.watch(PATIENCE_MS, |_| false), PATIENCE_MS);
    assert!(page.steps() > steps + 50);
    assert_eq!(page.session().run.said.as_ref().unwrap().say, answer.say);

    page.act(Action::TogglePlay);
    assert_eq!((plays(&page), page.halt()), (false, None));
}

#[test]
fn undo_a_chip_and_leaving_sight_each_stop_a_run_that_goes_on() {
    let mut page = going_on();
    page.act(Action::Undo);
    assert!(!plays(&page));

    let mut page = going_on();
    page.act(Action::Edit(Editing::Select(page.chips()[0].gesture)));
    assert!(!plays(&page));

    let mut page = going_on();
    page.tell(Input::Sight(false));
    assert!(!page.session().wants_frames());
    page.tell(Input::Sight(true));
    assert!(plays(&page));
}

#[test]
fn back_leaves_the_answer_that_a_run_has_gone_on_from() {
    let mut page = going_on();
    page.watch(5_000.0, |_| false);
    let answer_us = page.session().run.said.as_ref().unwrap().time_us();
    page.act(Action::PreviousMoment);
    assert!(page.session().run.now_us() < answer_us && !plays(&page));
}

#[test]
fn coming_into_sight_does_not_end_a_pause() {
    let mut page = going_on();
    page.act(Action::Pause);
    page.tell(Input::Sight(false));
    page.tell(Input::Sight(true));
    assert!(!plays(&page));
}

#[test]
fn putting_drop_down_lets_the_run_go_on() {
    let mut page = going_on();
    page.watch(PATIENCE_MS, |page| !page.in_flight().is_empty());
    page.act(Action::PointerTool(PointerTool::Drop));
    assert!(!plays(&page));
    page.act(Action::PointerTool(PointerTool::Point));
    assert!(plays(&page));
}

#[test]
fn with_reduced_motion_the_run_waits_after_the_answer() {
    let mut page = watched("08");
    page.controller.env_mut().reduces_motion = true;
    page.act(Action::OpenNamed("one-leader".to_owned()));
    page.intervene(CRASH);
    page.watch(PATIENCE_MS, |_| false);
    assert_eq!(page.halt(), Some(Halt::Turn));
}

#[test]
fn a_broken_promise_stops_the_run_once_and_its_fix_is_offered_while_it_plays_on() {
    let mut page = watched("19");
    page.play(2_000.0);
    page.intervene(Intervention::Do(Choice::Pause(NodeId(page.session().run.scenario.nodes - 1))));
    page.watch(2.0 * PATIENCE_MS, |_| false);
    assert!(is_broken(&page), "{:?}", page.verdict());
    assert_eq!(page.halt(), Some(Halt::Breach));

    page.act(Action::Play);
    assert_eq!(page.halt(), None);
    page.watch(PATIENCE_MS, |page| page.fix().is_some());
    assert!(plays(&page) && page.fix().is_some());
    assert_eq!(page.watch(10_000.0, |page| page.fix().is_none()), 10_000.0);
}

#[test]
fn a_run_with_nothing_left_to_do_says_so_and_goes_again() {
    let mut page = watched("07");
    page.play(PATIENCE_MS);
    assert_eq!(page.halt(), Some(Halt::Ended));
    assert!(page.offer_to_run_again().is_some());
    page.act(Action::RunAgain);
    assert_eq!((plays(&page), page.halt()), (true, None));

    // Its replicas have timers, which come to nothing until somebody writes.
    let mut page = watched("02");
    page.play(PATIENCE_MS);
    assert_eq!(page.halt(), Some(Halt::Idle));
    let steps = page.steps();
    page.play(PATIENCE_MS);
    assert!(page.steps() > steps);
}

#[test]
fn an_experiment_says_that_it_has_stopped_for_a_move() {
    let mut page = begin("01", "proof");
    assert_eq!(page.halt(), None, "time has not passed yet");
    page.intervene(page.due().unwrap());
    page.watch(PATIENCE_MS, |_| false);
    assert_eq!((&attempt(&page).state, page.halt()), (&Try::Waiting, Some(Halt::Turn)));

    // Here the run plays up to the first move.
    let mut page = Page::of("18");
    page.act(Action::SetUp(page.lesson().experiments[0].id.clone()));
    page.play(PATIENCE_MS);
    assert_eq!(page.halt(), Some(Halt::Turn));
}

#[test]
fn a_number_that_is_changed_in_the_past_leaves_the_clock_alone_and_points_to_undo() {
    let mut page = going_on();
    page.act(Action::PreviousMoment);
    page.act(Action::Set(Setting::Param(page.param("heartbeat_ms"), 150)));
    assert!(!plays(&page));
    assert!(page.notice().unwrap().contains("Undo") && page.undo_offer().unwrap().can_undo);
}

#[test]
fn a_received_run_stops_at_the_links_moment_and_past_it_gives_way_to_the_text() {
    let mut page = received(&going_on(), None);
    page.looks_away = false;
    assert!(page.has_time_passed());
    let scroll = |page: &mut Page| {
        page.tell(Input::InView(TextPart::Section(passage("three-elect")), UsedPart::Left));
        page.session().run.source.is_shared()
    };

    page.act(Action::WatchFromStart);
    assert!(scroll(&mut page));
    page.watch(PATIENCE_MS, |_| false);
    assert_eq!(page.halt(), Some(Halt::Link));

    page.play(3_000.0);
    assert!(plays(&page) && !scroll(&mut page));
}

#[test]
#[ignore = "slow: breaks every opening, and watches it for minutes"]
fn every_opening_plays_on_or_says_why_it_has_stopped_and_stops_for_no_promise_twice() {
    in_each_lesson(|slug| {
        let flaw = |fault: Option<Choice>| {
            let mut page = watched(slug);
            page.play(3_000.0);
            fault.iter().for_each(|fault| page.intervene(Intervention::Do(fault.clone())));
            let promises =
                page.session().run.timeline.borrow().setup().algorithm.invariants().len();
            for _ in 0..promises + 2 {
                page.watch(PATIENCE_MS, |_| false);
                match page.halt() {
                    Some(Halt::Breach | Halt::Harm) => page.act(Action::Play),
                    None if !plays(&page) => {
                        return Some(format!("{fault:?} stops without a word"));
                    }
                    _ => return None,
                }
            }
            Some(format!("{fault:?} stops more often than it has promises"))
        };
        let faults = [None, Some(Choice::Crash(NodeId(0))), Some(Choice::Crash(NodeId(1)))];
        faults.into_iter().filter(|_| has_opening(slug)).filter_map(flaw).collect()
    });
}

#[test]
fn pausing_at_a_later_second_makes_the_extra_request_that_playing_would() {
    let mut page = Page::of("01");
    page.play(30_000.0);
    let requests =
        |page: &Page| page.session().run.timeline.borrow().clock().world().operations().len();
    let before = requests(&page);
    page.intervene(Intervention::Do(Choice::Crash(NodeId(1))));
    page.act(Action::Pause);

    page.act(Action::PauseAt(page.session().run.now_us() + 10_000_000));
    assert!(requests(&page) > before);
}
