//! The Bully algorithm (Garcia-Molina, "Elections in a Distributed Computing System", IEEE ToC
//! C-31(1), 1982, §III): the highest node that is up becomes coordinator, by halting all below it.
//!
//! The procedures of the paper's appendix are in `rules`, under their names; what the page
//! shows is in `show`. The paper's remote calls are a message and its answer here, with the time
//! limit T. It asks higher nodes one by one; here all at once, since the first answer ends the
//! question.
//!
//! ```text
//!   ELECTION(i):  AreYouThere ─▶ all above i      an answer: leave it to them
//!                 Halt        ─▶ all below i, from the highest down
//!                 NewCoordinator, Ready ─▶ all that were halted
//! ```

mod params;
mod rules;
mod show;
mod spec;

use engine::sim::{
    CommandId, Commands, Context, Env, MessageKind, Messages, Node, NodeId, ParamSpec, Protocol,
    Request, Timers, Tone,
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

const ARE_YOU_THERE: MessageKind = MessageKind::request(
    "AreYouThere",
    "ELN",
    Tone::Candidate,
    "Is the node up? An election asks all higher nodes. Textbooks call it Election.",
);
const ARE_YOU_NORMAL: MessageKind = MessageKind::request(
    "AreYouNormal",
    "CHK",
    Tone::Neutral,
    "The coordinator's regular check, which also shows that it is alive.",
);
const HALT: MessageKind = MessageKind::request(
    "Halt",
    "HLT",
    Tone::Bad,
    "A higher node takes over: stop what you are doing.",
);
const NEW_COORDINATOR: MessageKind = MessageKind::request(
    "NewCoordinator",
    "NEW",
    Tone::Leader,
    "The sender is the coordinator. Textbooks call it Coordinator, or Victory.",
);
const READY: MessageKind = MessageKind::request(
    "Ready",
    "RDY",
    Tone::Good,
    "The coordinator hands out the task, and work may begin.",
);
const ANSWER: MessageKind = MessageKind::reply(
    "Answer",
    "OK",
    Tone::Follower,
    "The call was carried out. Textbooks call it OK.",
);

impl Messages for Message {
    const KINDS: &'static [MessageKind] =
        &[ARE_YOU_THERE, ARE_YOU_NORMAL, HALT, NEW_COORDINATOR, READY, ANSWER];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Call { call: Call::AreYouThere, .. } => &ARE_YOU_THERE,
            Message::Call { call: Call::AreYouNormal, .. } => &ARE_YOU_NORMAL,
            Message::Call { call: Call::Halt, .. } => &HALT,
            Message::Call { call: Call::NewCoordinator, .. } => &NEW_COORDINATOR,
            Message::Call { call: Call::Ready(_), .. } => &READY,
            Message::Answer { .. } => &ANSWER,
        }
    }
    fn describe(&self) -> String {
        let words = match self {
            Message::Call { call: Call::Ready((by, number)), .. } => {
                return format!("Ready: work on task {number} of coordinator {by}");
            }
            Message::Call { call: Call::AreYouThere, .. } => "AreYouThere: are you up?",
            Message::Call { call: Call::AreYouNormal, .. } => {
                "AreYouNormal: I am the coordinator; are you working?"
            }
            Message::Call { call: Call::Halt, .. } => "Halt: I take over, stop what you are doing",
            Message::Call { call: Call::NewCoordinator, .. } => "NewCoordinator: follow me",
            Message::Answer { yes: true, .. } => "Answer: yes",
            Message::Answer { yes: false, .. } => "Answer: no, I am not working",
        };
        words.to_owned()
    }
    fn label(&self) -> String {
        let words = match self {
            Message::Call { call: Call::Ready(_), .. } => "Get to work",
            Message::Call { call: Call::AreYouThere, .. } => "Are you there?",
            Message::Call { call: Call::AreYouNormal, .. } => "Still working?",
            Message::Call { call: Call::Halt, .. } => "Halt",
            Message::Call { call: Call::NewCoordinator, .. } => "Follow me",
            Message::Answer { yes: true, .. } => "Yes",
            Message::Answer { yes: false, .. } => "No",
        };
        words.to_owned()
    }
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

impl Protocol for Bully {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = ();

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 3;

    fn blank_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn on_start(stable: &mut Stable, cx: &mut Context<'_, Self>) -> Volatile {
        rules::recovery(stable, cx)
    }
    fn on_message(
        node: &mut Node<'_, Self>,
        from: NodeId,
        message: &Message,
        cx: &mut Context<'_, Self>,
    ) {
        match message {
            Message::Call { round, call } => rules::handle_call(node, from, *round, *call, cx),
            Message::Answer { round, yes } => rules::handle_answer(node, from, *round, *yes, cx),
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Context<'_, Self>) {
        match timer {
            Timer::CallLimit => rules::on_time_limit(node, cx),
            Timer::Silence => rules::timeout(node, cx),
            Timer::Check => rules::check(node, cx),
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

/// Whether a node thinks it is the coordinator: past its election point, and its own coordinator.
fn is_coordinator(node: &Volatile) -> bool {
    node.s != Status::Election && node.c == Some(node.i)
}
