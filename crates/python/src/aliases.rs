//! Which places of a node, or of the constants, hold one and the same changeable value.
//!
//! A value at rest is a tree, so each place has a copy. An alias says that a copy is really the
//! value at an earlier place, its home. A value's home is the first place at which a depth-first
//! walk finds it, so states that share alike have equal aliases.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// A name through which values outlive a call. Those that live longer come first, so a crash takes
/// no home away from an alias that survives it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Root {
    Constant(usize),
    Disk(usize),
    Memory(usize),
}

impl Root {
    /// `node.disk.…` or `node.…`.
    pub fn of_attribute(is_disk: bool, attribute: usize) -> Self {
        if is_disk { Root::Disk(attribute) } else { Root::Memory(attribute) }
    }
}

/// A root, and positions within the containers from there on. A dict's are those of its sorted keys.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Place {
    pub root: Root,
    pub path: Vec<usize>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Alias {
    pub place: Place,
    pub home: Place,
}

/// A node's aliases, sorted by their places. Most nodes have none, and a search clones nodes often.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Aliases(Option<Arc<[Alias]>>);

impl Aliases {
    pub fn new(sorted: Vec<Alias>) -> Self {
        Aliases((!sorted.is_empty()).then(|| sorted.into()))
    }

    pub fn all(&self) -> &[Alias] {
        self.0.as_deref().unwrap_or_default()
    }
}

/// Without aliases, a node has the fingerprint that links to its runs have stored.
impl Hash for Aliases {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.all().iter().for_each(|alias| alias.hash(state));
    }
}

/// Those of the sorted aliases whose places are within this root.
pub fn within(sorted: &[Alias], root: Root) -> &[Alias] {
    let start = sorted.partition_point(|alias| alias.place.root < root);
    let end = sorted.partition_point(|alias| alias.place.root <= root);
    &sorted[start..end]
}
