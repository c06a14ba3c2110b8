//! A lesson's page: its whole text, readable and printable without any script, and the places that
//! the playground takes.

use crate::SITE;
use crate::icons::{core, icon};
use crate::template::Page;
use crate::{demo, evidence, folds};
use faultline::lessons::path::{self, EPILOGUE, Stop};
use faultline::lessons::source::markdown::escape;
use faultline::lessons::source::shape::{Place, Shape};
use faultline::lessons::source::{Block, Lesson};
use faultline::lessons::views::Views;
use faultline::lessons::{LessonData, Question};
use faultline::topics::topic;
use faultline::ui::prerender::{self, Still};
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::ops::Range;
use std::path::Path;

/// The ways to paper: all of it, or without what a class is to find out.
const PRINT: &str = "<span class=\"lesson-print\">Print: <button class=\"link-btn\" type=\"button\" data-print=\"with\">all of it</button>, \
                     <button class=\"link-btn\" type=\"button\" data-print=\"without\">without answers</button></span>";

/// The page of a lesson in the folder `root`.
pub fn page(
    root: &Path,
    lesson: &Lesson,
    shape: &Shape,
    views: &Views,
    lessons: &BTreeMap<String, Lesson>,
) -> Result<Page, String> {
    let slug = &lesson.data.slug;
    let data = crate::template::data(&(&lesson.data, views))
        .ok_or_else(|| format!("{slug}: the playground's data cannot be written."))?;
    let still = first_picture(&lesson.data, views)?;
    let evidence = &evidence::html(root, lesson)?;
    let text = Text { lesson, lessons, controls: &still.controls, evidence };
    let text = match shape.core_minutes {
        Some(_) => folds::text(&text, shape)?,
        None => text.unfolded()?,
    };
    let body = format!(
        "<main class=\"lesson\" id=\"main\">\n<article class=\"prose\">\n{}{}{}{}</article>\n{}</main>",
        head(lesson, shape),
        prerequisites(lesson, lessons) + &contents(lesson, shape),
        folds::with_old_addresses(text, shape),
        turn(slug, lessons),
        playground(&still, opening_marks(lesson, views)),
    );
    Ok(Page {
        file: format!("lessons/{slug}/index.html"),
        title: format!("{} · {SITE}", lesson.data.title),
        description: lesson.description.clone(),
        indexed: true,
        body,
        data: Some(data),
        runs: Some(lesson.data.number),
    })
}

/// The address of a lesson's page, relative to the site's root.
pub fn address(lesson: &Lesson) -> String {
    match lesson.data.slug.as_str() {
        slug if slug == path::FALLACIES.slug => "fallacies/".to_owned(),
        slug => format!("lessons/{slug}/"),
    }
}

fn head(lesson: &Lesson, shape: &Shape) -> String {
    let (part, number) = match path::find(&lesson.data.slug) {
        Some((index, part, stop)) => {
            (format!("Part {index} · {}", part.title), format!(" · lesson {}", stop.number))
        }
        None => (EPILOGUE.title.to_owned(), String::new()),
    };
    let dives = match shape.dive_minutes(lesson) {
        0 => String::new(),
        minutes => format!("<span>{minutes} more minutes of deep dives</span>"),
    };
    format!(
        "<header class=\"lesson-head\">{}<p class=\"lesson-where\"><a href=\"./#path\">{}</a>{number}</p><h1>{}</h1>\
         <p class=\"hook\">{}</p>{}<p class=\"lesson-facts\"><span>{} minutes</span><span>{} experiments</span>{dives}{PRINT}</p></header>\n",
        core(crate::part_of(&lesson.data.slug)),
        escape(&part),
        escape(&lesson.data.title),
        escape(&lesson.hook),
        tour(lesson),
        shape.minutes(lesson),
        shape.outline(lesson).experiments.len(),
    )
}

/// The way into the tour. The address is enough: the playground looks at it.
fn tour(lesson: &Lesson) -> String {
    if lesson.tour.is_empty() {
        return String::new();
    }
    format!(
        "<p class=\"lesson-tour\"><a class=\"btn btn-main\" href=\"#tour\">{}Two-minute tour</a>New here? See it happen first.</p>",
        icon("play")
    )
}

/// The lessons that this one assumes.
fn prerequisites(lesson: &Lesson, lessons: &BTreeMap<String, Lesson>) -> String {
    match lesson.assumes.as_slice() {
        [] => "<p class=\"onward\">You can read this lesson on its own.</p>\n".to_owned(),
        slugs => lesson_links("Builds on", slugs, lessons),
    }
}

fn contents(lesson: &Lesson, shape: &Shape) -> String {
    let kind = |id: &str| match shape.sections_in(Place::Dive).any(|dive| dive.id == id) {
        true => "Deep dive: ",
        false => "",
    };
    let entries: String = lesson
        .contents
        .iter()
        .map(|(id, title)| format!("<li><a href=\"#{id}\">{}{}</a></li>", kind(id), escape(title)))
        .collect();
    format!(
        "<details class=\"contents\"><summary>In this lesson</summary><nav aria-label=\"In this lesson\"><ol>{entries}</ol></nav></details>\n"
    )
}

/// The text of a lesson, or of the page beside the path.
pub struct Text<'a> {
    /// Whose it is.
    pub lesson: &'a Lesson,
    /// The lessons that it may link to.
    pub lessons: &'a BTreeMap<String, Lesson>,
    /// The controls of its experiments.
    pub controls: &'a BTreeMap<String, String>,
    /// Its Evidence section, as HTML.
    pub evidence: &'a str,
}

impl Text<'_> {
    /// All of it with its evidence, for a lesson without a core.
    pub fn unfolded(&self) -> Result<String, String> {
        Ok(format!(
            "{}<section class=\"evidence\" aria-labelledby=\"evidence\"><h2 id=\"evidence\">Evidence</h2>{}</section>\n",
            self.blocks(0..self.lesson.blocks.len(), true)?,
            self.evidence
        ))
    }

    /// These of its blocks. Lists of lessons to continue with are left out unless `with_onward`.
    pub fn blocks(&self, range: Range<usize>, with_onward: bool) -> Result<String, String> {
        let Text { lesson, lessons, controls, .. } = *self;
        let mut html = String::new();
        let mut in_quiz = false;
        let before = lesson.blocks.iter().take(range.start);
        let mut simplifications =
            before.filter(|block| matches!(block, Block::Simplification(_))).count();
        for block in lesson.blocks.get(range).unwrap_or_default() {
            // Questions that follow each other are one list.
            let is_question = matches!(block, Block::Question { .. });
            if is_question != in_quiz {
                html.push_str(if is_question { "<ol class=\"quiz\">\n" } else { "</ol>\n" });
                in_quiz = is_question;
            }
            match block {
                Block::Prose(text) | Block::Where(text) | Block::References(text) => {
                    html.push_str(text)
                }
                Block::Simplification(text) => {
                    simplifications += 1;
                    aside(
                        &mut html,
                        &format!(" id=\"simplification-{simplifications}\""),
                        "Simplification.",
                        text,
                    );
                }
                Block::Note(text) => aside(&mut html, "", "Note.", text),
                Block::Experiment { index, body, aim, hint, happened } => {
                    html.push_str(&experiment(
                        &lesson.data,
                        *index,
                        controls,
                        [body, aim, hint, happened],
                    ));
                }
                Block::Onward(_) if !with_onward => {}
                Block::Onward(slugs) => {
                    html.push_str(&lesson_links("Continue with", slugs, lessons))
                }
                Block::Demo(index) => html.push_str(&demo::place(lesson, *index)?),
                Block::Question { index, asks, options, why } => {
                    let Some(Question { id, right, .. }) = lesson.data.questions.get(*index) else {
                        continue;
                    };
                    let form = question((id, index + 1), *right, asks, options, why);
                    let _ = writeln!(
                        html,
                        "<li id=\"question-{id}\" data-question=\"{id}\">{form}</li>"
                    );
                }
            }
        }
        if in_quiz {
            html.push_str("</ol>\n");
        }
        Ok(html)
    }
}

/// A labeled row of lessons. Those that exist are linked.
pub fn lesson_links(label: &str, slugs: &[&str], lessons: &BTreeMap<String, Lesson>) -> String {
    let stops = slugs.iter().filter_map(|slug| path::stop_in(slug));
    let entries = stops.map(|stop| {
        let (slug, heading) = (stop.slug, escape(&stop.heading()));
        match lessons.contains_key(slug) {
            true => format!("<li><a href=\"./lessons/{slug}/\">{heading}</a></li>"),
            false => format!("<li class=\"coming\">{heading} (coming)</li>"),
        }
    });
    format!(
        "<div class=\"onward\"><p class=\"label\">{label}</p><ul>{}</ul></div>\n",
        entries.collect::<String>()
    )
}

fn aside(html: &mut String, id: &str, title: &str, text: &str) {
    let text = text.replacen("<p>", &format!("<p><span class=\"aside-title\">{title}</span> "), 1);
    let _ = writeln!(html, "<div class=\"aside\"{id}>{text}</div>");
}

/// The card of an experiment. Its controls are the playground's; hint and outcome open without it.
fn experiment(
    data: &LessonData,
    index: usize,
    controls: &BTreeMap<String, String>,
    [body, aim, hint, happened]: [&String; 4],
) -> String {
    let Some(experiment) = data.experiments.get(index) else { return String::new() };
    let (id, title, number) = (&experiment.id, escape(&experiment.title), index + 1);
    let [bet, controls] = ["bet", "controls"].map(|part| {
        let id = format!("experiment-{id}-{part}");
        let place = |html| {
            format!("<div class=\"experiment-controls\" id=\"{id}\" data-still>{html}</div>")
        };
        controls.get(&id).map(place).unwrap_or_default()
    });
    format!(
        "<section class=\"experiment\" id=\"experiment-{id}\" data-experiment=\"{id}\" data-progress=\"new\" \
         aria-labelledby=\"experiment-{id}-title\">\n<header class=\"experiment-head\"><p class=\"experiment-no\">Experiment {number}</p>\
         <p class=\"experiment-state\">{}not started</p><h3 id=\"experiment-{id}-title\">{title}</h3></header>\n<div class=\"experiment-body\">{body}{bet}\
         <p class=\"experiment-goal\"><span class=\"label\">Goal</span>{aim}</p>\
         {controls}</div>\n\
         <details class=\"hint\"><summary>Hint</summary><p>{hint}</p></details>\n\
         <details class=\"happened\" id=\"experiment-{id}-happened\"><summary class=\"happened-title\">{}What happened, and why</summary>{happened}</details></section>\n",
        icon("flag"),
        icon("check"),
    )
}

/// A question as a form that works without a script: the answer is there to open.
pub fn question(
    (id, number): (&str, usize),
    right: u8,
    asks: &str,
    options: &[String],
    why: &str,
) -> String {
    let mut choices = String::new();
    for (option, text) in options.iter().enumerate() {
        let _ = write!(
            choices,
            "<label class=\"choice\"><input type=\"radio\" name=\"question-{id}\" value=\"{option}\"><span>{text}</span></label>"
        );
    }
    let right = options.get(usize::from(right)).map_or("", String::as_str);
    format!(
        "<fieldset><legend data-number=\"{number}\"><span>{asks}</span></legend>{choices}</fieldset>\
         <p class=\"quiz-says sr-only\" role=\"status\"></p>\n\
         <details class=\"quiz-why\"><summary>The answer</summary><p>{right}</p>{why}</details>"
    )
}

/// The way on: the lessons before and after on the path.
fn turn(slug: &str, lessons: &BTreeMap<String, Lesson>) -> String {
    let stops: Vec<&Stop> = path::lessons().collect();
    let here = stops.iter().position(|stop| stop.slug == slug);
    let before = here.and_then(|here| stops.get(here.checked_sub(1)?));
    let after = here.and_then(|here| stops.get(here + 1));
    let side = |label: &str, stop: Option<&&Stop>| match stop {
        None => {
            "<a href=\"./#path\"><span class=\"label\">All lessons</span>The path</a>".to_owned()
        }
        Some(stop) if lessons.contains_key(stop.slug) => {
            format!(
                "<a href=\"./lessons/{}/\"><span class=\"label\">{label}</span>{}</a>",
                stop.slug,
                escape(&stop.heading())
            )
        }
        Some(stop) => {
            format!(
                "<span class=\"coming\"><span class=\"label\">{label}</span>{} (coming)</span>",
                escape(&stop.heading())
            )
        }
    };
    format!(
        "<nav class=\"turn\" aria-label=\"Lessons before and after\">{}{}</nav>\n",
        side("Before", before),
        side("Next", after)
    )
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
fn opening_marks(lesson: &Lesson, views: &Views) -> &'static str {
    let first = lesson.data.scenarios.first().and_then(|first| lesson.scripts.get(&first.id));
    let view = first.and_then(|first| views.of_run(first.algorithm, Some(&first.id)));
    if view.is_some_and(|view| view.models) { " data-models" } else { "" }
}

/// The playground, with its first picture in it. `marks` are further attributes of its element.
pub fn playground(still: &Still, marks: &str) -> String {
    format!(
        "<section class=\"pg\" id=\"playground\" aria-label=\"Playground\" data-dock=\"bar\"{marks} data-still>{}<p class=\"pg-without\">It \
         needs scripts and WebAssembly; the text does not.</p></section>\n",
        still.playground
    )
}
