//! The Bully algorithm (Garcia-Molina, "Elections in a Distributed Computing System", IEEE ToC
//! C-31(1), 1982, §III): the highest node that is up becomes coordinator, by halting all below it.
//!
//! The procedures of the paper's appendix are in `procedures`, under their names; what the page
//! shows is in `show`. The paper's remote calls are a message and its answer here, with the time
//! limit T. It asks higher nodes one by one; here all at once, since the first answer ends the
//! question.
//!
//! ```text
//!   ELECTION(i):  AreYouThere ─▶ all above i      an answer: leave it to them
//!                 Halt        ─▶ all below i, from the highest down
//!                 NewCoordinator, Ready ─▶ all that were halted
//! ```

mod free_play;
mod procedures;
mod promises;
mod scene;
mod show;

use engine::sim::tuning::SIZE;
use engine::sim::{
    CommandId, Commands, Context, Env, Node, NodeId, ParamSpec, Protocol, Request, Timers, Tuning,
    params,
};

/// The protocol. Nodes are ranked by their numbers.
pub struct Bully;

/// What survives a crash: one of the paper's "safe storage cells".
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    /// Rounds of calls made so far, so that an answer from before a crash is not taken for a new
    /// one.
    pub calls: u32,
}

/// S(i).s, without "Down", which the world knows.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Status {
    /// Halted, waiting for a coordinator.
    Election,
    /// It knows the coordinator, not yet the task.
    Reorganization,
    /// At work.
    Normal,
}

/// S(i).d, the task: who set it, and in which of its rounds.
pub type Task = (NodeId, u32);

/// The paper's state vector S(i), and the procedure that is under way.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Volatile {
    /// i, the node itself.
    pub i: NodeId,
    /// S(i).s, the status.
    pub s: Status,
    /// S(i).c, the coordinator.
    pub c: Option<NodeId>,
    /// S(i).h, the node that halted this one last.
    pub h: Option<NodeId>,
    /// S(i).d, the task.
    pub d: Option<Task>,
    /// S(i).Up: nodes that this one halted.
    pub up: Vec<NodeId>,
    /// What is under way.
    pub procedure: Procedure,
    /// Nodes whose answer to the present call is awaited.
    pub awaiting: Vec<NodeId>,
    /// Work done as coordinator.
    pub work: u32,
}

/// The part of a procedure whose calls are under way.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Procedure {
    /// Nothing is under way.
    Idle,
    /// TIMEOUT: is the coordinator up?
    AskCoordinator,
    /// ELECTION, first step: is a higher node up?
    AskHigher,
    /// ELECTION, second step: halting; these are still to be called.
    HaltLower(Vec<NodeId>),
    /// ELECTION, past the election point: "I am the coordinator."
    Announce,
    /// ELECTION, last step: "this is the task."
    Distribute,
    /// CHECK: are all nodes normal?
    Check,
}

impl Procedure {
    /// Whether it is a step of ELECTION.
    pub fn is_election(&self) -> bool {
        !matches!(self, Procedure::Idle | Procedure::AskCoordinator | Procedure::Check)
    }
}

/// The paper's remote procedures.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Call {
    /// Is the node up?
    AreYouThere,
    /// Is the node in status Normal?
    AreYouNormal,
    /// Stop what you are doing.
    Halt,
    /// The caller is the coordinator.
    NewCoordinator,
    /// Go to work on this.
    Ready(Task),
}

/// A call, or the answer to one.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// Round number `round` of the caller.
    Call {
        /// The caller's count.
        round: u32,
        /// What is called.
        call: Call,
    },
    /// The call was carried out.
    Answer {
        /// The caller's count.
        round: u32,
        /// AreYouNormal: whether the node is. Otherwise true.
        yes: bool,
    },
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// The answers to the present call.
    #[timer("time limit T of a call", "stop waiting for answers")]
    CallLimit,
    /// A sign of life from the coordinator.
    #[timer("coordinator timeout", "time out now")]
    Silence,
    /// The coordinator's next CHECK.
    #[timer("next check", "check all nodes now")]
    Check,
}

/// What clients ask.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// Run ELECTION.
    StartElection,
    /// Who is the coordinator?
    WhoLeads,
    /// Do something that only a coordinator may.
    Work,
}

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "start-election",
            "Start an election",
            "The node runs ELECTION, as if it had found the coordinator gone.",
            |_| Ok(Command::StartElection),
        ),
        Request::new(
            "who-leads",
            "Ask who leads",
            "The node answers with the coordinator that it knows.",
            |_| Ok(Command::WhoLeads),
        ),
        Request::new(
            "work",
            "Ask it to act as coordinator",
            "A node that thinks it is the coordinator does so at once. Any other refuses.",
            |_| Ok(Command::Work),
        ),
    ];

    fn in_words(&self) -> Option<String> {
        Some(match self {
            Self::StartElection => "start an election".to_owned(),
            Self::WhoLeads => "say who leads".to_owned(),
            Self::Work => "act as the coordinator".to_owned(),
        })
    }
}

/// The paper's assertion 1: what all of its rules are for.
const ONE_COORDINATOR: &str = "one-coordinator";

params! {
    /// A node that has not answered within this time counts as down. The algorithm is correct only
    /// if no answer ever takes longer.
    CALL_LIMIT = call_limit_ms("Call timeout (T)"): 20..=5_000 ms, default 100;

    /// How often the coordinator asks all nodes whether they are working normally.
    CHECK = check_ms("Time between checks"): 100..=5_000 ms, default 300;

    /// A node that has not heard from its coordinator for this long asks whether it is up.
    SILENCE = silence_ms("Coordinator timeout"): 200..=10_000 ms, default 800;

    /// A node takes over only if no higher node answers. Without this rule a lower node takes over
    /// while the coordinator is alive.
    ASK_HIGHER = ask_higher("Ask higher nodes first"): rule protects ONE_COORDINATOR;

    /// No node still works under the old coordinator when the new one begins. Without this rule you
    /// get the shorter algorithm from textbooks, in which nodes follow different coordinators until
    /// the news has reached them all.
    HALT_FIRST = halt_first("Halt lower nodes before taking over"): rule protects ONE_COORDINATOR;

    /// A rival is halted before any node that it might still win over. Without this rule all are
    /// halted at once, and a fast rival can slip in between.
    HALT_IN_ORDER = halt_in_order("Halt one by one, from the highest down"):
        rule protects ONE_COORDINATOR;

    /// A late NewCoordinator from a rival that has since been halted is ignored. Without this rule
    /// the node follows that rival.
    REMEMBER_HALTER = remember_halter("Follow only the node that halted last"):
        rule protects ONE_COORDINATOR;
}

const TUNING: Tuning = Tuning::new(&[SIZE, "call_limit_ms", "check_ms", "silence_ms"]);

impl Protocol for Bully {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = ();

    const PARAMS: &'static [ParamSpec] = PARAMS;

    fn blank_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn on_start(stable: &mut Stable, cx: &mut Context<'_, Self>) -> Volatile {
        procedures::recovery(stable, cx)
    }
    fn on_message(
        node: &mut Node<'_, Self>,
        from: NodeId,
        message: &Message,
        cx: &mut Context<'_, Self>,
    ) {
        match message {
            Message::Call { round, call } => procedures::handle_call(node, from, *round, *call, cx),
            Message::Answer { round, yes } => {
                procedures::handle_answer(node, from, *round, *yes, cx)
            }
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Context<'_, Self>) {
        match timer {
            Timer::CallLimit => procedures::on_time_limit(node, cx),
            Timer::Silence => procedures::timeout(node, cx),
            Timer::Check => procedures::check(node, cx),
        }
    }
    fn on_command(
        node: &mut Node<'_, Self>,
        id: CommandId,
        command: &Command,
        cx: &mut Context<'_, Self>,
    ) {
        procedures::handle_command(node, id, *command, cx);
    }
}

/// Whether a node thinks it is the coordinator: past its election point, and its own coordinator.
fn is_coordinator(node: &Volatile) -> bool {
    node.s != Status::Election && node.c == Some(node.i)
}
