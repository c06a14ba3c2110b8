//! Hints and steps ask for Play only where a move does not play out by itself.

use crate::checked::Checked;
use crate::every_lesson::in_each_experiment;
use crate::guidance::set_up;
use crate::page::root;
use std::fs;

/// The hint of an experiment, as its lesson's file has it.
fn hint(slug: &str, id: &str) -> String {
    let text = fs::read_to_string(root().join(slug).join("lesson.md")).unwrap();
    let opening = format!("::: experiment {id}");
    let mut block = text.lines().skip_while(|line| *line != opening);
    block.find_map(|line| line.strip_prefix("hint = ")).unwrap().to_owned()
}

/// Whether it asks for Play after something else. Before the first move, the run does wait for it.
fn asks_for_play(text: &str) -> bool {
    let words = text.split(|sign: char| !sign.is_alphabetic()).filter(|word| !word.is_empty());
    words.skip(1).any(|word| word.eq_ignore_ascii_case("play"))
}

#[test]
#[ignore = "slow: plays every experiment again"]
fn nobody_is_told_to_press_play_after_a_move_that_plays_out() {
    let checked = Checked::default();
    in_each_experiment(|page, experiment| {
        set_up(page, experiment);
        if page.session().view_state.is_paused
            || page.session().run.timeline.borrow().clock().is_manual()
        {
            return Ok(());
        }

        checked.note();
        let texts = [hint(&page.lesson().slug, &experiment.id), experiment.steps.join(". ")];
        texts.into_iter().find(|text| asks_for_play(text)).map_or(Ok(()), Err)
    });
    checked.assert_some();
}
