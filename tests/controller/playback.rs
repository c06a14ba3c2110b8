//! The automatic speed, what stops and resumes a run, and the captions on the way.

use crate::page::{Page, slugs};
use presenter::action::{Action, SPEED_AUTO, Setting, Walking};
use presenter::scrubber::POSITIONS;

/// Lesson 12, playing, with the retry just sent.
fn with_a_message() -> Page {
    let mut page = Page::of("12");
    page.controller.env_mut().reduces_motion = true;
    page.act(Action::Play);
    page.watch(20_000.0, |page| page.session().run.now_us() > 400_000);
    page
}

#[test]
fn a_message_takes_about_a_second_to_cross() {
    let mut page = with_a_message();
    let message = page.in_flight()[0];
    let took_ms = page.watch(5_000.0, |page| !page.in_flight().contains(&message));
    assert!((900.0..=1_100.0).contains(&took_ms), "{took_ms} ms");
}

#[test]
fn a_pointer_on_a_message_nearly_stops_it() {
    let mut page = with_a_message();
    let message = page.in_flight()[0];
    page.act(Action::Point(true));
    page.watch(5_000.0, |_| false);
    assert!(page.in_flight().contains(&message));
    page.act(Action::Point(false));
    page.watch(1_000.0, |_| false);
    assert!(!page.in_flight().contains(&message));
}

#[test]
fn idle_time_is_skipped_and_says_so() {
    let mut page = Page::of("01");
    page.act(Action::Play);
    page.watch(1_000.0, |page| page.session().is_winding());
    assert!(page.session().is_winding() && page.in_flight().is_empty());
    page.watch(1_000.0, |page| !page.in_flight().is_empty());
    page.frame();
    assert!(!page.session().is_winding() && !page.in_flight().is_empty());
}

#[test]
fn the_speed_never_changes_the_run() {
    let opened = || {
        let mut page = Page::of("07");
        page.act(Action::OpenNamed("two-proposers".to_owned()));
        page
    };
    let mut auto = opened();
    auto.play(20_000.0);
    let mut fixed = opened();
    fixed.act(Action::SeekTime(auto.session().run.now_us()));
    let fingerprint = |page: &Page| page.session().run.timeline.borrow().clock().fingerprint();
    assert!(auto.steps() > 20);
    assert_eq!((auto.steps(), fingerprint(&auto)), (fixed.steps(), fingerprint(&fixed)));
}

#[test]
fn a_first_message_that_the_picture_does_not_draw_arrives_within_a_second() {
    // Its bits take the whole stage.
    let mut page = Page::of("20");
    page.act(Action::Play);
    let sent_ms = page.watch(1_000.0, |page| !page.in_flight().is_empty());
    let message = page.in_flight()[0];
    let took_ms = sent_ms + page.watch(2_000.0, |page| !page.in_flight().contains(&message));
    assert!(took_ms <= 800.0, "{took_ms} ms");
}

fn thumb(page: &Page) -> f64 {
    page.scale().position(page.session().run.now_us())
}

/// Plays for a while, and checks the thumb in every frame.
fn assert_thumb_advances(page: &mut Page) {
    let start = thumb(page);
    let mut before = start;
    page.act(Action::Play);
    for _ in 0..600 {
        page.frame();
        let now = thumb(page);
        assert!(
            (before - 1e-6..POSITIONS).contains(&now),
            "{}: {before}, {now}",
            page.lesson().slug
        );
        before = now;
    }
    assert!(before > start, "{}: the thumb stays at {start}", page.lesson().slug);
}

#[test]
fn the_thumb_starts_at_the_left_and_never_moves_back_during_play() {
    const FIXED_SPEED: u8 = 3;

    for slug in slugs() {
        for speed in [SPEED_AUTO, FIXED_SPEED] {
            let mut page = Page::of(slug);
            page.act(Action::Speed(speed));
            // The strip of what customers got shares the bar, and begins at 0.
            let before_us =
                if page.session().has_customers() { page.session().run.now_us() } else { 0 };
            let start = POSITIONS * before_us as f64 / page.strip_span_us() as f64;
            assert_eq!(thumb(&page), start, "{slug}");
            assert_thumb_advances(&mut page);

            page.act(Action::SeekTime(0));
            assert_thumb_advances(&mut page);
        }
    }
}

#[test]
fn the_thumb_moves_on_from_station_to_station() {
    let mut page = Page::of("outages/github");
    page.controller.env_mut().reduces_motion = true;
    page.act(Action::Tour);
    let first = thumb(&page);
    page.act(Action::Walk(Walking::Next));
    assert!(thumb(&page) > first + 100.0, "{first}, {}", thumb(&page));
}

#[test]
fn a_raised_rate_gets_through_a_window_of_ten_seconds_within_a_minute() {
    let mut page = Page::of("18");
    let rate = Setting::Param(page.param("rate_per_min"), 60_000);
    page.act(Action::Set(rate));
    page.act(Action::Play);
    page.watch(60_000.0, |page| page.session().run.now_us() >= 10_000_000);
    assert!(
        page.session().run.now_us() >= 10_000_000,
        "it is at {} µs",
        page.session().run.now_us()
    );
}
