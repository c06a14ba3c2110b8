//! The sentence at which a run rests gives its result, with the number.

use super::examples::open;
use super::{caption, step_until};
use crate::page::Page;
use crate::what_if::staged;
use faultline::sim::{Choice, Conditions, Exhibit, Intervention, Latency, NodeId, Scope};
use presenter::action::{Action, Setting};

fn with_latency(mut page: Page, latency_us: u64) -> Page {
    let latency = Latency::Fixed(latency_us);
    let conditions = Conditions { latency, ..page.session().run.scenario.network };
    page.act(Action::Set(Setting::Network(Scope::Everywhere, Some(conditions))));
    page
}

/// The first number in a text that stands after these words.
fn number_after(text: &str, words: &str) -> f64 {
    let (_, rest) = text.split_once(words).unwrap_or_else(|| panic!("{text}"));
    let digits = rest.split(|sign: char| !sign.is_ascii_digit() && sign != '.').next().unwrap();
    digits.trim_end_matches('.').parse().unwrap_or_else(|_| panic!("{text}"))
}

#[test]
fn a_filter_gives_its_measured_rate() {
    let mut page = staged("20", "bloom", None, &[("bits", 64), ("custom_keys", 20)]);
    page.act(Action::PauseAt(200_000_000));

    // The formula gives 22.5%, and one filter of 64 bits differs from it by a few points.
    let said = caption(&page);
    assert!((18.0..28.0).contains(&number_after(said, ": ")), "{said}");
    assert!(said.ends_with(" false positives in 800 lookups. The target is 10%."), "{said}");
}

#[test]
fn gossip_gives_the_round_that_its_chart_has() {
    let mut page = staged("14", "epidemic", Some(16), &[("fanout", 2)]);
    page.act(Action::PauseAt(3_000_000));

    let timeline = page.session().run.timeline.borrow();
    let world = timeline.clock().world();
    let exhibits = world.algorithm().exhibits(world, &timeline.record().trace);
    let Exhibit::Series(chart) = &exhibits[0] else { panic!("the chart comes first") };
    assert_eq!(number_after(caption(&page), "By round "), number_after(&chart.says, "Round "));
}

#[test]
fn blocked_banks_are_still_called_blocked_long_after() {
    let mut reader = open("06-distributed-transactions", "transfer").unwrap();
    step_until(&mut reader.page, |page| caption(page).starts_with("All banks have voted yes"));
    reader.take("crash 0; +10000").unwrap();
    assert_eq!(
        caption(&reader.page),
        "T1 is blocked: no running bank knows the outcome, so 2 accounts can't be unlocked."
    );
}

#[test]
fn a_jump_past_a_lucky_failover_says_why_nothing_was_lost() {
    let setup = "stream; patience_ms=2500";
    let mut page = with_latency(open("04-replication", setup).unwrap().page, 500_000);
    page.act(Action::PauseAt(3_000_000));
    // A write that arrives just after a heartbeat would wait for the next one, and so be lost.
    let earlier = page.in_flight();
    step_until(&mut page, |page| {
        page.in_flight().iter().any(|id| id.from == NodeId(0) && !earlier.contains(id))
    });
    page.intervene(Intervention::Do(Choice::Crash(NodeId(0))));
    page.act(Action::PauseAt(15_000_000));

    let said = caption(&page);
    assert!(said.contains("acknowledged writes reached a follower only after the crash"), "{said}");
    assert!(number_after(said, "lucky: ") >= 2.0, "{said}");
}

#[test]
fn a_cluster_without_a_leader_names_the_timeout_that_is_too_short() {
    let mut page = with_latency(open("04-replication", "stream").unwrap().page, 1_000_000);
    for time_us in [5_000_000, 20_000_000] {
        page.act(Action::PauseAt(time_us));
        assert_eq!(
            caption(&page),
            "Nobody leads: a 600 ms failover timeout is too short for a 2 s round trip."
        );
    }
}

#[test]
fn a_limiter_counts_what_went_through() {
    // Ten of the first twelve requests fit into the window, and the last four into the next.
    let mut page = open("18-rate-limiting", "too-many").unwrap().page;
    page.play(60_000.0);
    assert_eq!(caption(&page), "Under this limit, 14 of 16 requests went through.");

    // A full bucket of four adds to the ten tokens of a window.
    let mut page = open("18-rate-limiting", "token-bucket").unwrap().page;
    page.act(Action::PauseAt(30_000_000));
    let most = number_after(caption(&page), "so far, ");
    assert!((11.0..=14.0).contains(&most), "{most}");
}

#[test]
fn replicas_count_the_updates_on_which_they_agree() {
    // Two replicas count at the start, and the third after 700 ms.
    let mut page = open("16-crdts", "apples").unwrap().page;
    for (time_us, updates) in [(690_000, 2), (5_000_000, 3)] {
        page.act(Action::PauseAt(time_us));
        let said = caption(&page);
        assert!(said.starts_with(&format!("{updates} updates reached every")), "{said}");
    }
}

#[test]
fn corrected_clocks_give_the_error_that_is_left() {
    let mut page = open("10-clock-synchronization", "one-server").unwrap().page;
    step_until(&mut page, |page| caption(page).contains("finished"));

    let timeline = page.session().run.timeline.borrow();
    let world = timeline.clock().world();
    let exhibits = world.algorithm().exhibits(world, &timeline.record().trace);
    let Exhibit::Series(chart) = &exhibits[0] else { panic!("the chart comes first") };
    assert_eq!(number_after(caption(&page), "the worst was "), number_after(&chart.says, ": "));
}

#[test]
fn clocks_that_stay_corrected_are_called_so_once() {
    let mut page = open("10-clock-synchronization", "first-average").unwrap().page;
    page.act(Action::PauseAt(20_000_000));

    let timeline = page.session().run.timeline.borrow();
    let facts = timeline.clock().world().algorithm().facts();
    let fired = timeline.record().fired.iter();
    assert_eq!(fired.filter(|one| facts[usize::from(one.fact)].name == "in-sync").count(), 1);
}
