//! What the usual tier leaves to `--all` of the native tests. `tests/e2e/usual.mjs` says the same for
//! the browser tests.

use std::process::Command;

/// Tests that go through every lesson take only these: a drawn scene, a cluster with a deep dive,
/// an exhibit as the picture, and an outage.
const LESSONS: &str = "05 08 16 outages/aws";

/// Long searches, and sweeps over every algorithm.
const LEFT_OUT: [&str; 6] = [
    "a_change_of_view_loses_what_one_replica_has_committed",
    "no_assumption_ends_for_good",
    "no_reduction_loses_a_state_of_any_algorithm",
    "promises::table::",
    "the_larger_models_have_the_states",
    "two_writes_through_one_replica_are_two",
];

/// Narrows a `cargo test --workspace`. Further arguments go to the test programs.
pub fn narrow(cargo: &mut Command) {
    cargo.env("FAULTLINE_LESSONS", LESSONS);
    // The unit tests of the topics compile them all a second time. `tests/topics` still runs.
    // `--tests` leaves out the examples, also those in the docs.
    cargo.args(["--exclude", "topics", "--tests", "--"]);
    for name in LEFT_OUT {
        cargo.args(["--skip", name]);
    }
}
