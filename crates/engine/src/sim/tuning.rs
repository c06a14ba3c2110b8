//! How a reader sets an algorithm up: what its size counts, which params may change while it runs,
//! and which values follow each other. None of this changes how a given scenario plays.

use super::{Duration, ParamSpec, Params};

/// The name that stands for the cluster's size in a list of main numbers.
pub const SIZE: &str = "nodes";

/// Makes the other settings follow the one that has changed, or refuses it with a sentence.
pub type Fit = fn(&mut Settings, Changed) -> Result<(), String>;

/// An algorithm's part in the page's Settings: see [`Observe::TUNING`](super::Observe::TUNING).
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct Tuning {
    /// What the cluster's size counts; `None` if it follows from the params.
    pub size: Option<Size>,
    /// The names of the params that Settings opens on, or [`SIZE`]. A preset may name others.
    pub main: &'static [&'static str],
    /// The names of the params that a running system can change, apart from its rules.
    pub live: &'static [&'static str],
    /// Two params that Compare moves together.
    pub range: Option<ParamRange>,
    /// Is asked after each change by a reader. Links and lesson files don't pass through it.
    pub fit: Fit,
}

impl Tuning {
    /// The size counts all nodes, only rules change in a running system, and nothing follows.
    pub const fn new(main: &'static [&'static str]) -> Self {
        let size = Size { one: "node", many: "nodes", supporting: 0 };
        Tuning { size: Some(size), main, live: &[], range: None, fit: |_, _| Ok(()) }
    }

    /// Counts the field's own things, such as servers, without so many supporting nodes.
    pub const fn counting(self, one: &'static str, many: &'static str, supporting: u16) -> Self {
        Tuning { size: Some(Size { one, many, supporting }), ..self }
    }

    /// Offers no size of its own, because [`fit`](Self::fit) sets the number of nodes.
    pub const fn sized_by_params(self) -> Self {
        Tuning { size: None, ..self }
    }

    /// Lets these params change in a running system. Any other starts the run again.
    pub const fn with_live(self, live: &'static [&'static str]) -> Self {
        Tuning { live, ..self }
    }

    /// Makes two params the ends of one range, which has this name.
    pub const fn with_range(self, label: &'static str, least: Duration, most: Duration) -> Self {
        let range = ParamRange { label, least: least.index(), most: most.index() };
        Tuning { range: Some(range), ..self }
    }

    /// Sets how the values follow each other.
    pub const fn with_fit(self, fit: Fit) -> Self {
        Tuning { fit, ..self }
    }

    /// Whether a change of this param is a move in a running system.
    pub fn is_live(&self, spec: &ParamSpec) -> bool {
        spec.protects().is_some() || self.live.contains(&spec.name)
    }
}

/// Two params that are the ends of one range.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ParamRange {
    /// What the page calls it: "Election timeout".
    pub label: &'static str,
    /// The index of its lower end.
    pub least: u16,
    /// The index of its upper end.
    pub most: u16,
}

/// What the field counts when it gives a cluster's size.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Size {
    /// The noun, as it stands within a sentence: "server".
    pub one: &'static str,
    /// Its plural.
    pub many: &'static str,
    /// How many nodes are not counted, such as a dispatcher and its clients.
    pub supporting: u16,
}

/// The values that may depend on each other.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Settings {
    /// All nodes, the supporting ones included.
    pub nodes: u16,
    /// The values, with the change already made.
    pub params: Params,
}

impl Settings {
    /// Settings that may not fit each other yet.
    pub fn new(nodes: u16, params: Params) -> Self {
        Settings { nodes, params }
    }
}

/// The setting that a reader has just changed. A [`Fit`] leaves it as it is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Changed {
    /// The number of nodes.
    Size,
    /// The param with this index.
    Param(u16),
}
