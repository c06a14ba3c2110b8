//! Replays the log of a real program ([`shiviz`]) with a Lamport clock and a vector clock.
//!
//! One logged event may receive and send any number of messages. So an arrival only merges the clocks,
//! and the `log` command that follows it is the event.

mod free_play;

use super::clocks::Message;
use super::clocks::params::{MERGE_RULE, VECTORS_EXACT};
use super::clocks::past::{Name, Past};
use super::clocks::show::pairs;
use super::shiviz;
use super::vector::Vector;
use engine::sim::free_play::FreePlay;
use engine::sim::sorted::SortedMap;
use engine::sim::tuning::SIZE;
use engine::sim::{
    Argument, ArgumentKind, Assumption, Bindings, Broken, Cluster, CommandCall, CommandId,
    Commands, Context, Env, EventMark, Exhibit, Fact, Import, Invariant, Never, Node, NodeId,
    NodeView, Observation, Observe, Outcome, ParamSpec, Protocol, Request, Role, Room, Tone, Trace,
    Transition, Tuning, list, params,
};

type Cx<'a> = Context<'a, Replay>;
type This<'a> = Node<'a, Replay>;

params! {
    MERGE_VECTORS: Switch = MERGE_RULE;
}

const TUNING: Tuning = Tuning::new(&[SIZE]).counting("host", "hosts", 0);

/// The protocol.
pub struct Replay;

/// A host of the log.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Host {
    name: String,
    lamport: u32,
    vector: Vector,
    /// The text of its last event.
    last: String,
}

/// What the log tells a node.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    Log { text: String, recipients: Vec<NodeId> },
    Name(String),
}

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "log",
            "Log an event",
            "Adds an event, and sends a message to each node whose number is listed.",
            |given| {
                let numbers = given.text(1).split(|c: char| !c.is_ascii_digit());
                let recipients =
                    numbers.filter_map(|number| number.parse().ok()).map(NodeId).collect();
                Ok(Command::Log { text: given.text(0).to_owned(), recipients })
            },
        )
        .taking(&[
            ("text", ArgumentKind::Text { default: "ping" }),
            ("recipients", ArgumentKind::Text { default: "0, 1" }),
        ]),
        Request::new(
            "name",
            "Name the host",
            "Sets the name on the node and on its lane.",
            |given| Ok(Command::Name(given.text(0).to_owned())),
        )
        .taking(&[("host", ArgumentKind::Text { default: "server" })]),
    ];

    fn in_words(&self) -> Option<String> {
        Some(match self {
            Self::Log { text, .. } => format!("log “{text}”"),
            Self::Name(host) => format!("take the name “{host}”"),
        })
    }
}

impl From<Command> for CommandCall {
    fn from(command: Command) -> Self {
        let (command, texts) = match command {
            Command::Log { text, recipients } => {
                (0, vec![text, list(recipients.iter().map(|node| format!("→{node}")), "")])
            }
            Command::Name(name) => (1, vec![name]),
        };
        CommandCall { command, arguments: texts.into_iter().map(Argument::Text).collect() }
    }
}

/// The events so far.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Ghost {
    past: Past,
    texts: SortedMap<Name, String>,
    /// The events whose messages have reached a node since its last event.
    arrived: SortedMap<NodeId, Vec<Name>>,
}

impl Protocol for Replay {
    type Stable = Host;
    type Volatile = ();
    type Message = Message;
    type Timer = Never;
    type Command = Command;
    type Ghost = Ghost;

    const PARAMS: &'static [ParamSpec] = PARAMS;

    fn blank_disk(env: &Env<'_>) -> Host {
        Host { vector: Vector::zero(env.nodes), ..Host::default() }
    }
    fn on_start(_: &mut Host, _: &mut Cx<'_>) {}
    fn on_message(node: &mut This<'_>, _: NodeId, message: &Message, cx: &mut Cx<'_>) {
        merge(node.stable, message, cx);
    }
    fn on_timer(_: &mut This<'_>, _: Never, _: &mut Cx<'_>) {}
    fn on_command(node: &mut This<'_>, id: CommandId, command: &Command, cx: &mut Cx<'_>) {
        match command {
            Command::Log { text, recipients } => log(node.stable, text, recipients, cx),
            Command::Name(name) => node.stable.name.clone_from(name),
        }
        cx.reply(id, Outcome::Done(node.stable.lamport.into()));
    }
}

/// Both clocks catch up with a message (Lamport 1978, IR2 b).
fn merge(host: &mut Host, message: &Message, cx: &mut Cx<'_>) {
    cx.rule("merge the clocks");
    host.lamport = host.lamport.max(message.lamport);
    if cx.on(MERGE_VECTORS) {
        host.vector.merge(&message.vector);
    }
}

/// Both clocks count the event, and its messages carry them (IR1 and IR2 a).
fn log(host: &mut Host, text: &str, recipients: &[NodeId], cx: &mut Cx<'_>) {
    cx.rule("log the event");
    host.lamport += 1;
    text.clone_into(&mut host.last);
    let event = host.vector.count(cx.me());
    for to in cx.peers().filter(|peer| recipients.contains(peer)) {
        cx.send(
            to,
            Message {
                event,
                lamport: host.lamport,
                vector: host.vector.clone(),
                shows_vector: true,
            },
        );
    }
}

/// The node that logged an event in this step, and the number of that event.
fn logged(seen: &Observation<'_, Replay>) -> Option<(NodeId, u32)> {
    let node = seen.actor()?;
    Some((node, seen.changed(|host, ()| host.vector.get(node))?))
}

impl Observe for Replay {
    const TUNING: Tuning = TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = &[Invariant {
        name: VECTORS_EXACT,
        sentence: "An event's vector counts exactly the events that led to it.",
        check: |cluster, ghost| {
            let mut latest = cluster.ids().filter_map(|node| ghost.past.last(node));
            let Some((name, event)) = latest.find(|(_, event)| !event.is_exact()) else {
                return Ok(());
            };
            let says = format!("The vector {} miscounts what led to event {name}.", event.vector);
            Err(Broken { nodes: vec![name.node], says })
        },
    }];
    const ASSUMPTIONS: &'static [Assumption] = &[Assumption::durable_disks(
        "Lamport 1978: a clock only grows (IR1), and no process fails",
    )];
    const FACTS: &'static [Fact<Self>] =
        &[Fact::detail("logged", "Node {node} logs its event {number}.", |seen| {
            let (node, number) = logged(seen)?;
            Some(Bindings::node(node).with("number", number))
        })];
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));
    const ROOM: Room = Room::WideDiagram;
    const MARKS: &'static str = "Each event has its text above it and its vector below it.";

    fn observe(ghost: &mut Ghost, seen: &Transition<'_, Self>) {
        let Some(node) = seen.actor() else { return };
        let Some(host) = seen.disk(node) else { return };
        if let Some((id, message)) = seen.delivered() {
            let sender = Name { node: id.from, k: message.event };
            ghost.arrived.get_or_insert_with(node, Vec::new).push(sender);
        } else if ghost.past.is_new(node, host.vector.get(node)) {
            let senders = ghost.arrived.remove(&node).unwrap_or_default();
            ghost.past.push(seen.nodes(), node, (host.lamport, &host.vector), senders);
            if let Some((name, _)) = ghost.past.last(node) {
                ghost.texts.insert(name, host.last.clone());
            }
        }
    }
    fn role(host: &Host, (): &()) -> Role {
        if host.name.is_empty() {
            Role::member("unnamed", "H", Tone::Follower)
        } else {
            Role::member("unnamed", "H", Tone::Series(0)).named(host.name.clone())
        }
    }
    fn mark(seen: &Observation<'_, Self>) -> Option<EventMark> {
        let (node, _) = logged(seen)?;
        seen.disk(node).map(|host| EventMark::new(&host.last).below(&host.vector))
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(host) = cluster.disk(node) else { return NodeView::default() };
        NodeView::new(format!("events: {}", host.vector.get(node)))
            .disk("C", host.lamport, "The Lamport clock.")
            .disk(
                "V",
                &host.vector,
                "The vector clock, with the hosts in the order of their lanes.",
            )
            .disk("last event", &host.last, "The last text that it logged.")
    }
    fn exhibits(_: &Cluster<'_, Self>, ghost: &Ghost, _: &Trace) -> Vec<Exhibit> {
        let import = Import {
            title: "Your log",
            caption: "One event per line: the host, a text, and the vector clock as JSON. The text may also be on a line of its own, before or after. Nothing is uploaded.",
            example: shiviz::EXAMPLE,
            parse: shiviz::import,
        };
        let pairs =
            pairs(&ghost.past, &|name, _| ghost.texts.get(&name).cloned().unwrap_or_default());
        vec![Exhibit::Import(import), pairs.into()]
    }
}
