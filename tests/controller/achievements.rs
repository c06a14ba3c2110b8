//! A win shows what it has achieved, and the figures are those of the reader's own run.

use crate::acts::{Act, ask, partition, set};
use crate::checked::Checked;
use crate::coaching::go;
use crate::coaching::{attempt, begin, play_until};
use crate::page::Page;
use faultline::lessons::Experiment;
use faultline::scenario::measure::named_cell;
use presenter::action::Action;
use presenter::controller::achievement::{Change, LeftOut};

/// Hands over the frames that the page asks for after a win.
fn achieved(page: &mut Page) -> Option<(LeftOut, Vec<Change>)> {
    while page.session().wants_frames() {
        page.frame();
    }
    attempt(page).achievement.result().map(|(left_out, changes)| (left_out, changes.to_vec()))
}

fn won(id: &str, moves: &[Act]) -> Page {
    let mut page = go("01", id, &moves.iter().map(|one| (0, one.clone())).collect());
    assert!(play_until(&mut page, |page| attempt(page).is_reached()));
    page
}

fn cell(page: &Page, row: &str) -> String {
    named_cell(&page.session().run.timeline.borrow(), row).unwrap()
}

/// A win shows the figures of its run, and one of them has changed.
pub fn shows_its_figures(
    page: &mut Page,
    experiment: &Experiment,
    checked: &Checked,
) -> Result<(), String> {
    let rows = page.coaching(&experiment.id).compares;
    if rows.is_empty() {
        return Ok(());
    }
    checked.note();
    // A run that still plays would ask for frames without end.
    if page.session().view_state.playing {
        return Err("the run has not paused".to_owned());
    }

    let (_, changes) = achieved(page).ok_or("nothing is compared")?;
    for (row, change) in rows.iter().zip(&changes) {
        let in_run = cell(page, row);
        if change.after != in_run {
            return Err(format!("{row} is {in_run}, and not {}", change.after));
        }
    }
    let has_changed = changes.iter().any(|change| change.before != change.after);
    if has_changed { Ok(()) } else { Err(format!("nothing changes: {changes:?}")) }
}

#[test]
fn a_cure_is_compared_under_the_readers_own_faults() {
    for reads in [1, 3] {
        let mut moves = vec![set("asks", 0), partition(&[0, 1]), ask(0, "write 7")];
        moves.extend(vec![ask(1, "read"); reads]);
        let (left_out, changes) = achieved(&mut won("no-stale-read", &moves)).unwrap();

        let stale =
            Change { label: "stale reads".into(), before: reads.to_string(), after: "0".into() };
        assert_eq!((left_out, &changes[0]), (LeftOut::Settings, &stale));
    }
}

#[test]
fn without_a_setting_the_run_before_is_the_untouched_one_at_the_same_moment() {
    let mut page = won("minority", &[partition(&[0, 0, 0, 1, 1])]);
    let (left_out, changes) = achieved(&mut page).unwrap();

    let mut untouched = begin("01", "minority");
    untouched.act(Action::SeekTime(page.session().run.now_us()));
    assert_eq!(left_out, LeftOut::Moves);
    assert_eq!(changes[0].before, cell(&untouched, "answered"));
    assert_eq!(changes[0].after, cell(&page, "answered"));
}

#[test]
fn the_figures_stay_those_of_the_win_and_leave_with_it() {
    let mut page = won("price", &[set("asks", 1)]);
    let won_us = page.session().run.now_us();
    let at_the_win = achieved(&mut page);
    assert!(at_the_win.is_some());

    page.act(Action::SeekTime(won_us - 1_000));
    assert_eq!(achieved(&mut page), None);
    page.act(Action::SeekTime(won_us + 5_000_000));
    assert_eq!(achieved(&mut page), at_the_win);
}
