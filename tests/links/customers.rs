//! The sections of format 9 that hold a store's regions and its customers.

use super::{ELECTIONS, replayed};
use faultline::scenario::{Scenario, link};
use faultline::sim::customers::{Leg, Visit};
use faultline::sim::timeline::Entry;
use faultline::sim::{Choice, Customers, Intervention, NodeId, Position, Regions};
use faultline::topics::TOPICS;

const GOLDEN: &str = include_str!("../golden/links-v9-customers.txt");

fn first_region_apart() -> Scenario {
    let (raft, _) = ELECTIONS.by_id("raft").unwrap();
    let mut scenario = Scenario::new(ELECTIONS, raft, 7).unwrap();
    let mut regions = Regions { inside_us: 2_000, between_us: 45_000, ..Regions::of(&[2, 2, 1]) };
    regions.all[2].name = "São Paulo".to_owned();
    scenario.params.set_regions(Some(regions));
    scenario.params.set_customers(Some(Customers { per_s: 25, read_percent: 80, timeout_ms: 700 }));

    let what = Intervention::Do(Choice::Partition(vec![0, 0, 1, 1, 1]));
    scenario.journal.push(Entry { at: Position { time_us: 2_000_000, after: 0 }, what });
    scenario
}

#[test]
fn a_golden_link_with_regions_and_customers_opens_whole() {
    let text = GOLDEN.lines().nth(1).unwrap();
    let sent = first_region_apart();
    let mut timeline = sent.timeline().unwrap();
    timeline.seek_time(6_000_000).unwrap();
    assert_eq!(link::encode(&sent.share(&timeline)).unwrap(), text);

    let opened = link::decode(text, TOPICS).unwrap();
    assert_eq!((&opened.params, &opened.journal), (&sent.params, &sent.journal));
    assert!(!opened.goes_differently(replayed(&opened).clock()));
}

#[test]
fn customers_that_are_out_of_range_are_refused_with_the_reason() {
    let usual = Customers::default();
    for (customers, why) in [
        (Customers { per_s: 0, ..usual }, "1 to 100 requests"),
        (Customers { read_percent: 101, ..usual }, "at most 100%"),
        (Customers { timeout_ms: u32::MAX, ..usual }, "50 to 10000 ms"),
    ] {
        let mut scenario = first_region_apart();
        scenario.params.set_customers(Some(customers));
        let refusal = link::decode(&link::encode(&scenario).unwrap(), TOPICS).unwrap_err();
        assert!(refusal.to_string().contains(why), "{refusal}");
    }
}

#[test]
fn a_link_cannot_make_a_customers_step() {
    let mut scenario = first_region_apart();
    let visit = Visit { place: 0, k: 0, writes: Some(1), leg: Leg::Reaches(NodeId(0)) };
    scenario.journal[0].what = Intervention::Do(Choice::Customer(visit));
    let refusal = link::decode(&link::encode(&scenario).unwrap(), TOPICS).unwrap_err();
    assert!(refusal.to_string().contains("customers ask by themselves"), "{refusal}");
}
