//! The sandbox: every algorithm of the site on a page of its own, without a lesson around it. A
//! page of the sandbox loads the program of the lesson that its algorithms belong to. Knows no
//! algorithm.

use crate::pages::icons::rock;
use crate::pages::lesson::first_picture;
use crate::pages::page::{self, Page, Runs};
use crate::pages::widgets::{Opening, playground};
use faultline::lessons::path::{self, EPILOGUE, FALLACIES};
use faultline::lessons::preset::{Preset, Shelf};
use faultline::lessons::source::Lesson;
use faultline::lessons::source::failures::Loan;
use faultline::lessons::views::Views;
use faultline::lessons::{LessonData, outage};
use faultline::sim::capital;
use faultline::topics::{Entry, topic};
use maud::{Html, html};
use std::collections::BTreeMap;

const ABOUT: &str = "Any algorithm from the lessons, on any number of nodes it supports, with any faults, and no lesson around it.";

/// The lesson whose algorithms play above the list.
const FIRST: &str = "08-leader-election";

/// A cluster to play with, and the list of all algorithms. `views` are those of each lesson.
pub fn list<'a>(
    lessons: impl Iterator<Item = &'a Lesson> + Clone,
    views: &BTreeMap<String, Views>,
) -> Result<Page, String> {
    let shelves = shelves(lessons.clone(), views);
    // A draft may not have it.
    let first = lessons.clone().find(|lesson| lesson.data.slug == FIRST).zip(views.get(FIRST));
    let (cluster, data) =
        first.map(|(lesson, views)| lab(lesson, views, shelves, &[])).transpose()?.unzip();
    let runs = first.map(|(lesson, _)| Runs::Sandbox(lesson.data.number));

    let body = html! {
        main class="sandbox" id="main" data-plays {
            header class="sandbox-head" {
                h1 { "Sandbox" }
                p { a href="#algorithms" { "Choose another algorithm" } }
            }
            (cluster.unwrap_or_default())
            section class="path sandbox-list" id="algorithms" {
                h2 { "All algorithms" }
                p {
                    (ABOUT) " Its rules, its network and its cluster are under Settings; "
                    "any run can be shared as a link."
                }
                ol class="strata" { @for lesson in lessons { (stratum(lesson, views.get(&lesson.data.slug))) } }
            }
        }
    };
    Ok(Page { data, runs, ..Page::new("sandbox/", "Sandbox", ABOUT, body) })
}

/// The list in the title bar of every page of the sandbox.
pub fn shelves<'a>(
    lessons: impl Iterator<Item = &'a Lesson>,
    views: &BTreeMap<String, Views>,
) -> Vec<Shelf> {
    let shelf = |lesson: &Lesson| {
        let LessonData { number, slug, title, .. } = &lesson.data;
        let title = path::find(slug).map_or(title.clone(), |_| format!("{number}. {title}"));
        Shelf::new(title, path::sandbox(slug), &presets(lesson, views.get(slug)))
    };
    lessons.map(shelf).collect()
}

fn presets(lesson: &Lesson, views: Option<&Views>) -> Vec<Preset> {
    // The page of the fallacies has no views.
    let plain = Views::default();
    topic(lesson.data.number).map(|topic| views.unwrap_or(&plain).listed(topic)).unwrap_or_default()
}

/// The algorithms of one lesson.
fn stratum(lesson: &Lesson, views: Option<&Views>) -> Html {
    let presets = presets(lesson, views);
    let slug = &lesson.data.slug;
    let (label, read, address) = text(lesson);
    let part = crate::pages::part_of(slug);
    html! {
        li class="stratum" data-strat=(part) {
            (rock(part))
            div class="stratum-head" {
                p class="label" { (label) }
                h3 { (lesson.data.title) }
                p { a href=(address) { "Read " (read) } }
            }
            ul class="algorithms" {
                @for (index, entry) in (0..).zip(algorithms(lesson)) {
                    @let own = Vec::from_iter(presets.iter().filter(|preset| preset.algorithm == index));
                    (item(slug, entry, &own))
                }
            }
        }
    }
}

/// What the text around a lesson's algorithms is called in the list and in a sentence, and where it
/// is.
fn text(lesson: &Lesson) -> (String, &'static str, String) {
    let address = format!("./{}", crate::pages::lesson::address(lesson));
    if lesson.data.slug == FALLACIES.slug {
        return ("Before the path".to_owned(), "the page", address);
    }
    if outage::find(&lesson.data.slug).is_some() {
        return ("Outage".to_owned(), "the page", address);
    }
    if let Some(stop) = path::lesson_of_dive(&lesson.data.slug) {
        return (format!("Lesson {}, deep dive", stop.number), "the page", address);
    }
    let label = match path::find(&lesson.data.slug) {
        Some(_) => format!("Lesson {}", lesson.data.number),
        None => EPILOGUE.title.to_owned(),
    };
    (label, "the lesson", address)
}

fn algorithms(lesson: &Lesson) -> &'static [Entry] {
    topic(lesson.data.number).map_or(&[], |topic| topic.algorithms)
}

/// An algorithm under the names of its presets, with the catalog's name beside them.
fn item(slug: &str, entry: &Entry, presets: &[&Preset]) -> Html {
    let (min, _, max) = entry.nodes;
    html! {
        li class="algorithm" {
            p {
                @for preset in presets {
                    a class="topic-name" href={ "./" (path::sandbox(slug)) "/" (preset.address()) } { (preset.name) }
                    " · "
                }
                span class="algorithm-nodes" {
                    @if presets.iter().all(|preset| preset.name != entry.name) { (entry.name) ", " }
                    (min) @if min != max { " to " (max) } " nodes"
                }
            }
            p class="algorithm-about" { (entry.summary.replace('\'', "\u{2019}")) }
            p class="algorithm-source" { (entry.source) }
        }
    }
}

/// A playground with a lesson's algorithms, and the data for its program.
fn lab(
    lesson: &Lesson,
    views: &Views,
    shelves: Vec<Shelf>,
    loans: &[Loan],
) -> Result<(Html, String), String> {
    let LessonData { number, slug, title, captions, .. } = &lesson.data;
    let run_of = |preset: &Preset| {
        lesson.data.scenarios.iter().find(|run| preset.scenario.as_ref() == Some(&run.id)).cloned()
    };
    let mut data = LessonData {
        scenarios: views.presets.iter().filter_map(run_of).collect(),
        number: *number,
        slug: path::sandbox(slug),
        title: title.clone(),
        captions: captions.clone(),
        ..LessonData::default()
    };
    let mut views = views.without_lesson();
    views.shelves = shelves;
    for loan in loans.iter().filter(|loan| loan.topic == *number) {
        loan.lend(&mut data, &mut views);
    }
    let still = first_picture(&data, &views)?;
    let data = page::data(&(&data, views))
        .ok_or_else(|| format!("{slug}: the sandbox's data cannot be written."))?;
    Ok((playground(&still, Opening::Lab), data))
}

/// The page on which the algorithms of a lesson run by themselves, and those of the `loans` that use them.
pub fn page(
    lesson: &Lesson,
    views: &Views,
    shelves: Vec<Shelf>,
    loans: &[Loan],
) -> Result<Page, String> {
    let (_, read, address) = text(lesson);
    let LessonData { number, slug, title, .. } = &lesson.data;
    let (cluster, data) = lab(lesson, views, shelves, loans)?;
    let description = format!(
        "The algorithms of {read} \u{201c}{title}\u{201d} on a cluster of your own making, with no lesson around them."
    );
    let body = html! {
        main class="sandbox" id="main" {
            header class="sandbox-head" {
                h1 { (title) }
                p {
                    a href="./sandbox/#algorithms" { "All algorithms" } " "
                    a href=(address) { (capital(read)) }
                }
            }
            (cluster)
        }
    };
    Ok(Page {
        data: Some(data),
        runs: Some(Runs::Sandbox(*number)),
        ..Page::new(&(path::sandbox(slug) + "/"), &format!("Sandbox: {title}"), &description, body)
    })
}
