//! The sequence diagram of a reader's run.

use crate::every_lesson::in_each_lesson;
use crate::page::Page;
use faultline::lessons::figure::sequence;
use faultline::sim::{Choice, Intervention, NodeId};
use presenter::action::Action;

/// The texts of the diagram, from the top layer of its file.
fn texts(page: &Page) -> Result<Vec<String>, String> {
    let file = sequence::draw(&page.session().run.timeline.borrow())?.file("");
    let text = |element: &str| Some(element.split_once('>')?.1.split_once('<')?.0.to_owned());
    Ok(file.split("<text").skip(1).filter_map(text).collect())
}

fn crash(page: &mut Page, node: u16) {
    page.intervene(Intervention::Do(Choice::Crash(NodeId(node))));
    page.watch(20_000.0, |_| false);
}

#[test]
fn a_short_run_is_drawn_whole_with_the_readers_fault_and_names() {
    let mut page = Page::of("06");
    page.act(Action::Rename(NodeId(1), "<b>&Co".to_owned()));
    page.act(Action::PauseAt(30_000));
    crash(&mut page, 0);
    page.act(Action::PauseAt(700_000));

    let texts = texts(&page).unwrap();
    for wanted in ["Coordinator", "&lt;b&gt;&amp;Co", "crashes", "Vote yes"] {
        assert!(texts.iter().any(|text| text == wanted), "no {wanted} in {texts:?}");
    }
    assert!(!texts.concat().contains("Left out"), "{texts:?}");
}

#[test]
fn a_long_run_keeps_its_fault_and_says_what_is_left_out() {
    let mut page = Page::of("08");
    page.act(Action::PauseAt(5_000_000));
    crash(&mut page, 1);
    page.act(Action::PauseAt(12_000_000));

    let texts = texts(&page).unwrap();
    assert!(texts.contains(&"crashes".to_owned()), "{texts:?}");
    assert!(texts.join(" ").contains(" routine messages"), "{texts:?}");
    assert!(texts.len() < 150, "{} texts", texts.len());
}

#[test]
fn a_rewound_run_is_drawn_up_to_its_present() {
    let mut page = Page::of("06");
    page.act(Action::PauseAt(30_000));
    crash(&mut page, 0);
    page.act(Action::SeekTime(29_000));
    assert!(!texts(&page).unwrap().contains(&"crashes".to_owned()));
}

#[test]
fn a_run_in_which_nothing_has_happened_says_so() {
    let mut page = Page::of("08");
    page.act(Action::SeekStep(0));
    assert!(texts(&page).unwrap_err().contains("Press Play"));
}

#[test]
fn after_a_crash_every_diagram_fits_a_slide_with_type_of_full_size() {
    in_each_lesson(|slug| {
        let mut page = Page::of(slug);
        page.play(3_000.0);
        crash(&mut page, 1);
        let Ok(figure) = sequence::draw(&page.session().run.timeline.borrow()) else {
            return Vec::new();
        };
        let file = figure.file("");

        let is_slide = file.contains(r#"width="1024" height="576""#);
        let is_legible = file.matches("scale(").count() == file.matches("scale(1.00)").count();
        Vec::from_iter((!is_slide || !is_legible).then(|| "it does not fit".to_owned()))
    });
}

#[test]
fn a_round_that_is_repeated_is_drawn_once_and_routine_gives_way_to_a_rebalance() {
    let mut blocked = Page::of("06");
    blocked.act(Action::PauseAt(30_000));
    crash(&mut blocked, 0);
    blocked.act(Action::PauseAt(20_000_000));
    let asked = texts(&blocked).unwrap().iter().filter(|text| *text == "Outcome?").count();
    assert!((1..=2).contains(&asked), "{asked}");

    let mut group = Page::of("12-exactly-once/kafka-group");
    group.act(Action::PauseAt(6_000_000));
    crash(&mut group, 2);
    group.act(Action::PauseAt(20_000_000));
    let texts = texts(&group).unwrap();
    for wanted in ["crashes", "Join again", "Take P0, P1, P2"] {
        assert!(texts.iter().any(|text| text == wanted), "no {wanted} in {texts:?}");
    }
}

#[test]
fn every_opening_has_a_diagram_once_it_has_played() {
    in_each_lesson(|slug| {
        let mut page = Page::of(slug);
        page.play(15_000.0);
        match texts(&page) {
            Ok(texts) if (3..400).contains(&texts.len()) => Vec::new(),
            Ok(texts) => vec![format!("{} texts", texts.len())],
            Err(why) => vec![why],
        }
    });
}
