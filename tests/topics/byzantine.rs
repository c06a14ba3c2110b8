//! Byzantine faults: which clusters traitors can divide, how short the ways there are, how long a
//! silent primary holds the others up, and how often a payment is reversed.

use crate::kit::{Inspect, Run, ask, crash, cut, heal, run};
use faultline::sim::{Choice, Conditions, Exhibit, Latency, MessageId, NodeId};
use faultline::topics::byzantine_faults::theory;

fn steps(run: &Run, invariant: &str) -> Option<usize> {
    let search = run.search().invariant(invariant).fires(1);
    search.go().steps().map(|(_, steps)| steps)
}

fn generals(nodes: u16, traitors: &str, relays: i64) -> Run {
    run("oral-messages").nodes(nodes).set("traitors", traitors).set("relays", relays)
}

/// Lamport, Shostak, and Pease 1982, section 1: three generals can't cope with a traitor. With a
/// majority and a default it is the second condition that breaks, not the first.
#[test]
fn three_generals_disobey_a_loyal_commander_but_do_not_disagree() {
    let lieutenant = generals(3, "a lieutenant", 1);
    // The order, its two deliveries, and the lie.
    assert_eq!((steps(&lieutenant, "ic1"), steps(&lieutenant, "ic2")), (None, Some(4)));
    assert_eq!(steps(&generals(3, "the commander", 1), "ic1"), None);
}

/// The proof, in two runs: node 1 hears the same, whether node 2 lies or the commander.
#[test]
fn a_lieutenant_of_three_cannot_tell_who_lies() {
    let three = run("oral-messages").nodes(3);
    let other = three.clone().set("traitors", "a lieutenant").set("lies", "the truth");
    let other = other.at(50, ask(2, "tell 1 retreat")).play_ms(1_000);
    let commander = three.at(50, ask(0, "tell 1 attack")).at(50, ask(0, "tell 2 retreat"));
    let commander = commander.play_ms(1_000);
    for field in ["heard", "decided"] {
        assert_eq!(other.field(1, field), commander.field(1, field));
    }
    other.breaks(&["ic2"]);
    commander.breaks(&[]);
}

#[test]
fn four_generals_cope_with_one_traitor_and_not_with_two() {
    for traitor in ["the commander", "a lieutenant"] {
        let four = generals(4, traitor, 1);
        assert_eq!((steps(&four, "ic1"), steps(&four, "ic2")), (None, None), "{traitor}");
    }
    assert!(steps(&generals(4, "the commander and a lieutenant", 1), "ic1").is_some());
    assert!(steps(&generals(4, "two lieutenants", 1), "ic2").is_some());
}

/// Section 4: with signatures, two loyal generals are enough.
#[test]
fn signatures_make_up_for_missing_generals() {
    let signed = generals(4, "the commander and a lieutenant", 2).set("signed", true);
    assert_eq!(steps(&signed, "ic1"), None);
    assert!(steps(&signed.set("relays", 1), "ic1").is_some());
}

/// Two of three, or of four, may have nobody in common but the liar.
#[test]
fn quorums_that_share_only_the_liar_commit_two_requests_with_one_number() {
    let split = |nodes: u16, quorum: &str| {
        let run = run("pbft").nodes(nodes).set("liar", "node 0").set("quorum", quorum);
        let search =
            run.search().invariant("agreement").client(&[ask(0, "append A")]).late_is_gone();
        search.go().steps().map(|(_, steps)| steps)
    };
    // The request, and two words of the liar to each of two replicas.
    assert_eq!((split(3, "2"), split(4, "2")), (Some(5), Some(5)));
    assert_eq!((split(3, "3"), split(4, "large")), (None, None));
}

/// Node 1 has committed A, and nodes 2 and 3 have it prepared when the primary crashes. Node 3 claims
/// something else.
#[test]
fn a_change_of_view_loses_what_one_replica_has_committed_only_if_claims_need_no_proof() {
    let run = run("pbft").network(Conditions::faultless(Latency::Fixed(30_000)));
    let run = run.set("liar", "node 3").at(100, ask(0, "append A"));
    let links = (0..4).flat_map(|from| [(from, 2), (from, 3)]).filter(|(from, to)| from != to);
    let run = run.all(links.map(|(from, to)| (175, cut(from, to)))).at(195, heal());
    let search = run.at(196, crash(0)).play_ms(200).search().invariant("agreement");
    let search = search.fires(2).in_order().late_is_gone();
    let believed = search.clone().set("check_certificates", 0).go();
    assert_eq!(believed.steps().map(|(_, steps)| steps), Some(14));
    assert!(search.go().is_exhausted() > 600_000);
}

/// Castro and Liskov 1999, section 4.4: the wait doubles with each primary that does nothing.
#[test]
fn a_second_silent_primary_costs_twice_the_patience() {
    let seven = run("pbft").nodes(7).set("liar", "node 0").set("lies", "nothing");
    let committed_ms = |run: Run| {
        let fired = run.at(100, ask(2, "append A")).play_ms(5_000).fired("request-committed");
        fired.first().unwrap().time_us / 1_000
    };
    let one = committed_ms(seven.clone());
    let two = committed_ms(seven.at(50, crash(1)));
    assert!((700..900).contains(&one), "{one} ms");
    assert!((900..1_200).contains(&(two - one)), "{one} ms, then {two} ms");
}

/// Mines for so long, and reads a row of the counts, in percent.
fn counted(run: &Run, hours: u64, label: &str) -> f64 {
    let end = run.end_s(hours * 3_600);
    let world = end.clock.world();
    let exhibits = world.algorithm().exhibits(world, &Default::default());
    let mut ledgers = exhibits.iter().filter_map(|exhibit| match exhibit {
        Exhibit::Ledger(ledger) => Some(ledger),
        _ => None,
    });
    let row = ledgers.next().unwrap().rows.iter().find(|row| row.label == label).unwrap();
    row.cells[0].text.trim_end_matches('%').parse().unwrap()
}

fn miner(share: i64, does: &str) -> Run {
    let run = run("proof-of-work").set("share_percent", share).set("interval_ms", 500);
    run.network(Conditions::faultless(Latency::Fixed(1_000))).set("last_node", does)
}

/// Rosenfeld 2012, and not Nakamoto 2008, section 11.
#[test]
fn payments_are_reversed_as_often_as_the_exact_formula_says() {
    for (share, confirmations) in [(30i64, 2i64), (30, 6)] {
        let run = miner(share, "takes").set("confirmations", confirmations);
        let measured = counted(&run, 15, "measured");
        let exact = 100.0 * theory::reversal(share as f64 / 100.0, confirmations as u32);
        assert!((measured - exact).abs() < 1.5, "{share}%, {confirmations}: {measured}, {exact}");
    }
}

/// Eyal and Sirer 2014, equation 8, for a miner whose blocks nobody hears of first.
#[test]
fn a_selfish_miner_gets_as_much_as_the_formula_says() {
    for share in [25i64, 40, 45] {
        let measured = counted(&miner(share, "hides"), 10, "last node's blocks");
        let theory = 100.0 * theory::selfish_revenue(share as f64 / 100.0, 0.0);
        assert!((measured - theory).abs() < 1.5, "{share}%: {measured}, {theory}");
    }
}

#[test]
fn only_a_traitor_can_tamper_with_its_message_and_a_signature_exposes_it() {
    let relay =
        |from, to| Choice::Tamper(MessageId { from: NodeId(from), to: NodeId(to), k: 0, copy: 0 });
    let three =
        run("oral-messages").nodes(3).set("traitors", "a lieutenant").set("lies", "the truth");
    let three = three.network(Conditions::faultless(Latency::Uniform(30_000, 30_000)));
    for (signed, broken) in [(0, &["ic2"][..]), (1, &[])] {
        let mut played = three.clone().with(&[("signed", signed)]).play_ms(245);
        let refusal = played.world().enabled(&relay(1, 2)).unwrap_err().to_string();
        assert!(refusal.starts_with("Node 1 can't lie"), "{refusal}");
        played.now(relay(2, 1)).run_ms(1_000).breaks(broken);
    }
}
