//! The rules, one function each.

use super::params::{HARDWARE, INTERVAL, QUEUE, RESIDENCE, STACK};
use super::{Body, Cx, FIRST_SLAVE, Held, MASTER, Measured, Packet, SWITCH, Slave, Synced, Timer};
use crate::clock_synchronization::exchange::offset_from_master_us;
use crate::clock_synchronization::readings::{signed, signed_ms};
use engine::sim::NodeId;
use engine::sim::sorted::SortedMap;

/// How fast a slave corrects its clock.
const SLEW_PPM: u32 = 83_333;

/// How long a packet was between the network card and whatever reads the clock: no time at all if that is
/// the card itself. A program reads it some time before a packet leaves, or after it has arrived.
fn wait_in_software(cx: &mut Cx<'_>) -> i64 {
    cx.rule("take a timestamp");
    if cx.on(HARDWARE) {
        return 0;
    }
    let longest_us = signed(cx.us(STACK));
    i64::from(cx.random_u32()) % (longest_us + 1)
}

fn leaves_us(cx: &mut Cx<'_>) -> i64 {
    cx.clock_us() - wait_in_software(cx)
}

fn arrives_us(cx: &mut Cx<'_>) -> i64 {
    cx.clock_us() + wait_in_software(cx)
}

/// The master sends a Sync to each slave, with the time at which it leaves.
pub fn send_syncs(number: &mut u32, cx: &mut Cx<'_>) {
    cx.rule("send Sync");
    *number += 1;
    for slave in (FIRST_SLAVE..cx.nodes()).map(NodeId) {
        let body = Body::Sync(leaves_us(cx));
        cx.send(SWITCH, Packet { slave, number: *number, request: 0, corrected_us: 0, body });
    }
    cx.set_timer(Timer::Sync, cx.us(INTERVAL));
}

/// A packet waits in the switch until those before it are through.
pub fn hold(held: &mut SortedMap<u16, Held>, packet: Packet, cx: &mut Cx<'_>) {
    cx.rule("hold a packet");
    let place = (0_u16..).find(|place| !held.contains_key(place)).unwrap_or(0);
    held.insert(place, Held { packet, since_us: cx.monotonic_us() });
    cx.set_timer_between(Timer::Forward(place), 0, cx.us(QUEUE));
}

/// A transparent clock adds the *residence time* to the correction field of each Sync and Delay_Req.
pub fn forward(held: &mut SortedMap<u16, Held>, place: u16, cx: &mut Cx<'_>) {
    let Some(Held { mut packet, since_us }) = held.remove(&place) else { return };
    cx.rule("forward a packet");
    let stayed_us = cx.monotonic_us() - since_us;
    let is_timed = !matches!(packet.body, Body::DelayResp(_));
    if is_timed && cx.on(RESIDENCE) {
        packet.corrected_us += stayed_us;
        cx.say(|| {
            format!("I held this packet for {}, and write that into it.", signed_ms(stayed_us))
        });
    }
    let to = if packet.body == Body::DelayReq { MASTER } else { packet.slave };
    cx.send(to, packet);
}

/// The slave notes when the Sync arrived, and sends a packet the other way.
pub fn ask(slave: &mut Slave, packet: Packet, t1: i64, cx: &mut Cx<'_>) {
    let Packet { number, corrected_us, .. } = packet;
    cx.rule("send Delay_Req");
    let times @ [.., request] = [t1, arrives_us(cx), leaves_us(cx)];
    slave.synced = Some(Synced { number, times, corrected_us });
    cx.send(
        SWITCH,
        Packet { slave: cx.me(), number, request, corrected_us: 0, body: Body::DelayReq },
    );
}

/// The master answers with the time at which that packet arrived, and repeats its correction field.
pub fn answer(packet: Packet, cx: &mut Cx<'_>) {
    cx.rule("send Delay_Resp");
    let body = Body::DelayResp(arrives_us(cx));
    cx.send(SWITCH, Packet { body, ..packet });
}

/// The slave knows all four timestamps, and corrects its clock.
pub fn measure(slave: &mut Slave, packet: Packet, t4: i64, cx: &mut Cx<'_>) {
    let Some(Synced { number, times: [t1, t2, t3], corrected_us }) = slave
        .synced
        .take_if(|synced| (synced.number, synced.times[2]) == (packet.number, packet.request))
    else {
        return;
    };
    cx.rule("measure the offset");
    let (times, corrections_us) = ([t1, t2, t3, t4], [corrected_us, packet.corrected_us]);
    let offset_us = offset_from_master_us(times, corrections_us);
    slave.last = Some(Measured { number, times, corrections_us, offset_us });
    cx.say(|| format!("My oscillator is at {} from the grandmaster.", signed_ms(offset_us)));
    slave.correction.slew(cx.clock_us(), -offset_us, SLEW_PPM);
}
