//! Registers on three replicas, and clients that read and write at one of them. How the copies are
//! kept is a param: each way is a store of the literature and gives another model of consistency.
//!
//! ```text
//!   nodes 0 1 2: replicas      nodes 3 …: clients A, B, …
//!
//!   quorum       replica ─Query▶ majority ─State▶ latest ─Store▶ majority          linearizable
//!   total order  replica ─Submit▶ sequencer ─Update 1, 2, 3 …▶ all                 sequential
//!   causal       write here ─Update, after (2, 0, 1)▶ all, who wait for these      causal
//!   FIFO         write here ─Update, my 3rd▶ all, who wait for my 2nd              PRAM
//!   sessions     write here, read here; replicas ─Ask▶ ◀Updates─ now and then      the guarantees that clients ask for
//! ```
//!
//! - `client`: a session; `replica`: the copies; `quorum`: two phases; `history`: what the models
//!   say about a run; `spec`: which store promises which of them.

mod params;
mod rules {
    pub mod client;
    mod quorum;
    pub mod replica;
}
mod show;
mod spec;
mod state;

use engine::sim::{
    ArgumentKind, CommandId, Commands, Context, Env, Node, NodeId, Outcome, ParamSpec, Protocol,
    Request,
};
use rules::{client, replica};
pub use spec::history::{JUDGED_MAX, Observed};
use state::{Copies, Message, Session, Stable, Timer, Volatile};

/// Nodes 0 to 2 are replicas.
pub const REPLICAS: u16 = 3;
/// The others are clients.
pub const CLIENTS_MAX: u16 = 5;
/// The registers.
pub const KEYS: [&str; 2] = ["x", "y"];
/// Names of clients, from node [`REPLICAS`] on.
pub const CLIENTS: [&str; CLIENTS_MAX as usize] = ["A", "B", "C", "D", "E"];

/// The protocol.
pub struct Store;

type Cx<'a> = Context<'a, Store>;

/// What clients ask.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// Write to a register.
    Write {
        /// An index into [`KEYS`].
        key: u8,
        /// From 1; a register holds 0 until somebody writes to it.
        value: i64,
    },
    /// Read a register.
    Read {
        /// An index into [`KEYS`].
        key: u8,
    },
    /// Ask that replica from now on.
    Move(NodeId),
}

const KEY: (&str, ArgumentKind) = ("key", ArgumentKind::Text { default: "x" });

fn key_of(name: &str) -> Result<u8, String> {
    let key = (0..).zip(KEYS).find(|(_, key)| *key == name).map(|(key, _)| key);
    key.ok_or_else(|| "There are two registers, x and y.".to_owned())
}

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "write",
            "Write",
            "The client writes to a register, x or y, through its replica.",
            |given| Ok(Command::Write { key: key_of(given.text(0))?, value: given.number(1) }),
        )
        .taking(&[KEY, ("value", ArgumentKind::Number { min: 1, max: 99, default: 1 })]),
        Request::new(
            "read",
            "Read",
            "The client reads a register, x or y, through its replica.",
            |given| Ok(Command::Read { key: key_of(given.text(0))? }),
        )
        .taking(&[KEY]),
        Request::new(
            "move",
            "Move to another replica",
            "From now on the client asks that replica, 0 to 2, as if a load balancer had moved it.",
            |given| Ok(Command::Move(NodeId(given.number(0)))),
        )
        .taking(&[("replica", ArgumentKind::Number { min: 0, max: 2, default: 1 })]),
    ];

    fn in_words(&self) -> Option<String> {
        Some(match self {
            Self::Write { key, value } => format!("write {} = {value}", key_name(*key)),
            Self::Read { key } => format!("read {}", key_name(*key)),
            Self::Move(replica) => format!("move to replica {replica}"),
        })
    }
}

fn others(me: NodeId) -> impl Iterator<Item = NodeId> {
    (0..REPLICAS).map(NodeId).filter(move |replica| *replica != me)
}

impl Protocol for Store {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = Observed;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 4;

    fn blank_disk(env: &Env<'_>) -> Stable {
        match env.me.0.checked_sub(REPLICAS) {
            None => Stable::Replica(Copies::default()),
            Some(client) => {
                Stable::Client(Session { replica: NodeId(client % REPLICAS), ..Session::default() })
            }
        }
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        match stable {
            Stable::Replica(_) => Volatile::Replica(replica::start(cx)),
            Stable::Client(_) => Volatile::Client(None),
        }
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&mut *node.stable, &mut *node.volatile) {
            (Stable::Replica(copies), Volatile::Replica(work)) => {
                replica::on_message(copies, work, from, message, cx)
            }
            (Stable::Client(session), Volatile::Client(waiting)) => {
                client::on_message(session, waiting, message, cx)
            }
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        match (&mut *node.stable, &mut *node.volatile, timer) {
            (Stable::Replica(copies), Volatile::Replica(work), Timer::Sync) => {
                replica::sync(copies, work, cx)
            }
            (_, Volatile::Client(waiting), Timer::Patience) => client::give_up(waiting, cx),
            _ => {}
        }
    }
    fn on_command(node: &mut Node<'_, Self>, id: CommandId, command: &Command, cx: &mut Cx<'_>) {
        match (&mut *node.stable, &mut *node.volatile) {
            (Stable::Client(session), Volatile::Client(waiting)) => {
                client::on_command(session, waiting, id, *command, cx)
            }
            _ => cx.reply(id, Outcome::Refused("this is a replica: ask a client, A or another")),
        }
    }
}

fn key_name(key: u8) -> &'static str {
    KEYS.get(usize::from(key)).copied().unwrap_or_default()
}
