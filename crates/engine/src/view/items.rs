//! Small things that nodes hold and that travel with the messages that carry them: customers of a
//! queue, entries of a log, votes, a lock. Plain data; the stage draws it and knows no algorithm.
//!
//! ```
//! use engine::sim::{Item, ItemKind, Items, Tone};
//!
//! static CUSTOMER: ItemKind = ItemKind::new("customer", "customers", "Waits to be served.");
//! let queue = Items::new(&CUSTOMER, 1..=20, |number| Item::new(number, Tone::Pending));
//! assert_eq!((queue.shown.len(), queue.to_string()), (Items::SHOWN_MAX, "20 customers".to_owned()));
//! ```

use super::Tone;
use std::fmt;

/// What a thing is, declared once by the algorithm.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ItemKind {
    /// One of them: "log entry".
    pub one: &'static str,
    /// Several: "log entries".
    pub many: &'static str,
    /// One sentence on what it is, and what its sign and color say.
    pub help: &'static str,
}

impl ItemKind {
    /// A kind of thing.
    pub const fn new(one: &'static str, many: &'static str, help: &'static str) -> Self {
        ItemKind { one, many, help }
    }
}

/// One thing.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Item {
    /// At most two letters or digits; the last two of a longer sign are shown.
    pub sign: String,
    /// Color by meaning.
    pub tone: Tone,
    /// Whether the item may still be lost. If so, it is drawn as an outline.
    pub tentative: bool,
}

impl Item {
    /// A thing with that sign.
    pub fn new(sign: impl ToString, tone: Tone) -> Self {
        Item { sign: sign.to_string(), tone, tentative: false }
    }
    /// Marks the item as tentative unless `is_settled`.
    pub fn settled_if(self, is_settled: bool) -> Self {
        Item { tentative: !is_settled, ..self }
    }
}

/// Things of one kind that a node holds or that a message carries.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Items {
    /// What they are.
    pub kind: &'static ItemKind,
    /// How many there are.
    pub count: usize,
    /// Some of them, in their order.
    pub shown: Vec<Item>,
    /// Whether those that are left out come before the shown ones.
    pub is_tail: bool,
}

impl Items {
    /// The maximum number of items shown; the rest are only counted.
    pub const SHOWN_MAX: usize = 8;

    /// Counts `all` and converts the first few into items to show.
    pub fn new<T>(
        kind: &'static ItemKind,
        all: impl IntoIterator<Item = T>,
        item: impl Fn(T) -> Item,
    ) -> Self {
        let mut all = all.into_iter();
        let shown: Vec<Item> = all.by_ref().take(Self::SHOWN_MAX).map(item).collect();
        Items { kind, count: shown.len() + all.count(), shown, is_tail: false }
    }
    /// Like `new`, but shows the last few.
    pub fn last<T>(
        kind: &'static ItemKind,
        all: impl Iterator<Item = T> + Clone,
        item: impl Fn(T) -> Item,
    ) -> Self {
        let count = all.clone().count();
        let shown = all.skip(count.saturating_sub(Self::SHOWN_MAX)).map(item).collect();
        Items { kind, count, shown, is_tail: true }
    }
}

/// "3 votes".
impl fmt::Display for Items {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.count, if self.count == 1 { self.kind.one } else { self.kind.many })
    }
}
