//! Formats 6 and 8, which say where in its lesson a run began, and where it was sent from.

use super::events::is_of_earlier_version;
use super::{at_moment, extras, packed, replayed, usual};
use faultline::scenario::challenge::Extras;
use faultline::scenario::compare::Difference;
use faultline::scenario::link::{self, LinkError, Origin};
use faultline::topics::TOPICS;

const GOLDEN: &str = include_str!("../golden/links-v6.txt");

fn origin(scenario: &str, experiment: &str) -> Origin {
    let mut origin = Origin::of_scenario(scenario);
    origin.experiment = experiment.to_owned();
    origin
}

#[test]
fn golden_links_of_format_6_open_whole() {
    let mut golden = GOLDEN.to_owned();
    if std::env::var("FAULTLINE_GOLDEN").is_ok_and(|what| what == "write") {
        let plain = [(at_moment(usual(), 1_500_000), Extras::default())].into_iter();
        let runs = plain.chain(extras::golden()).chain(packed::golden());
        let names = [("three-elect", ""), ("one-leader", "crash"), ("", "")];
        for ((scenario, extras), (name, id)) in runs.zip(names.into_iter().cycle()) {
            let text = link::encode_from(&scenario, &extras, Some(&origin(name, id))).unwrap();
            if !golden.contains(&text) {
                golden += &format!("{name},{id},{text}\n");
            }
        }
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/golden/links-v6.txt");
        std::fs::write(path, &golden).unwrap();
    }

    assert!(golden.lines().count() > 3);
    for line in golden.lines().skip(1) {
        let [name, id, text] = line.split(',').collect::<Vec<_>>()[..] else { panic!("{line}") };
        let (scenario, extras) = link::decode_with(text, TOPICS).unwrap();
        let named = Some(origin(name, id));
        assert_eq!(link::origin(text), named);
        assert_eq!(link::encode_from(&scenario, &extras, named.as_ref()).as_deref(), Ok(text));
        let has_notice = scenario.goes_differently(replayed(&scenario).clock());
        assert!(!has_notice || is_of_earlier_version(&scenario, &extras), "{text}");
    }
}

#[test]
fn a_link_of_format_6_that_was_cut_or_added_to_says_which() {
    let named = origin("one-leader", "crash");
    let good = link::encode_from(&usual(), &Extras::default(), Some(&named)).unwrap();
    for end in 1..good.len() {
        assert_eq!(link::decode(&good[..end], TOPICS), Err(LinkError::Cut), "{end}");
    }
    assert_eq!(link::decode(&format!("{good}xy"), TOPICS), Err(LinkError::Trailing));
}

#[test]
fn an_earlier_format_has_no_origin() {
    assert_eq!(link::origin(&link::encode(&at_moment(usual(), 1_500_000)).unwrap()), None);
}

#[test]
fn golden_links_of_format_8_open_whole_and_say_if_they_were_cut() {
    let mut golden = include_str!("../golden/links-v8.txt").to_owned();
    let mut named = origin("one-leader", "crash");
    if std::env::var("FAULTLINE_GOLDEN").is_ok_and(|what| what == "write") {
        let plain = [(at_moment(usual(), 1_500_000), Extras::default())].into_iter();
        let runs = plain.chain(extras::golden()).chain(packed::golden());
        let rest = [("experiment-crash", None), ("top", Some(Difference::Seed(2)))];
        for ((scenario, extras), (anchor, difference)) in runs.zip(rest.into_iter().cycle()) {
            named.anchor = anchor.to_owned();
            let text = link::encode_compared(&scenario, &extras, Some(&named), difference).unwrap();
            if !golden.contains(&text) {
                golden += &format!("{anchor},{text}\n");
            }
        }
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/golden/links-v8.txt");
        std::fs::write(path, &golden).unwrap();
    }

    assert!(golden.lines().count() > 3);
    for (anchor, text) in golden.lines().skip(1).map(|line| line.split_once(',').unwrap()) {
        let (scenario, extras) = link::decode_with(text, TOPICS).unwrap();
        named.anchor = anchor.to_owned();
        assert_eq!(link::origin(text).as_ref(), Some(&named));
        let again = link::encode_compared(&scenario, &extras, Some(&named), link::difference(text));
        assert_eq!(again.as_deref(), Ok(text));
        let has_notice = scenario.goes_differently(replayed(&scenario).clock());
        assert!(!has_notice || is_of_earlier_version(&scenario, &extras), "{text}");
        assert_eq!(link::decode(&text[..text.len() - 4], TOPICS), Err(LinkError::Cut));
    }
}
