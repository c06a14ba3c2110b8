//! Customers who keep asking a store. They are no nodes: each lives in a region or beside a node, and
//! reaches the others through the network.
//!
//! ```text
//!   Sends ──▶ Reaches a node ──▶ its handler replies ──▶ Ends
//!     ▲                                │
//!     └─────────── Refused ◀───────────┘        until the timeout, which Ends it too
//! ```
//!
//! Their requests follow from the seed alone, so a link holds only their three settings.
//!
//! - [`Store`]: what an algorithm supplies.
//! - `crowd`: their requests, and what is due when. `route`: whom they ask.
//! - `picture`: what the stage shows of them.

mod crowd;
mod equipment;
pub(super) mod picture;
mod route;
mod store;

pub(super) use crowd::Clientele;
pub(super) use equipment::EQUIPMENT;
pub use equipment::Equipment;
pub use store::{Keeping, Leader, Store, Use};

use super::account::{Account, Ending};
use super::{CommandId, Error, NodeId, World};
use serde::{Deserialize, Serialize};
use std::ops::RangeInclusive;

/// The value of the customers' first write. Each later one has the next number. No command of a store
/// takes a value this large.
pub const FIRST_VALUE: u32 = 1_000;
/// The requests a second that all customers together may make.
pub const RATE: RangeInclusive<u16> = 1..=100;
/// Their timeouts, in milliseconds.
pub const TIMEOUT_MS: RangeInclusive<u32> = 50..=10_000;
/// The client of the first customer's operations.
const FIRST_CLIENT: u16 = 60_000;

/// How customers behave, in the words that the page and its exports use.
pub const POLICY: &str = "A customer asks the nearest node, and after a refusal the one that it names, or else the next. \
    A request that times out is not sent again: the next one goes elsewhere. \
    The silent node is asked again once it can be reached, but no sooner than 2 s later. \
    An answer is slow if it takes more than half of the timeout.";

/// What a reader sets. Links store this, so its fields and their order never change.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Customers {
    /// Requests a second, of all customers together.
    pub per_s: u16,
    /// How many of a hundred requests are reads.
    pub read_percent: u8,
    /// How long a customer waits for an answer.
    pub timeout_ms: u32,
}

impl Default for Customers {
    fn default() -> Self {
        Customers { per_s: 10, read_percent: 50, timeout_ms: 1_000 }
    }
}

impl Customers {
    /// The timeout, in microseconds.
    pub fn timeout_us(self) -> u64 {
        u64::from(self.timeout_ms) * 1_000
    }

    /// Refuses numbers that are out of range, with a sentence.
    pub fn validate(self) -> Result<(), Error> {
        let why = if !RATE.contains(&self.per_s) {
            format!("Customers make {} to {} requests a second.", RATE.start(), RATE.end())
        } else if self.read_percent > 100 {
            "The share of reads is at most 100%.".to_owned()
        } else if !TIMEOUT_MS.contains(&self.timeout_ms) {
            format!("A customer waits {} to {} ms.", TIMEOUT_MS.start(), TIMEOUT_MS.end())
        } else {
            return Ok(());
        };
        Err(Error::Range(why))
    }
}

/// One step of a customer's request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Visit {
    /// The index of the customer's [`Place`].
    pub place: u8,
    /// The request's position among this customer's.
    pub k: u32,
    /// The value to write; `None` in a read.
    pub writes: Option<u32>,
    /// What happens to it.
    pub leg: Leg,
}

/// What happens to a customer's request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Leg {
    /// The customer sends it to this node.
    Sends(NodeId),
    /// It arrives, and the node's handler runs.
    Reaches(NodeId),
    /// It arrives at a paused node.
    Waits(NodeId),
    /// It, or its answer, meets a cut link or a node that is down.
    Misses(NodeId),
    /// The customer hears that this node won't serve it, and will try another.
    Refused(NodeId),
    /// It is over for the customer.
    Ends(Ending),
}

impl Visit {
    /// The id under which a handler answers it.
    pub fn id(self) -> CommandId {
        CommandId { client: FIRST_CLIENT + u16::from(self.place), k: self.k }
    }

    /// A word for the fingerprint. It leaves out the observer's judgment, which is no event.
    pub(super) fn digest(self) -> u64 {
        let (kind, node) = match self.leg {
            Leg::Sends(node) => (0, node),
            Leg::Reaches(node) => (1, node),
            Leg::Waits(node) => (2, node),
            Leg::Misses(node) => (3, node),
            Leg::Refused(node) => (4, node),
            Leg::Ends(_) => (5, NodeId(0)),
        };
        (kind << 56) | (u64::from(self.place) << 48) | (u64::from(node.0) << 32) | u64::from(self.k)
    }
}

/// Where a customer lives.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Place {
    /// "East", or "node 2".
    pub name: String,
    /// The nodes that are there.
    pub nodes: Vec<NodeId>,
}

impl World {
    /// Whether customers keep asking in this world. A search has none, whatever its params say.
    #[inline(always)]
    pub fn has_customers(&self) -> bool {
        self.account_of_customers().is_some()
    }

    /// The account, if customers keep asking. A store then judges its promises by that, since a ghost
    /// that remembers each request would grow without end.
    #[inline(always)]
    pub fn account_of_customers(&self) -> Option<&Account> {
        self.params().customers().and(self.account())
    }

    /// How many nodes take part, from node 0 on. Customers take the place of the algorithm's clients.
    pub fn active_nodes(&self) -> u16 {
        let all = self.nodes();
        if self.has_customers() { super::placed(self.algorithm(), all) } else { all }
    }

    /// Where the customers live: one in each region, or else one beside each node that takes requests.
    pub fn places(&self) -> Vec<Place> {
        let Some(store) = self.algorithm().store() else { return Vec::new() };
        let Some(regions) = self.params().regions() else {
            let names = self.names();
            let beside = |node| Place { name: names.full(node), nodes: vec![node] };
            return (0..(store.servers)(self.nodes())).map(NodeId).map(beside).collect();
        };
        let placed = super::placed(self.algorithm(), self.nodes());
        let region = |(index, region): (usize, &super::regions::Region)| Place {
            name: region.name.clone(),
            nodes: regions.members(index, placed).collect(),
        };
        regions.all.iter().enumerate().map(region).collect()
    }
}
