//! Sagas: Garcia-Molina & Salem, "Sagas", 1987. A transfer is a row of local transactions, T₁ to Tₙ, one at
//! each bank. Each commits at once and locks nothing afterward. If Tⱼ fails, compensations undo what was done:
//! Cⱼ₋₁ to C₁.
//!
//! ```text
//!   orchestrated      node 0 tells each bank in turn, and keeps a log
//!     Do ─▶ bank 1, Done ◀─, Do ─▶ bank 2, Refused ◀─, Undo ─▶ bank 1, Undone ◀─
//!   choreographed     each bank tells the next, and nobody keeps the whole
//!     0 ─Next─▶ bank 1 ─Next─▶ bank 2 ─Back─▶ bank 1 ─Over─▶ 0
//! ```
//!
//! - [`rules::steps`]: what a bank does, the same in both.
//! - [`rules::orchestrated`], [`rules::choreographed`]: who tells whom.

mod message;
pub mod params;
mod rules {
    pub mod choreographed;
    pub mod orchestrated;
    mod steps;
}
mod show;
mod spec;

use super::atomic::account;
use engine::sim::sorted::SortedMap;
use engine::sim::{
    CommandId, Context, Env, Node, NodeId, Outcome, ParamSpec, Protocol, TimerArgument, Timers,
};
use message::Message;
use params::Request;
use rules::{choreographed, orchestrated};
use spec::past;
use std::fmt;

type Cx<'a> = Context<'a, Saga>;
type This<'a> = Node<'a, Saga>;

/// The node that clients ask for a transfer. It has no account.
pub const STARTER: NodeId = NodeId(0);
/// The bank whose step comes first: it pays.
pub const FIRST: NodeId = NodeId(1);

/// The protocol.
pub struct Saga;

/// A saga, by its number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Id(pub u32);

/// "S1".
impl fmt::Display for Id {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "S{}", self.0)
    }
}

/// What a bank has done in a saga.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Step {
    pub state: StepState,
    /// What the saga has added to the account altogether.
    pub net: i32,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum StepState {
    Done,
    Refused,
    /// It was compensated, or must never be done.
    Undone,
}

/// How far a saga is, as its starter knows.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Progress {
    pub amount: i32,
    /// Whether it has an orchestrator.
    pub is_led: bool,
    pub phase: Phase,
    /// How many records the starter has written about it.
    pub records: u32,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Phase {
    /// This bank has to do its step.
    Forward(NodeId),
    /// This bank has to undo its step.
    Back(NodeId),
    /// The banks tell each other, and will tell the starter.
    Passed,
    Done,
    Undone,
}

impl Phase {
    /// Whether the saga has come to its end.
    pub fn is_over(self) -> bool {
        matches!(self, Phase::Done | Phase::Undone)
    }
}

/// What survives a crash. Everything a handler changes here is one local transaction.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Stable {
    /// Whose it is.
    pub me: NodeId,
    /// Whether it replaces a lost disk. The transfer that opens a run is not made again then.
    pub is_replacement: bool,
    /// The number of the last saga that it has started.
    pub last: Id,
    /// The sagas that it has started.
    pub sagas: SortedMap<Id, Progress>,
    pub balance: i32,
    /// What it has done in each saga that it has heard of.
    pub steps: SortedMap<Id, Step>,
    /// In a choreographed saga: the event that another node has not acknowledged yet.
    pub outbox: SortedMap<Id, (NodeId, Message)>,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Volatile {
    /// How often the starter has asked for the present step.
    pub tries: SortedMap<Id, u32>,
    /// The clients that wait for the end of a saga.
    pub clients: SortedMap<Id, CommandId>,
}

/// What a node waits for in a saga: an answer, or an acknowledgment.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
#[timer("patience", "time out now", first_code = 0)]
pub struct Patience(pub Id);

impl TimerArgument for Id {
    fn to_offset(self) -> u32 {
        self.0
    }
    fn from_offset(offset: u32) -> Option<Self> {
        Some(Id(offset))
    }
}

impl Protocol for Saga {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Patience;
    type Command = Request;
    type Ghost = past::Past;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 6;

    fn blank_disk(env: &Env<'_>) -> Stable {
        Stable {
            me: env.me,
            is_replacement: false,
            last: Id::default(),
            sagas: SortedMap::new(),
            balance: if env.me == STARTER { 0 } else { account::START },
            steps: SortedMap::new(),
            outbox: SortedMap::new(),
        }
    }
    fn wiped_disk(env: &Env<'_>) -> Stable {
        Stable { is_replacement: true, balance: 0, ..Self::blank_disk(env) }
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        let mut volatile = Volatile::default();
        if cx.me() == STARTER && cx.on(params::AT_ONCE) && !stable.is_replacement {
            start(&mut Node { stable, volatile: &mut volatile }, params::AMOUNT, cx);
        }
        volatile
    }
    fn on_restart(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        let mut volatile = Volatile::default();
        let mut node = Node { stable, volatile: &mut volatile };
        orchestrated::resume(&mut node, cx);
        choreographed::resume(&mut node, cx);
        volatile
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Do { id, change } => orchestrated::handle_do(node, from, id, change, cx),
            Message::Undo(id) => orchestrated::handle_undo(node, from, id, cx),
            Message::Done(id) => orchestrated::handle_done(node, from, id, cx),
            Message::Refused(id) => orchestrated::handle_refused(node, from, id, cx),
            Message::Undone(id) => orchestrated::handle_undone(node, from, id, cx),
            Message::Next { id, amount } => choreographed::handle_next(node, from, id, amount, cx),
            Message::Back(id) => choreographed::handle_back(node, from, id, cx),
            Message::Over { id, done } => choreographed::handle_over(node, from, id, done, cx),
            Message::Ack(id) => choreographed::handle_ack(node, from, id, cx),
        }
    }
    fn on_timer(node: &mut This<'_>, Patience(id): Patience, cx: &mut Cx<'_>) {
        if node.stable.outbox.contains_key(&id) {
            choreographed::send(node, id, cx);
        } else {
            orchestrated::on_patience(node, id, cx);
        }
    }
    fn on_command(node: &mut This<'_>, id: CommandId, request: &Request, cx: &mut Cx<'_>) {
        match (*request, cx.me() == STARTER) {
            (Request::Pay(amount), true) => {
                let saga = start(node, amount, cx);
                node.volatile.clients.insert(saga, id);
            }
            (Request::Pay(_), false) => {
                cx.reply(id, Outcome::Refused("only node 0 takes transfers"));
            }
            (_, true) => cx.reply(id, Outcome::Refused("node 0 has no account")),
            (Request::Read, false) => cx.reply(id, Outcome::Done(node.stable.balance.into())),
            (Request::Withdraw(amount), false) if amount > node.stable.balance => {
                cx.reply(id, Outcome::Refused("the account balance is too low"));
            }
            (Request::Withdraw(amount), false) => {
                node.stable.balance -= amount;
                cx.reply(id, Outcome::Done(node.stable.balance.into()));
            }
        }
    }
}

fn start(node: &mut This<'_>, amount: i32, cx: &mut Cx<'_>) -> Id {
    node.stable.last.0 += 1;
    let id = node.stable.last;
    let is_led = !params::is_choreographed(cx.params());
    let phase = if is_led { Phase::Forward(FIRST) } else { Phase::Passed };
    node.stable.sagas.insert(id, Progress { amount, is_led, phase, records: 1 });
    cx.say(|| format!("{id} moves {amount} to each payee, one bank after the other."));
    if is_led {
        orchestrated::ask(node, id, cx);
    } else {
        choreographed::pass(node, id, FIRST, Message::Next { id, amount }, cx);
    }
    id
}

/// The saga is over: its client hears of it.
fn end(node: &mut This<'_>, id: Id, done: bool, cx: &mut Cx<'_>) {
    let phase = if done { Phase::Done } else { Phase::Undone };
    set_phase(node, id, phase);
    node.volatile.tries.remove(&id);
    cx.cancel_timer(Patience(id));
    cx.say(|| format!("{id} is {}.", if done { "done" } else { "undone" }));
    if let Some(client) = node.volatile.clients.remove(&id) {
        let outcome = if done { Outcome::Done(1) } else { Outcome::Refused(spec::UNDONE) };
        cx.reply(client, outcome);
    }
}

/// Writes down how far the saga is.
fn set_phase(node: &mut This<'_>, id: Id, phase: Phase) {
    if let Some(progress) = node.stable.sagas.get_mut(&id) {
        progress.phase = phase;
        progress.records += 1;
    }
}
