//! Steady customers of the six stores, the account of what requests got, and the review of two setups.

mod account;
mod review;

use crate::kit::{
    Inspect, Played, Run, crash, everywhere, heal, partition, pause, restart, resume, run, seeds,
};
use faultline::check::schedule::Shape;
use faultline::scenario::link;
use faultline::sim::account::{Account, Grade};
use faultline::sim::customers::{Leg, Visit};
use faultline::sim::{Choice, Conditions, Latency, NodeId, Outcome, Regions, Standing, limits};
use faultline::topics::TOPICS;

const STORES: [&str; 6] =
    ["replicated-register", "single-leader", "leaderless", "chain", "raft", "raft-store"];

fn account(run: &impl Inspect) -> &Account {
    run.world().account().unwrap()
}

/// Every step of a customer up to this second, with its time.
fn visits(run: &Run, seconds: u64) -> Vec<(u64, Visit)> {
    let mut played = run.play_ms(0);
    let mut visits = Vec::new();
    while played.0.next_us().is_some_and(|next_us| next_us <= seconds * 1_000_000) {
        played.0.step().unwrap();
        let event = played.0.record().trace.last().unwrap();
        if let Some(Choice::Customer(visit)) = event.choice() {
            visits.push((event.time_us, *visit));
        }
    }
    visits
}

fn outages_s(played: &Played) -> Vec<u64> {
    let services = account(played).services().iter();
    services.map(|service| service.longest_outage_us(played.0.now_us()) / 1_000_000).collect()
}

/// Five servers in three regions. The leader is in East.
fn review_cluster() -> Run {
    run("raft-store")
        .regions(&[2, 2, 1])
        .customers(10, 50)
        .with(&[("election_timeout_min_ms", 1_000), ("election_timeout_max_ms", 2_000)])
        .seed(seed_with_leader_in(0))
}

fn seed_with_leader_in(region: u16) -> u64 {
    let cluster = run("raft-store")
        .regions(&[2, 2, 1])
        .with(&[("election_timeout_min_ms", 1_000), ("election_timeout_max_ms", 2_000)]);
    let leads_there = |seed: &u64| matches!(cluster.clone().seed(*seed).play_s(5).leaders()[..], [leader] if leader / 2 == region);
    (1..).find(leads_there).unwrap()
}

const EAST_APART: [u8; 7] = [0, 0, 1, 1, 1, 0, 1];

#[test]
fn exactly_the_six_stores_can_have_customers() {
    let all = TOPICS.iter().flat_map(|topic| topic.algorithms);
    let mut stores =
        Vec::from_iter(all.filter(|entry| entry.algorithm.store().is_some()).map(|entry| entry.id));
    stores.sort_unstable();
    stores.dedup();
    let mut expected = STORES;
    expected.sort_unstable();
    assert_eq!(stores, expected);

    let refused = run("bully").customers(10, 50).scenario().validate().unwrap_err();
    assert_eq!(refused.to_string(), "Only a store has customers or regions.");
}

#[test]
fn a_healthy_store_serves_every_request_and_does_not_wait() {
    for id in STORES {
        let played = run(id).customers(20, 50).play_s(10);
        let totals = account(&played).totals();
        assert!((185..=215).contains(&totals.asked), "{id}: {totals:?}");
        assert!(totals.asked - totals.ended() < 10, "{id}: {totals:?}");
        // The first election may cost a request or two.
        assert!(totals.failed() <= 2 && totals.lost == 0, "{id}: {totals:?}");
        assert_eq!(played.0.why_waiting(), None, "{id}");
        played.breaks(&[]);
        assert!(played.world().operations().is_empty());
    }
}

#[test]
fn every_store_keeps_up_with_the_highest_rate_between_regions() {
    for id in STORES {
        let busy = run(id).regions(&[2, 2, 1]).customers(100, 20);
        let [early, late] = [4, 12].map(|seconds| account(&busy.play_s(seconds)).totals().clone());
        assert_eq!(early.failed(), late.failed(), "{id}");
        assert!(late.of(Grade::Slow) - early.of(Grade::Slow) < 100, "{id}: {late:?}");
    }
}

#[test]
fn the_same_seed_makes_the_same_requests_whatever_the_faults_and_each_write_has_its_own_value() {
    let requests = |run: &Run| {
        let mut first = Vec::<(u64, u8, u32, Option<u32>)>::new();
        for (time_us, Visit { place, k, writes, .. }) in visits(run, 6) {
            if first.iter().all(|known| (known.1, known.2) != (place, k)) {
                first.push((time_us, place, k, writes));
            }
        }
        first
    };
    let calm = run("raft").customers(30, 25);
    let made = requests(&calm);
    assert_eq!(
        made,
        requests(&calm.clone().at(1_000, partition(&[0, 0, 1, 1, 1])).at(2_000, crash(3)))
    );
    assert_ne!(made, requests(&calm.seed(2)));

    let values = Vec::from_iter(made.iter().filter_map(|request| request.3));
    assert!(values.is_sorted_by(|value, next| value < next));
    assert!((65..85).contains(&(100 * values.len() / made.len())), "{}", values.len());
}

#[test]
fn latency_loss_and_cuts_apply_to_a_customer() {
    let writers = run("single-leader").regions(&[1, 1]).customers(10, 0).set("wait_for", "none");
    let waits_ms = |run: &Run, place| {
        let ended = visits(run, 8).into_iter().skip(40).filter_map(|(_, visit)| match visit.leg {
            Leg::Ends(ending) if visit.place == place => Some(ending.waited_ms),
            _ => None,
        });
        let mut waits_ms = Vec::from_iter(ended);
        waits_ms.sort_unstable();
        waits_ms.dedup();
        waits_ms
    };
    assert_eq!(waits_ms(&writers, 0), [2]);
    assert_eq!(waits_ms(&writers, 1), [140]);

    let lossy = Conditions { loss_ppm: 100_000, ..Conditions::default() };
    assert!(waits_ms(&writers.clone().network(lossy), 0).contains(&1_000));

    let apart =
        writers.without(&["resign"]).set("patience_ms", 20_000).at(2_000, partition(&[0, 1]));
    assert_eq!(outages_s(&apart.play_ms(12_500)), [0, 10]);
}

#[test]
fn customers_find_the_new_leader_and_the_cut_off_region_waits_for_the_repair() {
    let mut played =
        review_cluster().at(5_000, partition(&EAST_APART)).at(25_000, heal()).play_s(20);
    assert!(played.0.why_waiting().is_some());
    let headline =
        played.world().algorithm().scene(played.world(), &played.0.record().trace, 0).headline;
    assert_eq!(headline.unwrap().says, "2 of 3 regions are served");

    played.run_ms(12_000);
    let [east, west, europe] = outages_s(&played)[..] else { panic!("there are three regions") };
    assert!((19..=21).contains(&east) && west <= 3 && europe <= 3, "{east} {west} {europe}");
    assert_eq!((account(&played).totals().of(Grade::Wrong), played.0.why_waiting()), (0, None));
    assert!(
        played
            .0
            .promises()
            .iter()
            .all(|promise| !matches!(promise.standing, Standing::Stuck { .. }))
    );
}

#[test]
fn a_customer_leaves_a_dead_node_and_returns_to_it() {
    let played = run("leaderless").customers(12, 50).at(2_000, crash(0)).at(10_000, restart(0));
    let asked = |from_s: u64, to_s: u64| {
        let in_time =
            visits(&played, to_s).into_iter().filter(|(time_us, _)| *time_us >= from_s * 1_000_000);
        let sends = in_time.filter_map(|(_, visit)| match visit.leg {
            Leg::Sends(node) if visit.place == 0 => Some(node.0),
            _ => None,
        });
        let mut nodes = Vec::from_iter(sends);
        nodes.dedup();
        nodes
    };
    assert_eq!([asked(0, 2), asked(6, 10), asked(11, 14)], [[0], [1], [0]]);
}

#[test]
fn a_write_that_timed_out_at_a_paused_node_still_happens_and_is_not_wrong() {
    let alone = run("raft").nodes(1).customers(5, 0).at(2_000, pause(0));
    let given_up = alone.clone().play_s(5);
    let resumed = alone.at(5_000, resume(0)).play_ms(5_001);

    assert!(account(&given_up).totals().of(Grade::Unanswered) >= 8);
    assert!(resumed.count(0, "commitIndex") >= given_up.count(0, "commitIndex") + 12);
    assert_eq!(account(&resumed).totals().of(Grade::Wrong), 0);
}

#[test]
fn an_algorithms_own_clients_are_off_while_customers_are_on() {
    let own = [
        run("replicated-register"),
        run("single-leader").set("writes_per_s", 50),
        run("leaderless").nodes(4).set("measure", true),
    ];
    for run in own {
        assert!(account(&run.play_s(10)).totals().answered() >= 20);
        assert!(account(&run.customers(1, 50).play_s(10)).totals().asked <= 12);
    }
}

#[test]
fn the_reader_asks_a_server_of_the_store_on_raft_while_customers_are_on() {
    let mut played = run("raft-store").customers(1, 100).play_s(3);
    let leader = played.leader();
    let write = played.ask(leader, "write 7 y");
    played.run_ms(300);
    let read = played.ask(leader, "read y");
    let at_client = played.ask(3, "read y");
    played.run_ms(300);

    assert!(matches!(played.outcome(write), Some(Outcome::Done(_))));
    assert_eq!(played.outcome(read), Some(Outcome::Done(7)));
    assert!(matches!(played.outcome(at_client), Some(Outcome::Refused(_))));
    assert_eq!(account(&played).totals().of(Grade::Wrong), 0);
}

#[test]
fn with_all_rules_on_no_promise_breaks_under_random_faults() {
    for id in STORES {
        for seed in 0..seeds::share(40) {
            let played =
                run(id).seed(seed).customers(40, 50).faults(seed, &Shape::default()).play_s(8);
            for promise in played.0.promises() {
                assert!(
                    !matches!(promise.standing, Standing::Broken(_)),
                    "{id}, seed {seed}: {promise:?}"
                );
            }
        }
    }
}

#[test]
fn customers_show_what_a_rule_protects() {
    let slow = Conditions::faultless(Latency::Exponential(1_000, 60_000));
    let cases = [
        (run("replicated-register").network(slow).without(&["write_back"]), "linearizable"),
        (run("replicated-register").network(slow).without(&["ask_first"]), "linearizable"),
        (run("chain").without(&["complete"]), "reads-go-forward"),
        (review_cluster().set("reads", "memory").at(5_000, partition(&EAST_APART)), "linearizable"),
    ];
    for (index, (case, invariant)) in cases.into_iter().enumerate() {
        let broken = |seed| case.clone().seed(seed).customers(60, 70).play_s(15).broken();
        let first = (1..=10).map(broken).find(|broken| !broken.is_empty());
        assert_eq!(first.unwrap_or_default(), [invariant], "case {index}");
    }
}

#[test]
fn a_run_goes_on_beyond_the_limit_of_commands_and_its_link_stays_as_short() {
    let busy = run("raft-store").customers(100, 50);
    let seconds = (limits::OPERATIONS_MAX as u64 + 2_000) / 100;
    let clock = busy.clone().unwatched().end_s(seconds).clock;
    let totals = account(&clock).totals();
    assert!(totals.of(Grade::Served) as usize > limits::OPERATIONS_MAX, "{totals:?}");
    assert!(account(&clock).strip().rows.iter().all(|row| (100..=256).contains(&row.len())));

    let link_after =
        |seconds| link::encode(&busy.scenario().share(&busy.play_s(seconds).0)).unwrap();
    let long = link_after(20);
    assert!(long.len() <= link_after(1).len() + 3, "{long}");
    let opened = link::decode(&long, TOPICS).unwrap();
    let mut replayed = opened.timeline().unwrap();
    replayed.seek_at(opened.moment.at).unwrap();
    assert!(!opened.goes_differently(replayed.clock()));
    assert!(account(replayed.clock()).totals().ended() > 1_900);
}

#[test]
fn a_rewind_brings_back_the_account_of_that_moment_and_keeps_the_strip() {
    let cut = review_cluster().at(5_000, partition(&EAST_APART));
    let mut played = cut.play_s(20);
    let at_end = account(&played).strip().clone();
    played.0.seek_time(8_000_000).unwrap();

    assert_eq!(account(&played).totals(), account(&cut.play_s(8)).totals());
    assert_eq!(played.0.final_account().unwrap().strip(), &at_end);
    played.now(heal());
    assert_eq!(played.0.final_account().unwrap().strip(), account(&played).strip());
}

#[test]
fn a_follower_of_a_single_leader_catches_up_after_a_long_absence() {
    let played =
        run("single-leader").customers(100, 0).at(1_000, crash(2)).at(8_000, restart(2)).play_s(10);
    let writes = |node| {
        played.view(node).badge.split(' ').next().unwrap().replace(',', "").parse::<u32>().unwrap()
    };
    assert!(writes(0) > 600 && writes(0) - writes(2) < 20, "{} {}", writes(0), writes(2));
    played.breaks(&[]);
}

#[test]
fn regions_that_make_no_sense_are_refused_with_the_cause() {
    let refusal = |change: fn(&mut Regions)| {
        let mut scenario = run("raft").regions(&[2, 2, 1]).scenario();
        let mut regions = scenario.params.regions().unwrap().clone();
        change(&mut regions);
        scenario.params.set_regions(Some(regions));
        link::decode(&link::encode(&scenario).unwrap(), TOPICS).unwrap_err().to_string()
    };
    assert!(refusal(|regions| regions.all[0].size = 3).contains("must share 5 nodes"));
    assert!(refusal(|regions| regions.all.truncate(1)).contains("2 to 5 regions"));
    assert!(
        refusal(|regions| regions.all[2].name = "East".to_owned())
            .contains("Two regions are called")
    );
    assert!(refusal(|regions| regions.all[2].name = "a\nb".to_owned()).contains("one line"));
}

#[test]
fn a_loss_that_is_set_everywhere_keeps_the_latencies_of_regions() {
    let lossy = Conditions { loss_ppm: 50_000, ..Conditions::default() };
    let played = run("raft").regions(&[2, 2, 1]).at(10, everywhere(Some(lossy))).play_ms(30);
    let link = |to| *played.clock().network().conditions(NodeId(0), NodeId(to));
    assert_eq!(link(1), Conditions { latency: Latency::Fixed(1_000), ..lossy });
    assert_eq!(link(2), Conditions { latency: Latency::Fixed(70_000), ..lossy });
}
