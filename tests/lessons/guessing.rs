//! Where an option stands on the page, and how long it is, says little about whether it is right.

use super::lessons;
use faultline::lessons::source::length::plain;
use faultline::lessons::source::{self, Block, Lesson};
use faultline::lessons::{bet, order};
use std::path::Path;

/// By how many percentage points a rule may beat chance.
const POINTS_MAX: f64 = 10.0;
/// How many items a failure lists for a rule.
const LISTED: usize = 15;

/// A question or a bet, as a reader sees it.
struct Item {
    name: String,
    /// The characters of each option, in the order of the page.
    lengths: Vec<usize>,
    /// The place of the right option in that order.
    right: usize,
}

/// Whether a rule allows the option at a place. The guess is any of those that it allows.
type Rule = fn(&[usize], usize) -> bool;

const RULES: [(&str, Rule); 12] = [
    ("the first", |_, place| place == 0),
    ("the second", |_, place| place == 1),
    ("the last", |lengths, place| place + 1 == lengths.len()),
    ("any but the first", |_, place| place != 0),
    ("any but the second", |_, place| place != 1),
    ("any but the last", |lengths, place| place + 1 != lengths.len()),
    ("the longest", is_longest),
    ("the shortest", is_shortest),
    ("any but the longest", |lengths, place| !is_longest(lengths, place)),
    ("any but the shortest", |lengths, place| !is_shortest(lengths, place)),
    ("one of middle length", |all, place| !is_longest(all, place) && !is_shortest(all, place)),
    ("the longest after the first", |all, place| place > 0 && is_longest(&all[1..], place - 1)),
];

fn is_longest(lengths: &[usize], place: usize) -> bool {
    lengths.iter().all(|other| *other <= lengths[place])
}

fn is_shortest(lengths: &[usize], place: usize) -> bool {
    lengths.iter().all(|other| *other >= lengths[place])
}

impl Item {
    fn new(slug: &str, id: &str, options: &[String], right: u8) -> Self {
        let shown = order::shown(id, options, String::as_str);
        Item {
            name: format!("{slug} {id}"),
            lengths: shown.iter().map(|(_, text)| plain(text).chars().count()).collect(),
            right: shown.iter().position(|(written, _)| *written == right).unwrap(),
        }
    }

    /// How much likelier than chance a rule is right. One that allows no option leaves it to chance.
    fn advantage(&self, rule: Rule) -> f64 {
        let count = self.lengths.len();
        let allowed = (0..count).filter(|place| rule(&self.lengths, *place)).count();
        if allowed == 0 {
            return 0.0;
        }
        let hit = if rule(&self.lengths, self.right) { 1.0 / allowed as f64 } else { 0.0 };
        hit - 1.0 / count as f64
    }

    /// By how many characters the right option differs from the nearest wrong one.
    fn gap(&self) -> usize {
        let wrong = self.lengths.iter().enumerate().filter(|(place, _)| *place != self.right);
        wrong.map(|(_, length)| length.abs_diff(self.lengths[self.right])).min().unwrap()
    }
}

/// The rules that do too well, each with the items in which the right option stands out most.
fn complaints(kind: &str, items: &[Item]) -> Vec<String> {
    let mut complaints = Vec::new();
    for (name, rule) in RULES {
        let sum: f64 = items.iter().map(|item| item.advantage(rule)).sum();
        let points = 100.0 * sum / items.len() as f64;
        println!("{} {kind}, {name}: {points:+.1} points", items.len());
        if points <= POINTS_MAX {
            continue;
        }

        let mut worst: Vec<&Item> = items.iter().filter(|one| one.advantage(rule) > 0.0).collect();
        worst.sort_by_key(|item| std::cmp::Reverse(item.gap()));
        let mut says = format!("In {kind}, {name} beats chance by {points:.1} points. It wins:");
        for Item { name, lengths, right } in worst.into_iter().take(LISTED) {
            says += &format!("\n  {name}: {} characters, among {lengths:?}", lengths[*right]);
        }
        complaints.push(says);
    }
    complaints
}

fn questions(lessons: &[&Lesson]) -> Vec<Item> {
    let mut items = Vec::new();
    for lesson in lessons {
        for block in &lesson.blocks {
            let Block::Question { index, options, .. } = block else { continue };
            let question = &lesson.data.questions[*index];
            items.push(Item::new(&lesson.data.slug, &question.id, options, question.right));
        }
    }
    items
}

fn bets(lessons: &[&Lesson]) -> Vec<Item> {
    let mut items = Vec::new();
    for lesson in lessons {
        for experiment in &lesson.data.experiments {
            let Some(bet) = &experiment.bet else { continue };
            let right = bet::in_solution(bet, &lesson.scenarios[&experiment.solution]).unwrap();
            let texts: Vec<String> = bet.options.iter().map(|one| one.text.clone()).collect();
            items.push(Item::new(&lesson.data.slug, &experiment.id, &texts, right));
        }
    }
    items
}

#[test]
fn no_rule_of_position_or_length_beats_chance() {
    // A share means something only over all lessons, so this reads those that a filter leaves out.
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons");
    let mut slugs = [source::folders(&root).unwrap(), source::inner_folders(&root)].concat();
    slugs.retain(|slug| lessons().iter().all(|lesson| lesson.data.slug != *slug));
    let others =
        Vec::from_iter(slugs.iter().map(|slug| source::read_shaped(&root, slug).unwrap().0));
    let every = Vec::from_iter(lessons().iter().chain(&others));

    let all =
        [complaints("questions", &questions(&every)), complaints("bets", &bets(&every))].concat();
    assert!(all.is_empty(), "\n{}", all.join("\n"));
}

#[test]
fn the_shuffle_hides_a_favorite_place_but_not_a_long_answer() {
    let items = |right: &str| -> Vec<Item> {
        let options = ["Red", right, "Tan"].map(str::to_owned);
        (0..300).map(|number| Item::new("a", &format!("q{number}"), &options, 1)).collect()
    };
    assert_eq!(complaints("questions", &items("Sky")), [""; 0]);

    let said = complaints("questions", &items("Sky blue")).concat();
    assert!(said.contains("the longest beats chance by 66.7 points"), "{said}");
    assert!(said.contains("a q0: 8 characters"), "{said}");
}

#[test]
fn amounts_keep_their_sequence_and_other_options_take_every_order() {
    let orders = |options: [&str; 3]| {
        let order = |number: u32| -> Vec<u8> {
            let shown = order::shown(&format!("q{number}"), &options, |text| text);
            shown.into_iter().map(|(written, _)| written).collect()
        };
        Vec::from_iter((0..100).map(order).collect::<std::collections::BTreeSet<_>>())
    };
    assert_eq!(orders(["$5", "20 ms", "1,000, at most"]), [[0, 1, 2], [2, 1, 0]]);
    assert_eq!(orders(["None", "Half", "Nine tenths"]), [[0, 1, 2], [2, 1, 0]]);
    assert_eq!(orders(["5", "20", "That depends"]).len(), 6);
    assert_eq!(orders(["One email", "Two emails", "One charge"]).len(), 6);
}
