//! There is one administrator: a gateway forgets idle connections, an application pings to keep its
//! own alive, and each of the two times is set by someone who does not know about the other.
//!
//! ```text
//!   application ──Ping──▶ gateway      within the idle limit: the connection stays
//!   application ──Query─▶ gateway ✕    after it: no such connection, and nobody is told
//! ```
//!
//! With the rule on, the gateway states its limit when it opens a connection and with every Pong,
//! and the application stays well within it, like BGP's hold time and HTTP's Keep-Alive header.

mod params;
mod rules;
mod show;
mod spec;

use crate::common::text::whole_ms;
use engine::sim::{Context, Env, Messages, Never, Node, NodeId, ParamSpec, Protocol, Timers};
use params::{QUERY_EVERY, WAIT};
use spec::Totals;

/// The protocol.
pub struct Administrators;

const APPLICATION: NodeId = NodeId(0);
const GATEWAY: NodeId = NodeId(1);
const DATABASE: NodeId = NodeId(2);

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Volatile {
    Application(Application),
    Gateway {
        is_open: bool,
        /// The idle limit that applies to it, in microseconds.
        limit_us: u64,
    },
    Database,
}

/// The application's side of its connection.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Application {
    is_open: bool,
    /// Of its last query.
    number: u32,
    is_waiting: bool,
    /// The gateway's limit in microseconds, the lowest stated on this connection; 0 if it never was.
    limit_us: u64,
}

/// A limit is in microseconds, and 0 if it is not stated. Queries are numbered.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// Open a connection.
    #[request("OPEN", Leader)]
    #[says("Open a connection")]
    #[label("Connect")]
    Open,
    /// The connection is open.
    #[reply("OPEN", Leader)]
    #[says((0) => "The connection is open")]
    #[says((limit_us) => "The connection is open, idle for {} at most", whole_ms(*limit_us))]
    #[label("Connected")]
    Opened(u64),
    /// The application is still there.
    #[request("PING", Neutral)]
    #[says("Ping")]
    Ping,
    /// So is the connection.
    #[reply("PONG", Neutral)]
    #[says((0) => "Pong")]
    #[says((limit_us) => "Pong, idle for {} at most", whole_ms(*limit_us))]
    Pong(u64),
    /// A query for the database.
    #[request("ASK", Candidate)]
    #[says((number) => "Query {number}")]
    #[label((number) => "Query {number}")]
    Query(u32),
    /// The database's answer.
    #[reply("OK", Good)]
    #[says((number) => "Answer to query {number}")]
    #[label((number) => "Answer {number}")]
    Answer(u32),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    #[timer("next ping", "ping now")]
    Ping,
    #[timer("next query", "query now")]
    Query,
    /// For an answer, or an open connection.
    #[timer("answer", "stop waiting now")]
    Answer,
    #[timer("idle limit", "forget the connection now")]
    Idle,
}

type Cx<'a> = Context<'a, Administrators>;

impl Protocol for Administrators {
    type Stable = ();
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Never;
    type Ghost = Totals;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 3;

    fn blank_disk(_: &Env<'_>) {}
    fn on_start((): &mut (), cx: &mut Cx<'_>) -> Volatile {
        match cx.me() {
            APPLICATION => {
                let mut application = Application::default();
                cx.set_timer(Timer::Query, cx.us(QUERY_EVERY));
                application.open(cx);
                Volatile::Application(application)
            }
            GATEWAY => Volatile::Gateway { is_open: false, limit_us: 0 },
            _ => Volatile::Database,
        }
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, message) {
            (Volatile::Application(application), message) => application.receive(message, cx),
            (Volatile::Gateway { is_open, limit_us }, Message::Open) => {
                *is_open = true;
                rules::pass(limit_us, from, message, cx);
            }
            (Volatile::Gateway { is_open: false, .. }, _) => {
                cx.say(|| "There is no such connection: the message is dropped.".to_owned())
            }
            (Volatile::Gateway { limit_us, .. }, message) => {
                rules::pass(limit_us, from, message, cx)
            }
            (Volatile::Database, Message::Query(number)) => {
                cx.send(GATEWAY, Message::Answer(*number))
            }
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        match (timer, &mut *node.volatile) {
            (Timer::Ping, Volatile::Application(application)) => {
                cx.rule("keep the connection alive");
                cx.send(GATEWAY, Message::Ping);
                application.wait_for_ping(cx);
            }
            (Timer::Query, Volatile::Application(application)) => {
                cx.set_timer(Timer::Query, cx.us(QUERY_EVERY));
                if application.is_open && !application.is_waiting {
                    application.number += 1;
                    application.is_waiting = true;
                    cx.send(GATEWAY, Message::Query(application.number));
                    cx.set_timer(Timer::Answer, cx.us(WAIT));
                }
            }
            (Timer::Answer, Volatile::Application(application)) => application.open(cx),
            (Timer::Idle, Volatile::Gateway { is_open, .. }) => {
                cx.rule("forget an idle connection");
                *is_open = false;
                cx.say(|| {
                    "The idle timeout has ended: the gateway forgets the connection and tells nobody."
                        .to_owned()
                });
            }
            _ => {}
        }
    }
}
