//! What nobody in the cluster can know: how far clocks really are apart, and which one went back.

use super::past::Past;
use crate::clock_synchronization::discipline::Correction;
use crate::clock_synchronization::readings::{Record, signed};
use crate::clock_synchronization::synchronization::params::{self, POLL};
use crate::clock_synchronization::synchronization::{Measured, Message, Synchronization};
use crate::common::outages::Outages;
use engine::sim::sorted::{SortedMap, SortedSet};
use engine::sim::{Choice, NodeId, Transition};

type Seen<'a> = Transition<'a, Synchronization>;

/// The ghost of a run.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Truth {
    pub record: Record,
    pub past: Past,
    pub outages: Outages,
    /// Whether anybody has asked for the time. Before that, clocks may be set as one likes.
    pub has_begun: bool,
    /// Time servers whose clocks have been wrong since then.
    pub wrong: SortedSet<NodeId>,
    /// Nodes whose last answer took longer than a poll.
    pub late: SortedSet<NodeId>,
    /// Nodes whose oscillators were changed from outside, until their clocks are right again.
    pub upset: SortedSet<NodeId>,
    /// Each node's correction after its last step, and what its clock showed then.
    clocks: SortedMap<NodeId, (Correction, i64)>,
    /// The first clock that went back, and by how much.
    pub set_back: Option<(NodeId, i64)>,
    /// The first measurement that was further off than half of its delay.
    pub unbounded: Option<Mistake>,
    /// Every clock that is to be corrected has been.
    pub is_in_sync: bool,
    /// How far the worst of them was from the true time when that last came about.
    pub(super) error_in_sync_us: i64,
}

/// A measurement, and how wrong it is.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Mistake {
    pub client: NodeId,
    pub server: NodeId,
    pub error_us: i64,
    pub bound_us: i64,
    /// As measured. Only a clock that was set back makes it negative.
    pub delay_us: i64,
}

impl Truth {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Seen<'_>) {
        let (world, params) = (seen.world(), seen.params());
        self.has_begun |= !seen.step().sent.is_empty();
        self.watch_clock(seen);
        self.past.observe(seen);
        self.outages.observe(seen);
        if self.has_begun {
            let servers = (0..params::servers(params, seen.nodes())).map(NodeId);
            let now_us = signed(world.now_us());
            self.wrong.extend(servers.filter(|server| world.clock_us(*server) != now_us));
        }
        if let Some((id, Message::Answer { t1, .. })) = seen.delivered() {
            self.late.remove(&id.from);
            if world.clock_us(id.to) - t1 >= signed(params.us(POLL)) {
                self.late.insert(id.from);
            }
        }
        if let Some((measured, mistake)) = measured(seen)
            && mistake.error_us.abs()
                > mistake.bound_us + params::drifted_us(params, measured.exchange.delay_us())
        {
            self.unbounded.get_or_insert(mistake);
        }
    }

    /// Compares the acting node's clock with what it showed just before, or when it crashed.
    fn watch_clock(&mut self, seen: &Seen<'_>) {
        let Some(node) = seen.actor() else { return };
        let now_us = seen.world().clock_us(node);
        let (old, last_us) = self.clocks.get(&node).copied().unwrap_or_default();
        let before_us = match seen.step().choice {
            Choice::Restart(_) => last_us,
            Choice::ClockJump { by_us, .. } => old.read(now_us - by_us),
            _ => old.read(now_us),
        };
        let correction = match seen.memory(node) {
            Some(memory) => memory.correction,
            None if seen.crashed().is_some() => old,
            None => return,
        };
        let shown_us = correction.read(now_us);
        if shown_us < before_us && self.has_begun {
            self.set_back.get_or_insert((node, before_us - shown_us));
        }
        self.clocks.insert(node, (correction, shown_us));
    }
}

/// The exchange that this step completed, if it did, and how wrong it is.
pub fn measured(seen: &Seen<'_>) -> Option<(Measured, Mistake)> {
    let (id, Message::Answer { t3, .. }) = seen.delivered()? else { return None };
    let (server, client) = (id.from, id.to);
    let measured = *seen.memory(client)?.exchanges.get(&server)?.last()?;
    let t4 = seen.world().clock_us(client);
    // An answer that the client ignored left the last exchange as it was.
    if (measured.exchange.t3, measured.exchange.t4) != (*t3, t4) {
        return None;
    }
    let took_us = signed(seen.time_us() - seen.step().message?.sent_us);
    let error_us = measured.offset_us - (t3 + took_us - t4);
    let bound_us = measured.exchange.error_us();
    let delay_us = measured.exchange.delay_us();
    Some((measured, Mistake { client, server, error_us, bound_us, delay_us }))
}
