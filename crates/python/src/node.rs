//! The state that a program sees as `node`.

use crate::Value;
use crate::aliases::{Aliases, Root};

/// A node's state between calls. Two are equal only if their values, the order of their dicts, and
/// what they share are.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Node {
    /// `node.id`.
    pub id: u16,
    /// `node.count`.
    pub count: u16,
    /// `node.…`.
    pub memory: Store,
    /// `node.disk.…`.
    pub disk: Store,
    pub(crate) aliases: Aliases,
}

impl Node {
    /// Node `id` of `count`, with nothing stored.
    pub fn new(id: u16, count: u16) -> Self {
        Node {
            id,
            count,
            memory: Store::default(),
            disk: Store::default(),
            aliases: Aliases::default(),
        }
    }

    /// Erases all but its disk.
    pub fn crash(&mut self) {
        let aliases = self.aliases.all().iter();
        let on_disk = aliases.filter(|alias| matches!(alias.place.root, Root::Disk(_)));
        self.aliases = Aliases::new(on_disk.cloned().collect());
        self.memory = Store::default();
    }

    /// The [size](Value::cells) of all that it stores.
    pub fn cells(&self) -> usize {
        self.memory.0.iter().chain(&self.disk.0).map(|stored| stored.cells).sum()
    }

    /// The [bits](Value::bits) of all that it stores.
    pub fn bits(&self) -> usize {
        self.memory.iter().chain(self.disk.iter()).map(|(_, value)| value.bits()).sum()
    }

    pub(crate) fn store(&self, is_disk: bool) -> &Store {
        if is_disk { &self.disk } else { &self.memory }
    }
}

/// Values by the index of their name in [`Program::attributes`](crate::Program::attributes).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Store(Vec<Stored>);

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Stored {
    attribute: usize,
    value: Value,
    cells: usize,
}

impl Store {
    /// The value of an attribute, if it is set.
    pub fn get(&self, attribute: usize) -> Option<&Value> {
        Some(&self.0[self.find(attribute).ok()?].value)
    }

    /// Every attribute that is set.
    pub fn iter(&self) -> impl Iterator<Item = (usize, &Value)> {
        self.0.iter().map(|stored| (stored.attribute, &stored.value))
    }

    fn find(&self, attribute: usize) -> Result<usize, usize> {
        self.0.binary_search_by_key(&attribute, |stored| stored.attribute)
    }

    pub(crate) fn put(&mut self, attribute: usize, value: Value) {
        let stored = Stored { attribute, cells: value.cells(), value };
        match self.find(attribute) {
            Ok(place) => self.0[place] = stored,
            Err(place) => self.0.insert(place, stored),
        }
    }
}
