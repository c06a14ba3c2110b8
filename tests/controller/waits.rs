//! The run waits where the card says, whichever move the reader has made.

use crate::checked::Checked;
use crate::coaching::{attempt, begin};
use crate::every_lesson::{PATIENCE_MS, in_each_experiment};
use crate::guidance::set_up;
use crate::page::Page;
use faultline::lessons::route::Next;
use faultline::sim::{Choice, Intervention};
use presenter::action::{Action, SPEED_AUTO};
use presenter::controller::experiment::Try;

/// The most presses of Play and moves that an experiment may take.
const TURNS_MAX: usize = 16;

fn is_timed(page: &Page) -> bool {
    attempt(page).waits_every_us(&page.session().run.timeline.borrow()).is_some()
}

/// Makes a move, or else presses Play, and watches through any decision until the run waits.
fn take_turn(page: &mut Page, what: Option<Intervention>) {
    page.act(what.map_or(Action::Play, Action::Do));
    page.watch(PATIENCE_MS, |_| false);
    if page.session().decision().is_some() {
        page.play(PATIENCE_MS);
    }
}

#[test]
fn every_option_of_a_setting_gets_the_same_time_to_take_effect_at_any_speed() {
    let played_us = |value, speed| {
        let mut page = begin("04", "keep-the-writes");
        page.act(Action::Speed(speed));
        let setting = Choice::Param { index: page.param("wait_for"), value };
        take_turn(&mut page, Some(Intervention::Do(setting)));
        assert_eq!(attempt(&page).state, Try::Waiting);
        page.session().run.now_us() - page.session().run.opened_us()
    };

    let right_us = played_us(1, SPEED_AUTO);
    assert!(right_us >= 400_000, "the last batch has to be shipped");
    assert_eq!([played_us(3, SPEED_AUTO), played_us(3, SPEED_AUTO - 1)], [right_us; 2]);
}

#[test]
fn the_waits_are_even_and_enough_to_reach_the_goal() {
    let checked = Checked::default();
    in_each_experiment(|page, experiment| {
        let Some(every_us) = page.coaching(&experiment.id).waits_every_us else { return Ok(()) };
        checked.note();
        set_up(page, experiment);
        for _ in 0..TURNS_MAX {
            let is_setting = matches!(page.due(), Some(Intervention::Do(Choice::Param { .. })));
            take_turn(page, page.due());
            let passed_us = page.session().run.now_us() - page.session().run.opened_us();
            if attempt(page).is_reached() {
                return Ok(());
            }
            if is_timed(page) && !is_setting && !passed_us.is_multiple_of(every_us) {
                return Err(format!("it waits after {passed_us} µs"));
            }
        }
        Err(format!("no wait leads on: {:?}", attempt(page).next))
    });
    checked.assert_some();
}

#[test]
fn show_me_takes_the_run_to_the_right_moment() {
    let checked = Checked::default();
    in_each_experiment(|page, experiment| {
        if page.coaching(&experiment.id).waits_every_us.is_none() {
            return Ok(());
        }
        checked.note();
        set_up(page, experiment);
        for _ in 0..=2 * attempt(page).solution.moves.len() {
            page.act(Action::ShowMe);
            take_turn(page, page.due());
            if attempt(page).is_reached() {
                return Ok(());
            }
            if attempt(page).next == Next::Lost {
                break;
            }
        }
        Err(format!("it ends with {:?}", attempt(page).next))
    });
    checked.assert_some();
}
