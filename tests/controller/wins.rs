//! A win is told in its author's sentence, with the figures of the reader's own run, and rests on a frame
//! that shows it. With `--nocapture`, the sweep prints each sentence.

use crate::acts::{Act, ask, partition, set};
use crate::checked::Checked;
use crate::coaching::{attempt, begin, go, play_until};
use crate::endings;
use crate::every_lesson::{PATIENCE_MS, in_each_experiment};
use crate::page::{Page, tries, views};
use faultline::scenario::measure::named_cell;
use presenter::action::Action;
use presenter::controller::experiment::Instruction;

/// The sentence of a run that has won, after the frames that the page asks for.
pub fn is_told(page: &mut Page) -> Result<String, String> {
    while attempt(page).achievement.is_pending() {
        page.frame();
    }
    let sentence = attempt(page).achievement.sentence().map(str::to_owned);
    sentence.ok_or_else(|| "no sentence of `won` fits the run".to_owned())
}

fn won(id: &str, moves: &[Act]) -> Page {
    let mut page = go("01", id, &moves.iter().map(|one| (0, one.clone())).collect());
    assert!(play_until(&mut page, |page| attempt(page).is_reached()));
    page.watch(PATIENCE_MS, |_| false);
    page
}

fn cell(page: &Page, row: &str) -> String {
    named_cell(&page.session().run.timeline.borrow(), row).unwrap()
}

#[test]
#[ignore = "slow: plays every try that wins"]
fn every_way_to_win_has_its_sentence() {
    in_each_experiment(|page, experiment| {
        let slug = page.lesson().slug.clone();
        page.frame_ms = endings::LONG_FRAME_MS;
        page.act(Action::Solution(experiment.id.clone()));
        page.watch(2.0 * PATIENCE_MS, |_| false);
        let mut told = format!("{slug} {}\n  {}", experiment.id, is_told(page)?);

        let rows = tries(&slug).iter().filter(|row| row.experiment == experiment.id);
        for row in rows.filter(|row| row.expected == "won") {
            let mut page = endings::begin(&slug, experiment);
            endings::play(&mut page, row, &mut String::new())?;
            let sentence = is_told(&mut page).map_err(|why| row.mistake(why).to_string())?;
            if !told.contains(&sentence) {
                told += &format!("\n  {sentence}");
            }
        }
        println!("{told}");
        Ok(())
    });
}

#[test]
#[ignore = "slow: plays each solution with and without its moves"]
fn a_solution_changes_one_of_the_rows_that_its_win_compares() {
    let checked = Checked::default();
    in_each_experiment(|page, experiment| {
        let rows = page.coaching(&experiment.id).compares;
        if rows.is_empty() {
            return Ok(());
        }
        checked.note();

        let cells =
            |suffix| String::from_iter(rows.iter().map(|row| format!("{{{row}{suffix}}}, ")));
        let mut views = (**page.views()).clone();
        for coaching in &mut views.coaching {
            coaching.won = vec![format!("{}|{}", cells(""), cells(" before"))];
        }
        let mut page = Page::with((**page.lesson()).clone(), views);
        page.frame_ms = endings::LONG_FRAME_MS;
        page.act(Action::Solution(experiment.id.clone()));
        page.watch(2.0 * PATIENCE_MS, |_| false);

        let told = is_told(&mut page)?;
        let (after, before) = told.split_once('|').unwrap();
        if after.eq_ignore_ascii_case(before) {
            Err(format!("nothing changes: {after}"))
        } else {
            Ok(())
        }
    });
    checked.assert_some();
}

/// A win of lesson 1 whose card has these sentences.
fn won_saying(id: &str, sentences: &[&str], moves: &[Act]) -> Page {
    let lesson = (**Page::of("01").lesson()).clone();
    let index = lesson.experiments.iter().position(|experiment| experiment.id == id).unwrap();
    let mut views = views("01").clone();
    views.coaching[index].won = sentences.iter().map(|say| (*say).to_owned()).collect();

    let mut page = Page::with(lesson, views);
    page.act(Action::SetUp(id.to_owned()));
    let algorithm = page.session().run.timeline.borrow().setup().algorithm;
    let mut requests = 0;
    for act in moves {
        page.intervene(act.clone().on(algorithm, &mut requests));
    }
    assert!(play_until(&mut page, |page| attempt(page).is_reached()));
    page.watch(PATIENCE_MS, |_| false);
    page
}

#[test]
fn a_cure_is_compared_under_the_readers_own_faults() {
    for reads in [1, 3] {
        let mut moves = vec![set("asks", 0), partition(&[0, 1]), ask(0, "write 7")];
        moves.extend(vec![ask(1, "read"); reads]);
        let say = "{stale reads}, not {stale reads before}";
        let mut page = won_saying("no-stale-read", &[say], &moves);
        assert_eq!(is_told(&mut page), Ok(format!("0, not {reads}")));
    }
}

#[test]
fn without_a_setting_the_run_before_is_the_untouched_one_at_the_same_moment() {
    let say = "{answered}, not {answered before}";
    let mut page = won_saying("minority", &[say], &[partition(&[0, 0, 0, 1, 1])]);

    let mut untouched = begin("01", "minority");
    untouched.act(Action::SeekTime(page.session().run.now_us()));
    let expected = format!("{}, not {}", cell(&page, "answered"), cell(&untouched, "answered"));
    assert_eq!(is_told(&mut page), Ok(expected));
}

#[test]
fn a_sentence_with_a_hole_gives_way_to_the_next_and_the_last_to_the_caption() {
    let moves = [partition(&[0, 0, 0, 1, 1])];
    let mut page = won_saying("minority", &["{absent}", "Cut off: {count}"], &moves);
    assert_eq!(is_told(&mut page), Ok("Cut off: 2".to_owned()));

    let mut page = won_saying("minority", &["{absent}"], &moves);
    assert!(is_told(&mut page).is_err());
    assert!(!attempt(&page).is_telling_win(&page.session().run.timeline.borrow()));
}

#[test]
fn the_figures_stay_those_of_the_win_and_leave_with_it() {
    let mut page = won("price", &[set("asks", 1)]);
    let won_us = attempt(&page).reached.reached_us.unwrap();
    let at_the_win = is_told(&mut page).unwrap();

    page.act(Action::SeekTime(won_us - 1_000));
    assert!(is_told(&mut page).is_err());
    page.act(Action::SeekTime(won_us + 5_000_000));
    assert_eq!(is_told(&mut page), Ok(at_the_win));
    assert!(!attempt(&page).is_telling_win(&page.session().run.timeline.borrow()));
}

#[test]
fn a_win_lingers_as_long_as_its_card_says_and_then_rests() {
    let page = won("minority", &[partition(&[0, 0, 0, 1, 1])]);
    let lingered_us = page.session().run.now_us() - attempt(&page).reached.reached_us.unwrap();

    assert!(lingered_us > 0 && !page.session().view_state.playing);
    assert_eq!(lingered_us, page.coaching("minority").lingers_us);
    assert!(attempt(&page).is_telling_win(&page.session().run.timeline.borrow()));
}

#[test]
fn the_guide_lists_no_arguments_and_says_nothing_twice() {
    let mut page = begin("16", "two-words");
    let mut told = Vec::new();
    while play_until(&mut page, |page| page.due().is_some() || attempt(page).is_reached())
        && let Some(what) = page.due()
    {
        let (experiment, attempt) = page.experiment().unwrap();
        let Instruction { words, how, .. } = Instruction::of(&page, experiment, attempt);
        assert_eq!(how, "", "{words}");
        told.push(words);
        page.intervene(what);
    }
    assert_eq!(told.last().map(String::as_str), Some("Press “Reconnect”."));
}

#[test]
fn a_move_that_was_asked_for_is_named_alone() {
    let mut page = begin("07", "amnesia");
    for expected in
        ["Turn off “Write to disk before answering”.", "Select node 1, and choose “Crash”."]
    {
        page.act(Action::ShowMe);
        let (experiment, attempt) = page.experiment().unwrap();
        let Instruction { words, how, .. } = Instruction::of(&page, experiment, attempt);
        assert_eq!((words.as_str(), how.as_str()), (expected, ""));

        page.intervene(page.due().unwrap());
        page.watch(PATIENCE_MS, |_| false);
    }
}
