//! What no node knows: how far each clock really was off.

use super::{measured, true_offset_us};
use crate::clock_synchronization::ptp::{Body, Packet, Ptp, SWITCH, Volatile};
use crate::clock_synchronization::readings::{Reading, Readings, Record, signed};
use engine::sim::sorted::{SortedMap, SortedSet};
use engine::sim::{Cluster, NodeId, Transition};

/// What nobody in the network can know.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Truth {
    pub record: Record,
    /// For each exchange under way, how long its packets took on each link: the Sync to the switch and on,
    /// then the Delay_Req likewise. A packet that was copied has several times.
    pub links: SortedMap<(NodeId, u32), [Vec<i64>; 4]>,
    /// Slaves whose last answer came after a later Sync.
    pub late: SortedSet<NodeId>,
    /// The first slave that was misled by something else than links, and by how much.
    pub misled: Option<(NodeId, i64)>,
}

impl Truth {
    fn arrived(&mut self, packet: &Packet, from: NodeId, took_us: i64) {
        let first = match packet.body {
            Body::Sync(_) => 0,
            Body::DelayReq => 2,
            Body::DelayResp(_) => return,
        };
        let links = self.links.get_or_insert_with((packet.slave, packet.number), Default::default);
        links[first + usize::from(from == SWITCH)].push(took_us);
    }

    /// The part of a measurement's error that the links of its exchange don't explain.
    fn unexplained_us(&self, exchange: (NodeId, u32), error_us: i64) -> i64 {
        let mut rests = vec![2 * error_us];
        let links = self.links.get(&exchange).into_iter().flatten();
        for (times, sign) in links.zip([1, 1, -1, -1]) {
            let less = |rest: &i64| times.iter().map(|us| rest - sign * us).collect::<Vec<_>>();
            rests = rests.iter().flat_map(less).collect();
        }
        rests.into_iter().min_by_key(|rest| rest.abs()).unwrap_or(0) / 2
    }

    /// Forgets the exchanges of which no packet is left.
    fn forget(&mut self, cluster: &Cluster<'_, Ptp>) {
        let mut packets: Vec<&Packet> = cluster.messages().map(|(_, packet)| packet).collect();
        if let Some(Volatile::Switch(held)) = cluster.memory(SWITCH) {
            packets.extend(held.values().map(|held| &held.packet));
        }
        self.links.retain(|key, _| packets.iter().any(|one| (one.slave, one.number) == *key));
    }
}

pub fn readings(cluster: &Cluster<'_, Ptp>) -> Readings {
    let now_us = signed(cluster.world().now_us());
    let reading = |node: NodeId| {
        let shown_us = cluster.world().clock_us(node);
        let correction_us = match cluster.memory(node)? {
            Volatile::Master(_) => 0,
            // Its clock only measures how long packets stay.
            Volatile::Switch(_) => return None,
            Volatile::Slave(slave) => slave.correction.at(shown_us),
        };
        Some(Reading { ahead_us: shown_us + correction_us - now_us, claim_us: None })
    };
    cluster.ids().map(reading).collect()
}

pub fn observe(truth: &mut Truth, seen: &Transition<'_, Ptp>) {
    if let Some(((id, packet), flight)) = seen.delivered().zip(seen.step().message) {
        truth.arrived(packet, id.from, signed(seen.time_us().saturating_sub(flight.sent_us)));
        if let Some((node, measured)) = measured(seen) {
            let error_us = measured.offset_us - true_offset_us(seen, node);
            let error_us = truth.unexplained_us((node, packet.number), error_us);
            if error_us.abs() > 2 {
                truth.misled.get_or_insert((node, error_us));
            }
            truth.late.remove(&node);
        } else if matches!(packet.body, Body::DelayResp(_)) && id.to != SWITCH {
            truth.late.insert(id.to);
        }
    }
    if seen.step().sent.is_empty() {
        truth.forget(seen);
    }
    truth.record.take(seen.world(), || readings(seen));
}
