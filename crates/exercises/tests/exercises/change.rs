//! `change`: each lesson has all three verdicts, and each run differs from the original as it should.

use crate::kit::{self, check_shape};
use engine::sim::{NodeId, Status, Timeline};
use exercises::{Exercise, Watch, family};
use std::collections::BTreeSet;
use topics::TOPICS;

/// Settings that only set the scene.
const SCENERY: [&str; 3] = ["patience_ms", "proposers", "slow_timers"];

/// All that a lesson's topic alone gives.
fn changes(number: u8) -> Vec<Exercise> {
    let topics = [topics::topic(number).unwrap()];
    let family = family("change").unwrap();
    let ids = BTreeSet::from_iter((0..200).map(|seed| family.make(1, seed, &topics).unwrap().text));
    ids.iter().map(|id| family.own(id, "verdict").pose(&topics).unwrap()).collect()
}

fn without_the_change(watch: &Watch) -> Timeline {
    let (_, link) = watch.address.split_once("#watch=").unwrap();
    let mut scenario = scenario::link::decode(link, TOPICS).unwrap();
    for (index, spec) in (0..).zip(kit::watched(watch).setup().algorithm.params()) {
        if !SCENERY.contains(&spec.name) {
            scenario.params.set(index, spec.default);
        }
    }
    let mut run = scenario.timeline().unwrap();
    run.seek_time(scenario.moment.at.time_us).unwrap();
    run
}

fn has_finished(topic: u8, run: &Timeline) -> bool {
    let mut up =
        (0..3).filter(|node| run.clock().world().status(NodeId(*node as u16)) != Status::Down);
    match topic {
        6 => up.all(|node| !kit::field(run, node, "transfers").contains("uncertain")),
        7 => up.any(|node| kit::field(run, node, "learned") != "nothing"),
        8 => up.any(|node| kit::field(run, node, "leader") != "unknown"),
        _ => up.any(|node| kit::field(run, node, "commitIndex") != "0"),
    }
}

#[test]
fn each_lesson_has_every_verdict() {
    for topic in family("change").unwrap().topics {
        let changes = changes(*topic);
        changes.iter().for_each(check_shape);
        assert!(changes.len() >= 5);
        assert_eq!(BTreeSet::from_iter(changes.iter().map(Exercise::key)).len(), 3);
    }
}

#[test]
fn each_run_shows_its_verdict_and_the_change_is_the_cause() {
    for &topic in family("change").unwrap().topics {
        for exercise in changes(topic) {
            let Some(watch) = &exercise.watch else { continue };
            let verdict = exercise.blanks[0].in_words(&exercise.key()[0]);
            let changed = kit::watched(watch);
            let original = without_the_change(watch);

            assert!(original.violations().is_empty(), "{exercise}");
            assert_eq!(changed.violations().is_empty(), verdict != "Unsafe", "{exercise}");
            if verdict != "Unsafe" {
                assert!(has_finished(topic, &original), "{exercise}");
                assert_eq!(has_finished(topic, &changed), verdict == "Harmless", "{exercise}");
            }
        }
    }
}
