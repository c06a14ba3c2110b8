//! Topology doesn't change: a client uses a service that moves from host to host.
//!
//! ```text
//!   client ──Request──▶ host 2      "Not here": the service has moved on
//!   client ──Where────▶ registry    "At host 3"
//!   client ──Request──▶ host 3 ──▶ Answer
//! ```
//!
//! The registry starts the service on the next host, waits until it runs, and then stops it on the
//! old one, repeating `Stop` until it is confirmed. Moves are numbered, so that a late `Stop` cannot
//! end a later stay on that host.

mod free_play;

use super::{SAME_TIMING, SYNCHRONY, Trouble, figure, figures, trouble};
use crate::common::sources::{FIXED_SETTING, PLAYGROUND_LIMIT};
use crate::common::timing::TRIES_IN_VAIN;
use engine::sim::free_play::{FreePlay, Work};
use engine::sim::sorted::SortedMap;
use engine::sim::tuning::SIZE;
use engine::sim::{
    Actor, Assumption, Bindings, Broken, Cast, Cluster, Context, Env, Exhibit, Fact, Figure,
    Invariant, Layout, Liveness, Messages, Never, Node, NodeId, NodeView, Observe, ParamSpec,
    Params, Protocol, Role, Timers, Tone, Trace, Transition, Tuning, params, yes_no,
};
use std::ops::Range;

/// The protocol.
pub struct Directory;

const CLIENT: NodeId = NodeId(0);
/// Knows where the service is, and moves it.
const REGISTRY: NodeId = NodeId(1);
/// Where the service is at first. This node and all after it are hosts.
const FIRST_HOST: NodeId = NodeId(2);
/// How often a client looks the service up for one request.
const LOOK_UPS_MAX: u32 = 4;
/// How long the registry waits before it repeats a `Stop`.
const STOP_AGAIN_US: u64 = 500_000;

params! {
    /// How often the client sends a request, unless one is still under way.
    EVERY = every_ms("Time between requests"): 200..=5_000 ms, default 500;

    /// How often the service moves to the next host.
    MOVE_EVERY = move_ms("Time between moves"): 500..=20_000 ms, default 2_000;

    /// How long the client waits before it assumes that its request was lost.
    WAIT = wait_ms("Wait for an answer"): 200..=5_000 ms, default 400;

    /// A client that gets no answer asks the registry where the service is, and goes there. Without
    /// this rule it keeps its hard-coded address.
    LOOK_UP = look_up("Look up the address"): rule protects "found";
}

const TUNING: Tuning = Tuning::new(&[SIZE, "every_ms", "move_ms", "wait_ms"])
    .counting("host", "hosts", 2)
    .with_live(&["every_ms"]);

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Stable {
    /// Of the registry: where the service is.
    home: NodeId,
    /// Of a host: whether it runs the service.
    serves: bool,
    /// The number of the latest move that it knows of.
    moves: u32,
    /// Of the registry: the hosts that have yet to confirm a `Stop`, each with its move.
    stopping: SortedMap<NodeId, u32>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Volatile {
    Client(Client),
    /// With the host to which it is moving the service.
    Registry(Option<NodeId>),
    Host,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Client {
    /// Where it thinks the service is.
    address: NodeId,
    /// Of its last request.
    number: u32,
    /// How often it has looked the service up for the request under way; `None` if there is none.
    under_way: Option<u32>,
    /// Whether it waits for the registry.
    is_looking_up: bool,
}

/// Requests are numbered, and so are moves.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// A request to the service.
    #[request("REQ", Follower)]
    #[says((number) => "Request {number}")]
    #[label((number) => "Request {number}")]
    Request(u32),
    /// The service's answer.
    #[reply("OK", Good)]
    #[says((number) => "Answer to request {number}")]
    #[label((number) => "Answer {number}")]
    Answer(u32),
    /// The service does not run here.
    #[reply("NO", Bad)]
    #[says((number) => "Request {number}: the service is not here")]
    #[label("Not here")]
    NotHere(u32),
    /// Where is the service?
    #[request("ASK", Candidate)]
    #[says("Where is the service?")]
    #[label("Where is it?")]
    Where,
    /// The host that runs the service.
    #[reply("ADR", Candidate)]
    #[says((host) => "The service is at host {host}")]
    #[label((host) => "At host {host}")]
    Address(NodeId),
    /// Run the service.
    #[request("RUN", Leader)]
    #[says((number) => "Move {number}: start the service")]
    Start(u32),
    /// The service runs here.
    #[reply("RUN", Leader)]
    #[says((number) => "Move {number}: the service runs here")]
    Started(u32),
    /// Stop the service.
    #[request("STOP", Leader)]
    #[says((number) => "Move {number}: stop the service")]
    Stop(u32),
    /// The host has got the order to stop.
    #[reply("STOP", Leader)]
    #[says((number) => "Move {number}: the stop is confirmed")]
    Stopped(u32),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    #[timer("next request", "ask now")]
    Request,
    #[timer("answer", "stop waiting now")]
    Answer,
    #[timer("next move", "move the service now")]
    Move,
    #[timer("stop again", "repeat the stop now")]
    Stop,
}

type Cx<'a> = Context<'a, Directory>;

impl Protocol for Directory {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Never;
    type Ghost = Totals;

    const PARAMS: &'static [ParamSpec] = PARAMS;

    fn blank_disk(env: &Env<'_>) -> Stable {
        Stable {
            home: FIRST_HOST,
            serves: env.me == FIRST_HOST,
            moves: 0,
            stopping: SortedMap::new(),
        }
    }
    fn wiped_disk(env: &Env<'_>) -> Stable {
        Stable { serves: false, ..Self::blank_disk(env) }
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        match cx.me() {
            CLIENT => {
                cx.set_timer(Timer::Request, cx.us(EVERY));
                Volatile::Client(Client {
                    address: FIRST_HOST,
                    number: 0,
                    under_way: None,
                    is_looking_up: false,
                })
            }
            REGISTRY => {
                cx.set_timer(Timer::Move, cx.us(MOVE_EVERY));
                send_stops(stable, cx);
                Volatile::Registry(None)
            }
            _ => Volatile::Host,
        }
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, message) {
            (Volatile::Client(client), message) => client.receive(from, message, cx),
            (Volatile::Registry(_), Message::Where) => {
                cx.send(from, Message::Address(node.stable.home))
            }
            (Volatile::Registry(next), Message::Started(number))
                if *next == Some(from) && *number >= node.stable.moves =>
            {
                *next = None;
                // A host knows a higher number only if the registry has lost its disk.
                node.stable.moves = *number;
                node.stable.stopping.insert(node.stable.home, *number);
                node.stable.home = from;
                send_stops(node.stable, cx);
            }
            (Volatile::Registry(_), Message::Stopped(number)) => {
                node.stable.stopping.retain(|host, awaited| (*host, *awaited) != (from, *number));
                if node.stable.stopping.is_empty() {
                    cx.cancel_timer(Timer::Stop);
                }
            }
            (Volatile::Host, Message::Request(number)) if node.stable.serves => {
                cx.send(from, Message::Answer(*number))
            }
            (Volatile::Host, Message::Request(number)) => cx.send(from, Message::NotHere(*number)),
            (Volatile::Host, Message::Start(number)) => {
                node.stable.serves = true;
                node.stable.moves = node.stable.moves.max(*number);
                cx.send(from, Message::Started(node.stable.moves));
            }
            (Volatile::Host, Message::Stop(number)) => {
                if *number > node.stable.moves {
                    node.stable.serves = false;
                }
                cx.send(from, Message::Stopped(*number));
            }
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        match (timer, &mut *node.volatile) {
            (Timer::Request, Volatile::Client(client)) => {
                cx.set_timer(Timer::Request, cx.us(EVERY));
                if client.under_way.is_none() {
                    client.number += 1;
                    client.under_way = Some(0);
                    client.ask(cx);
                }
            }
            (Timer::Answer, Volatile::Client(client)) => client.find_nobody(cx),
            (Timer::Stop, _) => send_stops(node.stable, cx),
            (Timer::Move, Volatile::Registry(next)) => {
                cx.set_timer(Timer::Move, cx.us(MOVE_EVERY));
                cx.rule("move the service");
                let hosts = cx.nodes().saturating_sub(FIRST_HOST.0).max(1);
                let to = NodeId(FIRST_HOST.0 + (node.stable.home.0 - FIRST_HOST.0 + 1) % hosts);
                *next = Some(to);
                node.stable.moves += 1;
                cx.send(to, Message::Start(node.stable.moves));
            }
            _ => {}
        }
    }
}

fn send_stops(registry: &Stable, cx: &mut Cx<'_>) {
    for (host, number) in &registry.stopping {
        cx.send(*host, Message::Stop(*number));
    }
    if !registry.stopping.is_empty() {
        cx.set_timer(Timer::Stop, STOP_AGAIN_US);
    }
}

impl Client {
    /// Sends the request under way to where it thinks the service is.
    fn ask(&mut self, cx: &mut Cx<'_>) {
        cx.rule("go to the known address");
        self.is_looking_up = false;
        cx.send(self.address, Message::Request(self.number));
        cx.set_timer(Timer::Answer, cx.us(WAIT));
    }

    fn receive(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Answer(number) if number == self.number => {
                self.under_way = None;
                cx.cancel_timer(Timer::Answer);
            }
            // Copies of an answer must not use up the lookups.
            Message::NotHere(number)
                if number == self.number && from == self.address && !self.is_looking_up =>
            {
                self.find_nobody(cx)
            }
            Message::Address(host) if self.is_looking_up => {
                self.address = host;
                if self.under_way.is_some() {
                    self.ask(cx);
                }
            }
            _ => {}
        }
    }

    /// The service is not at its address, or does not answer: looks it up, or gives up.
    fn find_nobody(&mut self, cx: &mut Cx<'_>) {
        let Some(look_ups) = self.under_way else { return };
        cx.rule("look the address up");
        if cx.on(LOOK_UP) && look_ups < LOOK_UPS_MAX {
            (self.under_way, self.is_looking_up) = (Some(look_ups + 1), true);
            cx.send(REGISTRY, Message::Where);
            cx.set_timer(Timer::Answer, cx.us(WAIT));
        } else {
            let Client { address, number, .. } = *self;
            cx.say(|| {
                format!("Node {address} has not served request {number}: the client gives up.")
            });
            self.under_way = None;
            cx.cancel_timer(Timer::Answer);
        }
    }
}

/// Where the client thinks the service is, unless the client is down.
fn address(cluster: &Cluster<'_, Directory>) -> Option<NodeId> {
    let Volatile::Client(client) = cluster.memory(CLIENT)? else { return None };
    Some(client.address)
}

const FOUND: &[&str] = &["found"];

impl Observe for Directory {
    const TUNING: Tuning = TUNING;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, |_, _| Work::Ongoing));
    const INVARIANTS: &'static [Invariant<Self>] = &[Invariant {
        name: "found",
        sentence: "The client gives up on no request.",
        check: |cluster, totals| {
            let Some(number) = totals.given_up.first else { return Ok(()) };
            let has_left = |host: &NodeId| cluster.disk(*host).is_some_and(|disk| !disk.serves);
            let why = match address(cluster).filter(has_left) {
                Some(host) => format!("the service has left node {host}"),
                None => "no answer came in time".to_owned(),
            };
            let says = format!("The client gives up on request {number}: {why}.");
            Err(Broken { nodes: vec![CLIENT], says })
        },
    }];
    const ASSUMPTIONS: &'static [Assumption] = &[
        Assumption::no_loss(SYNCHRONY).only(FOUND),
        Assumption::no_crashes(PLAYGROUND_LIMIT).only(FOUND),
        Assumption::no_pauses(SYNCHRONY).only(FOUND),
        Assumption::right_timers(SYNCHRONY).only(FOUND),
        Assumption::delay_at_most(SYNCHRONY, |params, _| {
            (params.us(WAIT) / 2).min(params.us(MOVE_EVERY) / 8) - 1
        })
        .worded(
            "A message takes less than half of the wait, and an eighth of the time between moves.",
            "a message took too long",
        )
        .only(FOUND),
        Assumption::fixed(SAME_TIMING, FIXED_SETTING, &[MOVE_EVERY.index(), WAIT.index()])
            .only(FOUND),
    ];
    const LIVENESS: &'static [Liveness] = &[Liveness::new(
        "service-answers",
        "The client gets answers.",
        // Timers that were set under other settings last up to 30 s together.
        |params, _| 2 * (params.us(MOVE_EVERY) + params.us(EVERY) + params.us(WAIT)) + 30_000_000,
        |world| world.ghost::<Self>().is_none_or(|totals| !totals.is_waiting),
    )
    .holding_up_work()
    .in_vain_when(&["given-up"], &["answered"], |_, tries| {
        (tries.count >= TRIES_IN_VAIN).then_some("the client gives up on one request after another")
    })];
    const FACTS: &'static [Fact<Self>] = &[
        Fact::detail("answered", "Request {request} is answered.", |seen| {
            let Event::Answered(number) = seen.ghost().last? else { return None };
            Some(Bindings::node(CLIENT).with("request", number))
        }),
        Fact::milestone(
            "given-up",
            "Node {host} has not served request {request}: the client gives up.",
            |seen| {
                let Event::GivenUp(number, host) = seen.ghost().last? else { return None };
                Some(Bindings::node(CLIENT).with("request", number).with("host", host))
            },
        ),
        Fact::detail(
            "looked-up",
            "Request {request} isn't served, and the client asks the registry.",
            |seen| {
                let Event::LookedUp(number) = seen.ghost().last? else { return None };
                Some(Bindings::node(CLIENT).with("request", number))
            },
        ),
        Fact::milestone("moved", "The service has moved to node {host}.", |seen| {
            let Event::Moved(host) = seen.ghost().last? else { return None };
            Some(Bindings::node(host).with("host", host))
        }),
    ];

    fn layout(nodes: u16, _: &Params) -> Layout {
        Layout::columns([0..2, 2..nodes]).with_talk_among(0..2)
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::the("client", Figure::Person),
            Actor::the("registry", Figure::Coordinator),
            Actor::numbered("host", Figure::Server),
        ];
        Cast::new(CAST)
    }
    fn clients(_: u16) -> Range<u16> {
        0..1
    }
    fn observe(totals: &mut Totals, seen: &Transition<'_, Self>) {
        totals.last = totals.event(seen);
        totals.is_waiting |= totals.open.is_some();
        totals.is_waiting &= !matches!(totals.last, Some(Event::Answered(_)));
    }
    fn role(disk: &Stable, node: &Volatile) -> Role {
        match node {
            Volatile::Client(_) => Role::client("asking", "C", Tone::Follower),
            Volatile::Registry(_) => Role::member("ready", "R", Tone::Candidate),
            Volatile::Host if disk.serves => Role::member("runs the service", "S", Tone::Leader),
            Volatile::Host => Role::member("idle", "H", Tone::Neutral),
        }
    }
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(id) else { return NodeView::default() };
        match (id, cluster.memory(id)) {
            (_, Some(Volatile::Client(client))) => {
                let address = format!("node {}", client.address);
                NodeView::new(format!("asks {address}"))
                    .memory("address", address, "Where it thinks the service is.")
                    .memory("request", client.number, "The number of its last request.")
                    .countdown(Timer::Answer)
                    .points_at(client.address)
            }
            (CLIENT, _) => NodeView::default(),
            (REGISTRY, _) => {
                let home = format!("node {}", disk.home);
                NodeView::new(format!("says {home}"))
                    .disk("service", home, "Where the service is.")
                    .countdown(Timer::Move)
            }
            _ => NodeView::default().disk("service", yes_no(disk.serves), "Whether it runs here."),
        }
    }
    fn exhibits(_: &Cluster<'_, Self>, totals: &Totals, _: &Trace) -> Vec<Exhibit> {
        figures([
            figure("requests", totals.asked, "of the client"),
            figure("answered", totals.answered, "by whichever host ran the service"),
            trouble("given up", totals.given_up.count, "because the service did not answer"),
            figure("looked up", totals.look_ups, "how often the client asked the registry"),
            figure("moves", totals.moves, "of the service"),
        ])
    }
}

/// What became of all requests.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Totals {
    /// The request under way.
    open: Option<u32>,
    /// Whether the client has asked since its last answer.
    is_waiting: bool,
    asked: u32,
    answered: u32,
    look_ups: u32,
    moves: u32,
    given_up: Trouble<u32>,
    /// What the last step showed.
    last: Option<Event>,
}

/// With the number of the request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
enum Event {
    Answered(u32),
    /// With the host that was asked last.
    GivenUp(u32, NodeId),
    LookedUp(u32),
    /// To that host.
    Moved(NodeId),
}

impl Totals {
    /// Counts what a step shows.
    fn event(&mut self, seen: &Transition<'_, Directory>) -> Option<Event> {
        if let Some((id, Message::Started(_))) = seen.delivered()
            && seen.disk(REGISTRY)?.home == id.from
        {
            self.moves += 1;
            return Some(Event::Moved(id.from));
        }
        // A client that crashes does not give up: it forgets.
        let Some(Volatile::Client(client)) = seen.memory(CLIENT) else {
            self.open = None;
            return None;
        };
        if seen.actor() != Some(CLIENT) {
            return None;
        }
        let open = client.under_way.map(|_| client.number);
        let before = std::mem::replace(&mut self.open, open);
        if seen.sent().any(|(id, _)| id.to == REGISTRY) {
            self.look_ups += 1;
            return Some(Event::LookedUp(client.number));
        }
        match (before, open) {
            (None, Some(_)) => {
                self.asked += 1;
                None
            }
            (Some(number), None) if matches!(seen.delivered(), Some((_, Message::Answer(_)))) => {
                self.answered += 1;
                Some(Event::Answered(number))
            }
            (Some(number), None) => {
                self.given_up.note(number);
                Some(Event::GivenUp(number, client.address))
            }
            _ => None,
        }
    }
}
