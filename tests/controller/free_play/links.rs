//! A link tells its story.

use super::examples::open;
use super::{caption, cut_off, has_opening, make, state, watch};
use crate::every_lesson::in_each_lesson;
use crate::page::Page;
use crate::what_if::ask;
use faultline::scenario::challenge::Extras;
use faultline::scenario::link::{self, Origin};
use faultline::sim::{Argument, Choice, Intervention, NodeId};
use presenter::action::Action;
use presenter::controller::Input;

pub fn received(sender: &Page, origin: Option<&Origin>) -> Page {
    let scenario = sender.session().run.scenario.share(&sender.session().run.timeline.borrow());
    let text = link::encode_from(&scenario, &Extras::default(), origin).unwrap();
    let mut page = Page::of(&sender.lesson().slug);
    page.tell(Input::Address(format!("#s={text}")));
    page
}

fn with_a_stale_read() -> Page {
    let mut page = Page::of("01");
    make(&mut page, Choice::Partition(vec![0, 1]));
    page
}

#[test]
fn the_recipient_sees_the_senders_verdict_marks_and_answer_and_can_watch_them_come_about() {
    in_each_lesson(|slug| {
        if !has_opening(slug) {
            return Vec::new();
        }
        let mut sender = Page::of(slug);
        let cut = cut_off(&sender, NodeId(1));
        make(&mut sender, cut);
        make(&mut sender, Choice::Crash(NodeId(0)));
        let stage_mode = |page: &Page| {
            let words = (caption(page).to_owned(), page.notice().map(str::to_owned));
            (page.session().run.now_us(), page.verdict(), page.session().own_faults_us(), words)
        };

        let mut page = received(&sender, sender.session().run.source.origin.as_ref());
        let at_first = stage_mode(&page);
        page.act(Action::WatchFromStart);
        assert!(page.session().run.now_us() <= sender.session().own_faults_us()[0]);
        watch(&mut page);

        let wrong =
            [at_first, stage_mode(&page)].into_iter().filter(|seen| *seen != stage_mode(&sender));
        wrong.map(|seen| format!("{seen:?}, not {:?}", stage_mode(&sender))).collect()
    });
}

#[test]
fn only_a_link_with_a_known_origin_says_whose_moves_they_were() {
    let sender = with_a_stale_read();
    let words = "A partition separates node 0 from node 1. A client got a wrong answer.";
    for (origin, lead) in [
        (sender.session().run.source.origin.as_ref(), "The sender’s moves:"),
        (None, "In this run:"),
    ] {
        let page = received(&sender, origin);
        let link_summary = page.link_summary().unwrap();
        assert_eq!(
            (link_summary.lead, &*link_summary.words, state(&page)),
            (lead, words, "broken")
        );
    }

    let page = received(&sender, Some(&Origin::of_scenario("no-such-run")));
    assert_eq!((page.link_summary().unwrap().lead, &page.notice()), ("In this run:", &None));
}

#[test]
fn a_scripted_fault_is_not_the_senders() {
    let mut sender = Page::of("12");
    sender.play(60_000.0);
    let page = received(&sender, sender.session().run.source.origin.as_ref());
    assert_eq!(
        (page.link_summary().unwrap().lead, page.session().own_faults_us().len()),
        ("In this run:", 0)
    );
}

#[test]
fn a_link_from_an_experiment_has_that_experiments_promise() {
    let mut sender = Page::of("01");
    sender.act(Action::Solution("price".to_owned()));
    watch(&mut sender);
    assert_eq!(
        received(&sender, sender.session().run.source.origin.as_ref()).session().panels.promise,
        sender.session().panels.promise
    );
}

#[test]
fn the_recap_goes_once_the_recipient_makes_a_move() {
    let sender = with_a_stale_read();
    let mut page = received(&sender, sender.session().run.source.origin.as_ref());
    make(&mut page, Choice::Heal);
    assert_eq!(page.link_summary(), None);
}

#[test]
fn a_recap_that_counts_moves_can_list_them_all() {
    let mut sender = with_a_stale_read();
    let listed = |sender: &Page| {
        received(sender, sender.session().run.source.origin.as_ref())
            .link_summary()?
            .all_moves
            .clone()
    };
    assert_eq!(listed(&sender), None);

    make(&mut sender, Choice::Heal);
    for node in [1, 0].map(NodeId) {
        make(&mut sender, Choice::Crash(node));
        make(&mut sender, Choice::Restart(node));
    }
    assert_eq!(listed(&sender).unwrap()[2..4], ["Node 1 crashes.", "Node 1 restarts."]);
    assert!(summary(&sender).contains(" Then 3 more moves. Node 0 restarts. "));
}

#[test]
fn the_answer_to_a_fault_is_not_told_once_a_later_move_has_outdated_it() {
    let mut sender = Page::of("08");
    make(&mut sender, Choice::Crash(NodeId(1)));
    let answer = sender.session().run.timeline.borrow().consequences()[0].says.clone();
    assert!(summary(&sender).ends_with(&answer));

    ask(&mut sender, 0, "write", vec![Argument::Number(7)]);
    assert!(!summary(&sender).contains(&answer));
}

/// What the recipient of a page's run reads of its moves.
pub fn summary(sender: &Page) -> String {
    let page = received(sender, sender.session().run.source.origin.as_ref());
    page.link_summary().unwrap().words.clone()
}

#[test]
fn a_setting_that_was_changed_and_changed_back_is_told_with_its_times() {
    let mut reader = open("19-circuit-breaker", "healthy").unwrap();
    for (time_us, step) in [(3_000_000, "service=failing"), (11_000_000, "service=healthy")] {
        reader.page.act(Action::PauseAt(time_us));
        reader.take(step).unwrap();
    }
    reader.page.act(Action::PauseAt(16_000_000));

    let words = summary(&reader.page);
    let outage = "At 3 s, the service is now failing. At 11 s, the service is now healthy. ";
    assert!(words.starts_with(outage), "{words}");
}

#[test]
fn repeated_moves_are_counted_at_one_instant_and_over_time() {
    for wait_us in [0, 50_000] {
        let mut sender = open("04-replication", "three-leaders").unwrap().page;
        for _ in 0..5 {
            sender.act(Action::PauseAt(sender.session().run.now_us() + wait_us));
            let jump = Choice::ClockJump { node: NodeId(1), by_us: 100_000 };
            sender.intervene(Intervention::Do(jump));
        }
        assert!(summary(&sender).contains(" 100 ms (5 times). "), "{}", summary(&sender));
    }

    let mut sender = open("18-rate-limiting", "token-bucket").unwrap().page;
    for _ in 0..2 {
        ask(&mut sender, 1, "send", vec![Argument::Number(10)]);
    }
    assert!(summary(&sender).starts_with("Client A tries to send 10 requests (twice). "));
}
