//! How the promises of `topics::paxos` are tried.

use super::{two_clients, two_clients_of};
use crate::kit::ask;
use crate::promises::{Promise, promise};
use faultline::check::schedule::Shape;
use faultline::sim::{Conditions, Latency};

promises! {
    paxos_chooses_one_value: promise("synod")
        // Two proposers, and two ballots each.
        .searched(
            &["keep_promises", "accepting_promises", "adopt_accepted", "highest_ballot", "unique_ballots"],
            |run| run.search().fires(2),
        )
        .searched(&["persist"], |run| run.search().crashes(1))
        .searched(&[], |run| {
            let search = run.set("proposers", "nobody").search().client(&[ask(1, "propose C")]);
            two_clients_of(search, 0, "propose A", "propose B").fires(1)
        })
        .drawn((500, 20_000), &["back_off"], |run, _| {
            run.network(Conditions::faultless(Latency::Fixed(30_000)))
        })
        .drawn((2_000, 8_000), &["persist"], |run, seed| run.faults(seed, &Shape::default()));

    each_slot_of_multi_paxos_has_one_value: promise("multi-paxos")
        // Node 0 leads, and any other may take over.
        .searched(&["keep_promises", "fill_gaps"], |run| {
            let mut search = run.nodes(3).play_ms(2_000).search().in_order();
            // On links that keep their order, only a loss leaves a gap.
            search.query.budget.drops = 1;
            two_clients_of(search, 0, "append A", "append B").fires(1).late_is_gone()
        })
        .searched(&["keep_promises", "adopt_accepted"], |run| {
            let search = two_clients(run.nodes(3), (0, &["append A"]), (1, &["append B"]));
            search.fires(2).late_is_gone().states(3_000_000)
        })
        .searched(&["persist"], |run| {
            let search = two_clients(run.nodes(3), (0, &["append A"]), (1, &["append B"]));
            search.fires(2).crashes(1).in_order().late_is_gone()
        })
        .drawn((1_000, 8_000), &["keep_promises", "adopt_accepted"], |run, seed| {
            let appends = (1..20).map(|at| (at * 300, ask((at % 5) as u16, "append A")));
            run.all(appends).faults(seed, &Shape::default())
        });
}
