//! The seam between the engine, which is compiled once, and the algorithms, which are typed.
//!
//! A generic engine would be compiled again for each of some forty algorithms, and the page would
//! carry forty copies of it. So the engine handles nodes and messages behind `dyn`, and [`Erased`]
//! is the thin typed shell around each protocol.

mod data;
mod effects;
mod shell;

pub use data::{Part, Parts, PartsOf, Payload};
pub(super) use effects::OwnRequest;
pub use effects::{Answers, Effects, Requested, TimerRequest};
pub use shell::Erased;

use super::free_play::{Answer, Sequel, Work};
use super::observe::{Broken, Cuts, Holders};
use super::{
    Bindings, CommandCall, CommandId, CommandSpec, EventMark, NodeId, ParamSpec, Params, Step,
    Trace, World,
};
use crate::view::scene::{Gauge, Scene, Staging};
use crate::view::{
    Cast, Exhibit, FastForward, ItemKind, Items, Layout, MessageKind, Names, NodeView, Role, Room,
    TimerInfo,
};
use std::rc::Rc;

/// Who a handler runs for, and what it may read.
#[derive(Clone, Copy, Debug)]
pub struct Env<'a> {
    /// The node.
    pub me: NodeId,
    /// Size of the membership.
    pub nodes: u16,
    /// What the reader has set.
    pub params: &'a Params,
    /// The node's own clock, in microseconds.
    pub clock_us: i64,
}

/// An input to a node's handler, untyped.
pub enum Input<'a> {
    /// Start on a blank disk.
    Start,
    /// Start after a crash.
    Restart,
    /// A message arrived.
    Message(NodeId, &'a dyn Payload),
    /// A timer fired.
    Timer(u32),
    /// A client asks.
    Command(CommandId, &'a CommandCall),
    /// A customer writes this value, or reads.
    Customer(CommandId, Option<u32>),
}

/// A fact's name, sentence and whether the scrubber marks it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FactInfo {
    /// Stable name.
    pub name: &'static str,
    /// What it means, for authors.
    pub sentence: &'static str,
    /// Marked on the scrubber.
    pub mark: bool,
}

/// An invariant's name and sentence.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct InvariantInfo {
    /// Stable name.
    pub name: &'static str,
    /// What must always hold.
    pub sentence: &'static str,
}

/// An algorithm as the engine and the page handle it. [`Erased`] implements it for every protocol.
pub trait Algorithm: Sync {
    /// The declared params.
    fn params(&self) -> &'static [ParamSpec];
    /// The version of its topic that last changed its events; 0 if none did.
    fn events_version(&self) -> u16 {
        0
    }
    /// What a node's own view calls the fields whose names are not plain.
    fn plain_names(&self) -> &'static [super::PlainName] {
        &[]
    }
    /// The declared commands.
    fn commands(&self) -> Vec<CommandSpec>;
    /// The texts to choose from for the command argument of this name; empty if it takes any.
    fn options(&self, _argument: &str) -> &'static [&'static str] {
        &[]
    }
    /// The declared kinds of message.
    fn kinds(&self) -> &'static [MessageKind];
    /// How the stage arranges this many nodes.
    fn layout(&self, nodes: u16, params: &Params) -> Layout;
    /// Which of this many nodes are clients. [`World::names`] adds the [cast](Algorithm::cast).
    fn names(&self, nodes: u16) -> Names;
    /// See [`Observe::cast`].
    fn cast(&self, _nodes: u16, _params: &Params) -> Cast {
        Cast::default()
    }
    /// The kinds of small things that nodes hold and messages carry.
    fn items(&self) -> &'static [ItemKind];
    /// The items that a node holds, omitting empty kinds.
    fn holds(&self, world: &World, node: NodeId) -> Vec<Items>;
    /// The items that a message carries, omitting empty kinds.
    fn carries(&self, payload: &dyn Payload) -> Vec<Items>;
    /// [`Observe::staging`](super::Observe::staging).
    fn staging(&self, _nodes: u16, _params: &Params) -> Staging {
        Staging::default()
    }
    /// [`Observe::scene`](super::Observe::scene).
    fn scene(&self, _world: &World, _trace: &Trace, _now_us: u64) -> Scene {
        Scene::default()
    }
    /// [`Observe::gauges`](super::Observe::gauges).
    fn gauges(&self, _world: &World) -> Vec<Gauge> {
        Vec::new()
    }
    /// [`Observe::is_vital`](super::Observe::is_vital).
    fn is_vital(&self, _world: &World, _node: NodeId) -> bool {
        false
    }
    /// [`Observe::exchange`](super::Observe::exchange).
    fn exchange(&self, _payload: &dyn Payload) -> Option<super::Exchange> {
        None
    }
    /// [`Observe::shortfall`](super::Observe::shortfall).
    fn shortfall(&self, _world: &World) -> Option<String> {
        None
    }
    /// [`Observe::amounts`](super::Observe::amounts).
    fn amounts(&self, _world: &World) -> Option<String> {
        None
    }
    /// How far a run may be fast-forwarded.
    fn fast_forward(&self) -> Option<FastForward>;
    /// See [`Protocol::late_is_gone`].
    fn late_is_gone(&self, params: &Params) -> bool;
    /// See [`Protocol::may_matter_later`](super::Protocol::may_matter_later).
    fn may_matter_later(
        &self,
        _payload: &dyn Payload,
        _sender: &dyn Part,
        _params: &Params,
    ) -> bool {
        false
    }
    /// See [`Protocol::tampered`].
    fn tampered(&self, payload: &dyn Payload, sender: &Env<'_>) -> Option<Rc<dyn Payload>>;
    /// See [`Protocol::is_reliable`](super::Protocol::is_reliable).
    fn is_reliable(&self, _payload: &dyn Payload) -> bool {
        false
    }
    /// See [`Protocol::overtakes`](super::Protocol::overtakes).
    fn overtakes(&self, _payload: &dyn Payload, _params: &Params) -> bool {
        false
    }
    /// The state of a node that never ran.
    fn blank(&self, env: &Env<'_>) -> Box<dyn Part>;
    /// The state of a node whose disk was wiped.
    fn wiped(&self, env: &Env<'_>) -> Box<dyn Part> {
        self.blank(env)
    }
    /// Runs one handler. The error is a sentence: a command that does not parse.
    fn handle(
        &self,
        part: &mut dyn Part,
        input: Input<'_>,
        env: Env<'_>,
        effects: &mut Effects,
    ) -> Result<(), String>;
    /// See [`Protocol::wanted_timers`](super::Protocol::wanted_timers).
    fn wanted_timers(&self, _part: &dyn Part, _env: Env<'_>, _effects: &mut Effects) {}
    /// Discards the node's volatile state.
    fn crash(&self, part: &mut dyn Part);
    /// Whether a call is one that this algorithm understands.
    fn parse(&self, call: &CommandCall) -> Result<(), String>;
    /// Index of a message's kind.
    fn kind(&self, payload: &dyn Payload) -> u16;
    /// A message in words.
    fn describe(&self, payload: &dyn Payload) -> String;
    /// A message's word and its point: "Prepare 2".
    fn label(&self, payload: &dyn Payload) -> String {
        let kind = self.kinds().get(usize::from(self.kind(payload)));
        kind.map_or("", |kind| kind.name).to_owned()
    }
    /// What the page calls a timer.
    fn timer(&self, code: u32) -> Option<TimerInfo>;
    /// An empty ghost.
    fn ghost(&self) -> Box<dyn Part>;
    /// Updates the ghost after a step.
    fn observe(&self, ghost: &mut dyn Part, world: &World, step: &Step<'_>);
    /// The declared invariants.
    fn invariants(&self) -> Vec<InvariantInfo>;
    /// The first broken invariant among those whose index `asks` accepts.
    fn check(&self, world: &World, asks: &dyn Fn(usize) -> bool) -> Option<(usize, Broken)>;
    /// The declared facts.
    fn facts(&self) -> Vec<FactInfo>;
    /// Evaluates fact `index` after a step. `holders` is the run's cache for that fact, if any.
    fn fact(
        &self,
        index: usize,
        world: &World,
        step: &Step<'_>,
        holders: Option<&mut Holders>,
    ) -> Option<Bindings>;
    /// All facts that hold after a step, by index. `holders` has the run's cache for each fact.
    fn true_facts(
        &self,
        world: &World,
        step: &Step<'_>,
        holders: &mut [Holders],
    ) -> Vec<(usize, Bindings)> {
        let ask = |(index, holders)| Some((index, self.fact(index, world, step, Some(holders))?));
        holders.iter_mut().enumerate().filter_map(ask).collect()
    }
    /// The role of a node; `None` while it is down.
    fn role(&self, world: &World, node: NodeId) -> Option<Role>;
    /// The role that a node takes itself for, without the observer's [`trouble`](Observe::trouble).
    fn own_role(&self, world: &World, node: NodeId) -> Option<Role> {
        self.role(world, node)
    }
    /// A node's current epoch: `("term", 3)`; `None` while it is down.
    fn epoch(&self, world: &World, node: NodeId) -> Option<(&'static str, u64)>;
    /// See [`Observe::CUTS`].
    fn cuts(&self) -> Cuts;
    /// See [`Observe::MARKS`].
    fn marks(&self) -> &'static str;
    /// What the event of a step is marked with.
    fn mark(&self, world: &World, step: &Step<'_>) -> Option<EventMark>;
    /// A node's full state, for display.
    fn view(&self, world: &World, node: NodeId) -> NodeView;
    /// What to show beside the cluster; the first gets the room that [`room`](Algorithm::room) says.
    fn exhibits(&self, world: &World, trace: &Trace) -> Vec<Exhibit>;
    /// See [`Observe::ROOM`].
    fn room(&self) -> Room;
    /// What its promises take for granted.
    fn assumptions(&self) -> &'static [super::Assumption] {
        &[]
    }
    /// What an [`Outcome::Done`](super::Outcome::Done) says, if its number stands for another value.
    fn answer(&self, _number: i64) -> Option<String> {
        None
    }
    /// The heap memory of a node's parts or of a message, in bytes, if it can be large.
    fn heap_bytes(&self, _data: &dyn std::any::Any) -> Option<usize> {
        None
    }
    /// Whether its promises are only for clients that wait for each answer before they ask again.
    fn clients_wait(&self) -> bool {
        false
    }
    /// See [`Commands::in_words`](super::Commands::in_words).
    fn request_in_words(&self, _call: &CommandCall) -> Option<String> {
        None
    }
    /// Whether it has an [`Observe::FREE_PLAY`](super::Observe::FREE_PLAY).
    fn has_free_play(&self) -> bool {
        false
    }
    /// What came of the latest fault, if this step shows it.
    fn consequence(&self, _sequel: Sequel<'_>) -> Option<Answer> {
        None
    }
    /// How long a fault waits for its answer.
    fn patience_ms(&self, _params: &Params) -> u32 {
        0
    }
    /// What keeps the run going once its script has run out.
    fn next_work(&self, _world: &World) -> Work {
        Work::Ongoing
    }
    /// See [`Observe::STORE`](super::Observe::STORE).
    fn store(&self) -> Option<&'static super::customers::Store> {
        None
    }
    /// The engine's code for a store, if it is one.
    fn equipment(&self) -> Option<&'static super::customers::Equipment> {
        None
    }
    /// How a reader sets it up.
    fn tuning(&self) -> super::Tuning {
        super::Tuning::new(&[super::tuning::SIZE])
    }
    /// Its promises of progress.
    fn liveness(&self) -> &'static [super::Liveness] {
        &[]
    }
}
