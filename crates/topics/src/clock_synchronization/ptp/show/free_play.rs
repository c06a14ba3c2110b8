//! What a fault does to the exchanges between the master and the clocks that follow it.

use crate::clock_synchronization::ptp::spec::truth::Truth;
use crate::clock_synchronization::ptp::spec::{reaches_master, slave, true_offset_us};
use crate::clock_synchronization::ptp::{FIRST_SLAVE, MASTER, Ptp, SWITCH};
use crate::clock_synchronization::readings::ahead;
use crate::common::absence::{absent, lost_anyway, named};
use crate::common::reach::running;
use engine::sim::free_play::{Aftermath, Fault, Work};
use engine::sim::{Cluster, Messages, NodeId};

type After<'a> = Aftermath<'a, Ptp>;

pub fn consequence(after: &After<'_>) -> Option<String> {
    match after.fault() {
        Fault::Crash(MASTER) => Some(
            "No more Syncs leave the grandmaster, so nothing checks the other clocks. Real PTP would \
             now elect another one."
                .to_owned(),
        ),
        Fault::Crash(SWITCH) => Some(
            "Every packet has to pass through the switch, so while it is down no clock can begin \
             a new measurement."
                .to_owned(),
        ),
        Fault::Crash(node) => Some(format!(
            "Node {node} loses any correction that it had. Uncorrected, it is {}. No other clock \
             depends on it.",
            uncorrected(after, node)
        )),
        Fault::Drop(_) => lost_anyway(after).or_else(|| dropped(after)),
        Fault::Cut => cut(after),
        Fault::Restart(node) if node.0 >= FIRST_SLAVE => restarted(after, node),
        _ => repaired(after),
    }
}

pub fn next_work(_: &Cluster<'_, Ptp>, _: &Truth) -> Work {
    Work::Ongoing
}

fn dropped(after: &After<'_>) -> Option<String> {
    let (_, packet) = after.dropped()?;
    let node = packet.slave;
    if let Some(obstacle) = obstacle(after, node) {
        return Some(format!(
            "Node {node} loses this exchange, and can't finish another: {obstacle}."
        ));
    }

    (slave(after, node)?.last?.number > packet.number).then(|| {
        format!(
            "Without “{}”, node {node} never had all four timestamps. Nothing is resent: it \
             measures with a later Sync.",
            packet.label()
        )
    })
}

fn cut(after: &After<'_>) -> Option<String> {
    let stranded =
        Vec::from_iter(slaves(after).filter(|node| !reaches_master(after.world(), *node)));
    if stranded.is_empty() {
        return Some(
            "The cut separates no running clock from the grandmaster, so it costs no measurement."
                .to_owned(),
        );
    }

    let who = named(after.world(), &stranded);
    if after.is_down(MASTER) || after.is_down(SWITCH) {
        return Some(format!(
            "The cut changes nothing yet: a crash has already left {who} without Syncs."
        ));
    }
    after.lost().map(|_| {
        format!(
            "Cut off from the grandmaster, {who} can't measure an offset, so any drift would go \
             uncorrected."
        )
    })
}

fn restarted(after: &After<'_>, node: NodeId) -> Option<String> {
    if let Some(obstacle) = obstacle(after, node) {
        return Some(format!(
            "Node {node} is back without a correction, and can't measure its offset: {obstacle}."
        ));
    }
    slave(after, node)?.last.map(|_| {
        format!(
            "Node {node} restarted {}. One exchange is enough to measure its offset again.",
            uncorrected(after, node)
        )
    })
}

fn repaired(after: &After<'_>) -> Option<String> {
    let linked = Vec::from_iter(slaves(after).filter(|node| reaches_master(after.world(), *node)));
    if linked.is_empty() {
        let obstacle = obstacle(after, slaves(after).next().unwrap_or(NodeId(FIRST_SLAVE)))?;
        return Some(format!("This repair isn't enough for an exchange: {obstacle}."));
    }

    let last = |cluster: &Cluster<'_, Ptp>, node: NodeId| slave(cluster, node)?.last;
    let have_measured =
        linked.iter().all(|node| last(after, *node) != last(&after.at_fault(), *node));
    have_measured.then(|| {
        format!(
            "The grandmaster's packets get through again, and one exchange gives {} a fresh offset.",
            named(after.world(), &linked)
        )
    })
}

/// What keeps a slave from the master, as a clause.
fn obstacle(after: &After<'_>, node: NodeId) -> Option<String> {
    let hops = [(node, node), (node, SWITCH), (SWITCH, MASTER)];
    hops.into_iter().find_map(|(from, to)| absent(after.world(), from, [to]))
}

/// "60 ms ahead", by its oscillator alone.
fn uncorrected(after: &After<'_>, node: NodeId) -> String {
    match true_offset_us(after, node) {
        0 => "on time".to_owned(),
        offset_us => ahead(offset_us),
    }
}

fn slaves(after: &After<'_>) -> impl Iterator<Item = NodeId> {
    running(after.world(), FIRST_SLAVE..after.nodes())
}
