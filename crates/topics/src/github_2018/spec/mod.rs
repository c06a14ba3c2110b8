//! What is promised of confirmed writes, and where an observer finds them.

pub mod facts;

use super::log::{Epoch, Log, Write};
use super::params::SAME_REGION;
use super::{APP, DATABASES, Failover, Message, ORCHESTRATOR, WEST, other};
use crate::common::absence::absent;
use crate::common::sources::PLAYGROUND_LIMIT;
use crate::common::text::several;
use engine::sim::{Assumption, Broken, Cluster, Invariant, Liveness, NodeId, Transition, World};

pub const WRITES_KEPT: &str = "writes-kept";
const FAILOVER_COMPLETE: &str = "failover-complete";

/// The application can't cope with writes that take longer. The number is this playground's.
pub const SLOW_US: i64 = 125_000;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Ghost {
    /// The writes that a primary has confirmed.
    pub confirmed: Log,
    /// Orchestrator's epoch.
    announced: Epoch,
    /// The last epoch that Orchestrator began by itself.
    failover: Option<Epoch>,
}

impl Ghost {
    pub fn observe(&mut self, seen: &Transition<'_, Failover>) {
        for (_, message) in seen.sent() {
            if let Message::Confirm { write, .. } = message {
                self.confirmed.insert(*write);
            }
        }
        let epoch = seen.disk(ORCHESTRATOR).map(|disk| disk.epoch).unwrap_or_default();
        if epoch > self.announced && seen.delivered().is_none() {
            self.failover = Some(epoch);
        }
        self.announced = epoch;
    }

    /// Confirmed writes that are in the replica's log, and not in the primary's.
    pub fn stranded(&self, cluster: &Cluster<'_, Failover>) -> Vec<Write> {
        let logs =
            primary(cluster).and_then(|node| cluster.disk(node).zip(cluster.disk(other(node))));
        let extra = logs.iter().flat_map(|(primary, replica)| replica.log.without(&primary.log));
        extra.filter(|write| self.confirmed.has(*write)).collect()
    }

    /// How many confirmed writes are in no log, and were not saved.
    pub fn lost(&self, cluster: &Cluster<'_, Failover>) -> usize {
        let mut kept = Log::default();
        for disk in DATABASES.into_iter().filter_map(|node| cluster.disk(node)) {
            kept.merge(&disk.log);
            kept.merge(&disk.saved);
        }
        self.confirmed.without(&kept).count()
    }
}

/// The newest epoch that a database knows.
pub fn newest(cluster: &Cluster<'_, Failover>) -> Epoch {
    let epochs = DATABASES.into_iter().filter_map(|node| Some(cluster.disk(node)?.epoch));
    epochs.max().unwrap_or_default()
}

/// The primary of the newest epoch, once it knows that it is.
fn primary(cluster: &Cluster<'_, Failover>) -> Option<NodeId> {
    let epoch = newest(cluster);
    (cluster.disk(epoch.primary())?.epoch == epoch).then_some(epoch.primary())
}

/// How long the last confirmed write took.
pub fn took_us(cluster: &Cluster<'_, Failover>) -> Option<i64> {
    cluster.memory(APP)?.took_us
}

pub fn is_slow(cluster: &Cluster<'_, Failover>) -> bool {
    took_us(cluster).is_some_and(|us| us > SLOW_US)
}

pub const INVARIANTS: &[Invariant<Failover>] = &[
    Invariant {
        name: WRITES_KEPT,
        sentence: "Every confirmed write is in a database's log, or was saved.",
        check: |cluster, ghost| match ghost.lost(cluster) {
            0 => Ok(()),
            lost => Err(Broken {
                nodes: DATABASES.to_vec(),
                says: format!("No copy is left of {}.", several(lost, "confirmed write")),
            }),
        },
    },
    Invariant {
        name: FAILOVER_COMPLETE,
        sentence: "A database that Orchestrator promotes has every write that the old primary confirmed.",
        check: |cluster, ghost| {
            let epoch = newest(cluster);
            if ghost.failover != Some(epoch) || ghost.stranded(cluster).is_empty() {
                return Ok(());
            }
            let says = format!("The {} is the primary, but lacks confirmed writes.", epoch.coast());
            Err(Broken { nodes: DATABASES.to_vec(), says })
        },
    },
];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::durable_disks(PLAYGROUND_LIMIT).only(&[WRITES_KEPT]),
    Assumption::switched_on(
        [
            "same-region",
            "Orchestrator does not promote across regions.",
            "Orchestrator may promote a replica that is behind",
        ],
        "GitHub 2018, first technical initiative",
        SAME_REGION,
    )
    .only(&[FAILOVER_COMPLETE]),
];

/// The time allows for the longest patience and the longest wait.
pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "writes-confirmed",
    "The application gets a write confirmed.",
    |_, _| 10_000_000,
    |world| world.cluster::<Failover>().memory(APP).is_none_or(|app| app.unanswered == 0),
)
.behind_when(why_behind)];

fn why_behind(world: &World) -> Option<&'static str> {
    let cluster = world.cluster();
    if is_slow(&cluster) {
        return Some("writes take too long for the application");
    }
    let primary = newest(&cluster).primary();
    if absent(world, APP, [primary]).is_some() {
        return Some("the application has lost touch with the primary");
    }
    if primary == WEST {
        return Some("the primary is across the country from the application");
    }
    if absent(world, primary, [ORCHESTRATOR]).is_some() {
        return Some("nobody watches the primary");
    }
    if absent(world, primary, [other(primary)]).is_some() {
        return Some("the primary has lost touch with its replica");
    }
    let stranded = world.ghost::<Failover>()?.stranded(&cluster);
    let has_switched_early = stranded.iter().any(|write| write.epoch.primary() == WEST);
    has_switched_early.then_some("the west's writes are missing from the site")
}
