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

mod free_play;

use super::{Trouble, figure, figures, trouble};
use crate::common::text::whole_ms;
use crate::common::timing::TRIES_IN_VAIN;
use engine::sim::free_play::{FreePlay, Work};
use engine::sim::{
    Actor, Assumption, Bindings, Broken, Cast, Choice, Cluster, Context, Duration, Env, Exhibit,
    Fact, Figure, Invariant, Layout, Liveness, Messages, Never, Node, NodeId, NodeView,
    Observation, Observe, ParamSpec, Params, Protocol, Role, Timers, Tone, Trace, Transition,
    Tuning, params, yes_no,
};
use std::ops::Range;

/// The protocol.
pub struct Administrators;

const APPLICATION: NodeId = NodeId(0);
const GATEWAY: NodeId = NodeId(1);
const DATABASE: NodeId = NodeId(2);
/// How often the application pings within an idle limit that it knows.
const PINGS_IN_LIMIT: u64 = 3;

params! {
    /// After this long without traffic the gateway forgets a connection and frees its memory.
    /// Administrator A sets this.
    IDLE = idle_ms("Gateway's idle limit"): 800..=10_000 ms, default 3_000;

    /// How often the application shows that it is still there. Fewer pings save power.
    /// Administrator B sets this.
    PING_EVERY = ping_ms("Time between pings"):
        300..=10_000 ms, default 1_000;

    /// How often the application queries the database.
    QUERY_EVERY = query_ms("Time between queries"): 500..=10_000 ms, default 1_700;

    /// How long the application waits before it assumes that the connection is broken and opens
    /// another.
    WAIT = wait_ms("Wait for an answer"): 600..=5_000 ms, default 800;

    /// The gateway states its limit in Opened and Pong, and the application pings three times
    /// within it. Without this rule each side goes by its own number.
    AGREE = agree("Announce the idle limit"): rule protects "not-forgotten";
}

const TUNING: Tuning = Tuning::new(&["idle_ms", "ping_ms", "query_ms", "wait_ms"])
    .with_live(&["idle_ms", "ping_ms", "query_ms", "wait_ms"]);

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

    const PARAMS: &'static [ParamSpec] = PARAMS;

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
                pass(limit_us, from, message, cx);
            }
            (Volatile::Gateway { is_open: false, .. }, _) => {
                cx.say(|| "There is no such connection: the message is dropped.".to_owned())
            }
            (Volatile::Gateway { limit_us, .. }, message) => pass(limit_us, from, message, cx),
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

/// The gateway passes on what arrives over an open connection, which is then no longer idle. If it
/// states its limit, a new one applies only once it has been stated.
fn pass(limit_us: &mut u64, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
    cx.rule("pass a message on");
    let is_told = matches!(message, Message::Open | Message::Ping);
    if is_told || !cx.on(AGREE) {
        *limit_us = cx.us(IDLE);
    }
    cx.set_timer(Timer::Idle, *limit_us);
    let stated_us = if cx.on(AGREE) { cx.us(IDLE) } else { 0 };
    match message {
        Message::Open => cx.send(from, Message::Opened(stated_us)),
        Message::Ping => cx.send(from, Message::Pong(stated_us)),
        Message::Query(number) => cx.send(DATABASE, Message::Query(*number)),
        Message::Answer(number) => cx.send(APPLICATION, Message::Answer(*number)),
        Message::Opened(_) | Message::Pong(_) => {}
    }
}

impl Application {
    /// Asks for a connection, and for another if that takes too long.
    fn open(&mut self, cx: &mut Cx<'_>) {
        cx.rule("open a connection");
        (self.is_open, self.is_waiting) = (false, false);
        cx.cancel_timer(Timer::Ping);
        cx.send(GATEWAY, Message::Open);
        cx.set_timer(Timer::Answer, cx.us(WAIT));
    }

    /// Time between two pings: the application's own, or less if the gateway has stated a limit.
    fn ping_us(&self, params: &Params) -> u64 {
        match self.limit_us {
            0 => params.us(PING_EVERY),
            limit_us => params.us(PING_EVERY).min(limit_us / PINGS_IN_LIMIT),
        }
    }

    fn wait_for_ping(&self, cx: &mut Cx<'_>) {
        cx.set_timer(Timer::Ping, self.ping_us(cx.params()));
    }

    fn receive(&mut self, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Opened(limit_us) if !self.is_open => {
                (self.is_open, self.limit_us) = (true, limit_us);
                cx.cancel_timer(Timer::Answer);
                self.wait_for_ping(cx);
            }
            // Only a lower limit counts: a higher one may come from an old Pong.
            Message::Pong(limit_us)
                if self.is_open
                    && (limit_us < self.limit_us || self.limit_us == 0 && limit_us > 0) =>
            {
                self.limit_us = limit_us;
                self.wait_for_ping(cx);
            }
            Message::Answer(number) if number == self.number && self.is_waiting => {
                self.is_waiting = false;
                cx.cancel_timer(Timer::Answer);
            }
            _ => {}
        }
    }
}

const KEPT_OPEN: &[&str] = &["not-forgotten"];
const HOLD_TIME: &str = "RFC 4271, section 6.5: a session ends unless keepalives arrive in time";

impl Observe for Administrators {
    const TUNING: Tuning = TUNING;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, |_, _| Work::Ongoing));
    const INVARIANTS: &'static [Invariant<Self>] = &[Invariant {
        name: "not-forgotten",
        sentence: "No query reaches a gateway that has forgotten its connection.",
        check: |_, totals| {
            totals.lost.never(|number| Broken {
                nodes: vec![APPLICATION, GATEWAY],
                says: format!("The gateway has forgotten the connection of query {number}."),
            })
        },
    }];
    const ASSUMPTIONS: &'static [Assumption] = &[
        Assumption::no_loss(HOLD_TIME).except(|_, node| node == DATABASE).only(KEPT_OPEN),
        Assumption::no_crashes(HOLD_TIME).except(|_, node| node == DATABASE).only(KEPT_OPEN),
        Assumption::no_pauses(HOLD_TIME).except(|_, node| node == DATABASE).only(KEPT_OPEN),
        Assumption::right_timers(HOLD_TIME).except(|_, node| node == DATABASE).only(KEPT_OPEN),
        // Less than a third of the lowest limit that can be set.
        Assumption::delay_at_most(HOLD_TIME, |_, _| 250_000)
            .worded("A message takes 250 ms at most.", "a message took too long")
            .except(|_, node| node == DATABASE)
            .only(KEPT_OPEN),
    ];
    const LIVENESS: &'static [Liveness] = &[Liveness::new(
        "queries-answered",
        "The application gets answers.",
        // Timers that were set under other settings last up to 20 s together.
        |params, _| 3 * (params.us(QUERY_EVERY) + params.us(WAIT)) + 20_000_000,
        |world| world.ghost::<Self>().is_none_or(|totals| !totals.is_waiting),
    )
    .holding_up_work()
    .in_vain_when(&["query-lost"], &["answered"], |_, tries| {
        (tries.count >= TRIES_IN_VAIN).then_some("the gateway drops one query after another")
    })];
    const FACTS: &'static [Fact<Self>] = &[
        Fact::detail("opened", "The application has a connection through the gateway.", |seen| {
            match seen.delivered()? {
                (id, Message::Opened(_)) => Some(Bindings::node(id.to)),
                _ => None,
            }
        }),
        Fact::milestone(
            "forgotten",
            "The gateway forgets the connection, which was idle for {ms} ms.",
            |seen| match (seen.step().choice, seen.memory(GATEWAY)?) {
                (Choice::Fire(id), Volatile::Gateway { limit_us, .. })
                    if id.code == Timer::Idle.code() =>
                {
                    Some(Bindings::node(GATEWAY).with("ms", limit_us / 1_000))
                }
                _ => None,
            },
        ),
        Fact::milestone(
            "query-lost",
            "The gateway has forgotten the connection and drops query {query}.",
            |seen| Some(Bindings::node(GATEWAY).with("query", lost_query(seen)?)),
        ),
        Fact::milestone(
            "idle-limit-set",
            "Administrator A has the gateway forget a connection after {ms} ms.",
            |seen| set_now(seen, IDLE, GATEWAY),
        ),
        Fact::milestone(
            "ping-time-set",
            "Administrator B has the application ping every {ms} ms.",
            |seen| set_now(seen, PING_EVERY, APPLICATION),
        ),
        Fact::detail("answered", "Query {query} is answered.", |seen| match seen.delivered()? {
            (id, Message::Answer(number)) if id.to == APPLICATION => {
                Some(Bindings::node(APPLICATION).with("query", number))
            }
            _ => None,
        }),
    ];

    fn layout(nodes: u16, _: &Params) -> Layout {
        Layout::columns([0..1, 1..2, 2..nodes])
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::the("application", Figure::Server),
            Actor::the("gateway", Figure::Gateway),
            Actor::the("database", Figure::Database),
        ];
        Cast::new(CAST)
    }
    fn clients(_: u16) -> Range<u16> {
        0..1
    }
    fn observe(totals: &mut Totals, seen: &Transition<'_, Self>) {
        match seen.delivered() {
            Some((id, Message::Query(_))) if id.to == GATEWAY => totals.asked += 1,
            Some((id, Message::Answer(_))) if id.to == APPLICATION => {
                totals.answered += 1;
                totals.is_waiting = false;
            }
            Some((_, Message::Ping)) => totals.pings += 1,
            _ => {}
        }
        totals.is_waiting |= seen.sent().any(|(_, sent)| matches!(sent, Message::Query(_)));
        if let Some(number) = lost_query(seen) {
            totals.lost.note(number);
        }
    }
    fn role((): &(), node: &Volatile) -> Role {
        match node {
            Volatile::Application(_) => Role::client("running", "A", Tone::Follower),
            Volatile::Gateway { is_open: true, .. } => Role::member("open", "G", Tone::Leader),
            Volatile::Gateway { .. } => Role::member("shut", "G", Tone::Pending),
            Volatile::Database => Role::member("ready", "D", Tone::Neutral),
        }
    }
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        match cluster.memory(id) {
            Some(Volatile::Application(application)) => {
                let ping_ms = application.ping_us(cluster.params()) / 1_000;
                NodeView::new(format!("pings every {ping_ms} ms"))
                    .memory(
                        "open",
                        yes_no(application.is_open),
                        "Whether it thinks that its connection is open.",
                    )
                    .memory("query", application.number, "The number of its last query.")
                    .countdown(Timer::Ping)
            }
            Some(Volatile::Gateway { is_open, limit_us, .. }) => {
                NodeView::new(format!("limit {} ms", limit_us / 1_000))
                    .memory("open", yes_no(*is_open), "Whether it knows the connection.")
                    .countdown(Timer::Idle)
            }
            Some(Volatile::Database) | None => NodeView::default(),
        }
    }
    fn exhibits(_: &Cluster<'_, Self>, totals: &Totals, _: &Trace) -> Vec<Exhibit> {
        figures([
            figure("queries", totals.asked, "that reached the gateway"),
            figure("answered", totals.answered, "by the database"),
            trouble(
                "lost",
                totals.lost.count,
                "dropped by the gateway, which had forgotten the connection",
            ),
            figure("pings", totals.pings, "that kept the connection alive, or tried to"),
        ])
    }
}

/// What became of all queries.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Totals {
    asked: u32,
    answered: u32,
    pings: u32,
    /// Whether a query was sent since the last answer.
    is_waiting: bool,
    /// Queries whose connection the gateway had forgotten.
    lost: Trouble<u32>,
}

/// The query that has just reached a gateway that has forgotten its connection.
fn lost_query(seen: &Transition<'_, Administrators>) -> Option<u32> {
    let (id, Message::Query(number)) = seen.delivered()? else { return None };
    let has_forgotten = matches!(seen.memory(id.to)?, Volatile::Gateway { is_open: false, .. });
    has_forgotten.then_some(*number)
}

/// What an administrator has just set, if it is that param; it belongs to that node.
fn set_now(
    seen: &Observation<'_, Administrators>,
    param: Duration,
    node: NodeId,
) -> Option<Bindings> {
    match seen.step().choice {
        Choice::Param { index, value } if *index == param.index() => {
            Some(Bindings::node(node).with("ms", value))
        }
        _ => None,
    }
}
