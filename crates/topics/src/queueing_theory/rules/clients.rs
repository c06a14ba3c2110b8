//! Where customers come from: gaps between arrivals, drawn one at a time. Knows no server.

use crate::queueing_theory::Cx;
use crate::queueing_theory::law::{exponential, unit};
use crate::queueing_theory::params::{self, ARRIVALS_PER_MIN, Arrivals, BURST, BURST_TIMES};
use crate::queueing_theory::state::{Clients, DISPATCHER, Message, Timer};

/// Most silences in a row without an arrival in between.
const SILENCES_MAX: u32 = 64;

/// The first customer is expected.
pub fn start(cx: &mut Cx<'_>) -> Clients {
    let mut clients = Clients::default();
    expect_next(&mut clients, cx);
    clients
}

/// A customer arrives, and the next is expected.
pub fn arrive(clients: &mut Clients, cx: &mut Cx<'_>) {
    send(clients, cx);
    expect_next(clients, cx);
}

/// Many customers arrive at once.
pub fn burst(clients: &mut Clients, customers: u32, cx: &mut Cx<'_>) {
    cx.say(|| format!("{customers} requests arrive together."));
    (0..customers).for_each(|_| send(clients, cx));
}

fn send(clients: &mut Clients, cx: &mut Cx<'_>) {
    cx.rule("arrive");
    clients.sent = clients.sent.wrapping_add(1);
    cx.send(DISPATCHER, Message::Arrival { number: clients.sent });
}

fn expect_next(clients: &mut Clients, cx: &mut Cx<'_>) {
    cx.rule("draw the next gap");
    let exact_us = 60e6 / f64::from(cx.params().count(ARRIVALS_PER_MIN));
    // Stored runs rest on whole microseconds, which would add up to 0.5% to a high rate.
    let mean_us = if params::is_high_rate(cx.params()) { exact_us } else { libm::floor(exact_us) };
    let gap_us = match params::arrivals(cx.params()) {
        Arrivals::Poisson => (exponential(&mut unit(cx)) * mean_us + 0.5) as u64,
        Arrivals::Even => (mean_us + 0.5) as u64,
        Arrivals::Bursts => gap_in_bursts(clients, mean_us, cx),
    };
    cx.set_timer(Timer::Arrival, gap_us);
}

/// The gap of an interrupted Poisson process (Kuczura, "The Interrupted Poisson Process as an
/// Overflow Process", Bell System Technical Journal 52(3), 1973): bursts and silences of
/// exponential length by turns, and arrivals in bursts only.
fn gap_in_bursts(clients: &mut Clients, mean_us: f64, cx: &mut Cx<'_>) -> u64 {
    let times = f64::from(cx.params().count(BURST_TIMES));
    let burst_us = cx.us(BURST) as f64;
    let mut draw = unit(cx);
    let mut gap_us = 0.0;
    for _ in 0..SILENCES_MAX {
        let next_us = exponential(&mut draw) * mean_us / times;
        if next_us <= clients.burst_left_us as f64 {
            clients.burst_left_us -= next_us as u64;
            return (gap_us + next_us + 0.5) as u64;
        }
        gap_us += clients.burst_left_us as f64 + exponential(&mut draw) * burst_us * (times - 1.0);
        clients.burst_left_us = (exponential(&mut draw) * burst_us) as u64;
    }
    gap_us as u64
}
