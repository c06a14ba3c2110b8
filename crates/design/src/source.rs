//! Reads the briefs in `lessons/designs/`. Native only.

use crate::brief::{Brief, Spec, users};
use crate::check::price;
use crate::design::{Design, Setting};
use crate::handler::STEPS_MAX;
use crate::sense::mistakes;
use crate::system::{Part, System};
use lessons::path;
use lessons::source::markdown::{Names, Renderer};
use lessons::source::mistake::{self, Mistake, Mistakes, Source, unknown};
use lessons::source::{DESIGNS, document, folders};
use std::path::Path;

/// All briefs, by their numbers. `root` is the folder `lessons`.
pub fn read_all(root: &Path) -> Result<Vec<Brief>, Mistakes> {
    let mut mistakes = Mistakes::default();
    let mut briefs = Vec::new();
    for name in folders(&root.join(DESIGNS))? {
        let brief = read(root, &name, &mut mistakes);
        briefs.extend(mistakes.keep(brief));
    }

    briefs.sort_by_key(|brief| brief.number);
    if mistakes.0.is_empty() { Ok(briefs) } else { Err(mistakes) }
}

fn read(root: &Path, name: &str, mistakes: &mut Mistakes) -> Result<Brief, Mistake> {
    let text_of = |file| mistake::read(root, &root.join(DESIGNS).join(name).join(file));
    let (file, text) = text_of("brief.toml")?;
    let source = Source { file: &file, text: &text };
    let mut brief: Brief = toml::from_str(&text).map_err(|error| {
        source.mistake(error.span().map_or(0, |span| span.start), error.message())
    })?;

    let at = |words: &'static str| {
        move |says| source.mistake(source.text.find(words).unwrap_or(0), says)
    };
    check_lessons(&brief).map_err(at("lessons ="))?;
    check_spec(&brief.spec).map_err(at("[spec]"))?;
    price_of(&brief.spec, &brief.start).map_err(at("[start]"))?;
    brief.par = price_of(&brief.spec, &brief.solution).map_err(at("[solution]"))?;
    let loads = brief
        .spec
        .rush
        .iter()
        .flat_map(|rush| [&[(rush.rate, rush.items)][..], &rush.other_loads[..]].concat());
    for rush in loads.filter_map(|load| brief.spec.rush_at(&brief.start, 0, load)) {
        rush.validate().map_err(|why| why.to_string()).map_err(at("rush ="))?;
    }

    let mut html_of = |file| {
        let (file, text) = text_of(file)?;
        let no_names = Names::default();
        let mut renderer = Renderer::new(Source { file: &file, text: &text }, &no_names);
        Ok(renderer.render(document::Part { text: &text, offset: 0 }, mistakes))
    };
    brief.id = format!("design-{name}");
    brief.situation = html_of("brief.md")?;
    brief.explanation = html_of("solution.md")?;
    Ok(brief)
}

fn check_lessons(brief: &Brief) -> Result<(), String> {
    let known: Vec<&str> = path::lessons().map(|stop| stop.slug).collect();
    match brief.lessons.iter().find(|slug| !known.contains(&slug.as_str())) {
        Some(slug) => Err(unknown("lesson", slug, &known)),
        None if brief.lessons.is_empty() => Err("name at least one lesson.".to_owned()),
        None => Ok(()),
    }
}

fn check_spec(spec: &Spec) -> Result<(), String> {
    let duties = spec.system.duties();
    if spec.cards.len() != duties.len() {
        return Err(format!("cards needs {} lists, one for each handler.", duties.len()));
    }
    for (duty, cards) in duties.iter().zip(&spec.cards) {
        if let Some(card) =
            cards.iter().find(|card| spec.system.node(duty.addressee(**card)).is_none())
        {
            return Err(format!("this system has no store for \u{201c}{}\u{201d}.", card.label()));
        }
    }

    if spec.settings.contains(&Setting::ReadCommitted) && spec.system != System::Tickets {
        return Err("read-committed is modeled only for tickets, which have one row.".to_owned());
    }
    if spec.good_day.is_empty() || spec.search.is_empty() {
        return Err("good_day and search each need at least one request.".to_owned());
    }
    let in_rush = spec.rush.as_ref().map(|rush| &rush.users);
    for letters in [&spec.good_day, &spec.search].into_iter().chain(in_rush) {
        if users(letters).any(|node| spec.system.part(node) != Part::User) {
            return Err(format!("\u{201c}{letters}\u{201d} names a user that this system lacks."));
        }
    }
    Ok(())
}

/// The price of a design that the reader could make, and that works on a good day.
fn price_of(spec: &Spec, design: &Design) -> Result<u64, String> {
    let is_long = design.handlers.iter().any(|handler| handler.steps.len() > STEPS_MAX);
    if design.handlers.len() != spec.cards.len() || is_long {
        return Err(format!("it needs {} handlers of up to {STEPS_MAX} steps.", spec.cards.len()));
    }
    if !spec.offers(design) {
        return Err("it has a step or a setting that [spec] does not offer.".to_owned());
    }
    if let Some(first) = mistakes(spec.system, design).first() {
        return Err(format!(
            "handler {}, step {}: {}",
            first.handler + 1,
            first.at + 1,
            first.says
        ));
    }

    price(spec, design).map_err(|why| why.sentences())
}
