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

mod message;
mod params;
mod rules {
    pub mod client;
    pub mod service;
}
mod show;
mod spec;
mod state;

use engine::sim::{
    ArgumentKind, CommandId, Commands, Context, Env, Node, NodeId, ParamSpec, Protocol, Request,
};
use message::Message;
use rules::{client, service};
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

impl Protocol for Ephemeral {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = Writes;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 7;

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
