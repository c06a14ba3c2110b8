//! Directed graphs as plain data: configurations and their steps, chains of blocks.

use super::Tone;
use crate::sim::Choice;

/// A directed graph, laid out by depth. A node may have several parents, so it is not strictly a
/// tree.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Tree {
    /// Heading.
    pub title: &'static str,
    /// One sentence on how to read it.
    pub caption: &'static str,
    /// The nodes, parents before children.
    pub nodes: Vec<TreeNode>,
    /// The index of the current node, if any.
    pub current: Option<u32>,
    /// What was left out and why, a sentence each. Empty: it is complete.
    pub left_out: Vec<String>,
}

/// One node of a [`Tree`].
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct TreeNode {
    /// Steps from the root: its column.
    pub depth: u32,
    /// "bivalent", "block 7".
    pub label: String,
    /// A label of one to three characters, for tight spaces and as a cue other than color: "01".
    pub sign: String,
    /// Color by meaning.
    pub tone: Tone,
    /// A sentence or two on it; may be empty.
    pub details: String,
    /// Incoming edges; empty for a root.
    pub edges: Vec<TreeEdge>,
}

/// An edge into a [`TreeNode`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TreeEdge {
    /// The parent's index.
    pub from: u32,
    /// How, in a few words: "deliver 0→1 Report 0". Empty if there is nothing to say.
    pub label: String,
    /// The step itself, if it can be taken now: then the page offers to take it.
    pub step: Option<Choice>,
}
