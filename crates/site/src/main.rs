//! The page writer: turns `index.html`, as Trunk left it, and the lessons into every page of the
//! site. Knows no algorithm. `docs/pages.md` says how to add a page.
//!
//! Trunk runs it as its `post_build` hook and tells it by environment variables where things are.
//! With `FAULTLINE_SITE` set to the address at which the site will be served, pages name their own
//! address, and there is a map of the site. Its commands for authors are in [`cli`].

mod blocks;
mod bundle;
mod cli;
mod colors;
mod crawlers;
mod demo;
mod dives;
mod drafts;
mod evidence;
mod fallacies;
mod folds;
mod glossary;
mod home;
mod html;
mod icons;
mod imports;
mod judge_page;
mod lesson;
mod lost;
mod map;
mod merge;
mod offline;
mod outages;
mod page;
mod programs;
mod puzzle_report;
mod puzzles;
mod review;
mod routes;
mod rules;
mod run;
mod sandbox;
mod search;
mod stress;
mod teach;
mod template;
mod widgets;
mod workbench;

use clap::Parser as _;
use faultline::lessons::path;
use faultline::lessons::source::shape::Shape;
use faultline::lessons::source::views::read_views;
use faultline::lessons::source::{self, Lesson};
use glossary::Glossary;
use page::Page;
use rayon::prelude::*;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use template::Template;

/// The site's name, as titles end.
const SITE: &str = "Faultline";

fn main() -> ExitCode {
    let done = match cli::Arguments::try_parse() {
        Ok(arguments) => arguments.command.map_or_else(write_site, cli::Command::execute),
        Err(help) if !help.use_stderr() => help.print().map_err(|error| error.to_string()),
        // Not clap's status 2: every failure of `pages` has status 1.
        Err(mistake) => Err(mistake.to_string().trim_end().to_owned()),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("{why}");
            ExitCode::FAILURE
        }
    }
}

fn write_site() -> Result<(), String> {
    let var = |name: &str| std::env::var(name).ok().filter(|value| !value.is_empty());
    let staging = PathBuf::from(
        var("TRUNK_STAGING_DIR")
            .ok_or("TRUNK_STAGING_DIR is not set: run `trunk build`, which runs this.")?,
    );
    let repo = PathBuf::from(var("TRUNK_SOURCE_DIR").unwrap_or_else(|| ".".to_owned()));
    let site = var("FAULTLINE_SITE").map(|address| format!("{}/", address.trim_end_matches('/')));

    let only = var("FAULTLINE_LESSONS").unwrap_or_default();
    let only: Vec<&str> = only.split_whitespace().collect();
    let (mut lessons, shapes) = read_lessons(&repo.join("lessons"), &only)?;
    let mut beside = fallacies::read(&repo.join("lessons"), &only)?;
    let texts = beside.iter_mut().chain(lessons.values_mut()).collect();
    let glossary = Glossary::build(&repo.join("lessons"), texts)?;
    let outages = outages::read_all(&repo.join("lessons"), &only)?;
    let dives = dives::read_all(&repo.join("lessons"), &only)?;
    let inner = dives.iter().map(|dive| &dive.lesson).chain(outages.iter().map(|one| &one.lesson));
    let all: Vec<&Lesson> = beside.iter().chain(lessons.values()).chain(inner).collect();
    let search = search::write(all.iter().copied(), &glossary, &repo, &staging)?;
    let text = bundle::join(&read(&staging.join("index.html"))?, &staging, &search)?;
    let assets = workbench::assets(&repo, &staging)?;
    let (program, pages) = rayon::join(
        || programs::build(&staging),
        || pages(&lessons, &shapes, beside.as_ref(), &dives, &outages, &glossary, &repo),
    );
    let (mut program, (mut pages, puzzles)) = (program?, pages?);
    let catalog = teach::catalog::of(&lessons, &shapes, &puzzles, &dives, &outages)?;
    pages.extend(teach::write(&catalog, &repo, &staging, &mut program)?);
    pages.extend(workbench::pages(&repo, &assets, &lessons)?);
    program.parts.insert(programs::EDITOR.to_owned(), vec![assets.editor]);
    for stop in path::owners().filter(|stop| all.iter().any(|one| one.data.number == stop.number)) {
        rules::write(stop, &repo, &staging, &mut program)?;
    }
    let template = Template::new(&text, site.as_deref(), program)?;
    for page in &pages {
        write(&staging.join(&page.file), &template.fill(page, &staging)?)?;
    }
    write(&staging.join("robots.txt"), &crawlers::robots(site.as_deref()))?;
    if let Some(site) = &site {
        write(&staging.join("sitemap.xml"), &crawlers::sitemap(site, &pages))?;
    }
    offline::write(&staging)
}

/// The pages that are made of the lessons, and their puzzles. `beside` is the text of the fallacies.
fn pages(
    lessons: &BTreeMap<String, Lesson>,
    shapes: &BTreeMap<String, Shape>,
    beside: Option<&Lesson>,
    dives: &[dives::Dive],
    outages: &[outages::Read],
    glossary: &Glossary,
    repo: &Path,
) -> Result<(Vec<Page>, puzzles::Puzzles), String> {
    let with_topic = || outages.iter().filter(|one| one.outage.has_own_topic());
    let in_sandbox = lessons
        .values()
        .chain(beside)
        .chain(dives.iter().map(|dive| &dive.lesson))
        .chain(with_topic().map(|one| &one.lesson));
    let mut pages = vec![sandbox::list(in_sandbox), lost::page(), judge_page::page(repo)?];
    let root = &repo.join("lessons");
    let no_core = Shape::default();
    let views = |lesson: &Lesson| {
        let shape = shapes.get(&lesson.data.slug).unwrap_or(&no_core);
        read_views(root, lesson, shape).map_err(|mistakes| mistakes.to_string())
    };
    if let Some(beside) = beside {
        pages.push(fallacies::page(root, beside, lessons)?);
        pages.push(sandbox::page(beside, &views(beside)?)?);
    }
    let of_lessons: Result<Vec<_>, String> = lessons
        .par_iter()
        .map(|(slug, lesson)| {
            let views = views(lesson)?;
            let puzzle = puzzles::read(root, slug, &views)?;
            let mut own = vec![
                sandbox::page(lesson, &views)?,
                lesson::page(root, lesson, &shapes[slug], &views, puzzle.as_ref(), lessons)?,
            ];
            own.extend(puzzle.as_ref().map(|puzzle| puzzles::page(lesson, puzzle)).transpose()?);
            Ok((own, puzzle.map(|puzzle| (slug.clone(), puzzle))))
        })
        .collect();
    let (own, posed): (Vec<_>, Vec<_>) = of_lessons?.into_iter().unzip();
    let posed = posed.into_iter().flatten().collect();
    pages.insert(0, home::page(lessons, shapes, &posed, outages)?);
    pages.extend(own.into_iter().flatten());
    pages.push(puzzles::list(&posed)?);
    for dives::Dive { lesson, shape, views } in dives {
        pages.push(lesson::page(root, lesson, shape, views, None, lessons)?);
        pages.push(sandbox::page(lesson, views)?);
    }
    for outage in outages {
        pages.push(outages::page(root, outage, lessons)?);
    }
    for outage in with_topic() {
        pages.push(sandbox::page(&outage.lesson, &outage.views)?);
    }
    pages.extend([outages::list(outages), glossary.page(), review::page(lessons, shapes)]);
    Ok((pages, posed))
}

/// Lessons and their shapes, by folder.
type Lessons = (BTreeMap<String, Lesson>, BTreeMap<String, Shape>);

/// The lessons, or `only` those.
fn read_lessons(root: &Path, only: &[&str]) -> Result<Lessons, String> {
    let (mut lessons, mut shapes) = Lessons::default();
    let mut wrong = String::new();
    let mut slugs = source::folders(root).map_err(|mistakes| mistakes.to_string())?;
    slugs.retain(|slug| only.is_empty() || only.contains(&slug.as_str()));
    let read: Vec<_> = slugs.par_iter().map(|slug| source::read_shaped(root, slug)).collect();
    for (slug, read) in slugs.into_iter().zip(read) {
        match read {
            Ok((lesson, shape)) => {
                shapes.insert(slug.clone(), shape);
                lessons.insert(slug, lesson);
            }
            Err(mistakes) => wrong.push_str(&mistakes.to_string()),
        }
    }
    if wrong.is_empty() {
        Ok((lessons, shapes))
    } else {
        Err(format!("The lessons have mistakes:\n{wrong}"))
    }
}

/// The folders of the deep dives and the outages, or `only` those.
fn inner_folders(root: &Path, only: &[&str]) -> Vec<String> {
    let mut slugs = source::inner_folders(root);
    slugs.retain(|slug| only.is_empty() || only.contains(&slug.as_str()));
    slugs
}

fn read(path: &Path) -> Result<String, String> {
    std::fs::read_to_string(path)
        .map_err(|error| format!("{} cannot be read: {error}", path.display()))
}

fn write(path: &Path, text: &str) -> Result<(), String> {
    let fail = |error: std::io::Error| format!("{} cannot be written: {error}", path.display());
    if let Some(folder) = path.parent() {
        std::fs::create_dir_all(folder).map_err(fail)?;
    }
    std::fs::write(path, text).map_err(fail)
}

/// The part of the path that a lesson belongs to, from 1; for its color and its sign. A page
/// outside the path borrows the nearest part.
fn part_of(slug: &str) -> usize {
    let slug = path::lesson_of_dive(slug).map_or(slug, |lesson| lesson.slug);
    let nearest = if slug == path::FALLACIES.slug { 1 } else { path::PATH.len() };
    path::find(slug).map_or(nearest, |(part, _, _)| part)
}
