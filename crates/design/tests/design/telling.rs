//! The key steps of a failure, and its replay against a mended design.

use crate::{brief, variant, with_settings};
use design::Design;
use design::check::{Failure, NoPass, check, rematch};

fn failure(name: &str, design: &Design) -> Failure {
    match check(&brief(name).spec, design, |_| {}) {
        Err(NoPass::Failed(failure)) => failure,
        other => panic!("{other:?}"),
    }
}

/// The places of the key steps that have these words.
fn places(failure: &Failure, words: &str) -> Vec<(usize, usize)> {
    let steps = failure.key_steps.iter().filter(|step| step.says.contains(words));
    steps.filter_map(|step| step.place).collect()
}

fn stale_prices() -> [Failure; 3] {
    let replies_early = variant("old-price", "= | write price; reply; cache-delete price");
    let refills_late = with_settings(variant("old-price", "="), &[]);
    let gives_up = variant("old-price", "= | write price; cache-delete price timeout=go-on; reply");
    [replies_early, refills_late, gives_up].map(|design| failure("old-price", &design))
}

/// All captions of the solution in a failure's run, which must break nothing.
fn replayed(name: &str, failure: &Failure) -> String {
    let mut run = rematch(failure, &brief(name).solution).unwrap().timeline().unwrap();
    run.seek_time(30_000_000).unwrap();
    assert!(run.violations().is_empty() && run.skipped() == 0);

    let captions = design::captions();
    let said = run.fired().iter().map(|one| captions[usize::from(one.fact)].filled(&one.bindings));
    said.flatten().collect::<Vec<_>>().join("\n")
}

#[test]
fn three_bugs_with_one_verdict_have_their_own_key_steps() {
    let [early, late, timeout] = stale_prices();
    assert!(early.says == late.says && late.says == timeout.says);
    assert_eq!(places(&early, "yet to arrive"), [(1, 2)]);
    assert_eq!(late.key_steps.last().unwrap().place, Some((0, 2)));
    assert_eq!(places(&timeout, "no answer in time"), [(1, 1)]);
}

#[test]
fn an_early_acknowledgment_is_a_key_step() {
    let failure = failure("parcel", &variant("parcel", "= | acknowledge; publish"));
    assert_eq!(places(&failure, "acknowledges it"), [(1, 0)]);
}

#[test]
fn the_mended_design_meets_the_same_race_and_the_same_timeout() {
    let cures =
        ["deletes whatever it has", "for lack of a lease", "The design says: wait, and repeat it"];
    for (failure, cure) in stale_prices().iter().zip(cures) {
        let said = replayed("old-price", failure);
        assert!(said.contains(cure) && said.contains("reply to A2: price 11"), "{said}");
    }
}

#[test]
fn a_silent_duplicate_is_named_and_then_answered() {
    let silent = "insert order key=order otherwise=stop; insert to-do +; charge key=order; reply";
    let failure = failure("pay-once", &variant("pay-once", silent));
    assert_eq!(places(&failure, "\u{201c}conflict\u{201d}. The design says: stop"), [(0, 0)]);

    let said = replayed("pay-once", &failure);
    assert!(said.contains("crashes, and forgets A1") && said.contains("A1.2: confirmed"), "{said}");
}
