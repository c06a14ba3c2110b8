//! The Bully algorithm as textbooks teach it, with three messages. Garcia-Molina's own version,
//! which also halts the lower nodes, is in [`bully`](super::bully).
//!
//! Textbooks leave open how a node notices that the coordinator is gone. Here the coordinator sends
//! heartbeats, each of which repeats its announcement. So the nodes agree again after any fault.
//!
//! ```text
//!   Election    ─▶ all higher nodes     each answers OK, and holds an election of its own
//!   no OK within T:
//!   Coordinator ─▶ all lower nodes
//! ```

mod params;
mod rules;
mod show;
mod spec;

use engine::sim::{
    CommandId, Commands, Context, Env, Messages, Node, NodeId, ParamSpec, Protocol, Request, Timers,
};

/// The protocol. Nodes are ranked by their numbers, and keep nothing on disk.
pub struct TextbookBully;

/// Where a node stands in an election.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Phase {
    /// It holds no election.
    Idle,
    /// It has sent Election, and waits up to T for an OK.
    Asking,
    /// It has an OK, and waits for the winner's announcement.
    Waiting,
}

/// What a node knows.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Volatile {
    /// Its own number.
    pub me: NodeId,
    /// The node that it follows, or itself.
    pub coordinator: Option<NodeId>,
    /// Where it stands in an election.
    pub phase: Phase,
}

impl Volatile {
    fn is_coordinator(&self) -> bool {
        self.coordinator == Some(self.me)
    }
}

/// What nodes say to each other.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// Sent to all higher nodes: is any of them running?
    #[request("ELN", Candidate)]
    #[says("Election: is a higher node running?")]
    Election,
    /// A higher node is running, and takes the election over.
    #[reply("OK", Follower, name = "OK")]
    #[says("OK: I am running, leave it to me")]
    Ok,
    /// The sender has won, and tells all lower nodes.
    #[request("CO", Leader)]
    #[says("Coordinator: I have won")]
    Coordinator,
    /// The sender is still the coordinator.
    #[request("HB", Neutral)]
    #[says("Heartbeat: I am still the coordinator")]
    Heartbeat,
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// An OK from any higher node.
    #[timer("wait for an OK", "stop waiting for an OK")]
    Answer,
    /// An announcement or a heartbeat.
    #[timer("coordinator timeout", "time out now")]
    Silence,
    /// The coordinator's next heartbeat.
    #[timer("heartbeat", "send heartbeats now")]
    Heartbeat,
}

/// What clients ask.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// Hold an election.
    StartElection,
    /// Who is the coordinator?
    WhoLeads,
}

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "start-election",
            "Start an election",
            "The node sends Election to all higher nodes, unless it is already holding one.",
            |_| Ok(Command::StartElection),
        ),
        Request::new(
            "who-leads",
            "Ask who leads",
            "The node answers with the coordinator that it knows.",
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

impl Protocol for TextbookBully {
    type Stable = ();
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = ();

    const PARAMS: &'static [ParamSpec] = params::PARAMS;

    fn blank_disk(_: &Env<'_>) {}

    fn on_start(_: &mut (), cx: &mut Context<'_, Self>) -> Volatile {
        rules::begin(cx)
    }

    fn on_restart(_: &mut (), cx: &mut Context<'_, Self>) -> Volatile {
        rules::recover(cx)
    }

    fn on_message(
        node: &mut Node<'_, Self>,
        from: NodeId,
        message: &Message,
        cx: &mut Context<'_, Self>,
    ) {
        match message {
            Message::Election => rules::handle_election(node.volatile, from, cx),
            Message::Ok => rules::handle_ok(node.volatile, from, cx),
            Message::Coordinator | Message::Heartbeat => rules::follow(node.volatile, from, cx),
        }
    }

    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Context<'_, Self>) {
        match timer {
            Timer::Answer => rules::win(node.volatile, cx),
            Timer::Silence => rules::suspect_coordinator(node.volatile, cx),
            Timer::Heartbeat => rules::send_heartbeats(cx),
        }
    }

    fn on_command(
        node: &mut Node<'_, Self>,
        id: CommandId,
        command: &Command,
        cx: &mut Context<'_, Self>,
    ) {
        rules::handle_command(node.volatile, id, *command, cx);
    }
}
