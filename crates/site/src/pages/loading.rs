//! The table of which parts of the program each kind of page loads, and when.
//!
//! A page's row goes onto its `<body>`, where the loader (`splitter/parts.js`), the program, the
//! service worker, and `scripts/size.mjs` read it.

use crate::pages::page::Runs;
use crate::splitter::{DRAWER, Program};
use faultline::sim::ExhibitKind;
use faultline::topics::topic;
use maud::Html;
use std::collections::BTreeSet;

/// The workbench's editor, which is JavaScript.
pub const EDITOR: &str = "editor";
/// All that can be assigned.
pub const CATALOG: &str = "catalog";
/// The style sheet of a student's checklist.
pub const SHEET: &str = "sheet";
/// The style sheet of exercises.
pub const EXERCISE_SHEET: &str = "exercise-sheet";
/// The list of every topic's files, for the workers that grade.
pub const TOPICS: &str = "topics";

/// Names of split points in `src/main.rs`, or of the files above. `topic` stands for the page's own
/// topic, and `drawers` for what draws its kinds of exhibit.
type Parts = &'static [&'static str];

/// What a page with exercises loads on demand, besides their topics.
const EXERCISES: Parts = &["exercises", EXERCISE_SHEET];

/// What every page with a program loads when a file is first opened.
const FILES: Parts = &["decoder"];

struct Row {
    /// What the page waits for.
    at_start: Parts,
    /// What it loads on demand.
    later: &'static [Parts],
    /// What its workers fetch beside the main module.
    in_worker: Parts,
}

#[rustfmt::skip]
fn row(runs: Runs) -> Row {
    const PANELS: Parts = &["drawers", "diagram", "tools", "exports", "moves", "menus", "guides", "customers", "worker", "judge"];
    const CHECKLIST: Parts = &["checklist", CATALOG, SHEET];
    const GRADING: Parts = &["intake", "workbench", "checker", "exercises", CATALOG, TOPICS, "all-topics"];
    const CHECKER: Parts = &["checker"];
    const SEARCH: Parts = &["topic", "worker"];

    let row = |at_start, later, in_worker| Row { at_start, later, in_worker };
    match runs {
        Runs::Lesson(_)  => row(&["topic"],                &[PANELS, CHECKLIST, &["story"]], SEARCH),
        Runs::Sandbox(_) => row(&["topic"],                &[PANELS, CHECKLIST],            SEARCH),
        Runs::Puzzle(_)  => row(&["topic", "puzzle"],      &[PANELS, CHECKLIST],            SEARCH),
        Runs::Demos(_)   => row(&["topic", "demos"],       &[PANELS, CHECKLIST],            &[]),
        Runs::Tradeoffs  => row(&["demos"],                &[CHECKLIST, &["menus"]],        &[]),
        Runs::Design     => row(&["designs"],              &[PANELS, CHECKLIST, CHECKER],   CHECKER),
        Runs::Workbench  => row(&["workbench", "drawers"], &[PANELS, CHECKLIST, &[EDITOR]], &["workbench"]),
        Runs::Judge      => row(&["judge"],                &[],                             &["judge"]),
        Runs::Assignment => row(&["checklist"],            &[CHECKLIST],                    &[]),
        Runs::Teach      => row(&["teach"],                &[GRADING],                      &[]),
        Runs::Coursework => row(&["exercises"],            &[CHECKLIST],                    &[]),
        Runs::Review     => row(&["exercises"],            &[],                             &[]),
    }
}

/// What a page also waits for, because its first picture shows it. In the sandbox, the address
/// chooses which exhibit opens. A puzzle draws its playground again, and its panels follow.
fn in_first_picture(runs: Runs, body: &str) -> Vec<&'static str> {
    let mut parts = Vec::new();
    let has_panel = matches!(runs, Runs::Lesson(_)) && body.contains(r#"class="panel""#);
    if has_panel || body.contains(r#"class="stage-documents""#) {
        parts.push("drawers");
    }
    if matches!(runs, Runs::Lesson(_) | Runs::Sandbox(_)) && opens_with_diagram(body) {
        parts.push("diagram");
    }
    if body.contains(r#"class="layer-places""#) {
        parts.push("customers");
    }
    // A run that opens broken looks for its fix at once.
    if matches!(runs, Runs::Lesson(_)) && body.contains(r#"data-state="broken" class="promise""#) {
        parts.push("moves");
    }
    parts
}

/// Whether the diagram is the picture, or follows the heading of the panel under it.
fn opens_with_diagram(body: &str) -> bool {
    let tags: Vec<&str> = crate::html::pieces(body).map(|(_, tag)| tag).collect();
    tags.windows(2).any(|pair| {
        let is_in_sight = pair[0].contains("picture-body") || pair[0].contains("/h3");
        is_in_sight && pair[1].contains("pg-diagram")
    })
}

/// The `data-` attributes of a page's `<body>`: its row, and the files of each part in it.
pub fn on_body<'a>(runs: Runs, body: &Html, program: &'a Program) -> Vec<(&'a str, String)> {
    let row = row(runs);
    let body = &crate::html::source(body);
    let at_start = [row.at_start, &in_first_picture(runs, body)].concat();
    let mut data = vec![
        ("module", program.module.clone()),
        ("wasm", program.wasm.clone()),
        ("worker-script", program.worker.clone()),
        ("at-start", at_start.join(" ")),
        ("in-worker", row.in_worker.join(" ")),
    ];
    if matches!(runs, Runs::Assignment) {
        data.push(("assignment", String::new()));
    }
    if let Some(number) = runs.topic() {
        data.push(("lesson", number.to_string()));
        data.extend(numbered(number, program));
    }

    let later = [row.later.concat(), FILES.to_vec(), for_places(runs, body, program)].concat();
    for part in BTreeSet::from_iter([at_start, later].concat()) {
        let files = files(part, runs, program);
        if !files.is_empty() {
            data.push((part, files.join(" ")));
        }
    }
    data
}

/// What the page's exercises or tradeoffs load. Their places name their topics in `data-topics`.
fn for_places<'a>(runs: Runs, body: &str, program: &'a Program) -> Vec<&'a str> {
    let tags = crate::html::pieces(body).map(|(_, tag)| tag);
    let lists: Vec<&str> =
        tags.filter_map(|tag| crate::html::attribute(tag, "data-topics")).collect();
    if lists.is_empty() {
        return Vec::new();
    }

    let numbers = lists.iter().flat_map(|list| list.split(' ')).flat_map(str::parse);
    let others: Vec<u8> = numbers.filter(|number| Some(*number) != runs.topic()).collect();
    let is_needed = |part: &&str| {
        let number = part.strip_prefix("topic_").and_then(|number| number.parse().ok());
        number.is_some_and(|number| others.contains(&number))
    };
    let topics = program.parts.keys().map(String::as_str).filter(is_needed);
    topics.chain(EXERCISES.iter().copied()).collect()
}

/// The parts whose names end in a topic's number, without it: the topic, and its algorithms' rules.
fn numbered(topic: u8, program: &Program) -> impl Iterator<Item = (&str, String)> {
    program.parts.iter().filter_map(move |(part, files)| {
        let (name, number) = part.rsplit_once('_')?;
        (number.parse() == Ok(topic)).then(|| (name, files.join(" ")))
    })
}

/// The files of a part that has no number, if this page has a use for it.
fn files(part: &str, runs: Runs, program: &Program) -> Vec<String> {
    let files_of = |part: &str| program.parts.get(part).cloned().unwrap_or_default();
    let topic = runs.topic().and_then(topic);
    let has_history = match topic {
        Some(topic) => topic.algorithms.iter().any(|entry| entry.workload.is_some()),
        None => matches!(runs, Runs::Judge),
    };
    let mut algorithms = topic.into_iter().flat_map(|topic| topic.algorithms);
    let has_store = algorithms.any(|entry| entry.algorithm.store().is_some());

    match part {
        "judge" if !has_history => Vec::new(),
        "customers" if !has_store => Vec::new(),
        // Grading may need any of them, also offline.
        "all-topics" => {
            let topics = program.parts.keys().filter(|part| part.starts_with("topic_"));
            BTreeSet::from_iter(topics.flat_map(|part| files_of(part))).into_iter().collect()
        }
        "drawers" => {
            // A learner's script or design shows only tables.
            let kinds = topic.map_or(&[ExhibitKind::Ledger][..], |topic| topic.exhibits);
            let files =
                kinds.iter().flat_map(|kind| files_of(&format!("{DRAWER}{kind:?}").to_lowercase()));
            BTreeSet::from_iter(files).into_iter().collect()
        }
        _ => files_of(part),
    }
}
