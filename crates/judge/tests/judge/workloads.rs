//! The workloads of Jepsen and Maelstrom.

use crate::generate::Workload as Generator;
use crate::{brute_force, parse, seeds, serial};
use judge::format::lines::print;
use judge::workloads::Workload::{self, *};
use judge::{Action, DataType, History, Model, Operation, Outcome, Value, Verdict};

/// The kind of verdict, the operations at fault, and the sentence.
fn judged(workload: Workload, history: &History) -> String {
    match workload.check(history) {
        Verdict::Satisfied(witness) => format!("holds: {}", witness.says),
        Verdict::Violated(found) => format!("violated {:?}: {}", found.operations, found.says),
        Verdict::NotYet(_) => panic!("a final read has no later one to wait for"),
        Verdict::Undecided(says) => format!("undecided: {says}"),
    }
}

fn check(workload: Workload, cases: &[(&str, &str)]) {
    for (text, expected) in cases {
        let history = if text.contains('@') { parse(text) } else { serial(text) };
        assert_eq!(judged(workload, &history), *expected, "{text}");
    }
}

#[test]
fn the_final_reads_of_a_set_hold_everything_that_was_confirmed() {
    check(
        GrowOnlySet,
        &[
            (
                "A: add s 1; B: add s 2; A: read s [1]; A: read s [1 2]; B: read s [2 1 1]",
                "holds: Nothing is missing: 2 elements checked against 2 final reads. 1 earlier \
                 read lagged behind.",
            ),
            (
                "A: add s 1; B: add s 2; A: read s [1]; B: read s [2 2]",
                "violated [1, 2]: The final read “A: read s [1]” is missing 2, although “B: add s \
                 2” had returned before it was called. In all, 2 of 2 final reads are wrong.",
            ),
            (
                "A: add s 1; A: add s 2; B: read s []; A: read s [1 2]",
                "violated [0, 2]: The final read “B: read s []” is missing 1, although “A: add s 1” \
                 had returned before it was called. It is also missing 1 other element.",
            ),
            (
                "A: add s 1 @ 0..?\nB: read s [1] @ 1..2\nC: read s [] @ 3..4",
                "violated [1, 2]: The final read “C: read s []” is missing 1, although “B: read s \
                 [1]” had returned before it was called.",
            ),
            (
                "A: add s 1; B: read s [1]; A: add s 2",
                "holds: Nothing is missing: 1 element checked against 1 final read. 1 element came \
                 too late to be checked.",
            ),
        ],
    );
}

#[test]
fn no_read_of_a_set_holds_an_element_from_nowhere() {
    check(
        GrowOnlySet,
        &[
            ("B: read s [7]", "violated [0]: “B: read s [7]” holds 7, but nobody added it."),
            (
                "A: add s 7!; B: read s [7]",
                "violated [0, 1]: “B: read s [7]” holds 7, but “A: add s 7” failed.",
            ),
            (
                "B: read s [7]; A: add s 7; B: read s [7]",
                "violated [0, 1]: “B: read s [7]” holds 7, but “A: add s 7” was called only \
                 afterward.",
            ),
        ],
    );
}

#[test]
fn a_counter_may_lag_for_maelstrom_but_not_for_jepsen() {
    let lagging = "A: add c 2; B: read c 0; A: read c 2; B: read c 2";
    check(
        BoundedCounter,
        &[
            (
                lagging,
                "violated [1]: “B: read c 0” is too low: after the adds up to then, the counter \
                 held at least 2.",
            ),
            (
                "A: add c 5 @ 0..?\nB: add c -2 @ 0..9\nC: read c -1 @ 1..2",
                "holds: No read is out of bounds: 1 read checked.",
            ),
        ],
    );
    check(
        EventualCounter,
        &[
            (
                lagging,
                "holds: No add is missing from 2 final reads: the acknowledged adds bring the \
                 counter to 2.",
            ),
            (
                "A: add c 2 @ 0..1\nA: add c 5 @ 2..?\nB: read c 7 @ 3..4\nC: read c 4 @ 3..4",
                "violated [3]: A final read is “C: read c 4”, but the acknowledged adds bring the \
                 counter to 2, with 1 add still open. No choice of open adds closes the gap.",
            ),
            (
                "A: add c 2; A: add c 1!; B: read c 3; B: read c 2",
                "violated [2]: “B: read c 3” is too high: after the adds up to then, the counter \
                 held at most 2.",
            ),
        ],
    );
}

#[test]
fn too_many_possible_sums_are_never_a_pass() {
    let adds: String = (0..20).map(|power| format!("A: add c {} @ 0..?\n", 2 << power)).collect();
    let read =
        |value: i64| judged(EventualCounter, &parse(&format!("{adds}B: read c {value} @ 1..2")));
    assert!(read(0).starts_with("holds") && read(1).starts_with("undecided"));
}

#[test]
fn a_repeated_id_names_both_requests() {
    check(
        UniqueIds,
        &[
            (
                "A: read id 1; B: read id 1!; B: read id 2",
                "holds: No ID is repeated: 2 requests checked.",
            ),
            ("A: read id 1; A: read id 1", "violated [0, 1]: Process A got the ID 1 twice."),
            (
                "A: read id 1; A: read id 2; B: read id 2; B: read id 1",
                "violated [1, 2]: Processes A and B both got the ID 2. In all, 4 requests got only \
                 2 distinct IDs.",
            ),
        ],
    );
}

#[test]
fn a_bank_keeps_its_total() {
    let overdrawn = "A: read b [0 -5 1 105]";
    check(
        Workload::BANK,
        &[
            (
                "A: read b [0 60 1 40]; B: write b [0 1 5]; A: read b [[0 55] [1 45]]",
                "holds: Every read totals 100: 2 reads checked. The total was taken from the first \
                 read.",
            ),
            (
                "A: read b [0 60 1 40]; B: read b [0 55 1 40]",
                "violated [0, 1]: “B: read {0: 55, 1: 40}” shows a total of 95, but “A: read {0: \
                 60, 1: 40}” shows 100.",
            ),
            (
                overdrawn,
                "violated [0]: “A: read {0: -5, 1: 105}” shows account 0 overdrawn, at -5.",
            ),
            (
                "A: read b [0 nil]",
                "violated [0]: “A: read {0: nil}” shows no balance for account 0.",
            ),
        ],
    );
    check(
        Bank { total: Some(100), allows_negative: true },
        &[
            (overdrawn, "holds: Every read totals 100: 1 read checked."),
            (
                "A: read b [0 9]",
                "violated [0]: “A: read {0: 9}” shows a total of 9, but the bank holds 100.",
            ),
        ],
    );
}

#[test]
fn a_history_that_tests_nothing_or_does_not_fit_is_undecided() {
    for (workload, text, reason) in [
        (GrowOnlySet, "A: add s 1; A: read s [1]!", "No read succeeded"),
        (GrowOnlySet, "A: add s 1!; A: read s []", "No add was acknowledged"),
        (GrowOnlySet, "A: add s 1; A: read s [1]; A: add t 1", "Key t: No read succeeded"),
        (GrowOnlySet, "A: remove s 1", "“A: remove s 1” does not fit the workload “g-set”."),
        (EventualCounter, "A: read c 0; B: add c 1", "No process ends with a read"),
        (BoundedCounter, "A: write c 1", "does not fit"),
        (UniqueIds, "A: read id 1!", "No request got an ID"),
        (Workload::BANK, "A: read b []", "No read shows an account"),
        (Workload::BANK, "A: read b [0 1 2]", "does not fit"),
    ] {
        let says = judged(workload, &serial(text));
        assert!(says.starts_with("undecided") && says.contains(reason), "{text}: {says}");
    }
    for workload in Workload::ALL {
        assert!(judged(*workload, &History::default()).starts_with("undecided"));
        assert_eq!(Workload::by_name(workload.name()), Some(*workload));
    }
}

/// Whether the promise holds for a history of one key, straight from its definition.
fn holds(workload: Workload, history: &History) -> bool {
    let operation = |index: usize| &history.operations[index];
    let value = |index: usize| operation(index).action.value().unwrap();
    let number = |index: usize| if let Value::Int(number) = value(index) { *number } else { 0 };
    let all = |is_wanted: &dyn Fn(&Operation) -> bool| -> Vec<usize> {
        (0..history.operations.len()).filter(|index| is_wanted(operation(*index))).collect()
    };
    let adds = all(&|add| matches!(add.action, Action::Add(_)) && !add.is_failed());
    let reads = all(&|read| read.action.has_result() && read.is_ok());
    // The generator lists operations in the order of their calls.
    let is_final = |read: usize| {
        all(&|other| other.process == operation(read).process).last() == Some(&read)
            && adds.iter().all(|&add| match operation(add).outcome {
                Outcome::Unknown => add < read,
                _ => history.precedes(add, read),
            })
    };
    reads.iter().all(|&read| {
        let possible = || adds.iter().copied().filter(|add| !history.precedes(read, *add));
        let has = |element: &Value| value(read).elements().contains(element);
        if workload == GrowOnlySet {
            let is_due = |other: &&usize| history.precedes(**other, read);
            let is_complete = adds.iter().filter(is_due).all(|add| has(value(*add)))
                && reads
                    .iter()
                    .filter(is_due)
                    .all(|other| value(*other).elements().iter().all(has));
            let is_added = |element: &Value| possible().any(|add| value(add) == element);
            return value(read).elements().iter().all(is_added)
                && (is_complete || !is_final(read) && reads.last() != Some(&read));
        }
        let is_exact = workload == EventualCounter && is_final(read);
        let mut sums = vec![0];
        for add in possible() {
            let with: Vec<i64> = sums.iter().map(|sum| sum + number(add)).collect();
            let must_count =
                history.precedes(add, read) && (is_exact || workload == BoundedCounter);
            sums = if must_count { with } else { [sums, with].concat() };
        }
        let bounds = *sums.iter().min().unwrap()..=*sums.iter().max().unwrap();
        if is_exact { sums.contains(&number(read)) } else { bounds.contains(&number(read)) }
    })
}

#[test]
fn random_sets_and_counters_match_the_definitions_and_pass_if_linearizable() {
    for workload in [GrowOnlySet, EventualCounter, BoundedCounter] {
        let mut counts = [0; 2];
        for seed in seeds(3_000) {
            let data_type = if workload == GrowOnlySet { DataType::Set } else { DataType::Counter };
            let mut history =
                Generator { keys: 1, ..Generator::small(data_type, seed) }.record(seed);
            history.operations.retain(|operation| operation.action.verb() != "remove");
            for operation in history.operations.iter_mut().skip(seed as usize % 8).step_by(3) {
                if let Action::Add(Value::Int(number)) = &mut operation.action {
                    *number = 1 - *number;
                }
            }
            let says = judged(workload, &history);
            let is_faulty = says.starts_with("violated");
            assert_eq!(is_faulty, !holds(workload, &history), "{says}\n{}", print(&history));
            assert!(!is_faulty || !brute_force::allows(&history, Model::Linearizable), "{says}");
            counts[usize::from(is_faulty)] += usize::from(!says.starts_with("undecided"));
        }
        assert!(counts.iter().all(|count| *count > 200), "{workload:?} {counts:?}");
    }
}
