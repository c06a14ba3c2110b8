//! The home page's lessons, each with a picture of its idea.

use crate::pages::home::Written;
use crate::pages::icons::{icon, rock};
use crate::pages::{capstone, conclusion, numbered_lessons, portraits};
use faultline::class::duration;
use faultline::lessons::path::{self, EPILOGUE, PATH, Part, Stop};
use faultline::lessons::source::Lesson;
use faultline::lessons::source::shape::Shape;
use faultline::lessons::story;
use maud::{Html, html};

/// The path, part by part.
pub fn section(written: &Written<'_>) -> Html {
    let on_path = written.iter().filter(|(slug, _)| path::find(slug).is_some());
    let minutes = on_path.map(|(_, (lesson, shape))| shape.minutes(lesson)).sum();

    html! {
        section class="path lessons" id="path" {
            h2 { (numbered_lessons().count()) " lessons in seven parts" }
            p { "In order, they take " (duration(minutes)) "." }
            ol class="parts" {
                @for (number, part) in (1..).zip(PATH) {
                    li class="part" id={ "part-" (number) } data-strat=(number) {
                        (rock(number))
                        div class="part-head" {
                            p class="label" { "Part " (number) }
                            h3 { (part.title) }
                            p { (part.about) }
                        }
                        (cards(part, written))
                    }
                }
            }
            p class="parts-end" {
                a href={ "./" (capstone::address()) } { (path::CAPSTONE.title) }
                ": the topics meet in one system, from its requirements to its failures."
            }
            p class="parts-end" {
                a href={ "./" (conclusion::address()) } { (conclusion::TITLE) }
                ": every answer and formula on a few sheets, and then the final exam."
            }
        }
    }
}

/// The pages that are built like lessons, and not counted with them.
pub fn extras(written: &Written<'_>) -> Html {
    html! {
        section class="path extras" id="extras" {
            h2 { "Extras" }
            p { (EPILOGUE.about) }
            (cards(&EPILOGUE, written))
        }
    }
}

fn cards(part: &Part, written: &Written<'_>) -> Html {
    html! {
        ol class="topics" {
            @for stop in part.stops {
                @if let Some((lesson, shape)) = written.get(stop.slug) { (card(stop, lesson, shape)) }
            }
        }
    }
}

fn card(stop: &Stop, lesson: &Lesson, shape: &Shape) -> Html {
    let address = format!("./{}", path::address(stop.slug));
    let is_on_path = path::find(stop.slug).is_some();
    let algorithms: Vec<&str> = shape.presets.iter().map(|preset| preset.name.as_str()).collect();
    let experiments = shape.outline(lesson).experiments.len();

    html! {
        li class="topic" data-lesson=(stop.slug) {
            @if is_on_path { (portraits::small(&address)) }
            div class="topic-body" {
                a class="topic-name" href=(address) { (stop.heading()) }
                span class="topic-q" { (stop.question) }
                @if is_on_path { span class="topic-algorithms" { (algorithms.join(", ")) } }
                span class="topic-note" {
                    (shape.minutes(lesson)) " min · " (experiments) " experiments"
                    (pips(stop, experiments))
                }
                @if !lesson.tour.is_empty() {
                    a class="topic-story" href={ (address) (story::ADDRESS) } {
                        span { (icon("play")) "Play the story" }
                        span { (icon("check")) "Story played" }
                        span class="sr-only" { ": " (stop.title) }
                    }
                }
            }
        }
    }
}

/// One pip for each experiment of the core. The page's program fills those that are reached.
fn pips(stop: &Stop, count: usize) -> Html {
    let width = count * 10;
    html! {
        svg class="topic-progress" data-lesson=(stop.slug) width=(width) height="10"
            viewBox={ "0 0 " (width) " 10" } role="img" aria-label={ (count) " experiments" }
        {
            @for index in 0..count {
                path class="pip" d={ "M" (index * 10 + 4) " 1l3.5 7h-7z" } {}
            }
        }
    }
}
