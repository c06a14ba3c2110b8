//! What captions, goals, and stations may wait for.

use crate::common::roles;
use crate::raft_store::message::Message;
use crate::raft_store::request::Request;
use crate::raft_store::{Store, Timer};
use engine::sim::{Bindings, Choice, Fact, NodeId, Observation, Timers as _};

type Seen<'a> = Observation<'a, Store>;

pub const ALL: &[Fact<Store>] = &[
    Fact::milestone("leader-elected", "Node {node} takes over.", roles::leader_elected),
    Fact::milestone("leader-crashed", "Node {node}, a leader, crashes.", roles::leader_crashed),
    Fact::holds_for(2, "two-leaders", "Node {node} and node {other} lead.", roles::leads::<Store>),
    Fact::detail("one-leader-again", "Only node {node} leads.", roles::one_leader_again),
    Fact::detail("read-begun", "Node {node} begins a read.", |seen| {
        let (_, request) = seen.changed(|_, memory| memory.client()?.open)??;
        request.command.writes.is_none().then(|| Bindings::node(request.client))
    }),
    Fact::detail("request-retried", "Node {node} tries again at node {server}.", |seen| {
        let Choice::Fire(timer) = seen.step().choice else { return None };
        let server = seen.memory(timer.node)?.client()?.server;
        (timer.code == Timer::Retry.code())
            .then(|| Bindings::node(timer.node).with("server", server))
    }),
    Fact::detail("read-held", "Node {node} can't answer a read yet.", |seen| {
        let (id, Message::Request(request)) = seen.delivered()? else { return None };
        let (waiting, _) =
            seen.memory(id.to)?.server()?.reader.waiting[request.session(seen.nodes())]?;
        (waiting == *request).then(|| Bindings::node(id.to))
    }),
    Fact::milestone(
        "write-confirmed",
        "Node {server} confirms {key} = {value} to node {node}.",
        |seen| answered(seen, true),
    ),
    Fact::detail("read-answered", "Node {node} reads {key} = {value} at node {server}.", |seen| {
        answered(seen, false)
    }),
    Fact::milestone(
        "stale-read",
        "Node {node} reads {key} = {value} at node {server}, which is not linearizable.",
        |seen| {
            let calls = seen.ghost();
            let read =
                calls.all[(calls.stale?..calls.all.len()).rfind(|at| calls.is_stale(*at))?];
            let answer = read.answer?;
            // The request's number makes the fact fire again for an equal answer.
            Some(
                told(read.request, answer.value, answer.server)
                    .with("request", read.request.serial),
            )
        },
    ),
    Fact::detail(
        "leader-disrupted",
        "Node {other} has a later term, which deposes node {node}, the only leader.",
        |seen| {
            let (id, Message::Raft(_)) = seen.delivered()? else { return None };
            let acted = seen.acted()?;
            let has_led = acted.before.volatile.as_ref()?.server()?.raft.is_leader();
            let mut servers = seen.up().filter_map(|(.., memory)| memory.server());
            (has_led && servers.all(|server| !server.raft.is_leader()))
                .then(|| Bindings::node(acted.node).with("other", id.from))
        },
    ),
];

/// In this step a client got the answer to its open write, or to its open read.
fn answered(seen: &Seen<'_>, is_write: bool) -> Option<Bindings> {
    let (id, Message::Answer(request, value)) = seen.delivered()? else { return None };
    seen.changed(|_, memory| memory.client()?.open)?;
    (request.command.writes.is_some() == is_write).then(|| told(*request, *value, id.from))
}

fn told(request: Request, value: u8, server: NodeId) -> Bindings {
    Bindings::node(request.client)
        .with("key", request.command.key_name())
        .with("value", value)
        .with("server", server)
}
