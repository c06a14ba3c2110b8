//! `ring`, against distances modulo 100.

use crate::kit::{self, Answers, Sweep, given, pick, pick_at};
use exercises::{Exercise, Instance};

/// `distance` takes a token's place minus a key's.
fn answer(instance: &Instance, exercise: &Exercise, distance: fn(i64) -> i64) -> Answers {
    let mut keys = given(instance, "keys");
    keys.sort_unstable();
    let nodes = kit::rows(&instance.text).into_iter().skip(1);
    let mut tokens = Vec::from_iter(
        nodes.flat_map(|(name, _)| given(instance, name).into_iter().map(move |at| (at, name))),
    );
    tokens.sort_unstable();
    let owner = |key: i64| tokens.iter().min_by_key(|(at, _)| distance(at - key)).unwrap().1;

    match instance.question.as_str() {
        "owners" => keys
            .iter()
            .enumerate()
            .map(|(blank, key)| pick(exercise, blank, [owner(*key)]))
            .collect(),
        "moves" => vec![pick(exercise, 0, keys.iter().filter(|key| owner(**key).contains('(')))],
        _ => {
            let mut taken: Vec<usize> = Vec::new();
            for _ in 0..3 {
                let free = (0..tokens.len())
                    .filter(|at| taken.iter().all(|other| tokens[*other].1 != tokens[*at].1));
                taken.push(free.min_by_key(|at| distance(tokens[*at].0 - keys[0])).unwrap());
            }
            vec![pick_at(&taken)]
        }
    }
}

#[test]
fn it_agrees_with_a_solver_of_its_own_and_cannot_be_guessed() {
    Sweep {
        family: "ring",
        solver: |one, it| answer(one, it, |gap| gap.rem_euclid(100)),
        check_run: None,
        misconceptions: &[
            ("keys go counterclockwise", |one, it| answer(one, it, |gap| (-gap).rem_euclid(100))),
            ("the nearest token wins", |one, it| answer(one, it, i64::abs)),
        ],
    }
    .run();
}
