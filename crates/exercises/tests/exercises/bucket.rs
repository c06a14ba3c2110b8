//! `bucket`, against a count of tokens and the formula for a burst.

use crate::kit::{self, Answers, Sweep, feedback, pick, pose};
use exercises::{Exercise, Instance};

fn answer(instance: &Instance, exercise: &Exercise, refills: bool, is_capped: bool) -> Answers {
    let rows = kit::rows(&instance.text);
    let [capacity, pace, rate] = [0, 1, 2].map(|row| rows[row].1[0].parse::<i64>().unwrap());
    if instance.question == "burst" {
        return vec![(capacity * rate / (rate - pace * i64::from(refills))).to_string()];
    }

    let mut full_at = 0;
    let mut passed = Vec::new();
    for (number, time) in (1..).zip(&rows[2].1) {
        let now = if refills { time.parse().unwrap() } else { 0 };
        if full_at - now <= (capacity - 1) * pace {
            full_at = pace + if is_capped { full_at.max(now) } else { full_at };
            passed.push(format!("R{number}"));
        }
    }
    vec![pick(exercise, 0, passed)]
}

fn check_run(instance: &Instance, exercise: &Exercise) {
    let mut run = kit::watched(exercise.watch.as_ref().unwrap());
    let mut passed = std::collections::BTreeSet::new();
    for step in 0..run.step_count() {
        run.seek_step(step).unwrap();
        let world = run.clock().world();
        let messages = world.in_flight().map(|flight| world.algorithm().describe(&*flight.payload));
        passed.extend(messages.filter(|says| says.starts_with("OK")));
    }

    let key = &exercise.key()[0];
    let right =
        if instance.question == "burst" { key.parse().unwrap() } else { key.split(' ').count() };
    assert_eq!(passed.len(), right, "{exercise}");
}

#[test]
fn it_agrees_with_a_count_and_cannot_be_guessed() {
    Sweep {
        family: "bucket",
        solver: |one, it| answer(one, it, true, true),
        check_run: Some(check_run),
        misconceptions: &[
            ("no refill", |one, it| answer(one, it, false, true)),
            ("tokens pile up", |one, it| answer(one, it, true, false)),
        ],
    }
    .run();
}

#[test]
fn half_a_token_and_a_forgotten_refill_are_named() {
    let passes = pose("bucket", "passes", "Capacity: 1\nPeriod: 2\nTimes: 0 1 2").unwrap();
    assert!(feedback(&passes, 0, "0 1").contains("R2 finds 0.5 tokens, and is refused"));
    let burst = pose("bucket", "burst", "Capacity: 7\nRefill: 1\nRate: 5").unwrap();
    assert!(feedback(&burst, 0, "7").contains("also refills"));
}
