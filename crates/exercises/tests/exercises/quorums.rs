//! `quorums`, against a search through all quorums.

use crate::kit::{Answers, Sweep, given, pick, yes_or_no};
use exercises::{Exercise, Instance};
use std::collections::BTreeSet;

/// Quorums must have `shared` replicas in common.
fn answer(instance: &Instance, exercise: &Exercise, shared: i64) -> Answers {
    let one = |name| given(instance, name)[0];
    let meet = |n, r, w| r + w - n >= shared;
    match instance.question.as_str() {
        "sizes" => {
            let n = one("N");
            let w = n - one("writes survive");
            let r = (1..=n).find(|r| meet(n, *r, w)).unwrap();
            [w, r, n - r].map(|size| size.to_string()).into()
        }
        "cluster" => {
            let mut all = (1..99).map(|n| [n, n - one("reads survive"), n - one("writes survive")]);
            all.find(|[n, r, w]| meet(*n, *r, *w)).unwrap().map(|size| size.to_string()).into()
        }
        _ => {
            let versions = given(instance, "versions");
            let down: u32 = given(instance, "down").iter().map(|replica| 1 << replica).sum();
            let r = one("R");
            let quorums = (0..1u32 << versions.len())
                .filter(|set| i64::from(set.count_ones()) == r && set & down == 0);
            let highest = |set: u32| {
                (0..versions.len()).filter(|at| set >> at & 1 == 1).map(|at| versions[at]).max()
            };
            let results = BTreeSet::from_iter(quorums.filter_map(highest));
            vec![
                pick(exercise, 0, results),
                yes_or_no(exercise, 1, meet(versions.len() as i64, r, one("W"))),
            ]
        }
    }
}

#[test]
fn it_agrees_with_a_solver_of_its_own_and_cannot_be_guessed() {
    Sweep {
        family: "quorums",
        solver: |one, it| answer(one, it, 1),
        check_run: None,
        misconceptions: &[("R + W = N is enough", |one, it| answer(one, it, 0))],
    }
    .run();
}
