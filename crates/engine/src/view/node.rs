//! What a node shows of itself: its role, and its state line by line.

use super::{Names, Tone};
use crate::sim::{NodeId, Timers};
use std::borrow::Cow;

/// What a node is at present, apart from how that is drawn.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum RoleKind {
    /// It leads, or thinks that it does: leader, primary, coordinator, holder of a lock.
    Leader,
    /// It is trying to become the leader.
    Candidate,
    /// It takes part.
    #[default]
    Member,
    /// It sends requests to the cluster but is not a member.
    Client,
}

/// What a node is at present, and how the page shows it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Role {
    /// What it is.
    pub kind: RoleKind,
    /// In a word or a few: "leader", "held by 3".
    pub label: Cow<'static, str>,
    /// One letter or glyph for the disc: "L".
    pub glyph: &'static str,
    /// Color by meaning.
    pub tone: Tone,
}

impl Role {
    const fn new(kind: RoleKind, label: &'static str, glyph: &'static str, tone: Tone) -> Self {
        Role { kind, label: Cow::Borrowed(label), glyph, tone }
    }
    /// A leader role.
    pub const fn leader(label: &'static str, glyph: &'static str) -> Self {
        Role::new(RoleKind::Leader, label, glyph, Tone::Leader)
    }
    /// A candidate role.
    pub const fn candidate(label: &'static str, glyph: &'static str) -> Self {
        Role::new(RoleKind::Candidate, label, glyph, Tone::Candidate)
    }
    /// An ordinary member role.
    pub const fn member(label: &'static str, glyph: &'static str, tone: Tone) -> Self {
        Role::new(RoleKind::Member, label, glyph, tone)
    }
    /// A client.
    pub const fn client(label: &'static str, glyph: &'static str, tone: Tone) -> Self {
        Role::new(RoleKind::Client, label, glyph, tone)
    }
    /// Replaces the label with one that depends on the run: "held by 3".
    pub fn named(self, label: String) -> Self {
        Role { label: Cow::Owned(label), ..self }
    }
    /// Says what is wrong with the node instead, if anything is.
    pub(crate) fn troubled(self, trouble: Option<&'static str>) -> Self {
        match trouble {
            Some(label) => Role { label: Cow::Borrowed(label), tone: Tone::Bad, ..self },
            None => self,
        }
    }
    /// Substitutes node display names in the label.
    pub(crate) fn named_by(mut self, names: impl FnOnce() -> Names) -> Self {
        if let Cow::Owned(label) = &mut self.label {
            names().put(label);
        }
        self
    }
}

/// One line of a node's state.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Field {
    /// The paper's name: "currentTerm".
    pub name: &'static str,
    /// Its value as text.
    pub value: String,
    /// Whether it survives a crash.
    pub stable: bool,
    /// One sentence on what it is for.
    pub help: &'static str,
}

/// A field's name, and its plain words: `("currentTerm", Some("term"))`. `None` leaves the field out of
/// the node's own view: the picture draws it, or it is only bookkeeping.
pub type PlainName = (&'static str, Option<&'static str>);

/// A node as the stage and the inspector show it beside its role. A node that is down has only the
/// fields that are on its disk.
///
/// ```
/// use engine::sim::{NodeId, NodeView, yes_no};
///
/// let view = NodeView::new("term 3")
///     .disk("currentTerm", 3, "The latest term that the node has seen.")
///     .memory("leader", yes_no(true), "Whether it leads.")
///     .points_at(NodeId(2));
/// assert_eq!(view.fields.len(), 2);
/// ```
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct NodeView {
    /// A short text under the disc: "term 3".
    pub badge: String,
    /// Its state, line by line.
    pub fields: Vec<Field>,
    /// The timer whose remaining time is drawn as an arc around the disc, by the protocol's code.
    pub countdown: Option<u32>,
    /// Another node that this one points at (the leader it follows, its successor): drawn as a
    /// light hint.
    pub points_at: Option<NodeId>,
}

impl NodeView {
    /// A node with that text under its disc, and nothing else yet.
    pub fn new(badge: impl ToString) -> Self {
        NodeView { badge: badge.to_string(), ..NodeView::default() }
    }
    /// Adds a field that is on disk.
    pub fn disk(self, name: &'static str, value: impl ToString, help: &'static str) -> Self {
        self.field(name, value.to_string(), true, help)
    }
    /// Adds a field that is in memory.
    pub fn memory(self, name: &'static str, value: impl ToString, help: &'static str) -> Self {
        self.field(name, value.to_string(), false, help)
    }
    fn field(
        mut self,
        name: &'static str,
        value: String,
        stable: bool,
        help: &'static str,
    ) -> Self {
        self.fields.push(Field { name, value, stable, help });
        self
    }
    /// Substitutes node display names in the badge and the fields.
    pub(crate) fn named_by(mut self, names: Names) -> Self {
        let values = self.fields.iter_mut().map(|field| &mut field.value);
        values.chain([&mut self.badge]).for_each(|words| names.put(words));
        self
    }
    /// Draws the remaining time of this timer around the disc, while it is armed.
    pub fn countdown(self, timer: impl Timers) -> Self {
        NodeView { countdown: Some(timer.code()), ..self }
    }
    /// Points at another node.
    pub fn points_at(self, node: impl Into<Option<NodeId>>) -> Self {
        NodeView { points_at: node.into(), ..self }
    }
}
