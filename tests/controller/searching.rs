//! Searches: what counts as an experiment's goal, and what becomes of a result.

use crate::checked::Checked;
use crate::every_lesson::in_each_lesson;
use crate::page::Page;
use faultline::sim::{Choice, Intervention, NodeId};
use presenter::action::{Action, Exploring, Setting};

const DOUBLE_VOTE: &str = "search-double-vote";

fn search(page: &mut Page, id: &str) {
    page.act(Action::Explore(Exploring::Goal(id.to_owned())));
    page.work();
}

fn has_found(page: &Page) -> bool {
    page.session().explore.asked.as_ref().unwrap().found().is_some()
}

fn play_what_was_found(page: &mut Page) {
    page.act(Action::Explore(Exploring::Open));
    assert!(page.session().run.timeline.borrow().violations().is_empty());
    page.watch(120_000.0, |_| false);
    assert!(!page.session().run.timeline.borrow().violations().is_empty());
}

#[test]
fn a_search_wins_nothing_until_its_result_is_played_or_read() {
    for (id, finds) in [(DOUBLE_VOTE, true), ("search-exhausted", false)] {
        let mut page = Page::of("08");
        search(&mut page, id);
        assert_eq!(has_found(&page), finds);
        page.act(Action::Explore(Exploring::Open));
        assert!(page.progress().reached.is_empty(), "{id}");
        page.see_result();
        assert!(page.progress().reached.contains_key(id), "{id}");
    }
}

#[test]
fn searching_again_keeps_what_the_reader_has_changed() {
    let mut page = Page::of("08");
    search(&mut page, DOUBLE_VOTE);
    assert!(has_found(&page));
    let index = page.experiment().unwrap().0.controls[0];
    page.intervene(Intervention::Do(Choice::Param { index, value: 1 }));
    search(&mut page, DOUBLE_VOTE);
    assert!(!has_found(&page));

    let says = page.session().search_miss(page.experiment().unwrap().0).unwrap();
    assert!(
        says.ends_with("on, the search has found nothing. This experiment needs it set to off.")
    );
}

#[test]
fn a_search_within_narrower_bounds_says_which_the_experiment_needs() {
    let mut page = Page::of("08");
    search(&mut page, DOUBLE_VOTE);
    let mut narrower = page.session().explore.search.clone();
    narrower.budget.fires = Some(1);
    page.act(Action::Explore(Exploring::Ask(Box::new(narrower))));
    search(&mut page, DOUBLE_VOTE);

    let says = page.session().search_miss(page.experiment().unwrap().0).unwrap();
    assert!(says.starts_with("With at most 1 timeout, and messages in any order,"), "{says}");
    assert!(says.contains("found nothing. This experiment needs at most 2 timeouts"), "{says}");
}

#[test]
fn a_search_of_one_lie_does_not_win_the_experiment_about_every_lie() {
    let mut page = Page::of("17");
    search(&mut page, "four");
    assert!(page.session().is_search_reached());

    let params = page.session().run.timeline.borrow().setup().algorithm.params();
    let index = params.iter().position(|param| param.name == "lies").unwrap() as u16;
    page.intervene(Intervention::Do(Choice::Param { index, value: 1 }));
    search(&mut page, "four");
    let says = page.session().search_miss(page.experiment().unwrap().0).unwrap();
    assert!(says.ends_with("This experiment needs it set to anything."), "{says}");
}

#[test]
fn finding_nothing_counts_only_from_where_the_experiment_opens() {
    let crash = Action::Do(Intervention::Do(Choice::Crash(NodeId(1))));
    let changes =
        [(crash, "your moves before it"), (Action::SeekTime(1_000), "another starting point")];

    for (change, used) in changes {
        let mut page = Page::of("17");
        page.act(Action::SetUp("four".to_owned()));
        page.act(change);
        page.act(Action::Explore(Exploring::FromHere(true)));
        page.act(Action::Explore(Exploring::Start));
        page.work();
        page.see_result();

        assert!(page.progress().reached.is_empty(), "{used}");
        let says = page.session().search_miss(page.experiment().unwrap().0).unwrap();
        assert!(says.starts_with(&format!("With {used}, the search has found nothing.")), "{says}");

        search(&mut page, "four");
        page.see_result();
        assert!(page.progress().reached.contains_key("four"), "{used}");
    }
}

#[test]
#[ignore = "slow: long searches"]
fn every_exhausted_search_wins_as_the_page_sets_it_up() {
    let checked = Checked::default();
    in_each_lesson(|slug| {
        let lesson = Page::of(slug).lesson().clone();
        let mut complaints = Vec::new();
        for experiment in &lesson.experiments {
            if experiment.search.as_ref().is_none_or(|goal| goal.finds) {
                continue;
            }

            checked.note();
            let mut page = Page::of(slug);
            search(&mut page, &experiment.id);
            if !page.session().is_search_reached() {
                complaints.push(format!(
                    "{}: {:?}",
                    experiment.id,
                    page.session().search_miss(experiment)
                ));
            }
        }
        complaints
    });
    checked.assert_some();
}

#[test]
fn a_failure_that_is_shrunk_still_fails() {
    let mut page = Page::of("08");
    search(&mut page, DOUBLE_VOTE);
    play_what_was_found(&mut page);
    let invariant = page.session().run.timeline.borrow().violations()[0].invariant;
    page.act(Action::Explore(Exploring::Shrink(invariant)));
    page.work();
    play_what_was_found(&mut page);
}

#[test]
fn a_result_that_comes_after_stop_is_ignored() {
    let mut page = Page::of("08");
    page.act(Action::Explore(Exploring::Goal(DOUBLE_VOTE.to_owned())));
    page.act(Action::Explore(Exploring::Stop));
    page.work();
    assert!(!has_found(&page) && page.progress().reached.is_empty());
}

#[test]
fn a_search_that_is_too_large_is_decided_with_the_smaller_bounds_on_offer() {
    let mut page = Page::of("08");
    page.act(Action::OpenNamed("first-election".to_owned()));
    let mut large = page.session().explore.search.clone();
    large.limits.states_max = 20_000;
    page.act(Action::Explore(Exploring::Ask(Box::new(large.clone()))));
    let is_too_large = |page: &mut Page| {
        page.act(Action::Explore(Exploring::Start));
        page.work();
        page.session().explore.asked.as_ref().unwrap().is_too_large()
    };
    assert!(is_too_large(&mut page));
    let labels: Vec<String> = large.smaller().into_iter().map(|(label, _)| label).collect();
    assert_eq!(labels, ["1 timeout"]);
    page.act(Action::Set(Setting::Nodes(
        large.fewer_nodes(page.session().run.scenario.nodes, 1).unwrap(),
    )));
    assert!(page.session().explore.search == large && !is_too_large(&mut page));
}
