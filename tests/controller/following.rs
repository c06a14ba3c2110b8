//! The picture follows the text, and never takes away what the reader is busy with.

use crate::page::{Page, passage, slugs};
use faultline::scenario::link;
use faultline::sim::{Choice, Intervention, NodeId};
use presenter::action::{Action, PhoneSheet, Walking};
use presenter::controller::promise::Verdict;
use presenter::controller::{Effect, Input, TextPart, UsedPart};
use std::rc::Rc;

const LESSON: &str = "08";
const RUN: &str = "crash-the-leader";
const BET: &str = "crash";

fn scroll_to(text_part: TextPart) -> Input {
    Input::InView(text_part, UsedPart::Left)
}

fn section(name: &str) -> Input {
    scroll_to(TextPart::Section(passage(name)))
}

fn listing(preset: &str, scenario: &str) -> Input {
    scroll_to(TextPart::Rules { preset: preset.to_owned(), scenario: scenario.to_owned() })
}

fn bet() -> Input {
    scroll_to(TextPart::Card(BET.to_owned()))
}

fn crash_a_node(page: &mut Page) {
    page.intervene(Intervention::Do(Choice::Crash(NodeId(0))));
}

fn come_to_rest(page: &mut Page) {
    page.watch(120_000.0, |page| !page.session().view_state.playing);
    assert!(!page.session().view_state.playing);
}

/// The first experiment at its goal, with a lost bet.
fn won() -> Page {
    let mut page = Page::of(LESSON);
    page.act(Action::Bet(BET.to_owned(), 0));
    assert_eq!(page.bet_answer(0), None);
    page.intervene(page.due().unwrap());
    come_to_rest(&mut page);
    assert!(page.session().attempt().unwrap().is_reached());
    page
}

#[test]
fn scrolling_down_and_up_shows_each_passages_run_at_rest_and_does_nothing_else() {
    let mut page = Page::of(LESSON);
    let opening = page.session().run.source.name.clone();

    page.tell(bet());
    assert!(page.experiment().is_some_and(|(experiment, _)| page.waits_for_bet(experiment)));
    assert!(page.begun_attempt().is_none());
    page.tell(section(RUN));
    assert_eq!(page.followed_run(), Some(RUN));
    assert!(!page.session().view_state.playing);
    page.tell(scroll_to(TextPart::Opening));
    assert_eq!(page.followed_run(), opening.as_deref());

    assert_eq!(page.session().view_state.phone_sheet, PhoneSheet::Collapsed);
    let is_quiet = |effect: &Effect| matches!(effect, Effect::Stop(_) | Effect::ScrollToTop);
    assert!(page.effects.iter().all(is_quiet), "{:?}", page.effects);
    assert!(page.waits_for_bet(page.lesson().experiment(BET).unwrap()));
}

#[test]
fn a_busy_reader_keeps_their_run_until_show_this_resumes_the_following() {
    let mut sender = Page::of(LESSON);
    let opening = sender.session().run.source.name.clone().unwrap();
    // The link to an untouched run opens as the lesson's own.
    crash_a_node(&mut sender);
    let sent =
        link::encode(&sender.session().run.scenario.share(&sender.session().run.timeline.borrow()))
            .unwrap();

    for (what, inputs) in [
        ("sent", vec![Input::Address(format!("#s={sent}"))]),
        ("a tour", vec![Input::Act(Action::Tour), Input::Act(Action::Pause)]),
    ] {
        let mut page = Page::of(LESSON);
        inputs.into_iter().for_each(|input| page.tell(input));
        let kept = Rc::clone(&page.session().run.timeline);
        for scroll in [section(RUN), bet(), scroll_to(TextPart::Opening)] {
            page.tell(scroll);
            assert!(Rc::ptr_eq(&kept, &page.session().run.timeline), "{what}");
        }

        page.tell(Input::ShowThis(passage(RUN)));
        assert_eq!(page.followed_run(), Some(RUN), "{what}");
        page.tell(scroll_to(TextPart::Opening));
        assert_eq!(page.followed_run(), Some(opening.as_str()), "{what}");
    }
}

#[test]
fn a_changed_run_stays_beside_its_own_name_and_its_pseudocode() {
    let mut page = Page::of(LESSON);
    page.tell(section("leader-of-three"));
    crash_a_node(&mut page);
    let own = Rc::clone(&page.session().run.timeline);

    for scroll in [section("leader-of-three"), listing("raft", "three-elect")] {
        page.tell(scroll);
        assert!(Rc::ptr_eq(&own, &page.session().run.timeline));
    }
    page.tell(listing("bully", "bully-elects"));
    assert_eq!(page.followed_run(), Some("bully-elects"));
}

#[test]
fn a_listing_replaces_the_lessons_other_runs_of_its_algorithm() {
    let mut page = Page::of(LESSON);
    page.tell(section(RUN));
    assert!(!page.illustrates("raft", "three-elect"));

    page.tell(listing("raft", "three-elect"));
    assert_eq!(page.followed_run(), Some("three-elect"));
    assert!(page.illustrates("raft", "three-elect"));
}

#[test]
fn a_playing_run_gives_way_once_its_passage_has_left_the_screen() {
    let mut page = Page::of(LESSON);
    crash_a_node(&mut page);
    page.tell(Input::InView(TextPart::Section(passage(RUN)), UsedPart::InView));
    assert!(page.session().view_state.playing);

    page.tell(section(RUN));
    assert_eq!(page.followed_run(), Some(RUN));
    assert!(!page.session().view_state.playing && page.way_back().is_some());
}

#[test]
fn a_received_run_gives_way_once_it_has_been_watched() {
    let sender = won();
    let sent =
        link::encode(&sender.session().run.scenario.share(&sender.session().run.timeline.borrow()))
            .unwrap();
    let mut page = Page::of(LESSON);
    page.tell(Input::Address(format!("#s={sent}")));
    page.tell(section(RUN));
    assert!(page.session().run.source.is_shared());

    page.act(Action::WatchFromStart);
    come_to_rest(&mut page);
    page.tell(section(RUN));
    assert_eq!(page.followed_run(), Some(RUN));
    page.act(Action::BackToOwnRun);
    assert!(page.link_summary().is_some());
}

#[test]
fn every_card_brings_up_its_scene_and_neither_earns_nor_answers_anything() {
    // An outage's page has one story, which holds its picture.
    for slug in slugs().into_iter().filter(|slug| !slug.starts_with("outages/")) {
        let mut page = Page::of(slug);
        let lesson = Rc::clone(page.lesson());
        for (index, experiment) in lesson.experiments.iter().enumerate() {
            let id = &experiment.id;
            page.tell(scroll_to(TextPart::Card(id.clone())));
            assert_eq!(
                page.session().run.source.name.as_ref(),
                Some(&experiment.scenario),
                "{slug} {id}"
            );
            assert!(page.bet_answer(index).is_none() && page.way_back().is_none(), "{slug} {id}");
            assert!(page.progress().reached.is_empty(), "{slug} {id}");
        }
    }
}

#[test]
fn a_bet_keeps_its_verdict_in_the_next_visit_but_not_before_an_audience() {
    let mut watcher = Page::of(LESSON);
    watcher.act(Action::Bet(BET.to_owned(), 0));
    let undecided = watcher.progress().clone();
    watcher.act(Action::Solution(BET.to_owned()));
    come_to_rest(&mut watcher);
    let mut of_earlier_release = undecided.clone();
    of_earlier_release.reach(BET);

    for (progress, answer) in [
        (undecided, None),
        (won().progress().clone(), Some(1)),
        (watcher.progress().clone(), Some(1)),
        (of_earlier_release, Some(1)),
    ] {
        let mut page = Page::of(LESSON);
        *page.controller.progress_mut() = progress;
        assert_eq!(page.bet_answer(0), answer);
        page.tell(Input::Presenting(true));
        assert_eq!(page.bet_answer(0), None);
    }
}

#[test]
fn a_section_that_shows_the_scene_of_an_open_bet_neither_answers_nor_earns_it() {
    let mut checked = 0;
    for slug in ["01", "04", "08", "09", "12"] {
        let mut page = Page::of(slug);
        let opening = page.session().run.source.name.clone();
        for experiment in page.lesson().experiments.clone() {
            if experiment.bet.is_none() || opening.as_ref() == Some(&experiment.scenario) {
                continue;
            }
            page.tell(section(&experiment.scenario));
            let id = &experiment.id;
            assert!(!matches!(page.verdict(), Some(Verdict::NotPromised(_))), "{slug} {id}");
            assert!(page.waits_for_bet(&experiment), "{slug} {id}");
            checked += 1;
        }
    }
    assert!(checked > 0);
}

#[test]
fn a_tour_says_when_it_changes_runs() {
    let mut changes = 0;
    for lesson in ["23", "24", "25", "26"] {
        let mut page = Page::of(lesson);
        page.controller.env_mut().reduces_motion = true;
        page.act(Action::Tour);
        assert!(!page.story_step().unwrap().starts_again);

        while page.can_go_on() {
            let before = page.session().run.source.name.clone();
            page.act(Action::Walk(Walking::Next));
            if page.session().run.source.name != before {
                assert!(page.story_step().unwrap().starts_again, "{lesson}");
                changes += 1;
            }
        }
    }
    assert!(changes > 0);
}
