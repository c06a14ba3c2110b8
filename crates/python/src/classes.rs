//! Values of a program's dataclasses and enums, and of `defaultdict` and `Counter`.

use crate::Value;
use std::cmp::Ordering;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// What the values of a class know of it. Its index tells it from the program's other classes.
#[derive(Debug)]
pub(crate) struct Class {
    pub index: usize,
    pub name: String,
    pub fields: Vec<String>,
    pub is_frozen: bool,
    pub is_ordered: bool,
}

impl PartialEq for Class {
    fn eq(&self, other: &Self) -> bool {
        self.index == other.index
    }
}

impl Eq for Class {}

impl Ord for Class {
    fn cmp(&self, other: &Self) -> Ordering {
        self.name.cmp(&other.name)
    }
}

impl PartialOrd for Class {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Hash for Class {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.index as u32).hash(state);
    }
}

/// An instance of a dataclass.
#[derive(PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Object {
    pub(crate) class: Arc<Class>,
    pub(crate) fields: Arc<[Value]>,
}

impl Object {
    /// The values of its fields, in the order of the class.
    pub fn fields(&self) -> &[Value] {
        &self.fields
    }
}

/// A member of an enum.
#[derive(PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Member {
    pub(crate) class: Arc<Class>,
    pub(crate) name: Arc<str>,
    pub(crate) value: Value,
}

impl Member {
    /// `member.name`.
    pub fn name(&self) -> &str {
        &self.name
    }
}

/// A `defaultdict` or a `Counter`.
#[derive(PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Defaulting {
    pub(crate) missing: Missing,
    pub(crate) entries: Arc<[(Value, Value)]>,
}

/// What a dict does about a missing key.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub(crate) enum Missing {
    #[default]
    Raises,
    /// As a `Counter` does.
    IsZero,
    /// It calls the built-in type at this place of [`MAKERS`].
    Calls(u8),
    /// It evaluates the program's factory with this index.
    Evaluates(u32),
}

/// The built-in types that can make a default.
pub(crate) const MAKERS: [&str; 8] =
    ["bool", "dict", "float", "int", "list", "set", "str", "tuple"];
