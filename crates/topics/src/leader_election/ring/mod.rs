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
mod free_play;
mod promises;
mod rules;
mod scene;
mod show;
mod tokens;

use crate::common::fit::refuse_if;
pub use arrangement::number_of;
use engine::sim::tuning::{Changed, SIZE, Settings};
use engine::sim::{
    CommandId, Commands, Context, Env, Node, NodeId, ParamSpec, Protocol, Request, TimerInfo,
    Timers, Tuning, params,
};
use tokens::Tokens;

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

/// 12! − 1: a number for each arrangement of the largest ring.
const PERMUTATION_MAX: i64 = 479_001_599;

params! {
    /// The order of the processes' numbers, in the direction that messages travel. The order
    /// decides how many messages an election takes.
    ARRANGEMENT = arrangement("Numbers along the ring"):
        choice ["rising (best case)", "falling (worst case)", "shuffled"], default "shuffled";

    /// Which of the n! arrangements to use, if the numbers are shuffled.
    PERMUTATION = permutation("Shuffle"): 0..=PERMUTATION_MAX, default 1_979;

    /// The processes that start an election on their own. You can tell any of them to start at any
    /// time.
    INITIATORS = initiators("Who starts"): choice ["all at once", "node 0", "nobody"];

    /// How long an initiator waits after booting before it starts an election.
    BEGIN = begin_ms("Start after"): 0..=5_000 ms, step 50, default 200;

    /// A candidate's number stops at the first process with a larger one. Without this rule every
    /// number comes home, and every candidate thinks it is the leader.
    SWALLOW = swallow("Swallow smaller numbers"): rule protects "largest-elected";

    /// Not in the paper, whose ring never breaks: a message that gets no acknowledgement is sent to
    /// the node after next. A slow or unreachable node is skipped like a dead one, so a partition
    /// elects two leaders. The number of a candidate that crashed may circle forever.
    SKIP_DEAD = skip_dead("Skip dead successors"): toggle;

    /// How long to wait for an acknowledgement, if dead successors are skipped.
    ACK_LIMIT = ack_limit_ms("Patience with a successor"): 20..=1_000 ms, step 10, default 100;
}

/// The place of this option of [`ARRANGEMENT`].
const SHUFFLED: usize = 2;

const TUNING: Tuning = Tuning::new(&[SIZE, "arrangement", "initiators"]).with_fit(fit);

fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    let params = &settings.params;
    refuse_if(
        changed == Changed::Param(PERMUTATION.index()) && params.choice(ARRANGEMENT) != SHUFFLED,
        "The numbers are in order. Choose “shuffled” first.",
    )?;
    refuse_if(
        changed == Changed::Param(ACK_LIMIT.index()) && !params.on(SKIP_DEAD),
        "Nobody waits for a successor. Turn on “Skip dead successors” first.",
    )
}

impl Protocol for Ring {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = Tokens;

    const PARAMS: &'static [ParamSpec] = PARAMS;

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
