//! The adversary against the whole catalogue, with a fixed seed.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

mod bystanders;
mod cases;
#[allow(dead_code)]
#[path = "../engine/courier.rs"]
mod courier;
mod first_steps;
mod members;
#[path = "../kit/parallel.rs"]
mod parallel;
mod pictures;
mod reports;
#[path = "../kit/seeds.rs"]
mod seeds;
mod sweep;
mod witness;

use faultline::lessons::path;
use faultline::lessons::source::mistake::Mistakes;
use faultline::lessons::source::stress::{Effort, Finding, stress};
use faultline::lessons::source::{read_scripts, script};
use faultline::sim::{Standing, promise};
use faultline::topics::{self, Entry, TOPICS, Topic};
use std::collections::BTreeMap;
use std::path::Path;

const EFFORT: Effort = Effort { seed: 1, runs: 500, events: 150_000 };
/// Algorithms whose events are slow to play or to check, and the runs that they get.
const SLOW: &[(&str, u64)] = &[("bloom", 60), ("crdts", 60), ("sketches", 60)];
/// The least percentage of runs that each promise must be in force in. A run that is stuck for a
/// reason does not count: a reason that is always given would pass without one finished job.
const IN_FORCE_MIN: u64 = 10;

/// Whether a finding's file, played as `pages run` plays it, shows its promise failing.
fn shows(topic: &'static Topic, finding: &Finding) -> bool {
    let mut mistakes = Mistakes::default();
    let files = [("found".to_owned(), "found.toml".to_owned(), finding.file.clone())];
    let scripts = script::read_all(topic, &files, &mut mistakes);
    assert!(mistakes.0.is_empty(), "{mistakes}\n{}", finding.file);
    let script = &scripts["found"];
    let scenario =
        script.play(script.seed()).unwrap_or_else(|why| panic!("{why}\n{}", finding.file));
    let mut timeline = scenario.timeline().unwrap();
    timeline.play_to(finding.until_us, 1_000_000).unwrap();
    let mut promises = timeline.promises().into_iter();
    let mut stalls = timeline.clock().stalls().into_iter();
    promises.any(|one| one.name == finding.promise && matches!(one.standing, Standing::Broken(_)))
        || stalls.any(|stall| stall.promise == finding.promise && stall.why.is_none())
}

fn complaints(slug: &str, topic: &'static Topic) -> Vec<String> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let (scripts, _) = read_scripts(&root.join("lessons"), slug).unwrap();
    let mut all = Vec::new();
    for entry in topic.algorithms {
        let id = entry.id;
        let runs = SLOW.iter().find(|(slow, _)| *slow == id).map_or(EFFORT.runs, |(_, runs)| *runs);
        let stressed = stress(root, slug, entry, &scripts, Effort { runs, ..EFFORT }).unwrap();
        for finding in stressed.findings() {
            all.push(format!("{id}: {} fails:\n{}", finding.promise, finding.file));
        }
        for score in &stressed.scores {
            if (score.in_force - score.stuck) * 100 < stressed.runs * IN_FORCE_MIN {
                all.push(format!("{id}: {} is hardly ever kept.\n{stressed}", score.promise));
            }
        }
    }
    all
}

#[test]
#[ignore = "slow: many random runs"]
fn no_promise_fails() {
    let stops: Vec<_> = path::owners().collect();
    assert_eq!(stops.len(), TOPICS.len());
    let of_lesson = |stop: &&path::Stop| complaints(stop.slug, topics::topic(stop.number).unwrap());
    let all = parallel::all(&stops, of_lesson).concat();
    assert!(all.is_empty(), "\n{}\n", all.join("\n"));
}

#[test]
fn a_finding_is_a_scenario_file_that_shows_its_promise_failing() {
    let entry = Entry {
        id: "courier",
        algorithm: &courier::COURIER,
        nodes: (2, 3, 4),
        network: courier::setup(0).network,
        ..topics::paxos::TOPIC.algorithms[0]
    };
    let topic =
        Box::leak(Box::new(Topic { algorithms: vec![entry].leak(), ..topics::paxos::TOPIC }));
    let (root, effort) =
        (Path::new(env!("CARGO_MANIFEST_DIR")), Effort { runs: 3_000, events: u64::MAX, ..EFFORT });
    let stressed =
        stress(root, "07-paxos", &topic.algorithms[0], &BTreeMap::new(), effort).unwrap();
    assert_eq!(stressed.failed(), ["kept", "delivered"]);
    for finding in stressed.findings() {
        assert!(shows(topic, &finding), "{}", finding.file);
    }
}

#[test]
fn declarations_and_tables_name_what_exists() {
    let entries: Vec<_> = TOPICS.iter().flat_map(|topic| topic.algorithms).collect();
    for (id, _) in SLOW {
        assert_eq!(entries.iter().filter(|entry| entry.id == *id).count(), 1, "{id}");
    }
    for entry in entries {
        let names = promise::names(entry.algorithm);
        for (index, name) in names.iter().enumerate() {
            assert!(!names[..index].contains(name), "{} promises {name} twice", entry.id);
        }
        let facts = entry.algorithm.facts();
        for name in entry.algorithm.liveness().iter().flat_map(|promise| promise.facts()) {
            assert!(facts.iter().any(|fact| fact.name == name), "{}: no fact {name}", entry.id);
        }
        for assumption in entry.algorithm.assumptions() {
            let place = format!("{}, {}", entry.id, assumption.name);
            assert!(!assumption.source.is_empty(), "{place}: no source");
            for promise in assumption.promises {
                assert!(names.contains(promise), "{place}: there is no promise {promise}");
            }
        }
    }
}
