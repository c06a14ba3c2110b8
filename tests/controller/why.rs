//! "Why?" replays the reader's own run. With `--nocapture`, the tests here and in `solutions` print
//! every answer.

use crate::coaching::{attempt, begin, cut_off, play_until};
use crate::guidance::follow;
use crate::page::Page;
use faultline::lessons::Experiment;
use faultline::lessons::goal::{Condition, occurrences};
use faultline::sim::{Choice, Intervention, NodeId};
use presenter::action::{Action, Exploring, Highlight, Walking};
use presenter::controller::why::{IN_GENERAL, MATTERED, STOPS_MAX};

/// What gives away a stop that reads like a program's log.
const LOG_WORDS: &[&str] =
    &["timer “", "the request “", "follows the rule", "events into the run", "too long to test"];

/// Whether a sentence says again what the one before it has said: "A crashes. A crashes, and…".
fn is_doubled(stop: &str) -> bool {
    let sentences = Vec::from_iter(stop.split(". "));
    sentences.windows(2).any(|pair| pair[1].starts_with(pair[0]))
}

/// Whether it lists a request's arguments: "(to: 2, amount: 40)".
fn has_raw_arguments(stop: &str) -> bool {
    let mut first_words = stop.split('(').skip(1).filter_map(|rest| rest.split(' ').next());
    first_words.any(|word| word.ends_with(':') && !word.contains(')'))
}

/// What makes a stop unfit for a lesson.
fn flaw(stop: &str, page: &Page) -> Option<&'static str> {
    let has_field = stop.contains("It sets ") && stop.contains(" = ") || stop.contains("changes “");
    if has_field || has_raw_arguments(stop) || LOG_WORDS.iter().any(|raw| stop.contains(raw)) {
        Some("reads like a log")
    } else if is_doubled(stop) {
        Some("says a thing twice")
    } else if page.session().attempt().is_some() && stop.starts_with(MATTERED) {
        Some("weighs the moves of an experiment")
    } else {
        None
    }
}

/// Goes through the replay up to its last stop, and returns the sentences.
pub fn replay(page: &mut Page) -> Result<Vec<String>, String> {
    page.act(Action::Why);
    walk(page)
}

/// The same for a replay that has begun.
pub fn walk(page: &mut Page) -> Result<Vec<String>, String> {
    let mut said = Vec::new();
    loop {
        page.watch(10_000.0, |_| false);
        let why = page.session().why().ok_or("there is no replay")?;
        let stop = why.stop().unwrap();
        if page.session().view_state.playing || page.session().run.now_us() != stop.time_us() {
            return Err(format!("the run does not hold at \u{201c}{}\u{201d}", stop.say));
        }
        if !stop.role.is_empty() && page.session().view_state.highlight.first.is_none() {
            return Err(format!("no node is {} at \u{201c}{}\u{201d}", stop.role, stop.say));
        }
        let words = [stop.lead, &stop.say, &stop.means].join(" ").trim().to_owned();
        if words.is_empty() || said.len() == STOPS_MAX {
            return Err(format!("an empty stop, or one too many, follows {said:?}"));
        }
        if let Some(flaw) = flaw(&words, page).filter(|_| page.external().is_none()) {
            return Err(format!("a stop {flaw}: {words}"));
        }
        said.push(words);
        if why.is_at_end() {
            println!(
                "Lesson {}, {}\n  {}",
                page.lesson().number,
                page.session().run.title,
                said.join("\n  ")
            );
            return Ok(said);
        }
        page.act(Action::Walk(Walking::Next));
    }
}

/// Every written stop is found in a run that has reached its goal, and the run stays as it was.
pub fn finds_every_stop(page: &mut Page, experiment: &Experiment) -> Result<(), String> {
    let coaching = page.coaching(&experiment.id);
    let place = |page: &Page| {
        let run = page.session().run.timeline.borrow();
        (run.journal().to_vec(), run.now_us(), run.step_count(), run.branches().len())
    };
    let before = place(page);
    // A stop at a setting may stand for another choice than the solution's.
    let mut written = coaching.why.clone();
    written.retain(|stop| {
        Condition::of(&stop.caption.when).deed() != Some("param")
            || !occurrences(&stop.caption.when, &page.session().run.timeline.borrow(), 0).is_empty()
    });
    let said = replay(page)?;
    let rule = coaching.rule.iter().filter(|_| !coaching.why.is_empty());
    let mut rest = said.iter();
    let is_told = |say: &String| {
        // Values fill the braces, and the cast's names replace "node 1" and "Replica 1".
        let fixed = say.split(['{', '}']).step_by(2).flat_map(str::split_whitespace);
        let words =
            fixed.filter(|word| word.len() > 4 && !word.contains("ode") && *word != "Replica");
        rest.any(|stop| words.clone().all(|word| stop.contains(word)))
    };
    let sentences = written.iter().map(|stop| &stop.caption.say);
    if !sentences.chain(rule.map(|rule| &rule.say)).all(is_told) {
        return Err(format!("a stop is missing from {said:?}"));
    }
    if coaching.why.is_empty() && !said.iter().any(|stop| stop.starts_with(IN_GENERAL)) {
        return Err(format!("the card's explanation is missing from {said:?}"));
    }
    page.act(Action::Walk(Walking::Leave));
    let is_back = place(page) == before && attempt(page).is_reached();
    if is_back && page.session().view_state.highlight == Highlight::default() {
        Ok(())
    } else {
        Err("the run has changed".to_owned())
    }
}

#[test]
fn a_way_of_the_readers_own_is_replayed_with_its_own_nodes() {
    let mut page = begin("08", "two-leaders");
    page.intervene(Intervention::Do(Choice::Crash(NodeId(2))));
    cut_off(&mut page, 0);
    assert!(play_until(&mut page, |page| attempt(page).is_reached()));
    let said = replay(&mut page).unwrap();
    assert!(said.len() >= 2 && !said.concat().contains("ode 2"), "{said:?}");
    assert!(
        page.session().view_state.highlight.dims(NodeId(2))
            && !page.session().view_state.highlight.dims(NodeId(0))
    );
}

#[test]
fn the_last_stop_is_the_same_moment_with_the_rule_on_and_any_deed_returns_to_the_readers_run() {
    let mut page = begin("07", "amnesia");
    follow(&mut page, Page::intervene).unwrap();
    let reached_us = page.session().attempt().unwrap().reached.reached_us.unwrap();
    let persist = page.param("persist");
    let look = |page: &Page| {
        let run = page.session().run.timeline.borrow();
        (run.now_us(), run.clock().world().params().value(persist), run.violations().is_empty())
    };
    replay(&mut page).unwrap();
    assert_eq!(look(&page), (reached_us, 1, true));
    page.act(Action::Walk(Walking::Back));
    assert_eq!(look(&page), (reached_us, 0, false));
    page.act(Action::Walk(Walking::Next));
    page.intervene(Intervention::Do(Choice::Crash(NodeId(2))));
    assert!(page.session().why().is_none());
    assert_eq!(look(&page), (reached_us, 0, false));
}

#[test]
fn a_run_that_a_search_has_found_is_replayed_before_or_after_it_was_played() {
    for is_played in [false, true] {
        let mut page = Page::of("12");
        page.act(Action::Explore(Exploring::Goal("two-commits".to_owned())));
        page.work();
        if is_played {
            page.act(Action::Explore(Exploring::Open));
        }
        let said = replay(&mut page).unwrap();
        assert!(said[2].ends_with("charges 20 again.") && said[3].contains("rule on"), "{said:?}");
        page.act(Action::Walk(Walking::Leave));
        assert_eq!(replay(&mut page), Ok(said));
        page.act(Action::Walk(Walking::Leave));
        let run = page.session().run.timeline.borrow();
        assert_eq!((run.branches().len(), run.violations().len()), (2, 1));
    }
}

#[test]
fn an_edited_history_is_explained_model_by_model_until_it_is_edited_again() {
    let mut page = begin("02", "drag");
    let goal = page.experiment().unwrap().0.history.clone().unwrap();
    page.act(Action::History(Some(judge::format::lines::parse(&goal.solution).unwrap().into())));
    page.act(Action::Why);
    assert_eq!(page.session().view_state.model, Some(judge::Model::Linearizable));
    page.act(Action::Walk(Walking::Next));
    assert_eq!(page.session().view_state.model, Some(judge::Model::Sequential));
    page.act(Action::History(None));
    assert!(
        page.session().why().is_none()
            && page.session().view_state.model.is_none()
            && !attempt(&page).is_reached()
    );
}

#[test]
fn a_lost_write_is_explained_from_that_write() {
    let mut page = Page::of("04");
    page.intervene(Intervention::Do(Choice::Crash(NodeId(0))));
    play_until(&mut page, |page| !page.session().run.timeline.borrow().violations().is_empty());

    let said = replay(&mut page).unwrap();
    assert!(said[0].contains("is acknowledged") && !said.concat().contains("starts"), "{said:?}");
}
