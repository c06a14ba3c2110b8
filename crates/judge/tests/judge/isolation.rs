//! The anomalies and isolation levels of transactions.

use crate::generate::{Dice, Workload};
use crate::{assert_well_formed, brute_force, parse, report, seeds, sentences, serial, violation};
use judge::format::lines::print;
use judge::isolation::anomalies;
use judge::{Action, DataType, History, Model, Model::*, Value, Verdict, Violation};

#[test]
fn each_anomaly_is_named_and_excludes_exactly_the_levels_that_forbid_it() {
    let snapshot: &[Model] = &[SnapshotIsolation, RepeatableRead];
    let cases: [(&str, &[Model], &str); 19] = [
        ("garbage-read", &[ReadUncommitted], "A: r x [1]"),
        ("duplicate-elements", &[ReadUncommitted], "A: append x 1; B: r x [1 1]"),
        ("internal", &[ReadUncommitted], "A: append x 1, r x []"),
        ("internal", &[ReadUncommitted], "A: r x 1, w x 1"),
        (
            "G0",
            &[ReadUncommitted],
            "A: append x 1, append y 1; B: append x 2, append y 2; C: r x [1 2], r y [2 1]",
        ),
        (
            "incompatible-order",
            &[ReadCommitted],
            "A: append x 1; B: append x 2; C: r x [1]; D: r x [2]",
        ),
        ("G1a", &[ReadCommitted], "A: w x 1!; B: r x 1"),
        ("G1b", &[ReadCommitted], "A: append x 1, append x 2; B: r x [1]"),
        ("dirty-update", &[ReadCommitted], "A: append x 1!; B: append x 2; C: r x [1 2]"),
        ("G1c", &[ReadCommitted], "A: w x 1, r y 1; B: w y 1, r x 1"),
        ("lost-update", snapshot, "A: r x 0, w x 1; B: r x 0, w x 2"),
        ("G-single", snapshot, "A: w x 1, w y 1; B: r x 0, r y 1"),
        ("non-repeatable-read", snapshot, "A: w x 1; B: w x 2; C: r x 1, r x 2"),
        ("G-nonadjacent", snapshot, "A: w x 1; B: w y 1; C: r x 1, r y 0; D: r x 0, r y 1"),
        (
            "G2-item",
            &[RepeatableRead, StrongSnapshotIsolation],
            "A: r x [], append y 1; B: r y [], append x 1",
        ),
        ("G-single-process", &[StrongSessionSnapshotIsolation], "A: append x 1; A: r x []"),
        ("G-single-realtime", &[StrongSnapshotIsolation], "A: append x 1; B: r x []"),
        ("G0-realtime", &[StrongSnapshotIsolation], "A: append x 1; B: append x 2; C: r x [2 1]"),
        (
            "G2-item-process",
            &[StrongSessionSerializable, StrongSnapshotIsolation],
            "A: w x 1; A: r y 0; B: r x 0, w y 1",
        ),
    ];
    for (name, weakest, text) in cases {
        let history = serial(&text.replace(':', ": txn"));
        let names: Vec<String> = anomalies(&history).iter().filter_map(Violation::name).collect();
        assert!(names.iter().any(|found| found == name), "{text}: {names:?}");
        for (level, verdict) in report(&history).verdicts {
            let is_forbidden = weakest.iter().any(|weak| level.implies(*weak));
            let is_right = matches!(
                (&verdict, is_forbidden),
                (Verdict::Violated(_), true) | (Verdict::Satisfied(_), false)
            );
            assert!(is_right, "{text}: {level:?} is {verdict:?}");
        }
    }
}

#[test]
fn each_edge_of_a_cycle_has_its_reason() {
    let history = serial(
        "A: txn append x 1; B: txn append x 2, append y 3; C: txn r y [3], r x []; D: txn r x [1 2]",
    );
    assert_eq!(
        sentences(&violation(&history, Serializable)),
        [
            "T2's append of 2 to x came after T1's append of 1 to x, so T1 comes before T2.",
            "T3 read y = [3] and saw T2's append of 3 to y, so T2 comes before T3.",
            "T3 read x = [] and missed T1's append of 1 to x, so T3 comes before T1.",
        ]
    );
}

#[test]
fn a_transaction_with_an_unknown_outcome_counts_once_it_is_seen() {
    let history = |seen| {
        parse(&format!("A: txn append x 1, append y 1 @ 0..?\nB: txn r x {seen}, r y [] @ 2..3"))
    };
    assert_eq!(anomalies(&history("[]")), []);
    assert_eq!(anomalies(&history("[1]"))[0].name().unwrap(), "G-single");
}

/// Replaces one read's result with a value from anywhere in the history.
fn corrupt(history: &mut History, dice: &mut Dice) {
    let all: Vec<_> = history
        .operations
        .iter()
        .flat_map(|operation| operation.action.micro_ops().to_vec())
        .collect();
    let (donor, victim) = (&all[dice.below(all.len())], dice.below(history.operations.len()));
    let Action::Transaction(parts) = &mut history.operations[victim].action else { return };
    let Some(read) =
        parts.iter_mut().find(|part| part.action.has_result() && part.key == donor.key)
    else {
        return;
    };
    read.action = Action::Read(match donor.action.clone() {
        Action::Append(value) => {
            Value::List([read.action.value().unwrap().elements(), &[value]].concat())
        }
        Action::Read(value) | Action::Write(value) if value != Value::Nil => value,
        _ => return,
    });
}

#[test]
fn random_transactions_match_brute_force() {
    for data_type in [DataType::ListTransactions, DataType::RegisterTransactions] {
        let mut counts = [[0; 2]; 8];
        for seed in seeds(2_000) {
            let values = (seed % 10 == 0).then_some(3);
            let keys = 2 + seed as usize % 2;
            let mut history =
                Workload { operations: 5, keys, values, ..Workload::small(data_type, seed) }
                    .record(seed);
            corrupt(&mut history, &mut Dice::new(seed));
            let report = report(&history);
            report.anomalies.iter().for_each(|anomaly| assert_well_formed(&history, anomaly));
            // Read uncommitted, the last level, has no definition in terms of states.
            for ((level, verdict), counts) in report.verdicts.iter().zip(&mut counts) {
                let expected = brute_force::allows(&history, *level);
                let is_right = match verdict {
                    Verdict::Undecided(_) if values.is_some() && !level.implies(RepeatableRead) => {
                        continue;
                    }
                    Verdict::Satisfied(witness) => {
                        expected
                            && witness
                                .views
                                .iter()
                                .all(|view| brute_force::is_witness(&history, *level, view))
                    }
                    Verdict::Violated(_) => !expected,
                    _ => false,
                };
                assert!(
                    is_right,
                    "{level:?} should be {expected}, but is {verdict:?} for\n{}",
                    print(&history)
                );
                counts[usize::from(expected)] += 1;
            }
        }
        assert!(counts.as_flattened().iter().all(|count| *count > 100), "{counts:?}");
    }
}
