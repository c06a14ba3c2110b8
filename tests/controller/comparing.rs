//! Two runs side by side.

use crate::keeping::{received, reloaded};
use crate::page::Page;
use faultline::scenario::compare::Difference;
use faultline::sim::{Choice, Intervention, NodeId, Status, Timeline};
use presenter::action::{Action, Comparing, Setting, Tab};
use presenter::controller::comparison::table::{self, Row};
use presenter::controller::comparison::{moved_range, range_in_words};
use presenter::time::format_time;

/// A node forgets its vote, beside the same run with votes on disk. Also returns that param.
fn forgetful_beside_careful() -> (Page, u16) {
    let mut page = Page::of("08");
    page.act(Action::OpenNamed("vote-forgotten".to_owned()));
    let index = page.param("votes_persisted");
    page.act(Action::Compare(Comparing::Begin(Difference::Param { index, value: 1 })));
    (page, index)
}

/// Whether it is true of the reader's run, and of the other.
fn of_both(page: &Page, is: impl Fn(&Timeline) -> bool) -> [bool; 2] {
    let split = page.session().comparison.split(&page.session().run).unwrap();
    [split.here, split.there].map(|run| is(&run.timeline()))
}

#[test]
fn the_runs_part_where_the_rule_matters_and_both_rewind() {
    let (mut page, _) = forgetful_beside_careful();
    assert_eq!(page.session().comparison.parted_us(), None);
    page.play(60_000.0);
    assert_eq!(of_both(&page, |run| run.violations().is_empty()), [false, true]);
    page.act(Action::Compare(Comparing::GoToParting));
    assert_eq!(of_both(&page, |run| run.now_us() == 1_700_000), [true, true]);
    page.act(Action::SeekTime(1_699_999));
    assert_eq!(
        of_both(&page, |run| run.now_us() == 1_699_999 && run.violations().is_empty()),
        [true; 2]
    );
}

#[test]
fn what_is_done_on_either_side_is_done_to_both() {
    let (mut page, _) = forgetful_beside_careful();
    let crash = |node| Action::Do(Intervention::Do(Choice::Crash(NodeId(node))));
    page.act(crash(0));
    page.act(Action::OnOther(Box::new(crash(2))));
    for node in [0, 2].map(NodeId) {
        assert_eq!(
            of_both(&page, |run| run.clock().world().status(node) == Status::Down),
            [true; 2]
        );
    }
}

#[test]
fn the_setting_that_is_compared_cannot_be_changed() {
    let (mut page, index) = forgetful_beside_careful();
    let steps = page.steps();
    page.intervene(Intervention::Do(Choice::Param { index, value: 1 }));
    assert!(page.notice().unwrap().starts_with("This is the setting that you are comparing"));
    assert_eq!(page.steps(), steps);
}

#[test]
fn a_range_moves_as_a_whole_and_travels_in_a_link() {
    let mut sender = Page::of("08");
    let algorithm = sender.session().run.timeline.borrow().setup().algorithm;
    let range = algorithm.tuning().range.unwrap();
    let moved = |least| moved_range(algorithm.params(), range, (1_000, 2_000), least);
    assert_eq!(moved(15_000).params()[1].1, 20_000, "the end of the scale");

    sender.act(Action::Compare(Comparing::Begin(moved(5_000))));
    for page in [received(&sender), sender] {
        let split = page.session().comparison.split(&page.session().run).unwrap();
        let words = range_in_words(split.there.timeline().clock().world());
        assert_eq!(words.unwrap(), "Election timeout: 5,000 ms to 10,000 ms");
    }
}

#[test]
fn an_inverted_range_and_a_value_that_settings_would_refuse_are_not_compared() {
    let cases = [
        ("08", "election_timeout_min_ms", 5_000, "can't be less than “Min election timeout”"),
        ("09", "work_max_ms", 0, "“Longest work” can't be less"),
        ("01", "without_clients", 4, "One replica has to serve the clients"),
    ];
    for (lesson, name, value, why) in cases {
        let mut page = Page::of(lesson);
        let index = page.param(name);
        page.act(Action::Compare(Comparing::Begin(Difference::Param { index, value })));
        assert!(page.notice().is_some_and(|notice| notice.contains(why)), "{:?}", page.notice());
        assert_eq!(page.session().comparison.difference(), None);
    }
}

/// The sentences of the reader's run and of the other.
fn sentences(page: &Page) -> [Option<String>; 2] {
    let other = page.session().comparison.split(&page.session().run).unwrap().said;
    [page.session().run.said.clone(), other].map(|said| Some(said?.say))
}

#[test]
fn runs_that_are_alike_have_the_same_sentence() {
    for lesson in ["02", "08", "15", "21"] {
        let mut page = Page::of(lesson);
        let seed = page.session().run.scenario.seed;
        page.act(Action::Compare(Comparing::Begin(Difference::Seed(seed))));
        page.play(8_000.0);
        let [own, other] = sentences(&page);
        assert_eq!(own, other, "lesson {lesson}");

        page.intervene(Intervention::Do(Choice::Crash(NodeId(1))));
        let [own, other] = sentences(&page);
        assert!(own.is_some(), "lesson {lesson} says nothing of the crash");
        assert_eq!(own, other, "lesson {lesson}, after a crash");
    }
}

/// A rumor that has spread in both runs, in the other with a fan-out of 3.
fn two_rumors() -> Page {
    let mut page = Page::of("14");
    page.act(Action::Set(Setting::Nodes(50)));
    let index = page.param("fanout");
    page.act(Action::Compare(Comparing::Begin(Difference::Param { index, value: 3 })));
    page.act(Action::SeekTime(5_000_000));
    page
}

fn rows(page: &Page) -> Vec<Row> {
    let split = page.session().comparison.split(&page.session().run).unwrap();
    table::rows(page.main_promise(), &split.here.timeline(), &split.there.timeline())
}

#[test]
fn the_table_says_when_everyone_knows_and_begins_with_what_differs() {
    let page = two_rumors();
    let split = page.session().comparison.split(&page.session().run).unwrap();
    let times_us = [split.here, split.there].map(|run| {
        faultline::scenario::goal::occurrences("everyone-knows", &run.timeline(), 0)[0].time_us
    });
    assert!(times_us[1] < times_us[0]);

    let rows = rows(&page);
    let row = rows.iter().find(|row| row.name == "Everyone knows").unwrap();
    assert_eq!(row.values, times_us.map(|time_us| format!("at {}", format_time(time_us))));
    assert!(rows.is_sorted_by_key(|row| !row.differs()));
}

#[test]
fn a_link_and_a_reload_open_both_runs_and_their_table() {
    let sender = two_rumors();
    for page in [received(&sender), reloaded(&sender)] {
        assert_eq!(rows(&page), rows(&sender));
        assert_eq!(page.session().panels.tool(), Some(Tab::Compare));
    }
}
