//! A program does what CPython does, or it stops. `FAULTLINE_PROGRAMS` names a further file from
//! `generate.py` to check.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

mod golden;

use golden::{GOLDEN, GOLDEN_COUNTS, Verdict, cases, counts};
use std::collections::BTreeMap;

fn assert_no_difference(file: &str) {
    let differences: Vec<String> = cases(file)
        .filter_map(|case| match case.verdict() {
            Verdict::Different(ours) => Some(format!(
                "{}\n-- {}:\n{}-- ours:\n{ours}\n",
                case.source, case.header, case.printed
            )),
            _ => None,
        })
        .collect();
    let first = differences[..differences.len().min(20)].join("\n");
    assert!(differences.is_empty(), "{} programs differ:\n{first}", differences.len());
}

#[test]
fn no_program_differs_from_cpython() {
    assert_no_difference(GOLDEN);
}

#[test]
fn no_more_programs_are_refused() {
    assert_eq!(counts(GOLDEN), GOLDEN_COUNTS);
}

#[test]
fn a_snippet_is_refused_only_if_it_says_so() {
    let snippets = cases(GOLDEN).filter(|case| case.header.starts_with("snippet"));
    let surprises: Vec<&str> = snippets
        .filter(|case| {
            matches!(case.verdict(), Verdict::Refused(_)) != case.source.contains("# refused")
        })
        .map(|case| case.source)
        .collect();
    assert!(surprises.is_empty(), "{}", surprises.join("\n"));
}

#[test]
fn no_program_with_many_handlers_is_refused() {
    let all = Vec::from_iter(cases(GOLDEN).filter(|case| case.header.starts_with("handlers")));
    assert!(all.len() >= 300);
    for case in all {
        assert!(!matches!(case.verdict(), Verdict::Refused(_)), "{}", case.source);
    }
}

#[test]
fn no_program_of_a_further_file_differs() {
    let Ok(path) = std::env::var("FAULTLINE_PROGRAMS") else { return };
    let file = std::fs::read_to_string(path).unwrap();
    let mut reasons: BTreeMap<String, usize> = BTreeMap::new();
    for case in cases(&file) {
        if let Verdict::Refused(why) = case.verdict() {
            let without_names: Vec<&str> = why.says.split('`').step_by(2).collect();
            *reasons.entry(without_names.join("…")).or_default() += 1;
        }
    }
    reasons.iter().for_each(|(says, count)| println!("{count:6} {says}"));
    let counts = counts(&file);
    println!("{counts:?}");
    assert_no_difference(&file);
    assert!(10 * counts.refused < counts.same, "more than one program in ten is refused");
}
