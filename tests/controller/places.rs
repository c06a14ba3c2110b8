//! Each place keeps its run, and answers alike before and after a reload.

use crate::keeping::{received, reloaded};
use crate::page::{Page, passage};
use faultline::sim::timeline::Entry;
use faultline::sim::{Choice, Intervention, NodeId, Status};
use presenter::action::{Action, Setting, Walking};
use presenter::controller::teach::Teaching;
use presenter::controller::{Figure, Input, Place, RUNS_MAX, TextPart, UsedPart};

pub const RUN: &str = "crash-the-leader";
const PREVIOUS: Option<&str> = Some("Back to the previous run");

pub fn figure(start_us: u64) -> TextPart {
    let id = format!("picture-{start_us}");
    TextPart::Figure(Figure { id, scenario: RUN.to_owned(), start_us, end_us: start_us + 100_000 })
}

pub fn card(id: &str) -> TextPart {
    TextPart::Card(id.to_owned())
}

pub fn section(name: &str) -> TextPart {
    TextPart::Section(passage(name))
}

fn scroll(page: &mut Page, part: TextPart) {
    page.tell(Input::InView(part, UsedPart::Left));
}

/// Crashes a node, or restarts it if it is down.
pub fn toggle(page: &mut Page, node: u16) {
    let node = NodeId(node);
    let status = page.session().run.timeline.borrow().clock().world().status(node);
    let choice = if status == Status::Down { Choice::Restart(node) } else { Choice::Crash(node) };
    page.intervene(Intervention::Do(choice));
}

/// What makes a run the reader's: its seed and their moves.
type Work = (u64, Vec<Entry>);

fn work(page: &Page) -> Work {
    (page.session().run.scenario.seed, page.session().run.readers_moves())
}

fn with_a_crash() -> Page {
    let mut page = Page::of("08");
    toggle(&mut page, 1);
    page
}

/// What the page shows of the runs that are not on the stage.
pub fn offstage(page: &Page) -> impl PartialEq + std::fmt::Debug + use<> {
    let cards = (0..page.lesson().experiments.len()).filter(|index| !page.is_on_stage(*index));
    let cards = Vec::from_iter(cards.map(|index| page.try_of(index)));
    (cards, page.way_back(), page.has_returned(), page.offers_original())
}

#[test]
fn the_original_is_one_press_away_and_neither_that_nor_a_move_in_it_loses_the_readers_run() {
    let mut page = with_a_crash();
    let own = work(&page);
    scroll(&mut page, section(RUN));
    scroll(&mut page, TextPart::Opening);

    page.act(Action::ShowOriginal);
    assert_eq!((work(&page).1, page.way_back()), (Vec::new(), Some("Back to my run")));
    toggle(&mut page, 2);
    assert_eq!(page.way_back(), PREVIOUS);
    page.act(Action::BackToOwnRun);
    assert_eq!(work(&page), own);
}

#[test]
fn a_new_setup_can_be_taken_back_after_a_scroll_but_not_after_a_move() {
    let mut page = with_a_crash();
    let own = work(&page);
    page.act(Action::Set(Setting::Nodes(5)));
    scroll(&mut page, figure(900_000));
    page.act(Action::BackToOwnRun);
    assert_eq!(page.session().run.scenario.nodes, 5);

    let mut moved_on = reloaded(&page);
    toggle(&mut moved_on, 0);
    assert_eq!(moved_on.way_back(), None);
    page.act(Action::BackToOwnRun);
    assert_eq!(work(&page), own);
}

#[test]
fn a_card_keeps_its_try_when_the_reader_changes_the_number_of_nodes() {
    let mut page = Page::of("08");
    scroll(&mut page, card("two-leaders"));
    toggle(&mut page, 1);
    let own = work(&page);
    page.act(Action::Set(Setting::Nodes(3)));
    assert_eq!(page.way_back(), PREVIOUS);

    scroll(&mut page, section(RUN));
    scroll(&mut page, card("two-leaders"));
    assert_eq!(page.session().run.scenario.nodes, 3);
    page.act(Action::OpenCard("two-leaders".to_owned()));
    assert_eq!((work(&page), page.experiment().is_some()), (own, true));
}

#[test]
fn the_tour_leaves_the_readers_run_at_its_place() {
    let mut page = with_a_crash();
    let own = work(&page);
    page.act(Action::Tour);
    page.act(Action::Walk(Walking::Close));
    assert_eq!(work(&page), own);
}

#[test]
fn moves_on_a_received_run_outlast_a_scroll_and_a_reload_at_the_senders_address() {
    let sender = with_a_crash();
    let mut page = received(&sender);
    toggle(&mut page, 2);
    let own = work(&page);
    scroll(&mut page, figure(900_000));

    let mut after = Page::of("08");
    after.tell(Input::Restore(page.keep_places()));
    let address = sender.keep().unwrap().fragment().unwrap();
    after.tell(Input::Resume(Box::new(page.keep().unwrap()), address));
    assert_eq!(after.pictured_moment(), Some((RUN, 1_000_000)));
    after.act(Action::BackToOwnRun);
    assert_eq!(work(&after), own);
}

#[test]
fn of_too_many_runs_the_oldest_free_one_goes_and_a_try_stays() {
    let mut page = Page::of("08");
    let at = |index: usize| figure(500_000 + index as u64);
    for part in [card("two-leaders")].into_iter().chain((0..RUNS_MAX).map(at)) {
        scroll(&mut page, part);
        toggle(&mut page, 1);
    }
    scroll(&mut page, TextPart::Opening);

    assert_eq!(page.keep_places().iter().count(), RUNS_MAX);
    for (part, is_kept) in [(card("two-leaders"), true), (at(0), false), (at(1), true)] {
        scroll(&mut page, part.clone());
        assert_eq!(page.has_returned(), is_kept, "{part:?}");
    }
}

#[test]
fn a_note_stays_with_its_run() {
    let mut page = with_a_crash();
    page.act(Action::Teach(Teaching::Note("Who leads?".to_owned())));
    scroll(&mut page, figure(900_000));
    toggle(&mut page, 2);
    assert_eq!(received(&page).session().run.extras.note, "");

    scroll(&mut page, TextPart::Opening);
    assert_eq!(received(&page).session().run.extras.note, "Who leads?");
}

/// A page after a reload, in a tab whose work a release without places has stored as this text.
fn resumed(stored: &str) -> Page {
    let mut page = Page::of("08");
    page.tell(Input::Resume(serde_json::from_str(stored).unwrap(), String::new()));
    assert_eq!(page.notice(), None);
    page
}

fn crashed(page: &Page) -> Vec<u16> {
    let crash = |entry: Entry| match entry.what {
        Intervention::Do(Choice::Crash(node)) => Some(node.0),
        _ => None,
    };
    work(page).1.into_iter().filter_map(crash).collect()
}

#[test]
fn a_tab_from_before_there_were_places_has_its_tries_and_the_run_that_was_put_aside() {
    let stored = include_str!("../golden/tabs/text-and-tries.json");
    for mut page in [resumed(stored), reloaded(&resumed(stored))] {
        assert_eq!(page.session().place, Place::Card("two-leaders".to_owned()));
        assert_eq!(crashed(&page), [2]);
        for part in [card("crash"), TextPart::Opening] {
            scroll(&mut page, part);
            assert_eq!((crashed(&page), page.has_returned()), (vec![1], true));
        }
    }
}

#[test]
fn such_a_tab_has_its_note_its_previous_run_and_its_moves_on_a_received_run() {
    let mut page = resumed(include_str!("../golden/tabs/setting-and-note.json"));
    assert_eq!((page.session().run.scenario.nodes, &*page.session().teach.note), (5, "Who leads?"));
    page.act(Action::BackToOwnRun);
    assert_eq!((page.session().run.scenario.nodes, crashed(&page)), (3, vec![1]));

    let mut page = resumed(include_str!("../golden/tabs/received.json"));
    assert_eq!(crashed(&page), [1, 2]);
    page.act(Action::Reset);
    assert_eq!(crashed(&page), [1]);
}
