//! Callers of one service, each with a circuit breaker of its own.
//!
//! ```text
//!   caller (1 …) ── Call(n) ─────────────▶ service (0)
//!       ▲  asks its breaker first                │
//!       └── OK(n) · Error(n) · Bad request(n) ───┘   or nothing, or late
//! ```
//!
//! What a breaker knows, it knows from its own calls: callers share nothing.

mod params;
mod rules;
mod show;
mod spec;

use super::breaker::Breaker;
use super::due::Due;
use engine::sim::{
    CommandId, Commands, Context, Env, MessageKind, Messages, Node, NodeId, Outcome, ParamSpec,
    Params, Protocol, Request, Timers, Tone,
};
use spec::watch;

type Cx<'a> = Context<'a, Calls>;

/// The protocol.
pub struct Calls;

/// The service; all other nodes call it.
pub const SERVICE: NodeId = NodeId(0);

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    /// Calls that a caller has made. It stands for a connection, which no crash brings back: an answer
    /// to an old call is never taken for one to a new call.
    pub made: u32,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Volatile {
    /// Of node 0: answers that take long, by caller and call.
    Service(Due<(NodeId, u32)>),
    /// Of the others.
    Caller(Caller),
}

/// A caller's memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Caller {
    pub breaker: Breaker,
    /// Calls without an answer, by when they time out.
    pub calls: Due<Call>,
}

/// A call without an answer.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Call {
    pub number: u32,
    /// The breaker's epoch in which it was let through.
    pub epoch: u32,
    /// When it was sent, by the caller's monotonic clock.
    pub sent_us: i64,
    /// Who waits for its result.
    pub client: Option<CommandId>,
}

/// How the service answers.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Status {
    Ok,
    /// It failed.
    Error,
    /// The request was wrong, which says nothing about the service.
    BadRequest,
}

/// What nodes send each other: the call's number, and the answer.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    Call(u32),
    Answer(u32, Status),
}

const CALL: MessageKind =
    MessageKind::request("Call", "C", Tone::Candidate, "A caller needs the service.");
const OK: MessageKind = MessageKind::reply("OK", "OK", Tone::Good, "The call has succeeded.");
const ERROR: MessageKind = MessageKind::reply("Error", "E", Tone::Bad, "The service has failed.");
const BAD_REQUEST: MessageKind = MessageKind::reply(
    "Bad request",
    "BR",
    Tone::Pending,
    "The request was wrong. That says nothing about the service.",
);

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &[CALL, OK, ERROR, BAD_REQUEST];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Call(_) => &CALL,
            Message::Answer(_, Status::Ok) => &OK,
            Message::Answer(_, Status::Error) => &ERROR,
            Message::Answer(_, Status::BadRequest) => &BAD_REQUEST,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Call(number) => format!("call {number}"),
            Message::Answer(number, Status::Ok) => format!("call {number} succeeded"),
            Message::Answer(number, Status::Error) => format!("call {number} failed"),
            Message::Answer(number, Status::BadRequest) => {
                format!("call {number} was a bad request")
            }
        }
    }
    fn label(&self) -> String {
        let word = match self {
            Message::Call(_) => "Call",
            Message::Answer(_, Status::Ok) => "OK",
            Message::Answer(_, Status::Error) => "Error",
            Message::Answer(_, Status::BadRequest) => "Bad request",
        };
        word.to_owned()
    }
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// A caller's next call.
    #[timer("next call", "make the next call now")]
    NextCall,
    /// The end of its patience with the oldest call.
    #[timer("timeout", "give up on the oldest call now")]
    Timeout,
    /// The end of an open breaker's wait.
    #[timer("wait", "end the breaker's wait now")]
    Wait,
    /// The service's next slow answer.
    #[timer("slow answer", "answer now")]
    Answer,
}

/// What a client asks: make a call.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct MakeCall;

impl Commands for MakeCall {
    const COMMANDS: &'static [Request<Self>] = &[Request::new(
        "call",
        "Make a call",
        "Calls the service, if the breaker lets it. The response is an HTTP status; 504 is a timeout.",
        |_| Ok(MakeCall),
    )];

    fn in_words(&self) -> Option<String> {
        Some("call the service".to_owned())
    }
}

impl Protocol for Calls {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = MakeCall;
    type Ghost = watch::Watch;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 8;

    /// An answer that comes after the timeout is never looked at. But the observer of a breaker
    /// that opens too early takes note of every step.
    fn late_is_gone(params: &Params) -> bool {
        params.on(params::ENOUGH_CALLS)
    }

    fn blank_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn on_start(_: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        if cx.me() == SERVICE {
            return Volatile::Service(Due::default());
        }
        rules::expect_next_call(cx);
        Volatile::Caller(Caller::default())
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, *message) {
            (Volatile::Service(slow), Message::Call(number)) => {
                rules::handle_call(slow, from, number, cx);
            }
            (Volatile::Caller(caller), Message::Answer(number, status)) => {
                rules::handle_answer(caller, number, status, cx);
            }
            _ => {}
        }
    }
    fn wanted_timers(_: &Stable, _: &Volatile, cx: &mut Cx<'_>) {
        if cx.me() != SERVICE {
            rules::expect_next_call(cx);
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, timer) {
            (Volatile::Caller(caller), Timer::NextCall) => {
                rules::call(node.stable, caller, None, cx);
                rules::expect_next_call(cx);
            }
            (Volatile::Caller(caller), Timer::Timeout) => rules::time_out(caller, cx),
            (Volatile::Caller(caller), Timer::Wait) => {
                caller.breaker.half_open(&params::settings(cx.params()), cx);
            }
            (Volatile::Service(slow), Timer::Answer) => rules::answer_late(slow, cx),
            _ => {}
        }
    }
    fn on_command(node: &mut Node<'_, Self>, id: CommandId, _: &MakeCall, cx: &mut Cx<'_>) {
        match &mut *node.volatile {
            Volatile::Caller(caller) => rules::call(node.stable, caller, Some(id), cx),
            Volatile::Service(_) => cx.reply(id, Outcome::Refused("the service calls nobody")),
        }
    }
}
