//! How a customer is doing, and what all requests came to, in words.

use crate::words::{count, thousands};
use engine::sim::Params;
use engine::sim::account::{Failing, Fare, Grade, Totals};
use lessons::story::Mood;
use scenario::customers::{duration, duration_ms};

/// A customer's mood, and its two lines on the stage: "Not served", "for 14 s".
pub fn fare(fare: Fare, now_us: u64) -> (Mood, &'static str, String) {
    match fare {
        Fare::New => (Mood::Calm, "Asks", String::new()),
        Fare::Served(ending) => (
            if ending.grade == Grade::Slow { Mood::Waiting } else { Mood::Served },
            if ending.is_write { "Saved" } else { "Read" },
            format!("in {}", duration_ms(ending.waited_ms)),
        ),
        Fare::Failing(outage, failing) => {
            let what = match (failing, outage.grade) {
                (Failing::Reads, _) => "Reads fail",
                (Failing::Writes, _) => "Writes fail",
                (Failing::All, Grade::Refused) => "Refused",
                (Failing::All, _) => "Not served",
            };
            (
                Mood::Wronged,
                what,
                format!("for {} s", ((now_us - outage.since_us) / 1_000_000).max(1)),
            )
        }
        Fare::Wronged(ending) if ending.is_write => {
            (Mood::Wronged, "“Saved” write", "is lost".to_owned())
        }
        Fare::Wronged(ending) => {
            (Mood::Wronged, "Stale read", format!("{} old", duration_ms(ending.age_ms)))
        }
    }
}

/// The name of a grade in markup.
pub fn grade_name(grade: Grade) -> &'static str {
    match grade {
        Grade::Served => "served",
        Grade::Slow => "slow",
        Grade::Refused => "refused",
        Grade::Unanswered => "unanswered",
        Grade::Wrong => "wrong",
    }
}

/// The beginning of the sentence of totals, and its clauses, each with the grade that it counts.
pub fn totals(totals: &Totals) -> (String, Vec<(Grade, String)>) {
    if totals.ended() == 0 {
        return ("No request is over yet.".to_owned(), Vec::new());
    }
    let number = |count: u32| thousands(count.into());
    let mut clauses = Vec::new();
    let labels =
        [(Grade::Unanswered, "unanswered"), (Grade::Refused, "refused"), (Grade::Slow, "slow")];
    for (grade, label) in labels {
        if totals.of(grade) > 0 {
            clauses.push((grade, format!("{} {label}", number(totals.of(grade)))));
        }
    }
    clauses.extend(wrong_answers(totals).into_iter().map(|words| (Grade::Wrong, words)));

    if clauses.is_empty() {
        clauses.push((Grade::Served, "all served".to_owned()));
    } else if totals.of(Grade::Wrong) == 0 {
        clauses.push((Grade::Served, "none wrong".to_owned()));
    }
    (format!("Of {}:", count(totals.ended().into(), "request")), clauses)
}

/// A clause for the stale reads and one for the lost writes, as far as there are any.
pub fn wrong_answers(totals: &Totals) -> Vec<String> {
    let mut clauses = Vec::new();
    if totals.stale > 0 {
        let most = if totals.stale > 1 { "up to " } else { "" };
        let age = duration_ms(totals.oldest_ms);
        clauses.push(format!("{} ({most}{age} old)", count(totals.stale.into(), "stale read")));
    }
    if totals.lost > 0 {
        clauses.push(count(totals.lost.into(), "lost write"));
    }
    clauses
}

/// The regions and the customers of a setup, as far as they differ from those that it was `given` with.
pub fn setup(params: &Params, given: &Params) -> Vec<String> {
    let mut parts = Vec::new();
    match params.regions() {
        same if same == given.regions() => {}
        Some(regions) => {
            let layout = super::regions::layout_name(&regions.sizes());
            parts.push(format!("regions {layout}, {} apart", duration(regions.between_us)));
        }
        None => parts.push("no regions".to_owned()),
    }
    match params.customers() {
        same if same == given.customers() => {}
        Some(customers) => {
            parts.push(format!("{} a second", count(customers.per_s.into(), "request")))
        }
        None => parts.push("no customers".to_owned()),
    }
    parts
}
