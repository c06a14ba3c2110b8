//! A lesson with a core: the core, the way on from it, and the folded sections that follow.

use crate::html;
use crate::pages::blocks::Text;
use crate::pages::icons::icon;
use crate::pages::routes;
use crate::pages::widgets::lesson_links;
use faultline::lessons::source::Block;
use faultline::lessons::source::length::Length;
use faultline::lessons::source::shape::{Place, Section, Shape};
use faultline::scenario::words::count;
use maud::{Markup, html};

/// All of the lesson's text below its head.
pub fn text(text: &Text<'_>, shape: &Shape, puzzles: Markup) -> Result<Markup, String> {
    let lesson = text.lesson;
    let section = |section: &Section, note: &str| -> Result<Markup, String> {
        let body = text.blocks(section.blocks.start + 1..section.blocks.end, false)?;
        Ok(fold(&section.id, &section.title, note, body))
    };
    let dives = html! {
        @for dive in shape.sections_in(Place::Dive) {
            (section(dive, &note(&Length::of(lesson, shape, dive.blocks.clone())))?)
        }
    };
    let appendix = html! {
        @for one in shape.sections_in(Place::Appendix) { (section(one, "")?) }
        (evidence(text.evidence))
    };
    Ok(html! {
        (core(text, shape)?)
        (done(text, shape, puzzles))
        @if shape.sections_in(Place::Dive).next().is_some() { (group("Deep dives", dives)) }
        (group("To look up", appendix))
    })
}

/// The core. If it has two halves, each says which it is, and how long it takes.
fn core(text: &Text<'_>, shape: &Shape) -> Result<Markup, String> {
    let Some([first, second]) = shape.halves(text.lesson) else {
        return text.blocks(shape.core(text.lesson), false);
    };
    let first_minutes = Length::of(text.lesson, shape, first.clone()).minutes();
    let second_minutes = shape.minutes(text.lesson).saturating_sub(first_minutes);
    Ok(html! {
        p class="half" { span class="label" { "First half · " (first_minutes) " min" } }
        (text.blocks(first, false)?)
        p class="half half-second" {
            span class="label" { "Second half · " (second_minutes) " min" }
            "This is a good place for a break."
        }
        (text.blocks(second, false)?)
    })
}

/// "4 min · 1 experiment".
fn note(length: &Length) -> String {
    let mut parts = vec![format!("{} min", length.minutes())];
    if length.experiments > 0 {
        parts.push(count(length.experiments as u64, "experiment"));
    }
    if length.exercises > 0 {
        parts.push(count(length.exercises.into(), "exercise"));
    }
    parts.join(" · ")
}

/// The Evidence section, folded.
pub fn evidence(section: &Markup) -> Markup {
    fold("evidence", "Evidence", "", html! { div class="evidence" { (section) } })
}

/// Folds under a label.
pub fn group(label: &str, folds: Markup) -> Markup {
    html! {
        section class="folds" aria-label=(label) { p class="label" { (label) } (folds) }
    }
}

/// The address is that of the folded part, since browsers open a fold whose inside is linked to.
fn fold(id: &str, title: &str, note: &str, body: Markup) -> Markup {
    html! {
        details class="fold" {
            summary { h2 { (title) } span class="fold-note" { (note) } }
            div class="fold-body" id=(id) { (body) }
        }
    }
}

/// Says that the core ends here, and where to go from here. The playground marks it once it is finished.
fn done(Text { lesson, lessons, .. }: &Text<'_>, shape: &Shape, puzzles: Markup) -> Markup {
    html! {
        section class="done" id="end-of-the-core" aria-label="End of the core" {
            p class="done-title" {
                span class="done-open" { "End of the core" }
                span class="done-finished" { (icon("check")) "You have finished the core" }
            }
            @if shape.sections_in(Place::Dive).next().is_some() {
                p { "The deep dives below are optional." }
            }
            p class="done-acts" {
                (routes::next_buttons(&lesson.data.slug, lessons))
                a class="btn" href={ "./review/#review-" (lesson.data.slug) } { "Review" }
            }
            (puzzles)
            (crate::pages::outages::teasers(lesson.data.number))
            (crate::pages::workbench::build_it(lesson.data.number))
            @for block in &lesson.blocks {
                @if let Block::Onward(slugs) = block {
                    (lesson_links("Continue with", slugs, lessons))
                }
            }
        }
    }
}

/// Puts each old address just inside the element of its successor.
pub fn with_old_addresses(text: Markup, shape: &Shape) -> Markup {
    shape.moved.iter().fold(text, |text, (old, new)| {
        let is_successor = |tag: &str| html::attribute(tag, "id") == Some(new.as_str());
        html::prepend(&text, is_successor, html! { span class="moved" id=(old) {} })
    })
}
