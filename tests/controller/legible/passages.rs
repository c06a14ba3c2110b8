//! The stills that the text points at: in passages, questions, and tours.

use super::{Faults, SCREENS, Screen, ink};
use crate::every_lesson::{PATIENCE_MS, in_each_lesson};
use crate::page::{Page, views};
use faultline::sim::scene::{Drawing, Fill, Seat, Slots};
use presenter::action::{Action, Walking};
use presenter::controller::Input;
use presenter::stage::picture::{Picture, Spot};
use presenter::stage::subjects::Subjects;

/// A reader has time for all of a still, so it must name what it shows.
pub fn faults(picture: &Picture, spots: &[Spot], inks: &[ink::Ink]) -> Vec<String> {
    let arranged = &picture.key.arranged;
    let label = |at: usize| &picture.messages[at].mark.label;
    let is_named =
        |own: &usize| (0..spots.len()).any(|at| spots[at].count > 0 && label(at) == label(*own));
    let bearers = picture.bursts.iter().map(|burst| burst.bearer);
    let unnamed = bearers.filter(|at| !is_named(at) && !arranged.has_whole_board());
    let unnamed = unnamed.map(|at| format!("'{}' has no name", label(at)));

    let rows = picture.scene.drawings.iter().filter_map(|(seat, drawing)| match (seat, drawing) {
        (Seat::Node(node), Drawing::Slots(slots)) => arranged.seat(*node).map(|_| slots),
        (Seat::Board, Drawing::Slots(slots)) => arranged.board.map(|_| slots),
        _ => None,
    });
    let blank = rows.filter_map(|slots| blank_piece(slots, inks));
    unnamed.chain(blank.map(|words| format!("'{words}' is blank"))).collect()
}

/// The words of the last piece that has any, unless they are drawn. Earlier ones may be folded.
fn blank_piece<'a>(slots: &'a Slots, inks: &[ink::Ink]) -> Option<&'a str> {
    let last = slots.pieces.iter().rfind(|it| !it.text.is_empty() && it.fill != Fill::Empty)?;
    ink::texts(inks).all(|text| text.words != last.text).then_some(&last.text)
}

fn of_still(page: &Page, screens: &[Screen]) -> Faults {
    let session = page.session();
    let mut run = session.run.handle();
    run.featured = session.featured();
    run.subjects = Subjects::of(page).into();

    let mut faults = Faults { is_still: true, ..Faults::default() };
    if session.panels.picture().is_none() && session.local_view().is_none() {
        faults.look(&run, screens, session.panels.below().is_some());
    }
    faults
}

#[test]
#[ignore = "slow: draws the stage many times"]
fn every_passage_and_every_station_of_a_tour_can_be_read_on_a_low_stage() {
    in_each_lesson(|slug| {
        let mut complaints = Vec::new();
        for frame in &views(slug).frames {
            let mut page = Page::of(slug);
            page.tell(Input::ShowThis(frame.id.clone()));
            complaints.extend(of_still(&page, &SCREENS[..2]).named(&frame.id));
        }

        // Outages, and stories with people, have sweeps of their own.
        let mut page = Page::of(slug);
        let story = &views(slug).story;
        let stations = if story.people.is_empty() { story.steps.len() } else { 0 };
        for station in 1..=stations {
            page.act(if station == 1 { Action::Tour } else { Action::Walk(Walking::Next) });
            page.watch(PATIENCE_MS, |_| false);
            complaints.extend(
                of_still(&page, &super::stories::SCREENS).named(&format!("station {station}")),
            );
        }
        complaints
    });
}
