//! `chord`, against distances on the circle.

use crate::kit::{self, Answers, Sweep, feedback, pick, pose};
use exercises::{Exercise, Instance, Verdict};

/// The origin's fingers and the route, if fingers start at these distances.
fn solve(instance: &Instance, steps: fn(i64) -> bool) -> (Vec<i64>, Vec<i64>) {
    let rows = kit::rows(&instance.text);
    let [bits, from, key] = [0, 2, 3].map(|row| rows[row].1[0].parse::<i64>().unwrap());
    let ids = || rows[1].1.iter().map(|id| id.parse::<i64>().unwrap());
    let distance = |from: i64, to: i64| (to - from).rem_euclid(1 << bits);
    let successor = |start| ids().min_by_key(|id| distance(start, *id)).unwrap();
    let fingers = |at: i64| {
        Vec::from_iter((1..1 << bits).filter(|it| steps(*it)).map(|it| successor(at + it)))
    };
    let next = |at: &i64| {
        fingers(*at).into_iter().rfind(|id| (1..distance(*at, key)).contains(&distance(*at, *id)))
    };
    (fingers(from), std::iter::successors(Some(from), next).collect())
}

fn doubles(step: i64) -> bool {
    step.count_ones() == 1
}

fn answer(instance: &Instance, exercise: &Exercise, steps: fn(i64) -> bool) -> Answers {
    let (fingers, route) = solve(instance, steps);
    let mut answers = Vec::new();
    if instance.question.contains("fingers") {
        answers.extend(fingers.iter().map(i64::to_string));
    }
    if instance.question.contains("route") {
        answers.push(pick(exercise, answers.len(), route));
    }
    answers
}

fn check_run(instance: &Instance, exercise: &Exercise) {
    let (fingers, route) = solve(instance, doubles);
    let run = kit::watched(exercise.watch.as_ref().unwrap());
    let world = run.clock().world();
    let shown = kit::field(&run, world.operations()[0].node.index(), "finger");
    assert_eq!(format!("[{shown}]"), format!("{fingers:?}"));
    assert_eq!(world.deliveries(), route.len() as u64);
}

#[test]
fn it_agrees_with_the_circle_and_cannot_be_guessed() {
    Sweep {
        family: "chord",
        solver: |one, it| answer(one, it, doubles),
        check_run: Some(check_run),
        misconceptions: &[
            ("only successors", |one, it| answer(one, it, |step| step == 1)),
            ("a node knows all", |one, it| answer(one, it, |_| true)),
        ],
    }
    .run();
}

#[test]
fn a_route_may_name_its_ends_and_a_wrong_hop_is_named() {
    let text = "Bits: 6\nNodes: 6 12 20 29 38 45 53 62\nFrom: 20\nKey: 9";
    let exercise = pose("chord", "route", text).unwrap();
    let route = |ids: &[u8]| pick(&exercise, 0, ids);
    assert_eq!(exercise.check(&[route(&[20, 53, 6, 12])]), Verdict::Right);
    assert!(feedback(&exercise, 0, &route(&[6])).starts_with("6 is no finger of 20"));
    assert!(feedback(&exercise, 0, &route(&[53, 29])).starts_with("29 is the wrong finger"));
    assert!(feedback(&exercise, 0, &route(&[53])).contains("goes on from 53"));
    assert!(feedback(&exercise, 0, &route(&[53, 6, 29])).contains("ends at 6"));
}
