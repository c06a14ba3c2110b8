//! Logical clocks: vectors against the events of a run, and how little it takes to break Lamport's mutual
//! exclusion.

use crate::clocks::promised::{fixed, standing};
use crate::kit::{Act, Inspect as _, Run, ask, crash, restart, run, wipe};
use faultline::sim::{Choice, Exhibit, NodeId};
use faultline::topics::vector_clocks::{Relation, Vector};

/// The vector of a node counts the events that the trace says happened before its last one.
#[test]
fn vectors_count_what_happened_before() {
    for seed in 0..20 {
        let played = run("logical-clocks").nodes(4).seed(seed).set("events", 10).play_s(5);
        let trace = &played.0.record().trace;
        let of = |node: u16| {
            trace.events().filter(move |event| {
                let is_event = matches!(event.choice(), Some(Choice::Deliver(_) | Choice::Fire(_)));
                is_event && event.actor == Some(NodeId(node))
            })
        };
        for node in 0..4 {
            let past = trace.past(of(node).next_back().unwrap().step);
            let known = |other| of(other).filter(|event| past.contains(&event.step)).count();
            let counts: Vec<usize> = (0..4).map(known).collect();
            assert_eq!(played.field(node, "V"), format!("{counts:?}"), "node {node}, seed {seed}");
        }
    }
}

/// Node 0 writes to node 1, and then node 1 to node 2.
#[test]
fn a_pair_of_events_names_the_messages_between_them() {
    let quiet = run("logical-clocks").set("events", 0);
    let played = quiet.at(10, ask(0, "send 1")).at(200, ask(1, "send 2")).play_s(1);
    let exhibits = played.exhibits();
    let Some(Exhibit::Ledger(pairs)) = exhibits.first() else { panic!("{exhibits:?}") };
    let first = pairs.rows.iter().find(|row| row.label == "0.1").unwrap();
    let hint = &first.cells.last().unwrap().hint;
    assert!(hint.contains("happened before event 2.1, by message 0.1→1.1, 1.2→2.1;"), "{hint}");
}

#[test]
fn vectors_are_compared_entry_by_entry() {
    let [a, b, c, d] = [[1, 0, 0], [2, 1, 0], [1, 2, 0], [2, 2, 1]].map(Vector::from);
    assert_eq!(a.compare(&a), Relation::Same);
    assert_eq!([a.compare(&b), d.compare(&a)], [Relation::Before, Relation::After]);
    assert_eq!(b.compare(&c), Relation::Concurrent);
    let mut merged = b.clone();
    merged.merge(&c);
    assert_eq!(merged, Vector::from([2, 2, 0]));
}

fn two_that_want_it() -> Run {
    run("lamport-mutex").nodes(2).set("asks", false)
}

/// Two requests and as many messages as that.
#[test]
fn two_nodes_have_the_resource_after_this_many_steps() {
    for (rule, fewest) in [("hear_from_all", 2), ("in_order", 4), ("break_ties", 5)] {
        let search = two_that_want_it().set(rule, false).search().invariant("mutual-exclusion");
        let search = search.client(&[ask(0, "enter")]).client(&[ask(1, "enter")]);
        assert_eq!(search.go().steps(), Some(("mutual-exclusion", fewest)), "{rule}");
    }
}

/// "3(n − 1) messages" for a turn.
#[test]
fn a_turn_takes_three_messages_for_each_other_node() {
    for nodes in 2..=5 {
        let quiet = run("lamport-mutex").nodes(nodes).set("asks", false);
        let played = quiet.at(10, ask(0, "enter")).play_s(2);
        let kinds = ["Request", "Acknowledgement", "Release"];
        let sent: u64 = kinds.iter().map(|kind| played.sent(kind)).sum();
        assert_eq!(sent, 3 * u64::from(nodes - 1), "{nodes} nodes");
    }
}

/// A total order need not keep the order of an author: the sequencer numbers posts as they come.
#[test]
fn a_sequencer_may_exchange_the_posts_of_one_author() {
    let group = run("ordered-broadcast").set("order", "total, by a sequencer");
    let exchanged = (0..50).filter(|seed| {
        let run = group.clone().seed(*seed);
        let played = run.at(10, ask(2, "post one")).at(20, ask(2, "post two")).play_s(1);
        assert_eq!(standing(played.happens("read-alike"), "total-order"), "holds");
        let fifo = standing(&played, "fifo-order");
        assert!(fifo.starts_with("not promised: the chosen order isn't FIFO"), "{fifo}");
        assert_eq!(played.broken().contains(&"fifo-order"), played.has("author-reordered"));
        played.has("author-reordered")
    });
    assert!((1..50).contains(&exchanged.count()));
}

fn wiped(node: u16, ms: u64) -> [(u64, Act); 3] {
    [(ms, crash(node)), (ms + 10, wipe(node)), (ms + 20, restart(node))]
}

/// Riak's issue 679: the other server takes the new write for one that was replaced long ago.
#[test]
fn a_dot_that_is_used_twice_loses_a_write() {
    let run = run("dotted-versions").set("writes", 0).network(fixed(30));
    let run = run.at(100, ask(2, "write 1")).at(300, ask(2, "write 2")).all(wiped(0, 500));
    let mut played = run.at(600, ask(3, "write 77")).play_ms(590);
    assert_eq!(standing(&played, "no-lost-write"), "not promised: a disk was wiped");
    assert_eq!(
        standing(played.run_ms(200), "no-lost-write"),
        "not promised: a disk was wiped. Server 1 has lost 77, although no later write had seen it."
    );
}

#[test]
fn the_first_event_after_a_wipe_shows_the_harm() {
    for (id, words) in [("logical-clocks", "event"), ("log-replay", "log a 0")] {
        let run = if id == "log-replay" { run(id) } else { run(id).set("events", 0) };
        let run = run.at(10, ask(0, words)).at(20, ask(0, words)).all(wiped(0, 100));
        assert!(run.at(200, ask(0, words)).play_s(1).broken().contains(&"vectors-exact"), "{id}");
    }
}

#[test]
fn the_mutex_stays_stuck_after_a_bystander_comes_back() {
    let run = run("lamport-mutex").set("asks", false).at(100, crash(2)).at(200, ask(0, "enter"));
    let mut played = run.play_s(3);
    let down = "stuck: a node is down, and every node must answer";
    assert_eq!(standing(&played, "resource-granted"), down);
    let lost = "stuck: a message was lost, and nobody sends it again";
    assert_eq!(standing(played.restart(2).run_ms(3_000), "resource-granted"), lost);
}
