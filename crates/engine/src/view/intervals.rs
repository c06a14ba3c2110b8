//! Lanes of spans on a run's time axis, as plain data.

use super::Tone;
use crate::sim::NodeId;

/// Lanes of spans on the run's time axis.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Intervals {
    /// Heading.
    pub title: &'static str,
    /// One sentence on how to read it.
    pub caption: &'static str,
    /// The lanes from the top.
    pub lanes: Vec<Lane>,
}

/// One lane of [`Intervals`].
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Lane {
    /// "node 2".
    pub label: String,
    /// The node it belongs to, for highlighting.
    pub node: Option<NodeId>,
    /// Its spans in order of time.
    pub spans: Vec<Span>,
}

/// One span of a [`Lane`].
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Span {
    /// Start, in virtual microseconds.
    pub from_us: u64,
    /// End; the present moment when it still goes on.
    pub to_us: u64,
    /// "leader of term 3".
    pub label: String,
    /// Color by meaning.
    pub tone: Tone,
}
