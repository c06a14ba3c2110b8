//! What the picture and the caption say of a promise that is off.

use crate::page::Page;
use faultline::sim::{Choice, Intervention, NodeId};
use presenter::action::Action;
use presenter::controller::promise::{Verdict, verdict};

fn said(page: &Page) -> Verdict {
    verdict(page.session().panels.promise.as_ref(), &page.session().run.timeline.borrow()).unwrap()
}

#[test]
fn a_wiped_disk_ends_the_promise_and_a_rewind_brings_it_back() {
    let mut page = Page::of("08");
    page.play(1_000.0);
    let (before, steps) = (said(&page), page.steps());
    assert!(matches!(before, Verdict::Holds(_)));
    page.intervene(Intervention::Do(Choice::Crash(NodeId(1))));
    page.intervene(Intervention::Do(Choice::Wipe(NodeId(1))));
    assert_eq!(said(&page), Verdict::NotPromised("a disk was wiped"));
    page.act(Action::SeekStep(steps));
    assert_eq!(said(&page), before);
}

#[test]
fn the_main_promise_shows_its_harm_even_if_the_settings_never_made_it() {
    let mut page = Page::of("15");
    page.act(Action::OpenNamed("out-of-nowhere".to_owned()));
    // The run pauses at each harm, and the main one is the second.
    page.play(30_000.0);
    assert!(matches!(said(&page), Verdict::NotPromised(_)));
    page.play(30_000.0);
    let timeline = page.session().run.timeline.borrow();
    assert!(timeline.violations().iter().all(|one| timeline.was_never_promised(one)));
    assert!(matches!(said(&page), Verdict::Harm(..)), "{:?}", said(&page));
}
