//! Times the judge on long generated histories, and prints a table.
//!
//! ```text
//! cargo bench -p judge [-- PART_OF_A_NAME]
//! ```
//!
//! Each row runs in a process of its own. The time is processor time for all models, without
//! generating the history; the memory is the peak of the process, with the history. Both come from
//! Linux's `/proc`.

#![allow(clippy::unwrap_used, reason = "a bench that cannot run should stop")]

#[path = "../tests/judge/brute_force.rs"]
#[allow(dead_code, reason = "the generator needs only its store")]
mod brute_force;
#[path = "../tests/judge/generate.rs"]
#[allow(dead_code, reason = "the small workloads are for the tests")]
mod generate;

use generate::{Habits, Workload};
use judge::{Budget, DataType, DataType::*, Verdict};
use std::process::Command;

const SIZES: &[usize] = &[10_000, 100_000];
/// Each read of a set lists all its elements, so the history itself grows with the square.
const SET_SIZES: &[usize] = &[3_000, 10_000];

struct Case {
    name: &'static str,
    sizes: &'static [usize],
    workload: Workload,
    habits: Habits,
}

/// Ten clients of a correct store, with 1% timeouts, unless a name says otherwise.
fn cases() -> Vec<Case> {
    let correct = |data_type: DataType, keys, values| Workload {
        data_type,
        operations: 0,
        processes: 10,
        keys,
        values,
        unknown_percent: 1,
        stale_percent: 0,
    };
    let case = |name, workload: Workload, habits| {
        let sizes = if workload.data_type == Set { SET_SIZES } else { SIZES };
        Case { name, sizes, workload, habits }
    };
    let usual = Habits::default();
    let (from_one, signed) = (Habits { lowest: 1, ..usual }, Habits { lowest: -5, ..usual });
    let (counter, transactions) =
        (correct(Counter, 1, Some(5)), correct(RegisterTransactions, 10, None));
    let few_reads = Habits { skipped_read_percent: 89, ..from_one };
    vec![
        case("register, unique values", correct(Register, 1, None), usual),
        case("register, cas of 5 values", correct(Register, 1, Some(5)), usual),
        case("counter, adds of 1", correct(Counter, 1, Some(1)), from_one),
        case("counter, adds of 1 to 5", counter, from_one),
        case("counter, adds of 1 to 5, 10% reads", counter, few_reads),
        case(
            "counter, adds of 1 to 5, late timeouts",
            counter,
            Habits { delay_max: 1_000, ..from_one },
        ),
        case(
            "counter, adds of 1 to 5, no timeout lost",
            counter,
            Habits { lost_percent: 0, ..from_one },
        ),
        case("counter, adds of -5 to 4", correct(Counter, 1, Some(10)), signed),
        case("counter, unique adds", correct(Counter, 1, None), usual),
        case("rw-register, 1 key", Workload { keys: 1, ..transactions }, usual),
        case("rw-register, 10 keys", transactions, usual),
        case("rw-register, 1,000 keys", Workload { keys: 1_000, ..transactions }, usual),
        case(
            "rw-register, 100 keys, late timeouts",
            Workload { keys: 100, ..transactions },
            Habits { delay_max: 1_000, ..usual },
        ),
        case("list-append, 5,000 keys", correct(ListTransactions, 5_000, None), usual),
        case("set, 10% reads", correct(Set, 1, None), few_reads),
        case("set, 50% reads", correct(Set, 1, None), usual),
        case("set, adds and removes of 20 values", correct(Set, 1, Some(20)), usual),
    ]
}

fn main() {
    let arguments: Vec<String> =
        std::env::args().skip(1).filter(|word| word != "--bench").collect();
    if let [name, size] = &arguments[..] {
        let case = cases().into_iter().find(|case| case.name == name).unwrap();
        return measure(&case, size.parse().unwrap());
    }
    println!(
        "| history | operations | verdicts | time | memory | before the check |\n| --- | ---: | --- | ---: | ---: | ---: |"
    );
    for case in cases().iter().filter(|case| arguments.iter().all(|part| case.name.contains(part)))
    {
        for size in case.sizes {
            let mut row = Command::new(std::env::current_exe().unwrap());
            assert!(row.args([case.name, &size.to_string()]).status().unwrap().success());
        }
    }
}

fn measure(case: &Case, operations: usize) {
    let history = Workload { operations, ..case.workload }.record_with(case.habits, 1);
    let history_mb = peak_mb();
    let began_s = processor_time_s();
    let report = judge::check(&history, &mut Budget::new(Budget::LARGE_STEPS));
    let time_s = processor_time_s() - began_s;
    let holds =
        report.verdicts.iter().filter(|(_, verdict)| matches!(verdict, Verdict::Satisfied(_)));
    let verdicts = format!("{} of {} hold", holds.count(), report.verdicts.len());
    println!(
        "| {} | {operations} | {verdicts} | {time_s:.2} s | {} MB | {history_mb} MB |",
        case.name,
        peak_mb()
    );
}

/// User and system time, which Linux counts in hundredths of a second.
fn processor_time_s() -> f64 {
    let stat = std::fs::read_to_string("/proc/self/stat").unwrap();
    let fields = stat.rsplit_once(')').unwrap().1.split_whitespace();
    fields.skip(11).take(2).map(|ticks| ticks.parse::<f64>().unwrap() / 100.0).sum()
}

fn peak_mb() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap();
    let kibibytes = status.split_once("VmHWM:").unwrap().1.split_whitespace().next().unwrap();
    kibibytes.parse::<u64>().unwrap() * 1_024 / 1_000_000
}
