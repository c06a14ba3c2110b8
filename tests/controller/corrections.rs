//! A correction is never punished, and a winning move counts although the reader scrolls on.

use crate::coaching::{attempt, begin, play_until};
use crate::keeping::reloaded;
use crate::page::Page;
use faultline::lessons::route::Next;
use faultline::sim::{Choice, Intervention, NodeId};
use presenter::action::{Action, Setting};
use presenter::controller::{Input, TextPart, UsedPart};

const CARD: &str = "no-stale-read";

fn set(page: &mut Page, name: &str, value: i64) {
    page.act(Action::Set(Setting::Param(page.param(name), value)));
    page.watch(60_000.0, |_| false);
}

fn ask_a_quorum(page: &mut Page) {
    let Intervention::Do(Choice::Param { value, .. }) = attempt(page).solution.moves[0] else {
        panic!("the solution begins with its switch");
    };
    set(page, "asks", value);
}

fn value(page: &Page, name: &str) -> i64 {
    page.session().run.timeline.borrow().clock().world().params().value(page.param(name))
}

/// Lesson 1's second experiment, after the cut, the write, and the read, but without a quorum.
fn missed() -> Page {
    let moves = attempt(&begin("01", CARD)).solution.moves.clone();
    let mut page = begin("01", CARD);
    set(&mut page, "compare_ms", 100);
    for what in moves.into_iter().skip(1) {
        page.intervene(what);
        page.watch(60_000.0, |_| false);
    }
    assert!(attempt(&page).is_over());
    page
}

#[test]
fn after_a_miss_the_right_switch_wins_with_the_moves_already_made() {
    for mut page in [missed(), reloaded(&missed())] {
        let made = page.session().run.readers_moves().len();
        ask_a_quorum(&mut page);
        assert!(attempt(&page).is_reached(), "{:?}", attempt(&page).state);
        assert!(page.progress().reached.contains_key(CARD));
        assert_eq!(page.session().run.readers_moves().len(), made + 1);
        assert_eq!(page.session().run.timeline.borrow().violations().len(), 0);
    }
}

#[test]
fn start_over_keeps_a_corrected_switch_and_reset_does_not() {
    let given = value(&begin("01", CARD), "compare_ms");
    let mut page = missed();
    page.act(Action::StartOver);
    assert_eq!(value(&page, "compare_ms"), given, "nothing was corrected");

    let mut page = missed();
    set(&mut page, "compare_ms", 200);
    assert!(play_until(&mut page, |page| attempt(page).is_over()));
    let mut page = reloaded(&page);
    page.act(Action::StartOver);
    assert_eq!((value(&page, "compare_ms"), page.session().run.readers_moves().len()), (200, 1));
    page.act(Action::Reset);
    assert_eq!(value(&page, "compare_ms"), given);
}

#[test]
fn before_a_miss_a_switch_is_a_move_at_its_moment() {
    let mut page = begin("01", CARD);
    page.intervene(Intervention::Do(Choice::Partition(vec![0, 1])));
    page.watch(60_000.0, |_| false);
    let now_us = page.session().run.now_us();
    ask_a_quorum(&mut page);
    assert_eq!(page.session().run.readers_moves()[1].at.time_us, now_us);
}

#[test]
fn a_switch_that_is_due_only_after_the_failure_still_wins_after_a_wrong_value() {
    let mut page = begin("08", "split-vote");
    assert!(play_until(&mut page, |page| page.due().is_some()));
    let short = value(&page, "election_timeout_max_ms") + 1;
    set(&mut page, "election_timeout_max_ms", short);
    assert!(play_until(&mut page, |page| attempt(page).state.shortfall().is_some()));

    set(&mut page, "election_timeout_max_ms", 600);
    assert!(play_until(&mut page, |page| attempt(page).is_reached()));
}

#[test]
fn a_winning_move_earns_its_goal_although_the_reader_scrolls_on_at_once() {
    for is_right in [true, false] {
        let mut page = begin("08", "crash");
        let follower = Intervention::Do(Choice::Crash(NodeId(1)));
        page.intervene(if is_right { page.due().unwrap() } else { follower });
        assert!(!attempt(&page).is_reached() && (attempt(&page).next == Next::Play) == is_right);

        page.tell(Input::InView(TextPart::Opening, UsedPart::Left));
        assert_eq!(page.progress().reached.contains_key("crash"), is_right);
        assert_eq!(page.try_of(0).unwrap().reached_us.is_some(), is_right);
    }
}
