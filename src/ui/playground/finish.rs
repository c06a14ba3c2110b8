//! How far the reader is in the core: what is left, and the score at its end.

use crate::lessons::Experiment;
use crate::lessons::progress::{Outline, Progress};
use crate::scenario::words::count;
use crate::ui::browser::page;
use presenter::controller::Controller;

/// The id of the box, which the page writer has made.
const END: &str = "end-of-the-core";

/// Whether the reader has reached the core's goals. The home page judges a lesson in the same way.
fn is_finished(state: &Controller) -> bool {
    state.views().core.as_ref().is_some_and(|core| core.is_done(state.progress()))
}

/// Whether an experiment belongs to a core whose goals the reader has all reached.
pub fn is_core_done(state: &Controller, experiment: &Experiment) -> bool {
    let mut in_core = state.views().core.iter().flat_map(|core| &core.experiments);
    // An audience doesn't share the presenter's progress.
    in_core.any(|(id, _)| *id == experiment.id) && is_finished(state) && !state.is_presenting()
}

/// Fills in the line above the text, and the box at the end of the core.
pub fn show_in_text(state: &Controller) {
    let Some(core) = &state.views().core else { return };
    let Some(end) = element(END) else { return };
    // The attribute's name is a valid one, so this can't fail.
    let _ = end.toggle_attribute_with_force("data-finished", is_finished(state));

    let experiments = core.experiments.len();
    let questions = core.questions.len();
    let reached = core.reached(state.progress()).filter(|is_reached| *is_reached).count();
    let answered =
        core.questions.iter().filter(|(id, _)| state.progress().answers.contains_key(id)).count();
    write("score-goals", &format!("{reached} of {experiments}"));
    write("score-bets", &bets_won(state, core));
    let right = right_first_tries(core, state.progress());
    write("score-answers", &score(right, answered));

    // A core that has grown since the reader finished it stays finished.
    let experiments_left = if is_finished(state) { 0 } else { experiments - reached };
    write("left-in-the-core", &what_is_left(experiments_left, questions - answered));
}

/// "2 of 3", of the bets that were placed and have been decided.
fn bets_won(state: &Controller, core: &Outline) -> String {
    let experiments = core.experiments.iter().enumerate();
    let verdicts: Vec<bool> = experiments
        .filter_map(|(index, (id, _))| Some(state.placed_bet(id)? == state.bet_answer(index)?))
        .collect();
    score(verdicts.iter().filter(|is_won| **is_won).count(), verdicts.len())
}

/// What the reader hasn't tried doesn't count against them.
fn score(right: usize, tried: usize) -> String {
    if tried == 0 { "–".to_owned() } else { format!("{right} of {tried}") }
}

fn right_first_tries(core: &Outline, progress: &Progress) -> usize {
    core.questions.iter().filter(|(id, right)| progress.is_first_try(id, *right)).count()
}

fn what_is_left(experiments: usize, questions: usize) -> String {
    match (experiments as u64, questions as u64) {
        (0, 0) => "✓ Finished".to_owned(),
        (0, questions) => format!("{} left", count(questions, "question")),
        (experiments, 0) => format!("{} left", count(experiments, "experiment")),
        (experiments, questions) => {
            format!("{}, {} left", count(experiments, "experiment"), count(questions, "question"))
        }
    }
}

fn element(id: &str) -> Option<web_sys::Element> {
    page::document()?.get_element_by_id(id)
}

/// This is called in every frame, so it writes only what has changed. It compares with an attribute,
/// because the browser may have translated the text.
fn write(id: &str, words: &str) {
    let Some(place) = element(id) else { return };
    if place.get_attribute("data-words").as_deref() != Some(words) {
        page::mark(&place, "data-words", words);
        place.set_text_content(Some(words));
    }
}
