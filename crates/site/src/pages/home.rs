//! The home page: what this is, why it matters, the lessons, and then everything else.

use crate::html::rendered;
use crate::pages::icons::{icon, section};
use crate::pages::page::{self, Page, Runs};
use crate::pages::puzzles::{self, Puzzles};
use crate::pages::{
    QUESTION, SITE, fallacies, lesson_cards, map, numbered_lessons, outages, routes,
};
use faultline::lessons::demo::{Demo, DemoPage, Setting};
use faultline::lessons::progress::Outline;
use faultline::lessons::source::Lesson;
use faultline::lessons::source::shape::Shape;
use faultline::lessons::{path, story};
use faultline::topics::{Topic, topic};
use faultline::ui::pages::demos::DemoProps;
use faultline::ui::pages::prerender;
use maud::{Html, html};
use std::collections::BTreeMap;
use std::rc::Rc;

const SUBJECT: &str = "Learn distributed systems by breaking them.";
const LEAD: &str = "Each lesson runs the real algorithm on a cluster that you control: drop a message, cut a link, \
                    crash the leader, and see what holds.";
/// The lesson, and the run of it, that plays beside the heading.
const LIVE: &str = "08-leader-election";
const LIVE_RUN: &str = "first-election";
/// How much slower than real time, and how long.
const SLOWDOWN: u32 = 10;
const UNTIL_US: u64 = 60_000_000;

/// The pages that are not in the header: icon, address, title, and what each is for.
const MORE: [[&str; 4]; 4] = [
    [
        "command",
        "workbench/",
        "Build it yourself",
        "Write an algorithm in Python, and get a run that breaks it.",
    ],
    [
        "check",
        "judge/",
        "Judge your own system",
        "Check a history from Jepsen, Maelstrom, or a CSV file.",
    ],
    [
        "flag",
        "teach/",
        "Teach a class",
        "Set homework with one link, and grade it in your browser.",
    ],
    ["search", "glossary/", "Look up a term", "Each definition, with the lesson that shows it."],
];

/// The lessons that are on the site, by folder.
pub type Written<'a> = BTreeMap<&'a str, (&'a Lesson, &'a Shape)>;

/// The home page.
pub fn page(
    lessons: &BTreeMap<String, Lesson>,
    shapes: &BTreeMap<String, Shape>,
    puzzles: &Puzzles,
    briefs: &[design::Brief],
    outages: &[outages::Read],
    fallacies: Option<&Lesson>,
) -> Result<Page, String> {
    let written: Written<'_> = lessons
        .iter()
        .filter_map(|(slug, lesson)| Some((slug.as_str(), (lesson, shapes.get(slug)?))))
        .collect();
    let live = lessons.get(LIVE).and_then(|lesson| live(lesson, topic(lesson.data.number)?));
    let runs = live.as_ref().map(|(data, _)| Runs::Demos(data.number));
    let (mut data, cluster) = live.unwrap_or_default();
    let in_order = path::lessons().filter_map(|stop| written.get(stop.slug));
    data.outlines = in_order.map(|(lesson, shape)| shape.outline(lesson)).collect();
    let body = html! {
        main class="home" id="main" {
            section class="hero" {
                h1 { span class="hero-subject" { (SUBJECT) } " " (QUESTION) }
                (ways_in(&written, &data.outlines, puzzles))
                (cluster)
            }
            div class="why" {
                (why_it_matters())
                @if let Some(text) = fallacies { (fallacies::section(text)) }
            }
            (map::section(|stop| minutes(&written, stop.slug)))
            (lesson_cards::section(&written))
            (section())
            div class="beyond" {
                (lesson_cards::extras(&written))
                (routes::section(briefs, |slug| minutes(&written, slug)))
                (outages::section(outages))
                section class="how" aria-label="More to do" {
                    @for [sign, address, title, text] in MORE {
                        div { h2 { (icon(sign)) a href={ "./" (address) } { (title) } } p { (text) } }
                    }
                }
                (progress(&written))
            }
        }
    };
    Ok(Page {
        title: format!("{SITE}: learn distributed systems by breaking them"),
        data: Some(page::data(&data).ok_or("The home page's data cannot be written.")?),
        runs,
        ..Page::new("", SITE, &format!("{SUBJECT} {LEAD}"), body)
    })
}

fn why_it_matters() -> Html {
    html! {
        section id="why-it-matters" {
            h2 { "You probably run one already" }
            p {
                "A " strong { "distributed system" } " is several machines that work together over "
                "a network. A server with a database, a cache, or a replica is already one."
            }
            p {
                "One part can fail while the rest carries on. That is how a customer gets charged "
                "twice, or a saved change disappears."
            }
        }
    }
}

/// The minutes of a lesson's core, if it is on the site.
fn minutes(written: &Written<'_>, slug: &str) -> Option<u32> {
    written.get(slug).map(|(lesson, shape)| shape.minutes(lesson))
}

/// What stands beside the heading. The page's program shows `data-way="on"` to a reader who has begun.
fn ways_in(written: &Written<'_>, outlines: &[Outline], puzzles: &Puzzles) -> Html {
    let first = numbered_lessons().find(|stop| written.contains_key(stop.slug));
    let outlines: Vec<&Outline> =
        outlines.iter().filter(|outline| path::find(&outline.slug).is_some()).collect();
    let lessons = outlines.len();
    let experiments: usize = outlines.iter().map(|outline| outline.experiments.len()).sum();
    let questions: usize = outlines.iter().map(|outline| outline.questions.len()).sum();
    html! {
        div class="hero-side" {
            p class="hero-lead" { (LEAD) }
            p class="hero-acts" {
                @if let Some(stop) = first {
                    @let address = format!("./lessons/{}/", stop.slug);
                    a class="btn btn-main" data-way="start" href={ (address) (story::ADDRESS) } {
                        "Play the first story"
                    }
                    a class="btn btn-main" data-way="on" href=(address) hidden { "Go on" }
                }
            }
            p class="hero-way" data-way="start" {
                a href="#path" { (lessons) " lessons" }
                ", each with a four-minute story. " (experiments) " experiments, "
                (questions) " questions."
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
            p class="hero-routes" { span { "Or take a short route:" } (routes::links()) }
        }
    }
}

/// Shown by the page's program, which fills in the figures. `data-deep` names the experiments of
/// deep dives and extras.
fn progress(written: &Written<'_>) -> Html {
    let deep = written.values().flat_map(|(lesson, shape)| {
        let counted =
            path::find(&lesson.data.slug).map_or(0, |_| shape.outline(lesson).experiments.len());
        let experiments = lesson.data.experiments.iter().skip(counted);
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
            p {
                "The file leaves out a teacher’s assignments and grading decisions. Save those on "
                a href="./teach/#keep" { "the page for teachers" } "."
            }
            div class="progress-acts" {
                button class="btn" type="button" data-do="save" { "Save it to a file" }
                button class="btn" type="button" data-do="load" { "Load a file" }
                input id="progress-file" type="file" accept=".json,.gz,application/json"
                    aria-label="A file of progress" hidden;
                button class="btn" type="button" data-do="forget" { "Forget it" }
                button class="btn" type="button" data-do="undo" hidden { "Bring it back" }
            }
            div id="forgetting" role="group" aria-labelledby="forgetting-asks" hidden {
                p id="forgetting-asks" {
                    "Delete your played stories, reached goals, bets, answers, puzzle scores, and practice schedule from this browser? "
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
fn live(lesson: &Lesson, topic: &'static Topic) -> Option<(DemoPage, Html)> {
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
        choice: None,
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
