//! A node that serves a client: it asks the replicas, and counts. One function a rule.

use super::repair;
use crate::common::letter::Letter;
use crate::replication::leaderless::params::{PATIENCE, Quorums, READ_REPAIR, STRICT};
use crate::replication::leaderless::spec::store::name;
use crate::replication::leaderless::{
    Answered, Cx, Message, Record, Request, Stable, This, Timer, is_older, meter, newer,
};
use engine::sim::{CommandId, NodeId, Outcome};

const TOO_FEW: &str = "too few nodes answered";

/// A write goes to all N replicas, and so does a read (§4.5).
pub fn begin(
    node: &mut This<'_>,
    client: Option<CommandId>,
    value: Option<Letter>,
    cx: &mut Cx<'_>,
) {
    cx.rule("ask the replicas");
    node.stable.requests += 1;
    let (me, number) = (cx.me(), node.stable.requests);
    let stamp = (cx.clock_us() / 1_000, me.0, number);
    let writes = value.map(|value| Record { stamp, value });
    let quorums = Quorums::of(cx.params(), cx.nodes());
    node.volatile.requests.push(Request {
        number,
        client,
        writes,
        answers: Vec::new(),
        is_answered: false,
        quorums,
        stand_ins: Vec::new(),
    });
    if client.is_none() {
        cx.own_request(number, writes.map(name));
    }
    cx.set_timer(Timer::Patience(number), cx.us(PATIENCE));
    for home in (0..quorums.n).map(NodeId) {
        ask(node, number, home, None, cx);
    }
}

/// Asks a node to store the value or to send its copy; the node itself does so immediately.
fn ask(
    node: &mut This<'_>,
    number: u32,
    whom: NodeId,
    stands_in_for: Option<NodeId>,
    cx: &mut Cx<'_>,
) {
    let request = node.volatile.requests.iter().find(|request| request.number == number);
    let Some(writes) = request.map(|request| request.writes) else { return };
    if whom != cx.me() {
        let message = match writes {
            Some(record) => Message::Put(number, record, stands_in_for),
            None => Message::Get(number),
        };
        return cx.send(whom, message);
    }
    if let Some(record) = writes {
        store(node.stable, record, stands_in_for, cx);
    }
    let copy = newest_copy(node.stable);
    handle_answer(node, whom, number, copy, cx);
}

/// Keeps a value if it is newer than what is there. One for another node is kept as a hint: "Nodes that
/// receive hinted replicas will keep them in a separate local database" (§4.6).
pub fn store(stable: &mut Stable, record: Record, home: Option<NodeId>, cx: &mut Cx<'_>) {
    cx.rule("store what is newer");
    let Some(home) = home else {
        stable.record = newer(stable.record, Some(record));
        return;
    };
    cx.say(|| format!("Node {home} doesn't answer, so I keep {} for it.", record.value));
    let is_first = stable.hints.is_empty();
    let hint = newer(stable.hints.get(&home).copied(), Some(record));
    if let Some(hint) = hint {
        stable.hints.insert(home, hint);
    }
    // All hints share one timer. If each new hint set it again, steady writes would put it off forever.
    if is_first {
        repair::expect_handoff(stable, cx);
    }
}

/// What a node answers a read with: its own copy, or what it keeps for others.
pub fn newest_copy(stable: &Stable) -> Option<Record> {
    stable.hints.values().fold(stable.record, |newest, hint| newer(newest, Some(*hint)))
}

/// "If at least W−1 nodes respond then the write is considered successful." A read "waits for R
/// responses before returning the result to the client" (§4.5). Copies that come later are looked at
/// too.
pub fn handle_answer(
    node: &mut This<'_>,
    from: NodeId,
    number: u32,
    copy: Option<Record>,
    cx: &mut Cx<'_>,
) {
    let requests = &mut node.volatile.requests;
    let Some(place) = requests.iter().position(|request| request.number == number) else { return };
    let Some(request) = requests.get_mut(place) else { return };
    if request.answers.iter().any(|(node, _)| *node == from) {
        return;
    }
    cx.rule("count the replies");
    request.answers.push((from, copy));
    let needed = request.needed();
    let is_enough = request.answers.len() >= usize::from(needed);
    if is_enough && !request.is_answered {
        request.is_answered = true;
        let newest = request.answers.iter().fold(None, |newest, (_, copy)| newer(newest, *copy));
        let record = request.writes.or(newest);
        let (client, is_write) = (request.client, request.writes.is_some());
        let quorum = request.answers.iter().map(|(node, _)| 1_u8 << node.0).sum();
        cx.say(|| format!("I have the answers that I need: {needed}."));
        let answer = record.map_or(0, |record| record.value.answer().into());
        match client {
            Some(client) => {
                node.volatile.answered = Some(Answered { client, is_write, quorum, record });
                cx.reply(client, Outcome::Done(answer));
            }
            None => {
                cx.own_answer(number, answer, record.map(name));
                meter::note(&mut node.volatile.meter, is_write, record, cx);
            }
        }
    }
    let Some(request) = node.volatile.requests.get_mut(place) else { return };
    if request.is_answered && request.writes.is_none() {
        repair_old(request, cx);
    }
    if request.silent_homes().next().is_none() {
        node.volatile.requests.remove(place);
        cx.cancel_timer(Timer::Patience(number));
    }
}

/// "If stale versions were returned in any of the responses, the coordinator updates those nodes with
/// the latest version. This process is called read repair" (§5).
fn repair_old(request: &mut Request, cx: &mut Cx<'_>) {
    let newest = request.answers.iter().fold(None, |newest, (_, copy)| newer(newest, *copy));
    let Some(record) = newest.filter(|_| cx.on(READ_REPAIR)) else { return };
    for (node, copy) in &mut request.answers {
        if node.0 < request.quorums.n && is_older(*copy, newest) {
            *copy = newest;
            cx.rule("do read repair");
            cx.say(|| format!("Node {node} has an old copy: I send it {}.", record.value));
            cx.send(*node, Message::Repair(record));
        }
    }
}

/// "All read and write operations are performed on the first N healthy nodes from the preference list,
/// which may not always be the first N nodes" (§4.6). So a write goes on to fallback nodes even
/// once it is acknowledged. With none left to ask, a request with too few answers fails. A write
/// that fails is not undone: some nodes may have it.
pub fn run_out_of_patience(node: &mut This<'_>, number: u32, cx: &mut Cx<'_>) {
    cx.rule("stop waiting");
    let requests = &mut node.volatile.requests;
    let Some(index) = requests.iter().position(|request| request.number == number) else { return };
    let Some(request) = requests.get_mut(index) else { return };

    let unasked = (request.quorums.n..cx.nodes()).map(NodeId).skip(request.stand_ins.len());
    let pairs = Vec::from_iter(unasked.zip(request.silent_homes()));
    let is_finished_read = request.is_answered && request.writes.is_none();
    if pairs.is_empty() || is_finished_read || cx.on(STRICT) {
        let Request { client, writes, is_answered, .. } = requests.remove(index);
        if !is_answered {
            cx.say(|| "Too few nodes have answered, so I give up.".to_owned());
            if let (Some(client), None) = (client, writes) {
                cx.reply(client, Outcome::Refused(TOO_FEW));
            }
            if client.is_none() {
                cx.own_timeout(number);
                meter::start(cx);
            }
        }
        return;
    }

    request.stand_ins.extend_from_slice(&pairs);
    cx.set_timer(Timer::Patience(number), cx.us(PATIENCE));
    for (stand_in, home) in pairs {
        ask(node, number, stand_in, Some(home), cx);
    }
}
