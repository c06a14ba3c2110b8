//! The global view of a cluster: invariants, facts, and what the page shows. Handlers see none of
//! this.
//!
//! ```text
//!   Cluster       all nodes                                 view · exhibits · invariants
//!   Transition    a step, and the cluster after it          observe: the ghost takes it in
//!   Observation   a transition, and the ghost after it      facts
//! ```
//!
//! Each type derefs to the one above it, so `seen.disk(node)` works on all three.

use super::erased::PartsOf;
use super::free_play::FreePlay;
use super::protocol::Protocol;
use super::scene::{Gauge, Scene, Staging};
use super::sorted::SortedSet;
use super::{
    Cast, Choice, EventMark, Exhibit, ItemKind, Items, Layout, MessageId, Names, NodeId, NodeView,
    Operation, Params, Role, Room, Status, Step, Trace, World,
};
use std::marker::PhantomData;
use std::ops::{Deref, Range};

/// A protocol's invariants, facts, and views.
pub trait Observe: Protocol {
    /// The safety properties.
    const INVARIANTS: &'static [Invariant<Self>];
    /// What captions and goals may refer to.
    const FACTS: &'static [Fact<Self>];

    /// How the stage arranges this many nodes, and which of them talk.
    fn layout(nodes: u16, _params: &Params) -> Layout {
        Layout::ring(nodes)
    }
    /// The nodes that only ask the others. The page draws them as clients and calls them A, B, C.
    fn clients(_nodes: u16) -> Range<u16> {
        0..0
    }
    /// Which nodes are what: their names and pictures. Without a cast they are "node 3" and
    /// "client A".
    fn cast(_nodes: u16, _params: &Params) -> Cast {
        Cast::default()
    }

    /// The kinds of small things that nodes hold and messages carry. The stage has room for them
    /// if there are any.
    const ITEMS: &'static [ItemKind] = &[];
    /// The items that a node holds.
    fn holds(_cluster: &Cluster<'_, Self>, _node: NodeId) -> Vec<Items> {
        Vec::new()
    }
    /// The items that a message carries.
    fn carries(_message: &Self::Message) -> Vec<Items> {
        Vec::new()
    }

    /// The room that the [`scene`](Self::scene) needs.
    fn staging(_nodes: u16, _params: &Params) -> Staging {
        Staging::default()
    }
    /// The algorithm's idea as drawings. `now_us` is the moment that is shown, which may lie after the
    /// last event.
    fn scene(_: &Cluster<'_, Self>, _: &Self::Ghost, _: &Trace, _now_us: u64) -> Scene {
        Scene::default()
    }
    /// The numbers that goals can set thresholds for.
    fn gauges(_: &Cluster<'_, Self>, _: &Self::Ghost) -> Vec<Gauge> {
        Vec::new()
    }

    /// Updates the ghost after a step.
    fn observe(_ghost: &mut Self::Ghost, _seen: &Transition<'_, Self>) {}

    /// The role of a node that is up.
    fn role(stable: &Self::Stable, volatile: &Self::Volatile) -> Role;
    /// What is wrong with a node, where its own state doesn't show it: "failing", "traitor". It takes
    /// the place of the role's label, in [`Tone::Bad`](super::Tone::Bad).
    fn trouble(_cluster: &Cluster<'_, Self>, _node: NodeId) -> Option<&'static str> {
        None
    }
    /// A running node's current epoch, named as in the paper: `("term", 3)`.
    fn epoch(_stable: &Self::Stable, _volatile: &Self::Volatile) -> Option<(&'static str, u64)> {
        None
    }
    /// Whether each epoch is a cut through the run. If so, the diagram connects the points where
    /// nodes enter it.
    const CUTS: Cuts = Cuts::None;
    /// Explains the marks in the space-time diagram, for the legend and for screen readers. Empty if
    /// there are none.
    const MARKS: &'static str = "";
    /// What the event of a step is marked with.
    fn mark(_seen: &Observation<'_, Self>) -> Option<EventMark> {
        None
    }
    /// What a node's own view calls the fields of [`view`](Self::view) whose names are not plain.
    const PLAIN_NAMES: &'static [super::PlainName] = &[];
    /// A node's full state, for display. Its memory is `None` while it is down.
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView;
    /// How much room the first exhibit gets.
    const ROOM: Room = Room::Half;
    /// What to show beside the cluster. The first is what the algorithm is about: the page opens
    /// with it.
    fn exhibits(cluster: &Cluster<'_, Self>, ghost: &Self::Ghost, trace: &Trace) -> Vec<Exhibit>;

    /// What a client is told by the number of an [`Outcome::Done`](super::Outcome::Done), if that
    /// stands for another value.
    fn answer(_number: i64) -> Option<String> {
        None
    }

    /// What came of a reader's fault, and more work for it to meet. The algorithm that a lesson opens
    /// with has this.
    const FREE_PLAY: Option<FreePlay<Self>> = None;
    /// What makes it a store, which can have regions and customers, and whose answers the
    /// [account](super::account) judges.
    const STORE: Option<&'static super::customers::Store> = None;
    /// How a reader sets it up: its main numbers, and what may change while it runs.
    const TUNING: super::Tuning = super::Tuning::new(&[super::tuning::SIZE]);

    /// What the invariants and the promises of progress take for granted.
    const ASSUMPTIONS: &'static [super::Assumption] = &[];
    /// The promises of progress.
    const LIVENESS: &'static [super::Liveness] = &[];
    /// Whether the work stops without this node. The picture then waits while the node is down or
    /// paused, even if no job is open.
    fn is_vital(_cluster: &Cluster<'_, Self>, _node: NodeId) -> bool {
        false
    }
    /// A message's part in the work, for clients that ask by themselves. The picture waits while one
    /// of them keeps asking and gets nothing.
    fn exchange(_message: &Self::Message) -> Option<super::Exchange> {
        None
    }
    /// What is wrong at present and may pass, as a sentence without its period: "The wait is over its
    /// target". The picture says this instead of a promise that holds. Unlike an invariant, it is not
    /// asked after every step, so it may be costly.
    fn shortfall(_cluster: &Cluster<'_, Self>, _ghost: &Self::Ghost) -> Option<String> {
        None
    }
    /// The amounts that decide how a flow goes at present, side by side in a sentence: "12 customers
    /// arrive each second, and 10 can be served." "Why?" ends with it.
    fn amounts(_cluster: &Cluster<'_, Self>, _ghost: &Self::Ghost) -> Option<String> {
        None
    }
}

/// Whether an algorithm's epochs are cuts through its runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cuts {
    /// Epochs are not cuts.
    None,
    /// Epochs are cuts, but nodes may buffer messages, so the diagram cannot tell which were
    /// processed before a cut.
    Drawn,
    /// Epochs are cuts and nodes process messages on arrival, so the diagram shows which messages
    /// make a cut inconsistent.
    Judged,
}

/// A named property that must hold after every step. It depends only on the state, not on the path
/// to it, so the Explorer checks each state once.
pub struct Invariant<P: Protocol> {
    /// Stable name: `election-safety`.
    pub name: &'static str,
    /// The property in the paper's words, as one sentence.
    pub sentence: &'static str,
    /// Says how it is broken, if it is.
    pub check: fn(&Cluster<'_, P>, &P::Ghost) -> Result<(), Broken>,
}

impl<P: Protocol> Clone for Invariant<P> {
    fn clone(&self) -> Self {
        *self
    }
}
impl<P: Protocol> Copy for Invariant<P> {}

/// How an invariant is broken.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Broken {
    /// The nodes that show it.
    pub nodes: Vec<NodeId>,
    /// One sentence: "node 0 and node 3 both led term 4".
    pub says: String,
}

/// Something that may become true in a run and that captions, goals and marks refer to by name:
/// `leader-elected`.
///
/// It fires when it becomes true, and again when its bindings change.
pub struct Fact<P: Protocol> {
    /// Stable name, used in lesson files.
    pub name: &'static str,
    /// One sentence with the bindings in braces, for authors: "{node} has a quorum in term {term}".
    pub sentence: &'static str,
    /// Whether it is a milestone that the scrubber marks.
    pub mark: bool,
    /// When it is true.
    pub test: Test<P>,
}

/// When a fact is true.
pub enum Test<P: Protocol> {
    /// True while the function returns `Some`. Evaluated after every step.
    Says(fn(&Observation<'_, P>) -> Option<Bindings>),
    /// True while the predicate holds for at least this many nodes that are up. Only the acting
    /// node is reevaluated, so the cost is independent of cluster size. The first two nodes are
    /// `{node}` and `{other}`.
    HoldsFor(usize, fn(&P::Stable, &P::Volatile) -> bool),
}

impl<P: Protocol> Fact<P> {
    /// A fact that is marked on the scrubber.
    pub const fn milestone(
        name: &'static str,
        sentence: &'static str,
        says: fn(&Observation<'_, P>) -> Option<Bindings>,
    ) -> Self {
        Fact { name, sentence, mark: true, test: Test::Says(says) }
    }
    /// A fact that is not marked on the scrubber.
    pub const fn detail(
        name: &'static str,
        sentence: &'static str,
        says: fn(&Observation<'_, P>) -> Option<Bindings>,
    ) -> Self {
        Fact { name, sentence, mark: false, test: Test::Says(says) }
    }
    /// A milestone: at least `least` nodes satisfy `is_one`. See [`Test::HoldsFor`].
    pub const fn holds_for(
        least: usize,
        name: &'static str,
        sentence: &'static str,
        is_one: fn(&P::Stable, &P::Volatile) -> bool,
    ) -> Self {
        Fact { name, sentence, mark: true, test: Test::HoldsFor(least, is_one) }
    }
}

impl<P: Protocol> Clone for Test<P> {
    fn clone(&self) -> Self {
        *self
    }
}
impl<P: Protocol> Copy for Test<P> {}
impl<P: Protocol> Clone for Fact<P> {
    fn clone(&self) -> Self {
        *self
    }
}
impl<P: Protocol> Copy for Fact<P> {}

/// The nodes for which something holds, kept up to date as nodes act.
pub type Holders = SortedSet<NodeId>;

/// Evaluates a fact after a step, returning its bindings if it holds. `holders` is a per-fact cache
/// for drivers that call this on every step; without it, all nodes are tested.
#[inline(always)]
pub(super) fn ask<P: Protocol>(
    fact: &Fact<P>,
    seen: &Observation<'_, P>,
    holders: Option<&mut Holders>,
) -> Option<Bindings> {
    match fact.test {
        Test::Says(says) => says(seen),
        Test::HoldsFor(least, is_one) => {
            let holds = |node| {
                seen.disk(node)
                    .zip(seen.memory(node))
                    .is_some_and(|(disk, memory)| is_one(disk, memory))
            };
            count_holders(least, seen.nodes(), seen.actor(), &holds, holders)
        }
    }
}

/// The part of [`Test::HoldsFor`] that all algorithms share.
fn count_holders(
    least: usize,
    nodes: u16,
    actor: Option<NodeId>,
    holds: &dyn Fn(NodeId) -> bool,
    holders: Option<&mut Holders>,
) -> Option<Bindings> {
    let mut all = Holders::new();
    let holders = match (holders, actor) {
        (None, _) => {
            all.extend((0..nodes).map(NodeId).filter(|node| holds(*node)));
            &mut all
        }
        (Some(holders), Some(node)) if holds(node) => {
            holders.insert(node);
            holders
        }
        (Some(holders), Some(node)) => {
            holders.remove(&node);
            holders
        }
        (Some(holders), None) => holders,
    };
    let first = *holders.first().filter(|_| holders.len() >= least)?;
    let about = Bindings::nodes(holders.iter().copied()).with("node", first);
    Some(match holders.iter().nth(1) {
        Some(other) => about.with("other", other),
        None => about,
    })
}

/// Values for the names in braces of a caption, and the nodes it is about.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Bindings {
    /// The nodes to light up.
    pub nodes: Vec<NodeId>,
    /// `("term", "3")`.
    pub values: Vec<(&'static str, String)>,
}

impl Bindings {
    /// About this node, which is `{node}`.
    pub fn node(node: NodeId) -> Self {
        Bindings::nodes([node]).with("node", node)
    }
    /// About these nodes, with nothing to fill in. `{node}` in a caption is the first of them.
    pub fn nodes(nodes: impl IntoIterator<Item = NodeId>) -> Self {
        Bindings { nodes: nodes.into_iter().collect(), values: Vec::new() }
    }
    /// The value of that name.
    pub fn value(&self, name: &str) -> Option<&str> {
        self.values.iter().find(|(key, _)| *key == name).map(|(_, value)| value.as_str())
    }
    /// Adds a value to fill in.
    pub fn with(mut self, name: &'static str, value: impl ToString) -> Self {
        self.values.push((name, value.to_string()));
        self
    }
}

/// All nodes of a world, typed.
pub struct Cluster<'a, P: Protocol> {
    world: &'a World,
    protocol: PhantomData<P>,
}

impl<P: Protocol> Clone for Cluster<'_, P> {
    fn clone(&self) -> Self {
        *self
    }
}
impl<P: Protocol> Copy for Cluster<'_, P> {}

impl<'a, P: Protocol> Cluster<'a, P> {
    pub(super) fn new(world: &'a World) -> Self {
        Cluster { world, protocol: PhantomData }
    }
    /// All node ids in order.
    pub fn ids(&self) -> impl Iterator<Item = NodeId> + use<P> {
        (0..self.world.nodes()).map(NodeId)
    }
    /// Size of the membership.
    pub fn nodes(&self) -> u16 {
        self.world.nodes()
    }
    /// What its nodes are called.
    pub fn names(&self) -> Names {
        self.world.names()
    }
    /// What is on the disk of a node.
    pub fn disk(&self, id: NodeId) -> Option<&'a P::Stable> {
        self.world.parts::<P>(id).map(|parts| &parts.stable)
    }
    /// What is in the memory of a node; `None` while it is down.
    pub fn memory(&self, id: NodeId) -> Option<&'a P::Volatile> {
        self.world.parts::<P>(id).and_then(|parts| parts.volatile.as_ref())
    }
    /// Disk and memory of every node that is up (paused ones included).
    pub fn up(&self) -> impl Iterator<Item = (NodeId, &'a P::Stable, &'a P::Volatile)> {
        let world = self.world;
        (0..world.nodes()).filter_map(move |i| {
            let parts = world.parts::<P>(NodeId(i))?;
            Some((NodeId(i), &parts.stable, parts.volatile.as_ref()?))
        })
    }
    /// Messages in flight.
    pub fn messages(&self) -> impl Iterator<Item = (MessageId, &'a P::Message)> {
        self.world
            .in_flight()
            .filter_map(|flight| Some((flight.id, flight.payload.downcast_ref::<P::Message>()?)))
    }
    /// What the reader has set.
    pub fn params(&self) -> &'a Params {
        self.world.params()
    }
    /// Client operations so far.
    pub fn operations(&self) -> &'a [Operation] {
        self.world.operations()
    }
    /// Whether a node is up, down or paused.
    pub fn status(&self, id: NodeId) -> Status {
        self.world.status(id)
    }
    /// The world itself: links, clocks, time.
    pub fn world(&self) -> &'a World {
        self.world
    }
}

impl World {
    /// All nodes, typed. For another protocol than the world's, none has a disk or a memory.
    pub fn cluster<P: Protocol>(&self) -> Cluster<'_, P> {
        Cluster::new(self)
    }
}

/// A step, and the cluster after it.
pub struct Transition<'a, P: Protocol> {
    cluster: Cluster<'a, P>,
    step: &'a Step<'a>,
}

impl<'a, P: Protocol> Deref for Transition<'a, P> {
    type Target = Cluster<'a, P>;

    fn deref(&self) -> &Self::Target {
        &self.cluster
    }
}

impl<'a, P: Protocol> Transition<'a, P> {
    pub(super) fn new(world: &'a World, step: &'a Step<'a>) -> Self {
        Transition { cluster: Cluster::new(world), step }
    }
    /// What happened, untyped.
    pub fn step(&self) -> &'a Step<'a> {
        self.step
    }
    /// When, in virtual microseconds.
    pub fn time_us(&self) -> u64 {
        self.step.time_us
    }
    /// The node that acted, or to which something was done; `None` if this was about the network.
    #[inline(always)]
    pub fn actor(&self) -> Option<NodeId> {
        self.step.choice.actor()
    }
    /// The message that was delivered.
    #[inline(always)]
    pub fn delivered(&self) -> Option<(MessageId, &'a P::Message)> {
        self.step.delivered::<P>()
    }
    /// The message that was lost.
    pub fn dropped(&self) -> Option<(MessageId, &'a P::Message)> {
        self.step.dropped::<P>()
    }
    /// The messages that the step sent, all still in flight. Excludes duplicates made by the
    /// network.
    pub fn sent(&self) -> impl Iterator<Item = (MessageId, &'a P::Message)> {
        let world = self.cluster.world;
        self.step.sent.iter().filter(|id| id.copy == 0).filter_map(move |id| {
            Some((*id, world.flight(*id)?.payload.downcast_ref::<P::Message>()?))
        })
    }
    /// The node that crashed.
    pub fn crashed(&self) -> Option<NodeId> {
        if let Choice::Crash(node) = self.step.choice { Some(*node) } else { None }
    }
    /// The node that started, for the first time or again.
    pub fn started(&self) -> Option<NodeId> {
        if let Choice::Restart(node) = self.step.choice { Some(*node) } else { None }
    }
}

/// A transition together with the updated ghost.
pub struct Observation<'a, P: Protocol> {
    transition: Transition<'a, P>,
    ghost: &'a P::Ghost,
    /// Looked up once, since most facts ask for it.
    acted: Option<(NodeId, &'a PartsOf<P>, &'a PartsOf<P>)>,
}

/// The acting node before and after its step.
pub struct Acted<'a, P: Protocol> {
    /// Which node.
    pub node: NodeId,
    /// As it was.
    pub before: &'a PartsOf<P>,
    /// As it is.
    pub after: &'a PartsOf<P>,
}

impl<'a, P: Protocol> Deref for Observation<'a, P> {
    type Target = Transition<'a, P>;

    fn deref(&self) -> &Self::Target {
        &self.transition
    }
}

impl<'a, P: Protocol> Observation<'a, P> {
    pub(super) fn new(world: &'a World, step: &'a Step<'a>, ghost: &'a P::Ghost) -> Self {
        let parts = |node| Some((node, step.before::<P>()?, world.parts::<P>(node)?));
        let acted = step.choice.actor().and_then(parts);
        Observation { transition: Transition::new(world, step), ghost, acted }
    }
    /// The history that the invariants keep.
    pub fn ghost(&self) -> &'a P::Ghost {
        self.ghost
    }
    /// The new value of part of the acting node's state, if this step changed it. Crashes and restarts
    /// do not count.
    pub fn changed<T: PartialEq>(
        &self,
        part: impl Fn(&'a P::Stable, &'a P::Volatile) -> T,
    ) -> Option<T> {
        let Acted { before, after, .. } = self.acted()?;
        let old = part(&before.stable, before.volatile.as_ref()?);
        let new = part(&after.stable, after.volatile.as_ref()?);
        (new != old).then_some(new)
    }
    /// The node that acted, before and after; `None` if this step was about the network.
    #[inline(always)]
    pub fn acted(&self) -> Option<Acted<'a, P>> {
        let (node, before, after) = self.acted?;
        Some(Acted { node, before, after })
    }
}
