//! Where a setting has a price, too little and too much both lose, and the page says which it was.

use crate::acts::{ask, pause, resume, set};
use crate::coaching::{attempt, play_until};
use crate::other_ways::{Way, go};
use crate::page::Page;
use crate::parallel::all;

/// A lesson, an experiment, the reader's moves, and words of the refusal. Without words, the moves win.
type Case = (&'static str, &'static str, Way, Option<&'static str>);

fn check(cases: &[Case]) {
    cases.iter().for_each(|(lesson, ..)| _ = Page::of(lesson));
    let complaints = all(cases, |(lesson, id, way, refusal)| {
        let mut page = go(lesson, id, way);
        play_until(&mut page, |page| {
            attempt(page).is_reached() || attempt(page).shortfall.is_some()
        });

        let attempt = attempt(&page);
        let is_right = match refusal {
            Some(words) => attempt.shortfall.as_ref().is_some_and(|says| says.contains(words)),
            None => attempt.is_reached(),
        };
        (!is_right).then(|| format!("{lesson} {id}, {way:?}: {:?}", attempt.shortfall))
    });
    assert_eq!(Vec::from_iter(complaints.into_iter().flatten()), [""; 0]);
}

fn only(name: &str, value: i64) -> Way {
    vec![(0, set(name, value))]
}

#[test]
fn both_extremes_of_a_setting_lose_and_a_value_between_them_wins() {
    let queue = |places| vec![(0, set("burst", places)), (0, ask(1, "send 10"))];
    let after_the_rumor = |rounds| vec![(2_540, set("backup_rounds", rounds))];
    let best_of = |servers| vec![(0, set("dispatch", 3)), (0, set("compared", servers))];
    check(&[
        ("13", "tune", only("margin_ms", 1_000), Some("more than 500 ms")),
        ("13", "drag-threshold", only("threshold", 4), None),
        ("13", "drag-threshold", only("threshold", 8), Some("more than 250 ms")),
        ("14", "dead-rumor", after_the_rumor(1), Some("more than 250 calls")),
        ("14", "dead-rumor", after_the_rumor(3), Some("more than 250 calls")),
        ("14", "dead-rumor", after_the_rumor(4), None),
        ("14", "dead-rumor", after_the_rumor(6), None),
        ("14", "dead-rumor", after_the_rumor(15), Some("too rarely")),
        ("14", "dead-rumor", after_the_rumor(100), Some("too rarely")),
        ("18", "meter-or-queue", queue(1), Some("could have served")),
        ("18", "meter-or-queue", queue(6), Some("could have served")),
        ("18", "meter-or-queue", queue(7), None),
        ("18", "meter-or-queue", queue(8), Some("given up")),
        ("19", "save-four", only("timeout_ms", 50), Some("still fail")),
        ("19", "save-four", only("timeout_ms", 400), None),
        ("19", "save-four", only("timeout_ms", 2_000), Some("still fail")),
        ("20", "only-k", only("hashes", 1), Some("so few")),
        ("20", "only-k", only("hashes", 5), None),
        ("20", "only-k", only("hashes", 12), Some("too many bits")),
        ("20", "skip-files", only("bits_per_key", 5), Some("more than 5%")),
        ("20", "skip-files", only("bits_per_key", 7), None),
        ("20", "skip-files", only("bits_per_key", 10), Some("smaller filters")),
        ("21", "two-choices", only("dispatch", 1), Some("within the target")),
        ("21", "two-choices", best_of(2), None),
        ("21", "two-choices", best_of(8), Some("more servers")),
        ("21", "room", only("room", 1), Some("one customer in five")),
        ("21", "room", only("room", 8), None),
        ("21", "room", only("room", 30), Some("over two seconds")),
        ("25", "short-line", only("room", 5), Some("too short")),
        ("25", "short-line", only("room", 10), None),
        ("25", "short-line", only("room", 15), None),
        ("25", "short-line", only("room", 35), Some("without a failure")),
        ("25", "short-line", only("room", 40), Some("without a failure")),
    ]);
}

#[test]
fn a_second_pick_wins_after_the_first_has_lost() {
    let twice = |name, first, ms, second| vec![(0, set(name, first)), (ms, set(name, second))];
    check(&[
        ("13", "drag-threshold", twice("threshold", 8, 35_000, 4), None),
        ("18", "hold-the-limit", twice("limiter", 3, 8_000, 1), None),
        ("20", "only-k", twice("hashes", 12, 2_000, 6), None),
        ("20", "skip-files", twice("bits_per_key", 10, 4_000, 7), None),
        ("21", "room", twice("room", 1, 220_000, 9), None),
    ]);
}

#[test]
fn a_plausible_remedy_that_does_not_fit_is_refused() {
    let shed_half = vec![(0, pause(1)), (3_000, resume(1)), (36_000, set("requests_per_s", 35))];
    check(&[
        (
            "16",
            "too-early",
            vec![(0, set("causal", 0)), (0, ask(0, "remove milk"))],
            Some("before the add"),
        ),
        ("18", "hold-the-limit", only("limiter", 2), Some("More than ten")),
        ("18", "hold-the-limit", only("limiter", 3), Some("More than ten")),
        ("18", "hold-the-limit", only("limiter", 6), Some("wait")),
        ("19", "three-seconds", shed_half, Some("still fail")),
        ("24", "no-such-order", only("atomic_commit", 1), Some("costs less")),
    ]);
}
