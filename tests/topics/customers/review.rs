//! Two setups under the same faults, over many seeds.

use super::{EAST_APART, account, review_cluster};
use crate::kit::{Inspect, Run, crash, heal, param, partition, restart, run};
use faultline::scenario::compare::Difference;
use faultline::scenario::review::{Review, Reviewed};

fn first_seeds(run: &Run, difference: Difference, seeds: usize) -> Reviewed {
    let mut review = Review::new(&run.scenario(), difference).unwrap();
    (0..seeds).map(|_| review.go_on().unwrap().clone()).last().unwrap()
}

fn timeouts(run: &Run, least: i64, most: i64) -> Difference {
    let index = |name| param(run.setup.algorithm, name).0;
    Difference::Range([
        (index("election_timeout_min_ms"), least),
        (index("election_timeout_max_ms"), most),
    ])
}

#[test]
fn a_cut_hits_the_leaders_region_in_every_seed_and_waits_for_a_first_leader() {
    let cut = review_cluster().at(5_000, partition(&EAST_APART)).at(25_000, heal());
    let reviewed = first_seeds(&cut, timeouts(&cut, 5_000, 10_000), 12);
    assert_eq!(
        (reviewed.from_us, reviewed.until_us, reviewed.leaders_place),
        (5_000_000, 35_000_000, Some(0))
    );
    assert!(reviewed.sides[0].delay_us == 0 && reviewed.sides[1].delay_us > 0);

    // A region that had no leader would be cut off without any other noticing.
    for (side, others_ms) in reviewed.sides.iter().zip([500..4_500, 4_000..13_000]) {
        for got in &side.runs {
            let outages_ms = Vec::from_iter(got.outages_us.iter().map(|us| us / 1_000));
            assert!((19_000..23_000).contains(&outages_ms[0]), "{outages_ms:?}");
            assert!(others_ms.contains(&outages_ms[1].max(outages_ms[2])), "{outages_ms:?}");
            assert!((280..=320).contains(&got.requests) && got.wrong == 0, "{got:?}");
        }
    }
}

#[test]
fn the_strip_of_the_readers_side_is_that_of_their_run() {
    let cut = review_cluster().at(5_000, partition(&EAST_APART)).at(25_000, heal());
    let reviewed = first_seeds(&cut, timeouts(&cut, 2_000, 4_000), 1);
    assert_eq!(&reviewed.sides[0].strip, account(&cut.play_s(35)).strip());
}

#[test]
fn a_crash_and_its_restart_follow_the_leader_or_its_whole_region() {
    let three = run("raft").nodes(3).customers(10, 50);
    let leader = three.play_s(3).leaders()[0];
    let follower = (leader + 1) % 3;
    // Only if the restart finds the node that has crashed is there a majority after the second crash.
    let twice =
        three.at(3_000, crash(leader)).at(6_000, restart(leader)).at(9_000, crash(follower));
    for got in &first_seeds(&twice, timeouts(&twice, 400, 800), 8).sides[1].runs {
        assert!(got.failed > 0 && got.outages_us.iter().all(|us| *us < 5_000_000), "{got:?}");
    }

    let dark = review_cluster().at(5_000, crash(0)).at(5_000, crash(1));
    for got in &first_seeds(&dark, timeouts(&dark, 1_500, 3_000), 8).sides[0].runs {
        assert!(got.outages_us.iter().all(|us| *us < 8_000_000), "{got:?}");
        assert!(got.outages_us.iter().any(|us| *us > 500_000), "{got:?}");
    }
}

#[test]
fn without_customers_there_is_no_review() {
    let plain = run("raft");
    let refused = Review::new(&plain.scenario(), timeouts(&plain, 400, 800)).err();
    assert!(refused.unwrap().contains("needs customers"));
}
