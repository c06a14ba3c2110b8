//! What must hold of synchronized clocks, judged against the true time.

use super::reading;
use super::truth::Mistake;
use crate::clock_synchronization::readings::{ahead, signed_ms, within_ms};
use crate::clock_synchronization::synchronization::Synchronization;
use crate::clock_synchronization::synchronization::params::{
    self, ERROR_BOUNDED, MONOTONIC, TRUE_TIME_INSIDE,
};
use crate::common::text::ms;
use engine::sim::{Broken, Cluster, Invariant, NodeId};

pub type Nodes<'a> = Cluster<'a, Synchronization>;

pub fn is_server(cluster: &Nodes<'_>, node: NodeId) -> bool {
    node.0 < params::servers(cluster.params(), cluster.nodes())
}

pub const INVARIANTS: &[Invariant<Synchronization>] = &[
    Invariant {
        name: ERROR_BOUNDED,
        sentence: "A measured offset is wrong by at most half of the delay.",
        check: |_, truth| match truth.unbounded {
            None => Ok(()),
            Some(Mistake { client, server, error_us, delay_us: delay_us @ ..0, .. }) => {
                Err(Broken {
                    nodes: vec![client, server],
                    says: format!(
                        "Node {client} mismeasured node {server} by {}, with an impossible delay of {}.",
                        ms(error_us.abs()),
                        signed_ms(delay_us)
                    ),
                })
            }
            Some(Mistake { client, server, error_us, bound_us, .. }) => Err(Broken {
                nodes: vec![client, server],
                says: format!(
                    "Node {client} mismeasured node {server} by {}, and half of the delay is {}.",
                    ms(error_us.abs()),
                    ms(bound_us)
                ),
            }),
        },
    },
    Invariant {
        name: TRUE_TIME_INSIDE,
        sentence: "The true time is where each client says it is.",
        check: |cluster, _| true_time_inside(cluster),
    },
    Invariant {
        name: MONOTONIC,
        sentence: "No clock goes back.",
        check: |_, truth| match truth.set_back {
            None => Ok(()),
            Some((node, by_us)) => Err(Broken {
                nodes: vec![node],
                says: format!("The clock of node {node} went back by {}.", ms(by_us)),
            }),
        },
    },
];

fn true_time_inside(cluster: &Nodes<'_>) -> Result<(), Broken> {
    let mut readings = cluster.ids().filter_map(|node| Some((node, reading(cluster, node)?)));
    let wrong = readings.find(|(_, reading)| !reading.is_honest());
    match wrong {
        None => Ok(()),
        Some((node, reading)) => Err(Broken {
            nodes: vec![node],
            says: format!(
                "Node {node} says that its clock is right to {}, and it is {}.",
                within_ms(reading.claim_us),
                ahead(reading.ahead_us)
            ),
        }),
    }
}
