//! Reading what authors write: `lessons/<slug>/lesson.md` and the files around it. Native only: for
//! the page writer and the tests.
//!
//! [`read_lesson`] gives a lesson in which every name was found and every scenario was played, or
//! all the mistakes in it, each with file, line and what was expected. The format is described in
//! `docs/lesson-format.md`.

mod architecture;
mod blocks;
mod borrowed;
mod card;
mod choices;
mod coaching;
mod compares;
mod demo;
pub mod document;
mod ending;
pub mod evidence;
pub mod failures;
mod fields;
pub mod figure;
mod folder;
mod frame;
mod front;
mod history;
pub mod html;
pub mod length;
pub mod markdown;
pub mod mistake;
pub mod moved;
mod objective;
pub mod outage;
pub mod picture;
mod preset;
pub mod puzzle;
pub mod review;
pub mod rules;
pub mod script;
mod search;
mod section_run;
pub mod shape;
pub mod story;
pub mod stress;
pub mod tour;
pub mod tradeoff;
mod transcript;
pub mod trial;
pub mod tries;
mod units;
pub mod views;
pub mod vouch;
mod win;

use self::blocks::Writer;
use self::document::{Item, Kind, Piece};
use self::fields::Fields;
use self::figure::Figure;
use self::folder::{File, Folder};
use self::markdown::Names;
use self::mistake::{Mistake, Mistakes, Source, unknown};
use self::script::Script;
use self::shape::Shape;
use self::tour::Found;
use self::trial::Trial;
use super::demo::Demo;
use super::{LessonData, ScenarioData, path};
use crate::outage::{FOLDER, OUTAGES};
pub use folder::{Texts, recorded};
use rayon::prelude::*;
use scenario::{Scenario, link};
pub use search::search_for;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use topics;
pub use units::duration_us;

/// A lesson as the page writer needs it.
pub struct Lesson {
    /// What the playground is given.
    pub data: LessonData,
    /// One sentence for search engines and previews.
    pub description: String,
    /// The question that it begins with.
    pub hook: String,
    /// How long it takes.
    pub minutes: u32,
    /// Folders of the lessons that it builds on.
    pub assumes: Vec<&'static str>,
    /// The text, in order.
    pub blocks: Vec<Block>,
    /// Address and title of its sections.
    pub contents: Vec<(String, String)>,
    /// Its runs as they were written.
    pub scripts: BTreeMap<String, Script>,
    /// Its runs.
    pub scenarios: BTreeMap<String, Scenario>,
    /// The numbers in its text that come from runs.
    pub figures: Vec<Figure>,
    /// The stations of its tour.
    pub tour: Vec<Found>,
    /// What was tried under random faults.
    pub trials: Vec<Trial>,
    /// Its small demonstrations.
    pub demos: Vec<Demo>,
}

/// A piece of a lesson's text, rendered. All strings are HTML.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Block {
    /// Prose.
    Prose(String),
    /// The experiment of that index.
    Experiment {
        /// Index into [`LessonData::experiments`].
        index: usize,
        /// What to do.
        body: String,
        /// The goal in words.
        aim: String,
        /// A hint.
        hint: String,
        /// What happened, and why.
        happened: String,
    },
    /// The question of that index.
    Question {
        /// Index into [`LessonData::questions`].
        index: usize,
        /// The question.
        asks: String,
        /// Its answers in order.
        options: Vec<String>,
        /// Why the right one is right.
        why: String,
    },
    /// What the lesson leaves out.
    Simplification(String),
    /// A remark.
    Note(String),
    /// Real systems.
    Where(String),
    /// Papers.
    References(String),
    /// Folders of the lessons in which it goes on, written or to come.
    Onward(Vec<&'static str>),
    /// The demonstration of that index.
    Demo(usize),
}

/// What the figures of a lesson measure: of each measure one, whatever is made of it.
fn measures(figures: &[Figure], scripts: &BTreeMap<String, Script>) -> Vec<String> {
    let mut texts = Vec::new();
    for figure in figures {
        let Some(script) = scripts.get(&figure.scenario) else { continue };
        let text = figure.measure.to_text(script.algorithm);
        if !texts.contains(&text) {
            texts.push(text);
        }
    }
    texts
}

/// The folder in `lessons/` that has the briefs of "Design it".
pub const DESIGNS: &str = "designs";

/// The folders of the lessons of the path in `root`, by name.
pub fn folders(root: &Path) -> Result<Vec<String>, Mistakes> {
    let fail =
        |says: String| Mistakes(vec![Mistake { file: root.display().to_string(), line: 0, says }]);
    let mut slugs = Vec::new();
    for entry in
        std::fs::read_dir(root).map_err(|error| fail(format!("cannot be read: {error}")))?
    {
        let entry = entry.map_err(|error| fail(format!("cannot be read: {error}")))?;
        let beside =
            [path::FALLACIES.slug, path::CAPSTONE.slug, FOLDER.trim_end_matches('/'), DESIGNS];
        if entry.path().is_dir() && beside.iter().all(|name| entry.file_name() != *name) {
            slugs.push(entry.file_name().to_string_lossy().into_owned());
        }
    }
    slugs.sort();
    Ok(slugs)
}

/// The folders in `root` of the deep dives that are pages of their own, and then of the outages.
pub fn inner_folders(root: &Path) -> Vec<String> {
    let stops = path::DIVES.iter().chain(OUTAGES.iter().map(|outage| &outage.stop));
    stops.map(|stop| stop.slug.to_owned()).filter(|slug| root.join(slug).is_dir()).collect()
}

/// Reads the lesson in the folder `root/slug`. `root` is the folder `lessons`.
pub fn read_lesson(root: &Path, slug: &str) -> Result<Lesson, Mistakes> {
    read_shaped(root, slug).map(|(lesson, _)| lesson)
}

/// Reads a lesson with its core, its deep dives, and its pictures.
pub fn read_shaped(root: &Path, slug: &str) -> Result<(Lesson, Shape), Mistakes> {
    read_draft(root, slug)?.finished()
}

/// A lesson that is being written: what could be read of it, and its mistakes.
pub struct Draft {
    /// The lesson, without the blocks that have mistakes.
    pub lesson: Lesson,
    /// How it is divided.
    pub shape: Shape,
    /// What keeps it off the site.
    pub mistakes: Mistakes,
}

impl Draft {
    fn finished(self) -> Result<(Lesson, Shape), Mistakes> {
        if self.mistakes.0.is_empty() { Ok((self.lesson, self.shape)) } else { Err(self.mistakes) }
    }
}

/// Reads as much of a lesson as its mistakes allow.
pub fn read_draft(root: &Path, slug: &str) -> Result<Draft, Mistakes> {
    let repo = root.parent().unwrap_or(root);
    let folder = root.join(slug);
    let mut mistakes = Mistakes::default();
    let files = mistakes.keep(files(repo, &folder.join("scenarios"))).unwrap_or_default();
    let text = mistakes.keep(mistake::read(repo, &folder.join("lesson.md")));
    let lessons = folders(root)?;
    let Some((file, text)) = text else { return Err(mistakes) };
    let Some(beside) = mistakes.keep(Folder::read(root, slug)) else { return Err(mistakes) };
    let source = Source { file: &file, text: &text };
    draft(Some(root), slug, &lessons, source, &files, beside, mistakes)
}

/// Reads the scenarios of a lesson and no more, and the mistakes in them.
pub fn read_scripts(
    root: &Path,
    slug: &str,
) -> Result<(BTreeMap<String, Script>, Mistakes), Mistakes> {
    let files = files(root.parent().unwrap_or(root), &root.join(slug).join("scenarios"))
        .map_err(|mistake| Mistakes(vec![mistake]))?;
    let fail = |says: String| Mistakes(vec![Mistake { file: slug.to_owned(), line: 0, says }]);
    let stop = path::stop_in(slug).ok_or_else(|| fail("is not on the path.".to_owned()))?;
    let mut mistakes = Mistakes::default();
    if *stop == path::CAPSTONE {
        return Ok((borrowed::scripts(root, slug, &mut mistakes), mistakes));
    }
    let topic =
        topics::topic(stop.number).ok_or_else(|| fail("has no algorithms yet.".to_owned()))?;
    Ok((script::read_all(topic, &files, &mut mistakes), mistakes))
}

/// The TOML files of a folder: name without ending, path, text.
fn files(repo: &Path, folder: &Path) -> Result<Vec<(String, String, String)>, Mistake> {
    let place = mistake::file_name(repo, folder);
    let fail = |says: String| Mistake { file: place.clone(), line: 0, says };
    let listing =
        std::fs::read_dir(folder).map_err(|error| fail(format!("cannot be read: {error}")))?;
    let mut paths: Vec<PathBuf> = Vec::new();
    for entry in listing {
        paths.push(entry.map_err(|error| fail(format!("cannot be read: {error}")))?.path());
    }
    paths.sort();
    let mut files: Vec<(String, String, String)> = Vec::new();
    for path in &paths {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let Some(id) = name.strip_suffix(".gz").unwrap_or(&name).strip_suffix(".toml") else {
            continue;
        };
        if files.iter().any(|(other, _, _)| other == id) {
            return Err(fail(format!("has both {id}.toml and {id}.toml.gz. Remove one of them.")));
        }
        let (file, text) = mistake::read(repo, path)?;
        files.push((id.to_owned(), file, text));
    }
    Ok(files)
}

/// Reads a lesson that is on no disk. `lessons` are the lessons that exist.
pub fn read(slug: &str, lessons: &[String], texts: &Texts<'_>) -> Result<Lesson, Mistakes> {
    let text = File::among(texts, "lesson.md").unwrap_or_default();
    let scenarios = folder::texts_in(texts, "scenarios/");
    let beside = Folder::of_texts(texts);
    draft(None, slug, lessons, text.source(), &scenarios, beside, Mistakes::default())?
        .finished()
        .map(|(lesson, _)| lesson)
}

/// `root` is the folder `lessons`, if the texts are from there. `mistakes` are those found before.
fn draft(
    root: Option<&Path>,
    slug: &str,
    lessons: &[String],
    source: Source<'_>,
    files: &[(String, String, String)],
    folder: Folder,
    mut mistakes: Mistakes,
) -> Result<Draft, Mistakes> {
    let whole = |says: String| Mistakes(vec![source.mistake(0, says)]);
    let Some(stop) = path::stop_in(slug) else {
        let known: Vec<&str> = path::lessons().map(|stop| stop.slug).collect();
        return Err(whole(unknown("lesson on the path", slug, &known)));
    };
    let topic = topics::topic(stop.number);
    let scripts = match (topic, root) {
        (Some(topic), _) => script::read_all(topic, files, &mut mistakes),
        (None, Some(root)) if *stop == path::CAPSTONE => {
            borrowed::scripts(root, slug, &mut mistakes)
        }
        (None, _) => {
            return Err(whole(format!(
                "lesson {} has no algorithms yet: crates/topics/src has none of that number.",
                stop.number
            )));
        }
    };
    let played: Vec<_> =
        scripts.par_iter().map(|(id, script)| (id, script.play(script.seed()))).collect();
    let scenarios: BTreeMap<String, Scenario> = played
        .into_iter()
        .filter_map(|(id, played)| Some((id.clone(), mistakes.keep(played)?)))
        .collect();
    let (front, items) =
        document::items(source, &mut mistakes).map_err(|mistake| Mistakes(vec![mistake]))?;
    let mut front = Fields::parse(source, front.text, front.offset, "the front matter")
        .map_err(|mistake| Mistakes(vec![mistake]))?;
    let completed = folder.complete_front(&mut front, &mut mistakes);
    let night = completed.and_then(|()| outage::begin(slug, &mut front, &mut mistakes));
    let Some(outage) = mistakes.keep(night) else { return Err(mistakes) };
    let read = front::read(front, source, topic, &scripts, &mut mistakes);
    let Some(mut front) = mistakes.keep(read) else { return Err(mistakes) };

    let experiment = |item: &Item<'_>| match item {
        Item::Piece(Piece::Block { kind: Kind::Experiment, name, .. }) => Some((*name).to_owned()),
        _ => None,
    };
    let links = scenario_data(&scripts, &scenarios, &front.order, &mut mistakes);
    let names = Names {
        figures: front.figures.iter().map(|figure| (figure.name.clone(), figure.said())).collect(),
        scenarios: links
            .iter()
            .map(|scenario| (scenario.id.clone(), scenario.link.clone()))
            .collect(),
        experiments: items.iter().filter_map(experiment).collect(),
        lessons: lessons.to_vec(),
    };
    folder.check_cards(&names.experiments, &mut mistakes);
    let mut writer = Writer::new(source, &folder, &scripts, &names, mistakes);
    writer.folder = root.map(|root| (root, slug));
    writer.shape.core_minutes = front.core_minutes.map(|(minutes, _)| minutes);
    writer.shape.outage = outage;
    items.iter().for_each(|item| writer.item(item));
    let Writer {
        renderer,
        experiments,
        questions,
        demos,
        blocks,
        mut shape,
        claims,
        mut mistakes,
        ..
    } = writer;
    // A block with a mistake is missing, so the core would be miscounted.
    let is_whole = items.iter().filter_map(experiment).count() == claims.len();
    if let Some(outage) = &mut shape.outage {
        outage.finish(&renderer.contents, (&mut front.tour, &mut front.trials));
    }
    shape.looks = front.looks;
    shape.story = front.story;
    shape.addresses = renderer.ids.clone();
    shape.moved = moved::checked(front.moved, &shape.addresses, &mut mistakes);
    renderer.finish(&mut mistakes);
    for figure in front.figures.iter().filter(|figure| !renderer.used.contains(&figure.name)) {
        mistakes.add(figure.fail(format!(
            "the text never says {{{{{}}}}}: use the figure, or take it out.",
            figure.name
        )));
    }
    let mut lesson = Lesson {
        data: LessonData {
            number: stop.number,
            slug: slug.to_owned(),
            title: stop.title.to_owned(),
            scenarios: links,
            experiments,
            captions: front.captions,
            questions,
            measures: measures(&front.figures, &scripts),
            tour: front.tour.iter().map(|found| found.station.clone()).collect(),
        },
        description: front.description,
        hook: front.hook,
        minutes: front.minutes,
        assumes: front.assumes,
        blocks,
        contents: renderer.contents,
        scripts,
        scenarios,
        figures: front.figures,
        tour: front.tour,
        trials: front.trials,
        demos,
    };
    if shape.core_minutes.is_some() {
        lesson.minutes = shape.minutes(&lesson).saturating_add(shape.dive_minutes(&lesson));
    }
    shape.folder = folder;
    if is_whole {
        tries::read(&lesson, &shape, &mut mistakes);
        let offset = front.core_minutes.map_or(0, |(_, offset)| offset);
        shape.check(&lesson, (&claims, offset), source, &mut mistakes);
    }
    if let Some(outage) = shape.outage.as_ref().filter(|_| mistakes.0.is_empty()) {
        outage.flaws(&lesson, &shape).for_each(|says| mistakes.add(source.mistake(0, says)));
    }
    Ok(Draft { lesson, shape, mistakes })
}

/// The runs as the playground gets them: those that the front matter lists, in its order, then the
/// rest.
fn scenario_data(
    scripts: &BTreeMap<String, Script>,
    scenarios: &BTreeMap<String, Scenario>,
    order: &[String],
    mistakes: &mut Mistakes,
) -> Vec<ScenarioData> {
    let rest = scripts.keys().filter(|id| !order.contains(id));
    let mut all = Vec::new();
    for id in order.iter().chain(rest) {
        let (Some(script), Some(scenario)) = (scripts.get(id), scenarios.get(id)) else { continue };
        let fail = |why: String| Mistake { file: format!("{id}.toml"), line: 0, says: why };
        let text = mistakes.keep(link::encode(scenario).map_err(|why| fail(why.to_string())));
        if let Some(link) = text {
            all.push(ScenarioData {
                id: id.clone(),
                title: script.title.clone(),
                note: script.note.clone(),
                link,
            });
        }
    }
    all
}
