//! How the promise of the seat's sale is tried.

use crate::kit::ask;
use crate::promises::{Promise, promise};
use crate::raft_seat::settled;
use faultline::check::schedule::Shape;

promises! {
    a_seat_in_a_log_has_one_owner: promise("raft-seat")
        .searched(&["decide_in_order"], |run| {
            let search = settled(run.nodes(2)).search().client(&[ask(0, "claim Ann")]);
            search.client(&[ask(0, "claim Bob")]).duplicates(1)
        })
        .drawn((200, 7_000), &[], |run, seed| {
            run.nodes(2 + (seed % 4) as u16).faults(seed, &Shape::default())
        });
}
