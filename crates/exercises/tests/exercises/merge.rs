//! `merge`, against the updates that each replica has heard of.

use crate::kit::{self, Answers, Sweep, pick, yes_or_no};
use exercises::{Exercise, Instance};
use std::collections::BTreeSet;

type Steps = BTreeSet<usize>;

fn answer(instance: &Instance, exercise: &Exercise, merge: fn(Steps, Steps) -> Steps) -> Answers {
    let steps = Vec::from_iter(kit::rows(&instance.text).into_iter().map(|row| row.1));
    let index = |name: &str| usize::from(name.as_bytes()[0] - b'A');
    let mut heard = vec![Steps::new(); 3];
    let mut seen_by = Vec::new();
    for (step, words) in steps.iter().enumerate() {
        let at = index(words[0]);
        seen_by.push(heard[at].clone());
        if words[1] == "merges" {
            heard[at] = merge(heard[at].clone(), heard[index(words[2])].clone());
        } else {
            heard[at].insert(step);
        }
    }

    let number = |step: &usize| steps[*step].last().unwrap().parse::<i64>().unwrap();
    let value = |(blank, heard): (usize, &Steps)| match instance.question.as_str() {
        "counter" => heard.iter().map(number).sum::<i64>().to_string(),
        "register" => pick(
            exercise,
            blank,
            heard.iter().copied().max_by_key(number).map(|step| steps[step][2]),
        ),
        _ => {
            let (adds, removes): (Steps, Steps) =
                heard.iter().partition(|step| steps[**step][1] == "adds");
            yes_or_no(
                exercise,
                blank,
                adds.iter().any(|add| removes.iter().all(|remove| !seen_by[*remove].contains(add))),
            )
        }
    };
    heard.iter().enumerate().map(value).collect()
}

#[test]
fn it_agrees_with_a_solver_of_its_own_and_cannot_be_guessed() {
    Sweep {
        family: "merge",
        solver: |one, it| answer(one, it, |own, theirs| &own | &theirs),
        check_run: None,
        misconceptions: &[("the state that arrives replaces one's own", |one, it| {
            answer(one, it, |_, theirs| theirs)
        })],
    }
    .run();
}
