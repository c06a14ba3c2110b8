//! A key–value store whose keys move when nodes join and leave. Node 0 is the membership, the
//! others keep keys.
//!
//! How keys are placed is a param, and the store is the same for every method (Karger et al. 1997;
//! preference lists, virtual nodes and hand-off after DeCandia et al., "Dynamo", 2007). Unlike in
//! Dynamo, a read or a write is answered when all of a key's nodes have the value.
//!
//! ```text
//!   membership ── View 2 ──▶ all        old owner ── HandOff key 17 ──▶ new owner
//!              ◀── Moved ───            old owner ◀────── Taken ─────── new owner      then the old one deletes it
//! ```

mod message;
mod params;
mod retry;
mod rules {
    pub mod membership;
    pub mod storage;
}
mod show;
mod spec;
mod state;

use crate::Object;
use engine::sim::{CommandId, Context, Env, Node, NodeId, ParamSpec, Protocol};
use message::{Command, Message};
use rules::{membership, storage};
use spec::ghost::Ghost;
use state::{Disk, Membership, Stable, Timer, Volatile};

pub const OBJECT: Object = Object::Table { preloaded: params::KEYS, missing: storage::NO_SUCH_KEY };

/// The protocol.
pub struct Store;

type Cx<'a> = Context<'a, Store>;

/// The membership.
const MEMBERSHIP: NodeId = NodeId(0);

impl Protocol for Store {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = Ghost;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 6;

    fn blank_disk(env: &Env<'_>) -> Stable {
        match env.me {
            MEMBERSHIP => Stable::Membership(Membership::default()),
            _ => Stable::Disk(Disk::default()),
        }
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        match stable {
            Stable::Membership(membership) => {
                membership::start(membership, cx);
                Volatile::Membership
            }
            Stable::Disk(disk) => Volatile::Memory(storage::start(disk, cx)),
        }
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&mut *node.stable, &mut *node.volatile) {
            (Stable::Membership(membership), _) => {
                membership::on_message(membership, from, message, cx)
            }
            (Stable::Disk(disk), Volatile::Memory(memory)) => {
                storage::on_message(disk, memory, from, message, cx)
            }
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, _: Timer, cx: &mut Cx<'_>) {
        match (&mut *node.stable, &mut *node.volatile) {
            (Stable::Membership(membership), _) => membership::on_timer(membership, cx),
            (Stable::Disk(disk), Volatile::Memory(memory)) => storage::on_timer(disk, memory, cx),
            _ => {}
        }
    }
    fn on_command(node: &mut Node<'_, Self>, id: CommandId, command: &Command, cx: &mut Cx<'_>) {
        match (&mut *node.stable, &mut *node.volatile) {
            (Stable::Membership(membership), _) => {
                membership::on_command(membership, id, *command, cx)
            }
            (Stable::Disk(disk), Volatile::Memory(memory)) => {
                storage::on_command(disk, memory, id, *command, cx)
            }
            _ => {}
        }
    }
}
