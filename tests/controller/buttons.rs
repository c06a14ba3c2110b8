//! In an experiment, the big buttons are moves that its task needs.

use crate::checked::Checked;
use crate::coaching::{attempt, begin};
use crate::every_lesson::in_each_experiment;
use crate::guidance::{follow, set_up};
use crate::page::Page;
use faultline::sim::Intervention;
use faultline::sim::scene::Knob;
use presenter::stage::knobs::{choice, is_offered};

/// The buttons of the scene, whether or not the page shows them.
fn of_scene(page: &Page) -> Vec<Knob> {
    let timeline = page.session().run.timeline.borrow();
    let world = timeline.clock().world();
    let scene = world.algorithm().scene(world, &timeline.record().trace, timeline.now_us());
    scene.knobs.into_iter().filter(|knob| matches!(knob, Knob::Press(_) | Knob::Deed(..))).collect()
}

pub fn shown(page: &Page) -> Vec<Knob> {
    let mut run = page.session().run.handle();
    run.solution = page.pending_solution();
    of_scene(page).into_iter().filter(|knob| is_offered(knob, &run)).collect()
}

fn label(knob: &Knob) -> String {
    match knob {
        Knob::Press(press) => press.label.clone(),
        Knob::Deed(label, _) => label.clone(),
        other => panic!("{other:?}"),
    }
}

fn labels(page: &Page) -> Vec<String> {
    shown(page).iter().map(label).collect()
}

#[test]
fn a_task_shows_its_own_buttons_and_the_others_return_at_its_goal() {
    assert_eq!(labels(&begin("01", "proof")), ["Write 7 at node 0", "Read at node 1"]);
    for (lesson, id) in [("06", "disagree"), ("10", "uneven-links"), ("16", "count-once")] {
        assert_eq!(labels(&begin(lesson, id)), [""; 0], "{lesson} {id}");
    }

    let mut page = begin("01", "lost");
    assert_eq!(labels(&page), ["Write 7 at node 0", "Write 7 at node 1"]);
    follow(&mut page, Page::intervene).unwrap();
    assert!(labels(&page).contains(&"Read at node 1".to_owned()));
}

#[test]
fn no_button_of_a_lessons_experiment_is_a_deed_that_its_goal_rules_out() {
    let checked = Checked::default();
    in_each_experiment(|page, experiment| {
        set_up(page, experiment);
        if !page.beats().is_empty() {
            return Ok(());
        }
        let spoils = |knob: &&Knob| {
            checked.note();
            let mut run = page.session().run.timeline.borrow().fork();
            let press = Intervention::Do(choice(knob, None, run.clock().world()).unwrap());
            let is_own = attempt(page).solution.moves.contains(&press);
            let is_done = run.intervene(press).is_ok();
            let standing = attempt(page).objective.standing(&run, page.session().run.opened_us());
            is_done && !is_own && standing.excluded.is_some()
        };
        shown(page).iter().find(spoils).map(label).map_or(Ok(()), Err)
    });
    checked.assert_some();
}

#[test]
fn an_outage_keeps_the_operators_wrong_options() {
    let page = begin("outages/dynamodb", "restore-service");
    assert!(labels(&page).contains(&"Crash Metadata".to_owned()));
}
