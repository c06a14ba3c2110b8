//! What the Bully algorithm shows: messages in words, invariants, facts, node views, the table of
//! state vectors.

use super::{
    Bully, Call, Message, ONE_COORDINATOR, Procedure, Stable, Status, Task, Timer, Volatile,
    free_play, is_coordinator, promises,
};
use crate::common::roles;
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Seats, Staging};
use engine::sim::{
    Assumption, Broken, Cell, Cluster, Exhibit, Fact, Invariant, Ledger, LedgerRow, Liveness,
    MessageKind, Messages, NodeId, NodeView, Observe, Params, Role, RoleKind, Tone, Trace, Tuning,
    list,
};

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

impl Observe for Bully {
    const TUNING: Tuning = super::TUNING;
    /// The paper's assertion 1, in its two parts.
    const INVARIANTS: &'static [Invariant<Self>] = &[
        Invariant {
            name: ONE_COORDINATOR,
            sentence: "Any two nodes that are up and past the election have the same coordinator.",
            check: |cluster, _| {
                disagree(cluster, "follows coordinator", |node| {
                    node.c.filter(|_| node.s != Status::Election)
                })
            },
        },
        Invariant {
            name: "same-task",
            sentence: "Any two nodes that are at work (status Normal) work on the same task.",
            check: |cluster, _| {
                disagree(cluster, "works on task", |node| {
                    node.d.filter(|_| node.s == Status::Normal).map(task)
                })
            },
        },
    ];
    const ASSUMPTIONS: &'static [Assumption] = promises::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = promises::LIVENESS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));
    const FACTS: &'static [Fact<Self>] = &[
        Fact::milestone(
            "leader-elected",
            "Node {node} becomes coordinator.",
            roles::leader_elected,
        ),
        Fact::holds_for(
            2,
            "two-leaders",
            "Nodes {node} and {other} both think they are the coordinator.",
            roles::leads::<Self>,
        ),
        Fact::detail(
            "election-started",
            "Node {node} runs ELECTION. Node {highest} has the highest rank.",
            |seen| {
                let started = roles::election_started(seen)?;
                Some(started.with("highest", NodeId(seen.nodes() - 1)))
            },
        ),
        Fact::milestone("leader-crashed", "Coordinator {node} crashes.", roles::leader_crashed),
        Fact::milestone(
            "one-leader-again",
            "Only node {node} still thinks it is the coordinator.",
            roles::one_leader_again,
        ),
    ];

    fn role(_: &Stable, node: &Volatile) -> Role {
        match node.s {
            _ if is_coordinator(node) => Role::leader("coordinator", "C"),
            _ if node.procedure.is_election() => Role::candidate("electing", "E"),
            Status::Election => Role::member("halted", "H", Tone::Pending),
            Status::Reorganization | Status::Normal => {
                Role::member("follower", "F", Tone::Follower)
            }
        }
    }
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        let memory = cluster.memory(id);
        let view = NodeView::new(memory.and_then(badge).unwrap_or_default()).disk(
            "calls",
            cluster.disk(id).map_or(0, |disk| disk.calls),
            "Rounds of calls so far. On disk, so that an answer from before a crash does not count as a new one.",
        );
        let Some(node) = memory else { return view };
        view.memory(
            "s",
            status(node),
            "Status: Election while halted, Reorganization once it knows the coordinator, Normal at work.",
        )
        .memory("c", list(node.c, "none"), "The coordinator, as far as this node knows.")
        .memory(
            "h",
            list(node.h, "none"),
            "The node that halted this one last. Only that node may become its coordinator.",
        )
        .memory("d", list(node.d.map(task), "none"), "The task that the coordinator handed out.")
        .memory("Up", list(&node.up, "nobody"), "Nodes that this one halted in its last election.")
        .memory(
            "under way",
            under_way(&node.procedure),
            "The procedure of the paper whose calls are under way.",
        )
        .memory(
            "awaiting",
            list(&node.awaiting, "nobody"),
            "Nodes that have not answered yet. After T they count as down.",
        )
        .points_at(node.c.filter(|c| node.s != Status::Election && *c != id))
        .countdown(match node.procedure {
            Procedure::Idle if is_coordinator(node) => Timer::Check,
            Procedure::Idle => Timer::Silence,
            _ => Timer::CallLimit,
        })
    }
    fn staging(_: u16, _: &Params) -> Staging {
        Staging::default().seats(Seats::Outside(200, 50))
    }

    fn scene(cluster: &Cluster<'_, Self>, _: &Self::Ghost, _: &Trace, _: u64) -> Scene {
        super::scene::scene(cluster)
    }

    fn exhibits(cluster: &Cluster<'_, Self>, _: &(), trace: &Trace) -> Vec<Exhibit> {
        let caption = "A span for each period when a node thought it was the coordinator. No two may overlap.";
        let reigns = roles::intervals(cluster.world(), trace, "Coordinators", caption, |role| {
            role.kind == RoleKind::Leader
        });
        vec![state_vectors(cluster).into(), Exhibit::Intervals(reigns)]
    }
}

/// Breaks if two nodes that are up say different things.
fn disagree<T: PartialEq + ToString>(
    cluster: &Cluster<'_, Bully>,
    verb: &str,
    says: impl Fn(&Volatile) -> Option<T>,
) -> Result<(), Broken> {
    let mut all = cluster.up().filter_map(|(id, _, node)| Some((id, says(node)?)));
    let Some((first, agreed)) = all.next() else { return Ok(()) };
    let Some((other, value)) = all.find(|(_, value)| *value != agreed) else { return Ok(()) };
    let (agreed, value) = (agreed.to_string(), value.to_string());
    Err(Broken {
        nodes: vec![first, other],
        says: format!("Node {first} {verb} {agreed}, and node {other} {verb} {value}."),
    })
}

fn state_vectors(cluster: &Cluster<'_, Bully>) -> Ledger {
    Ledger::new(
        "State vectors",
        "The paper's S(i). All nodes that are past the election must have the same c.",
    )
    .columns(["s: status", "c: coordinator", "h: halted by", "d: task"])
    .rows(cluster.ids().map(|id| match cluster.memory(id) {
        Some(node) => row(id, node),
        None => LedgerRow::node(id).note("Down"),
    }))
}

fn row(id: NodeId, node: &Volatile) -> LedgerRow {
    let cell = |text: String, hint, tone| {
        let cell = Cell::new(text).hint(hint).tone(tone);
        if node.s == Status::Normal { cell } else { cell.tentative() }
    };
    let tone = match node.s {
        Status::Election => Tone::Candidate,
        Status::Reorganization => Tone::Pending,
        Status::Normal => Tone::Good,
    };
    let of_coordinator =
        node.c.map_or(Tone::Neutral, |c| Tone::Series(u8::try_from(c.0 % 8).unwrap_or(0)));
    LedgerRow::node(id).note(under_way(&node.procedure)).cells([
        cell(status(node), "status", tone),
        cell(list(node.c, "none"), "coordinator", of_coordinator),
        cell(list(node.h, "none"), "halted last by", Tone::Neutral),
        cell(list(node.d.map(task), "none"), "task", Tone::Neutral),
    ])
}

/// It must also make sense without the role, which a small node leaves out.
fn badge(node: &Volatile) -> Option<String> {
    match node.s {
        _ if is_coordinator(node) || node.procedure.is_election() => None,
        Status::Election => Some(format!("awaits node {}", node.h?)),
        Status::Reorganization | Status::Normal => Some(format!("under node {}", node.c?)),
    }
}

/// By its name in the paper.
fn status(node: &Volatile) -> String {
    format!("{:?}", node.s)
}

fn task((by, number): Task) -> String {
    format!("{number} of {by}")
}

fn under_way(procedure: &Procedure) -> &'static str {
    match procedure {
        Procedure::Idle => "nothing",
        Procedure::AskCoordinator => "TIMEOUT: is the coordinator up?",
        Procedure::AskHigher => "ELECTION: is a higher node up?",
        Procedure::HaltLower(_) => "ELECTION: halting lower nodes",
        Procedure::Announce => "ELECTION: announcing the coordinator",
        Procedure::Distribute => "ELECTION: handing out the task",
        Procedure::Check => "CHECK: are all nodes normal?",
    }
}
