//! The home page: what this is, and the path. Lessons that are not written yet are shown as coming,
//! and not linked.

use crate::html::rendered;
use crate::pages::SITE;
use crate::pages::icons::{icon, rock, section};
use crate::pages::page::{self, Page, Runs};
use crate::pages::puzzles::{self, Puzzles};
use crate::pages::{map, outages, routes};
use faultline::lessons::demo::{Demo, DemoPage, Setting};
use faultline::lessons::path::{self, EPILOGUE, PATH, Part, Stop};
use faultline::lessons::progress::Outline;
use faultline::lessons::source::Lesson;
use faultline::lessons::source::shape::Shape;
use faultline::topics::{Topic, topic as topic_of};
use faultline::ui::pages::demos::DemoProps;
use faultline::ui::pages::prerender;
use maud::{Markup, html};
use std::collections::BTreeMap;
use std::rc::Rc;

const HEADING: &str =
    "How can many machines act as one, when any of them and any message may fail?";
const LEAD: &str = "In every lesson the real algorithm runs on a cluster that you control: drop a message, cut a link, crash the leader, \
                    and see what holds.";
/// The lesson, and the run of it, that plays beside the heading.
const LIVE: &str = "08-leader-election";
const LIVE_RUN: &str = "first-election";
/// How much slower than real time, and how long.
const SLOWDOWN: u32 = 10;
const UNTIL_US: u64 = 60_000_000;

const HOW: [(&str, &str, &str); 4] = [
    (
        "crash",
        "Break it",
        "Click a message in flight and drop it. Draw a line and the network splits in two. Freeze a process mid-write.",
    ),
    ("back", "Rewind", "Go back to the moment before, do something else, and keep both futures."),
    (
        "check",
        "Know why it held",
        "Safety properties are checked at every step. Turn off one rule and see which property breaks, and how.",
    ),
    (
        "share",
        "Share it",
        "Any run is a link. Everyone who opens it sees the same run, step for step.",
    ),
];

/// The lessons that are on the site, by folder.
type Written<'a> = BTreeMap<&'a str, (&'a Lesson, &'a Shape)>;

/// The home page.
pub fn page(
    lessons: &BTreeMap<String, Lesson>,
    shapes: &BTreeMap<String, Shape>,
    puzzles: &Puzzles,
    outages: &[outages::Read],
) -> Result<Page, String> {
    let written: Written<'_> = lessons
        .iter()
        .filter_map(|(slug, lesson)| Some((slug.as_str(), (lesson, shapes.get(slug)?))))
        .collect();
    let live = lessons.get(LIVE).and_then(|lesson| live(lesson, topic_of(lesson.data.number)?));
    let runs = live.as_ref().map(|(data, _)| Runs::Demos(data.number));
    let (mut data, cluster) = live.unwrap_or_default();
    data.outlines = written.values().map(|(lesson, shape)| shape.outline(lesson)).collect();
    let body = html! {
        main class="home" id="main" {
            section class="hero" {
                h1 { (HEADING) }
                (cluster)
                (ways_in(&written, &data.outlines, puzzles))
                (section())
            }
            section class="how" aria-label="How it works" {
                @for (sign, title, text) in HOW { div { (icon(sign)) h2 { (title) } p { (text) } } }
            }
            (routes::section(|slug| minutes(&written, slug)))
            (outages::section(outages))
            (whole_path(&written))
            (map::section(|stop| minutes(&written, stop.slug)))
            (progress(&written))
        }
    };
    Ok(Page {
        title: format!("{SITE}: learn distributed systems by breaking them"),
        data: Some(page::data(&data).ok_or("The home page's data cannot be written.")?),
        runs,
        ..Page::new("", SITE, LEAD, body)
    })
}

/// The minutes of a lesson's core, if it is on the site.
fn minutes(written: &Written<'_>, slug: &str) -> Option<u32> {
    written.get(slug).map(|(lesson, shape)| shape.minutes(lesson))
}

/// What stands beside the heading. The page's program shows `data-way="on"` to a reader who has begun.
fn ways_in(written: &Written<'_>, outlines: &[Outline], puzzles: &Puzzles) -> Markup {
    let first =
        PATH.iter().flat_map(|part| part.stops).find(|stop| written.contains_key(stop.slug));
    let lessons = written.keys().filter_map(|slug| path::find(slug)).count();
    let experiments: usize = outlines.iter().map(|outline| outline.experiments.len()).sum();
    let questions: usize = outlines.iter().map(|outline| outline.questions.len()).sum();
    html! {
        div class="hero-side" {
            p class="hero-lead" { (LEAD) }
            p class="hero-acts" {
                @if let Some(stop) = first {
                    @let address = format!("./lessons/{}/", stop.slug);
                    a class="btn btn-main" data-way="start" href=(address) {
                        // A draft may not have it.
                        "Start" @if stop.number == 1 { " with the CAP theorem" }
                    }
                    a class="btn btn-main" data-way="on" href=(address) hidden { "Go on" }
                }
                a class="btn" href="#routes" { "Take a short route" } " "
                a class="btn" href="#path" { "See the path" } " "
                a class="btn" href="#map" { "See the map" }
            }
            p class="hero-way" data-way="start" {
                (lessons) " lessons, " (experiments) " experiments, " (questions) " questions."
            }
            p class="hero-way" data-way="on" hidden {}
            p class="hero-way hero-return" hidden {
                span class="hero-far" {} " "
                @for (slug, puzzle) in puzzles {
                    a href={ "./" (puzzles::address(slug)) } data-puzzle=(slug) hidden {
                        "Open puzzle: " (puzzle.title)
                    }
                }
            }
        }
    }
}

fn whole_path(written: &Written<'_>) -> Markup {
    let stops = || PATH.iter().flat_map(|part| part.stops);
    let hours =
        faultline::class::duration(stops().filter_map(|stop| minutes(written, stop.slug)).sum());
    html! {
        section class="path" id="path" {
            h2 { "The path" }
            p {
                "Seven parts, best read in order: " (hours) " without the deep dives."
                @if stops().any(|stop| !written.contains_key(stop.slug)) {
                    " Lessons that are not there yet are marked as coming."
                }
                " For a short warm-up, start with "
                a href="./fallacies/" { "the eight fallacies" } "."
            }
            ol class="strata" {
                @for (number, part) in (1..).zip(PATH) {
                    (stratum(number, &format!("Part {number}"), part, written))
                }
                (stratum(PATH.len(), "Epilogue", &EPILOGUE, written))
            }
        }
    }
}

fn stratum(number: usize, label: &str, part: &Part, written: &Written<'_>) -> Markup {
    html! {
        li class="stratum" data-strat=(number) {
            (rock(number))
            div class="stratum-head" {
                p class="label" { (label) }
                h3 { (part.title) }
                p { (part.about) }
            }
            ol class="topics" {
                @for stop in part.stops { (topic(stop, written.get(stop.slug).copied())) }
            }
        }
    }
}

/// Shown by the page's program, which fills in the figures. `data-deep` names the experiments of
/// deep dives.
fn progress(written: &Written<'_>) -> Markup {
    let deep = written.values().flat_map(|(lesson, shape)| {
        let experiments =
            lesson.data.experiments.iter().skip(shape.outline(lesson).experiments.len());
        experiments.map(|experiment| format!("{}/{}", lesson.data.slug, experiment.id))
    });
    html! {
        section class="progress" id="progress" hidden {
            h2 { "Your progress" }
            p class="progress-says" {}
            p class="progress-done" data-deep=(deep.collect::<Vec<_>>().join(" ")) {}
            p class="progress-outages" {}
            p {
                "It is kept in this browser and nowhere else. To continue in another browser, save "
                "it to a file and load it there. Safari deletes it after seven days of browsing "
                "without a visit to this site, so save a copy before a break."
            }
            div class="progress-acts" {
                button class="btn" type="button" data-do="save" { "Save it to a file" }
                button class="btn" type="button" data-do="load" { "Load a file" }
                input type="file" accept=".json,.gz,application/json"
                    aria-label="A file of progress" hidden;
                button class="btn" type="button" data-do="forget" { "Forget it" }
                button class="btn" type="button" data-do="undo" hidden { "Bring it back" }
            }
            div id="forgetting" role="group" aria-labelledby="forgetting-asks" hidden {
                p id="forgetting-asks" {
                    "Delete your reached goals, bets, answers, and puzzle scores from this browser? "
                    "Your scripts and your work on assignments stay."
                }
                div class="progress-acts" {
                    button class="btn" type="button" data-do="save" { "Save a copy first" }
                    button class="btn" type="button" data-do="delete" { "Delete them" }
                    button class="btn" type="button" data-do="keep" { "Keep them" }
                }
            }
            p class="progress-news" role="status" {}
        }
    }
}

/// The cluster that plays beside the heading: what the page gives its program, and its first
/// picture. Both are left out if the lesson is not there.
fn live(lesson: &Lesson, topic: &'static Topic) -> Option<(DemoPage, Markup)> {
    let run = lesson.data.scenarios.iter().find(|run| run.id == LIVE_RUN)?;
    let setting = Setting { link: run.link.clone(), note: run.note.clone(), ..Setting::default() };
    let demo = Demo {
        id: "live".to_owned(),
        slowdown: SLOWDOWN,
        until_us: UNTIL_US,
        settings: vec![setting],
        ..Demo::default()
    };
    let opens = (format!("./lessons/{}/", lesson.data.slug), "Open it in its lesson".to_owned());
    let captions = lesson.data.captions.clone();
    let drawn = prerender::of_demo(DemoProps {
        opens: Rc::new(opens.clone()),
        demo: Rc::new(demo.clone()),
        captions: captions.clone().into(),
        topic,
    })?;
    let page = DemoPage {
        number: lesson.data.number,
        opens,
        demos: vec![demo],
        captions,
        outlines: Vec::new(),
    };
    let place = html! {
        section class="demo" id="demo-live" data-demo data-still aria-label="A live cluster" {
            (rendered(&drawn))
        }
    };
    Some((page, place))
}

fn topic(stop: &Stop, lesson: Option<(&Lesson, &Shape)>) -> Markup {
    let number = html! {
        span class="topic-no num" { @if path::find(stop.slug).is_some() { (stop.number) } }
    };
    let Some((lesson, shape)) = lesson else {
        return html! {
            li class="topic" data-state="coming" {
                (number)
                span class="topic-body" { span class="topic-name" { (stop.title) } }
                span class="topic-note" { "coming" }
            }
        };
    };
    let count = shape.outline(lesson).experiments.len();
    let width = count * 10;
    html! {
        li class="topic" data-state="ready" data-lesson=(stop.slug) {
            (number)
            span class="topic-body" {
                a class="topic-name" href={ "./lessons/" (stop.slug) "/" } { (stop.title) }
                span class="topic-q" { (stop.question) }
            }
            span class="topic-note" {
                (shape.minutes(lesson)) " min · " (count) " experiments"
                // One pip for each experiment of the core; the page's module fills those that this
                // browser remembers as reached.
                svg class="topic-progress" data-lesson=(stop.slug) width=(width) height="10"
                    viewBox={ "0 0 " (width) " 10" } role="img"
                    aria-label={ (count) " experiments" }
                {
                    @for index in 0..count {
                        path class="pip" d={ "M" (index * 10 + 4) " 1l3.5 7h-7z" } {}
                    }
                }
            }
        }
    }
}
