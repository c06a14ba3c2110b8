//! The five rules, one function each, with Lamport's words above it.

use super::params::{ASKS, BREAK_TIES, HEAR_FROM_ALL, IN_ORDER, PAUSE, WORK};
use super::{Cx, Dated, Message, Stable, This, Timer, What};
use crate::vector_clocks::stamp::Stamp;
use engine::sim::{NodeId, Outcome};

/// Waits until the node needs the resource again.
pub fn pause(cx: &mut Cx<'_>) {
    if cx.on(ASKS) {
        let pause = cx.us(PAUSE);
        cx.set_timer_between(Timer::Again, pause / 2, pause + pause / 2);
    }
}

/// Works with the resource for a while.
pub fn work(cx: &mut Cx<'_>) {
    cx.set_timer(Timer::Leave, cx.us(WORK));
}

fn send(stable: &mut Stable, to: NodeId, what: What, cx: &mut Cx<'_>) {
    let number = stable.sent.get(to);
    stable.sent.count(to);
    cx.send(to, Message { number, dated: Dated { time: stable.clock, what } });
}

/// "To request the resource, process P_i sends the message T_m:P_i requests resource to every other
/// process, and puts that message on its request queue, where T_m is the timestamp of the message"
/// (rule 1).
pub fn request(stable: &mut Stable, cx: &mut Cx<'_>) {
    if stable.request(cx.me()).is_some() {
        return;
    }
    cx.rule("request");
    stable.clock += 1;
    let own = Stamp { time: stable.clock, node: cx.me() };
    cx.say(|| format!("I ask for the resource, with stamp {own}."));
    enqueue(stable, own);
    for peer in cx.peers() {
        send(stable, peer, What::Request, cx);
    }
    enter(stable, cx);
}

fn enqueue(stable: &mut Stable, stamp: Stamp) {
    if let Err(place) = stable.queue.binary_search(&stamp) {
        stable.queue.insert(place, stamp);
    }
}

/// A message arrives. It is handled once all earlier ones of its sender are.
pub fn receive(stable: &mut Stable, from: NodeId, message: Message, cx: &mut Cx<'_>) {
    let Message { number, dated } = message;
    let due = if cx.on(IN_ORDER) {
        stable.inbox.take(from, number, dated)
    } else {
        stable.inbox.skip_to(from, number);
        vec![dated]
    };
    for Dated { time, what } in due {
        stable.clock = stable.clock.max(time) + 1;
        stable.heard.raise(from, time);
        match what {
            What::Request => acknowledge(stable, Stamp { time, node: from }, cx),
            What::Acknowledgement => {}
            What::Release => forget(stable, from, cx),
        }
    }
    enter(stable, cx);
}

/// "When process P_j receives the message T_m:P_i requests resource, it places it on its request queue
/// and sends a (timestamped) acknowledgment message to P_i" (rule 2).
fn acknowledge(stable: &mut Stable, request: Stamp, cx: &mut Cx<'_>) {
    cx.rule("acknowledge");
    enqueue(stable, request);
    cx.say(|| format!("I queue request {request}, and say that my clock shows {}.", stable.clock));
    send(stable, request.node, What::Acknowledgement, cx);
}

/// "To release the resource, process P_i removes any T_m:P_i requests resource message from its request
/// queue and sends a (timestamped) P_i releases resource message to every other process" (rule 3).
pub fn leave(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let stable = &mut *node.stable;
    if !stable.is_inside {
        return;
    }
    cx.rule("release");
    stable.is_inside = false;
    stable.clock += 1;
    stable.queue.retain(|stamp| stamp.node != cx.me());
    cx.say(|| "I release the resource.".to_owned());
    for peer in cx.peers() {
        send(stable, peer, What::Release, cx);
    }
    if !node.volatile.is_empty() {
        cx.reply(node.volatile.remove(0), Outcome::Done(stable.clock.into()));
    }
    if node.volatile.is_empty() {
        pause(cx);
    } else {
        request(stable, cx);
    }
}

/// "When process P_j receives a P_i releases resource message, it removes any T_m:P_i requests resource
/// message from its request queue" (rule 4).
fn forget(stable: &mut Stable, from: NodeId, cx: &mut Cx<'_>) {
    cx.rule("remove the request");
    stable.queue.retain(|stamp| stamp.node != from);
}

/// "Process P_i is granted the resource when the following two conditions are satisfied: (i) There is a
/// T_m:P_i requests resource message in its request queue which is ordered before any other request in
/// its queue by the relation ⇒. (ii) P_i has received a message from every other process timestamped
/// later than T_m" (rule 5).
fn enter(stable: &mut Stable, cx: &mut Cx<'_>) {
    let Some(own) = stable.request(cx.me()).filter(|_| !stable.is_inside) else { return };
    let comes_first = |other: &Stamp| {
        if cx.on(BREAK_TIES) { *other < own } else { other.time < own.time }
    };
    let is_later = |peer: NodeId| Stamp { time: stable.heard.get(peer), node: peer } > own;
    let is_first = !stable.queue.iter().any(comes_first);
    if is_first && (!cx.on(HEAR_FROM_ALL) || cx.peers().all(is_later)) {
        cx.rule("take the resource");
        stable.is_inside = true;
        cx.say(|| format!("My request {own} is first: it is my turn."));
        work(cx);
    }
}
