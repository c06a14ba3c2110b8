//! Classic histories: at least one for each consistency model and each transaction anomaly.

use judge::format::lines;
use judge::{History, Model};

/// What stands before an example's name in the address of the judge's page.
pub const PREFIX: &str = "#e=";

/// A classic history.
pub struct Example {
    /// Its name in links, which never changes.
    pub name: &'static str,
    /// What the page calls it.
    pub title: &'static str,
    /// What happens in it.
    pub about: &'static str,
    /// The model that it illustrates.
    pub model: Model,
    text: &'static str,
}

impl Example {
    /// Its operations.
    pub fn history(&self) -> History {
        lines::parse(self.text).unwrap_or_default()
    }
}

/// All of them. The judge's page opens with the first.
pub const EXAMPLES: &[Example] = &[
    Example {
        name: "stale-read",
        title: "Stale read",
        about: "An example: B has already read the new value when C reads the old one.",
        model: Model::Linearizable,
        text: "A: write x 1 @ 0..20
               A: write x 2 @ 30..100
               B: read x 2 @ 40..60
               C: read x 1 @ 75..95",
    },
    Example {
        name: "timeout",
        title: "A write that timed out",
        about: "A’s write timed out, so it may take effect at any later time.",
        model: Model::Linearizable,
        text: "A: write x 1 @ 0..?
               B: read x 0 @ 10..30
               C: cas x 1 2 @ 35..60
               B: read x 2 @ 65..85",
    },
    Example {
        name: "store-buffering",
        title: "Store buffering",
        about: "Each process writes one register and misses the other’s write.",
        model: Model::Sequential,
        text: "A: write x 1 @ 0..25
               B: write y 1 @ 5..30
               A: read y 0 @ 45..70
               B: read x 0 @ 60..85",
    },
    Example {
        name: "iriw",
        title: "Independent reads (IRIW)",
        about: "C and D see two independent writes in opposite orders.",
        model: Model::Sequential,
        text: "A: write x 1 @ 0..25
               B: write y 1 @ 5..30
               C: read x 1 @ 35..55
               D: read y 1 @ 40..60
               C: read y 0 @ 70..90
               D: read x 0 @ 75..95",
    },
    Example {
        name: "effect-before-cause",
        title: "Effect before cause",
        about: "C sees B’s answer, y, but not A’s question, x.",
        model: Model::Causal,
        text: "A: write x 1 @ 0..20
               B: read x 1 @ 15..35
               B: write y 1 @ 45..65
               C: read y 1 @ 60..80
               C: read x 0 @ 90..110",
    },
    Example {
        name: "skipped-write",
        title: "Skipped write",
        about: "B sees A’s flag, y, but not the data that A wrote first.",
        model: Model::Pram,
        text: "A: write x 1 @ 0..20
               A: write y 1 @ 30..50
               B: read y 1 @ 45..65
               B: read x 0 @ 75..95",
    },
    Example {
        name: "own-write-lost",
        title: "Own write lost",
        about: "A saves a value, reloads, and gets the old one.",
        model: Model::ReadYourWrites,
        text: "A: write x 1 @ 0..25
               B: read x 1 @ 20..45
               A: read x 0 @ 50..75",
    },
    Example {
        name: "reading-backward",
        title: "Reading backward",
        about: "B sees A’s write, and then no longer sees it.",
        model: Model::MonotonicReads,
        text: "A: write x 1 @ 0..25
               B: read x 1 @ 20..45
               B: read x 0 @ 60..85",
    },
    Example {
        name: "reordered-writes",
        title: "Reordered writes",
        about: "B sees A’s second write, and then the first.",
        model: Model::MonotonicWrites,
        text: "A: write x 1 @ 0..20
               A: write x 2 @ 30..50
               B: read x 2 @ 45..65
               B: read x 1 @ 75..95",
    },
    Example {
        name: "correction-undone",
        title: "Correction undone",
        about: "B corrects what A wrote. C sees the correction, and then the original.",
        model: Model::WritesFollowReads,
        text: "A: write x 1 @ 0..20
               B: read x 1 @ 15..35
               B: write x 2 @ 45..65
               C: read x 2 @ 60..80
               C: read x 1 @ 90..110",
    },
    Example {
        name: "diverged",
        title: "Diverged copies",
        about: "The writes have stopped, and A and B still disagree.",
        model: Model::Eventual,
        text: "A: write x 1 @ 0..25
               B: write x 2 @ 5..30
               A: read x 2 @ 50..75
               B: read x 1 @ 55..80",
    },
    Example {
        name: "two-lock-holders",
        title: "Two lock holders",
        about: "B gets the lock before A gives it up.",
        model: Model::Linearizable,
        text: "A: acquire m @ 0..20
               B: acquire m @ 25..45
               A: release m @ 55..75
               B: release m @ 70..90",
    },
    Example {
        name: "queue-jumping",
        title: "Queue out of order",
        about: "The second element leaves first. Try a bag as the data model.",
        model: Model::Linearizable,
        text: "A: enqueue q 1 @ 0..25
               B: enqueue q 2 @ 30..55
               C: dequeue q 2 @ 60..85",
    },
    Example {
        name: "dirty-write",
        title: "Dirty write (G0)",
        about: "T1 comes first in x, and T2 comes first in y.",
        model: Model::ReadUncommitted,
        text: "A: txn append x 1, append y 1 @ 0..50
               B: txn append x 2, append y 2 @ 10..60
               C: txn read x [1 2], read y [2 1] @ 65..115",
    },
    Example {
        name: "aborted-read",
        title: "Aborted read (G1a)",
        about: "T2 reads a value from T1, which aborts.",
        model: Model::ReadCommitted,
        text: "A: txn append x 1 @ 0..60 failed
               B: txn read x [1] @ 15..45",
    },
    Example {
        name: "intermediate-read",
        title: "Intermediate read (G1b)",
        about: "T2 sees T1 halfway through.",
        model: Model::ReadCommitted,
        text: "A: txn append x 1, append x 2 @ 0..60
               B: txn read x [1] @ 15..45",
    },
    Example {
        name: "circular-flow",
        title: "Circular flow (G1c)",
        about: "Each transaction reads what the other wrote.",
        model: Model::ReadCommitted,
        text: "A: txn append x 1, read y [1] @ 0..50
               B: txn append y 1, read x [1] @ 10..60",
    },
    Example {
        name: "dirty-update",
        title: "Dirty update",
        about: "T2 commits on top of a write that was aborted.",
        model: Model::ReadCommitted,
        text: "A: txn append x 1 @ 0..40 failed
               B: txn append x 2 @ 15..55
               C: txn read x [1 2] @ 60..95",
    },
    Example {
        name: "lost-update",
        title: "Lost update",
        about: "Two deposits start from the same balance, and both commit.",
        model: Model::SnapshotIsolation,
        text: "A: txn read x 0, write x 10 @ 0..50
               B: txn read x 0, write x 20 @ 10..60",
    },
    Example {
        name: "read-skew",
        title: "Read skew (G-single)",
        about: "T1 sees one of T2’s two writes, but not the other.",
        model: Model::SnapshotIsolation,
        text: "A: txn read x 0, read y 1 @ 0..70
               B: txn write x 1, write y 1 @ 15..55",
    },
    Example {
        name: "non-repeatable-read",
        title: "Non-repeatable read",
        about: "T1 reads x twice, and T2 changes it in between.",
        model: Model::RepeatableRead,
        text: "A: txn read x 0, read x 1 @ 0..70
               B: txn write x 1 @ 20..50",
    },
    Example {
        name: "long-fork",
        title: "Long fork (G-nonadjacent)",
        about: "T2 and T4 see two independent writes in opposite orders.",
        model: Model::SnapshotIsolation,
        text: "A: txn write x 1 @ 0..100
               B: txn read x 1, read y 0 @ 5..55
               C: txn write y 1 @ 15..65
               D: txn read x 0, read y 1 @ 40..95",
    },
    Example {
        name: "write-skew",
        title: "Write skew (G2-item)",
        about: "Each transaction checks that the other’s flag is clear, and sets its own.",
        model: Model::Serializable,
        text: "A: txn read y 0, write x 1 @ 0..50
               B: txn read x 0, write y 1 @ 10..60",
    },
    Example {
        name: "stale-session",
        title: "Stale session",
        about: "A’s second transaction misses what its first one wrote.",
        model: Model::StrongSessionSerializable,
        text: "A: txn write x 1 @ 0..30
               A: txn read x 0 @ 45..75",
    },
    Example {
        name: "stale-snapshot",
        title: "Stale snapshot",
        about: "T2 starts after T1 has committed, and misses its write.",
        model: Model::StrictSerializable,
        text: "A: txn write x 1 @ 0..30
               B: txn read x 0 @ 45..75",
    },
    Example {
        name: "internal",
        title: "Internal inconsistency",
        about: "T1 does not see its own write.",
        model: Model::ReadUncommitted,
        text: "A: txn write x 1, read x 0 @ 0..50",
    },
    Example {
        name: "incompatible-order",
        title: "Incompatible order",
        about: "Two reads disagree on the order of one list.",
        model: Model::ReadCommitted,
        text: "A: txn append x 1 @ 0..30
               B: txn append x 2 @ 5..35
               A: txn read x [1 2] @ 45..75
               B: txn read x [2 1] @ 50..80",
    },
    Example {
        name: "duplicate-element",
        title: "Duplicate element",
        about: "One append took effect twice, as after a retry.",
        model: Model::ReadUncommitted,
        text: "A: txn append x 1 @ 0..30
               B: txn read x [1 1] @ 45..75",
    },
    Example {
        name: "garbage-read",
        title: "Garbage read",
        about: "T2 reads a value that nobody wrote.",
        model: Model::ReadUncommitted,
        text: "A: txn append x 1 @ 0..30
               B: txn read x [1 7] @ 45..75",
    },
];

#[cfg(test)]
mod tests {
    use super::*;
    use judge::{Anomaly, Budget, Verdict};

    /// For each example: a model that allows it, and the anomaly that it shows.
    const EXPECTED: [(&str, Option<Model>, Option<Anomaly>); EXAMPLES.len()] = [
        ("stale-read", Some(Model::Sequential), None),
        ("timeout", Some(Model::Linearizable), None),
        ("store-buffering", Some(Model::Causal), None),
        ("iriw", Some(Model::Causal), None),
        ("effect-before-cause", Some(Model::Pram), None),
        ("skipped-write", Some(Model::ReadYourWrites), None),
        ("own-write-lost", Some(Model::MonotonicReads), None),
        ("reading-backward", Some(Model::ReadYourWrites), None),
        ("reordered-writes", Some(Model::ReadYourWrites), None),
        ("correction-undone", Some(Model::Pram), None),
        ("diverged", Some(Model::Causal), None),
        ("two-lock-holders", Some(Model::Sequential), None),
        ("queue-jumping", Some(Model::Sequential), None),
        ("dirty-write", None, Some(Anomaly::G0)),
        ("aborted-read", Some(Model::ReadUncommitted), Some(Anomaly::G1a)),
        ("intermediate-read", Some(Model::ReadUncommitted), Some(Anomaly::G1b)),
        ("circular-flow", Some(Model::ReadUncommitted), Some(Anomaly::G1c)),
        ("dirty-update", Some(Model::ReadUncommitted), Some(Anomaly::DirtyUpdate)),
        ("lost-update", Some(Model::ReadCommitted), Some(Anomaly::LostUpdate)),
        ("read-skew", Some(Model::ReadCommitted), Some(Anomaly::GSingle)),
        ("non-repeatable-read", Some(Model::ReadCommitted), Some(Anomaly::NonRepeatableRead)),
        ("long-fork", Some(Model::ReadCommitted), Some(Anomaly::GNonadjacent)),
        ("write-skew", Some(Model::SnapshotIsolation), Some(Anomaly::G2Item)),
        ("stale-session", Some(Model::Serializable), Some(Anomaly::GSingle)),
        ("stale-snapshot", Some(Model::StrongSessionSerializable), Some(Anomaly::GSingle)),
        ("internal", None, Some(Anomaly::Internal)),
        ("incompatible-order", None, Some(Anomaly::IncompatibleOrder)),
        ("duplicate-element", None, Some(Anomaly::DuplicateElement)),
        ("garbage-read", None, Some(Anomaly::GarbageRead)),
    ];

    #[test]
    fn each_example_shows_what_it_is_named_for() {
        for (example, (name, allowed_by, anomaly)) in EXAMPLES.iter().zip(EXPECTED) {
            assert_eq!(example.name, name);
            let report = judge::check(&lines::parse(example.text).unwrap(), &mut Budget::default());
            let holds = |model| match report.verdict(model).unwrap() {
                Verdict::Undecided(why) => panic!("{name}: {why}"),
                verdict => matches!(verdict, Verdict::Satisfied(_)),
            };
            assert_eq!(holds(example.model), allowed_by == Some(example.model), "{name}");
            assert!(allowed_by.is_none_or(holds), "{name}");
            let is_found = report.anomalies.iter().any(|found| found.anomaly == anomaly);
            assert_eq!(is_found, anomaly.is_some(), "{name}");
        }
    }

    #[test]
    fn each_consistency_model_and_each_anomaly_has_an_example() {
        for model in Model::CONSISTENCY {
            assert!(EXAMPLES.iter().any(|example| example.model == *model), "{model:?}");
        }
        for anomaly in Anomaly::ALL {
            assert!(EXPECTED.iter().any(|(.., shown)| *shown == Some(*anomaly)), "{anomaly:?}");
        }
    }
}
