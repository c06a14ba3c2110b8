//! How the promises of `topics::replication` are tried.

use super::{two_clients, two_clients_of};
use crate::kit::{ask, crash, heal, partition, restart};
use crate::promises::{Promise, promise};
use faultline::check::schedule::Shape;

promises! {
    acknowledged_writes_outlive_their_leader: promise("single-leader")
        .searched(&["compare", "fence"], |run| {
            let search = two_clients_of(run.search(), 0, "write A", "write B");
            search.fires(1).crashes(1).late_is_gone().states(2_000_000)
        })
        .searched(&["wait"], |run| run.search().client(&[ask(0, "write A")]).fires(2).late_is_gone())
        .searched(&["flush"], |run| {
            run.search().client(&[ask(0, "write A")]).fires(1).crashes(2).late_is_gone()
        })
        .searched(&["cut_back"], |run| {
            let others = &["write B", "write C"];
            two_clients(run, (0, &["write A"]), (1, others)).fires(1).late_is_gone()
        })
        // The old leader is cut off with its clients.
        .drawn((50, 4_000), &["resign"], |run, _| {
            let run = run.set("wait_for", "none").excuse("acknowledged-kept").at(500, partition(&[0, 1, 1]));
            run.all((6..40).map(|at| (at * 100, ask(0, "write A"))))
        })
        .drawn((1_000, 8_000), &["compare", "fence"], |run, seed| {
            let writes = (1..60).map(|at| (at * 130, ask((at % 3) as u16, "write A")));
            run.all(writes).faults(seed, &Shape::default())
        });

    baskets_agree_and_lose_no_write_unseen: promise("multi-leader")
        .searched(&["vectors", "same"], |run| {
            let search = run.search().client(&[ask(1, "add salt")]);
            two_clients_of(search, 0, "add milk", "remove salt").fires(1)
        })
        .drawn((500, 8_000), &["vectors", "same"], |run, seed| run.faults(seed, &Shape::default()));

    reads_see_what_a_quorum_has_stored: promise("leaderless")
        .searched(&[], |run| {
            // Clocks stand still in a search, so only writes at one node get stamps in their order.
            let search = run.nodes(3).search().client(&[ask(0, "write B"), ask(1, "read")]);
            search.client(&[ask(0, "write A")]).late_is_gone()
        })
        .searched(&["strict"], |run| {
            let search = run.search().client(&[ask(3, "write A")]).client(&[ask(0, "read")]);
            search.fires(1).late_is_gone()
        })
        .drawn((20, 8_000), &["handoff"], |run, _| {
            let run = run.set("strict", false).set("anti_entropy", false);
            let apart = run.at(100, partition(&[0, 0, 1, 1, 1])).at(200, ask(3, "write A"));
            apart.at(1_500, heal())
        })
        .drawn((20, 8_000), &["read_repair"], |run, _| {
            let run = run.set("anti_entropy", false).at(100, crash(2)).at(200, ask(0, "write A"));
            run.at(900, restart(2)).all((2..16).map(|at| (at * 500, ask(0, "read"))))
        })
        .drawn((20, 8_000), &["anti_entropy"], |run, _| {
            run.at(100, crash(2)).at(200, ask(0, "write A")).at(900, restart(2))
        });

    a_chain_has_one_history: promise("chain")
        .searched(&["resend"], |run| {
            let search = run.nodes(4).search().fires(1).crashes(1).late_is_gone();
            two_clients_of(search, 0, "write A", "write B")
        })
        .searched(&["complete"], |run| {
            let search = run.nodes(4).search().client(&[ask(0, "write A")]);
            search.client(&[ask(0, "read"), ask(2, "read")])
        })
        .searched(&["complete"], |run| {
            let run = run.nodes(4).set("any_reads", true);
            let search = run.search().client(&[ask(0, "write A")]);
            search.client(&[ask(0, "read"), ask(1, "read")]).client(&[ask(2, "read")])
        })
        // The tail is cut off with its clients.
        .drawn((50, 5_000), &["lease"], |run, _| {
            let run = run.nodes(4).at(500, partition(&[0, 0, 1, 0]));
            run.at(2_500, ask(0, "write A")).at(4_000, ask(2, "read"))
        });

    the_newest_version_of_a_key_stays: promise("merkle")
        .searched(&["newer"], |run| {
            let search = run.set("keys", "16").set("wrong", 0).search().fires(2);
            two_clients_of(search, 0, "write 1", "write 2").client(&[ask(1, "write 1")])
        })
        .drawn((50, 8_000), &["newer"], |run, seed| {
            run.set("keys", "64").set("wrong", 5).faults(seed, &Shape::default())
        });
}
