//! The home page's lessons, each with a picture of its idea.

use crate::pages::home::Written;
use crate::pages::{part_of, portraits, routes};
use faultline::class::duration;
use faultline::lessons::path::{self, EPILOGUE, Stop};
use faultline::lessons::source::Lesson;
use faultline::lessons::source::shape::Shape;
use maud::{Markup, html};

/// The section of the home page.
pub fn section(written: &Written<'_>) -> Markup {
    let on_path = written.iter().filter(|(slug, _)| path::find(slug).is_some());
    let minutes = on_path.map(|(_, (lesson, shape))| shape.minutes(lesson)).sum();

    html! {
        section class="path lessons" id="path" {
            h2 { "Lessons" }
            p {
                "In order, they take " (duration(minutes)) ". Warm up with "
                a href="./fallacies/" { "the eight fallacies" } ", or take six in an evening: "
                (routes::links())
            }
            ol class="topics" {
                @for stop in path::lessons() {
                    @if let Some((lesson, shape)) = written.get(stop.slug) {
                        (card(stop, lesson, shape))
                    }
                }
            }
        }
    }
}

fn card(stop: &Stop, lesson: &Lesson, shape: &Shape) -> Markup {
    let address = format!("./{}", path::address(stop.slug));
    let part = path::find(stop.slug).map_or(EPILOGUE.title, |(_, part, _)| part.title);
    let experiments = shape.outline(lesson).experiments.len();
    let (width, height) = portraits::SIZE;

    html! {
        li class="topic" data-lesson=(stop.slug) data-strat=(part_of(stop.slug)) {
            img src={ (address) (portraits::SMALL) } alt="" width=(width) height=(height)
                loading="lazy";
            div class="topic-body" {
                span class="label" { (part) }
                a class="topic-name" href=(address) { (stop.heading()) }
                span class="topic-q" { (stop.question) }
                span class="topic-note" {
                    (shape.minutes(lesson)) " min · " (experiments) " experiments"
                    (pips(stop, experiments))
                }
            }
        }
    }
}

/// One pip for each experiment of the core. The page's program fills those that are reached.
fn pips(stop: &Stop, count: usize) -> Markup {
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
