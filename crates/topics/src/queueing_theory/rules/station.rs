//! A server: it serves one customer at a time, and the others wait in its queue.

use crate::queueing_theory::Cx;
use crate::queueing_theory::law::unit;
use crate::queueing_theory::params::{self, Dispatch, IN_ORDER, REFUSE, ROOM, SERVICE};
use crate::queueing_theory::state::{Customer, DISPATCHER, Message, Stable, Station, Timer};
use std::collections::VecDeque;

pub fn handle_serve(
    station: &mut Station,
    stable: &Stable,
    number: u32,
    came_us: i64,
    waited_us: u64,
    cx: &mut Cx<'_>,
) {
    if stable.is_failing {
        cx.rule("answer with an error");
        return cx.send(DISPATCHER, Message::Error { number, came_us });
    }
    let room = cx.params().count(ROOM);
    // With a shared queue the dispatcher minds the room.
    let is_shared = params::dispatch(cx.params()) == Dispatch::Shared;
    if room > 0 && !is_shared && station.present() >= room {
        if cx.on(REFUSE) {
            cx.rule("turn a request away");
            station.refused += 1;
            cx.say(|| format!("{room} requests are here, so request {number} is turned away."));
            return cx.send(DISPATCHER, Message::Full { number });
        }
        station.beyond_room = Some(number);
    }
    station.came = station.came.wrapping_add(1);
    let customer =
        Customer { number, came_us, joined_us: cx.monotonic_us(), order: station.came, waited_us };
    if station.serving.is_some() {
        cx.rule("wait in the server's queue");
        cx.say(|| format!("Request {number} waits, with {} ahead.", station.queue.len() + 1));
        station.queue.push_back(customer);
    } else {
        serve(station, stable, customer, cx);
    }
}

fn serve(station: &mut Station, stable: &Stable, customer: Customer, cx: &mut Cx<'_>) {
    cx.rule("serve a request");
    let mean_us = cx.us(SERVICE) * 100 / u64::from(stable.percent.max(1));
    let service_us = params::law(cx.params()).draw_us(mean_us, unit(cx));
    cx.say(|| {
        format!(
            "Request {} is served; it will take {}.{} ms.",
            customer.number,
            service_us / 1_000,
            service_us / 100 % 10
        )
    });
    station.serving = Some((customer, cx.monotonic_us()));
    cx.set_timer(Timer::Service, service_us);
}

/// The service ends, and the next customer is served.
pub fn finish(station: &mut Station, stable: &Stable, cx: &mut Cx<'_>) {
    let Some((customer, since_us)) = station.serving.take() else { return };
    cx.rule("take the next request");
    station.served += 1;
    let between_us = |from_us: i64, to_us: i64| u64::try_from(to_us - from_us).unwrap_or(0);
    let waited_us = customer.waited_us + between_us(customer.joined_us, since_us);
    let served_us = between_us(since_us, cx.monotonic_us());
    cx.send(
        DISPATCHER,
        Message::Done { number: customer.number, came_us: customer.came_us, waited_us, served_us },
    );
    if let Some(customer) = next_customer(&mut station.queue, &mut station.overtook, cx) {
        serve(station, stable, customer, cx);
    }
}

/// Takes the next customer out of a queue, and notes who overtook whom.
pub fn next_customer(
    queue: &mut VecDeque<Customer>,
    overtook: &mut Option<(u32, u32)>,
    cx: &Cx<'_>,
) -> Option<Customer> {
    let next = if cx.on(IN_ORDER) { queue.pop_front() } else { queue.pop_back() };
    let customer = next?;
    *overtook = queue
        .front()
        .filter(|first| first.order < customer.order)
        .map(|first| (customer.number, first.number));
    Some(customer)
}
