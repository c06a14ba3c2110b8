//! What latency adds to the load of a shared queue: a server is idle while its "Done" travels to the
//! dispatcher, and the next customer travels back.

use super::Queueing;
use super::params::{self, Dispatch};
use super::spec::desk;
use super::state::{DISPATCHER, FIRST_SERVER, Message};
use super::theory::Model;
use engine::sim::{Cluster, Transition};
use std::collections::VecDeque;

const RECENT_MAX: usize = 32;
/// Recent trips that differ from the mean of all by this share show that the network has changed.
const CHANGED: f64 = 0.25;

/// The latest round trips, in microseconds.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct RoundTrips(VecDeque<u64>);

impl RoundTrips {
    pub fn observe(&mut self, seen: &Transition<'_, Queueing>) {
        let Some((_, Message::Done { came_us, waited_us, served_us, .. })) = seen.delivered()
        else {
            return;
        };
        let inside_us = u64::try_from(seen.world().monotonic_us(DISPATCHER) - came_us).unwrap_or(0);
        if self.0.len() == RECENT_MAX {
            self.0.pop_front();
        }
        self.0.push_back(inside_us.saturating_sub(waited_us + served_us));
    }

    fn mean_us(&self) -> Option<f64> {
        (!self.0.is_empty()).then(|| self.0.iter().sum::<u64>() as f64 / self.0.len() as f64)
    }
}

/// The mean round trip in microseconds; 0 where customers wait at the servers, and it adds no load.
pub fn round_trip_us(cluster: &Cluster<'_, Queueing>) -> f64 {
    if params::dispatch(cluster.params()) != Dispatch::Shared {
        return 0.0;
    }
    let (count, total_us) = desk(cluster).map_or((0, 0), |desk| desk.handovers);
    let mean_us = total_us as f64 / count.max(1) as f64;

    let watch = cluster.world().ghost::<Queueing>();
    let recent_us = watch.and_then(|watch| watch.round_trips.mean_us());
    recent_us.filter(|recent_us| (recent_us - mean_us).abs() > CHANGED * mean_us).unwrap_or(mean_us)
}

/// The model of the run with that round trip. The picture and all tables go by it.
pub fn model(cluster: &Cluster<'_, Queueing>) -> Model {
    let servers = cluster.nodes().saturating_sub(FIRST_SERVER);
    params::model(cluster.params(), servers.into(), round_trip_us(cluster) / 1e6)
}
