//! `recovery`, against the rule of cooperative termination.

use crate::kit::{self, Answers, Sweep, feedback, pick, pose};
use exercises::{Exercise, Instance};

fn reaches(bank: &str, other: &str) -> bool {
    !other.contains("down") && bank.contains("cut") == other.contains("cut")
}

fn answer(
    instance: &Instance,
    exercise: &Exercise,
    asks: fn(&str, &str) -> bool,
    in_doubt: &str,
) -> Answers {
    let rows = kit::rows(&instance.text);
    let answer = |blank: usize| {
        let witness = match rows.iter().find(|row| row.0.starts_with(&exercise.blanks[blank].label))
        {
            Some(bank) => rows.iter().find(|row| asks(bank.0, row.0) && row.1 != ["yes"]),
            None => rows.first(),
        };
        pick(
            exercise,
            blank,
            [witness.map_or(in_doubt, |row| if row.1 == ["commit"] { "commit" } else { "abort" })],
        )
    };
    (0..exercise.blanks.len()).map(answer).collect()
}

fn check_run(_: &Instance, exercise: &Exercise) {
    for step in exercise.steps() {
        let run = kit::watched(exercise.watch_at(step.place).unwrap());
        let label = &exercise.blanks[step.place.blank].label;
        let bank = if label.starts_with("Bank") { label } else { &exercise.blanks[0].label };
        let state = kit::field(&run, usize::from(bank.as_bytes()[5] - b'A') + 1, "transfers");
        assert!(state.ends_with(["committed", "aborted", "uncertain"][step.place.option.unwrap()]));
    }
}

#[test]
fn it_agrees_with_the_rule_and_cannot_be_guessed() {
    Sweep {
        family: "recovery",
        solver: |one, it| answer(one, it, reaches, "wait"),
        check_run: Some(check_run),
        misconceptions: &[
            ("a timeout means abort", |one, it| answer(one, it, reaches, "abort")),
            ("every log can be read", |one, it| answer(one, it, |_, _| true, "wait")),
            ("everybody blocks", |one, it| answer(one, it, |_, _| false, "wait")),
        ],
    }
    .run();
}

#[test]
fn waiting_is_answered_with_the_node_that_knows() {
    let exercise = pose("recovery", "all", "C (down): empty\nA: yes\nB: empty").unwrap();
    assert!(feedback(&exercise, 0, "2").starts_with("A can reach B, which has not voted"));
    assert!(pose("recovery", "all", "C (down): empty\nA: yes\nB: commit").is_err());
}
