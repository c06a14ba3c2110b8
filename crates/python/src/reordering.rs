//! Other orders of going through a dict, to find out whether a result rests on the order.

/// An order of a dict's entries.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub enum DictOrder {
    /// By their keys, as programs usually see them.
    #[default]
    Sorted,
    /// The greatest key first.
    Reversed,
    /// The least key last.
    Rotated,
}

impl DictOrder {
    /// Where the entry with this turn stands among `count` sorted ones. Past the end, it stays there.
    pub(crate) fn place(self, turn: usize, count: usize) -> usize {
        match self {
            DictOrder::Reversed if turn < count => count - 1 - turn,
            DictOrder::Rotated if turn < count => (turn + 1) % count,
            _ => turn,
        }
    }
}

/// An order for the first lines of a program. The default changes nothing.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Reordering {
    order: DictOrder,
    last_line: u32,
}

impl Reordering {
    /// Lines up to `last_line` go through dicts in this order.
    pub fn new(order: DictOrder, last_line: u32) -> Self {
        Reordering { order, last_line }
    }

    pub(crate) fn at(self, line: u32) -> DictOrder {
        if line <= self.last_line { self.order } else { DictOrder::Sorted }
    }
}
