//! Loading progress loses nothing of either side, and says what it has brought.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

use lessons::progress::{AnswerKey, Backup, Progress, news};
use lessons::work::{Attempt, Work};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

const SLUG: &str = "01-cap-theorem";

fn read<T: DeserializeOwned>(value: Value) -> T {
    serde_json::from_value(value).unwrap()
}

fn progress(mut fields: Value) -> Progress {
    fields["version"] = 1.into();
    read(fields)
}

/// Option 2 answers the question `why`, and option 1 wins the bet on `cut`.
fn merged(here: &Progress, there: &Progress) -> Progress {
    let mut key = AnswerKey::default();
    key.add(SLUG, "why", 2);
    key.add(SLUG, "cut:bet", 1);
    key.add("02-consistency-models", "why", 0);
    let key = AnswerKey::read(&key.to_string());

    let mut merged = here.clone();
    key.merge(SLUG, &mut merged, there);
    for side in [here, there] {
        assert_eq!(key.merge(SLUG, &mut merged.clone(), side), 0, "{side:?} is new again");
    }
    merged
}

/// It doesn't matter which of the two is the file.
fn check(one: Value, other: Value, expect: Value) {
    let [one, other, expect] = [one, other, expect].map(progress);
    assert_eq!(merged(&one, &other), expect);
    assert_eq!(merged(&other, &one), expect);
}

#[test]
fn a_right_answer_stays_right_with_the_miss_on_record() {
    let right = json!({ "answers": { "why": 2 } });
    let both = json!({ "answers": { "why": 2, "why:missed": 0, "why:first": 2 } });
    check(right.clone(), json!({ "answers": { "why": 0, "why:missed": 0 } }), both.clone());
    // The first releases noted no misses.
    check(right.clone(), json!({ "answers": { "why": 0 } }), both);
    check(right.clone(), right.clone(), right);
}

#[test]
fn a_right_first_try_counts_whatever_the_other_browser_has_missed() {
    let right = progress(json!({ "answers": { "why": 2 } }));
    let second_try = progress(json!({ "answers": { "why": 2, "why:missed": 0 } }));
    assert!(merged(&right, &second_try).is_first_try("why", 2));
    assert!(merged(&second_try, &merged(&second_try, &right)).is_first_try("why", 2));
    assert!(!merged(&second_try, &second_try).is_first_try("why", 2));
}

#[test]
fn a_miss_that_review_has_settled_stays_settled() {
    let settled = json!({ "answers": { "why": 2, "why:missed": 2 } });
    check(settled.clone(), json!({ "answers": { "why": 1, "why:missed": 1 } }), settled);
}

#[test]
fn a_bet_that_was_played_beats_one_that_was_not() {
    let played = [
        json!({ "bets": { "cut": 1 }, "answers": { "cut:settled": 1 }, "reached": { "cut": true } }),
        json!({ "bets": { "cut": 2 }, "answers": { "cut:settled": 0 } }),
        // The first releases stored only the goal.
        json!({ "bets": { "cut": 2 }, "reached": { "cut": true } }),
    ];
    for played in played {
        check(played.clone(), json!({ "bets": { "cut": 0 } }), played);
    }
}

#[test]
fn of_two_played_bets_the_won_one_stays_with_its_own_outcome_and_review_gets_the_lost_one() {
    let lost = json!({ "bets": { "cut": 0 }, "answers": { "cut:settled": 2 } });
    check(
        json!({ "bets": { "cut": 1 }, "answers": { "cut:settled": 1 } }),
        lost.clone(),
        json!({ "bets": { "cut": 1 }, "answers": { "cut:settled": 1, "cut:bet:missed": 0 } }),
    );
    check(
        json!({ "bets": { "cut": 1 }, "reached": { "cut": true } }),
        lost,
        json!({ "bets": { "cut": 1 }, "reached": { "cut": true }, "answers": { "cut:bet:missed": 0 } }),
    );
}

fn work(attempt: Value) -> Work {
    read(json!({ "version": 1, "name": "Ann", "assignment": "", "items": { "item": attempt } }))
}

/// The item after a file with the second has been loaded over the first.
fn loaded(here: Value, there: Value) -> Attempt {
    let mut here = work(here);
    let mut there = work(there);
    here.absorb(&there);
    here.item("item").offer_script(there.item("item"));
    here.item("item").clone()
}

#[test]
fn an_assignment_keeps_the_played_bet_and_the_first_miss() {
    let played = json!({ "first": 1, "run": "AQ" });
    assert_eq!(loaded(json!({ "first": 0 }), played.clone()), read(played.clone()));
    assert_eq!(loaded(played.clone(), json!({ "first": 0 })), read(played));

    let right = json!({ "first": 2, "answer": 2, "passed": true });
    let wrong = json!({ "first": 0, "answer": 0 });
    let both: Attempt = read(json!({ "first": 0, "answer": 2, "passed": true }));
    assert_eq!(loaded(right.clone(), wrong.clone()), both);
    assert_eq!(loaded(wrong, right), both);
}

#[test]
fn an_assignment_keeps_the_students_choices_and_a_script_that_waits_for_one() {
    let waiting = json!({ "script": "a", "loaded": { "script": "b", "passed": true } });
    assert_eq!(loaded(waiting.clone(), json!({ "script": "a" })), read(waiting.clone()));
    assert_eq!(loaded(json!({}), waiting.clone()), read(waiting));

    let chosen = json!({ "script": "a", "is_script_chosen": true, "is_sentence_deleted": true });
    let attempt = loaded(json!({}), chosen);
    assert!(attempt.is_script_chosen && attempt.is_sentence_deleted);
}

fn file(lessons: Value) -> Backup {
    read(json!({ "kind": "faultline progress", "version": 1, "lessons": lessons }))
}

#[test]
fn the_message_counts_what_a_reader_would_count() {
    let nothing = file(json!({}));
    let mut all = file(json!({
        SLUG: {
            "version": 1,
            "reached": { "cut": true, "heal": true },
            "bets": { "cut": 0 },
            "answers": { "cut:settled": 1, "cut:bet": 1, "cut:bet:missed": 1, "why": 2, "why:missed": 0 },
            "puzzles": { "lost-write/1": { "score": 2 }, "lost-write/2": { "hints": 1 } },
        },
        "key-value-store": { "version": 1, "answers": { "shard": 0 } },
        "outages/github-2018": { "version": 1, "reached": { "cut": true, "end": true } },
        "puzzles/design-parcel": { "version": 1, "puzzles": { "design-parcel/1": { "score": 3 } } },
        "practice": { "version": 1, "practice": { "bloom": { "level": 1, "day": 9, "wait_days": 3 } } },
    }));
    for task in ["design-parcel", "paxos"] {
        let draft = json!({ "version": 1, "source": "b", "earlier": ["a"], "passed": true });
        all.drafts.insert(task.to_owned(), read(draft));
    }
    all.assignments.insert("week".to_owned(), work(json!({ "run": "AQ" })));

    assert_eq!(
        news(&nothing, &all),
        "Loaded: 2 experiments, 1 bet, 1 answer, 1 design choice, 1 outage, 1 puzzle, 1 exercise, 1 design, 1 script, and 1 assignment."
    );
    assert_eq!(news(&all, &all), "It held nothing new.");
}

#[test]
fn the_message_says_when_something_here_has_given_way() {
    let with = |answer: u8| file(json!({ SLUG: { "version": 1, "answers": { "why": answer } } }));
    assert_eq!(news(&file(json!({})), &with(2)), "Loaded: 1 answer.");
    assert!(news(&with(0), &with(2)).starts_with("Loaded: 1 answer. Where the file and this"));
}
