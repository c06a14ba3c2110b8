//! The cut that the latest snapshot makes through the run: what crosses it, and what the accounts
//! really went through meanwhile. No node knows this.

use crate::distributed_snapshots::bank::params::{Method, method};
use crate::distributed_snapshots::bank::{Account, Bank, Message};
use engine::sim::{Cluster, NodeId, Transition};

/// Ways in which the accounts stood that are kept, at most.
const PASSED_MAX: usize = 100;
/// Money across the cut that is kept, at most. There is no end of it if a node never records.
const CROSSINGS_MAX: usize = 50;

/// The cut of the latest snapshot.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Cut {
    /// The number of that snapshot; 0 before the first.
    pub number: u32,
    /// Money that has arrived on the other side of the cut, sorted.
    pub crossings: Vec<Crossing>,
    /// How all accounts stood at some moment since the snapshot began and until it was complete,
    /// sorted.
    pub passed: Vec<Vec<u32>>,
    /// Whether there were more ways than are kept.
    pub is_partial: bool,
    /// Whether every node has its whole part.
    pub is_complete: bool,
    /// Money that was sent before the cut and has arrived after it.
    pub arrived: u32,
    /// Whether a message was lost that the snapshot may be waiting for.
    pub has_lost: bool,
    /// The first money that went back across the cut of any snapshot.
    pub inconsistent: Option<Crossing>,
}

/// Money that was sent on one side of the cut and received on the other.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Crossing {
    /// Whether it went back: it was received before the cut and sent after it.
    pub is_backward: bool,
    pub from: NodeId,
    pub to: NodeId,
    pub amount: u32,
}

impl Cut {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Transition<'_, Bank>) {
        self.has_lost |= seen.dropped().is_some();
        let latest = seen.actor().and_then(|node| seen.disk(node)).map_or(0, |disk| disk.latest);
        if latest > self.number {
            // Counts go back to the start, so every later snapshot waits for a lost transfer too.
            let has_lost = self.has_lost && method(seen.params()) == Method::Colors;
            let inconsistent = self.inconsistent;
            *self = Cut { number: latest, has_lost, inconsistent, ..Cut::default() };
        }
        if self.number == 0 {
            return;
        }
        if let Some((id, Message::Transfer(transfer))) = seen.delivered() {
            let was_sent_before = transfer.color < self.number;
            let is_received_before = latest < self.number;
            let (from, to, amount) = (id.from, id.to, transfer.amount);
            if transfer.color > latest {
                self.inconsistent.get_or_insert(Crossing { is_backward: true, from, to, amount });
            }
            if was_sent_before && !is_received_before {
                self.arrived += amount;
            }
            if was_sent_before != is_received_before && self.crossings.len() < CROSSINGS_MAX {
                let crossing = Crossing { is_backward: is_received_before, from, to, amount };
                let place = self.crossings.partition_point(|other| *other < crossing);
                self.crossings.insert(place, crossing);
            }
        }
        if !self.is_complete {
            self.pass(balances(seen));
            self.is_complete = sum(seen, self.number).is_some();
        }
    }

    fn pass(&mut self, balances: Vec<u32>) {
        if let Err(place) = self.passed.binary_search(&balances) {
            self.is_partial |= self.passed.len() >= PASSED_MAX;
            if !self.is_partial {
                self.passed.insert(place, balances);
            }
        }
    }

    /// Money that was received before the cut and sent after it: the proof that the cut is
    /// inconsistent.
    pub fn backward(&self) -> Option<&Crossing> {
        self.crossings.iter().find(|crossing| crossing.is_backward)
    }
}

/// What is in each account now.
fn balances(cluster: &Cluster<'_, Bank>) -> Vec<u32> {
    disks(cluster).map(|disk| disk.balance).collect()
}

/// What is on each disk.
pub fn disks<'a>(cluster: &Cluster<'a, Bank>) -> impl Iterator<Item = &'a Account> {
    let cluster = *cluster;
    (0..cluster.nodes()).filter_map(move |node| cluster.disk(NodeId(node)))
}

/// What a complete snapshot holds.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sum {
    /// What each node recorded of its own account.
    pub accounts: Vec<u32>,
    /// What was in flight, in all channels together.
    pub under_way: u32,
}

impl Sum {
    /// All money in it.
    pub fn total(&self) -> u32 {
        self.accounts.iter().sum::<u32>() + self.under_way
    }
}

/// What that snapshot holds, if every node has recorded its state and closed its channels.
pub fn sum(cluster: &Cluster<'_, Bank>, number: u32) -> Option<Sum> {
    let parts: Option<Vec<_>> = disks(cluster)
        .map(|disk| disk.recording(number).filter(|recording| !recording.is_open()))
        .collect();
    let parts = parts.filter(|parts| !parts.is_empty())?;
    Some(Sum {
        accounts: parts.iter().map(|part| part.balance).collect(),
        under_way: parts.iter().map(|part| part.under_way()).sum(),
    })
}
