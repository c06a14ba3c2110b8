//! Atomic commit: a transfer happens at all banks or at none. This is what the protocols of the
//! lesson share. A [`Commit`] supplies who tells whom what, and when.
//!
//! ```text
//!   node 0        the coordinator; it has no account
//!   all others    banks, each with one account
//!
//!   working ─▶ uncertain ─▶ (pre-committed) ─▶ committed
//!      │           └──────────────────────────▶ aborted
//!      └───────────────────────────────────────▶ aborted
//! ```
//!
//! - [`log`]: what a node writes down before it says it.
//! - [`account`]: an account, its lock, and those who wait for it.
//! - [`rules`]: what a bank does whatever the protocol: vote, commit, abort, recover.
//! - [`spec::past`]: who has ever decided what.
//! - [`spec`]: what is assumed, and when transfers must end.

pub mod account;
pub mod log;
pub mod params;
pub(super) mod rules;
pub(super) mod show;
pub(super) mod spec;

use account::Account;
use engine::sim::free_play::FreePlay;
use engine::sim::protocol::Data;
use engine::sim::scene::Slots;
use engine::sim::sorted::SortedMap;
use engine::sim::{
    Assumption, Cluster, CommandId, Context, Env, Fact, Messages, Node, NodeId, Outcome, ParamSpec,
    Params, Protocol, TimerArgument, Timers, Trace, Tuning, World,
};
use log::Entry;
use params::Request;
use spec::past::Past;
use std::fmt;
use std::marker::PhantomData;

pub type Cx<'a, C> = Context<'a, Atomic<C>>;
pub type This<'a, C> = Node<'a, Atomic<C>>;

/// The node that clients ask for a transfer. It has no account.
pub const COORDINATOR: NodeId = NodeId(0);

/// A transfer, by its number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Tx(pub u32);

/// "T1".
impl fmt::Display for Tx {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "T{}", self.0)
    }
}

/// Where a node stands with a transfer. Skeen calls these states q, w, p, c, and a ("Nonblocking Commit
/// Protocols", 1981).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum State {
    /// A bank that has not voted, or a coordinator that has not decided.
    #[default]
    Working,
    /// It has voted yes, and may no longer decide alone.
    Uncertain,
    /// It knows that everybody has voted yes. Only three-phase commit has this state.
    Precommitted,
    Committed,
    Aborted,
}

impl State {
    /// Whether the node has made up its mind.
    pub fn is_decided(self) -> bool {
        matches!(self, State::Committed | State::Aborted)
    }
    /// It in a word or two.
    pub fn words(self) -> &'static str {
        match self {
            State::Working => "working",
            State::Uncertain => "uncertain",
            State::Precommitted => "pre-committed",
            State::Committed => "committed",
            State::Aborted => "aborted",
        }
    }
    /// What it means, in a sentence.
    pub fn help(self) -> &'static str {
        match self {
            State::Working => "It has not voted, and may still abort alone.",
            State::Uncertain => "It has voted yes, and has to wait for the outcome.",
            State::Precommitted => "It knows that all have voted yes.",
            State::Committed => "The change is made.",
            State::Aborted => "Nothing has happened.",
        }
    }
}

/// What a node knows of a transfer.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Transfer {
    pub state: State,
    /// What it adds to the node's account.
    pub change: i32,
}

/// What is a protocol's own.
pub trait Commit: Sized + 'static {
    /// What it keeps on disk besides the log.
    type Disk: Data + Default;
    /// What it keeps in memory.
    type Memory: Data + Default;
    type Message: Messages;

    /// Its name in the table of [prices](super::price).
    const NAME: &'static str;
    /// They begin with [`params::PARAMS`].
    const PARAMS: &'static [ParamSpec];
    /// See [`Protocol::EVENTS_VERSION`].
    const EVENTS_VERSION: u16;
    const TUNING: Tuning;
    /// They begin with [`spec::facts`].
    const FACTS: &'static [Fact<Atomic<Self>>];
    const ASSUMPTIONS: &'static [Assumption];
    /// Its answers to a reader's faults.
    const FREE_PLAY: FreePlay<Atomic<Self>>;
    /// How many times its patience it may take to end all transfers once the faults are over.
    const TIMEOUTS: u64;
    /// Whether a commit is on disk before the node goes on. It need not be if the node can learn the
    /// outcome again at any time.
    const FORCES_COMMIT: bool = true;
    /// Whether a node may be [`State::Precommitted`].
    const PRECOMMITS: bool = false;

    /// The message that asks a bank to vote on its part of a transfer.
    fn prepare(tx: Tx, change: i32) -> Self::Message;
    /// The message that carries a vote.
    fn vote(tx: Tx, yes: bool) -> Self::Message;
    /// The coordinator has asked for votes, and gets ready to count them.
    fn await_votes(node: &mut This<'_, Self>, tx: Tx, cx: &mut Cx<'_, Self>);
    /// A bank has voted yes, and starts its timer.
    fn await_outcome(tx: Tx, cx: &mut Cx<'_, Self>) {
        wait(tx, cx);
    }
    /// A bank has decided how to vote, and logged it.
    fn send_vote(_: &mut This<'_, Self>, tx: Tx, yes: bool, cx: &mut Cx<'_, Self>) {
        cx.send(COORDINATOR, Self::vote(tx, yes));
        if yes {
            Self::await_outcome(tx, cx);
        }
    }
    fn on_message(
        node: &mut This<'_, Self>,
        from: NodeId,
        message: &Self::Message,
        cx: &mut Cx<'_, Self>,
    );
    /// The node has waited long enough for whatever comes next in this transfer.
    fn on_patience(node: &mut This<'_, Self>, tx: Tx, cx: &mut Cx<'_, Self>);
    /// The node is back after a crash, and has read its log.
    fn on_recovery(node: &mut This<'_, Self>, cx: &mut Cx<'_, Self>);

    /// Why a transfer can't end, if that is by design.
    fn why_stuck(world: &World) -> Option<&'static str>;

    /// Why a running node can't end its transfer until a fault is repaired, if that is so.
    fn why_blocked(cluster: &Cluster<'_, Atomic<Self>>) -> Option<&'static str>;
    /// What the coordinator collects between the votes and its decision, as a drawing.
    fn confirmations(_: &Cluster<'_, Atomic<Self>>, _: Tx, _: &Trace) -> Option<Slots> {
        None
    }
    /// How many failures its acceptors survive; where it has none, how many those of Paxos Commit would.
    fn failures(_: &Params, _nodes: u16) -> u16 {
        1
    }
    /// Whether a node leads a transfer.
    fn leads(_memory: &Self::Memory, me: NodeId) -> bool {
        me == COORDINATOR
    }
    /// See [`Protocol::may_matter_later`].
    fn may_matter_later(_message: &Self::Message) -> bool {
        false
    }
}

/// The protocol.
pub struct Atomic<C>(PhantomData<C>);

/// What survives a crash.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Stable<D> {
    /// Whose it is.
    pub me: NodeId,
    /// Whether it replaces a lost disk. The transfer that opens a run is not made again then.
    pub is_replacement: bool,
    /// The balance before the first entry of the log.
    pub opening: i32,
    /// The write-ahead log.
    pub log: Vec<Entry>,
    /// The number of the coordinator's last transfer. Real systems reserve many numbers at a time, so
    /// that no transfer waits for this write.
    pub last: Tx,
    /// What is the protocol's own.
    pub own: D,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Volatile<M> {
    /// The end of the log, which is not on disk yet.
    pub buffer: Vec<Entry>,
    /// Where the node stands with each transfer that it knows.
    pub transfers: SortedMap<Tx, Transfer>,
    pub account: Account,
    /// The clients that wait for the outcome of a transfer.
    pub clients: SortedMap<Tx, CommandId>,
    /// What is the protocol's own.
    pub own: M,
}

impl<M> Volatile<M> {
    /// Where the node stands with a transfer; `None` if it knows nothing of it.
    pub fn state(&self, tx: Tx) -> Option<State> {
        self.transfers.get(&tx).map(|transfer| transfer.state)
    }
    /// Notes where it stands now.
    pub fn set_state(&mut self, tx: Tx, state: State) {
        self.transfers.get_or_insert_with(tx, Transfer::default).state = state;
    }
}

/// What a node waits for in a transfer: a vote, a decision, an acknowledgment.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
#[timer("patience", "time out now", first_code = 0)]
pub struct Patience(pub Tx);

impl TimerArgument for Tx {
    fn to_offset(self) -> u32 {
        self.0
    }
    fn from_offset(offset: u32) -> Option<Self> {
        Some(Tx(offset))
    }
}

/// Starts to wait for what comes next in a transfer.
pub fn wait<C: Commit>(tx: Tx, cx: &mut Cx<'_, C>) {
    cx.set_timer(Patience(tx), cx.us(params::PATIENCE));
}

/// All banks of a cluster.
pub fn banks(nodes: u16) -> impl Iterator<Item = NodeId> + Clone {
    (1..nodes).map(NodeId)
}

/// What a transfer of that amount to each bank but the first adds to the account of a bank. The sum
/// over all banks is 0.
pub fn change(bank: NodeId, amount: i32, nodes: u16) -> i32 {
    let payees = i32::from(nodes) - 2;
    if bank == NodeId(1) { -amount * payees } else { amount }
}

impl<C: Commit> Protocol for Atomic<C> {
    type Stable = Stable<C::Disk>;
    type Volatile = Volatile<C::Memory>;
    type Message = C::Message;
    type Timer = Patience;
    type Command = Request;
    type Ghost = Past;

    const PARAMS: &'static [ParamSpec] = C::PARAMS;
    const EVENTS_VERSION: u16 = C::EVENTS_VERSION;

    fn may_matter_later(
        message: &C::Message,
        _: Option<&Self::Volatile>,
        _: &engine::sim::Params,
    ) -> bool {
        C::may_matter_later(message)
    }

    fn blank_disk(env: &Env<'_>) -> Self::Stable {
        Stable {
            me: env.me,
            is_replacement: false,
            opening: account::START,
            log: Vec::new(),
            last: Tx::default(),
            own: C::Disk::default(),
        }
    }
    fn wiped_disk(env: &Env<'_>) -> Self::Stable {
        Stable { is_replacement: true, opening: 0, ..Self::blank_disk(env) }
    }
    fn on_start(stable: &mut Self::Stable, cx: &mut Cx<'_, C>) -> Self::Volatile {
        let mut volatile = rules::recover(stable);
        if cx.me() == COORDINATOR && cx.on(params::AT_ONCE) && !stable.is_replacement {
            ask_for_votes(&mut Node { stable, volatile: &mut volatile }, params::AMOUNT, cx);
        }
        volatile
    }
    fn on_restart(stable: &mut Self::Stable, cx: &mut Cx<'_, C>) -> Self::Volatile {
        let mut volatile = rules::recover(stable);
        C::on_recovery(&mut Node { stable, volatile: &mut volatile }, cx);
        volatile
    }
    fn on_message(node: &mut This<'_, C>, from: NodeId, message: &C::Message, cx: &mut Cx<'_, C>) {
        C::on_message(node, from, message, cx);
    }
    fn on_timer(node: &mut This<'_, C>, Patience(tx): Patience, cx: &mut Cx<'_, C>) {
        C::on_patience(node, tx, cx);
    }
    fn on_command(node: &mut This<'_, C>, id: CommandId, request: &Request, cx: &mut Cx<'_, C>) {
        match *request {
            Request::Pay(amount) if cx.me() == COORDINATOR => {
                let tx = ask_for_votes(node, amount, cx);
                node.volatile.clients.insert(tx, id);
            }
            Request::Pay(_) => cx.reply(id, Outcome::Refused("only node 0 takes transfers")),
            Request::Read if cx.me() == COORDINATOR => {
                cx.reply(id, Outcome::Refused("node 0 has no account"));
            }
            Request::Read => rules::read(node, id, cx),
        }
    }
}

/// The coordinator starts a transfer of `amount` to each bank but the first (Bernstein et al., §7.4:
/// VOTE-REQ).
fn ask_for_votes<C: Commit>(node: &mut This<'_, C>, amount: i32, cx: &mut Cx<'_, C>) -> Tx {
    cx.rule("ask for votes");
    node.stable.last.0 += 1;
    let tx = node.stable.last;
    node.volatile.set_state(tx, State::Working);
    cx.say(|| format!("{tx} moves {amount} to each payee. I ask all banks for their votes."));
    for bank in banks(cx.nodes()) {
        cx.send(bank, C::prepare(tx, change(bank, amount, cx.nodes())));
    }
    C::await_votes(node, tx, cx);
    tx
}

/// The words of a request for a vote.
pub fn prepare_words(tx: Tx, change: i32) -> String {
    let (verb, amount) = (if change < 0 { "take" } else { "add" }, change.abs());
    format!("Prepare {tx}: can you {verb} {amount}?")
}
