//! The entries of a dict. They are sorted, so that a key is found by bisection, and the order in
//! which they were inserted is kept beside them.

use crate::Value;
use std::hash::{Hash, Hasher};
use std::ops::Deref;
use std::sync::Arc;

/// The entries of a dict at rest. As a slice, they are sorted by key.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Entries(Arc<(Vec<(Value, Value)>, Order)>);

impl Entries {
    pub(crate) fn new(sorted: Vec<(Value, Value)>, order: Order) -> Self {
        // Equal dicts must have one form, however they came about.
        let order = if order.0.is_sorted() { Order::default() } else { order };
        Entries(Arc::new((sorted, order)))
    }

    pub(crate) fn order(&self) -> &Order {
        &self.0.1
    }

    /// The entries in the order of insertion.
    pub fn in_order(&self) -> impl Iterator<Item = &(Value, Value)> {
        (0..self.len()).map(|turn| &self[self.order().place(turn)])
    }
}

impl Deref for Entries {
    type Target = [(Value, Value)];

    fn deref(&self) -> &Self::Target {
        &self.0.0
    }
}

/// The keys must come in sorted order.
impl FromIterator<(Value, Value)> for Entries {
    fn from_iter<I: IntoIterator<Item = (Value, Value)>>(sorted: I) -> Self {
        Entries::new(Vec::from_iter(sorted), Order::default())
    }
}

/// The places of sorted entries, from the oldest to the newest. It may be empty if they rise.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(crate) struct Order(Vec<u32>);

/// Links hold the hashes of answers, and that of a sorted dict is the hash of its entries.
impl Hash for Order {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.iter().for_each(|place| place.hash(state));
    }
}

impl Order {
    /// The place of the entry that a loop meets at this turn. Past the end, that is no entry's.
    pub fn place(&self, turn: usize) -> usize {
        self.0.get(turn).map_or(turn, |place| *place as usize)
    }

    /// How many places an insertion or a removal goes through.
    pub fn size(&self) -> usize {
        self.0.len()
    }

    /// Notes the newest entry, which goes to this place among `count` others.
    pub fn insert(&mut self, place: usize, count: usize) {
        if self.0.is_empty() {
            if place == count {
                return;
            }
            self.0.extend(0..count as u32);
        }
        let place = place as u32;
        self.0.iter_mut().for_each(|other| *other += u32::from(*other >= place));
        self.0.push(place);
    }

    pub fn remove(&mut self, place: usize) {
        let place = place as u32;
        self.0.retain(|other| *other != place);
        self.0.iter_mut().for_each(|other| *other -= u32::from(*other > place));
    }
}
