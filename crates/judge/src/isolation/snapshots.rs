//! Decides snapshot isolation by search, for histories that hide the order of some writes.
//!
//! Each transaction is split in two. The first half reads its snapshot and locks the keys that it
//! will write; the second half writes and unlocks them. The history has snapshot isolation exactly if
//! the halves are serializable (after Biswas and Enea, "On the Complexity of Checking Transactional
//! Consistency", 2019).

use super::name;
use super::versions::Versions;
use crate::Action::{Read, Transaction, Write};
use crate::{
    Budget, DataType, History, MicroOp, Model, Operation, Outcome, Step, Value, Verdict, Violation,
    Witness, consistency,
};

/// Each key becomes three registers.
#[derive(Clone, Copy)]
enum Register {
    /// Holds the number of the latest write.
    Version,
    /// Holds the number of the write that is under way.
    Lock,
    /// For a list, holds the number of the latest append that somebody reads.
    SeenVersion,
}

pub const VIOLATED: &str = "In any order of these transactions' writes, one of them either reads \
                            from no valid snapshot or overwrites a write that its snapshot lacks.";

pub fn satisfied() -> Verdict {
    let says = "Every result is explained by snapshots, and no two writers of a key overlap.";
    Verdict::Satisfied(Witness { says: says.to_owned(), views: Vec::new() })
}

/// The history must have unique values, and no anomaly that snapshot isolation forbids.
pub fn check(versions: &Versions<'_>, level: Model, budget: &mut Budget<'_>) -> Verdict {
    match consistency::search(&split(versions), level, &[], budget) {
        Verdict::Satisfied(_) => satisfied(),
        Verdict::Violated(halves) | Verdict::NotYet(halves) => {
            let mut operations: Vec<usize> =
                halves.operations.iter().map(|half| half / 2).collect();
            operations.dedup();
            let step = |&operation: &usize| Step {
                operation,
                says: format!("{} is “{}”.", name(operation), versions.history.words(operation)),
            };
            Verdict::Violated(Violation {
                steps: operations.iter().map(step).collect(),
                operations,
                says: VIOLATED.to_owned(),
                ..Violation::default()
            })
        }
        undecided @ Verdict::Undecided(_) => undecided,
    }
}

fn split(versions: &Versions<'_>) -> History {
    let transactions = &versions.history.operations;
    let number =
        |version: Option<usize>| version.map_or(Value::Nil, |version| Value::Int(version as i64));
    let mut halves: Vec<Vec<MicroOp>> = vec![Vec::new(); 2 * transactions.len()];
    let mut push = |half: usize, key: usize, register: Register, action| {
        halves[half].push(MicroOp { key: 3 * key + register as usize, action });
    };
    for read in &versions.reads {
        push(2 * read.transaction, read.key, Register::Version, Read(number(read.version)));
    }
    // A list's appends commit in the order that reads show, and before those that nobody read.
    let mut is_seen = vec![false; versions.writes.len()];
    for (index, key) in versions.keys.iter().enumerate() {
        let mut previous = None;
        for &version in &key.order {
            let commit = 2 * versions.writes[version].transaction + 1;
            push(commit, index, Register::SeenVersion, Read(number(previous.replace(version))));
            push(commit, index, Register::SeenVersion, Write(number(previous)));
            is_seen[version] = true;
        }
    }
    for (version, write) in versions.writes.iter().enumerate().filter(|(_, write)| write.is_final) {
        let (start, commit, key) = (2 * write.transaction, 2 * write.transaction + 1, write.key);
        let own = || number(Some(version));
        if let Some(&last) = versions.keys[key].order.last().filter(|_| !is_seen[version]) {
            push(commit, key, Register::SeenVersion, Read(number(Some(last))));
        }
        push(start, key, Register::Lock, Read(Value::Nil));
        push(start, key, Register::Lock, Write(own()));
        push(commit, key, Register::Lock, Read(own()));
        push(commit, key, Register::Lock, Write(Value::Nil));
        push(commit, key, Register::Version, Write(own()));
    }
    let operation = |(half, micro_ops): (usize, Vec<MicroOp>)| {
        let whole = &transactions[half / 2];
        let end = whole.returned().unwrap_or(u64::MAX);
        let outcome =
            if versions.is_committed[half / 2] { Outcome::Ok(end) } else { Outcome::Failed(end) };
        Operation { action: Transaction(micro_ops), outcome, ..*whole }
    };
    let operations = halves.into_iter().enumerate().map(operation).collect();
    History { data_type: DataType::MultiRegister, operations, ..History::default() }
}
