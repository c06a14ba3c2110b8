//! The stage rests at the frame of the passage in view, and Play shows how that came about.

use crate::checked::Checked;
use crate::page::{Page, slugs, views};
use crate::parallel::all;
use faultline::lessons::frame::Frame;
use faultline::sim::{Choice, Intervention, NodeId, Status};
use presenter::action::Action;
use presenter::controller::{Input, TextPart, UsedPart};
use presenter::stage::subjects::Subjects;

/// How long a reader may have to watch until Play has come to a still, in real milliseconds.
const WAY_MS_MAX: f64 = 45_000.0;
const PATIENCE_MS: f64 = 120_000.0;
const STALE_READ: &str = "two-reads";

fn scroll_to(page: &mut Page, id: &str) {
    page.tell(Input::InView(TextPart::Section(id.to_owned()), UsedPart::Left));
}

fn at_stale_read() -> (Page, Frame) {
    let mut page = Page::of("01");
    scroll_to(&mut page, STALE_READ);
    (page, views("01").frame(STALE_READ).unwrap().clone())
}

fn caption(page: &Page) -> &str {
    page.session().run.said.as_ref().map_or("", |said| &said.say)
}

fn crash(page: &mut Page, node: NodeId) {
    page.intervene(Intervention::Do(Choice::Crash(node)));
    page.watch(PATIENCE_MS, |page| !page.session().view_state.playing);
}

#[test]
fn a_passage_rests_at_its_still_with_its_sentence_and_its_marks() {
    let (page, frame) = at_stale_read();

    assert_eq!(page.session().run.now_us(), frame.at_us);
    assert_eq!(caption(&page), frame.say);
    assert_eq!(Subjects::of(&page).nodes, [NodeId(1)]);
    assert!(!page.session().view_state.playing && !page.is_readers_run());
}

#[test]
fn play_goes_back_stops_at_the_still_and_then_goes_on() {
    let (mut page, frame) = at_stale_read();
    page.act(Action::Play);
    assert_eq!(page.session().run.now_us(), frame.from_us);
    assert_ne!(caption(&page), frame.say);

    page.watch(PATIENCE_MS, |page| !page.session().view_state.playing);
    assert_eq!(page.session().run.now_us(), frame.at_us);
    assert_eq!(caption(&page), frame.say);

    page.play(5_000.0);
    assert!(page.session().run.now_us() > frame.at_us);
}

#[test]
fn after_a_move_play_never_rewinds() {
    let (mut page, frame) = at_stale_read();
    crash(&mut page, NodeId(0));
    assert_ne!(caption(&page), frame.say);

    let before_us = page.session().run.now_us();
    page.act(Action::Play);
    assert!(page.session().run.now_us() >= before_us);
    assert_eq!(page.session().run.readers_moves().len(), 1);
}

#[test]
fn the_original_of_a_broken_passage_is_its_still() {
    let (mut page, frame) = at_stale_read();
    crash(&mut page, NodeId(0));
    page.tell(Input::InView(TextPart::Opening, UsedPart::Left));
    scroll_to(&mut page, STALE_READ);
    assert!(page.has_returned());

    page.act(Action::ShowOriginal);
    assert_eq!(page.still(), Some(&frame));
}

#[test]
fn two_passages_of_one_scenario_have_a_frame_each_and_the_opening_keeps_its_start() {
    let lesson = (**Page::of("01").lesson()).clone();
    let first = lesson.scenarios[0].id.clone();
    let mut views = views("01").clone();
    views.frames = vec![Frame::new("a", &first, 0, 300_000), Frame::new("b", &first, 0, 600_000)];
    let mut page = Page::with(lesson, views);
    let opened_us = page.session().run.now_us();

    for (id, at_us) in [("a", 300_000), ("b", 600_000)] {
        scroll_to(&mut page, id);
        assert_eq!(page.session().run.now_us(), at_us);
    }
    page.tell(Input::InView(TextPart::Opening, UsedPart::Left));
    assert_eq!(page.session().run.now_us(), opened_us);
}

#[test]
fn a_fault_that_comes_after_the_decision_offers_the_rerun() {
    let lesson = (**Page::of("07").lesson()).clone();
    let first = lesson.scenarios[0].id.clone();
    let mut views = views("07").clone();
    views.frames = vec![Frame::new("over", &first, 0, 5_000_000)];
    let mut page = Page::with(lesson, views);
    scroll_to(&mut page, "over");
    assert_eq!(page.offer_to_run_again(), None);

    crash(&mut page, NodeId(1));
    assert_eq!(page.offer_to_run_again(), Some("Run again with this fault"));
    page.act(Action::RunAgain);
    assert!(page.session().run.now_us() < 1_000_000);
    assert_eq!(
        page.session().run.timeline.borrow().clock().world().status(NodeId(1)),
        Status::Down
    );
}

#[test]
fn the_run_of_a_question_opens_at_the_answer_and_stays_while_the_question_is_in_view() {
    let mut page = Page::of("01");
    let frame = views("01").frame(&Frame::id_of_question("even-split")).unwrap();
    page.act(Action::OpenFrame(frame.id.clone()));
    page.tell(Input::InView(TextPart::Section(STALE_READ.to_owned()), UsedPart::InView));

    assert_eq!(page.still(), Some(frame));
    assert_eq!(caption(&page), frame.say);
}

#[test]
#[ignore = "slow: plays up to every still"]
fn play_comes_to_every_still_soon_and_shows_the_same_world_there() {
    let checked = Checked::default();
    all(&slugs(), |slug| {
        let mut wrong = Vec::new();
        for frame in views(slug).frames.iter().filter(|frame| frame.has_way()) {
            let mut page = Page::of(slug);
            page.tell(Input::ShowThis(frame.id.clone()));
            let steps = page.steps();

            let took_ms = page.play(WAY_MS_MAX);
            if page.still() != Some(frame) || page.steps() != steps {
                let now_us = page.session().run.now_us();
                wrong.push(format!("{}: at {now_us} µs after {took_ms} ms", frame.id));
            }
            checked.note();
        }
        assert!(wrong.is_empty(), "{slug}: {wrong:#?}");
    });
    checked.assert_some();
}
