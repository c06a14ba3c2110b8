//! What the badge gives as the reason for waiting.

use super::examples::open;

fn why_waiting(slug: &str, scenario: &str, steps: &str) -> String {
    let mut reader = open(slug, scenario).unwrap();
    reader.take(steps).unwrap();
    reader.run().why_waiting().expect("the run waits")
}

#[test]
fn a_lost_write_leaves_its_client_waiting() {
    let why = why_waiting("02-consistency-models", "copies-converge", "+20; drop Write 3>0; +1");
    assert_eq!(why, "a client's request hangs");
}

#[test]
fn keys_that_have_moved_wait_only_for_the_membership_service() {
    let why = why_waiting("05-consistent-hashing", "ring-join", "+125; crash 0; play");
    assert_eq!(why, "the membership service can't confirm the move");
}

#[test]
fn a_quorum_is_no_use_if_the_only_proposer_is_cut_off_from_it() {
    let why = why_waiting("07-paxos", "alone-of-three", "+1; partition 0; +1");
    assert_eq!(why, "no proposer reaches a quorum");
}

#[test]
fn a_request_that_a_healed_cut_has_lost_is_not_blamed_on_a_crash() {
    let steps = "+1; crash 2; partition 3; +500; heal; +1500";
    let why = why_waiting("02-consistency-models", "copies-converge", steps);
    assert_eq!(why, "a client's request hangs");
}
