//! Replays the log of a real program ([`shiviz`](super::shiviz)) with a Lamport clock and a vector clock.
//!
//! One logged event may receive and send any number of messages. So an arrival only merges the clocks,
//! and the `log` command that follows it is the event.

mod rules;
mod show;
mod spec;

use super::clocks::Message;
use super::clocks::params::MERGE_RULE;
use super::vector::Vector;
use engine::sim::{
    Argument, ArgumentKind, CommandCall, CommandId, Commands, Context, Env, Never, Node, NodeId,
    Observation, Outcome, ParamSpec, Protocol, Request, list, params,
};
use spec::Ghost;

type Cx<'a> = Context<'a, Replay>;
type This<'a> = Node<'a, Replay>;

params! {
    MERGE_VECTORS: Switch = MERGE_RULE;
}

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
        rules::merge(node.stable, message, cx);
    }
    fn on_timer(_: &mut This<'_>, _: Never, _: &mut Cx<'_>) {}
    fn on_command(node: &mut This<'_>, id: CommandId, command: &Command, cx: &mut Cx<'_>) {
        match command {
            Command::Log { text, recipients } => rules::log(node.stable, text, recipients, cx),
            Command::Name(name) => node.stable.name.clone_from(name),
        }
        cx.reply(id, Outcome::Done(node.stable.lamport.into()));
    }
}

/// The node that logged an event in this step, and the number of that event.
fn logged(seen: &Observation<'_, Replay>) -> Option<(NodeId, u32)> {
    let node = seen.actor()?;
    Some((node, seen.changed(|host, ()| host.vector.get(node))?))
}
