//! Where the keyboard is taken for the next move, and which past moves the scrubber marks.

use crate::page::Page;
use faultline::sim::{Choice, Intervention, NodeId};
use presenter::action::Action;
use presenter::controller::{Effect, MovePlace};

/// Where an action sends the focus; `None` if it leaves it alone.
fn focus_after(page: &mut Page, action: Action) -> Option<MovePlace> {
    page.effects.clear();
    page.act(action);
    page.next_move_place().filter(|_| page.effects.contains(&Effect::FocusMove))
}

#[test]
fn the_focus_goes_to_the_marked_move_with_a_bet_or_without() {
    let mut page = Page::of("01");
    let id = page.lesson().experiments[0].id.clone();
    assert_eq!(focus_after(&mut page, Action::OpenCard(id.clone())), Some(MovePlace::Marked));
    assert_eq!(focus_after(&mut page, Action::Bet(id, 0)), Some(MovePlace::Marked));
}

#[test]
fn the_focus_gives_no_move_away_until_show_me() {
    let mut page = Page::of("08");
    let id = || "two-leaders".to_owned();
    assert_eq!(focus_after(&mut page, Action::SetUp(id())), Some(MovePlace::Picture));
    assert_eq!(focus_after(&mut page, Action::ShowMe), Some(MovePlace::Marked));

    let id = || "forget-vote".to_owned();
    assert_eq!(focus_after(&mut page, Action::SetUp(id())), Some(MovePlace::Settings));
}

#[test]
fn the_scrubber_marks_the_readers_faults_and_neither_repairs_nor_the_scenarios() {
    let mut page = Page::of("24");
    page.act(Action::SetUp("never-shipped".to_owned()));
    assert_eq!(page.session().own_faults_us(), [0; 0]);

    let crashed_us = page.session().run.now_us();
    page.intervene(Intervention::Do(Choice::Crash(NodeId(2))));
    (0..20).for_each(|_| page.act(Action::Step));
    assert!(page.session().run.now_us() > crashed_us);
    page.intervene(Intervention::Do(Choice::Restart(NodeId(2))));
    assert_eq!(page.session().own_faults_us(), [crashed_us]);

    page.act(Action::SeekStep(0));
    assert_eq!(page.session().own_faults_us(), [crashed_us], "a rewind keeps the way back to it");
}
