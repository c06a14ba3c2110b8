//! Where an experiment leaves a choice, a wrong one loses, and the page says what was wrong with it.

use crate::acts::{ask, jump, set};
use crate::coaching::{attempt, play_until};
use crate::misleading::outcome;
use crate::other_ways::go;
use crate::page::Page;
use faultline::sim::Intervention;

const CHORD: &str = "05-consistent-hashing/chord";

/// A run that another move could still win is no miss, but the page says what it lacks too.
#[track_caller]
fn misses(mut page: Page, reason: &str) {
    let is_told =
        |page: &Page| attempt(page).shortfall.as_ref().is_some_and(|said| said.contains(reason));
    assert!(play_until(&mut page, is_told), "{:?}", attempt(&page).shortfall);
}

#[track_caller]
fn wins(mut page: Page) {
    assert_eq!(outcome(&mut page), Ok(()), "{:?}", attempt(&page).shortfall);
}

#[test]
fn a_ttl_can_be_too_short_and_too_long() {
    let with_ttl = |seconds| {
        let mut page = go("25", "lifetime", &vec![(0, set("lifetime_s", seconds))]);
        let refill = page.in_flight()[0];
        page.intervene(Intervention::Release(refill));
        page
    };
    misses(with_ttl(1), "more than 4 queries");
    wins(with_ttl(2));
    wins(with_ttl(3));
    misses(with_ttl(4), "More than 6 customers");
    misses(with_ttl(10), "More than 6 customers");
}

#[test]
fn neither_memory_nor_a_longer_timeout_stops_a_stampede() {
    for setting in [set("size", 500), set("timeout_ms", 5_000)] {
        misses(go("25", "one-refill", &vec![(0, setting)]), "five queries for one key");
    }
}

#[test]
fn a_newcomer_must_stabilize_before_its_predecessor() {
    let first = |node| go(CHORD, "link-in", &vec![(0, ask(node, "stabilize"))]);
    misses(first(4), "too early");
    misses(first(6), "wasted");
}

#[test]
fn only_a_key_just_behind_a_node_takes_it_three_hops() {
    let looking_up = |key: u32| go(CHORD, "far-key", &vec![(0, ask(2, format!("lookup {key}")))]);
    misses(looking_up(12), "three hops");
    wins(looking_up(13));
    wins(looking_up(20));
    misses(looking_up(21), "three hops");
}

#[test]
fn only_the_monotonic_clock_times_a_lookup_across_a_jump() {
    let with =
        |rule| go("10", "time-through-a-jump", &vec![(0, set(rule, 1)), (0, jump(1, -1_000_000))]);
    misses(with("forget"), "No lookup has been timed right");
    wins(with("monotonic"));
}

#[test]
fn a_hybrid_clock_misorders_two_writes_only_if_the_fast_one_goes_first() {
    let at = |first, second| {
        go("10", "phone-call", &vec![(0, ask(first, "write 1")), (20, ask(second, "write 2"))])
    };
    misses(at(1, 0), "in order so far");
    wins(at(0, 1));
}
