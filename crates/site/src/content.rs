//! What authors have written in `lessons/`, read and checked, and the pages that are made of it.

use crate::pages::dives::{self, Dive};
use crate::pages::glossary::Glossary;
use crate::pages::page::Page;
use crate::pages::puzzles::{self, Puzzles};
use crate::pages::{capstone, fallacies, home, lesson, outages, pseudocode, review, sandbox};
use faultline::lessons::path;
use faultline::lessons::source::shape::Shape;
use faultline::lessons::source::views::read_views;
use faultline::lessons::source::{self, Lesson};
use faultline::lessons::views::Views;
use maud::Html;
use rayon::prelude::*;
use std::collections::BTreeMap;
use std::path::Path;

/// The keys of its maps are the lessons' folders.
#[derive(Default)]
pub struct Content {
    pub lessons: BTreeMap<String, Lesson>,
    pub shapes: BTreeMap<String, Shape>,
    pub puzzles: Puzzles,
    pub briefs: Vec<design::Brief>,
    pub dives: Vec<Dive>,
    pub outages: Vec<outages::Read>,
    pub glossary: Glossary,
    pub views: BTreeMap<String, Views>,
    fallacies: Option<Lesson>,
    pub capstone: Option<(Lesson, Shape)>,
}

impl Content {
    /// Reads all folders in `root`, or `only` those. Each replaces what was read from it before.
    pub fn read(&mut self, root: &Path, only: &[&str]) -> Result<(), String> {
        // Side by side, so that no core waits for the longest lesson.
        let read_others = || {
            (
                fallacies::read(root, only),
                outages::read_all(root, only),
                dives::read_all(root, only),
            )
        };
        let (lessons, (fallacies, outages, dives)) =
            rayon::join(|| self.read_lessons(root, only), read_others);
        lessons?;

        self.read_briefs(root)?;
        if let Some(text) = fallacies? {
            self.fallacies = Some(text);
        }
        if let Some(read) = capstone::read(root, only)? {
            self.capstone = Some(read);
        }
        let capstone = self.capstone.iter_mut().map(|(text, _)| text);
        let texts = self.fallacies.iter_mut().chain(self.lessons.values_mut()).chain(capstone);
        self.glossary
            .include(root, texts.filter(|text| is_among(only, &text.data.slug)).collect())?;

        for outage in outages? {
            replace_or_push(&mut self.outages, outage, |outage| &outage.lesson);
        }
        for dive in dives? {
            replace_or_push(&mut self.dives, dive, |dive| &dive.lesson);
        }
        Ok(())
    }

    /// Reads all briefs of "Design it" again.
    pub fn read_briefs(&mut self, root: &Path) -> Result<(), String> {
        self.briefs = design::source::read_all(root)
            .map_err(|mistakes| format!("A brief has mistakes:\n{mistakes}"))?;
        Ok(())
    }

    fn read_lessons(&mut self, root: &Path, only: &[&str]) -> Result<(), String> {
        let mut slugs = source::folders(root).map_err(|mistakes| mistakes.to_string())?;
        slugs.retain(|slug| is_among(only, slug));
        let results = slugs.par_iter().map(|slug| {
            let (lesson, shape) =
                source::read_shaped(root, slug).map_err(|wrong| wrong.to_string())?;
            let views = read_views(root, &lesson, &shape).map_err(|wrong| wrong.to_string())?;
            let puzzle = puzzles::read(root, slug, &views)?;
            Ok((lesson, shape, views, puzzle))
        });
        let results: Vec<Result<_, String>> = results.collect();

        let mut mistakes = String::new();
        for (slug, result) in slugs.into_iter().zip(results) {
            match result {
                Ok((lesson, shape, views, puzzle)) => {
                    self.lessons.insert(slug.clone(), lesson);
                    self.shapes.insert(slug.clone(), shape);
                    self.views.insert(slug.clone(), views);
                    self.puzzles.remove(&slug);
                    self.puzzles.extend(puzzle.map(|puzzle| (slug, puzzle)));
                }
                Err(mistake) => mistakes.push_str(&mistake),
            }
        }
        if mistakes.is_empty() {
            Ok(())
        } else {
            Err(format!("The lessons have mistakes:\n{mistakes}"))
        }
    }

    /// The text of each folder: the fallacies, the lessons, the closing design, the deep dives, and
    /// the outages.
    pub fn texts(&self) -> impl Iterator<Item = &Lesson> {
        let dives = self.dives.iter().map(|dive| &dive.lesson);
        let outages = self.outages.iter().map(|outage| &outage.lesson);
        let capstone = self.capstone.iter().map(|(text, _)| text);
        self.fallacies
            .iter()
            .chain(self.lessons.values())
            .chain(capstone)
            .chain(dives)
            .chain(outages)
    }

    /// The pages that one of the [`Self::texts`] has to itself.
    pub fn pages_of(&self, root: &Path, text: &Lesson) -> Result<Vec<Page>, String> {
        let slug = &text.data.slug;
        let lessons = &self.lessons;
        let shelves = sandbox::shelves(self.in_sandbox(), &self.views);
        let loans = self.capstone.as_ref().map_or(&[][..], |(_, shape)| &shape.loans);
        let mut pages = Vec::new();

        if let Some(views) = self.views.get(slug) {
            let puzzle = self.puzzles.get(slug);
            let teasers = puzzles::teasers(slug, puzzle, &self.briefs);
            pages.push(lesson::page(root, text, &self.shapes[slug], views, teasers, lessons)?);
            pages.push(sandbox::page(text, views, shelves, loans)?);
            pages.extend(pseudocode::rust_page(text, &self.shapes[slug]));
            pages.extend(puzzle.map(|puzzle| puzzles::page(text, puzzle, lessons)).transpose()?);
        } else if let Some(dive) = self.dives.iter().find(|dive| dive.lesson.data.slug == *slug) {
            pages.push(lesson::page(
                root,
                text,
                &dive.shape,
                &dive.views,
                Html::default(),
                lessons,
            )?);
            if has_own_topic(text) {
                pages.push(sandbox::page(text, &dive.views, shelves, loans)?);
            }
            pages.extend(pseudocode::rust_page(text, &dive.shape));
        } else if let Some(read) = self.outages.iter().find(|read| read.lesson.data.slug == *slug) {
            pages.push(outages::page(root, read, lessons)?);
            if has_own_topic(text) {
                pages.push(sandbox::page(text, &read.views, shelves, loans)?);
            }
        } else if let Some((_, shape)) = self.capstone.iter().find(|(it, _)| it.data.slug == *slug)
        {
            pages.push(capstone::page(root, text, shape, lessons)?);
        } else {
            let views =
                read_views(root, text, &Shape::default()).map_err(|wrong| wrong.to_string())?;
            pages.push(fallacies::page(root, text, lessons)?);
            pages.push(sandbox::page(text, &views, shelves, loans)?);
        }
        Ok(pages)
    }

    /// The texts that have algorithms of their own.
    fn in_sandbox(&self) -> impl Iterator<Item = &Lesson> + Clone {
        self.lessons
            .values()
            .chain(&self.fallacies)
            .chain(self.dives.iter().map(|dive| &dive.lesson))
            .chain(self.outages.iter().map(|read| &read.lesson))
            .filter(|text| has_own_topic(text))
    }

    /// The pages that list or quote many lessons.
    pub fn overviews(&self) -> Result<Vec<Page>, String> {
        Ok(vec![
            home::page(
                &self.lessons,
                &self.shapes,
                &self.puzzles,
                &self.briefs,
                &self.outages,
                self.fallacies.as_ref(),
            )?,
            sandbox::list(self.in_sandbox(), &self.views)?,
            puzzles::list(&self.puzzles, &self.briefs)?,
            outages::list(&self.outages),
            self.glossary.page(),
            review::page(&self.lessons, &self.shapes),
        ])
    }
}

fn has_own_topic(text: &Lesson) -> bool {
    path::owners().any(|stop| stop.slug == text.data.slug)
}

/// The folders of the deep dives and the outages, or `only` those.
pub fn inner_folders(root: &Path, only: &[&str]) -> Vec<String> {
    let mut slugs = source::inner_folders(root);
    slugs.retain(|slug| is_among(only, slug));
    slugs
}

/// An empty list stands for all folders.
fn is_among(only: &[&str], slug: &str) -> bool {
    only.is_empty() || only.contains(&slug)
}

fn replace_or_push<T>(all: &mut Vec<T>, new: T, text: fn(&T) -> &Lesson) {
    match all.iter_mut().find(|old| text(old).data.slug == text(&new).data.slug) {
        Some(old) => *old = new,
        None => all.push(new),
    }
}
