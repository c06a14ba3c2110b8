//! A server of the replicated lock service: Raft, and what the leader does for clients on top of it.

use super::message::Message;
use super::table::{self, Holding, Operation};
use super::{Cx, RaftStable, RaftVolatile, SERVERS, Timer};
use crate::distributed_locking::job::TTL;
use crate::distributed_locking::storage::Request;
use crate::leader_election::raft::{self, Raft};
use engine::sim::{CommandId, Context, Node, NodeId, Outcome, Params, Protocol};

type This<'a> = Node<'a, Raft>;

/// In place of a client, where nobody waits for an entry.
const NOBODY: u16 = u16::MAX;

/// Raft's own params: its defaults, an empty entry at the start of each term, and a leader that
/// steps down when it has lost its majority.
fn raft_params() -> Params {
    let mut params = Params::defaults(Raft::PARAMS);
    params.set(raft::NOOP_ON_ELECTION.index(), 1);
    params.set(raft::CHECK_QUORUM.index(), 1);
    params
}

/// Runs a handler of Raft's. What it says and sends is Raft's; its answers to clients are returned.
fn with_raft(
    cx: &mut Cx<'_>,
    handler: impl FnOnce(&mut Context<'_, Raft>),
) -> Vec<(CommandId, Outcome)> {
    cx.within(SERVERS, &raft_params(), |message| Message::Raft(message).into(), handler)
}

/// Who has the lock, as far as this server knows.
pub fn holding(stable: &RaftStable, volatile: &RaftVolatile) -> Option<Holding> {
    table::holding(&stable.log, volatile.commit_index)
}

pub fn start(stable: &mut RaftStable, cx: &mut Cx<'_>) -> RaftVolatile {
    let mut volatile = RaftVolatile::default();
    with_raft(cx, |cx| volatile = Raft::on_restart(stable, cx));
    volatile
}

pub fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
    match *message {
        Message::Raft(ref message) => {
            step(node, cx, |node, cx| Raft::on_message(node, from, message, cx));
        }
        Message::Acquire { request } => acquire(node, from, request, cx),
        Message::Renew { request } => {
            ask(node, from, request, Operation::Renew(from, request), cx);
        }
        Message::Release { request } => {
            ask(node, from, request, Operation::Release(from, request), cx);
        }
        _ => {}
    }
}

pub fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
    match timer {
        Timer::Raft(timer) => step(node, cx, |node, cx| Raft::on_timer(node, timer, cx)),
        Timer::Expiry => {
            if let Some(Holding { client, turn, .. }) = holding(node.stable, node.volatile) {
                cx.rule("let the lock run out");
                cx.say(|| format!("Node {client} has not renewed in time, so its lock ends."));
                append(node, client, turn, Operation::Expire(client, turn), cx);
            }
        }
        Timer::Job(_) | Timer::Renew => {}
    }
}

/// A step of Raft, and what follows from it for the lock.
fn step(
    node: &mut This<'_>,
    cx: &mut Cx<'_>,
    handler: impl FnOnce(&mut This<'_>, &mut Context<'_, Raft>),
) {
    let (held, led) = (holding(node.stable, node.volatile), node.volatile.is_leader());
    let replies = with_raft(cx, |cx| handler(node, cx));
    let (holds, leads) = (holding(node.stable, node.volatile), node.volatile.is_leader());
    if leads && (!led || held != holds) {
        watch(holds, cx);
    } else if led && !leads {
        cx.cancel_timer(Timer::Expiry);
    }
    for (id, outcome) in replies {
        if matches!(outcome, Outcome::Done(_)) && id.client != NOBODY {
            committed(NodeId(id.client), id.k, holds, cx);
        }
    }
}

/// The leader counts the holder's time in its memory. A new leader cannot know how much has passed,
/// and counts from the beginning.
fn watch(held: Option<Holding>, cx: &mut Cx<'_>) {
    match held {
        Some(_) => cx.set_timer(Timer::Expiry, cx.us(TTL)),
        None => cx.cancel_timer(Timer::Expiry),
    }
}

/// The entry that this client waits for is committed.
fn committed(client: NodeId, request: Request, held: Option<Holding>, cx: &mut Cx<'_>) {
    cx.rule("answer once it is committed");
    match held.filter(|held| held.is_of(client, request)) {
        Some(held) => {
            watch(Some(held), cx);
            cx.send(client, Message::Granted { request, token: held.token });
        }
        None => cx.send(client, Message::Busy { request }),
    }
}

fn acquire(node: &mut This<'_>, client: NodeId, request: Request, cx: &mut Cx<'_>) {
    match holding(node.stable, node.volatile) {
        Some(held) if node.volatile.is_leader() && !held.is_of(client, request) => {
            cx.rule("say that the lock is taken");
            cx.say(|| format!("Node {} has the lock, so node {client} must wait.", held.client));
            cx.send(client, Message::Busy { request });
        }
        _ => ask(node, client, request, Operation::Acquire(client, request), cx),
    }
}

/// A client's wish goes into the log, if this server leads.
fn ask(
    node: &mut This<'_>,
    client: NodeId,
    request: Request,
    operation: Operation,
    cx: &mut Cx<'_>,
) {
    if node.volatile.is_leader() {
        cx.rule("put it into the log");
        return append(node, client, request, operation, cx);
    }
    cx.rule("name the leader");
    cx.say(|| "It does not lead, so it cannot say who has the lock.".to_owned());
    cx.send(client, Message::NotLeader { request, leader: node.volatile.leader });
}

fn append(
    node: &mut This<'_>,
    client: NodeId,
    request: Request,
    operation: Operation,
    cx: &mut Cx<'_>,
) {
    let waits = matches!(operation, Operation::Acquire(..) | Operation::Renew(..));
    let id = CommandId { client: if waits { client.0 } else { NOBODY }, k: request };
    let command = raft::Command::Write(operation.encode());
    step(node, cx, |node, cx| Raft::on_command(node, id, &command, cx));
}
