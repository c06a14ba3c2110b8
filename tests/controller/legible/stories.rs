//! The frames of the stories, while each step plays and at its end.

use super::{Faults, GLANCE_MS, Screen, picture, screen};
use crate::every_lesson::in_each_lesson;
use crate::page::{Page, views};
use crate::stories::STEP_MS_MAX;
use faultline::lessons::story::{Target, Trail};
use faultline::sim::Layout;
use presenter::action::{Action, Walking};
use presenter::controller::Input;

/// A story's stage in windows of 390 × 664 and 1280 × 550.
pub const SCREENS: [Screen; 2] = [
    screen("phone", (390.0, 378.0), (390.0, 378.0)),
    screen("laptop", (861.0, 460.0), (861.0, 460.0)),
];

/// Plays the last way of a trail.
fn of_step(page: &mut Page, trail: &Trail) -> Faults {
    let mut signs = trail.text().chars();
    let last = signs.next_back().and_then(|sign| sign.to_digit(10));
    page.tell(Input::Address(format!("#story={}", signs.as_str())));
    if let Some(position) = last {
        if !page.story_step().unwrap().has_arrived {
            page.act(Action::Walk(Walking::Next));
        }
        page.act(Action::Walk(Walking::Take(position as usize)));
    }

    let mut faults = Faults::default();
    let mut played_ms = 0.0;
    loop {
        let shown = page.story_step().unwrap();
        let mut run = page.session().run.handle();
        run.featured = page.session().featured();
        faults.is_still = shown.has_arrived;
        if shown.step.table.is_empty() {
            faults.look(&run, &SCREENS, false);
        }
        if shown.has_arrived || played_ms > 3.0 * STEP_MS_MAX {
            break;
        }
        played_ms += page.watch(GLANCE_MS, |_| false).max(1.0);
    }

    if played_ms > STEP_MS_MAX {
        faults.found.insert("time".to_owned(), format!("it plays for {played_ms} ms"));
    }
    let run = page.session().run.handle();
    for (_, way) in page.story_step().unwrap().ways {
        if let Some((Target::Message(id), _)) = way.hand
            && (Layout::is_crowd(run.scenario.nodes)
                || picture(&run, SCREENS[0].alone).message(id).is_none())
        {
            faults
                .found
                .insert(way.label.clone(), format!("the message of '{}' isn't drawn", way.label));
        }
    }
    faults
}

#[test]
#[ignore = "slow: draws the stage many times"]
fn every_step_of_the_stories_plays_within_seconds_and_can_be_read() {
    in_each_lesson(|slug| {
        let story = &views(slug).story;
        let trails = Trail::all(story);
        let mut page = Page::of(slug);

        // `passages` has the stations of a tour.
        let steps = (0..story.steps.len()).filter(|_| !story.people.is_empty());
        let complaints = steps.filter_map(|index| {
            let to_step = trails.iter().filter(|trail| trail.at() == index);
            let trail = to_step.min_by_key(|trail| trail.text().len())?;
            of_step(&mut page, trail).named(&format!("#story={}", trail.text()))
        });
        complaints.collect()
    });
}
