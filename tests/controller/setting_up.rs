//! Setting an experiment up: the build has done the rehearsing, a long replay is sliced by time, and
//! scrolling back undoes what scrolling has set up.

use crate::checked::Checked;
use crate::every_lesson::in_each_experiment;
use crate::guidance::{follow, set_up};
use crate::page::Page;
use faultline::lessons::route::{Guide, Next};
use faultline::scenario::link;
use presenter::action::{Action, Setting};
use presenter::controller::{Controller, Input};
use std::cell::Cell;
use std::rc::Rc;

#[test]
fn the_first_move_is_the_one_that_the_build_has_found() {
    let page = Page::of("12");
    let lesson = Rc::clone(&page.lesson);
    let mut views = crate::page::views("12").clone();
    let Some(Guide::Route { first, .. }) = &mut views.coaching[0].guide else { panic!("no route") };
    let found = std::mem::replace(first, Next::Unknown);
    assert!(matches!(found, Next::Move(..)));

    let mut page = Page::around(Controller::new(lesson, Rc::new(views), page.topic).unwrap());
    page.act(Action::SetUp(page.lesson.experiments[0].id.clone()));
    assert_eq!(page.attempt.as_ref().unwrap().next, Next::Unknown, "it has rehearsed");
}

thread_local! {
    static NOW_MS: Cell<f64> = const { Cell::new(0.0) };
}

/// A stopwatch on a machine so slow that a second passes between two looks at it.
fn slow_stopwatch() -> f64 {
    NOW_MS.replace(NOW_MS.get() + 1_000.0)
}

#[test]
fn a_long_replay_takes_several_frames_on_a_slow_machine_and_none_on_a_fast_one() {
    let mut page = Page::of("08");
    page.act(Action::SeekTime(60_000_000));
    let steps = page.steps();
    let scenario = page.run.scenario.share(&page.run.timeline.borrow());
    let open = || Input::Act(Action::Open(Box::new(scenario.clone()), "A long run".into()));

    page.controller.handle(open());
    assert!(page.run.opening.is_none());

    page.controller.stopwatch = slow_stopwatch;
    page.controller.handle(open());
    assert!(page.run.opening.is_some() && page.steps() < steps);
    page.act(Action::Point(false));
    assert_eq!(page.steps(), steps);
}

/// The page after it has reloaded itself in this experiment.
fn renewed(page: &Page, id: &str) -> Page {
    let run = link::encode(&page.run.scenario.share(&page.run.timeline.borrow())).unwrap();
    let mut fresh = Page::with((*page.lesson).clone(), (*page.views).clone());
    fresh.tell(Input::Resume(id.to_owned(), format!("#s={run}")));
    fresh
}

#[test]
#[ignore = "slow: plays every experiment again"]
fn an_experiment_earns_its_goal_although_the_page_is_renewed_before_each_move() {
    let checked = Checked::default();
    in_each_experiment(|page, experiment| {
        if !set_up(page, experiment) {
            return Ok(());
        }
        follow(page, |page, what| {
            checked.note();
            let steps = page.steps();
            *page = renewed(page, page.own_experiment().unwrap());
            assert_eq!((page.steps(), &page.notice), (steps, &None), "{}", experiment.id);
            page.intervene(what);
        })?;
        page.progress.reached.get(&experiment.id).map(drop).ok_or_else(|| "no credit".to_owned())
    });
    checked.assert_some();
}

#[test]
fn a_renewal_resumes_no_solution_and_no_experiment_that_has_changed() {
    let mut page = Page::of("01");
    let id = page.lesson.experiments[0].id.clone();
    page.act(Action::Solution(id.clone()));
    assert_eq!(page.own_experiment(), None);

    page.act(Action::Set(Setting::Seed(987)));
    let page = renewed(&page, &id);
    assert!(page.attempt.is_none() && page.run.scenario.seed == 987);
    assert!(page.notice.as_ref().unwrap().contains("start the experiment again"));
}
