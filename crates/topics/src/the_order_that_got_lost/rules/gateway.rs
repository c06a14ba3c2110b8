//! The gateway admits requests and spreads them over the two services.

use crate::rate_limiting::limits::{self, Limit, Limiter, State};
use crate::the_order_that_got_lost::message::{Answer, Message, Request, RequestId, Response};
use crate::the_order_that_got_lost::params::{HEALTH_CHECKS, LEAST_REQUESTS, RATE_LIMIT};
use crate::the_order_that_got_lost::{
    Account, CRAWLER, CUSTOMERS, Cx, SERVICES, STEPS, Timer, recent, zone,
};
use engine::sim::NodeId;
use engine::sim::sorted::SortedMap;

pub const SWEEP_US: u64 = 250_000;
/// An unanswered request stops counting as open after this many sweeps.
const SWEEPS_MAX: u8 = 4;
const MISSED_PINGS_MAX: u8 = 2;
const LIMIT: Limit = Limit::new(4, 1_000_000);

/// The service that got each request of a customer.
pub type AccessLog = SortedMap<Account, [Option<NodeId>; STEPS]>;

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Gateway {
    /// Unanswered pings by zone, including the one in flight.
    pub missed_pings: [u8; 2],
    /// Unanswered requests by zone, each with its age in sweeps.
    pub open: [Vec<(RequestId, u8)>; 2],
    buckets: SortedMap<Account, State>,
    turn: usize,
}

impl Gateway {
    pub fn route(&mut self, log: &mut AccessLog, request: &Request, cx: &mut Cx<'_>) {
        cx.rule("route a request");
        let RequestId { account, step } = request.id;
        let service = self.pick(cx);
        if account != CRAWLER {
            // A copy made by the network is dropped, as the customer's TCP connection would drop it.
            let entry = recent(log, account).and_then(|steps| steps.get_mut(step as usize));
            let Some(entry @ None) = entry else { return };
            *entry = Some(service);
        }
        if cx.on(RATE_LIMIT) && !self.take_token(account, cx.monotonic_us()) {
            return cx.send(CUSTOMERS, request.respond(Answer::Error));
        }
        self.turn = 1 - zone(service);
        self.open[zone(service)].push((request.id, 0));
        cx.send(service, Message::Request(*request));
    }

    /// Round robin, unless the other service is healthier or less busy.
    fn pick(&self, cx: &Cx<'_>) -> NodeId {
        let cost = |zone: usize| {
            let is_suspected = cx.on(HEALTH_CHECKS) && self.missed_pings[zone] > MISSED_PINGS_MAX;
            (is_suspected, if cx.on(LEAST_REQUESTS) { self.open[zone].len() } else { 0 })
        };
        let other = 1 - self.turn;
        SERVICES[if cost(other) < cost(self.turn) { other } else { self.turn }]
    }

    fn take_token(&mut self, account: Account, now_us: i64) -> bool {
        // A full bucket is the same as none.
        self.buckets.retain(|_, bucket| bucket.remaining(now_us, &LIMIT) < LIMIT.burst);
        let full = || State::new(Limiter::TokenBucket, now_us, &LIMIT);
        self.buckets.get_or_insert_with(account, full).ask(now_us, &LIMIT) == limits::Answer::Pass
    }

    pub fn forward(&mut self, response: &Response, cx: &mut Cx<'_>) {
        for open in &mut self.open {
            open.retain(|(id, _)| *id != response.id);
        }
        cx.send(CUSTOMERS, Message::Response(response.clone()));
    }

    pub fn sweep(&mut self, cx: &mut Cx<'_>) {
        cx.rule("check on the services");
        for service in SERVICES {
            self.open[zone(service)].retain_mut(|(_, age)| {
                *age += 1;
                *age < SWEEPS_MAX
            });
            if cx.on(HEALTH_CHECKS) {
                let missed = &mut self.missed_pings[zone(service)];
                *missed = missed.saturating_add(1);
                cx.send(service, Message::Ping);
            }
        }
        cx.set_timer(Timer::Sweep, SWEEP_US);
    }
}
