//! Presentation mode: the audience's bets, and the clicker.

use crate::every_lesson::{PATIENCE_MS, in_each_lesson};
use crate::guidance::follow;
use crate::page::Page;
use faultline::sim::{Choice, Intervention, NodeId};
use presenter::action::{Action, Walking};
use presenter::controller::{Effect, Input, MovePlace};

#[test]
fn an_audience_is_asked_each_time_and_leaves_the_lecturers_bet_alone() {
    let mut page = Page::of("01");
    let first = page.lesson().experiments[0].clone();
    let id = || first.id.clone();
    page.act(Action::Bet(id(), 0));
    follow(&mut page, Page::intervene).unwrap();

    page.tell(Input::Presenting(true));
    assert!(!page.waits_for_bet(&first), "what is under way goes on");
    for _ in 0..2 {
        page.act(Action::SetUp(id()));
        assert!(page.waits_for_bet(&first));
        page.act(Action::Bet(id(), 1));
        assert!(!page.waits_for_bet(&first));
        assert_eq!(page.placed_bet(&id()), Some(1));
    }

    page.tell(Input::Presenting(false));
    assert_eq!(page.placed_bet(&id()), Some(0));
}

fn presented(lesson: &str) -> Page {
    let mut page = Page::of(lesson);
    page.tell(Input::Presenting(true));
    page
}

fn click(page: &mut Page, action: Action, patience_ms: f64) {
    page.act(action);
    page.watch(patience_ms, |_| false);
}

fn experiment_index(page: &Page) -> Option<usize> {
    page.session().attempt().map(|attempt| attempt.index)
}

/// Clicks through a lesson, and returns what was not shown on the way.
fn click_through(lesson: &str, patience_ms: f64) -> Vec<String> {
    const CLICKS_MAX: usize = 150;
    let mut page = presented(lesson);
    let lesson = page.lesson().clone();
    let mut wrong = Vec::new();

    click(&mut page, Action::ClickForward, patience_ms);
    if page.session().tour().is_none() && !lesson.tour.is_empty() {
        wrong.push("the first click starts no tour".to_owned());
    }
    for _ in 0..CLICKS_MAX {
        if page.session().attempt().is_none() {
            click(&mut page, Action::ClickForward, patience_ms);
        }
    }

    for (index, experiment) in lesson.experiments.iter().enumerate() {
        let is_over = |page: &Page| {
            let Some(attempt) = page.session().attempt() else { return false };
            // No worker runs a search here, and no page reads a history.
            (attempt.is_reached() && page.session().decision().is_none())
                || page.session().explore.is_running()
                || (experiment.history.is_some() && attempt.is_solution)
        };
        for _ in 0..CLICKS_MAX {
            if !is_over(&page) {
                click(&mut page, Action::ClickForward, patience_ms);
            }
        }
        if experiment_index(&page) != Some(index) || !is_over(&page) {
            wrong.push(format!("{}: the clicker doesn't lead to its goal", experiment.id));
            break;
        }
        page.act(Action::ClickForward);
    }
    wrong
}

#[test]
fn the_clicker_leads_through_the_tour_and_to_each_goal() {
    assert_eq!(click_through("01", PATIENCE_MS), [""; 0]);
}

#[test]
#[ignore = "slow: plays every tour and experiment twice"]
fn the_clicker_leads_through_every_lesson_however_soon_it_is_pressed() {
    in_each_lesson(|slug| [PATIENCE_MS, 1_000.0].map(|wait| click_through(slug, wait)).concat());
}

#[test]
fn the_clicker_places_no_bet_and_goes_back_the_way_that_it_came() {
    let mut page = presented("01");
    let first = page.lesson().experiments[0].clone();
    let moves = |page: &Page| page.session().run.readers_moves().len();
    page.act(Action::SetUp(page.lesson().experiments[1].id.clone()));
    page.act(Action::ClickBack);
    assert_eq!(experiment_index(&page), Some(0));
    assert_eq!(page.next_move_place(), Some(MovePlace::Play), "no answer has the focus");

    page.act(Action::ClickForward);
    assert!(!page.waits_for_bet(&first));
    assert_eq!(page.placed_bet(&first.id), None);
    click(&mut page, Action::ClickForward, PATIENCE_MS);
    assert_eq!(moves(&page), 1);

    page.act(Action::ClickBack);
    assert_eq!(moves(&page), 0);
    page.act(Action::ClickBack);
    assert!(page.waits_for_bet(&first));
    page.act(Action::ClickBack);
    assert!(page.session().tour().is_some());
}

#[test]
fn one_click_too_many_and_one_back_return_to_the_result() {
    let mut page = presented("01");
    page.act(Action::SetUp(page.lesson().experiments[0].id.clone()));
    follow(&mut page, Page::intervene).unwrap();
    let moves = page.session().run.readers_moves();

    page.act(Action::ClickForward);
    assert_eq!(experiment_index(&page), Some(1));
    page.act(Action::ClickBack);
    assert!(page.session().attempt().unwrap().is_reached());
    assert_eq!(page.session().run.readers_moves(), moves);
}

#[test]
fn the_clicker_takes_a_wrong_move_back_and_reaches_the_goal() {
    let mut page = presented("01");
    page.act(Action::SetUp(page.lesson().experiments[0].id.clone()));
    page.intervene(Intervention::Do(Choice::Crash(NodeId(1))));

    let has_won = (0..30).any(|_| {
        click(&mut page, Action::ClickForward, PATIENCE_MS);
        page.session().attempt().unwrap().is_reached()
    });
    assert!(has_won);
    assert_eq!(experiment_index(&page), Some(0));
}

#[test]
fn after_taking_over_at_the_last_station_the_clicker_opens_the_first_experiment() {
    let mut page = presented("13");
    click(&mut page, Action::ClickForward, PATIENCE_MS);
    while page.can_go_on() {
        click(&mut page, Action::ClickForward, PATIENCE_MS);
    }
    assert!(page.session().tour().is_some());

    page.act(Action::Walk(Walking::Leave));
    page.act(Action::ClickForward);
    assert_eq!(experiment_index(&page), Some(0));
}

#[test]
fn a_presentation_leaves_the_lab_and_gives_it_back() {
    let mut lesson = Page::of("01");
    lesson.act(Action::Lab(true));
    for mut page in [lesson, Page::of_sandbox("08")] {
        page.effects.clear();
        page.tell(Input::Presenting(true));
        assert!(!page.session().panels.is_lab && page.session().open_tool().is_none());
        page.act(Action::Reset);
        page.tell(Input::Presenting(false));
        assert!(page.session().panels.is_lab);
        assert!(!page.effects.iter().any(|effect| matches!(effect, Effect::RememberLab(_))));
    }

    let mut page = Page::of("01");
    page.tell(Input::Presenting(true));
    page.tell(Input::Presenting(false));
    assert!(!page.session().panels.is_lab);
}
