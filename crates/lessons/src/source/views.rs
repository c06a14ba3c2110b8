//! Reads `views.toml`, and each experiment's `[view]`. An experiment or a station inherits the view of
//! its scenario, and a scenario that of its algorithm.

use super::Lesson;
use super::fields::{Fields, Value};
use super::folder::{File, Folder, Texts};
use super::mistake::{Mistake, Mistakes, Source, unknown};
use super::script;
use super::shape::Shape;
use crate::coaching::Coaching;
use crate::goal::unknown_condition;
use crate::objective::Objective;
use crate::route::Guide;
use crate::story::Story;
use crate::views::{Again, Cure, Panel, Promise, Stronger, TABS_MAX, TOOLS, View, Views};
use crate::{Experiment, Station};
use engine::sim::{Choice, Intervention, Room};
use scenario::Scenario;
use scenario::deed::{DEEDS, Deed};
use std::collections::BTreeMap;
use std::path::Path;

/// The name of the picture that is no panel.
const STAGE: &str = "Stage";
/// The most characters of a promise that fit on a phone's stage.
const PROMISE_CHARS_MAX: usize = 44;
/// The most characters of a button that fit on one line of a phone.
const LABEL_CHARS_MAX: usize = 36;

/// The tables of one section of the file, by name.
type Section<'a> = BTreeMap<String, Fields<'a>>;

/// Reads the views of a lesson in the folder `root`. Without a file, all are the defaults.
pub fn read_views(root: &Path, lesson: &Lesson, shape: &Shape) -> Result<Views, Mistakes> {
    let file = file_of(root, &lesson.data.slug).map_err(|one| Mistakes(vec![one]))?;
    let views = read_with(lesson, file.source(), &shape.folder)?;
    let names = lesson.scripts.iter().map(|(id, script)| (id.clone(), script.names()));
    let names = names.filter(|(_, names)| !names.is_empty()).collect();
    let views = Views {
        presets: shape.presets.clone(),
        names,
        looks: shape.looks.clone(),
        frames: shape.frames.clone(),
        ..views
    };
    let mut coaching = shape.coaching.clone();
    for (coaching, experiment) in coaching.iter_mut().zip(&lesson.data.experiments) {
        coaching.right_option = shape.right_option(lesson, &experiment.id);
        coaching.guide = guide(lesson, experiment, coaching);
    }

    let Some(outage) = &shape.outage else {
        let core = shape.core_minutes.map(|_| shape.outline(lesson));
        let written = shape.story.as_ref().map(|written| written.story.clone());
        let story = written.unwrap_or_else(|| Story::watched(&lesson.data.tour));
        return Ok(Views { coaching, core, story, ..views });
    };
    outage.check_verdicts(lesson, &views)?;
    let beats = outage.stations.iter().map(|(_, beat)| beat.clone()).collect();
    Ok(Views { coaching, beats, ..views })
}

fn guide(lesson: &Lesson, experiment: &Experiment, coaching: &Coaching) -> Option<Guide> {
    let start = lesson.scenarios.get(&experiment.scenario)?;
    let solution = lesson.scenarios.get(&experiment.solution)?;
    Guide::of(&experiment.goal, Objective::of(experiment, coaching), start, solution)
}

/// Reads only the main promise of the scenario `name`, so the lesson's text may have mistakes.
pub fn read_promise(
    root: &Path,
    slug: &str,
    name: &str,
    run: &Scenario,
) -> Result<Option<Promise>, Mistake> {
    let file = file_of(root, slug)?;
    let mut file = file.fields("the views")?;
    let algorithm = run.entry().map_or("", |entry| entry.id);
    let mut main = None;
    for (key, name) in [("algorithm", algorithm), ("scenario", name)] {
        let Some(mut tables) = file.table(key, "views by name")? else { continue };
        if let Some((_, view)) = tables.take_rest().into_iter().find(|(own, _)| own == name)
            && let Some(fields) = view.table("a view")?.table("promise", "a promise")?
        {
            let own = promise(fields, run, &mut Mistakes::default())?;
            main = Some(with_stronger_of(main, own));
        }
    }
    Ok(main)
}

/// A promise that replaces another keeps what that one knows of the algorithm's models.
fn with_stronger_of(replaced: Option<Promise>, own: Promise) -> Promise {
    match replaced {
        Some(replaced) if own.stronger.is_empty() => Promise { stronger: replaced.stronger, ..own },
        _ => own,
    }
}

/// A lesson's file of views, which is empty if it has none.
fn file_of(root: &Path, slug: &str) -> Result<File, Mistake> {
    Ok(File::read(root, slug, "views.toml")?.unwrap_or_default())
}

/// Reads the views of a lesson from `views.toml` and the experiments' files among `texts`.
pub fn read(lesson: &Lesson, texts: &Texts<'_>) -> Result<Views, Mistakes> {
    let file = File::among(texts, "views.toml").unwrap_or_default();
    read_with(lesson, file.source(), &Folder::of_texts(texts))
}

fn read_with(lesson: &Lesson, source: Source<'_>, folder: &Folder) -> Result<Views, Mistakes> {
    let mut mistakes = Mistakes::default();
    let views = all(lesson, source, folder, &mut mistakes);
    match mistakes.keep(views) {
        Some(views) if mistakes.0.is_empty() => Ok(views),
        _ => Err(mistakes),
    }
}

fn all(
    lesson: &Lesson,
    source: Source<'_>,
    folder: &Folder,
    mistakes: &mut Mistakes,
) -> Result<Views, Mistake> {
    let mut views = Views::default();
    let Some(topic) = topics::topic(lesson.data.number) else { return Ok(views) };
    let mut file = Fields::parse(source, source.text, 0, "the views")?;

    let names = topic.algorithms.iter().map(|entry| entry.id.to_owned());
    let mut tables = section(&mut file, "algorithm", names.collect())?;
    for (index, entry) in (0u8..).zip(topic.algorithms) {
        let mut view = View::default();
        match entry.algorithm.room() {
            Room::Half => {}
            Room::Most => view.picture = Some(view.tabs.remove(0)),
            Room::WideDiagram => view.tabs.swap(0, 1),
        }
        if let (Some(table), Ok(run)) = (tables.remove(entry.id), Scenario::new(topic, index, 0)) {
            change_with_cures(&mut view, table, &run, mistakes)?;
        }
        views.algorithms.push(view);
    }

    let tables = section(&mut file, "scenario", lesson.scenarios.keys().cloned().collect())?;
    for (name, mut table) in tables {
        let Some((mut view, run)) = inherited(&views, lesson, &name) else { continue };
        if let Some(fields) = table.table("again", "an offer")? {
            views.offers.push(again(fields, &name, lesson, mistakes)?);
        }
        change_with_cures(&mut view, table, run, mistakes)?;
        views.scenarios.push((name, view));
    }

    file.refuse(|key| key == "experiment", "experiments/NAME.toml, as `[view]`")?;
    for experiment in &lesson.data.experiments {
        let Some((mut view, run)) = inherited(&views, lesson, &experiment.scenario) else {
            continue;
        };
        suit_experiment(&mut view, experiment, lesson);
        if let Some(table) = folder.table_of(&experiment.id, "view")? {
            change_with_cures(&mut view, table, run, mistakes)?;
        }
        views.experiments.push(view);
    }

    let numbers: Vec<String> = (1..=lesson.data.tour.len()).map(|n| n.to_string()).collect();
    let mut tables = section(&mut file, "station", numbers.clone())?;
    for (number, station) in numbers.iter().zip(&lesson.data.tour) {
        let Some((mut view, run)) = inherited(&views, lesson, &station.scenario) else { continue };
        suit_station(&mut view, station);
        if let Some(table) = tables.remove(number) {
            change_in_lesson(&mut view, table, run, mistakes)?;
        }
        views.stations.push(view);
    }
    file.finish(mistakes);
    Ok(views)
}

/// The tables `[key.name]`, whose names must be `known`.
fn section<'a>(
    file: &mut Fields<'a>,
    key: &'static str,
    known: Vec<String>,
) -> Result<Section<'a>, Mistake> {
    let Some(tables) = file.table(key, "views by name")? else { return Ok(Section::new()) };
    tables.by_name(key, &known, "a view")
}

fn inherited<'a>(views: &Views, lesson: &'a Lesson, name: &str) -> Option<(View, &'a Scenario)> {
    let run = lesson.scenarios.get(name)?;
    Some((views.of_run(run.algorithm, Some(name))?.clone(), run))
}

/// Shows what the experiment names, and the stage if its solution needs something clicked there.
fn suit_experiment(view: &mut View, experiment: &Experiment, lesson: &Lesson) {
    let done_before = lesson.scenarios.get(&experiment.scenario).map_or(0, |run| run.journal.len());
    let solution = lesson.scenarios.get(&experiment.solution);
    let moves = solution.iter().flat_map(|run| run.journal.iter().skip(done_before));
    let mut needs_stage = false;
    let mut actions = Vec::new();
    for what in moves.map(|entry| &entry.what) {
        let name = match what {
            Intervention::Do(Choice::Param { .. }) | Intervention::Network { .. } => continue,
            Intervention::Do(Choice::Command { call, .. }) => solution
                .and_then(|run| run.entry().ok())
                .and_then(|entry| {
                    entry.algorithm.commands().get(usize::from(call.command)).copied()
                })
                .map(|spec| spec.name),
            what => Deed::of(what).map(|deed| deed.name),
        };
        needs_stage = true;
        actions.extend(name.map(str::to_owned).filter(|name| !actions.contains(name)));
    }
    if !actions.is_empty() {
        view.actions = actions;
    }
    if needs_stage && let Some(picture) = view.picture.take() {
        view.below = Some(picture);
    }
    match experiment.shows.map(Panel::Exhibit) {
        Some(history) if experiment.history.is_some() => {
            // The lanes and the lattice need the whole height.
            view.below = None;
            (view.picture, view.models) = (Some(history), true);
        }
        Some(exhibit) if view.picture.as_ref() != Some(&exhibit) => view.below = Some(exhibit),
        _ => {}
    }
    view.lasts_us = experiment.lasts_us;
    // A cure is often the answer to a later experiment.
    view.cures.clear();
}

/// One idea at a time: the exhibit that the station names, or the stage if it names a node. A step of
/// `story.toml` chooses its own picture.
fn suit_station(view: &mut View, station: &Station) {
    view.below = None;
    view.cures.clear();
    if !station.link.is_empty() {
        (view.picture, view.eyes) = (None, None);
    } else if station.shows.is_some() || station.node.is_some() {
        view.picture = station.shows.map(Panel::Exhibit);
    }
}

/// Applies a table of an algorithm, a scenario, or an experiment: only these offer a fix.
fn change_with_cures(
    view: &mut View,
    mut table: Fields<'_>,
    run: &Scenario,
    mistakes: &mut Mistakes,
) -> Result<(), Mistake> {
    if let Some(list) = table.take("cures") {
        let read = |item: Value<'_>| cure(item.table("a cure")?, run, mistakes);
        view.cures =
            list.list("a list of cures")?.into_iter().map(read).collect::<Result<_, _>>()?;
    }
    change_in_lesson(view, table, run, mistakes)
}

/// Applies a table of the lesson itself. A puzzle's system may claim more than its settings promise.
fn change_in_lesson(
    view: &mut View,
    table: Fields<'_>,
    run: &Scenario,
    mistakes: &mut Mistakes,
) -> Result<(), Mistake> {
    let inherited = view.promise.clone();
    change(view, table, run, mistakes)?;
    view.promise = view.promise.take().map(|own| with_stronger_of(inherited, own));
    Ok(())
}

/// Applies what an author wrote about a view of `run`.
pub(super) fn change(
    view: &mut View,
    mut table: Fields<'_>,
    run: &Scenario,
    mistakes: &mut Mistakes,
) -> Result<(), Mistake> {
    let exhibits = exhibits(run);
    if let Some(value) = table.take("picture") {
        view.picture = match value.as_text() {
            Some(STAGE) => None,
            _ => Some(panel(&value, &exhibits, &[STAGE, "Timeline"])?),
        };
    }
    if let Some(value) = table.take("tabs") {
        let too_many = value.mistake(format!("a view has at most {TABS_MAX} tabs."));
        let names = value.list("a list of tabs")?;
        if names.len() > TABS_MAX {
            return Err(too_many);
        }
        if names.is_empty() {
            view.below = None;
        }
        view.tabs =
            names.iter().map(|name| panel(name, &exhibits, TOOLS)).collect::<Result<_, _>>()?;
    }
    if let Some(value) = table.take("below") {
        view.below = Some(panel(&value, &exhibits, TOOLS)?);
    }
    view.below.take_if(|below| Some(&*below) == view.picture.as_ref());
    view.tabs.retain(|tab| Some(tab) != view.picture.as_ref());
    if let Some(value) = table.take("actions") {
        view.actions = actions(value, run)?;
    }
    if let Some(fields) = table.table("promise", "a promise")? {
        view.promise = Some(promise(fields, run, mistakes)?);
    }
    for (name, flag) in [
        ("models", &mut view.models),
        ("hides_network", &mut view.hides_network),
        ("answers_bet", &mut view.answers_bet),
        ("flows", &mut view.flows),
        ("races", &mut view.races),
    ] {
        if let Some(value) = table.take(name) {
            *flag = value.as_bool().ok_or_else(|| value.mistake("expected true or false."))?;
        }
    }
    if let Some(value) = table.take("eyes") {
        let node: u16 = value.number("a node")?;
        if node >= run.nodes {
            return Err(
                value.mistake(format!("expected a node below {}, found {node}.", run.nodes))
            );
        }
        view.eyes = Some(node);
    }
    if let Some(value) = table.take("lasts") {
        view.lasts_us = Some(value.duration_us()?);
    }
    if let Some(value) = table.take("lingers") {
        view.lingers_us = value.duration_us()?;
    }
    table.finish(mistakes);
    Ok(())
}

/// What the scenario `after` offers at its end.
fn again(
    mut fields: Fields<'_>,
    after: &str,
    lesson: &Lesson,
    mistakes: &mut Mistakes,
) -> Result<Again, Mistake> {
    let label = label(&fields.need("label", "\"Again, with keys\"")?)?;

    let value = fields.need("scenario", "\"with-key\"")?;
    let scenario = value.parsed("the name of a scenario", |text| Some(text.to_owned()))?;
    if scenario == after {
        return Err(value.mistake("a run can't offer itself. Name another scenario."));
    }
    if !lesson.scenarios.contains_key(&scenario) {
        let known: Vec<&str> = lesson.scenarios.keys().map(String::as_str).collect();
        return Err(value.mistake(unknown("scenario", &scenario, &known)));
    }

    let at_us = fields.take("at").map(|value| value.duration_us()).transpose()?;
    fields.finish(mistakes);
    Ok(Again { after: after.to_owned(), label, scenario, at_us })
}

/// The words on a button.
fn label(value: &Value<'_>) -> Result<String, Mistake> {
    value.parsed(&format!("a label of 1 to {LABEL_CHARS_MAX} characters"), |text| {
        (1..=LABEL_CHARS_MAX).contains(&text.chars().count()).then(|| text.to_owned())
    })
}

fn cure(mut fields: Fields<'_>, run: &Scenario, mistakes: &mut Mistakes) -> Result<Cure, Mistake> {
    let label = label(&fields.need("label", "\"Wait for a copy\"")?)?;
    let set = fields.need("set", "{ fence = true }")?;
    let not_one = set.mistake("a cure sets exactly one param, since two runs differ in one thing.");
    let [(index, value)] = settings(set, run)?[..] else { return Err(not_one) };
    fields.finish(mistakes);
    Ok(Cure { label, index, value })
}

/// A table of params and their values.
fn settings(table: Value<'_>, run: &Scenario) -> Result<Vec<(u16, i64)>, Mistake> {
    let entry = run.entry().map_err(|why| table.mistake(why.to_string()))?;
    let mut mistakes = Mistakes::default();
    let settings = script::params(entry, table.table("params")?, &mut mistakes);
    mistakes.0.into_iter().next().map_or(Ok(settings), Err)
}

/// The titles of a run's exhibits, once its nodes have started.
fn exhibits(run: &Scenario) -> Vec<&'static str> {
    let Ok(mut timeline) = run.timeline() else { return Vec::new() };
    // A run that cannot start is reported where its scenario is read.
    let _ = timeline.seek_step(run.nodes.into());
    let world = timeline.clock().world();
    let exhibits = world.algorithm().exhibits(world, &timeline.record().trace);
    exhibits.iter().map(|exhibit| exhibit.title()).collect()
}

fn panel(value: &Value<'_>, exhibits: &[&str], tools: &[&str]) -> Result<Panel, Mistake> {
    let name = value.parsed("the title of a tab", |text| Some(text.to_owned()))?;
    match (0u8..).zip(exhibits).find(|(_, title)| **title == name) {
        Some((index, _)) => Ok(Panel::Exhibit(index)),
        None if tools.contains(&name.as_str()) => Ok(Panel::Tool(name)),
        None => Err(value.mistake(unknown("view", &name, &[exhibits, tools].concat()))),
    }
}

fn actions(list: Value<'_>, run: &Scenario) -> Result<Vec<String>, Mistake> {
    let commands = run.entry().map(|entry| entry.algorithm.commands()).unwrap_or_default();
    let deeds = DEEDS.iter().map(|deed| deed.name);
    let known: Vec<&str> = commands.iter().map(|spec| spec.name).chain(deeds).collect();
    let action = |value: &Value<'_>| {
        let name = value.parsed("the name of an action", |text| Some(text.to_owned()))?;
        match known.contains(&name.as_str()) {
            true => Ok(name),
            false => Err(value.mistake(unknown("action", &name, &known))),
        }
    };
    list.list("a list of deeds and commands")?.iter().map(action).collect()
}

fn promise(
    mut fields: Fields<'_>,
    run: &Scenario,
    mistakes: &mut Mistakes,
) -> Result<Promise, Mistake> {
    let value = fields.need("broken_by", "\"broken:charged-once\"")?;
    let broken_by = value.parsed("a condition", |text| Some(text.to_owned()))?;
    if broken_by.starts_with("do:") {
        return Err(value.mistake("a promise is broken by an invariant or a fact, not by a deed."));
    }
    if let Some((name, known)) =
        run.entry().ok().and_then(|entry| unknown_condition(&broken_by, entry.algorithm))
    {
        let known: Vec<&str> = known.split(", ").collect();
        return Err(value.mistake(unknown("condition", &name, &known)));
    }
    let mut words = |key, example| {
        let what = format!("a sentence of at most {PROMISE_CHARS_MAX} characters");
        let fits =
            |text: &str| (text.chars().count() <= PROMISE_CHARS_MAX).then(|| text.to_owned());
        fields.need(key, example)?.parsed(&what, fits)
    };
    let holds = words("holds", "\"Nobody is charged twice\"")?;
    let broken = words("broken", "\"A customer was charged twice\"")?;
    let again_after = match fields.take("again_after") {
        Some(list) if broken_by.contains(':') => {
            return Err(list.mistake("only a promise that a fact breaks can be judged again."));
        }
        Some(list) => params(list, run)?,
        None => Vec::new(),
    };
    let invariant = match fields.take("invariant") {
        Some(name) if broken_by.contains(':') => {
            return Err(
                name.mistake("only a promise that a fact breaks needs to name an invariant.")
            );
        }
        Some(name) => Some(invariant(&name, run)?),
        None => None,
    };
    let over_at = fields.take("over_at").map(|name| fact_index(&name, run)).transpose()?;
    let tables = fields.tables("stronger", "a stronger promise")?;
    let stronger = tables.into_iter().map(|table| stronger(table, run, mistakes));
    let stronger = stronger.collect::<Result<_, _>>()?;
    fields.finish(mistakes);
    Ok(Promise { broken_by, holds, broken, again_after, invariant, over_at, stronger })
}

fn stronger(
    mut fields: Fields<'_>,
    run: &Scenario,
    mistakes: &mut Mistakes,
) -> Result<Stronger, Mistake> {
    let invariant = invariant(&fields.need("invariant", "\"linearizable\"")?, run)?;
    let name = fields.need_text("name", "\"linearizability\"")?;
    let models = fields.need("than", "[{ store = \"causal\" }]")?.list("a list of settings")?;
    let than = models.into_iter().map(|model| settings(model, run)).collect::<Result<_, _>>()?;
    fields.finish(mistakes);
    Ok(Stronger { invariant, name, than })
}

/// The place of a fact among the algorithm's.
fn fact_index(name: &Value<'_>, run: &Scenario) -> Result<usize, Mistake> {
    name.parsed("one of the algorithm's facts", |text| {
        run.entry().ok()?.algorithm.facts().iter().position(|fact| fact.name == text)
    })
}

/// The name of one of the algorithm's invariants.
fn invariant(value: &Value<'_>, run: &Scenario) -> Result<String, Mistake> {
    let name = value.parsed("the name of an invariant", |text| Some(text.to_owned()))?;
    let all = run.entry().map(|entry| entry.algorithm.invariants()).unwrap_or_default();
    let known: Vec<&str> = all.iter().map(|info| info.name).collect();
    if !known.contains(&name.as_str()) {
        return Err(value.mistake(unknown("invariant", &name, &known)));
    }
    Ok(name)
}

/// The indices of the params in a list of names.
fn params(list: Value<'_>, run: &Scenario) -> Result<Vec<u16>, Mistake> {
    let specs = run.entry().map_or(&[][..], |entry| entry.algorithm.params());
    let known: Vec<&str> = specs.iter().map(|spec| spec.name).collect();
    let index = |value: &Value<'_>| {
        let name = value.parsed("the name of a param", |text| Some(text.to_owned()))?;
        let found = (0..).zip(&known).find(|(_, known)| **known == name);
        found.map(|(index, _)| index).ok_or_else(|| value.mistake(unknown("param", &name, &known)))
    };
    list.list("a list of params")?.iter().map(index).collect()
}
