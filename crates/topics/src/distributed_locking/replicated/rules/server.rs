//! A server of the replicated lock service: Raft, and what the leader does for clients on top of it.

use crate::distributed_locking::job::TTL;
use crate::distributed_locking::replicated::message::Message;
use crate::distributed_locking::replicated::table::{self, Holding, Operation};
use crate::distributed_locking::replicated::{Cx, RaftStable, RaftVolatile, SERVERS, Timer};
use crate::distributed_locking::storage::Request;
use crate::leader_election::raft::{self, Raft};
use engine::sim::sorted::SortedMap;
use engine::sim::{CommandId, Context, Node, NodeId, Outcome, Params, Protocol};

/// A server's memory.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Server {
    pub raft: RaftVolatile,
    /// As leader: the questions that wait for an entry to be committed, by the entry's index.
    questions: SortedMap<u32, Question>,
}

/// A client's wish for the lock, or for more time.
#[derive(Clone, Copy, PartialEq, Hash, Debug)]
struct Question {
    client: NodeId,
    request: Request,
    sent_us: i64,
}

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
pub fn holding(stable: &RaftStable, server: &Server) -> Option<Holding> {
    table::holding(&stable.log, server.raft.commit_index)
}

/// A grant that is in this server's log, while the entries that it knows to be committed give none.
pub fn pending(stable: &RaftStable, server: &Server) -> Option<Holding> {
    table::holding(&stable.log, stable.log.last_index())
        .filter(|_| holding(stable, server).is_none())
}

pub fn start(stable: &mut RaftStable, cx: &mut Cx<'_>) -> Server {
    let mut server = Server::default();
    with_raft(cx, |cx| server.raft = Raft::on_restart(stable, cx));
    server
}

pub fn on_message(
    stable: &mut RaftStable,
    server: &mut Server,
    from: NodeId,
    message: &Message,
    cx: &mut Cx<'_>,
) {
    let (request, operation, sent_us) = match *message {
        Message::Raft(ref message) => {
            return step(stable, server, cx, |node, cx| Raft::on_message(node, from, message, cx));
        }
        Message::Acquire { request, sent_us } => {
            if is_taken(stable, server, from, request, cx) {
                return;
            }
            (request, Operation::Acquire(from, request), Some(sent_us))
        }
        Message::Renew { request, sent_us } => {
            (request, Operation::Renew(from, request), Some(sent_us))
        }
        Message::Release { request } => (request, Operation::Release(from, request), None),
        _ => return,
    };
    if server.raft.is_leader() {
        let question = sent_us.map(|sent_us| Question { client: from, request, sent_us });
        ask(stable, server, operation, question, cx);
    } else {
        name_leader(server, from, request, cx);
    }
}

pub fn on_timer(stable: &mut RaftStable, server: &mut Server, timer: Timer, cx: &mut Cx<'_>) {
    match timer {
        Timer::Raft(timer) => step(stable, server, cx, |node, cx| Raft::on_timer(node, timer, cx)),
        Timer::Expiry => {
            if let Some(Holding { client, turn, .. }) = holding(stable, server) {
                cx.rule("let the lock run out");
                cx.say(|| format!("Node {client} has not renewed in time, so its lock ends."));
                append(stable, server, Operation::Expire(client, turn), cx);
            }
        }
        Timer::Job(_) | Timer::Renew => {}
    }
}

/// A step of Raft, and what follows from it for the lock.
fn step(
    stable: &mut RaftStable,
    server: &mut Server,
    cx: &mut Cx<'_>,
    handler: impl FnOnce(&mut Node<'_, Raft>, &mut Context<'_, Raft>),
) {
    let (held, led) = (holding(stable, server), server.raft.is_leader());
    let replies = with_raft(cx, |cx| handler(&mut Node { stable, volatile: &mut server.raft }, cx));
    let (holds, leads) = (holding(stable, server), server.raft.is_leader());
    if leads && (!led || held != holds) {
        watch(holds, cx);
    } else if led && !leads {
        cx.cancel_timer(Timer::Expiry);
        server.questions.clear();
    }
    for (id, _) in replies {
        if let Some(question) = server.questions.remove(&id.k) {
            committed(stable, question, holds, cx);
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

/// The entry that this question waits for is committed. A lock whose end is already in the log is
/// not granted for longer: that entry may be committed at any moment.
fn committed(stable: &RaftStable, question: Question, held: Option<Holding>, cx: &mut Cx<'_>) {
    cx.rule("answer once it is committed");
    let Question { client, request, sent_us } = question;
    let lasts = held == table::holding(&stable.log, stable.log.last_index());
    match held.filter(|held| lasts && held.is_of(client, request)) {
        Some(held) => {
            watch(Some(held), cx);
            cx.send(client, Message::Granted { request, token: held.token, sent_us });
        }
        None => cx.send(client, Message::Busy { request }),
    }
}

/// A leader that knows of another holder says so immediately.
fn is_taken(
    stable: &RaftStable,
    server: &Server,
    client: NodeId,
    request: Request,
    cx: &mut Cx<'_>,
) -> bool {
    let held = holding(stable, server).filter(|held| !held.is_of(client, request));
    let Some(held) = held.filter(|_| server.raft.is_leader()) else { return false };
    cx.rule("say that the lock is taken");
    cx.say(|| format!("Node {} has the lock, so node {client} must wait.", held.client));
    cx.send(client, Message::Busy { request });
    true
}

fn name_leader(server: &Server, client: NodeId, request: Request, cx: &mut Cx<'_>) {
    cx.rule("name the leader");
    cx.say(|| "It does not lead, so it cannot say who has the lock.".to_owned());
    cx.send(client, Message::NotLeader { request, leader: server.raft.leader });
}

/// A client's wish goes into the leader's log.
fn ask(
    stable: &mut RaftStable,
    server: &mut Server,
    operation: Operation,
    question: Option<Question>,
    cx: &mut Cx<'_>,
) {
    cx.rule("put it into the log");
    server.questions.extend(question.map(|question| (stable.log.last_index() + 1, question)));
    append(stable, server, operation, cx);
}

/// Raft knows the command by the index that its entry will have.
fn append(stable: &mut RaftStable, server: &mut Server, operation: Operation, cx: &mut Cx<'_>) {
    let id = CommandId { client: 0, k: stable.log.last_index() + 1 };
    let command = raft::Command::Write(operation.encode().into());
    step(stable, server, cx, |node, cx| Raft::on_command(node, id, &command, cx));
}
