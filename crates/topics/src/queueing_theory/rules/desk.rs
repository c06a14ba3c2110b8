//! The dispatcher sends customers to servers: at random, in turn, to the shortest queue, to the best
//! of d, or from one shared queue.
//!
//! It does not see the servers' queues. It counts the customers that it sent to each server and that
//! are not done, as most load balancers do ("least connections").

use super::station;
use crate::queueing_theory::Cx;
use crate::queueing_theory::meter::{Meter, Visit};
use crate::queueing_theory::params::{
    self, COMPARED, COUNT_ERRORS, Dispatch, FRESH, LOOK, REFUSE, ROOM, SERVICE, STALE,
};
use crate::queueing_theory::state::{
    Customer, Decision, Desk, FIRST_SERVER, Message, Timer, server,
};
use engine::sim::{NodeId, Params};

/// How long an error counts as an open request.
const ERROR_PENALTY_US: i64 = 1_000_000;
/// The dispatcher gives up on a silent server after this many mean service times.
const TIMEOUT_SERVICES: u64 = 300;
/// The most customers inside at a high rate. A recorded run copies a queue at each step, so an
/// overload would bring the page to a halt within seconds.
pub const INSIDE_MAX: u32 = 2_000;

/// How long a server that has customers may be silent, in microseconds.
pub fn timeout_us(params: &Params) -> u64 {
    TIMEOUT_SERVICES * params.us(SERVICE)
}

/// It starts, and assumes that all servers are free.
pub fn start(cx: &mut Cx<'_>) -> Desk {
    let servers = usize::from(cx.nodes().saturating_sub(FIRST_SERVER));
    let mut desk = Desk { sent: vec![0; servers], seen: vec![0; servers], ..Desk::default() };
    measure(&mut desk, cx);
    cx.set_timer(Timer::Look, cx.us(STALE));
    desk
}

/// Begins a measurement, with the customers who are inside.
pub fn measure(desk: &mut Desk, cx: &mut Cx<'_>) {
    let mut silent_us = std::mem::take(&mut desk.meter.silent_us);
    silent_us.resize(desk.sent.len(), 0);
    desk.meter = Meter::begin(params::measured(cx.params()), desk.meter.inside, cx.monotonic_us());
    desk.meter.silent_us = silent_us;
    desk.handovers = (0, 0);
}

/// Updates the counts that the dispatcher sees if they are not fresh.
pub fn look(desk: &mut Desk, cx: &mut Cx<'_>) {
    expire_errors(desk, cx);
    write_off(desk, cx);
    desk.seen.clone_from(&desk.sent);
    cx.set_timer(Timer::Look, cx.us(STALE));
}

/// A message has come: if it is from a server, that server is not silent.
pub fn hear(desk: &mut Desk, from: NodeId) {
    if from.0 >= FIRST_SERVER
        && let Some(silent_us) = desk.meter.silent_us.get_mut(position(from))
    {
        *silent_us = 0;
    }
}

/// Gives up on the customers of a server that has been silent for too long. Otherwise one lost
/// message would take a server from a shared queue for good.
fn write_off(desk: &mut Desk, cx: &mut Cx<'_>) {
    let mut inside = desk.queue.len();
    for at in 0..desk.sent.len() {
        let open = customers_at(desk, server(at));
        let Some(silent_us) = desk.meter.silent_us.get_mut(at) else { continue };
        let is_late = open > 0 && *silent_us >= timeout_us(cx.params());
        *silent_us = if open == 0 || is_late { 0 } else { *silent_us + cx.us(STALE) };
        if is_late {
            cx.rule("give up on a silent server");
            release(desk, server(at), open, cx);
        } else {
            inside += open as usize;
        }
    }
    let lost = desk.meter.inside.saturating_sub(u32::try_from(inside).unwrap_or(u32::MAX));
    if lost > 0 {
        desk.meter.gone(lost, cx.monotonic_us());
    }
}

pub fn handle_arrival(desk: &mut Desk, number: u32, cx: &mut Cx<'_>) {
    if desk.meter.settings != params::measured(cx.params()) {
        measure(desk, cx);
    }
    expire_errors(desk, cx);
    let now_us = cx.monotonic_us();
    desk.meter.came(now_us);
    if desk.meter.inside > INSIDE_MAX && params::is_high_rate(cx.params()) {
        cx.say(|| format!("The playground is full, so request {number} is turned away."));
        desk.meter.has_overflowed = true;
        desk.meter.refused += 1;
        return desk.meter.gone(1, now_us);
    }

    desk.came = desk.came.wrapping_add(1);
    let customer =
        Customer { number, came_us: now_us, joined_us: now_us, order: desk.came, waited_us: 0 };
    if params::dispatch(cx.params()) != Dispatch::Shared {
        let to = choose(desk, number, cx);
        return send(desk, to, customer, cx);
    }
    desk.decision = None;
    let room = cx.params().count(ROOM);
    if room > 0 && desk.meter.inside > room {
        if cx.on(REFUSE) {
            cx.rule("turn a request away");
            cx.say(|| {
                format!("{room} requests are in the system, so request {number} is turned away.")
            });
            desk.meter.refused += 1;
            return desk.meter.gone(1, now_us);
        }
        desk.beyond_room = Some(number);
    }
    cx.rule("wait in the shared queue");
    match free_server(desk, cx) {
        Some(free) => send(desk, free, customer, cx),
        None => {
            cx.say(|| format!("No server is free, so request {number} waits here."));
            desk.queue.push_back(customer);
        }
    }
}

/// Any free server.
fn free_server(desk: &Desk, cx: &mut Cx<'_>) -> Option<usize> {
    let free = desk.sent.iter().filter(|sent| **sent == 0).count();
    let chosen = if free > 1 { cx.choose(u32::try_from(free).unwrap_or(1)) as usize } else { 0 };
    desk.sent.iter().enumerate().filter(|(_, sent)| **sent == 0).map(|(at, _)| at).nth(chosen)
}

fn send(desk: &mut Desk, to: usize, customer: Customer, cx: &mut Cx<'_>) {
    if let Some(sent) = desk.sent.get_mut(to) {
        *sent += 1;
    }
    let waited_us = u64::try_from(cx.monotonic_us() - customer.joined_us).unwrap_or(0);
    cx.send(
        server(to),
        Message::Serve { number: customer.number, came_us: customer.came_us, waited_us },
    );
}

/// Chooses a server for a customer that may not wait here.
fn choose(desk: &mut Desk, number: u32, cx: &mut Cx<'_>) -> usize {
    cx.rule("choose a server");
    let servers = u32::try_from(desk.sent.len()).unwrap_or(1).max(1);
    let dispatch = params::dispatch(cx.params());
    let compared = match dispatch {
        Dispatch::Shortest => servers,
        Dispatch::BestOf => cx.params().count(COMPARED).min(servers),
        Dispatch::Random | Dispatch::RoundRobin | Dispatch::Shared => 1,
    };
    if compared == 1 {
        desk.decision = None;
        if dispatch == Dispatch::RoundRobin {
            let turn = desk.turn % servers;
            desk.turn = (turn + 1) % servers;
            return turn as usize;
        }
        return cx.choose(servers) as usize;
    }
    let candidates = candidates(servers, compared, cx);
    let is_fresh = cx.on(FRESH);
    let counts = |at: &u32| {
        let counts = if is_fresh { &desk.sent } else { &desk.seen };
        counts.get(*at as usize).copied().unwrap_or(0)
    };
    let shortest = candidates.iter().map(counts).min().unwrap_or(0);
    let equal: Vec<u32> = if cx.on(LOOK) {
        candidates.iter().copied().filter(|at| counts(at) == shortest).collect()
    } else {
        candidates.clone()
    };
    let pick = if equal.len() > 1 {
        cx.choose(u32::try_from(equal.len()).unwrap_or(1)) as usize
    } else {
        0
    };
    let to = equal.get(pick).copied().unwrap_or(0);
    let had = |at: u32| desk.sent.get(at as usize).copied().unwrap_or(0);
    let best = candidates.iter().copied().min_by_key(|at| had(*at)).unwrap_or(to);
    let (had, least) = (had(to), had(best));
    let herd = match desk.decision {
        Some(last) if last.to == to && had > least => last.herd + 1,
        _ => u32::from(had > least),
    };
    desk.decision = Some(Decision { number, to, had, least, best, herd });
    to as usize
}

/// The servers to compare: all of them, or some picked at random.
fn candidates(servers: u32, compared: u32, cx: &mut Cx<'_>) -> Vec<u32> {
    if compared >= servers {
        return (0..servers).collect();
    }
    let mut chosen: Vec<u32> = Vec::with_capacity(compared as usize);
    for taken in 0..compared {
        // The place among those that are left. `chosen` is sorted, so each one up to there moves it
        // on.
        let mut at = cx.choose(servers - taken);
        let mut place = 0;
        while chosen.get(place).is_some_and(|other| *other <= at) {
            at += 1;
            place += 1;
        }
        chosen.insert(place, at);
    }
    chosen
}

/// A customer is done, and the server may be free.
pub fn handle_done(desk: &mut Desk, from: NodeId, visit: Visit, cx: &mut Cx<'_>) {
    cx.rule("count who has left");
    let now_us = cx.monotonic_us();
    let inside_us = u64::try_from(now_us - visit.came_us).unwrap_or(0);
    desk.handovers.0 += 1;
    desk.handovers.1 += inside_us.saturating_sub(visit.waited_us + visit.served_us);
    desk.meter.done(visit, now_us);
    release(desk, from, 1, cx);
}

/// A server turned a customer away.
pub fn handle_full(desk: &mut Desk, from: NodeId, cx: &mut Cx<'_>) {
    desk.meter.refused += 1;
    desk.meter.gone(1, cx.monotonic_us());
    release(desk, from, 1, cx);
}

/// A recent error counts as an open request, so that a server that fails fast looks busy (Beyer et
/// al., Site Reliability Engineering, 2016, chapter 20).
pub fn handle_error(desk: &mut Desk, from: NodeId, came_us: i64, cx: &mut Cx<'_>) {
    cx.rule("count an error");
    // The healthy time before the first error would dilute the error rate.
    if desk.meter.failed == 0 {
        measure(desk, cx);
    }
    desk.meter.fail(came_us, cx.monotonic_us());
    if cx.on(COUNT_ERRORS) {
        desk.errors.push_back((from, cx.monotonic_us() + ERROR_PENALTY_US));
    } else {
        release(desk, from, 1, cx);
    }
}

fn expire_errors(desk: &mut Desk, cx: &mut Cx<'_>) {
    while let Some(&(server, until_us)) = desk.errors.front()
        && until_us <= cx.monotonic_us()
    {
        desk.errors.pop_front();
        release(desk, server, 1, cx);
    }
}

/// A server is back from a crash, and its customers are gone.
pub fn handle_ready(desk: &mut Desk, from: NodeId, cx: &mut Cx<'_>) {
    let lost = customers_at(desk, from);
    cx.say(|| format!("Node {from} is back, and {lost} requests that were sent there are lost."));
    desk.meter.gone(lost, cx.monotonic_us());
    release(desk, from, lost, cx);
}

/// The open requests of a server, without its recent errors.
pub fn customers_at(desk: &Desk, server: NodeId) -> u32 {
    let errors = desk.errors.iter().map(|(from, _)| u32::from(*from == server)).sum();
    desk.sent.get(position(server)).map_or(0, |sent| sent.saturating_sub(errors))
}

/// Closes open requests of a server, which may free it for the shared queue.
fn release(desk: &mut Desk, server: NodeId, count: u32, cx: &mut Cx<'_>) {
    let at = position(server);
    if let Some(sent) = desk.sent.get_mut(at) {
        *sent = sent.saturating_sub(count);
        hand_over(desk, at, cx);
    }
}

pub fn position(server: NodeId) -> usize {
    usize::from(server.0.saturating_sub(FIRST_SERVER))
}

/// A free server gets the next customer of a shared queue.
fn hand_over(desk: &mut Desk, at: usize, cx: &mut Cx<'_>) {
    if desk.sent.get(at) != Some(&0) {
        return;
    }
    if let Some(customer) = station::next_customer(&mut desk.queue, &mut desk.overtook, cx) {
        send(desk, at, customer, cx);
    }
}
