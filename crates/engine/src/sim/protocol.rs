//! What an algorithm is: state, messages, timers, commands, and a handler for each thing that can
//! happen.
//!
//! The [`Messages`], [`Timers`], and [`Commands`] types list their own kinds. [`Protocol`] defines
//! each node's behavior, and [`Observe`](super::Observe) describes the cluster as a whole. Anything
//! that does not depend on a run is a constant.
//!
//! Handlers are pure: they change the node they are given and ask for effects through their
//! [`Context`]. They see no clock but the node's own, no randomness but the driver's answers, and
//! no other node. So the same code runs in the page, in the Explorer and in the tests.
//!
//! ```text
//!            on_message(node, from, m, cx)
//!   driver ────────────────────────────────▶ handler ──▶ node.stable / node.volatile change
//!      ▲                                        │
//!      └──── send · set_timer · reply ◀─────────┘ cx
//! ```
//!
//! A whole algorithm, and a run of it (`examples/token_ring.rs`):
//!
//! ```
#![doc = include_str!("../../examples/token_ring.rs")]
//! ```

use super::account::Reply;
use super::customers::Use;
use super::erased::{Effects, Env, OwnRequest};
use super::{
    CommandCall, CommandId, Duration, FastForward, MessageKind, NodeId, ParamSpec, Params, Request,
    Switch, TimerInfo,
};
use std::fmt::Debug;
use std::hash::Hash;
use std::marker::PhantomData;

/// In the account, the client that node 0 runs itself. No command uses a number this high.
const FIRST_OWN_CLIENT: u16 = 50_000;

/// The bounds on an algorithm's state, which is cloned for snapshots and hashed for fingerprints.
pub trait Data: Clone + PartialEq + Hash + Debug + 'static {}
impl<T: Clone + PartialEq + Hash + Debug + 'static> Data for T {}

/// What nodes send each other: one type, of several kinds. Usually [derived](macro@super::Messages).
pub trait Messages: Data {
    /// The kinds. Append only: measures refer to them by index.
    const KINDS: &'static [MessageKind];
    /// Which of [`KINDS`](Messages::KINDS) it is.
    fn kind(&self) -> &'static MessageKind;
    /// Describes the message and its contents: "RequestVote term 3: my log ends at 4/2".
    fn describe(&self) -> String;
    /// Its word and its point, as it crosses the stage, in about 16 characters: "Prepare 2".
    fn label(&self) -> String {
        self.kind().name.to_owned()
    }
}

/// A protocol's timer type. A timer's code may include a small argument (`16 + peer`). Usually
/// [derived](macro@super::Timers).
pub trait Timers: Copy + Debug + 'static {
    /// The timers that take no argument, with their display names.
    const PLAIN: &'static [(Self, TimerInfo)];
    /// The number by which the engine knows this timer; stable, since scenario links name timers by
    /// it.
    fn code(self) -> u32;
    /// Decodes a timer that is not in `PLAIN`, because it has an argument or belongs to a
    /// subprotocol.
    fn with_argument(_code: u32) -> Option<(Self, TimerInfo)> {
        None
    }
    /// Decodes a timer and returns it with its display name.
    fn of_code(code: u32) -> Option<(Self, TimerInfo)> {
        Self::PLAIN
            .iter()
            .find(|(timer, _)| timer.code() == code)
            .copied()
            .or_else(|| Self::with_argument(code))
    }
}

/// The field of a derived timer, which is added to the timer's first code.
pub trait TimerArgument: Sized {
    /// The distance from the first code.
    fn to_offset(self) -> u32;
    /// The inverse of `to_offset`; `None` if no value has this offset.
    fn from_offset(offset: u32) -> Option<Self>;
}

impl TimerArgument for u32 {
    fn to_offset(self) -> u32 {
        self
    }
    fn from_offset(offset: u32) -> Option<Self> {
        Some(offset)
    }
}

impl TimerArgument for u16 {
    fn to_offset(self) -> u32 {
        self.into()
    }
    fn from_offset(offset: u32) -> Option<Self> {
        offset.try_into().ok()
    }
}

impl TimerArgument for NodeId {
    fn to_offset(self) -> u32 {
        self.0.into()
    }
    fn from_offset(offset: u32) -> Option<Self> {
        u16::from_offset(offset).map(NodeId)
    }
}

/// What clients ask.
pub trait Commands: Data {
    /// The commands and their parsers. Append only: links refer to commands by index.
    const COMMANDS: &'static [Request<Self>];
    /// The texts to choose from, by the name of each argument that takes only a few.
    const OPTIONS: &'static [(&'static str, &'static [&'static str])] = &[];
    /// Parses a call. The error is a sentence for the call's author.
    fn parse(call: &CommandCall) -> Result<Self, String> {
        let request = Self::COMMANDS.get(usize::from(call.command));
        let request = request.ok_or("There is no such command here.")?;
        request.parse(call)
    }
    /// What is asked for, in words that follow "is asked to" or "can't": "pay 30 to node 0". Without
    /// them, the page uses the command's name.
    fn in_words(&self) -> Option<String> {
        None
    }
}

/// An uninhabited type, for protocols that have no timers or no commands.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Never {}

impl Timers for Never {
    const PLAIN: &'static [(Self, TimerInfo)] = &[];

    fn code(self) -> u32 {
        match self {}
    }
}

impl Commands for Never {
    const COMMANDS: &'static [Request<Self>] = &[];
}

/// One node as a handler sees it: `stable` is on disk, and `volatile` is in memory.
#[derive(Debug)]
pub struct Node<'a, P: Protocol> {
    /// Survives a crash. A handler's changes to it count as written before any message that it
    /// sends leaves.
    pub stable: &'a mut P::Stable,
    /// Lost in a crash.
    pub volatile: &'a mut P::Volatile,
}

/// An algorithm: what its nodes do. See the module for what a handler may do.
pub trait Protocol: Sized + 'static {
    /// State that survives a crash.
    type Stable: Data;
    /// State that is lost in a crash.
    type Volatile: Data;
    /// What nodes send each other.
    type Message: Messages;
    /// What nodes wait for.
    type Timer: Timers;
    /// What clients ask.
    type Command: Commands;
    /// History that the invariants need but no node has: "who led each term". The Explorer treats
    /// it as part of the state. It must not contain times or message ids, since a search has no
    /// clock and assigns its own ids.
    type Ghost: Data + Default;

    /// Params in the order of their indices. Append only: links name them by index.
    const PARAMS: &'static [ParamSpec];
    /// The version of its topic that last changed its events; 0 if none did. A link recorded with an
    /// earlier version may go differently.
    const EVENTS_VERSION: u16 = 0;
    /// How far a run may be fast-forwarded, for exhibits that show averages.
    const FAST_FORWARD: Option<FastForward> = None;

    /// Whether stale messages stay stale: if a message and its reply would have no effect now, they
    /// never will, and the ghost ignores them. The Explorer can then discard them, which may shrink
    /// the state space a hundredfold. [`may_matter_later`](Self::may_matter_later) names exceptions.
    fn late_is_gone(_params: &Params) -> bool {
        false
    }
    /// Whether this message may have an effect later even if it has none now, so that the Explorer
    /// must keep it. `sender` is its sender's memory, unless that node is down. Once false, the
    /// answer must stay false.
    fn may_matter_later(
        _message: &Self::Message,
        _sender: Option<&Self::Volatile>,
        _params: &Params,
    ) -> bool {
        false
    }
    /// The lie that `sender` could have sent instead of this message. `None` if the sender is honest
    /// or the message leaves no room for a lie.
    fn tampered(_message: &Self::Message, _sender: &Env<'_>) -> Option<Self::Message> {
        None
    }
    /// Whether this message travels on a reliable link: if a cut or its addressee's crash keeps it from
    /// arriving, it waits for the repair. A drop by the reader or the network's loss rate still loses it.
    fn is_reliable(_message: &Self::Message) -> bool {
        false
    }
    /// Whether this message, sent now, passes those that are queued on its link. It still takes its own
    /// latency and its own time to transmit.
    fn overtakes(_message: &Self::Message, _params: &Params) -> bool {
        false
    }
    /// The contents of a node's disk at the start of the run.
    fn blank_disk(env: &Env<'_>) -> Self::Stable;
    /// The contents of a disk that was wiped. Implement it if the run opens with data on a disk, which a
    /// wipe must not bring back.
    fn wiped_disk(env: &Env<'_>) -> Self::Stable {
        Self::blank_disk(env)
    }
    /// First start, on a blank or wiped disk.
    fn on_start(stable: &mut Self::Stable, cx: &mut Context<'_, Self>) -> Self::Volatile;
    /// Start after a crash, from what the disk holds.
    fn on_restart(stable: &mut Self::Stable, cx: &mut Context<'_, Self>) -> Self::Volatile {
        Self::on_start(stable, cx)
    }
    /// A message arrived.
    fn on_message(
        node: &mut Node<'_, Self>,
        from: NodeId,
        message: &Self::Message,
        cx: &mut Context<'_, Self>,
    );
    /// A timer fired.
    fn on_timer(node: &mut Node<'_, Self>, timer: Self::Timer, cx: &mut Context<'_, Self>);
    /// Sets the timers that a setting can switch off, if the node should have them running in this state.
    ///
    /// When a param changes, this is asked with the old and with the new settings. A timer that only
    /// the new ones want is armed, unless it is armed already. Nothing else that it asks for is done.
    fn wanted_timers(
        _stable: &Self::Stable,
        _volatile: &Self::Volatile,
        _cx: &mut Context<'_, Self>,
    ) {
    }
    /// A client asked for something. The answer, now or later, is [`Context::reply`].
    fn on_command(
        _node: &mut Node<'_, Self>,
        _id: CommandId,
        _command: &Self::Command,
        _cx: &mut Context<'_, Self>,
    ) {
    }
    /// A [customer](super::customers) of a store writes this value, or reads. It is answered like a
    /// command.
    fn on_customer(
        _node: &mut Node<'_, Self>,
        _id: CommandId,
        _writes: Option<u32>,
        _cx: &mut Context<'_, Self>,
    ) {
    }
}

/// What a handler may see and ask for. Everything asked for takes effect when the handler returns.
pub struct Context<'a, P: Protocol> {
    pub(super) env: Env<'a>,
    pub(super) effects: &'a mut Effects,
    pub(super) protocol: PhantomData<P>,
}

impl<'a, P: Protocol> Context<'a, P> {
    /// The node whose handler runs.
    pub fn me(&self) -> NodeId {
        self.env.me
    }
    /// Size of the membership, reachable or not.
    pub fn nodes(&self) -> u16 {
        self.env.nodes
    }
    /// All other members.
    pub fn peers(&self) -> impl Iterator<Item = NodeId> + use<P> {
        let me = self.env.me;
        (0..self.env.nodes).map(NodeId).filter(move |id| *id != me)
    }
    /// What the reader has set.
    pub fn params(&self) -> &'a Params {
        self.env.params
    }
    /// Whether a rule or a toggle is on.
    pub fn on(&self, switch: Switch) -> bool {
        self.env.params.on(switch)
    }
    /// A duration that the reader has set, in microseconds.
    pub fn us(&self, duration: Duration) -> u64 {
        self.env.params.us(duration)
    }
    /// The node's own clock, in microseconds. It may be skewed, drift and jump.
    pub fn clock_us(&self) -> i64 {
        self.env.clock_us
    }
    /// The node's monotonic clock, in microseconds. It drifts with [`clock_us`](Self::clock_us), but
    /// never jumps. Only the difference between two of a node's own readings has a meaning.
    pub fn monotonic_us(&self) -> i64 {
        self.env.clock_us.saturating_sub(self.effects.jumped_us)
    }

    /// Sends a message. A message to the node itself is delivered like any other. A composite
    /// protocol implements `From` for its subprotocols' messages and timers.
    pub fn send(&mut self, to: NodeId, message: impl Into<P::Message>) {
        let payload = self.effects.payload::<P::Message>(message.into());
        self.effects.send(to, payload);
    }
    /// Sends the same message to every other member.
    pub fn broadcast(&mut self, message: P::Message) {
        let shared = self.effects.payload(message);
        for to in self.peers() {
            self.effects.send(to, shared.clone());
        }
    }
    /// Arms a timer; one of the same kind that is already armed is replaced. The time passes by the
    /// node's own clock.
    pub fn set_timer(&mut self, timer: impl Into<P::Timer>, after_us: u64) {
        self.effects.set_timer(timer.into().code(), after_us, after_us);
    }
    /// Arms a timer with a duration that the driver draws from `low_us ..= high_us`.
    pub fn set_timer_between(&mut self, timer: impl Into<P::Timer>, low_us: u64, high_us: u64) {
        self.effects.set_timer(timer.into().code(), low_us, high_us.max(low_us));
    }
    /// Disarms a timer.
    pub fn cancel_timer(&mut self, timer: impl Into<P::Timer>) {
        self.effects.cancel_timer(timer.into().code());
    }
    /// A random number in `0 .. n`, answered by the driver: drawn, tried out one by one, or read
    /// back.
    pub fn choose(&mut self, n: u32) -> u32 {
        self.effects.choose(n)
    }
    /// A random `u32`, drawn or replayed by the driver. Use it only for durations and amounts that
    /// affect no decision, because a search tries only 0.
    pub fn random_u32(&mut self) -> u32 {
        self.effects.random_u32()
    }
    /// Answers a client. Only the first answer to an operation counts.
    pub fn reply(&mut self, id: CommandId, outcome: super::Outcome) {
        self.effects.reply(id, outcome);
    }
    /// Tells the [account](super::account) that a client which this node of a store runs itself makes
    /// its request number `k`: the write of this [name](super::customers::Store), or a read.
    pub fn own_request(&mut self, k: u32, writes: Option<u64>) {
        let begins = OwnRequest::Begins(self.own_id(k), Use { key: 0, writes });
        self.effects.own_requests.push(begins);
    }
    /// That request is done. `answer` is what a command would get, and `seen` names the write that a
    /// read has seen.
    pub fn own_answer(&mut self, k: u32, answer: i64, seen: Option<u64>) {
        let ends = OwnRequest::Ends(self.own_id(k), Reply::Done { answer, seen });
        self.effects.own_requests.push(ends);
    }
    /// That client gives up.
    pub fn own_timeout(&mut self, k: u32) {
        self.effects.own_requests.push(OwnRequest::Ends(self.own_id(k), Reply::Silence));
    }
    fn own_id(&self, k: u32) -> CommandId {
        CommandId { client: FIRST_OWN_CLIENT + self.env.me.0, k }
    }
    /// Runs a subprotocol's handler for the members `0 .. nodes`, with its own params. Its messages
    /// are wrapped by `lift`, its timers keep their codes, and its client replies are returned
    /// rather than sent.
    pub fn within<Q: Protocol>(
        &mut self,
        nodes: u16,
        params: &Params,
        lift: fn(Q::Message) -> P::Message,
        handler: impl FnOnce(&mut Context<'_, Q>),
    ) -> Vec<(CommandId, super::Outcome)> {
        let (sent, replied) = (self.effects.sends.len(), self.effects.replies.len());
        let env = Env { nodes, params, ..self.env };
        handler(&mut Context { env, effects: self.effects, protocol: PhantomData });
        for (_, payload) in self.effects.sends.iter_mut().skip(sent) {
            if let Some(message) =
                payload.as_ref().and_then(|payload| payload.downcast_ref::<Q::Message>())
            {
                *payload = Some(std::rc::Rc::new(lift(message.clone())));
            }
        }
        self.effects.replies.split_off(replied)
    }
    /// Adds an explanation to the event log. The closure is called only if the run is being
    /// recorded.
    pub fn say(&mut self, sentence: impl FnOnce() -> String) {
        self.effects.say(sentence);
    }
    /// Names the rule of the paper that the code around this call implements. Costs a fast run
    /// nothing.
    ///
    /// `lessons/…/rules/` has the rule's text under the same name. The build finds this call in the
    /// source and shows the enclosing function beside that text, so `name` must be a literal.
    pub fn rule(&mut self, name: &'static str) {
        self.effects.rule(name);
    }
}
