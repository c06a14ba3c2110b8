//! Format 9, whose sections say at which paragraph a run was sent, and leave room for more.

use super::events::is_of_earlier_version;
use super::{at_moment, extras, packed, replayed, sealed, usual};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use faultline::scenario::challenge::Extras;
use faultline::scenario::compare::Difference;
use faultline::scenario::link::{self, LinkError, Origin};
use faultline::topics::TOPICS;

const GOLDEN: &str = include_str!("../golden/links-v9.txt");

/// What the golden links hold, in turn: a passage, a paragraph, and a difference.
const CASES: [(&str, &str, Option<Difference>); 3] = [
    ("run=one-leader.2", "p=1bd2k9x", None),
    ("", "p=7q", Some(Difference::Seed(2))),
    ("rules=raft", "", None),
];

fn origin(passage: &str, paragraph: &str) -> Origin {
    let mut origin = Origin::of_scenario("one-leader");
    origin.anchor = "at-work".to_owned();
    origin.passage = passage.to_owned();
    origin.paragraph = paragraph.to_owned();
    origin
}

#[test]
fn golden_links_of_format_9_open_whole() {
    let mut golden = GOLDEN.to_owned();
    if std::env::var("FAULTLINE_GOLDEN").is_ok_and(|what| what == "write") {
        let plain = [(at_moment(usual(), 1_500_000), Extras::default())].into_iter();
        let runs = plain.chain(extras::golden().into_iter().take(3)).chain(packed::golden());
        let cases = runs.zip(CASES.into_iter().cycle()).skip(GOLDEN.lines().count() - 1);
        for ((scenario, extras), (passage, paragraph, difference)) in cases {
            let origin = origin(passage, paragraph);
            golden +=
                &link::encode_compared(&scenario, &extras, Some(&origin), difference).unwrap();
            golden.push('\n');
        }
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/golden/links-v9.txt");
        std::fs::write(path, &golden).unwrap();
    }

    assert!(golden.lines().count() > CASES.len());
    for (text, (passage, paragraph, difference)) in golden.lines().skip(1).zip(CASES.iter().cycle())
    {
        let (scenario, extras) = link::decode_with(text, TOPICS).unwrap();
        let origin = origin(passage, paragraph);
        assert_eq!(URL_SAFE_NO_PAD.decode(text).unwrap()[0], 9);
        assert_eq!(link::origin(text).as_ref(), Some(&origin));
        assert_eq!(link::difference(text), *difference);

        let again = link::encode_compared(&scenario, &extras, Some(&origin), *difference);
        assert_eq!(again.as_deref(), Ok(text));
        let has_notice = scenario.goes_differently(replayed(&scenario).clock());
        assert!(!has_notice || is_of_earlier_version(&scenario, &extras), "{text}");
    }
}

fn usual_link() -> String {
    link::encode_from(&usual(), &Extras::default(), Some(&origin("run=a", "p=1"))).unwrap()
}

#[test]
fn a_link_of_format_9_that_was_cut_or_added_to_says_which() {
    let good = usual_link();
    for end in 1..good.len() {
        assert_eq!(link::decode(&good[..end], TOPICS), Err(LinkError::Cut), "{end}");
    }
    assert_eq!(link::decode(&format!("{good}xy"), TOPICS), Err(LinkError::Trailing));
}

/// The usual link with one more section after its two.
fn with_section(tag: u8, bytes: &[u8]) -> String {
    let mut body = URL_SAFE_NO_PAD.decode(usual_link()).unwrap().split_off(5);
    // The count of the sections, a tag, and two lengths stand before the scenario's name.
    let name = body.windows(10).position(|window| window == b"one-leader").unwrap();
    body[name - 4] += 1;

    let has_extras = body.pop().unwrap();
    body.extend([&[tag, bytes.len() as u8], bytes, &[has_extras]].concat());
    sealed(9, &body)
}

#[test]
fn an_unknown_section_is_passed_over_if_its_tag_is_odd_and_asks_for_a_newer_page_if_it_is_even() {
    let optional = with_section(201, b"later");
    assert_eq!(link::decode(&optional, TOPICS), Ok(usual()));
    assert_eq!(link::origin(&optional), Some(origin("run=a", "p=1")));

    assert_eq!(link::decode(&with_section(200, b"later"), TOPICS), Err(LinkError::Newer(9)));
}

#[test]
fn a_section_that_is_repeated_is_damage() {
    assert_eq!(link::decode(&with_section(3, &[0, 0, 0]), TOPICS), Err(LinkError::Damaged));
}

#[test]
fn a_link_in_lower_case_is_damaged_and_not_from_a_newer_site() {
    let lowered = with_section(201, b"later").to_lowercase();
    assert_eq!(link::decode(&lowered, TOPICS), Err(LinkError::Damaged));
}
