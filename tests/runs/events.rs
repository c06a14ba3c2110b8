//! An algorithm's events change only with a new `Protocol::EVENTS_VERSION`.
//!
//! `tests/golden/events.txt` has a line for each algorithm and setting. Writing it replaces a line
//! only if the algorithm's declared version is another, so it cannot hide a change.

use super::{parallel, rewrite, runs};
use faultline::check::schedule::{Shape, random_schedule};
use faultline::sim::hash::fold;
use faultline::sim::{Clock, ParamKind, Setup, timeline};
use faultline::topics::{Entry, TOPICS, Topic};

const HEADER: &str = "# algorithm, setting, declared version, commands used, fingerprint of the events. tests/runs/events.rs says when a line may change.\n";
const GOLDEN: &str = include_str!("../golden/events.txt");

/// Runs with the default params, and with each other option.
const SEEDS_DEFAULT: u64 = 32;
const SEEDS_OPTION: u64 = 6;
const UNTIL_US: u64 = 8_000_000;
const EVENTS_MAX: u32 = 3_000;

/// The defaults, or one param at another value.
struct Setting {
    name: String,
    change: Option<(u16, i64)>,
}

/// The defaults, and every other option of each choice, toggle, and rule.
fn settings(entry: &Entry) -> Vec<Setting> {
    let mut all = vec![Setting { name: "default".to_owned(), change: None }];
    for (index, spec) in (0u16..).zip(entry.algorithm.params()) {
        let options = match spec.kind {
            ParamKind::Range { .. } => 0,
            ParamKind::Choice(options) => options.len(),
            ParamKind::Toggle | ParamKind::Rule(_) => 2,
        };
        for value in (0..).take(options).filter(|value| *value != spec.default) {
            all.push(Setting {
                name: format!("{}={value}", spec.name),
                change: Some((index, value)),
            });
        }
    }
    all
}

/// The fingerprint of runs with random faults. Clients use only the first `commands` commands, so
/// that a new command changes no schedule. No observer runs, so none can end a run early.
fn events(entry: &Entry, setting: &Setting, commands: usize) -> u64 {
    let commands: Vec<_> = entry.algorithm.commands().into_iter().take(commands).collect();
    let seeds = if setting.change.is_some() { SEEDS_OPTION } else { SEEDS_DEFAULT };
    (0..seeds).fold(0, |hash, seed| {
        let mut setup = Setup { checked: false, ..runs::setup(entry, seed) };
        if let Some((index, value)) = setting.change {
            setup.params.set(index, value);
        }
        let shape = Shape { wipes: seed % 2 == 1, ..Shape::default() };
        let journal = random_schedule(seed, setup.nodes, &commands, &shape);
        let mut clock = Clock::new(&setup).unwrap();
        let mut done = 0;
        for _ in 0..EVENTS_MAX {
            if timeline::step(&mut clock, &journal, &mut done, &mut 0, UNTIL_US, None) != Ok(true) {
                break;
            }
        }
        fold(hash, clock.events_fingerprint())
    })
}

/// An algorithm's lines as they are now. The error says that they differ from `golden` undeclared.
fn lines(topic: &Topic, entry: &Entry, golden: &str) -> Result<Vec<String>, String> {
    let line = |setting: &Setting| {
        let start = format!("{} {} {} ", entry.id, setting.name, entry.events_version());
        let recorded = golden.lines().find_map(|line| line.strip_prefix(&start)?.split_once(' '));
        let commands =
            recorded.map_or(entry.algorithm.commands().len(), |(count, _)| count.parse().unwrap());
        let now = format!("{:016x}", events(entry, setting, commands));
        if recorded.is_some_and(|(_, then)| then != now) {
            return Err(format!(
                "The events of {id} changed ({}). If that is meant, raise the revision of lesson {} \
                 to {} and set the algorithm's EVENTS_VERSION to {}.",
                setting.name,
                topic.number,
                topic.revision + 1,
                topic.version() + 1,
                id = entry.id,
            ));
        }
        Ok(format!("{start}{commands} {now}"))
    };
    settings(entry).iter().map(line).collect()
}

fn algorithms() -> Vec<(&'static Topic, &'static Entry)> {
    TOPICS.iter().flat_map(|topic| topic.algorithms.iter().map(move |one| (topic, one))).collect()
}

#[test]
#[ignore = "slow: many random runs"]
fn every_change_of_events_is_declared() {
    let found = parallel::all(&algorithms(), |(topic, entry)| lines(topic, entry, GOLDEN));
    let undeclared: Vec<String> = found.iter().filter_map(|lines| lines.clone().err()).collect();
    assert!(undeclared.is_empty(), "\n{}\n", undeclared.join("\n"));
    let table: Vec<Vec<String>> = found.into_iter().flatten().collect();
    if rewrite("events.txt", HEADER, &table) {
        return;
    }
    for line in table.iter().flatten() {
        let is_recorded = GOLDEN.lines().any(|recorded| recorded == line);
        assert!(is_recorded, "{line} is new: run cargo xtask bless LESSON");
    }
}

#[test]
fn other_events_under_the_same_version_are_an_undeclared_change() {
    let topic = &faultline::topics::leader_election::TOPIC;
    let (_, bully) = topic.by_id("bully").unwrap();
    let golden = lines(topic, bully, "").unwrap().join("\n");
    assert!(lines(topic, bully, &golden).is_ok());
    let other_events = String::from_iter(golden.lines().map(|line| format!("{line}0\n")));
    let says = lines(topic, bully, &other_events).unwrap_err();
    assert!(says.contains(&format!("EVENTS_VERSION to {}.", topic.version() + 1)), "{says}");
}

#[test]
fn a_declaration_names_one_algorithm_and_a_version_that_exists() {
    let all = algorithms();
    for (topic, entry) in &all {
        assert_eq!(all.iter().filter(|(_, other)| other.id == entry.id).count(), 1, "{}", entry.id);
        assert!(entry.events_version() <= topic.version(), "raise the revision of {topic:?}");
    }
}
