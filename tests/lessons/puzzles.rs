//! Every puzzle can be solved at its par, needs thought, and keeps its links. A wrong one is told with its line.

use crate::parallel::all;
use crate::{is_on_path, is_recording, lessons};
use faultline::lessons::path;
use faultline::lessons::puzzle::Address;
use faultline::lessons::source::mistake::Source;
use faultline::lessons::source::puzzle::pars::{self, Par};
use faultline::lessons::source::puzzle::{self, Written, search, trial};
use faultline::scenario::link;
use faultline::topics::TOPICS;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

const GOLDEN: &str = "tests/golden/puzzle-links.txt";

struct Solved {
    slug: &'static str,
    written: Written,
    pars: Vec<Par>,
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons")
}

/// Reading the pars plays the solution of every variant.
static PUZZLES: LazyLock<Vec<Solved>> = LazyLock::new(|| {
    let on_path = lessons().iter().filter(|lesson| is_on_path(lesson));
    let slugs: Vec<&str> = on_path.map(|lesson| lesson.data.slug.as_str()).collect();
    let read = all(&slugs, |slug| {
        let written = puzzle::read(&root(), slug, &[]).unwrap_or_else(|wrong| panic!("{wrong}"))?;
        let pars = pars::read(&root(), slug, &written).unwrap_or_else(|wrong| panic!("{wrong}"));
        Some(Solved { slug, written, pars })
    });
    read.into_iter().flatten().collect()
});

#[test]
fn lessons_1_to_21_have_one_each() {
    let due = lessons().iter().filter(|lesson| path::find(&lesson.data.slug).is_some());
    for slug in due.map(|lesson| &lesson.data.slug) {
        assert!(PUZZLES.iter().any(|one| one.slug == slug), "{slug} has no puzzle");
    }
}

#[test]
#[ignore = "slow: plays every puzzle"]
fn neither_play_alone_nor_an_extreme_nor_another_variants_clicks_solve_one() {
    all(&PUZZLES, |one| {
        assert_eq!(trial::shortcuts(&one.written.variants, &one.pars), [""; 0], "{}", one.slug);
    });
}

#[test]
#[ignore = "slow: a long search"]
fn chance_seldom_solves_one_and_the_search_finds_its_par_again() {
    all(&PUZZLES, |Solved { slug, written, pars }| {
        let (posed, par) = (&written.variants[0], &pars[0]);
        let lucky = trial::lucky(posed, par);
        assert!(lucky <= trial::SUCCESSES_MAX, "{slug}: {lucky} random attempts succeed");
        assert!(!trial::convicts_the_innocent(posed, par), "{slug} needs no culprit");
        let found = Par::of(posed, search::best(posed).unwrap()).unwrap();
        assert_eq!(found.score, par.score, "{slug}");
    });
}

/// Each line: a lesson's folder, and the fragment of a link that plays a solution.
#[test]
fn links_to_solutions_still_solve_their_variants() {
    let file = root().with_file_name(GOLDEN);
    let mut golden = std::fs::read_to_string(&file).unwrap();
    for Solved { slug, written, pars } in PUZZLES.iter() {
        let variants = pars::puzzle(written, pars).unwrap().variants;
        for (index, variant) in variants.iter().enumerate() {
            let mut own = Address::of(index);
            let start = format!("{slug} {own}&");
            if is_recording() && !golden.contains(&start) {
                own.run = Some(variant.solution.clone());
                golden += &format!("{slug} {own}\n");
                std::fs::write(&file, &golden).unwrap();
            }
            assert!(golden.contains(&start), "no link for {start}: run cargo xtask bless {slug}");
        }
        for line in golden.lines().filter_map(|line| line.strip_prefix(&format!("{slug} "))) {
            let address = Address::read(line, variants.len()).unwrap().unwrap();
            let (variant, posed) = (&variants[address.variant], &written.variants[address.variant]);
            let run = link::decode(&address.run.unwrap(), TOPICS).unwrap();
            assert!(variant.rules.admits(&posed.start, &run), "{slug} {line}");
            let mut timeline = run.timeline().unwrap();
            timeline.seek_time(variant.rules.until_us).unwrap();
            let spent = variant.rules.ending(&timeline).unwrap().spent();
            assert!(spent.is_some_and(|spent| spent <= variant.limit), "{slug} {line}");
        }
    }
}

const SLUG: &str = "08-leader-election";
const EASY: &str = r#"+++
+++

::: puzzle fall
title = "Fall"
kind = "break"
aim = "Crash a node."
hints = ["One.", "Two."]
goal = ["do:crash"]
until = "50 ms"
tools = ["crash"]
actions = 2

[run]
algorithm = "raft"
seed = $seed
---
seed = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]
---
The situation.
---
The explanation.
:::
"#;

fn read(text: &str) -> Result<Written, String> {
    let read = puzzle::of_text(SLUG, Source { file: "lesson.md", text }, &[]);
    read.map(Option::unwrap).map_err(|mistakes| mistakes.to_string())
}

#[test]
fn a_puzzle_that_needs_no_thought_fails_its_trials() {
    let written = read(EASY).unwrap();
    let best = |posed| Par::of(posed, search::best(posed).unwrap()).unwrap();
    let pars: Vec<Par> = written.variants.iter().map(best).collect();
    assert!(pars[0].score == 1 && pars[0].is_proven(&written.variants[0]));
    let flaws = trial::shortcuts(&written.variants, &pars).join(" ");
    assert!(flaws.contains("The solution of variant 1 solves 12 variants."), "{flaws}");
    assert!(trial::lucky(&written.variants[0], &pars[0]) > trial::SUCCESSES_MAX);
}

#[test]
fn a_wrong_puzzle_is_told_with_its_line() {
    for (right, wrong, line, says) in [
        ("\"break\"", "\"mend\"", 6, "\"break\", \"save\", or \"find\""),
        ("[\"One.\", \"Two.\"]", "[\"One.\"]", 5, "2 `hints`; found 1"),
        ("do:crash", "crashd", 9, "crashd"),
        ("until", "missed = []\nuntil", 10, "a sentence for each step of `goal`: 1"),
        ("50 ms", "0 ms", 10, "time is up before the run opens"),
        ("[\"crash\"]", "[\"crush\"]", 11, "crush"),
        ("\"raft\"", "\"rift\"", 15, "rift"),
        ("$seed", "$sede", 16, "sede"),
        (", 12]", "]", 18, "at least 12 variants"),
        ("---\nThe explanation.\n", "", 4, "four parts"),
    ] {
        let told = read(&EASY.replace(right, wrong)).err().unwrap();
        assert!(told.contains(&format!("lesson.md:{line}")) && told.contains(says), "{told}");
    }
}
