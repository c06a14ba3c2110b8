//! What the account calls wrong, held against the judge, and whose requests it counts.

use super::{STORES, account, visits};
use crate::kit::{Inspect, Run, ask, crash, heal, jump, partition, run, seeds, wipe};
use faultline::check::schedule::Shape;
use faultline::sim::account::Grade;
use faultline::sim::customers::{Leg, Visit};
use faultline::sim::{Conditions, Exhibit, Latency};
use judge::{Action, DataType, History, Model, Operation, Outcome, Value, consistency};

/// The customers' history up to the first stale read, or else up to this second. Also whether it has one.
fn history(run: &Run, seconds: u64) -> (History, bool) {
    let mut operations: Vec<Operation> = Vec::new();
    let mut ids = Vec::new();
    let mut is_stale = false;
    for (tick, (_, Visit { place, k, writes, leg })) in (1..).zip(visits(run, seconds)) {
        let index = ids.iter().position(|id| *id == (place, k)).unwrap_or_else(|| {
            let action = writes
                .map_or(Action::Read(Value::Nil), |value| Action::Write(Value::Int(value.into())));
            operations.push(Operation {
                process: ids.len(),
                key: 0,
                action,
                called: tick,
                outcome: Outcome::Unknown,
            });
            ids.push((place, k));
            ids.len() - 1
        });
        if let Leg::Ends(ending) = leg
            && !ending.grade.is_failure()
        {
            operations[index].outcome = Outcome::Ok(tick);
            if writes.is_none() {
                operations[index].action =
                    Action::Read(Value::Int(ending.seen.unwrap_or(0).into()));
                is_stale = ending.grade == Grade::Wrong;
            }
        }
        if is_stale {
            break;
        }
    }

    let processes = (0..ids.len()).map(|process| process.to_string()).collect();
    let keys = vec!["x".to_owned()];
    (
        History {
            data_type: DataType::Register,
            initial: Value::Int(0),
            processes,
            keys,
            operations,
        },
        is_stale,
    )
}

fn weak_stores() -> Vec<Run> {
    let uneven = Conditions::faultless(Latency::Uniform(1_000, 90_000));
    let weak = [
        run("replicated-register").set("asks", "nobody"),
        run("replicated-register").without(&["write_back"]),
        run("leaderless").with(&[("r", 1), ("w", 1)]),
        run("single-leader").set("wait_for", "none"),
        run("chain").without(&["complete"]),
        run("raft-store").set("reads", "memory"),
    ];
    weak.into_iter().chain(STORES.map(run)).map(|run| run.network(uneven)).collect()
}

#[test]
fn a_history_with_a_stale_read_is_never_linearizable_and_the_account_orders_what_the_judge_does() {
    let mut verdicts = [0; 3];
    for (case, store) in weak_stores().into_iter().enumerate() {
        for seed in 0..seeds::share(30).max(6) {
            let shape = Shape { calls: 0, ..Shape::default() };
            let run = store.clone().seed(seed).customers(15, 60).faults(seed, &shape);
            let (history, is_stale) = history(&run, 5);
            let is_linearizable = consistency::allows(&history, Model::Linearizable).unwrap();

            assert!(!(is_stale && is_linearizable), "case {case}, seed {seed}");
            let is_ordered = account(&run.play_s(5)).check_linearizable().is_ok();
            assert_eq!(is_ordered, is_linearizable, "case {case}, seed {seed}");
            verdicts[usize::from(is_linearizable) + usize::from(!is_stale)] += 1;
        }
    }
    let [stale, unordered, linearizable] = verdicts;
    assert!(stale >= 10 && unordered >= 1 && linearizable >= 10, "{verdicts:?}");
}

#[test]
fn the_readers_old_read_is_marked_with_its_age_and_counted_with_those_of_the_node_that_measures() {
    let network = Conditions::faultless(Latency::Fixed(70_000));
    let measured = run("leaderless").nodes(4).network(network).set("r", 1).set("measure", true);
    let mut played = measured.at(10_000, partition(&[0, 0, 1, 0])).play_s(30);
    let read = played.ask(2, "read");

    assert!((19_500..=20_500).contains(&account(&played).age_ms(read).unwrap()));
    let totals = account(&played).totals();
    assert!(totals.stale == 1 && totals.reads > 60 && totals.answered() > 120, "{totals:?}");
    let says = played.exhibits().into_iter().find_map(|exhibit| match exhibit {
        Exhibit::Series(series) => Some(series.says),
        _ => None,
    });
    assert!(says.unwrap().starts_with(&format!("1 of {} reads missed", totals.reads)));
}

#[test]
fn an_idle_healthy_cluster_does_not_wait_for_a_request_that_a_fault_has_swallowed() {
    let mut played = run("raft").play_s(3);
    let leader = played.leader();
    let groups = Vec::from_iter((0..5).map(|node| u8::from(node == leader)));
    played.partition(&groups).ask(leader, "write 1");
    assert!(played.run_ms(10_000).0.why_waiting().is_some());
    assert_eq!(played.heal().run_ms(5_000).0.why_waiting(), None);
}

#[test]
fn a_failover_loses_what_only_the_old_leader_had() {
    let writers = run("single-leader").customers(30, 0);
    let lost = |wait_for: &str| {
        let alone = writers.clone().set("wait_for", wait_for).without(&["resign"]);
        let played = alone.at(2_000, partition(&[0, 1, 1])).at(5_000, heal()).play_s(7);
        let cells = account(&played).strip().rows.iter().flatten();
        let marked: u32 = cells.map(|cell| cell.of(Grade::Wrong)).sum();
        let totals = account(&played).totals();
        assert_eq!((marked, totals.of(Grade::Wrong)), (totals.lost, totals.lost));
        (totals.lost, played.broken())
    };
    // The customer beside the old leader writes ten times a second, for three seconds.
    let (count, broken) = lost("none");
    assert!((28..=36).contains(&count) && broken == ["acknowledged-kept"], "{count} {broken:?}");
    assert_eq!(lost("one"), (0, Vec::new()));
}

#[test]
fn a_write_is_lost_to_an_older_one_but_not_to_a_later_one() {
    let two_writes =
        |run: Run| run.at(100, ask(0, "write A")).at(1_000, ask(1, "write B")).play_s(3);
    assert_eq!(account(&two_writes(run("leaderless"))).totals().lost, 0);

    let behind = run("leaderless").at(50, jump(1, -5_000_000));
    assert_eq!(account(&two_writes(behind)).totals().lost, 1);
}

#[test]
fn a_crash_alone_loses_no_write_that_is_on_a_disk() {
    let once = run("leaderless")
        .nodes(3)
        .set("w", 1)
        .at(50, partition(&[0, 1, 1]))
        .at(100, ask(0, "write A"));
    let mut played = once.at(1_000, crash(0)).play_s(2);
    assert_eq!(account(&played).totals().lost, 0);
    played.now(wipe(0));
    assert_eq!((account(&played).totals().lost, played.outcomes().len()), (1, 1));
}

#[test]
fn the_exported_history_is_the_customers_and_the_judge_finds_in_it_what_they_got() {
    let exported = |run: Run| {
        let workload = run.scenario().entry().unwrap().workload.unwrap();
        let played = run.customers(20, 50).at(2_000, partition(&[0, 1, 1])).play_s(5);
        workload.history(&played.0).map(|history| {
            assert_eq!(history.operations.len() as u32, account(&played).totals().asked);
            consistency::allows(&history, Model::Linearizable).unwrap()
        })
    };
    let register = run("replicated-register");
    assert_eq!(exported(register.clone()), Ok(true));
    assert_eq!(exported(run("raft").nodes(3)), Ok(true));
    assert_eq!(exported(register.clone().set("asks", "nobody")), Ok(false));
    assert!(exported(register.at(100, ask(0, "write 7"))).unwrap_err().contains("others too"));
}
