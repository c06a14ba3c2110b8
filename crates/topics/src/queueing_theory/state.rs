//! What nodes hold, send, and are asked. Knows no rule of dispatching.

use super::meter::Meter;
use engine::sim::{
    ArgumentKind, Commands, MessageKind, Messages, NodeId, Request, TimerInfo, Timers, Tone,
};
use std::collections::VecDeque;

/// Customers come from here.
pub const CLIENTS: NodeId = NodeId(0);
/// It sends customers to servers.
pub const DISPATCHER: NodeId = NodeId(1);
/// The first server; all nodes from here on are servers.
pub const FIRST_SERVER: u16 = 2;

/// The server of that position, from 0.
pub fn server(position: usize) -> NodeId {
    NodeId(u16::try_from(position).unwrap_or(u16::MAX).saturating_add(FIRST_SERVER))
}

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Stable {
    /// A server's speed, in percent of the usual: a slow machine is slow after a restart too.
    pub percent: u32,
    /// Whether a server answers every new customer with an error, at once.
    pub is_failing: bool,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Volatile {
    /// Of node 0.
    Clients(Clients),
    /// Of node 1.
    Dispatcher(Box<Desk>),
    /// Of the others.
    Server(Station),
}

/// Where customers come from.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Clients {
    /// Customers so far.
    pub sent: u32,
    /// What is left of the present burst, in microseconds.
    pub burst_left_us: u64,
}

/// A customer that waits.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Customer {
    /// Its number, from 1.
    pub number: u32,
    /// When it came to the dispatcher, by the dispatcher's clock.
    pub came_us: i64,
    /// When it joined the queue in which it is, by the clock of that queue's node.
    pub joined_us: i64,
    /// Its place among all customers who joined that queue since the node started.
    pub order: u32,
    /// How long it waited before it came to that queue, in microseconds.
    pub waited_us: u64,
}

/// The dispatcher's memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Desk {
    /// For each server, the customers sent there that are not done, as far as the dispatcher knows.
    pub sent: Vec<u32>,
    /// The same when it was last updated: what a dispatcher without fresh counts sees.
    pub seen: Vec<u32>,
    /// Recent errors that still count in `sent`, oldest first: from which server, and until when.
    pub errors: VecDeque<(NodeId, i64)>,
    /// The server whose turn is next.
    pub turn: u32,
    /// Customers who wait for a free server.
    pub queue: VecDeque<Customer>,
    /// Customers who came.
    pub came: u32,
    /// The last decision.
    pub decision: Option<Decision>,
    /// A customer who was served before another who had come earlier.
    pub overtook: Option<(u32, u32)>,
    /// A customer who was let in although there was no room.
    pub beyond_room: Option<u32>,
    /// How often a customer was handed over, and how long servers waited for that, in microseconds.
    pub handovers: (u64, u64),
    /// The measurement under way.
    pub meter: Meter,
}

/// Where the dispatcher sent a customer, and what it could have known.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Decision {
    /// Which customer.
    pub number: u32,
    /// The server, by position.
    pub to: u32,
    /// Customers that it had.
    pub had: u32,
    /// The fewest that any of the compared servers had.
    pub least: u32,
    /// The server that had the fewest, by position.
    pub best: u32,
    /// How many customers in a row went there although another server had fewer.
    pub herd: u32,
}

/// A server's memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Station {
    /// Customers who wait, in order of arrival.
    pub queue: VecDeque<Customer>,
    /// Customers who came.
    pub came: u32,
    /// The customer in service, and since when.
    pub serving: Option<(Customer, i64)>,
    /// Customers served.
    pub served: u32,
    /// Customers turned away.
    pub refused: u32,
    /// A customer who was served before another who had come earlier.
    pub overtook: Option<(u32, u32)>,
    /// A customer who was let in although there was no room.
    pub beyond_room: Option<u32>,
}

impl Station {
    /// Customers here.
    pub fn present(&self) -> u32 {
        u32::try_from(self.queue.len())
            .unwrap_or(u32::MAX)
            .saturating_add(u32::from(self.serving.is_some()))
    }
}

/// What nodes send each other.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// Clients to dispatcher.
    Arrival {
        /// Its number, from 1.
        number: u32,
    },
    /// Dispatcher to server.
    Serve {
        /// Its number.
        number: u32,
        /// When it came to the dispatcher.
        came_us: i64,
        /// How long it waited there.
        waited_us: u64,
    },
    /// Server to dispatcher.
    Done {
        /// Its number.
        number: u32,
        /// When it came to the dispatcher.
        came_us: i64,
        /// How long it waited in all.
        waited_us: u64,
        /// How long its service took.
        served_us: u64,
    },
    /// Server to dispatcher: turned away.
    Full {
        /// Its number.
        number: u32,
    },
    /// Server to dispatcher, after a restart: all that was here is lost.
    Ready,
    /// Server to dispatcher: failed, without being served.
    Error {
        /// Its number.
        number: u32,
        /// When it came to the dispatcher.
        came_us: i64,
    },
}

const ARRIVAL: MessageKind =
    MessageKind::request("Arrival", "A", Tone::Candidate, "A customer arrives.");
const SERVE: MessageKind = MessageKind::request(
    "Serve",
    "S",
    Tone::Leader,
    "The dispatcher sends a customer to a server.",
);
const DONE: MessageKind =
    MessageKind::reply("Done", "D", Tone::Good, "A server has served a customer.");
const FULL: MessageKind =
    MessageKind::reply("Full", "F", Tone::Bad, "A server has no room and turns a customer away.");
const READY: MessageKind = MessageKind::reply(
    "Ready",
    "R",
    Tone::Follower,
    "A server is back, and its customers are lost.",
);
const ERROR: MessageKind =
    MessageKind::reply("Error", "E", Tone::Bad, "A broken server answers with an error at once.");

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &[ARRIVAL, SERVE, DONE, FULL, READY, ERROR];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Arrival { .. } => &ARRIVAL,
            Message::Serve { .. } => &SERVE,
            Message::Done { .. } => &DONE,
            Message::Full { .. } => &FULL,
            Message::Ready => &READY,
            Message::Error { .. } => &ERROR,
        }
    }
    fn describe(&self) -> String {
        let ms = |us: u64| format!("{}.{} ms", us / 1_000, us / 100 % 10);
        match self {
            Message::Arrival { number } => format!("customer {number}"),
            Message::Serve { number, waited_us: 0, .. } => format!("serve customer {number}"),
            Message::Serve { number, waited_us, .. } => {
                format!("serve customer {number}, who waited {}", ms(*waited_us))
            }
            Message::Done { number, waited_us, served_us, .. } => {
                format!(
                    "customer {number} is done: waited {}, served in {}",
                    ms(*waited_us),
                    ms(*served_us)
                )
            }
            Message::Full { number } => format!("no room for customer {number}"),
            Message::Error { number, .. } => format!("an error for customer {number}"),
            Message::Ready => "back from a crash: all customers here are lost".to_owned(),
        }
    }
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timer {
    /// The next customer.
    Arrival,
    /// The end of a service.
    Service,
    /// The next look at the servers, for a dispatcher without fresh counts.
    Look,
}

impl Timers for Timer {
    const PLAIN: &'static [(Self, TimerInfo)] = &[
        (Timer::Arrival, TimerInfo { name: "next arrival", action: "let a customer come now" }),
        (
            Timer::Service,
            TimerInfo { name: "end of the service", action: "finish the service now" },
        ),
        (
            Timer::Look,
            TimerInfo { name: "next look at the servers", action: "look at the servers now" },
        ),
    ];

    fn code(self) -> u32 {
        self as u32
    }
}

/// What a reader may ask of a node.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// A server's speed from its next customer on, in percent of the usual.
    Speed(u32),
    /// This many customers arrive at once.
    Burst(u32),
    /// A new measurement begins.
    Measure,
    /// A server starts or stops failing fast.
    Fail(bool),
}

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "speed",
            "Set a server's speed",
            "From its next customer on, the server works at this percentage of the usual speed. Only servers have a speed.",
            |given| Ok(Command::Speed(given.number(0))),
        )
        .taking(&[("percent", ArgumentKind::Number { min: 5, max: 400, default: 25 })]),
        Request::new(
            "burst",
            "Let many come at once",
            "This many customers arrive at once. Only the clients send customers.",
            |given| Ok(Command::Burst(given.number(0))),
        )
        .taking(&[("customers", ArgumentKind::Number { min: 1, max: 200, default: 20 })]),
        Request::new(
            "measure",
            "Start a new measurement",
            "The dispatcher discards its measurements and starts over.",
            |_| Ok(Command::Measure),
        ),
        Request::new("fail", "Make a server fail fast", "The server answers every new customer with an error, at once.", |_| Ok(Command::Fail(true))),
        Request::new("repair", "Repair a server", "The server stops answering with errors.", |_| Ok(Command::Fail(false))),
    ];
}
