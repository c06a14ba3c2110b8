//! A reader changes a number or a rule, and sees the same moves again.

use super::examples::open;
use super::links::{received, summary};
use super::{caption, cut_off, make, state, step_until};
use crate::page::Page;
use crate::what_if::{ask, staged};
use faultline::scenario::compare::Difference;
use faultline::sim::timeline::Entry;
use faultline::sim::{Argument, Choice, Intervention, NodeId};
use presenter::action::{Action, Comparing, Setting};

/// Client A of the lease, which has the lock first.
const HOLDER: NodeId = NodeId(2);

fn set(page: &mut Page, name: &str, value: i64) {
    page.act(Action::Set(Setting::Param(page.param(name), value)));
}

fn moves(page: &Page) -> Vec<Entry> {
    page.session().run.readers_moves()
}

fn events(page: &Page) -> u64 {
    page.session().run.timeline.borrow().clock().events_fingerprint()
}

/// Five copies and quorums of two: a write on one side of a cut, and a read on the other.
fn with_a_missed_write() -> Page {
    let mut page = staged("04", "leaderless", None, &[("n", 5)]);
    make(&mut page, Choice::Partition(vec![0, 0, 1, 1, 1]));
    ask(&mut page, 0, "write", vec![Argument::Text("X".to_owned())]);
    ask(&mut page, 4, "read", Vec::new());
    page
}

fn has_missed_write(page: &Page) -> bool {
    let timeline = page.session().run.timeline.borrow();
    timeline.fired().iter().any(|fired| fired.bindings.value("newer") == Some("X"))
}

#[test]
fn another_read_quorum_meets_the_same_cut_write_and_read() {
    let mut page = with_a_missed_write();
    let made = moves(&page);
    let now_us = page.session().run.now_us();
    let first = events(&page);
    assert!(has_missed_write(&page));

    set(&mut page, "r", 4);
    assert_eq!((moves(&page), page.session().run.now_us()), (made, now_us));
    assert_eq!(page.setup_title().unwrap(), "5 nodes · N = 5 · R = 4");
    assert!(!has_missed_write(&page) && page.notice().is_none(), "{:?}", page.notice());

    set(&mut page, "r", 2);
    assert_eq!(events(&page), first);
}

#[test]
fn the_new_run_is_the_one_that_compare_shows() {
    let mut compared = with_a_missed_write();
    let difference = Difference::Param { index: compared.param("r"), value: 4 };
    compared.act(Action::Compare(Comparing::Begin(difference)));
    let split = compared.session().comparison.split(&compared.session().run).unwrap();

    let mut page = with_a_missed_write();
    set(&mut page, "r", 4);
    assert_eq!(events(&page), split.there.timeline().clock().events_fingerprint());
}

#[test]
fn reset_gives_a_clean_run_with_the_new_number_and_the_old_run_stays_on_offer() {
    let mut page = with_a_missed_write();
    set(&mut page, "r", 4);
    page.act(Action::BackToOwnRun);
    assert!(has_missed_write(&page));

    set(&mut page, "r", 4);
    page.act(Action::Reset);
    assert_eq!((moves(&page), page.session().run.now_us()), (Vec::new(), 0));
    assert_eq!(page.setup_title().unwrap(), "5 nodes · N = 5 · R = 4");
}

#[test]
fn a_recipient_can_ask_the_same_of_the_senders_moves() {
    let sender = with_a_missed_write();
    let mut page = received(&sender, sender.session().run.source.origin.as_ref());
    set(&mut page, "r", 4);
    assert!(moves(&page) == moves(&sender) && !has_missed_write(&page));
}

#[test]
fn another_seed_keeps_the_moves_and_the_scripts_requests_stay_the_scripts() {
    let mut page = staged("07", "multi-paxos", Some(5), &[]);
    page.play(20_000.0);
    let cut = cut_off(&page, NodeId(1));
    make(&mut page, cut);
    let made = moves(&page);
    assert_eq!(made.len(), 1);

    page.act(Action::Set(Setting::Seed(77)));
    assert_eq!((page.session().run.scenario.seed, moves(&page)), (77, made));
}

#[test]
fn a_number_that_gives_nodes_other_parts_starts_a_clean_run() {
    let mut page = staged("10", "clock-sync", Some(5), &[]);
    make(&mut page, Choice::Crash(NodeId(1)));
    set(&mut page, "servers", 3);
    assert_eq!((moves(&page), page.session().run.now_us()), (Vec::new(), 0));
}

#[test]
fn a_move_that_cannot_be_made_again_is_named_and_no_recipient_is_told_of_it() {
    let mut page = open("04-replication", "stream").unwrap().page;
    page.act(Action::PauseAt(3_000_000));
    step_until(&mut page, |page| !page.in_flight().is_empty());
    let lost = page.in_flight()[0];
    page.intervene(Intervention::Do(Choice::Drop(lost)));
    page.intervene(Intervention::Do(Choice::Crash(NodeId(2))));

    // With a third of the heartbeats, that message has yet to be sent.
    set(&mut page, "heartbeat_ms", 300);
    let named = format!(
        "1 move didn’t carry over: a message from node {} to node {} is dropped (3",
        lost.from, lost.to
    );
    assert!(page.notice().unwrap().starts_with(&named), "{:?}", page.notice());
    assert!(summary(&page).starts_with("Node 2 crashes."), "{}", summary(&page));
}

#[test]
fn a_rule_that_is_switched_late_says_from_when_and_one_press_has_it_from_the_start() {
    let mut page = open("09-distributed-locking", "plain-lease").unwrap().page;
    step_until(&mut page, |page| caption(page).ends_with("decided to write."));
    page.intervene(Intervention::Do(Choice::Pause(HOLDER)));
    page.act(Action::PauseAt(16_300_000));
    page.intervene(Intervention::Do(Choice::Resume(HOLDER)));
    page.act(Action::PauseAt(17_000_000));
    let made = moves(&page);
    assert_eq!((state(&page), page.offer_to_switch_from_start()), ("broken", None));

    set(&mut page, "fence", 1);
    let title = page.setup_title().unwrap();
    assert!(title.starts_with("from 17 s: “The storage checks tokens” on"), "{title}");
    assert!(summary(&page).contains("At 17 s, “The storage checks tokens” is now set to on."));

    let recipient = received(&page, page.session().run.source.origin.as_ref());
    for mut page in [page, recipient] {
        assert_eq!(page.offer_to_switch_from_start(), Some("Replay with the rule on throughout"));
        page.act(Action::SwitchFromStart);
        assert_eq!((&moves(&page), page.session().run.now_us()), (&made, 17_000_000));
        assert_eq!((state(&page), page.offer_to_switch_from_start()), ("holds", None));
        assert_eq!(page.preset().unwrap().name, "Fencing tokens");
    }
}
