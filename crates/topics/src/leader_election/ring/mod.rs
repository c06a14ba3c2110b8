//! Election on a ring (Chang and Roberts, "An Improved Algorithm for Decentralized Extrema-Finding
//! in Circular Configurations of Processes", CACM 22(5), 1979): a candidate's number goes round;
//! a process with a larger one swallows it.
//!
//! Processes have numbers, which are not the node ids: how they lie on the ring decides what an
//! election costs. Messages go one way, from a node to the next. The paper knows no failures;
//! skipping a dead successor is an extra, off by default.
//!
//! ```text
//!   best: numbers rise along the way        worst: numbers fall along the way
//!   2n − 1 election messages                n(n + 1) / 2
//! ```

mod arrangement;
mod params;
mod rules;
mod show;
mod spec;

pub use arrangement::number_of;
use engine::sim::{
    CommandId, Commands, Context, Env, MessageKind, Messages, Node, NodeId, ParamSpec, Protocol,
    Request, TimerInfo, Timers, Tone,
};
use spec::tokens::Tokens;

/// The protocol. Node i sends to node i + 1, the last to node 0.
pub struct Ring;

/// What survives a crash: the process's identity.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Stable {
    /// The process's number, unique on the ring: from 1 to n.
    pub number: u32,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Volatile {
    /// Whether it takes part in an election now.
    pub participant: bool,
    /// Number of the elected process, as far as it knows.
    pub elected: Option<u32>,
    /// Whether that is itself.
    pub leads: bool,
    /// With the extra: what is not yet acknowledged, and how many nodes ahead it was sent.
    pub unacknowledged: Vec<(Token, u16)>,
}

/// What goes round the ring.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Token {
    /// The process of that number is a candidate.
    Election(u32),
    /// The process of that number is elected.
    Elected(u32),
}

/// A token, or with the extra its acknowledgement.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// To the next node.
    Token(Token),
    /// Back to the sender.
    Ack(Token),
}

const ELECTION: MessageKind = MessageKind::request(
    "Election",
    "ELN",
    Tone::Candidate,
    "A candidate's number on its way around the ring.",
);
const ELECTED: MessageKind = MessageKind::request(
    "Elected",
    "WON",
    Tone::Leader,
    "The number of the elected process, sent once around the ring.",
);
const ACK: MessageKind = MessageKind::reply(
    "Ack",
    "ACK",
    Tone::Neutral,
    "Not in the paper: the successor is alive. Sent only if dead successors are skipped.",
);

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &[ELECTION, ELECTED, ACK];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Token(Token::Election(_)) => &ELECTION,
            Message::Token(Token::Elected(_)) => &ELECTED,
            Message::Ack(_) => &ACK,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Token(Token::Election(number)) => {
                format!("Election {number}: is anyone larger than {number}?")
            }
            Message::Token(Token::Elected(number)) => {
                format!("Elected {number}: process {number} leads")
            }
            Message::Ack(Token::Election(number)) => {
                format!("Ack: election token {number} has arrived")
            }
            Message::Ack(Token::Elected(number)) => {
                format!("Ack: the news of {number} has arrived")
            }
        }
    }
    fn label(&self) -> String {
        match self {
            Self::Token(Token::Election(number)) => format!("Elect #{number}?"),
            Self::Token(Token::Elected(number)) => format!("#{number} has won"),
            Self::Ack(_) => "Got it".to_owned(),
        }
    }
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timer {
    /// The moment at which initiators start.
    Begin,
    /// The acknowledgement of a token.
    Ack(Token),
}

const ACK_CODES: u32 = 16;

impl Timers for Timer {
    const PLAIN: &'static [(Self, TimerInfo)] =
        &[(Timer::Begin, TimerInfo { name: "start of the election", action: "start now" })];

    fn code(self) -> u32 {
        match self {
            Timer::Begin => 0,
            Timer::Ack(Token::Election(number)) => ACK_CODES + 2 * number,
            Timer::Ack(Token::Elected(number)) => ACK_CODES + 2 * number + 1,
        }
    }
    fn with_argument(code: u32) -> Option<(Self, TimerInfo)> {
        let code = code.checked_sub(ACK_CODES)?;
        let token =
            if code % 2 == 0 { Token::Election(code / 2) } else { Token::Elected(code / 2) };
        Some((
            Timer::Ack(token),
            TimerInfo { name: "acknowledgement", action: "give the successor up" },
        ))
    }
}

/// What clients ask.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// Become a candidate.
    StartElection,
    /// Which process is elected?
    WhoLeads,
}

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "start-election",
            "Start an election",
            "The process becomes a candidate and sends its number around the ring, unless it is already taking part.",
            |_| Ok(Command::StartElection),
        ),
        Request::new(
            "who-leads",
            "Ask who leads",
            "The process answers with the number of the leader it knows.",
            |_| Ok(Command::WhoLeads),
        ),
    ];

    fn in_words(&self) -> Option<String> {
        Some(match self {
            Self::StartElection => "start an election".to_owned(),
            Self::WhoLeads => "say who leads".to_owned(),
        })
    }
}

impl Protocol for Ring {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = Tokens;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 4;

    fn blank_disk(env: &Env<'_>) -> Stable {
        Stable { number: number_of(env.me.0, env.nodes, env.params) }
    }
    fn on_start(_: &mut Stable, cx: &mut Context<'_, Self>) -> Volatile {
        rules::wait_to_begin(cx);
        Volatile::default()
    }
    fn on_restart(_: &mut Stable, _: &mut Context<'_, Self>) -> Volatile {
        Volatile::default()
    }
    fn on_message(
        node: &mut Node<'_, Self>,
        from: NodeId,
        message: &Message,
        cx: &mut Context<'_, Self>,
    ) {
        match message {
            Message::Ack(token) => rules::handle_ack(node, *token, cx),
            Message::Token(token) => {
                rules::acknowledge(from, *token, cx);
                match token {
                    Token::Election(number) => rules::handle_election(node, *number, cx),
                    Token::Elected(number) => rules::handle_elected(node, *number, cx),
                }
            }
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Context<'_, Self>) {
        match timer {
            Timer::Begin => rules::start_election(node, cx),
            Timer::Ack(token) => rules::skip_successor(node, token, cx),
        }
    }
    fn on_command(
        node: &mut Node<'_, Self>,
        id: CommandId,
        command: &Command,
        cx: &mut Context<'_, Self>,
    ) {
        rules::handle_command(node, id, *command, cx);
    }
}
