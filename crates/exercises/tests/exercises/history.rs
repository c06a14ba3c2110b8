//! `history`, against a search through all orders.

use crate::kit::{self, Answers, Sweep, feedback, orders, pick, pick_at, pose, solve};
use exercises::{Exercise, Instance, Picks, Verdict};
use serde_json::json;

#[derive(Clone, Copy)]
struct Operation {
    client: usize,
    is_write: bool,
    key: u8,
    value: u8,
    times: Option<(u32, u32)>,
}

fn read(text: &str) -> Vec<Operation> {
    let mut all = Vec::new();
    for (client, (_, words)) in kit::rows(text).iter().enumerate() {
        for word in words {
            let times = word.get(6..).and_then(|times| times.split_once('-'));
            let times = times.map(|(call, end)| (call.parse().unwrap(), end.parse().unwrap()));
            let signs = word.as_bytes();
            all.push(Operation {
                client,
                is_write: signs[0] == b'W',
                key: signs[2],
                value: signs[4],
                times,
            });
        }
    }
    all
}

/// Whether one operation must come before another.
type Precedes = fn(&[Operation], usize, usize) -> bool;

fn in_client(all: &[Operation], a: usize, b: usize) -> bool {
    a < b && all[a].client == all[b].client
}

fn in_time(all: &[Operation], a: usize, b: usize) -> bool {
    in_client(all, a, b) || all[a].times.zip(all[b].times).is_some_and(|(a, b)| a.1 <= b.0)
}

fn causes(all: &[Operation], a: usize, b: usize) -> bool {
    let is_direct = |c: &usize| {
        in_client(all, *c, b)
            || (all[*c].is_write && !all[b].is_write && all[*c].value == all[b].value)
    };
    (0..all.len()).filter(is_direct).any(|c| c == a || causes(all, a, c))
}

fn reads_right<'a>(
    all: &[Operation],
    before: impl DoubleEndedIterator<Item = &'a usize>,
    next: usize,
) -> bool {
    let latest = before.map(|one| all[*one]).rfind(|one| one.is_write && one.key == all[next].key);
    all[next].is_write || latest.map_or(b'0', |write| write.value) == all[next].value
}

fn valid(all: &[Operation], is_in: impl Fn(&usize) -> bool, precedes: Precedes) -> Vec<Vec<usize>> {
    let some = Vec::from_iter((0..all.len()).filter(is_in));
    orders(&some, &|before, next| {
        reads_right(all, before.iter(), next)
            && some.iter().all(|one| before.contains(one) || !precedes(all, *one, next))
    })
}

/// Asserts that causal memory, weak causal consistency, and causal convergence agree.
fn is_causal(all: &[Operation]) -> bool {
    let indices = Vec::from_iter(0..all.len());
    let has_view = |is_in: &dyn Fn(&usize) -> bool| !valid(all, is_in, causes).is_empty();
    let memory =
        (0..3).all(|client| has_view(&|one| all[*one].is_write || all[*one].client == client));
    let weak = indices.iter().all(|read| {
        has_view(&|one| one == read || (all[*one].is_write && causes(all, *one, *read)))
    });
    let convergent = orders(&indices, &|before, next| {
        indices.iter().all(|one| before.contains(one) || !causes(all, *one, next))
            && reads_right(all, before.iter().filter(|one| causes(all, **one, next)), next)
    });
    assert_eq!([weak, !convergent.is_empty()], [memory; 2]);
    memory
}

/// `rules` are those of linearizability, and of sequential consistency.
fn answer(instance: &Instance, exercise: &Exercise, rules: [Precedes; 2]) -> Answers {
    let all = read(&instance.text);
    let last_order = |all: &[Operation], rule| valid(all, |_| true, rule).pop();
    let last = match instance.question.as_str() {
        "order" => pick_at(&last_order(&all, rules[0]).unwrap_or_default()),
        "reads" => {
            let values = (0..9).map(|value| value.to_string());
            pick(
                exercise,
                0,
                values.filter(|value| {
                    last_order(&read(&instance.text.replace('?', value)), rules[0]).is_some()
                }),
            )
        }
        _ => {
            let holds = |model: &usize| {
                rules
                    .get(*model)
                    .map_or_else(|| is_causal(&all), |rule| last_order(&all, *rule).is_some())
            };
            pick_at(&Vec::from_iter((0..3).filter(holds)))
        }
    };
    match instance.question.as_str() {
        "order-and-models" => vec![pick_at(&last_order(&all, rules[1]).unwrap_or_default()), last],
        _ => vec![last],
    }
}

fn check_run(_: &Instance, exercise: &Exercise) {
    for step in exercise.steps() {
        let right = Picks::read(&exercise.key()[step.place.blank]).options;
        let link =
            exercise.watch_at(step.place).unwrap().address.strip_prefix("judge/#h=").unwrap();
        let (text, model) = judge::link::decode(link).unwrap();
        let verdict = judge::consistency::allows(
            &judge::format::lines::parse(&text).unwrap(),
            model.unwrap(),
        );
        assert_eq!(verdict, Some(step.place.option.is_some_and(|option| right.contains(&option))));
    }
}

#[test]
#[ignore = "slow: statistics over many seeds"]
fn it_agrees_with_a_plain_search_and_cannot_be_guessed() {
    Sweep {
        family: "history",
        solver: |one, it| answer(one, it, [in_time, in_client]),
        check_run: Some(check_run),
        misconceptions: &[
            ("sequential consistency keeps real time", |one, it| answer(one, it, [in_time; 2])),
            ("linearizability ignores real time", |one, it| answer(one, it, [in_client; 2])),
        ],
    }
    .run();
}

#[test]
fn every_valid_order_counts_and_no_other() {
    for text in [
        "A: W(x)1 R(y)2\nB: W(y)2 R(x)1\nC: R(x)0",
        "A: W(x)1@0-9\nB: R(x)0@1-3 R(x)1@4-6\nC: W(y)2@3-8",
    ] {
        let exercise = pose("history", "order", text).unwrap();
        let all = read(text);
        let valid = valid(&all, |_| true, in_time);
        assert!(valid.len() > 1);
        for order in orders(&Vec::from_iter(0..all.len()), &|_, _| true) {
            assert_eq!(
                exercise.check(&[pick_at(&order)]) == Verdict::Right,
                valid.contains(&order)
            );
        }
        assert!(feedback(&exercise, 0, Picks::NOTHING).starts_with("There is one"));
    }
}

#[test]
fn histories_as_courses_write_them_get_their_verdicts() {
    let only_causal = json!({"sequential": false, "causal": true});
    for (text, verdicts) in [
        ("P1: W(x)1 R(y)0\nP2: W(y)1 R(x)0", &only_causal),
        ("P1: Wx1, Ry0\r\n\r\nP2: w(Y, 1); r(x,0)", &only_causal),
        ("P1: W(x)a R(y)NIL\nP2: write(y=b) R(x):0", &only_causal),
        // Two of Georgia Tech's CS 4210, and one of Washington's CSE 452.
        ("P1: Wx1 Wx3; P2: Wx2; P3: Rx3 Rx2; P4: Rx2 Rx3", &only_causal),
        ("P1: Wx1 Wx3\nP2: Rx1 Wx2 Rx1", &json!({"sequential": false, "causal": false})),
        (
            "A: put(k,x) @0-9\nB: get(k) -> nil [2,5]",
            &json!({"linearizable": true, "sequential": true, "causal": true}),
        ),
    ] {
        assert_eq!(&solve("history", text), verdicts, "{text}");
    }

    // MIT's 6.824: a thread that sees the flag also sees the data.
    let exercise = pose("history", "reads", "T1: W(a)world W(done)1\nT2: R(done)1 R(a)?").unwrap();
    assert_eq!(exercise.key(), [pick(&exercise, 0, ["world"])]);
}

#[test]
fn a_mistake_in_a_history_names_its_line() {
    for (text, error) in [
        ("A: W(x)1\nB: R(x) W(x)2", "Line 2: “R(x)” is no operation."),
        ("A: W(x)1@0-5\nB: R(x)1", "Line 2: R(x)1 has no times."),
        ("A: W(x)1@0-5 R(x)1@3-8", "Line 1: R(x)1 is called before"),
    ] {
        let found = pose("history", "order", text).err().unwrap();
        assert!(found.starts_with(error), "{found}");
    }
}
