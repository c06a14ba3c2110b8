//! `schedule`, against a search through all serial orders.

use crate::kit::{Answers, Sweep, feedback, orders, pick, pick_at, pose, solve, yes_or_no};
use exercises::{Exercise, Instance};
use serde_json::json;

/// `clash` says whether two accesses to one item conflict, given which of them write.
fn answer(instance: &Instance, exercise: &Exercise, clash: fn(bool, bool) -> bool) -> Answers {
    let all: Vec<&str> = instance.text.split(' ').collect();
    let owner = |word: &str| usize::from(word.as_bytes()[1] - b'1');
    let conflict = |a: &str, b: &str| {
        owner(a) != owner(b) && a[2..] == b[2..] && clash(a.starts_with('w'), b.starts_with('w'))
    };
    let arrow = |from, to| {
        (0..all.len()).any(|at| {
            all[at..].iter().any(|later| {
                (owner(all[at]), owner(later)) == (from, to) && conflict(all[at], later)
            })
        })
    };

    let options = exercise.blanks[0].options.iter();
    match instance.question.as_str() {
        "conflicts" => vec![pick(exercise, 0, options.filter(|other| conflict(other, all[3])))],
        "arrows" => vec![pick(
            exercise,
            0,
            options.filter(|it| arrow(owner(it), owner(&it[it.len() - 2..]))),
        )],
        _ => {
            let everyone = Vec::from_iter(0..exercise.blanks[1].options.len());
            let serial =
                orders(&everyone, &|before, next| !before.iter().any(|one| arrow(next, *one)));
            let any_order = orders(&everyone, &|_, _| true);
            let mut starts =
                any_order.iter().flat_map(|order| (2..=order.len()).map(|end| &order[..end]));
            let cycle = starts.rfind(|some| {
                (0..some.len()).all(|at| arrow(some[at], some[(at + 1) % some.len()]))
            });
            vec![
                yes_or_no(exercise, 0, !serial.is_empty()),
                pick_at(cycle.unwrap_or_else(|| serial.last().unwrap())),
            ]
        }
    }
}

#[test]
fn it_agrees_with_a_plain_search_and_cannot_be_guessed() {
    Sweep {
        family: "schedule",
        solver: |one, it| answer(one, it, |first, second| first || second),
        check_run: None,
        misconceptions: &[
            ("two reads conflict", |one, it| answer(one, it, |_, _| true)),
            ("only two writes conflict", |one, it| {
                answer(one, it, |first, second| first && second)
            }),
            ("a read before a write is harmless", |one, it| answer(one, it, |first, _| first)),
        ],
    }
    .run();
}

#[test]
fn schedules_as_courses_write_them_get_their_verdicts() {
    for text in [
        "r1(X) w2(X) w1(X) c1 c2",
        "S1 = R₁[x]W₂[x];\r\n\r\nW_1[X]",
        "T1: R(A), T2: W(A, 5), T1: W(A), T1: Commit",
    ] {
        assert_eq!(solve("schedule", text)["cycle"], json!(["T1", "T2", "T1"]), "{text}");
    }
    assert_eq!(solve("schedule", "r1(X) w2(X) w1(X) a2")["serializable"], true);

    let error = pose("schedule", "order", "r1(X) c1\nw1(X)").err().unwrap();
    assert_eq!(error, "Line 2: “w1(X)” comes after the end of T1.");
}

#[test]
fn a_wrong_order_and_a_wrong_cycle_each_get_their_conflict() {
    let serial = pose("schedule", "order", "r2(X) w1(X) r3(Y)").unwrap();
    assert!(feedback(&serial, 1, "0 1 2").starts_with("r2(X) conflicts with the later w1(X)"));
    assert!(feedback(&serial, 1, "1 0").ends_with("lacks T3."));

    let cyclic = pose("schedule", "order", "r1(X) w2(X) w1(X) r3(X)").unwrap();
    assert!(feedback(&cyclic, 1, "0 1 2").starts_with("Your cycle needs T3 → T1."));
}
