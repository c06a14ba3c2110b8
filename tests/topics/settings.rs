//! A setting that was 0 or off takes effect again when it is raised in mid-run.

use crate::kit::{Inspect, Run, ask, crash, pause, restart, resume, run, set};
use crate::parallel;
use faultline::sim::{Clock, NodeId, Outcome, ParamKind, ParamSpec, timeline};
use faultline::topics::{Entry, TOPICS};
use std::collections::{BTreeMap, BTreeSet};

/// When a setting goes off, if it isn't off from the start, and when it comes back.
const OFF_MS: u64 = 500;
const BACK_MS: u64 = 4_000;
/// When the timers are counted.
const WATCHED_MS: [u64; 2] = [6_000, 12_000];
/// A timer that is armed this often in that time runs regularly.
const REGULAR: u32 = 4;

/// How often the timers of each name are armed in the watched time.
fn armed(run: &Run) -> BTreeMap<&'static str, u32> {
    let (mut clock, deeds) = (Clock::new(&run.setup).unwrap(), run.deeds());
    let (mut done, mut counts) = (0, BTreeMap::new());
    let [from_us, until_us] = WATCHED_MS.map(|ms| ms * 1_000);
    while timeline::step(&mut clock, &deeds, &mut done, &mut 0, until_us, None).unwrap() {
        let world = clock.world();
        let timers = world.slot(clock.actor()).unwrap().timers();
        for timer in timers.filter(|one| one.cause + 1 == world.steps() && one.set_us >= from_us) {
            *counts.entry(world.algorithm().timer(timer.code).unwrap().name).or_default() += 1;
        }
    }
    counts
}

/// A value other than 0, for a number or a switch that may be 0.
fn raised(spec: &ParamSpec) -> Option<i64> {
    match spec.kind {
        ParamKind::Range { min: 0, .. } if spec.default > 0 => Some(spec.default),
        ParamKind::Range { min: 0, max, step, .. } => Some((max / step / 10).max(1) * step),
        ParamKind::Toggle | ParamKind::Rule(_) => Some(1),
        ParamKind::Range { .. } | ParamKind::Choice(_) => None,
    }
}

/// For each way to switch a setting off that stops timers: those that don't come back with it.
fn stopped(entry: &Entry, spec: &ParamSpec, value: i64) -> Vec<BTreeSet<&'static str>> {
    let with = |value: i64| run(entry.id).unwatched().set(spec.name, value);
    let mut regular = armed(&with(value));
    regular.retain(|_, count| *count >= REGULAR);
    let missing = |run: &Run| -> BTreeSet<_> {
        let armed = armed(run);
        regular.keys().copied().filter(|name| !armed.contains_key(name)).collect()
    };
    let at_start = missing(&with(0));
    if at_start.is_empty() {
        return Vec::new();
    }
    let still = |off: Run| &missing(&off.at(BACK_MS, set(spec.name, value))) & &at_start;
    vec![still(with(0)), still(with(value).at(OFF_MS, set(spec.name, 0)))]
}

#[test]
fn no_setting_stops_a_timer_for_good() {
    let entries = TOPICS.iter().flat_map(|topic| topic.algorithms);
    let settings: Vec<_> = entries
        .flat_map(|entry| entry.algorithm.params().iter().map(move |spec| (entry, spec)))
        .filter_map(|(entry, spec)| Some((entry, spec, raised(spec)?)))
        .collect();
    let found = parallel::all(&settings, |(entry, spec, value)| stopped(entry, spec, *value));
    assert!(found.iter().any(|ways| !ways.is_empty()), "no setting stops a timer");
    let all = settings.iter().zip(found).filter(|(_, ways)| ways.iter().any(|set| !set.is_empty()));
    let complaints: Vec<_> = all
        .map(|((entry, spec, _), ways)| format!("{}, {}: {ways:?}", entry.id, spec.name))
        .collect();
    assert!(complaints.is_empty(), "\n{}\n", complaints.join("\n"));
}

#[test]
fn a_running_timer_keeps_its_time_when_a_setting_changes() {
    let mut played = run("bank").play_ms(1_000);
    let timers = |clock: &Clock| clock.world().slot(NodeId(0)).unwrap().timers().copied().collect();
    let before: Vec<_> = timers(played.clock());
    for every_ms in [500, 0, 100] {
        assert_eq!(timers(played.now(set("every_ms", every_ms)).clock()), before);
    }
}

#[test]
fn a_node_that_was_paused_or_down_when_a_rate_was_raised_follows_it_afterwards() {
    for (stop, go_on) in [(pause(0), resume(0)), (crash(0), restart(0))] {
        let quiet = run("bank").nodes(2).set("every_ms", 0).at(100, stop);
        let mut played = quiet.at(200, set("every_ms", 200)).play_s(2);
        let has_paid = |clock: &Clock| clock.world().in_flight().any(|one| one.id.from.0 == 0);
        assert!(!has_paid(played.clock()));
        played.now(go_on).until("node 0 pays", |played| has_paid(played.clock()));
    }
}

#[test]
fn a_lock_that_is_held_already_is_renewed_and_runs_out_once_that_is_turned_on() {
    for id in ["lease", "replicated"] {
        let slow = run(id).with(&[("work_min_ms", 4_000), ("work_max_ms", 4_000), ("renew", 0)]);
        let client = slow.setup.nodes - 1;
        let played = slow.at(2_000, ask(client, "add 1")).at(2_600, set("renew", 1)).play_s(8);
        assert_eq!(played.outcomes(), [Some(Outcome::Done(1))], "{id}");
    }
    let held = run("lease").set("expiry", false).at(100, ask(2, "add 1")).at(300, crash(2));
    let played = held.at(400, ask(3, "add 5")).at(3_000, set("expiry", 1)).play_s(8);
    assert_eq!(played.outcomes(), [None, Some(Outcome::Done(5))]);
}

#[test]
fn the_crawler_starts_in_a_shop_without_customers() {
    let played = run("web-shop").set("every_ms", 0).at(1_000, set("crawler", 10)).play_s(2);
    let timers = played.world().slot(NodeId(0)).unwrap().timers();
    assert_eq!(timers.map(|timer| timer.between_us.0).collect::<Vec<_>>(), [100_000]);
}

#[test]
fn a_node_that_becomes_a_replica_begins_to_compare_its_copy() {
    let timers = |n: i64| {
        let played = run("leaderless").set("n", 2).at(100, set("n", n)).play_s(5);
        played.world().slot(NodeId(2)).unwrap().timers().count()
    };
    assert_eq!([timers(2), timers(3)], [0, 1]);
}
