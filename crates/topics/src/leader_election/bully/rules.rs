//! The procedures of the paper's §III, one function each, named as there. Knows no screen.

use super::params::{
    ASK_HIGHER, CALL_LIMIT, CHECK, HALT_FIRST, HALT_IN_ORDER, REMEMBER_HALTER, SILENCE,
};
use super::{
    Bully, Call, Command, Message, Procedure, Stable, Status, Timer, Volatile, is_coordinator,
};
use engine::sim::{CommandId, Context, Node, NodeId, Outcome, list};

type Cx<'a> = Context<'a, Bully>;
type This<'a> = Node<'a, Bully>;

/// RECOVERY: a node that comes up forgets who halted it and runs ELECTION.
pub fn recovery(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
    let mut volatile = Volatile {
        i: cx.me(),
        s: Status::Election,
        c: None,
        h: None,
        d: None,
        up: Vec::new(),
        procedure: Procedure::Idle,
        awaiting: Vec::new(),
        work: 0,
    };
    cx.rule("recover");
    cx.say(|| "RECOVERY: it has just started and knows of no coordinator.".to_owned());
    election(&mut Node { stable, volatile: &mut volatile }, cx);
    volatile
}

/// ELECTION, first step: "check if any higher priority nodes are up".
pub fn election(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("ask higher nodes");
    let me = cx.me();
    let higher: Vec<NodeId> = cx.peers().filter(|id| *id > me).collect();
    if higher.is_empty() || !cx.on(ASK_HIGHER) {
        cx.say(|| "ELECTION: it has no higher node to ask.".to_owned());
        return halt_lower_nodes(node, cx);
    }
    cx.say(|| format!("ELECTION: is a higher node up? It asks {}.", names(&higher)));
    call(node, Procedure::AskHigher, higher, Call::AreYouThere, cx);
}

/// ELECTION, second step: "halt all lower priority nodes, starting with this node".
fn halt_lower_nodes(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("halt lower nodes");
    let me = cx.me();
    if !cx.on(HALT_FIRST) {
        node.volatile.up = cx.peers().filter(|id| *id < me).collect();
        return reach_election_point(node, cx);
    }
    stop(node, cx);
    cx.cancel_timer(Timer::Silence);
    node.volatile.s = Status::Election;
    node.volatile.h = Some(me);
    node.volatile.up.clear();
    let lower: Vec<NodeId> = cx.peers().filter(|id| *id < me).collect();
    cx.say(|| "No higher node is up, so it halts itself, then all lower nodes.".to_owned());
    if cx.on(HALT_IN_ORDER) {
        halt_next(node, lower, cx);
    } else {
        call(node, Procedure::HaltLower(Vec::new()), lower, Call::Halt, cx);
    }
}

/// Calls HALT on the highest of those that are left.
fn halt_next(node: &mut This<'_>, mut left: Vec<NodeId>, cx: &mut Cx<'_>) {
    let next = left.pop().into_iter().collect();
    call(node, Procedure::HaltLower(left), next, Call::Halt, cx);
}

/// "Now node i has reached its election point."
fn reach_election_point(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("reach the election point");
    let (me, has_task) = (cx.me(), cx.on(HALT_FIRST));
    node.volatile.c = Some(me);
    node.volatile.d = has_task.then_some((me, node.stable.calls));
    node.volatile.s = Status::Reorganization;
    cx.cancel_timer(Timer::Silence);
    cx.say(|| {
        format!(
            "It reaches its election point: it is now the coordinator, and tells {}.",
            names(&node.volatile.up)
        )
    });
    let up = node.volatile.up.clone();
    call(node, Procedure::Announce, up, Call::NewCoordinator, cx);
    if !has_task {
        // The textbooks' form announces itself and waits for no answer.
        become_normal(node, cx);
    }
}

/// The last call of ELECTION was answered.
fn become_normal(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("finish the election");
    stop(node, cx);
    node.volatile.s = Status::Normal;
    cx.set_timer(Timer::Check, cx.us(CHECK));
    cx.say(|| "All nodes know the coordinator and the task, so its status is Normal.".to_owned());
}

/// CHECK, run by the coordinator at intervals: a node that is up and not normal needs an election.
pub fn check(node: &mut This<'_>, cx: &mut Cx<'_>) {
    if node.volatile.s != Status::Normal || node.volatile.c != Some(cx.me()) {
        return;
    }
    cx.set_timer(Timer::Check, cx.us(CHECK));
    if node.volatile.procedure == Procedure::Idle {
        let all = cx.peers().collect();
        cx.rule("check the nodes");
        cx.say(|| "CHECK: it asks all nodes whether they are working.".to_owned());
        call(node, Procedure::Check, all, Call::AreYouNormal, cx);
    }
}

/// TIMEOUT: the node has not heard from the coordinator for a while.
pub fn timeout(node: &mut This<'_>, cx: &mut Cx<'_>) {
    if node.volatile.procedure != Procedure::Idle {
        return expect_coordinator(cx);
    }
    cx.rule("time out");
    match node.volatile.c {
        Some(coordinator) if node.volatile.s != Status::Election && coordinator != cx.me() => {
            cx.say(|| {
                format!(
                    "TIMEOUT: it stops waiting for coordinator {coordinator}, and asks whether that node is up."
                )
            });
            call(node, Procedure::AskCoordinator, vec![coordinator], Call::AreYouThere, cx);
        }
        _ => {
            cx.say(|| "TIMEOUT: still no coordinator.".to_owned());
            election(node, cx);
        }
    }
}

/// Carries a call out and answers it.
pub fn handle_call(node: &mut This<'_>, from: NodeId, round: u32, call: Call, cx: &mut Cx<'_>) {
    let mut yes = true;
    match call {
        Call::AreYouThere => {
            cx.rule("say that it is up");
            cx.say(|| format!("It tells node {from} that it is up."));
        }
        Call::AreYouNormal => {
            cx.rule("say whether it is normal");
            yes = node.volatile.s == Status::Normal;
            if node.volatile.c == Some(from) && from != cx.me() {
                expect_coordinator(cx);
                cx.say(|| "Its coordinator is alive.".to_owned());
            }
        }
        Call::Halt => halt(node, from, cx),
        Call::NewCoordinator => new_coordinator(node, from, cx),
        Call::Ready(task) => {
            cx.rule("take the task");
            if node.volatile.c == Some(from) && node.volatile.s == Status::Reorganization {
                node.volatile.d = Some(task);
                node.volatile.s = Status::Normal;
                expect_coordinator(cx);
                cx.say(|| format!("READY: it goes to work under coordinator {from}."));
            } else {
                cx.say(|| {
                    format!(
                        "It ignores READY from node {from}, which is not the coordinator it waits for."
                    )
                });
            }
        }
    }
    cx.send(from, Message::Answer { round, yes });
}

/// HALT: stop everything, including an election of its own.
fn halt(node: &mut This<'_>, from: NodeId, cx: &mut Cx<'_>) {
    cx.rule("halt");
    stop(node, cx);
    node.volatile.s = Status::Election;
    node.volatile.h = Some(from);
    expect_coordinator(cx);
    cx.say(|| format!("HALT: node {from} is higher and takes over, so it stops what it is doing."));
}

/// NEW-COORDINATOR: accepted from the node that halted this one last.
fn new_coordinator(node: &mut This<'_>, from: NodeId, cx: &mut Cx<'_>) {
    cx.rule("accept the coordinator");
    if !cx.on(HALT_FIRST) {
        stop(node, cx);
        node.volatile.c = Some(from);
        node.volatile.d = None;
        node.volatile.s = Status::Normal;
        expect_coordinator(cx);
        return cx.say(|| format!("It follows coordinator {from} from now on."));
    }
    let halted_by_it = node.volatile.h == Some(from) || !cx.on(REMEMBER_HALTER);
    if halted_by_it && node.volatile.s == Status::Election {
        node.volatile.c = Some(from);
        node.volatile.s = Status::Reorganization;
        expect_coordinator(cx);
        cx.say(|| format!("NEW-COORDINATOR: it will follow node {from}, and waits for its task."));
    } else {
        cx.say(|| {
            format!("It ignores NEW-COORDINATOR from node {from}, which did not halt it last.")
        });
    }
}

/// An answer to the present call. One to an earlier call is too late and means nothing.
pub fn handle_answer(node: &mut This<'_>, from: NodeId, round: u32, yes: bool, cx: &mut Cx<'_>) {
    let awaited = node.volatile.awaiting.iter().position(|id| *id == from);
    let Some(at) = awaited.filter(|_| round == node.stable.calls) else {
        return cx.say(|| format!("It no longer waits for the answer of node {from}."));
    };
    node.volatile.awaiting.remove(at);
    cx.say(|| {
        format!("Node {from} has answered. It still waits for {}.", names(&node.volatile.awaiting))
    });
    match node.volatile.procedure {
        Procedure::AskCoordinator | Procedure::AskHigher => {
            idle(node, cx);
            // Only a coordinator at work runs CHECK, which notices if the higher node fails too.
            if !is_coordinator(node.volatile) || node.volatile.s != Status::Normal {
                expect_coordinator(cx);
            }
            cx.say(|| format!("Node {from} is up, so it defers to that node."));
        }
        Procedure::Check if !yes => {
            cx.say(|| {
                format!("CHECK: node {from} is up but not normal, so it starts a new election.")
            });
            election(node, cx);
        }
        Procedure::HaltLower(_) => {
            node.volatile.up.push(from);
            if node.volatile.awaiting.is_empty() {
                proceed(node, cx);
            }
        }
        _ if node.volatile.awaiting.is_empty() => proceed(node, cx),
        _ => {}
    }
}

/// All calls of a step were answered, or may be skipped: on to the next step.
fn proceed(node: &mut This<'_>, cx: &mut Cx<'_>) {
    match &node.volatile.procedure {
        Procedure::AskHigher => halt_lower_nodes(node, cx),
        Procedure::HaltLower(left) if left.is_empty() => reach_election_point(node, cx),
        Procedure::HaltLower(left) => halt_next(node, left.clone(), cx),
        Procedure::Announce => match node.volatile.d {
            Some(task) => {
                cx.rule("distribute the task");
                call(node, Procedure::Distribute, node.volatile.up.clone(), Call::Ready(task), cx)
            }
            // The textbooks' form has no task: `reach_election_point` goes on, even if there was
            // nobody to tell.
            None => idle(node, cx),
        },
        Procedure::Distribute => become_normal(node, cx),
        Procedure::AskCoordinator | Procedure::Check | Procedure::Idle => idle(node, cx),
    }
}

/// ONTIMEOUT(T): a node that has not answered counts as down.
pub fn on_time_limit(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("count a silent node as down");
    let silent = std::mem::take(&mut node.volatile.awaiting);
    match node.volatile.procedure {
        Procedure::AskCoordinator => {
            cx.say(|| "The coordinator did not answer within T, so it counts as down.".to_owned());
            election(node, cx);
        }
        Procedure::Announce | Procedure::Distribute => {
            cx.say(|| {
                format!("No answer within T from {}, so the election starts over.", names(&silent))
            });
            election(node, cx);
        }
        _ => {
            cx.say(|| format!("No answer within T from {}, which counts as down.", names(&silent)));
            proceed(node, cx);
        }
    }
}

/// Calls all of `to` at once, with the time limit T. With nobody to call, the step is already done.
fn call(node: &mut This<'_>, procedure: Procedure, to: Vec<NodeId>, call: Call, cx: &mut Cx<'_>) {
    node.stable.calls += 1;
    node.volatile.procedure = procedure;
    node.volatile.awaiting = to;
    if node.volatile.awaiting.is_empty() {
        return proceed(node, cx);
    }
    for to in &node.volatile.awaiting {
        cx.send(*to, Message::Call { round: node.stable.calls, call });
    }
    cx.set_timer(Timer::CallLimit, cx.us(CALL_LIMIT));
}

/// STOP: the node abandons what it is doing, including a coordinator's checks.
fn stop(node: &mut This<'_>, cx: &mut Cx<'_>) {
    idle(node, cx);
    cx.cancel_timer(Timer::Check);
}

/// The procedure that was under way is over.
fn idle(node: &mut This<'_>, cx: &mut Cx<'_>) {
    node.volatile.procedure = Procedure::Idle;
    node.volatile.awaiting.clear();
    cx.cancel_timer(Timer::CallLimit);
}

/// Gives the coordinator a full timeout to be heard from.
fn expect_coordinator(cx: &mut Cx<'_>) {
    cx.set_timer(Timer::Silence, cx.us(SILENCE));
}

/// The node answers a client at once, from what it knows itself.
pub fn handle_command(node: &mut This<'_>, id: CommandId, command: Command, cx: &mut Cx<'_>) {
    match command {
        Command::StartElection => {
            cx.reply(id, Outcome::Done(i64::from(cx.me().0)));
            election(node, cx);
        }
        Command::WhoLeads => {
            match node.volatile.c.filter(|_| node.volatile.s != Status::Election) {
                Some(coordinator) => cx.reply(id, Outcome::Done(i64::from(coordinator.0))),
                None => cx.reply(
                    id,
                    Outcome::Refused("no coordinator is known: an election is under way"),
                ),
            }
        }
        Command::Work if is_coordinator(node.volatile) && node.volatile.s == Status::Normal => {
            node.volatile.work += 1;
            cx.reply(id, Outcome::Done(i64::from(node.volatile.work)));
            cx.say(|| {
                "It thinks it is the coordinator, so it does the work without asking anyone."
                    .to_owned()
            });
        }
        Command::Work => cx.reply(id, Outcome::Refused("this node is not the coordinator")),
    }
}

fn names(nodes: &[NodeId]) -> String {
    match nodes {
        [] => "nobody".to_owned(),
        [one] => format!("node {one}"),
        _ => format!("nodes {}", list(nodes, "")),
    }
}
