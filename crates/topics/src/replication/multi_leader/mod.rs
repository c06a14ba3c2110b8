//! Replication with several leaders: each takes writes by itself and tells the others afterward.
//!
//! ```text
//!   each write   client ─▶ node ─▶ client        nobody else is asked
//!                          node ─Basket▶ all     now, and again from time to time
//!   a conflict   neither of two versions has seen the other: both stay, until a client has seen both
//! ```
//!
//! What is replicated is a shopping basket, the example of Dynamo (DeCandia et al., SOSP 2007, §4.4). A
//! client reads the basket, changes it, and writes it back as a whole.

mod basket;
pub(super) mod export;
mod params;
mod rules;
mod show;
mod spec;

use crate::common::text::vector;
use crate::common::versions::Versions;
use basket::Basket;
use engine::sim::{
    CommandId, Context, Env, Messages, Node, NodeId, Outcome, ParamSpec, Params, Protocol, Timers,
    list,
};
use params::{Change, REPEAT};
use spec::ghost::Ghost;
use spec::words;

type Cx<'a> = Context<'a, MultiLeader>;
type This<'a> = Node<'a, MultiLeader>;

/// The protocol.
pub struct MultiLeader;

/// What survives a crash, and what leaders tell each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Replica {
    /// Usually one. Several are a conflict.
    pub versions: Versions<Basket>,
    /// How many writes of each leader it has heard of.
    pub heard: Vec<u32>,
}

/// All versions of the basket that a leader has.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Messages)]
#[request("B", Leader, name = "Basket")]
#[says((replica) => "My basket: {}", versions_in_words(replica))]
#[label("My basket")]
pub struct Message(pub Replica);

fn versions_in_words(replica: &Replica) -> String {
    let versions = replica.versions.all().iter();
    list(
        versions.map(|(basket, seen)| format!("{} {}", words(&basket.items), vector(seen))),
        "empty",
    )
}

/// When the basket is sent again.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
#[timer("repeat", "send the basket again now")]
pub struct Repeat;

impl Protocol for MultiLeader {
    type Stable = Replica;
    type Volatile = ();
    type Message = Message;
    type Timer = Repeat;
    type Command = Change;
    type Ghost = Ghost;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 3;

    /// A basket that has nothing new never will, as long as version vectors tell what is new.
    fn late_is_gone(params: &Params) -> bool {
        params.on(params::VECTORS)
    }
    fn blank_disk(env: &Env<'_>) -> Replica {
        Replica { versions: Versions::default(), heard: vec![0; env.nodes.into()] }
    }
    fn on_start(_: &mut Replica, cx: &mut Cx<'_>) {
        cx.set_timer(Repeat, cx.us(REPEAT));
    }
    fn on_message(node: &mut This<'_>, from: NodeId, Message(other): &Message, cx: &mut Cx<'_>) {
        node.stable.take_in(other, from, cx);
    }
    fn on_timer(node: &mut This<'_>, Repeat: Repeat, cx: &mut Cx<'_>) {
        cx.rule("repeat");
        cx.set_timer(Repeat, cx.us(REPEAT));
        if node.stable.heard.iter().any(|count| *count > 0) {
            cx.broadcast(Message(node.stable.clone()));
        }
    }
    fn on_command(node: &mut This<'_>, id: CommandId, change: &Change, cx: &mut Cx<'_>) {
        let items = node.stable.write(change, cx);
        cx.reply(id, Outcome::Done(i64::try_from(items).unwrap_or(i64::MAX)));
        cx.broadcast(Message(node.stable.clone()));
    }
}
