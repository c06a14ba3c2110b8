//! The record of the command `mutate` is complete, explains every survivor, and is still true.

use crate::mutation::{PASSES, mutants, read};
use crate::{has_fewer_seeds, parallel};
use std::collections::BTreeSet;

#[test]
fn every_mutant_is_caught_or_known_to_be_harmless() {
    let (all, record) = (mutants().unwrap(), read("mutants.txt"));
    let names: BTreeSet<&String> = all.iter().map(|one| &one.name).collect();
    assert_eq!(names.len(), all.len());
    assert!(names.into_iter().eq(record.keys()), "run the command `mutate`");
    let passing = record.iter().filter(|(_, result)| *result == PASSES).map(|(name, _)| name);
    assert_eq!(Vec::from_iter(passing), Vec::from_iter(read("harmless.txt").keys()));
}

#[test]
fn a_sample_of_the_caught_mutants_is_caught_again() {
    let (all, record) = (mutants().unwrap(), read("mutants.txt"));
    let caught =
        all.iter().filter(|one| record.get(&one.name).is_some_and(|result| result != PASSES));
    let sample: Vec<_> = caught.step_by(if has_fewer_seeds() { 40 } else { 3 }).collect();
    assert!(sample.len() >= 10);
    parallel::all(&sample, |one| assert_ne!(one.result(), PASSES, "{}", one.name));
}
