//! `paxos`, against acceptors that are two variables each.

use crate::kit::{self, Answers, Sweep, feedback, pick, pose};
use exercises::{Exercise, Instance};

/// A round and a node, with a value.
type Proposal = Option<((u8, usize), char)>;

/// The labels of the answers, and what each node has accepted at last.
fn simulate(
    instance: &Instance,
    adopts: bool,
    keeps_promises: bool,
) -> (Vec<String>, [Proposal; 5]) {
    let quorum = if instance.question == "value" { 3 } else { 2 };
    let mut promised = [(0, 0); 5];
    let mut ballots = [(0, 0); 5];
    let mut accepted: [Proposal; 5] = [None; 5];
    let mut values = ['A', 'B', 'C', 'D', 'E'];
    let mut reports = vec![Vec::new(); 5];
    let mut labels = Vec::new();
    let mut chosen = None;

    for (step, words) in kit::rows(&instance.text) {
        let [from, to] = [1, 2].map(|at| words[at].parse::<usize>().unwrap());
        if reports[from].is_empty() {
            ballots[from] = (promised[from].0 + 1, from);
            promised[from] = ballots[from];
            reports[from].push(accepted[from]);
        }
        let ballot = ballots[from];
        promised[to] = promised[to].max(ballot);
        match (words[0], promised[to] > ballot) {
            ("Prepare", true) => labels.extend(["Nack", "nothing"].map(String::from)),
            ("Prepare", false) => {
                labels.push(accepted[to].map_or("OK".to_owned(), |it| format!("OK {}", it.1)));
                reports[from].push(accepted[to]);
                if reports[from].len() == quorum {
                    let highest = reports[from].iter().flatten().max().filter(|_| adopts);
                    values[from] = highest.map_or(values[from], |it| it.1);
                    accepted[from] = Some((ballot, values[from]));
                    labels.push(values[from].to_string());
                }
            }
            (_, true) if keeps_promises => labels.push("Nack".to_owned()),
            _ => {
                accepted[to] = Some((ballot, values[from]));
                chosen.get_or_insert([values[from].to_string(), step.to_owned()]);
                labels.push("OK".to_owned());
            }
        }
    }

    match instance.question.as_str() {
        "value" => labels = labels.split_off(labels.len() - 1),
        _ => labels.extend(chosen.unwrap_or(["none"; 2].map(String::from))),
    }
    (labels, accepted)
}

fn answer(instance: &Instance, exercise: &Exercise, adopts: bool, keeps_promises: bool) -> Answers {
    let (labels, _) = simulate(instance, adopts, keeps_promises);
    labels.iter().enumerate().map(|(blank, label)| pick(exercise, blank, [label])).collect()
}

fn check_run(instance: &Instance, exercise: &Exercise) {
    let run = kit::watched(exercise.watch.as_ref().unwrap());
    for (node, accepted) in simulate(instance, true, true).1.into_iter().enumerate() {
        let Some(((round, owner), value)) = accepted else { continue };
        assert_eq!(
            kit::field(&run, node, "accepted"),
            format!("{value} in ballot {round}.{owner}")
        );
    }
}

#[test]
fn it_agrees_with_the_paper_and_cannot_be_guessed() {
    Sweep {
        family: "paxos",
        solver: |one, it| answer(one, it, true, true),
        check_run: Some(check_run),
        misconceptions: &[
            ("always one's own value", |one, it| answer(one, it, false, true)),
            ("every Accept is accepted", |one, it| answer(one, it, true, false)),
        ],
    }
    .run();
}

#[test]
fn one_value_in_two_ballots_is_not_chosen() {
    let exercise =
        pose("paxos", "replies", "1: Prepare 0 1\n2: Prepare 2 0\n3: Accept 0 2").unwrap();
    let says = |blank, label| feedback(&exercise, blank, &pick(&exercise, blank, [label]));
    assert!(says(3, "C").contains("report A in ballot 1.0"));
    assert!(says(4, "OK").contains("ballot 1.2, so it refuses the lower 1.0"));
    assert!(says(5, "A").contains("different ballots don’t add up"));
}
