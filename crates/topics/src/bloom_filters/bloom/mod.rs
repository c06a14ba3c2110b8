//! Filters in front of stores: a client inserts keys, asks for keys that are there and for keys
//! that are not, and counts how often a filter errs (Bloom 1970; Fan et al. 2000; Putze et al.
//! 2007; Fan et al. 2014).
//!
//! Node 0 is the client. Each other node is a store with its keys on disk and a filter of them in
//! memory, a different kind of filter at each node, all of the same size. The client asks for keys
//! that were never inserted, so every "probably present" for one of them counts as a false
//! positive.
//!
//! ```text
//!   client ── Insert ─▶ store:  keys on disk,  filter in memory
//!          ── Ask ────▶         "probably present" for some, "no" for the rest
//!          ── Delete ─▶         the key goes from disk; the filter may or may not be able to forget it
//! ```

mod message;
mod names;
mod params;
mod rules;
mod show;
mod spec;
mod state;

use super::keys::Keys;
use engine::sim::{CommandId, Context, Env, Node, NodeId, Outcome, ParamSpec, Protocol, Timers};
pub use message::{Answer, Command, Message};
use params::REBUILD_ON_RESTART;
pub use spec::seen::{Sample, Seen};
pub use state::{Client, Store, Volatile};

/// The protocol.
pub struct Bloom;

/// Inserts keys and asks for them.
pub const CLIENT: NodeId = NodeId(0);
/// The only filter, unless several kinds are compared.
const FIRST_FILTER: NodeId = NodeId(1);
/// The first of the keys that the client asks for but never inserts.
pub const ABSENT: u64 = 1 << 40;
/// Where the absent keys of a run begin is drawn from this many places.
const ABSENT_STARTS: u32 = 1 << 12;

/// Time between two batches of the client.
const TICK_US: u64 = 200_000;

/// What the client waits for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// The next batch.
    #[timer("next batch", "send the next batch now")]
    Tick,
}

type Cx<'a> = Context<'a, Bloom>;

impl Protocol for Bloom {
    /// The keys of a store; of the client nothing.
    type Stable = Keys;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = Seen;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 7;

    fn blank_disk(_: &Env<'_>) -> Keys {
        Keys::default()
    }
    fn on_start(keys: &mut Keys, cx: &mut Cx<'_>) -> Volatile {
        if cx.me() == CLIENT {
            cx.set_timer(Timer::Tick, TICK_US);
            // Runs with other seeds ask for other keys.
            let asked = u64::from(cx.choose(ABSENT_STARTS)) << 20;
            return Volatile::Client(Client { asked, ..Client::default() });
        }
        let shape = params::shape(cx.params(), cx.me().0);
        let mut store = Store::new(shape, params::hashing(cx.params(), shape));
        if cx.on(REBUILD_ON_RESTART) {
            cx.rule("rebuild the filter");
            store.rebuild(keys, params::rules(cx.params()));
        }
        Volatile::Store(store)
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match node.volatile {
            Volatile::Client(client) => rules::handle_reply(client, from, message, cx),
            Volatile::Store(store) => {
                store.follow_settings(node.stable, cx);
                rules::handle_request(node.stable, store, from, *message, cx);
            }
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, _: Timer, cx: &mut Cx<'_>) {
        if let Volatile::Client(client) = node.volatile {
            rules::send_batch(client, cx);
            cx.set_timer(Timer::Tick, TICK_US);
        }
    }
    fn on_command(node: &mut Node<'_, Self>, id: CommandId, command: &Command, cx: &mut Cx<'_>) {
        let Volatile::Client(client) = node.volatile else {
            return cx.reply(
                id,
                Outcome::Refused("ask the client, node 0: it forwards requests to all filters"),
            );
        };
        cx.broadcast(match command {
            Command::Insert(key) => Message::Insert((*key, 1), Some(id)),
            Command::Ask(key) => Message::Ask((*key, 1), Some(id)),
            Command::Delete(key) => {
                client.held.iter_mut().for_each(|held| held.remove(*key, key + 1));
                Message::Delete((*key, 1), Some(id))
            }
            Command::DeleteWrong => Message::DeleteWrong(id),
        });
    }
}
