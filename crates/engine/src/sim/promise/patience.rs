//! How long work may go without a success before the reader is told.

use super::Tries;
use crate::sim::{Choice, Clock, Event, Intervention, NodeId};

/// The least time that work gets, in microseconds, unless its promise allows less.
pub(super) const SECOND_US: u64 = 1_000_000;
/// Work that needs no timer succeeds within this many round trips.
const TRIPS: u64 = 4;
/// How many of the latest arrivals show which links are in use.
const LINKS_KEPT: usize = 8;

#[derive(Clone, Default)]
pub(super) struct Patience {
    /// The senders and receivers of the messages that arrived last, the latest first.
    links: [Option<(NodeId, NodeId)>; LINKS_KEPT],
    /// When the reader last did anything but make a request.
    pub(super) changed_us: u64,
    /// When a message was last lost, or a fault began or ended.
    pub(super) disturbed_us: Option<u64>,
}

impl Patience {
    pub(super) fn take_in(&mut self, event: &Event) {
        if let Some(Choice::Deliver(id)) = event.choice()
            && id.from != id.to
        {
            self.links.rotate_right(1);
            self.links[0] = Some((id.from, id.to));
        }
        if event.by_hand && !matches!(event.choice(), Some(Choice::Command { .. })) {
            self.changed_us = event.time_us;
        }
        if is_fault_or_repair(event) || matches!(event.choice(), Some(Choice::Drop(_))) {
            self.disturbed_us = Some(event.time_us);
        }
    }

    /// These tries, with the round trips as the network is now.
    pub(super) fn tries(&self, clock: &Clock, count: u32) -> Tries {
        let median_us = |from, to| clock.network().conditions(from, to).latency.draw(u64::MAX / 2);
        let trip_us = |&(from, to): &(NodeId, NodeId)| median_us(from, to) + median_us(to, from);
        let trips_us = || self.links.iter().flatten().map(trip_us);
        Tries {
            count,
            fastest_trip_us: trips_us().min().unwrap_or(0),
            slowest_trip_us: trips_us().max().unwrap_or(0),
        }
    }

    /// The longest wait that messages alone explain, but at least a second.
    pub(super) fn brief_us(&self, clock: &Clock) -> u64 {
        SECOND_US.max(TRIPS * self.tries(clock, 0).slowest_trip_us)
    }
}

/// Whether the reader has stopped a node, a link, or a message, or has ended that.
pub(super) fn is_fault_or_repair(event: &Event) -> bool {
    use Choice::{Crash, Cut, Drop, Heal, Mend, Partition, Pause, Restart, Resume, Wipe};
    event.by_hand
        && matches!(
            event.what,
            Intervention::Do(Crash(_) | Restart(_) | Pause(_) | Resume(_) | Wipe(_))
                | Intervention::Do(Cut { .. } | Mend { .. } | Partition(_) | Heal | Drop(_))
                | Intervention::Hold(_)
        )
}

/// A wait in whole seconds, or in tenths below one: "3 s".
pub(super) fn seconds(time_us: u64) -> String {
    match time_us / SECOND_US {
        0 => format!("0.{} s", (time_us * 10 / SECOND_US).max(1)),
        whole => format!("{whole} s"),
    }
}
