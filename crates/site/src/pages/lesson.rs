//! A lesson's page: its whole text, readable and printable without any script, and the places that
//! the playground takes.

use crate::html;
use crate::pages::blocks::{LINKS_TO_LESSONS, Text};
use crate::pages::icons::icon;
use crate::pages::page::{self, Page, Runs};
use crate::pages::portraits::{self, Portrait};
use crate::pages::widgets::{Opening, playground, turn_to, turn_to_path};
use crate::pages::{capstone, contents, evidence, folds, mentions, pseudocode, routes, stills};
use faultline::lessons::LessonData;
use faultline::lessons::path::{self, Stop};
use faultline::lessons::source::Lesson;
use faultline::lessons::source::shape::Shape;
use faultline::lessons::story;
use faultline::lessons::views::Views;
use faultline::topics::topic;
use faultline::ui::pages::prerender::{self, Still};
use maud::{Html, html};
use std::collections::BTreeMap;
use std::path::Path;

/// The page of a lesson in the folder `root`. `puzzles` has the links to its puzzles.
pub fn page(
    root: &Path,
    lesson: &Lesson,
    shape: &Shape,
    views: &Views,
    puzzles: Html,
    lessons: &BTreeMap<String, Lesson>,
) -> Result<Page, String> {
    let slug = &lesson.data.slug;
    let views = &stills::with_opening(lesson, views);
    let data = page::data(&(&lesson.data, views))
        .ok_or_else(|| format!("{slug}: the playground's data cannot be written."))?;
    let still = first_picture(&lesson.data, views)?;
    let evidence = &evidence::section(root, lesson)?;
    let text = Text {
        lesson,
        lessons,
        controls: &still.controls,
        exercises: &shape.exercises,
        core_experiments: shape.outline(lesson).experiments.len(),
        evidence,
    };
    let text = match shape.core_minutes {
        Some(_) => folds::text(&text, shape, puzzles)?,
        None => html::replace_starts(&text.unfolded()?, &[LINKS_TO_LESSONS]),
    };
    let text = pseudocode::with_links(text, slug, shape)?;
    let stills::Illustrated { text, pictures } = stills::illustrate(&text, lesson, views)?;
    let text = mentions::marked(&text, lesson);
    let body = html! {
        main class="lesson" id="main" {
            article class="prose" {
                (contents::line(lesson, shape, lessons))
                (routes::lesson_bars(slug))
                (head(lesson))
                (folds::with_old_addresses(text, shape))
                (turn(slug, lessons))
                (routes::turns(slug))
            }
            (playground(&still, opening(lesson, views)))
            (story_cover(lesson))
        }
    };
    Ok(Page {
        data: Some(data),
        portrait: Some(Portrait::of_lesson(root, lesson)?),
        stills: Some(pictures),
        runs: Some(Runs::Lesson(lesson.data.number)),
        ..Page::new(&address(lesson), &lesson.data.title, &lesson.description, body)
    })
}

/// The address of a lesson's page, relative to the site's root.
pub fn address(lesson: &Lesson) -> String {
    path::address(&lesson.data.slug)
}

/// The title, the question, and one way to start. All else about the lesson is in its contents.
fn head(lesson: &Lesson) -> Html {
    html! {
        header class="lesson-head" {
            h1 { (lesson.data.title) }
            p class="hook" { (lesson.hook) }
            @if !lesson.tour.is_empty() {
                p class="lesson-tour" {
                    // The address is enough: the playground looks at it.
                    a class="btn btn-main" href=(story::ADDRESS) { (icon("play")) "Play the story" }
                    "New here? It takes a few minutes."
                    // A second target for a finger. Keyboards and screen readers have the button.
                    a class="lesson-poster" href=(story::ADDRESS) tabindex="-1" aria-hidden="true" {
                        (portraits::small(""))
                    }
                }
            }
        }
    }
}

/// What stands in place of a story until the program is there.
fn story_cover(lesson: &Lesson) -> Html {
    html! {
        div class="story-cover" {
            p class="story-title" { (lesson.data.title) }
            p class="loading" { "The story is loading\u{2026}" }
            a href="#main" { "Read the lesson instead" }
        }
    }
}

/// The way on: the lessons before and after on the path.
fn turn(slug: &str, lessons: &BTreeMap<String, Lesson>) -> Html {
    let stops: Vec<&Stop> = path::lessons().collect();
    let here = stops.iter().position(|stop| stop.slug == slug);
    let before = here.and_then(|here| stops.get(here.checked_sub(1)?));
    let dived_from = path::lesson_of_dive(slug);
    let before = before.or(dived_from.as_ref());
    let after = here.and_then(|here| stops.get(here + 1));
    let side = |label: &str, stop: Option<&&Stop>| match stop {
        None => turn_to_path(),
        Some(stop) if lessons.contains_key(stop.slug) => {
            turn_to(&format!("lessons/{}/", stop.slug), label, &stop.heading())
        }
        Some(stop) => html! {
            span class="coming" { span class="label" { (label) } (stop.heading()) " (coming)" }
        },
    };
    html! {
        nav class="turn" aria-label="Lessons before and after" data-off-route=(routes::ids_with(slug)) {
            (side("Before", before))
            @if capstone::follows(slug) {
                (turn_to(&capstone::address(), "Next", path::CAPSTONE.title))
            } @else {
                (side("Next", after))
            }
        }
    }
}

/// What a playground shows before its program runs.
pub fn first_picture(data: &LessonData, views: &Views) -> Result<Still, String> {
    topic(data.number)
        .and_then(|topic| prerender::of(data.clone(), views.clone(), topic))
        .ok_or_else(|| {
            format!("{}: the first picture of the playground cannot be drawn.", data.slug)
        })
}

/// What the style sheets need to know of the view that a lesson opens with.
fn opening(lesson: &Lesson, views: &Views) -> Opening {
    let first = lesson.data.scenarios.first().and_then(|first| lesson.scripts.get(&first.id));
    let view = first.and_then(|first| views.of_run(first.algorithm, Some(&first.id)));
    if view.is_some_and(|view| view.models) { Opening::Models } else { Opening::Plain }
}
