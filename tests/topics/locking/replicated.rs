//! The lock table on Raft: it outlives its servers, tells the truth, and cannot make its clients
//! know it.

use super::{PROMPT, SCHEDULES, busy};
use crate::kit::seeds::share;
use crate::kit::{Act, Inspect, Played, Run, ask, crash, cut, ends, run};
use faultline::check::schedule::Shape;
use faultline::sim::{Intervention, Outcome};

/// Three servers, the storage, two clients.
const NODES: u16 = 6;
const STORAGE: u16 = 3;

fn replicated(seed: u64) -> Run {
    run("replicated").nodes(NODES).seed(seed).network(PROMPT)
}

/// Clients that need longer than their lock lasts, and do not renew it.
pub fn hasty(run: Run) -> Run {
    busy(run.nodes(NODES).network(PROMPT), 1_000, 2_000).set("renew", false)
}

#[test]
fn with_its_rules_on_no_update_is_lost_whatever_happens() {
    let shape = Shape { calls: 30, ..Shape::default() };
    let make = |seed: u64| {
        let run = if seed.is_multiple_of(2) { hasty(replicated(seed)) } else { replicated(seed) };
        run.faults(seed, &shape)
    };
    let writes: u64 =
        ends(0..share(SCHEDULES), 8_000, make, |clock| clock.count(STORAGE, "writes"))
            .into_iter()
            .sum();
    assert!(writes > share(SCHEDULES), "{writes} writes");
}

fn leader(run: &Played) -> u16 {
    let leads = |node: &u16| run.role(*node).is_some() && run.field(*node, "leader") == "itself";
    (0..3).find(leads).expect("a server leads")
}

#[test]
fn the_lock_and_its_token_outlive_the_leader() {
    let run = replicated(1).set("work_min_ms", 4_000).set("work_max_ms", 4_000);
    let run = run.at(1_500, ask(4, "add 5"));
    let before = run.play_ms(2_500);
    let run = run.at(2_500, crash(leader(&before)));
    let after = run.play_ms(4_500);
    assert!(leader(&after) != leader(&before));
    assert_eq!(after.field(4, "token"), before.field(4, "token"));
    run.play_s(8).happens("write-taken").never("gave-up").breaks(&[]);
}

#[test]
fn the_lock_of_a_crashed_client_is_free_once_its_time_is_over() {
    let run = replicated(1)
        .at(1_500, ask(4, "add 1"))
        .at(2_000, crash(4))
        .at(2_100, ask(5, "add 10"))
        .play_s(12);
    run.happens("holder-crashed").happens("lease-expired");
    assert_eq!(run.outcomes()[1], Some(Outcome::Done(10)));
}

#[test]
fn without_a_majority_of_its_servers_nobody_gets_the_lock() {
    let writes = |down: u16| {
        let run = replicated(3).set("repeat", true);
        let end = run.all((0..down).map(|node| (10, crash(node)))).end_s(12);
        assert_eq!(end.broken, None);
        end.clock.count(STORAGE, "writes")
    };
    assert!(writes(0) > 3 && writes(1) > 3, "{} and {}", writes(0), writes(1));
    assert_eq!(writes(2), 0);
}

/// Client 4 has the lock and its first renewal is on its way; client 5 keeps asking.
fn renewing() -> Played {
    let run = replicated(1).set("work_min_ms", 9_000).set("work_max_ms", 9_000);
    let run = run.set("retry_ms", 300).at(1_500, ask(4, "add 1")).at(2_000, ask(5, "add 10"));
    let mut run = run.play_ms(1_500);
    run.until("a renewal", |run| run.sent("Renew") > 0);
    run
}

#[test]
fn a_late_answer_to_a_renewal_counts_from_that_renewal() {
    let mut run = renewing();
    let granted = run.sent("Granted");
    run.until("its answer", |run| run.sent("Granted") > granted);
    let late = run.0.clock().world().in_flight().find(|flight| flight.id.to.0 == 4).unwrap().id;
    run.now(Act::Do(Intervention::Hold(late)));
    for server in 0..3 {
        run.now(cut(4, server));
    }
    run.run_ms(600).now(Act::Do(Intervention::Release(late))).run_ms(4_000);
    run.happens("gave-up").happens("lease-expired").never("two-holders");
}

#[test]
fn a_renewal_is_refused_if_the_end_of_the_lock_follows_it_in_the_log() {
    let mut run = renewing();
    let leader = leader(&run);
    let log = run.field(leader, "log");
    run.until("its entry", |run| run.field(leader, "log") != log);
    run.run_ms(30).fire(leader, "time to live").run_ms(3_000);
    run.happens("gave-up").never("two-holders");
}
