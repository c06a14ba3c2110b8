//! The rules, one function each. Knows no screen.

use super::params::{ANSWER, ASK_HIGHER, HEARTBEAT, SILENCE};
use super::{Command, Message, Phase, TextbookBully, Timer, Volatile};
use engine::sim::{CommandId, Context, NodeId, Outcome};

type Cx<'a> = Context<'a, TextbookBully>;

/// A run begins as the textbooks' examples do: the highest node leads, and all know it.
pub fn begin(cx: &mut Cx<'_>) -> Volatile {
    let highest = NodeId(cx.nodes() - 1);
    if cx.me() == highest {
        cx.set_timer(Timer::Heartbeat, cx.us(HEARTBEAT));
    } else {
        cx.set_timer(Timer::Silence, cx.us(SILENCE));
    }
    Volatile { me: cx.me(), coordinator: Some(highest), phase: Phase::Idle }
}

/// A node that comes back holds an election, even if the others have a coordinator.
pub fn recover(cx: &mut Cx<'_>) -> Volatile {
    cx.rule("elect after a restart");
    let mut node = Volatile { me: cx.me(), coordinator: None, phase: Phase::Idle };
    start_election(&mut node, cx);
    node
}

/// The coordinator is silent, or the node that said OK never announced a winner.
pub fn suspect_coordinator(node: &mut Volatile, cx: &mut Cx<'_>) {
    cx.rule("suspect the coordinator");
    node.coordinator = None;
    start_election(node, cx);
}

fn start_election(node: &mut Volatile, cx: &mut Cx<'_>) {
    cx.rule("send Election upward");
    cx.cancel_timer(Timer::Silence);

    let higher = node.me.0 + 1..cx.nodes();
    if higher.is_empty() || !cx.on(ASK_HIGHER) {
        return win(node, cx);
    }

    node.phase = Phase::Asking;
    for other in higher {
        cx.send(NodeId(other), Message::Election);
    }
    cx.set_timer(Timer::Answer, cx.us(ANSWER));
    cx.say(|| "It starts an election, and asks all higher nodes.".to_owned());
}

/// No higher node has answered within T, or there is none to ask.
pub fn win(node: &mut Volatile, cx: &mut Cx<'_>) {
    cx.rule("announce the victory");
    node.phase = Phase::Idle;
    node.coordinator = Some(node.me);
    cx.cancel_timer(Timer::Answer);

    tell_lower_nodes(Message::Coordinator, cx);
    cx.say(|| "It has no OK, so it is the coordinator, and tells all lower nodes.".to_owned());
}

/// Only a coordinator's timer runs.
pub fn send_heartbeats(cx: &mut Cx<'_>) {
    cx.rule("repeat the announcement");
    tell_lower_nodes(Message::Heartbeat, cx);
}

fn tell_lower_nodes(message: Message, cx: &mut Cx<'_>) {
    for other in 0..cx.me().0 {
        cx.send(NodeId(other), message);
    }
    cx.set_timer(Timer::Heartbeat, cx.us(HEARTBEAT));
}

/// A higher node silences the sender, and takes the election over.
pub fn handle_election(node: &mut Volatile, from: NodeId, cx: &mut Cx<'_>) {
    cx.rule("answer OK");
    cx.send(from, Message::Ok);
    cx.say(|| format!("It outranks node {from}, and answers OK."));

    if node.phase == Phase::Idle {
        start_election(node, cx);
    }
}

/// The first OK is enough to lose.
pub fn handle_ok(node: &mut Volatile, from: NodeId, cx: &mut Cx<'_>) {
    cx.rule("give way");
    if node.phase != Phase::Asking {
        return cx.say(|| "It no longer waits for an OK.".to_owned());
    }

    node.phase = Phase::Waiting;
    node.coordinator = None;
    await_coordinator(cx);
    cx.say(|| format!("Node {from} is running, so it gives way, and waits for the winner."));
}

/// Announcements only travel downward, so the sender outranks this node.
pub fn follow(node: &mut Volatile, coordinator: NodeId, cx: &mut Cx<'_>) {
    cx.rule("follow the winner");
    node.phase = Phase::Idle;
    node.coordinator = Some(coordinator);
    await_coordinator(cx);
    cx.say(|| format!("It follows node {coordinator}."));
}

/// Ends the node's own election or reign, and gives a higher node a full timeout to be heard.
fn await_coordinator(cx: &mut Cx<'_>) {
    cx.cancel_timer(Timer::Answer);
    cx.cancel_timer(Timer::Heartbeat);
    cx.set_timer(Timer::Silence, cx.us(SILENCE));
}

/// The node answers a client from what it knows itself.
pub fn handle_command(node: &mut Volatile, id: CommandId, command: Command, cx: &mut Cx<'_>) {
    match (command, node.coordinator) {
        (Command::StartElection, _) => {
            cx.reply(id, Outcome::Done(i64::from(node.me.0)));
            if node.phase == Phase::Idle {
                start_election(node, cx);
            }
        }
        (Command::WhoLeads, Some(coordinator)) => {
            cx.reply(id, Outcome::Done(i64::from(coordinator.0)));
        }
        (Command::WhoLeads, None) => {
            cx.reply(id, Outcome::Refused("no coordinator is known: an election is under way"));
        }
    }
}
