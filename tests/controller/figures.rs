//! A figure and the stage are two views of one run.

use crate::page::{Page, passage, root, slugs};
use crate::parallel::all;
use faultline::lessons::source::{Block, read_shaped};
use faultline::sim::{Choice, Intervention, NodeId};
use presenter::action::{Action, PhoneSheet};
use presenter::controller::{Figure, Input, TextPart, UsedPart};
use std::rc::Rc;

const LESSON: &str = "08";
const RUN: &str = "crash-the-leader";
const EXPERIMENT: &str = "crash";
const PATIENCE_MS: f64 = 300_000.0;

/// A part of the election after the leader's crash.
fn election() -> Figure {
    Figure {
        id: "picture-election".to_owned(),
        scenario: RUN.to_owned(),
        start_us: 1_190_000,
        end_us: 1_300_000,
    }
}

fn scroll_to(page: &mut Page, text_part: TextPart) {
    page.tell(Input::InView(text_part, UsedPart::Left));
}

fn at_election() -> Page {
    let mut page = Page::of(LESSON);
    scroll_to(&mut page, TextPart::Figure(election()));
    page
}

fn crash_a_node(page: &mut Page) {
    page.intervene(Intervention::Do(Choice::Crash(NodeId(1))));
    page.act(Action::Pause);
}

/// A lesson's figures, read from its page as the playground reads them.
fn figures(slug: &str) -> Vec<Figure> {
    let (lesson, shape) = read_shaped(&root(), slug).unwrap();
    let figure = |block: usize| {
        let Block::Prose(html) = &lesson.blocks[block] else { panic!("{slug}: {block}") };
        let value = |name: &str| html.split(name).nth(1).unwrap().split('"').nth(1).unwrap();
        Figure {
            id: value(" id").to_owned(),
            scenario: value("data-figure").to_owned(),
            start_us: value("data-start").parse().unwrap(),
            end_us: value("data-end").parse().unwrap(),
        }
    };
    shape.pictures.iter().map(|(block, _)| figure(*block)).collect()
}

#[test]
#[ignore = "slow: reads every lesson again, and plays its figures"]
fn every_figure_brings_up_its_run_and_leads_to_its_end_without_earning_anything() {
    all(&slugs(), |slug| {
        for figure in figures(slug) {
            let what = format!("{slug}: {figure:?}");
            let mut page = Page::of(slug);
            scroll_to(&mut page, TextPart::Figure(figure.clone()));
            let (name, now_us) = page.pictured_moment().expect(&what);
            assert_eq!(name, figure.scenario, "{what}");
            assert!(now_us == figure.end_us && !page.session().view_state.playing, "{what}");

            page.tell(Input::PressFigure(figure.clone(), figure.end_us));
            assert_eq!(page.pictured_moment(), Some((&*figure.scenario, figure.end_us)), "{what}");
            assert!(page.progress().reached.is_empty() && !page.is_readers_run(), "{what}");
            assert_eq!(page.notice(), None, "{what}");
        }
    });
}

#[test]
fn a_figure_rests_at_its_end_and_play_goes_there_from_its_start() {
    let mut page = at_election();
    assert_eq!(page.session().run.now_us(), election().end_us);
    assert_eq!(page.session().view_state.phone_sheet, PhoneSheet::Collapsed);

    page.act(Action::Play);
    assert_eq!(page.session().run.now_us(), election().start_us);
    page.watch(PATIENCE_MS, |page| !page.session().view_state.playing);
    assert_eq!(page.pictured_moment(), Some((RUN, election().end_us)));
    page.play(10_000.0);
    assert!(page.session().run.now_us() > election().end_us);
}

#[test]
fn a_press_goes_to_its_moment_in_either_direction_and_raises_the_dock() {
    let mut page = at_election();
    page.tell(Input::PressFigure(election(), 1_210_000));
    let run = Rc::clone(&page.session().run.timeline);
    for time_us in [1_280_000, 1_200_000] {
        page.tell(Input::PressFigure(election(), time_us));
        assert_eq!(page.pictured_moment(), Some((RUN, time_us)));
    }
    assert!(Rc::ptr_eq(&run, &page.session().run.timeline));
    assert_eq!(page.session().view_state.phone_sheet, PhoneSheet::Expanded);
}

#[test]
fn a_broken_run_is_no_longer_the_figures_and_a_press_puts_it_aside() {
    let mut page = at_election();
    crash_a_node(&mut page);
    let own = Rc::clone(&page.session().run.timeline);
    assert_eq!(page.pictured_moment(), None);
    scroll_to(&mut page, TextPart::Figure(election()));
    assert!(Rc::ptr_eq(&own, &page.session().run.timeline));

    page.tell(Input::PressFigure(election(), 1_250_000));
    assert_eq!(page.pictured_moment(), Some((RUN, 1_250_000)));
    page.act(Action::BackToOwnRun);
    assert_eq!(page.session().run.timeline.borrow().journal(), own.borrow().journal());
}

#[test]
fn an_experiment_is_answered_by_its_solution_or_by_an_earlier_visit_but_not_by_a_bet() {
    let answered = |page: &Page| {
        Vec::from_iter(page.answered_experiments().map(|experiment| experiment.id.clone()))
    };
    let mut page = Page::of(LESSON);
    page.act(Action::Bet(EXPERIMENT.to_owned(), 0));
    assert!(answered(&page).is_empty());
    page.act(Action::Solution(EXPERIMENT.to_owned()));
    assert_eq!(answered(&page), [EXPERIMENT]);

    let mut page = Page::of(LESSON);
    page.controller.progress_mut().reach(EXPERIMENT);
    assert_eq!(answered(&page), [EXPERIMENT]);
}

#[test]
fn a_section_takes_an_untouched_run_from_its_figure_back_to_its_own_opening() {
    let mut page = Page::of("06");
    let from_the_start =
        Figure { scenario: "decided".to_owned(), start_us: 0, end_us: 50_000, ..election() };
    scroll_to(&mut page, TextPart::Figure(from_the_start));
    assert_eq!(page.session().run.now_us(), 50_000);

    scroll_to(&mut page, TextPart::Section(passage("decided")));
    assert_eq!(page.session().run.now_us(), 100_000);
}

#[test]
fn a_run_that_the_text_brings_up_waits_with_its_note_until_something_happens() {
    let mut page = Page::of(LESSON);
    scroll_to(&mut page, TextPart::Section(passage(RUN)));
    assert!(page.awaits_play());
    assert_eq!(page.session().run.said.as_ref().map(|said| &said.say), None);

    crash_a_node(&mut page);
    assert!(!page.awaits_play() && page.session().run.said.is_some());
}
