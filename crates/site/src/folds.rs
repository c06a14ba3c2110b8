//! A lesson with a core: the core, the way on from it, and the folded sections that follow.

use crate::icons::icon;
use crate::lesson::{Text, lesson_links};
use faultline::lessons::path;
use faultline::lessons::source::Block;
use faultline::lessons::source::length::Length;
use faultline::lessons::source::markdown::escape;
use faultline::lessons::source::shape::{Place, Section, Shape};
use faultline::scenario::words::count;
use std::fmt::Write as _;

/// All of the lesson's text below its head.
pub fn text(text: &Text<'_>, shape: &Shape) -> Result<String, String> {
    let lesson = text.lesson;
    let mut html = text.blocks(shape.core(lesson), false)? + &done(text, shape);
    let section = |section: &Section, note: &str| -> Result<String, String> {
        let body = text.blocks(section.blocks.start + 1..section.blocks.end, false)?;
        Ok(fold(&section.id, &section.title, note, &body))
    };
    let mut dives = String::new();
    for dive in shape.sections_in(Place::Dive) {
        let length = Length::of(lesson, shape, dive.blocks.clone());
        let mut note = format!("{} min", length.minutes());
        if length.experiments > 0 {
            let _ = write!(note, " · {}", count(length.experiments as u64, "experiment"));
        }
        dives.push_str(&section(dive, &note)?);
    }
    html.push_str(&group("Deep dives", &dives));
    let appendix = shape.sections_in(Place::Appendix).map(|one| section(one, ""));
    let evidence = format!("<div class=\"evidence\">{}</div>", text.evidence);
    let appendix =
        appendix.collect::<Result<String, _>>()? + &fold("evidence", "Evidence", "", &evidence);
    Ok(html + &group("To look up", &appendix))
}

fn group(label: &str, folds: &str) -> String {
    if folds.is_empty() {
        return String::new();
    }
    format!(
        "<section class=\"folds\" aria-label=\"{label}\"><p class=\"label\">{label}</p>\n{folds}</section>\n"
    )
}

/// The address is that of the folded part, since browsers open a fold whose inside is linked to.
fn fold(id: &str, title: &str, note: &str, body: &str) -> String {
    format!(
        "<details class=\"fold\"><summary><h2>{}</h2><span class=\"fold-note\">{note}</span></summary>\
         <div class=\"fold-body\" id=\"{id}\">{body}</div></details>\n",
        escape(title)
    )
}

/// Says that the lesson is done, and where to go from here.
fn done(Text { lesson, lessons, .. }: &Text<'_>, shape: &Shape) -> String {
    let later = path::lessons().skip_while(|stop| stop.slug != lesson.data.slug).skip(1);
    let next = later.take(1).find(|stop| lessons.contains_key(stop.slug));
    let (address, words) = next
        .map_or(("#path".to_owned(), "Back to the path".to_owned()), |stop| {
            (format!("lessons/{}/", stop.slug), format!("Next: {}", escape(stop.title)))
        });
    let rest = match shape.sections_in(Place::Dive).next() {
        Some(_) => "The deep dives below are optional.",
        None => "",
    };
    let onward = lesson.blocks.iter().filter_map(|block| match block {
        Block::Onward(slugs) => Some(lesson_links("Continue with", slugs, lessons)),
        _ => None,
    });
    format!(
        "<section class=\"done\" aria-label=\"Done\"><p class=\"done-title\">{}Done.</p><p>That is the core of this lesson. {rest}</p>\
         <p class=\"done-acts\"><a class=\"btn btn-main\" href=\"./{address}\">{words}</a>\
         <a class=\"btn\" href=\"./review/#review-{}\">Review</a></p>{}{}</section>\n",
        icon("check"),
        lesson.data.slug,
        crate::workbench::build_it(lesson.data.number),
        onward.collect::<String>(),
    )
}

/// Puts each old address just inside the element of its successor.
pub fn with_old_addresses(mut html: String, shape: &Shape) -> String {
    for (old, new) in &shape.moved {
        let tag = html.find(&format!(" id=\"{new}\""));
        if let Some(end) = tag.and_then(|at| Some(at + html[at..].find('>')?)) {
            html.insert_str(end + 1, &format!("<span class=\"moved\" id=\"{old}\"></span>"));
        }
    }
    html
}
