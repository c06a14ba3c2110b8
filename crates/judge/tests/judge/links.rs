//! Links to histories. The golden ones were made by the first release, and must open forever.

use crate::read;
use crate::report;
use judge::format::{Options, Reading, lines, read_with};
use judge::{Budget, Model, Verdict, link};

/// Each line has a data type, a sign for the verdict of each of its models, and a fragment.
const GOLDEN: &str = include_str!("../golden/links-v1.txt");

#[test]
fn a_golden_link_opens_whole_and_gets_the_verdicts_it_had() {
    for line in GOLDEN.lines() {
        let [data_type, signs, fragment] = line.split(' ').collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let (text, model) = link::decode(fragment.strip_prefix(link::PREFIX).unwrap()).unwrap();
        let parsed = read(&text);
        assert_eq!((parsed.error, parsed.history.data_type.name()), (None, data_type));
        assert_eq!(link::encode(&lines::print(&parsed.history), model), fragment);
        let sign = |(_, verdict): &(Model, Verdict)| match verdict {
            Verdict::Satisfied(_) => '+',
            Verdict::Violated(_) => '-',
            Verdict::NotYet(_) => '~',
            Verdict::Undecided(_) => '?',
        };
        let found: String = report(&parsed.history).verdicts.iter().map(sign).collect();
        assert_eq!(found, signs, "{text}");
    }
}

#[test]
fn a_golden_link_with_a_doubt_stays_undecided() {
    for fragment in include_str!("../golden/links-v1-doubts.txt").lines() {
        let (text, _) = link::decode(fragment.strip_prefix(link::PREFIX).unwrap()).unwrap();
        let Reading { parsed, mut terms, .. } = read_with(&text, &Options::default(), &mut |_| {});
        assert_eq!(parsed.error, None);

        let mut budget = Budget::new(Budget::LARGE_STEPS);
        let found = terms.take_own_order().check(&parsed.history, Model::Linearizable, &mut budget);
        assert!(matches!(terms.qualify(found), Verdict::Undecided(_)), "{text}");
    }
}

#[test]
fn a_link_of_the_first_version_opens_and_no_part_of_it_does() {
    let encoded = "AQZjYXVzYWwpQTogd3JpdGUgeCAxIEAgMC4uNQpCOiByZWFkIHggMCBAIDEwLi4xNQo";
    let text = "A: write x 1 @ 0..5\nB: read x 0 @ 10..15\n";
    assert_eq!(link::decode(encoded), Ok((text.to_owned(), Some(Model::Causal))));
    for length in 0..encoded.len() {
        assert!(link::decode(&encoded[..length]).is_err(), "{length}");
    }
}
