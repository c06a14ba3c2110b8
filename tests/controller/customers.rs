//! A reader who turns customers on, cuts a region off, and asks whether another setup helps.

use crate::keeping::{received, reloaded};
use crate::page::Page;
use faultline::scenario::compare::Difference;
use faultline::sim::account::Totals;
use faultline::sim::{Choice, Customers, Intervention, NodeId, Regions};
use presenter::action::{Action, Comparing, Editing, Tab};
use presenter::customers::{markdown, marks, regions};

const SECOND: u64 = 1_000_000;

fn totals(page: &Page) -> Totals {
    page.session().run.timeline.borrow().clock().world().account().unwrap().totals().clone()
}

fn chips(page: &Page) -> Vec<(&'static str, u64)> {
    page.chips().iter().map(|chip| (chip.deed.name, chip.time_us())).collect()
}

/// The leaderless store, whose first region is cut off from 2 s to 5 s. It rests at 8 s.
fn after_a_timed_cut(names: [&str; 2]) -> Page {
    let mut page = Page::of_sandbox("04");
    page.act(Action::Algorithm("leaderless".to_owned()));
    let mut two = Regions::of(&[1, 2]);
    for (region, name) in two.all.iter_mut().zip(names) {
        region.name = name.to_owned();
    }
    page.act(Action::Regions(Some(two)));
    page.act(Action::SeekTime(2 * SECOND));

    let cut = regions::cut_off(0, page.session().run.timeline.borrow().clock().world());
    page.act(Action::DoFor(Vec::from_iter(cut), 3 * SECOND));
    page.act(Action::SeekTime(8 * SECOND));
    page
}

fn reading_alone(page: &Page) -> Difference {
    Difference::Param { index: page.param("r"), value: 1 }
}

fn reviewed_as_markdown(page: &mut Page, difference: Difference) -> String {
    page.act(Action::Compare(Comparing::Review(difference)));
    page.work();
    let asking = page.session().comparison.chosen.review.clone().unwrap();
    let reviewed = asking.result.clone().unwrap().unwrap();
    markdown::review(&asking, &reviewed, "https://example.org/#s=1").unwrap()
}

#[test]
fn a_store_has_customers_in_the_sandbox_and_offers_them_in_a_lesson_after_a_fault() {
    assert!(Page::of_sandbox("08").session().has_customers());
    assert!(!Page::of_sandbox("07").session().has_customers());

    let mut page = Page::of("08");
    assert!(!page.session().has_customers() && !page.offers_customers());
    page.act(Action::SeekTime(2 * SECOND));
    page.intervene(Intervention::Do(Choice::Crash(NodeId(1))));
    page.watch(3_000.0, |_| false);
    assert!(page.offers_customers());

    page.act(Action::Customers(Some(Customers::default())));
    assert_eq!(chips(&page), [("crash", 2 * SECOND)]);
    assert!(totals(&page).answered() > 10 && !page.offers_customers());
}

#[test]
fn a_timed_cut_heals_by_itself_and_is_undone_as_one_move() {
    let mut page = after_a_timed_cut(["East", "West"]);
    page.looks_away = false;
    assert!(!page.session().run.timeline.borrow().clock().world().has_cuts());
    assert!((10..=20).contains(&totals(&page).failed()), "{:?}", totals(&page));

    page.act(Action::SeekTime(4 * SECOND));
    page.play(2_000.0);
    assert_eq!(page.session().run.said.as_ref().unwrap().say, "All cuts are healed.");

    page.act(Action::Undo);
    page.act(Action::SeekTime(8 * SECOND));
    assert_eq!((chips(&page), totals(&page).failed()), (Vec::new(), 0));
}

#[test]
fn a_chip_slides_under_the_same_requests() {
    let mut page = after_a_timed_cut(["East", "West"]);
    let asked = totals(&page).asked;
    let chip = page.chips().into_iter().find(|chip| chip.deed.name == "partition").unwrap();
    page.act(Action::Edit(Editing::Select(chip.gesture)));
    page.act(Action::Edit(Editing::Slide(page.session().slide.as_ref().unwrap().share(SECOND))));
    page.act(Action::Edit(Editing::LetGo));
    page.act(Action::Edit(Editing::Close));
    page.act(Action::SeekTime(8 * SECOND));

    let [("partition", from_us), ("heal", until_us)] = chips(&page)[..] else {
        panic!("{:?}", chips(&page))
    };
    assert!(from_us < 3 * SECOND / 2 && until_us - from_us == 3 * SECOND, "{from_us} {until_us}");
    assert_eq!(totals(&page).asked, asked);
}

#[test]
fn a_press_on_a_mark_goes_to_its_request_and_says_what_it_got() {
    let mut page = after_a_timed_cut(["East", "West"]);
    let span_us = page.strip_span_us();
    let strip = page.session().run.timeline.borrow().final_account().unwrap().strip().clone();
    let east = &marks::rows(&strip, 0, span_us)[0];
    page.act(Action::SeekRequest(marks::pressed(east, 3.5e6 / span_us as f64).unwrap()));

    assert!((3 * SECOND..5 * SECOND).contains(&page.session().run.now_us()));
    let notice = page.notice().unwrap();
    assert!(notice.contains("East") && notice.contains("without an answer"), "{notice}");
}

#[test]
fn a_reload_and_a_link_bring_back_what_the_customers_got() {
    let page = after_a_timed_cut(["Frankfurt", "Ohio"]);
    for other in [reloaded(&page), received(&page)] {
        assert_eq!(other.session().run.scenario.params, page.session().run.scenario.params);
        assert_eq!(totals(&other), totals(&page));
    }
    assert_eq!(reloaded(&page).setup_title(), page.setup_title());
}

#[test]
fn the_markdown_of_a_review_has_its_setup_and_keeps_names_as_text() {
    let mut page = after_a_timed_cut(["<b>|*x*", "[a](www.b.c)"]);
    let difference = reading_alone(&page);
    let text = reviewed_as_markdown(&mut page, difference);

    for part in [
        "3 nodes in \\<b\\>\\|\\*x\\* (node 0), \\[a\\](www\\.b\\.c) (node 1, node 2)",
        "At 2 s: \\<b\\>\\|\\*x\\* is cut off.",
        "| Wrong answers | none | **",
        "| Longest outage, \\<b\\>\\|\\*x\\* |",
        "Medians of 100 seeds",
        "**Simplifications.**",
        "(<https://example.org/#s=1>)",
    ] {
        assert!(text.contains(part), "{part}\n{text}");
    }
}

#[test]
fn a_link_that_compares_two_setups_with_customers_begins_their_review() {
    let mut sender = after_a_timed_cut(["East", "West"]);
    sender.act(Action::Compare(Comparing::Begin(reading_alone(&sender))));
    let recipient = received(&sender);

    assert_eq!(recipient.session().view_state.tab, Tab::Compare);
    let asking = recipient.session().comparison.chosen.review.as_ref().unwrap();
    assert!(asking.is_running() && asking.difference == reading_alone(&sender));
}

#[test]
fn the_markdown_of_two_stores_describes_both() {
    let mut page = after_a_timed_cut(["East", "West"]);
    let (single_leader, _) = page.topic().by_id("single-leader").unwrap();
    let text = reviewed_as_markdown(&mut page, Difference::Algorithm(single_leader));

    assert!(text.starts_with("## No leader vs. One leader\n"), "{text}");
    for part in ["- **No leader:** N = 3", "- **One leader:** followers to wait for"] {
        assert!(text.contains(part), "{part}\n{text}");
    }
}

#[test]
fn the_crash_of_a_region_is_told_as_one_move() {
    let mut page = after_a_timed_cut(["East", "West"]);
    page.looks_away = false;
    let crashes = regions::crashes(1, page.session().run.timeline.borrow().clock().world());
    page.act(Action::DoFor(crashes, SECOND));
    let caption = |page: &Page| page.session().run.said.as_ref().unwrap().say.clone();
    page.watch(500.0, |_| false);
    assert_eq!(caption(&page), "West is down.");
    page.watch(1_000.0, |_| false);
    assert_eq!(caption(&page), "West is up again.");
}
