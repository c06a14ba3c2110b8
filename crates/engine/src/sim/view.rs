//! What an algorithm shows of itself, as plain data. The page has one component for each kind and
//! knows no algorithm.

use super::{Cells, Choice, Documents, History, Import, Names, NodeId, Ring, Series, Timers};
use std::borrow::Cow;

/// A semantic color. The page pairs each with a shape or glyph, so color is never the only cue.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Tone {
    /// Nothing special.
    #[default]
    Neutral,
    /// Leader, primary, coordinator, lock holder.
    Leader,
    /// Asking to become one; a proposal under way.
    Candidate,
    /// Follower, replica, acceptor at rest.
    Follower,
    /// Settled: committed, decided, acknowledged.
    Good,
    /// Waiting, uncertain, not yet committed.
    Pending,
    /// Wrong, rejected, lost.
    Bad,
    /// One of several groups (terms, values, partitions) that are told apart by number.
    Series(u8),
}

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
    /// Substitutes node display names in the label.
    pub(super) fn named_by(mut self, names: Names) -> Self {
        if let Cow::Owned(label) = &mut self.label {
            names.put(label);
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
    pub(super) fn named_by(mut self, names: Names) -> Self {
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

/// "yes" or "no".
pub fn yes_no(is: bool) -> &'static str {
    if is { "yes" } else { "no" }
}

/// Joins `things` with commas, or returns `nothing` if there are none.
pub fn list<T: ToString>(things: impl IntoIterator<Item = T>, nothing: &str) -> String {
    joined(strings(things), nothing)
}

fn joined(things: Vec<String>, nothing: &str) -> String {
    if things.is_empty() { nothing.to_owned() } else { things.join(", ") }
}

/// A kind of message, declared once by the algorithm.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MessageKind {
    /// "RequestVote", as the paper writes it.
    pub name: &'static str,
    /// Two or three letters for the moving mark: "RV".
    pub short: &'static str,
    /// Color by meaning.
    pub tone: Tone,
    /// An answer is drawn hollow, a request filled.
    pub reply: bool,
    /// One sentence on what it is for.
    pub help: &'static str,
}

impl MessageKind {
    /// A request or a notification.
    pub const fn request(
        name: &'static str,
        short: &'static str,
        tone: Tone,
        help: &'static str,
    ) -> Self {
        MessageKind { name, short, tone, reply: false, help }
    }
    /// A reply.
    pub const fn reply(
        name: &'static str,
        short: &'static str,
        tone: Tone,
        help: &'static str,
    ) -> Self {
        MessageKind { name, short, tone, reply: true, help }
    }
}

/// A kind of timer, declared once by the algorithm.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimerInfo {
    /// "election timeout".
    pub name: &'static str,
    /// What the reader's command to fire it now is called: "time out now".
    pub action: &'static str,
}

/// How far to fast-forward a run, for figures that need more events than a reader would watch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FastForward {
    /// "a million customers".
    pub what: &'static str,
    /// About how many events that takes.
    pub events: u64,
}

/// How much of the playground an algorithm's first exhibit gets. Stage and diagram share the rest.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Room {
    /// Half: the cluster and the exhibit matter equally.
    Half,
    /// More: a few nodes, and a large picture of what one of them holds.
    Most,
    /// Half, and the space-time diagram is wider than the stage, to fit its marks.
    WideDiagram,
}

/// Something to show beside the cluster.
#[derive(Clone, PartialEq, Debug)]
pub enum Exhibit {
    /// A table with a row for each node or thing.
    Ledger(Ledger),
    /// Lanes with spans of time.
    Intervals(Intervals),
    /// A directed graph, such as configurations and their steps, or a chain of blocks.
    Tree(Tree),
    /// Curves over two axes.
    Series(Series),
    /// Bits, buckets, counters or registers in a row.
    Cells(Cells),
    /// A history of registers.
    History(HistoryView),
    /// A hash circle.
    Ring(Ring),
    /// Texts that the reader edits.
    Documents(Documents),
    /// A state machine, and who is in which state.
    Machine(Machine),
    /// A form that turns the reader's text into a run.
    Import(Import),
}

impl Exhibit {
    /// Its kind.
    pub fn kind(&self) -> ExhibitKind {
        match self {
            Exhibit::Ledger(_) => ExhibitKind::Ledger,
            Exhibit::Intervals(_) => ExhibitKind::Intervals,
            Exhibit::Tree(_) => ExhibitKind::Tree,
            Exhibit::Series(_) => ExhibitKind::Series,
            Exhibit::Cells(_) => ExhibitKind::Cells,
            Exhibit::History(_) => ExhibitKind::History,
            Exhibit::Ring(_) => ExhibitKind::Ring,
            Exhibit::Documents(_) => ExhibitKind::Documents,
            Exhibit::Machine(_) => ExhibitKind::Machine,
            Exhibit::Import(_) => ExhibitKind::Import,
        }
    }

    /// Its heading.
    pub fn title(&self) -> &'static str {
        match self {
            Exhibit::Ledger(ledger) => ledger.title,
            Exhibit::Intervals(intervals) => intervals.title,
            Exhibit::Tree(tree) => tree.title,
            Exhibit::Series(series) => series.title,
            Exhibit::Cells(cells) => cells.title,
            Exhibit::History(view) => view.title,
            Exhibit::Ring(ring) => ring.title,
            Exhibit::Documents(documents) => documents.title,
            Exhibit::Machine(machine) => machine.title,
            Exhibit::Import(import) => import.title,
        }
    }
}

/// The kinds of [`Exhibit`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum ExhibitKind {
    /// [`Exhibit::Ledger`].
    Ledger,
    /// [`Exhibit::Intervals`].
    Intervals,
    /// [`Exhibit::Tree`].
    Tree,
    /// [`Exhibit::Series`].
    Series,
    /// [`Exhibit::Cells`].
    Cells,
    /// [`Exhibit::History`].
    History,
    /// [`Exhibit::Ring`].
    Ring,
    /// [`Exhibit::Documents`].
    Documents,
    /// [`Exhibit::Machine`].
    Machine,
    /// [`Exhibit::Import`].
    Import,
}

impl ExhibitKind {
    /// How many there are.
    pub const COUNT: usize = 10;
}

/// Rows of cells: logs, tables, ballots.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Ledger {
    /// Heading.
    pub title: &'static str,
    /// One sentence on how to read it.
    pub caption: &'static str,
    /// Labels above the cells; may be shorter than the rows, or empty.
    pub columns: Vec<String>,
    /// One row a node or thing.
    pub rows: Vec<LedgerRow>,
}

impl Ledger {
    /// A table with nothing in it yet.
    pub fn new(title: &'static str, caption: &'static str) -> Self {
        Ledger { title, caption, ..Ledger::default() }
    }
    /// Labels the columns.
    pub fn columns<T: ToString>(self, columns: impl IntoIterator<Item = T>) -> Self {
        Ledger { columns: strings(columns), ..self }
    }
    /// Adds rows.
    pub fn rows(mut self, rows: impl IntoIterator<Item = LedgerRow>) -> Self {
        push_all(&mut self.rows, rows);
        self
    }
}

impl From<Ledger> for Exhibit {
    fn from(ledger: Ledger) -> Self {
        Exhibit::Ledger(ledger)
    }
}

/// One row of a [`Ledger`].
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LedgerRow {
    /// "node 2".
    pub label: String,
    /// The node it belongs to, for highlighting.
    pub node: Option<NodeId>,
    /// Shown behind the label: "commit 4".
    pub note: String,
    /// The cells, from the first column.
    pub cells: Vec<Cell>,
}

impl LedgerRow {
    /// The row of a node: "node 2".
    pub fn node(node: NodeId) -> Self {
        LedgerRow { node: Some(node), ..LedgerRow::new(format!("node {node}")) }
    }
    /// A row of something else.
    pub fn new(label: impl ToString) -> Self {
        LedgerRow { label: label.to_string(), ..LedgerRow::default() }
    }
    /// Adds a note behind the label.
    pub fn note(self, note: impl ToString) -> Self {
        LedgerRow { note: note.to_string(), ..self }
    }
    /// Adds a cell.
    pub fn cell(mut self, cell: Cell) -> Self {
        self.cells.push(cell);
        self
    }
    /// Adds cells.
    pub fn cells(mut self, cells: impl IntoIterator<Item = Cell>) -> Self {
        push_all(&mut self.cells, cells);
        self
    }
}

/// One cell of a [`LedgerRow`].
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Cell {
    /// Large text: "x←3".
    pub text: String,
    /// Small text: the term "2".
    pub corner: String,
    /// Color by meaning.
    pub tone: Tone,
    /// Whether it may still be lost: then it is drawn dashed.
    pub tentative: bool,
    /// A sentence for the tooltip and for screen readers.
    pub hint: String,
}

impl Cell {
    /// A cell with that text.
    pub fn new(text: impl ToString) -> Self {
        Cell { text: text.to_string(), ..Cell::default() }
    }
    /// Explains it, for the tooltip and for screen readers.
    pub fn hint(self, hint: impl ToString) -> Self {
        Cell { hint: hint.to_string(), ..self }
    }
    /// Adds small text in its corner.
    pub fn corner(self, corner: impl ToString) -> Self {
        Cell { corner: corner.to_string(), ..self }
    }
    /// Gives it a color by meaning.
    pub fn tone(self, tone: Tone) -> Self {
        Cell { tone, ..self }
    }
    /// Draws it dashed: it may still be lost.
    pub fn tentative(self) -> Self {
        Cell { tentative: true, ..self }
    }
}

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

/// What clients asked and were told, to be judged by the models of consistency. A reader may edit a
/// copy of it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct HistoryView {
    /// Heading.
    pub title: &'static str,
    /// One sentence on how to read it.
    pub caption: &'static str,
    /// The history.
    pub history: History,
}

/// Capitalizes the first letter. Phrases are stored in lowercase, since they may appear
/// mid-sentence.
pub fn capital(words: &str) -> String {
    let mut words = words.to_owned();
    if let Some(first) = words.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    words
}

/// Like `extend`, which compiles to much more code for each type of iterator.
fn push_all<T>(list: &mut Vec<T>, things: impl IntoIterator<Item = T>) {
    for thing in things {
        list.push(thing);
    }
}

fn strings<T: ToString>(things: impl IntoIterator<Item = T>) -> Vec<String> {
    let mut strings = Vec::new();
    push_all(&mut strings, things.into_iter().map(|thing| thing.to_string()));
    strings
}
