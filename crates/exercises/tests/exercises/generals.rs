//! `generals`, against a count of votes.

use crate::kit::{self, Answers, Sweep, given, pick, yes_or_no};
use exercises::{Exercise, Instance};

fn answer(instance: &Instance, exercise: &Exercise, is_wary: bool) -> Answers {
    if instance.question == "quorum" {
        let [n, f] = ["n", "f"].map(|name| given(instance, name)[0]);
        let votes = if is_wary { n + f } else { n };
        let size = (1..=n).find(|size| 2 * size > votes).unwrap();
        return vec![size.to_string(), yes_or_no(exercise, 1, size + f <= n)];
    }

    let rows = kit::rows(&instance.text);
    let decision = |at: usize| {
        let heard = rows[0].1.iter().chain(rows[1..].iter().map(|row| &row.1[at]));
        let lead: i32 = heard.map(|word| if *word == "attack" { 1 } else { -1 }).sum();
        let majority = if lead > 0 { "attack" } else { "retreat" };
        pick(exercise, at, [if is_wary { majority } else { rows[0].1[at] }])
    };
    (0..rows[0].1.len()).map(decision).collect()
}

fn check_run(instance: &Instance, exercise: &Exercise) {
    assert_eq!(exercise.watch.is_some(), instance.question == "decisions");
    for run in exercise.watch.iter().map(kit::watched) {
        let shown = (0..exercise.blanks.len())
            .map(|at| pick(exercise, at, [kit::field(&run, at + 1, "decided")]));
        assert_eq!(Vec::from_iter(shown), exercise.key());
    }
}

#[test]
fn it_agrees_with_a_solver_of_its_own_and_cannot_be_guessed() {
    Sweep {
        family: "generals",
        solver: |one, it| answer(one, it, true),
        check_run: Some(check_run),
        misconceptions: &[("nobody needs to allow for lies", |one, it| answer(one, it, false))],
    }
    .run();
}
