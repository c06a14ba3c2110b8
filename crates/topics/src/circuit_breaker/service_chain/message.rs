//! What the nodes of a chain send, wait for, and are asked.

use engine::sim::{
    ArgumentKind, Commands, MessageKind, Messages, Request, TimerInfo, Timers, Tone,
};

/// What nodes send each other. Answers have the number of their call.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    Call {
        number: u32,
        /// How long the caller will wait, in microseconds. A duration needs no common clock.
        patience_us: u64,
    },
    Done(u32),
    Failed(u32),
    Rejected(u32),
}

const CALL: MessageKind =
    MessageKind::request("Call", "C", Tone::Candidate, "A request for the next service.");
const DONE: MessageKind = MessageKind::reply("Done", "OK", Tone::Good, "The call has succeeded.");
const FAILED: MessageKind =
    MessageKind::reply("Failed", "E", Tone::Bad, "The service, or one that it needs, has failed.");
const REJECTED: MessageKind = MessageKind::reply(
    "Rejected",
    "R",
    Tone::Pending,
    "The service has no room in its queue. It did no work.",
);

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &[CALL, DONE, FAILED, REJECTED];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Call { .. } => &CALL,
            Message::Done(_) => &DONE,
            Message::Failed(_) => &FAILED,
            Message::Rejected(_) => &REJECTED,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Call { number, patience_us } => {
                format!("call {number}, answer within {} ms", patience_us / 1_000)
            }
            Message::Done(number) => format!("call {number} succeeded"),
            Message::Failed(number) => format!("call {number} failed"),
            Message::Rejected(number) => format!("no room for call {number}"),
        }
    }
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timer {
    /// The next request of the users.
    Request,
    /// The end of a service's own work on a request.
    Work,
    /// The end of the patience with a call.
    Timeout,
    /// The next try.
    Retry,
    /// The end of an open breaker's wait.
    Breaker,
}

impl Timers for Timer {
    const PLAIN: &'static [(Self, TimerInfo)] = &[
        (Timer::Request, TimerInfo { name: "next request", action: "send a request now" }),
        (Timer::Work, TimerInfo { name: "end of the work", action: "finish a request now" }),
        (Timer::Timeout, TimerInfo { name: "timeout", action: "give up on a call now" }),
        (Timer::Retry, TimerInfo { name: "next try", action: "try again now" }),
        (Timer::Breaker, TimerInfo { name: "wait", action: "end the breaker's wait now" }),
    ];

    fn code(self) -> u32 {
        self as u32
    }
}

/// What a reader may ask of a node.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// A service's speed from now on, in percent of the usual.
    Speed(u32),
    /// This many requests at once.
    Ask(u32),
}

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "speed",
            "Set the service's speed",
            "From its next request on, the service works at this percentage of its usual speed. At 0 it answers every call with an error.",
            |given| Ok(Command::Speed(given.number(0))),
        )
        .taking(&[("percent", ArgumentKind::Number { min: 0, max: 400, default: 1 })]),
        Request::new(
            "ask",
            "Send requests",
            "The users send this many requests at once.",
            |given| Ok(Command::Ask(given.number(0))),
        )
        .taking(&[("requests", ArgumentKind::Number { min: 1, max: 200, default: 1 })]),
    ];
}
