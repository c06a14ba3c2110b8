//! Whether customers meet the wait target. Those who never get served count too: a measurement of the
//! served alone looks best when the servers are dead.

use super::{desk, stations};
use crate::common::text::seconds_as_ms;
use crate::queueing_theory::Queueing;
use crate::queueing_theory::params::{self, Dispatch, SERVICE, TARGET};
use crate::queueing_theory::rules::desk::INSIDE_MAX;
use crate::queueing_theory::state::{CLIENTS, Customer, DISPATCHER, Desk, FIRST_SERVER, Message};
use engine::sim::numbers::number;
use engine::sim::{Bindings, Cluster, NodeId, Observation, Params, Status, Transition, World};

/// The target is judged each time that this many more customers have been served.
pub const JUDGED: u64 = 1_000;
/// The least and the most customers that it takes for a line to count as long.
const LONG: (u64, u64) = (10, 50);

/// What the dispatcher's measurement does not show.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Unserved {
    /// When the measurement began.
    since_us: i64,
    /// Customers lost since then, in the network or in a crash.
    pub lost: u64,
    /// Whether a line has grown long, and has not yet shrunk to a quarter of that.
    is_backed_up: bool,
}

impl Unserved {
    /// Takes in a step, in which so many customers were lost.
    pub fn observe(&mut self, seen: &Transition<'_, Queueing>, lost: u64, longest: usize) {
        if let Some(desk) = desk(seen).filter(|desk| desk.meter.since_us != self.since_us) {
            self.since_us = desk.meter.since_us;
            // A restart begins a measurement too, but does not make up for the outage.
            if seen.started().is_none() {
                self.lost = 0;
            }
        }
        self.lost += lost;
        let share = if self.is_backed_up { 4 } else { 1 };
        self.is_backed_up = share * longest as u64 >= long_line(seen);
    }
}

/// The length of a line whose last customer will wait twice as long as the target allows.
fn long_line(cluster: &Cluster<'_, Queueing>) -> u64 {
    let params = cluster.params();
    let is_shared = params::dispatch(params) == Dispatch::Shared;
    let servers = if is_shared { cluster.nodes().saturating_sub(FIRST_SERVER) } else { 1 };
    (2 * u64::from(servers) * params.us(TARGET) / params.us(SERVICE).max(1)).clamp(LONG.0, LONG.1)
}

/// The quantile that the target is about, of the waits of those who were served, in microseconds.
pub fn measured_wait_us(desk: &Desk, params: &Params) -> Option<f64> {
    let (share, ..) = params::target(params);
    desk.meter.waits.settled().quantile(share).map(|wait| wait.value)
}

/// Says so if that wait is over the target now. The next judgment may be minutes away.
pub fn shortfall(cluster: &Cluster<'_, Queueing>) -> Option<String> {
    if desk(cluster)?.meter.has_overflowed {
        let most = number(INSIDE_MAX.into());
        return Some(format!("The queue outgrew the playground's {most} places"));
    }

    let (_, name, target_s) = params::target(cluster.params());
    let wait_s = measured_wait_us(desk(cluster)?, cluster.params())? / 1e6;
    (wait_s > target_s).then(|| format!("The {name} wait so far is over the target"))
}

/// Why the next judgment of the target can't be waited for in good faith.
pub fn why_behind(world: &World) -> Option<&'static str> {
    let Unserved { lost, is_backed_up, .. } = world.ghost::<Queueing>()?.unserved;
    let (failed, arrived) =
        desk(&world.cluster()).map_or((0, 0), |desk| (desk.meter.failed, desk.meter.arrived));
    let (share, ..) = params::target(world.params());
    if (lost + failed) as f64 > (1.0 - share) * arrived.max(JUDGED) as f64 {
        Some(if lost >= failed {
            "lost requests count against the target"
        } else {
            "requests have got errors"
        })
    } else if lost > 0 && is_losing(world) {
        Some("requests can't reach their server")
    } else if is_losing_answers(world) {
        Some("a server's answers don't reach the load balancer")
    } else {
        is_backed_up.then_some("a long queue has built up")
    }
}

/// Whether requests keep going to a server whose answers are lost.
fn is_losing_answers(world: &World) -> bool {
    let mut servers = (FIRST_SERVER..world.nodes()).map(NodeId);
    let is_mute = |server| world.is_cut(server, DISPATCHER) && !world.is_cut(DISPATCHER, server);
    if is_blind(world.params()) { servers.any(is_mute) } else { servers.all(is_mute) }
}

/// Whether the dispatcher chooses servers without a look at its counts.
pub fn is_blind(params: &Params) -> bool {
    match params::dispatch(params) {
        Dispatch::Random | Dispatch::RoundRobin => true,
        Dispatch::Shortest | Dispatch::BestOf => !params.on(params::LOOK),
        Dispatch::Shared => false,
    }
}

/// Whether new customers keep running into a crash or a cut. A dispatcher that goes by its counts steers
/// around a silent server, if it has another.
pub fn is_losing(world: &World) -> bool {
    let is_closed = |from, to| world.status(to) == Status::Down || world.is_cut(from, to);
    let servers = FIRST_SERVER..world.nodes();
    let closed = servers.clone().filter(|server| is_closed(DISPATCHER, NodeId(*server))).count();

    world.status(CLIENTS) == Status::Up
        && (is_closed(CLIENTS, DISPATCHER)
            || closed == servers.len()
            || is_blind(world.params()) && closed > 0)
}

/// Customers of this measurement who are still in line, and have waited longer than the target.
fn overdue(cluster: &Cluster<'_, Queueing>, desk: &Desk) -> u64 {
    let lines = stations(cluster).map(|(id, station)| (id, &station.queue));
    let count = lines.chain([(DISPATCHER, &desk.queue)]).map(|(id, line)| {
        let is_overdue = |customer: &&Customer| {
            let here_us = u64::try_from(cluster.world().monotonic_us(id) - customer.joined_us);
            customer.came_us >= desk.meter.since_us
                && customer.waited_us + here_us.unwrap_or(0) > cluster.params().us(TARGET)
        };
        line.iter().filter(is_overdue).count() as u64
    });
    count.sum()
}

/// `target-met` and `target-missed`, when a round number of customers has been served.
pub fn judged(seen: &Observation<'_, Queueing>, is_met: bool) -> Option<Bindings> {
    let (_, Message::Done { .. }) = seen.delivered()? else { return None };
    let desk = desk(seen).filter(|desk| desk.meter.served.is_multiple_of(JUDGED))?;
    // The playground's own bound keeps the waits short, which is no merit of the servers.
    if is_met && desk.meter.has_overflowed {
        return None;
    }
    let (share, name, target_s) = params::target(seen.params());
    let (served, waits) = (desk.meter.served, desk.meter.waits.settled());
    let wait_s = |share| waits.quantile(share).map(|wait| wait.value / 1e6);
    let of_served_s = wait_s(share)?;
    let misses = seen.ghost().unserved.lost + desk.meter.failed + overdue(seen, desk);
    // The misses are the longest waits of all, so the quantile moves up among the served.
    let among_served = share * ((served + misses) as f64 / served as f64);
    let (is_within, wait) = if of_served_s > target_s {
        (false, seconds_as_ms(of_served_s))
    } else if among_served > 1.0 {
        (false, format!("open-ended ({misses} requests are lost or still waiting)"))
    } else {
        let of_all_s = wait_s(among_served)?;
        (of_all_s <= target_s, seconds_as_ms(of_all_s))
    };
    (is_within == is_met).then(|| {
        Bindings::nodes([DISPATCHER])
            .with("share", name)
            .with("wait", wait)
            .with("target", seconds_as_ms(target_s))
            .with("customers", served)
    })
}

/// The target is met, and so many customers were turned away for it.
pub fn met_by_shedding(seen: &Observation<'_, Queueing>) -> Option<Bindings> {
    let about = judged(seen, true)?;
    let meter = &desk(seen).filter(|desk| desk.meter.refused > 0)?.meter;
    Some(about.with("percent", meter.refused_percent()))
}

/// The target is met, and the dispatcher has to know of so many servers how busy they are.
pub fn met_by_comparing(seen: &Observation<'_, Queueing>) -> Option<Bindings> {
    let about = judged(seen, true)?;
    let model = params::model(seen.params(), u32::from(seen.nodes() - FIRST_SERVER), 0.0);
    let compared = match model.dispatch {
        Dispatch::Random | Dispatch::RoundRobin => 0,
        Dispatch::BestOf => model.compared,
        Dispatch::Shortest | Dispatch::Shared => model.servers,
    };
    Some(about.with("compared", compared))
}
