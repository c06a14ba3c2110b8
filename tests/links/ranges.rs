//! The section of format 9 that opens a run beside the same run with another range.

use super::{at_moment, usual};
use faultline::scenario::challenge::Extras;
use faultline::scenario::compare::Difference;
use faultline::scenario::link;
use faultline::topics::TOPICS;

const GOLDEN: &str = include_str!("../golden/links-v9-range.txt");

/// Raft's election timeout, from 5 s to 10 s.
const LONGER: Difference = Difference::Range([(0, 5_000), (1, 10_000)]);

fn link_with(difference: Difference) -> String {
    let run = at_moment(usual(), 1_500_000);
    link::encode_compared(&run, &Extras::default(), None, Some(difference)).unwrap()
}

#[test]
fn a_golden_link_with_a_range_opens_whole() {
    let text = GOLDEN.lines().nth(1).unwrap();
    assert_eq!(link_with(LONGER), text);
    assert_eq!(link::difference(text), Some(LONGER));

    let scenario = link::decode(text, TOPICS).unwrap();
    let other = LONGER.other(&scenario, &scenario.journal).unwrap().scenario;
    assert_eq!(other.params.values()[..2], [5_000, 10_000]);
    assert_eq!(other.journal, scenario.journal);
}

#[test]
fn a_range_that_the_algorithm_lacks_is_refused_with_the_reason() {
    for (most, why) in [((99, 1), "param number 99"), ((1, -1), "-1 is not a value")] {
        let text = link_with(Difference::Range([(0, 5_000), most]));
        let refusal = link::decode(&text, TOPICS).unwrap_err().to_string();
        assert!(refusal.contains(why), "{refusal}");
    }
}
