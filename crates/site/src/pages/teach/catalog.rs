//! All that the site offers for assignments, in the order in which the teacher's page lists it.

use super::plans;
use crate::content::Content;
use crate::pages::{puzzles, workbench};
use faultline::class::{Catalog, Offer, offers};
use faultline::lessons::path;
use faultline::workbench::{Task, link, shipped_files};
use rayon::prelude::*;

pub fn of(content: &Content) -> Result<Catalog, String> {
    let Content { lessons, shapes, puzzles, briefs, dives, outages, .. } = content;
    let of_lesson = |slug: &&str| {
        let mut all = offers::of_lesson(&lessons[*slug], &shapes[*slug]);
        let puzzle = puzzles
            .get(*slug)
            .map(|puzzle| offers::of_puzzle(&lessons[*slug], puzzle, puzzles::address(slug)));
        let after_core = all.iter().filter(|offer| offer.is_core).count();
        let designs = briefs.iter().filter(|brief| brief.lessons[0] == *slug).map(offers::of_brief);
        let exercises = offers::of_exercises(slug).into_iter();
        all.splice(after_core..after_core, exercises.chain(puzzle).chain(designs));
        let own = dives.iter().filter(|dive| {
            path::lesson_of_dive(&dive.lesson.data.slug).is_some_and(|stop| stop.slug == *slug)
        });
        for dive in own {
            all.extend(offers::of_lesson(&dive.lesson, &dive.shape));
            all.extend(offers::of_exercises(&dive.lesson.data.slug));
        }
        all
    };
    let slugs: Vec<&str> =
        path::lessons().map(|stop| stop.slug).filter(|slug| lessons.contains_key(*slug)).collect();
    let mut catalog = Catalog::default();
    catalog.offers = slugs.par_iter().flat_map(of_lesson).collect();
    catalog
        .offers
        .extend(outages.iter().map(|one| offers::of_outage(&one.lesson, &one.shape, &one.written)));
    catalog.offers.extend(
        workbench::ladder()?.into_iter().filter(|task| !task.solution.is_empty()).map(of_task),
    );
    catalog.plans = plans::all(&catalog.offers)?;
    Ok(catalog)
}

/// A rough guess at the time: a quarter of an hour, and a minute for each line of our solution.
fn of_task(task: &Task) -> Offer {
    let lines = task.solution.lines().filter(|line| !line.trim().is_empty()).count() as u32;
    let mut offer =
        Offer::of_task(task.id, task.title, &link::address(task), (15 + lines).next_multiple_of(5));
    // The id of a file comes from its title, which may change.
    let file = shipped_files()
        .find(|(_, source)| Task::from_file(source).is_ok_and(|its| its.id == task.id));
    offer.key = format!("workbench/{}", file.map_or(task.id, |(name, _)| name));
    offer.digest = task.digest();
    offer
}
