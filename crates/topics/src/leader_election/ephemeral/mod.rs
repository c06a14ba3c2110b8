//! Election through a coordination service, as ZooKeeper's recipe has it: every candidate creates
//! an ephemeral, sequential znode; the lowest leads, and each of the others watches the one before
//! its own (Hunt, Konar, Junqueira and Reed, "ZooKeeper: Wait-free Coordination for Internet-scale
//! Systems", 2010, §2.4, "locks without herd effect"; ZooKeeper documentation, "Recipes", leader
//! election).
//!
//! Node 0 is the service and, to keep the cluster small, also the store on which a leader works. It
//! is one node here; a real service is itself replicated by consensus. The others are clients.
//! Sessions are kept alive by pings; the service ends a silent one by its own clock, and its
//! ephemeral znodes are deleted with it.
//!
//! ```text
//!   client:  Connect ▶ Create ▶ GetChildren ┬ mine is lowest: lead
//!                               ▲           └ Exists(next lower) ▶ wait
//!                               └──────────────── it is gone ◀──────┘
//! ```

mod client;
mod free_play;
mod message;
mod promises;
mod scene;
mod service;
mod show;
mod state;

use engine::sim::tuning::SIZE;
use engine::sim::{
    ArgumentKind, CommandId, Commands, Context, Env, Node, NodeId, ParamSpec, Protocol, Request,
    Tuning, params,
};
use message::Message;
use state::{ClientDisk, ServiceDisk, Stable, Timer, Writes};
pub use state::{Phase, Volatile};

type Cx<'a> = Context<'a, Ephemeral>;

/// The protocol.
pub struct Ephemeral;

/// The coordination service.
pub const SERVICE: NodeId = NodeId(0);

/// What the reader's clients ask.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// Write as leader.
    Work(i64),
    /// Who leads?
    WhoLeads,
    /// Give up leadership, or the place in the queue.
    Resign,
}

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "work",
            "Write as leader",
            "A client that thinks it is the leader writes to the store, under its znode's number. Any other refuses.",
            |given| Ok(Command::Work(given.number(0))),
        )
        .taking(&[("value", ArgumentKind::Number { min: 0, max: 99, default: 1 })]),
        Request::new(
            "who-leads",
            "Ask who leads",
            "A client answers from what it saw last, the service from what it holds.",
            |_| Ok(Command::WhoLeads),
        ),
        Request::new(
            "resign",
            "Resign",
            "The client closes its session, so its znode is deleted at once, and joins the end of the queue.",
            |_| Ok(Command::Resign),
        ),
    ];

    fn in_words(&self) -> Option<String> {
        Some(match self {
            Self::Work(value) => format!("write {value} as the leader"),
            Self::WhoLeads => "say who leads".to_owned(),
            Self::Resign => "resign".to_owned(),
        })
    }
}

params! {
    /// A session that is silent for this long expires, and its znode is deleted. A client counts
    /// itself as disconnected after two thirds of it.
    SESSION_TIMEOUT = session_timeout_ms("Session timeout"): 300..=40_000 ms, default 1_500;

    /// How often a client shows that it is alive.
    PING = ping_ms("Time between pings"): 50..=3_000 ms, default 400;

    /// After this long without an answer a client tries again.
    RETRY = retry_ms("Request timeout"): 50..=3_000 ms, default 300;

    /// When a znode is deleted, one client wakes up. Without this rule all clients watch the lowest
    /// znode and wake up at once: the herd effect. It costs messages, not safety.
    WATCH_NEXT_LOWER = watch_next_lower("Watch only the next lower znode"): rule against "herd";

    /// A leader that has not heard from the service for two thirds of its session timeout stops, by
    /// its own clock. Without this rule it still leads after its session has expired and another
    /// client has taken over.
    STEP_DOWN = step_down_on_disconnect("Stop leading when disconnected"):
        rule protects "lowest-leads";

    /// The answer to a Create may be lost. Without this rule the client then creates a second
    /// znode, and waits for its own first one to be deleted.
    FIND_OWN_ZNODE = find_own_znode("Look for your own znode before creating again"):
        rule protects "one-znode-a-session";

    /// The store remembers the highest sequence number that has written, and refuses lower ones.
    /// Without this rule a frozen leader that wakes up overwrites its successor's work.
    FENCE = fence_writes("Refuse writes of earlier leaders"): rule protects "no-stale-write";
}

const TUNING: Tuning = Tuning::new(&[SIZE, "session_timeout_ms", "ping_ms", "retry_ms"])
    .counting("client", "clients", 1)
    .with_live(&["ping_ms", "retry_ms"]);

impl Protocol for Ephemeral {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = Writes;

    const PARAMS: &'static [ParamSpec] = PARAMS;

    fn blank_disk(env: &Env<'_>) -> Stable {
        match env.me {
            SERVICE => Stable::Service(ServiceDisk::default()),
            _ => Stable::Client(ClientDisk::default()),
        }
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        match stable {
            Stable::Service(disk) => Volatile::Service(service::start(disk, cx)),
            Stable::Client(disk) => Volatile::Client(client::start(disk, cx)),
        }
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&mut *node.stable, &mut *node.volatile) {
            (Stable::Service(disk), Volatile::Service(watches)) => {
                service::on_message(disk, watches, from, message, cx)
            }
            (Stable::Client(disk), Volatile::Client(client)) => {
                client::on_message(disk, client, message, cx)
            }
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        match (&mut *node.stable, &mut *node.volatile) {
            (Stable::Service(disk), Volatile::Service(watches)) => {
                service::on_timer(disk, watches, timer, cx)
            }
            (Stable::Client(disk), Volatile::Client(client)) => {
                client::on_timer(disk, client, timer, cx)
            }
            _ => {}
        }
    }
    fn on_command(node: &mut Node<'_, Self>, id: CommandId, command: &Command, cx: &mut Cx<'_>) {
        match (&mut *node.stable, &mut *node.volatile) {
            (Stable::Service(disk), _) => service::on_command(disk, id, *command, cx),
            (Stable::Client(disk), Volatile::Client(client)) => {
                client::on_command(disk, client, id, *command, cx)
            }
            _ => {}
        }
    }
}
