//! A value that clients read and write at two servers, which keep versions side by side where neither
//! writer had seen the other's: version vectors with dots (Preguiça et al. 2012), and what goes wrong
//! without.
//!
//! ```text
//!   client ── Write(value, what I have seen) ─▶ server     replaces what the client had seen
//!   client ◀───────────────── Versions ──────── server     all that stand side by side now
//!   server ───────────────── Versions ────────▶ server     after each write
//! ```

mod params;
mod rules;
mod show;
mod spec;
mod versions;

use super::vector::Vector;
use engine::sim::sorted::SortedMap;
use engine::sim::{
    CommandId, Context, Env, Messages, Node, NodeId, ParamSpec, Protocol, Timers, list,
};
pub use params::Wish;
use spec::writes::Writes;
use versions::{Siblings, Version};

type Cx<'a> = Context<'a, Store>;
type This<'a> = Node<'a, Store>;

/// Nodes 0 and 1 are servers, all others are clients.
pub const SERVERS: u16 = 2;

/// Whether a node is a server.
pub fn is_server(node: NodeId) -> bool {
    node.0 < SERVERS
}

/// The protocol.
pub struct Store;

/// What survives a crash: at a server the versions, at a client those that it saw last.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    pub siblings: Siblings,
    /// Writes that a client will still make on its own.
    pub left: u32,
    /// Requests that a client has made.
    pub asked: u32,
}

/// What a crash takes: whom a client's requests are for, by number.
pub type Volatile = SortedMap<u32, CommandId>;

/// What nodes send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// A client asks which versions there are.
    #[request("R", Follower)]
    #[says("Read")]
    Read { request: u32 },
    /// A client writes a value, and says which writes it had seen.
    #[request("W", Candidate)]
    #[says("Write {value}; I have seen {seen}")]
    #[label("Write {value}")]
    Write { request: u32, value: u16, seen: Vector },
    /// All versions that stand side by side, and the writes that led to them.
    #[reply("V", Follower)]
    #[says("Versions {}, {}", values(&siblings.versions), siblings.context)]
    #[label(if siblings.versions.len() == 1 => "1 version")]
    #[label("{} versions", siblings.versions.len())]
    Versions { request: u32, siblings: Siblings },
    /// One server tells the other what it has.
    #[request("S", Leader)]
    #[says((siblings) => "Versions {}, {}", values(&siblings.versions), siblings.context)]
    #[label("My versions")]
    Sync(Siblings),
}

/// What a client waits for: its next write.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
#[timer("next write", "write now")]
pub struct NextWrite;

impl Protocol for Store {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = NextWrite;
    type Command = Wish;
    type Ghost = Writes;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;

    fn blank_disk(env: &Env<'_>) -> Stable {
        let left = if is_server(env.me) { 0 } else { env.params.count(params::WRITES) };
        Stable { siblings: Siblings::none(SERVERS), left, asked: 0 }
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        rules::take_turns(stable, cx);
        Volatile::new()
    }
    fn on_restart(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        rules::wait(stable, cx);
        Volatile::new()
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match message {
            Message::Read { request } => rules::answer(node.stable, from, *request, cx),
            Message::Write { request, value, seen } => {
                rules::take_in(node.stable, *value, seen, cx);
                rules::answer(node.stable, from, *request, cx);
            }
            Message::Versions { request, siblings } => {
                rules::learn(node, *request, siblings, cx);
            }
            Message::Sync(siblings) => rules::merge(node.stable, siblings, cx),
        }
    }
    fn on_timer(node: &mut This<'_>, NextWrite: NextWrite, cx: &mut Cx<'_>) {
        rules::write_next(node, cx);
    }
    fn on_command(node: &mut This<'_>, id: CommandId, wish: &Wish, cx: &mut Cx<'_>) {
        rules::ask(node, id, *wish, cx);
    }
}

fn values(versions: &[Version]) -> String {
    list(versions.iter().map(|version| version.value), "none")
}
