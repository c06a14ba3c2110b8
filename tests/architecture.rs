//! The repository's rules that neither Cargo nor Clippy holds. Cargo keeps the layers apart, and
//! `clippy.toml` bans what differs from run to run.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

use faultline::topics::TOPICS;
use std::fs;
use std::path::{Path, PathBuf};

/// Crates that only a page can use.
const WEB_CRATES: [&str; 6] = ["yew", "web-sys", "js-sys", "wasm-bindgen", "gloo", "getrandom"];
/// Names of algorithms and of their modules that are also names of things on a page.
const ALSO_SOMETHING_ELSE: [&str; 4] = ["chain", "common", "ring", "store"];
/// Names of algorithms that are also what the history panel is about.
const JUDGED: [&str; 3] = ["consistency", "isolation", "transactions"];

/// The folders of `src/ui`. Each uses only those before it.
const LAYERS: [&str; 5] = ["browser", "widgets", "pictures", "playground", "pages"];

/// A source file, its path relative to the repository.
struct Source {
    path: PathBuf,
    text: String,
}

impl Source {
    fn new(path: &str, text: &str) -> Self {
        Source { path: PathBuf::from(path), text: text.to_owned() }
    }
    fn complaint(&self, what: impl std::fmt::Display) -> String {
        format!("{} {what}", self.path.display())
    }
}

type Rule = fn(&Source) -> Vec<String>;

fn repo() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn read(path: &Path) -> Source {
    let text =
        fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    Source { path: path.strip_prefix(repo()).expect("it is in the repository").to_owned(), text }
}

/// All files below a folder whose names end so.
fn files(folder: &str, ending: &str) -> Vec<Source> {
    let mut found = Vec::new();
    let mut folders = vec![repo().join(folder)];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(folder).expect("it is a folder") {
            let entry = entry.expect("it can be read").path();
            if entry.is_dir() && !entry.ends_with("target") && !entry.ends_with("node_modules") {
                folders.push(entry);
            } else if entry.to_string_lossy().ends_with(ending) {
                found.push(read(&entry));
            }
        }
    }
    assert!(!found.is_empty(), "no {ending} file in {folder}");
    found.sort_by(|a, b| a.path.cmp(&b.path));
    found
}

/// Applies a rule to the files below some folders.
fn hold(rule: Rule, folders: &[&str], ending: &str) {
    let files = folders.iter().flat_map(|folder| files(folder, ending));
    let complaints: Vec<String> = files.flat_map(|source| rule(&source)).collect();
    assert!(complaints.is_empty(), "\n{}\n", complaints.join("\n"));
}

fn web_crates_stay_in_the_page(manifest: &Source) -> Vec<String> {
    let depends_on = |name: &&str| manifest.text.lines().any(|line| line.starts_with(name));
    let named = WEB_CRATES.into_iter().filter(depends_on);
    named.map(|name| manifest.complaint(format!("depends on the web crate {name}"))).collect()
}

fn imports_run_one_way(source: &Source) -> Vec<String> {
    let is_own = |layer: &str| source.path.starts_with(format!("src/ui/{layer}"));
    let above = LAYERS.into_iter().skip_while(|layer| !is_own(layer)).skip(1);
    let used = above.filter(|layer| source.text.contains(&format!("ui::{layer}")));
    used.map(|layer| source.complaint(format!("uses {layer}, which is above it"))).collect()
}

/// Identifiers of all algorithms, and the folders in which they are.
fn algorithm_names() -> Vec<String> {
    let entries = TOPICS.iter().flat_map(|topic| topic.algorithms);
    let mut names: Vec<String> = entries.map(|entry| entry.id.to_lowercase()).collect();
    for source in files("crates/topics/src", "mod.rs") {
        let folders = source.path.parent().into_iter().flatten().skip(3).take(2);
        names.extend(folders.map(|name| name.to_string_lossy().into_owned()));
    }
    names.retain(|name| !ALSO_SOMETHING_ELSE.contains(&name.as_str()));
    names.sort();
    names.dedup();
    names
}

/// In texts and comments too: what the page says of an algorithm comes from its topic and its lesson.
fn the_page_names_no_algorithm(source: &Source) -> Vec<String> {
    static NAMES: std::sync::LazyLock<Vec<String>> = std::sync::LazyLock::new(algorithm_names);
    let text = source.text.to_lowercase();
    let words: Vec<&str> =
        text.split(|sign: char| !sign.is_alphanumeric() && sign != '_').collect();
    let names = NAMES.iter().filter(|name| words.contains(&name.as_str()));
    let is_history_panel = source.path.starts_with("src/ui/pictures/history");
    let names = names.filter(|name| !(is_history_panel && JUDGED.contains(&name.as_str())));
    // The browser's own name for reading a file piece by piece.
    let reads_files = source.path.ends_with("src/ui/browser/files.rs");
    let names = names.filter(|name| !(reads_files && *name == "stream"));
    names.map(|name| source.complaint(format!("names the algorithm {name}"))).collect()
}

/// A page loads the algorithms of its own lesson. What looks into the catalogue brings all of them.
fn pages_carry_one_topic(source: &Source) -> Vec<String> {
    let is_for_authors = source.path.starts_with("crates/lessons/src/source");
    let without_tests = source.text.split("\nmod tests {").next().unwrap_or_default();
    let looks_up = without_tests.contains("TOPICS") || without_tests.contains("topics::topic");
    let complaint = "looks into the catalogue, so every page would load every algorithm";
    (looks_up && !is_for_authors).then(|| source.complaint(complaint)).into_iter().collect()
}

fn files_say_what_they_are_for(source: &Source) -> Vec<String> {
    let first = source.text.lines().next().unwrap_or_default();
    let says = first.starts_with("//! ") && first.trim_end().len() > 10;
    let complaint = "does not open with a `//!` line of purpose";
    (!says).then(|| source.complaint(complaint)).into_iter().collect()
}

/// Cargo silently leaves out the unit tests of a library whose manifest says that it has none.
fn unit_tests_are_run(source: &Source) -> Vec<String> {
    let package = source.path.ancestors().find(|path| path.ends_with("src")).and_then(Path::parent);
    let manifest = package.map(|package| read(&repo().join(package).join("Cargo.toml")));
    let is_left_out = source.text.contains("#[test]")
        && manifest.is_some_and(|manifest| manifest.text.contains("[lib]\ntest = false"));
    let complaint = "has a test that never runs: remove `test = false` from its Cargo.toml";
    is_left_out.then(|| source.complaint(complaint)).into_iter().collect()
}

/// The site's content security policy refuses inline styles.
fn styles_are_in_sheets(source: &Source) -> Vec<String> {
    let starts_a_word = |at: usize| {
        let before = source.text[..at].chars().next_back();
        before.is_none_or(|sign| !sign.is_alphanumeric() && sign != '-' && sign != '_')
    };
    let is_inline = source.text.match_indices("style=").any(|(at, _)| starts_a_word(at))
        || source.text.contains("set_attribute(\"style\"");
    let complaint = "has an inline style, which the page's security policy refuses";
    is_inline.then(|| source.complaint(complaint)).into_iter().collect()
}

/// A template escapes every value, unless `html.rs` has made markup of it.
fn pages_come_from_templates(source: &Source) -> Vec<String> {
    let signs = ["PreEscaped", "escape(", "format!(\"<"].into_iter();
    let found =
        signs.filter(|sign| !source.path.ends_with("html.rs") && source.text.contains(sign));
    found.map(|sign| source.complaint(format!("has {sign}: see docs/pages.md"))).collect()
}

/// Where a style asks for just anything that stands before, a browser looks at all neighbors again
/// whenever one comes or goes: on the stage that is every message, in every frame.
fn styles_name_the_sibling(sheet: &Source) -> Vec<String> {
    let lines = sheet.text.lines().filter(|line| line.contains("+ *") || line.contains("~ *"));
    let advice = "say what the element is, or :where(:not(:first-child))";
    lines.map(|line| sheet.complaint(format!("has `{line}`: {advice}"))).collect()
}

/// If one style asks for just anything behind a `:has()`, a browser styles the whole playground again
/// whenever a message comes or goes.
fn styles_name_the_descendant(sheet: &Source) -> Vec<String> {
    let asks_for_anything = |line: &&str| {
        let selector = line.split('{').next().unwrap_or_default();
        let behind = selector.split_once(":has(").map_or("", |(_, behind)| behind);
        behind.contains(" *") || behind.contains("::first-")
    };
    let lines = sheet.text.lines().filter(asks_for_anything);
    let advice = "behind `:has()`, select only by class or tag";
    lines.map(|line| sheet.complaint(format!("has `{line}`: {advice}"))).collect()
}

#[test]
fn web_crates_are_used_by_the_page_only() {
    hold(web_crates_stay_in_the_page, &["crates"], "Cargo.toml");
}

#[test]
fn no_folder_of_the_page_uses_one_above_it() {
    hold(imports_run_one_way, &["src/ui"], ".rs");
}

#[test]
fn the_user_interface_knows_no_algorithm_by_name() {
    hold(the_page_names_no_algorithm, &["src/ui", "crates/presenter"], ".rs");
}

#[test]
fn a_page_carries_the_algorithms_of_one_lesson() {
    hold(
        pages_carry_one_topic,
        &["src/ui", "crates/presenter", "crates/scenario", "crates/lessons"],
        ".rs",
    );
}

#[test]
fn every_source_file_opens_with_its_purpose() {
    hold(files_say_what_they_are_for, &["src", "crates", "tests", "benches"], ".rs");
}

#[test]
fn no_unit_test_is_left_out() {
    hold(unit_tests_are_run, &["crates"], ".rs");
}

#[test]
fn no_style_depends_on_whatever_stands_before() {
    hold(styles_name_the_sibling, &["assets/styles"], ".css");
}

#[test]
fn no_style_makes_every_message_restyle_the_playground() {
    hold(styles_name_the_descendant, &["assets/styles"], ".css");
}

#[test]
fn the_page_writer_escapes_nothing_by_hand() {
    hold(pages_come_from_templates, &["crates/site/src"], ".rs");
}

#[test]
fn no_style_is_inline() {
    hold(styles_are_in_sheets, &["src", "crates"], ".rs");
    assert_eq!(styles_are_in_sheets(&read(&repo().join("index.html"))), Vec::<String>::new());
}

#[test]
fn each_rule_notices_what_it_is_there_for() {
    let broken: [(Rule, &str, &str); 13] = [
        (imports_run_one_way, "src/ui/pictures/mod.rs", "use crate::ui::playground::tabs;"),
        (web_crates_stay_in_the_page, "crates/scenario/Cargo.toml", "web-sys = \"0.3\""),
        (the_page_names_no_algorithm, "src/ui/run.rs", "// As in Raft."),
        (the_page_names_no_algorithm, "src/ui/run.rs", "use topics::leader_election;"),
        (pages_carry_one_topic, "crates/scenario/src/link.rs", "use topics::TOPICS;"),
        (pages_carry_one_topic, "src/ui/run.rs", "topics::topic(1)"),
        (files_say_what_they_are_for, "src/ui/run.rs", "use yew::Html;"),
        (unit_tests_are_run, "crates/judge/src/lib.rs", "#[test] fn it_works() {}"),
        (styles_are_in_sheets, "src/ui/run.rs", "html! { <p style=\"color: red\" /> }"),
        (styles_are_in_sheets, "src/ui/run.rs", "element.set_attribute(\"style\", text)"),
        (pages_come_from_templates, "crates/site/src/home.rs", "PreEscaped(title)"),
        (styles_name_the_sibling, "assets/styles/base.css", ".prose * + * { margin: 0 }"),
        (styles_name_the_descendant, "assets/styles/base.css", ".panel:has(p) > * { margin: 0 }"),
    ];
    for (rule, path, text) in broken {
        assert_eq!(rule(&Source::new(path, text)).len(), 1, "{text}");
    }
}
