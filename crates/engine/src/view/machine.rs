//! State machines as plain data, with the nodes that are in each state.

use super::Tone;
use crate::sim::NodeId;

/// A state machine: its states, its transitions, and which nodes are in each state.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Machine {
    /// Heading.
    pub title: &'static str,
    /// One sentence on how to read it.
    pub caption: &'static str,
    /// The states.
    pub states: Vec<MachineState>,
    /// Transitions, as pairs of grid positions. The two ends must be in different columns.
    pub ways: Vec<(Place, Place)>,
    /// Nodes that are down.
    pub down: Vec<NodeId>,
}

/// Column and row of a state in the picture, from 0.
pub type Place = (u8, u8);

/// One state of a [`Machine`].
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct MachineState {
    /// "uncertain".
    pub label: &'static str,
    /// One sentence on what it means to be there.
    pub help: &'static str,
    /// Color by meaning.
    pub tone: Tone,
    /// Where it is drawn.
    pub place: Place,
    /// The nodes that are in it.
    pub nodes: Vec<NodeId>,
}
