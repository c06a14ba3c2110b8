//! What a fault does to the register's clients: a stale read, no answer, or no harm.

use crate::cap_theorem::ReplicatedRegister;
use crate::cap_theorem::params::{Asks, CLIENTS, COMPARE, DOWN, PATIENCE, quorums};
use crate::cap_theorem::spec::facts::values;
use crate::cap_theorem::spec::has_given_up;
use crate::cap_theorem::spec::observed::Observed;
use crate::cap_theorem::state::Message;
use crate::cap_theorem::versions::Versions;
use crate::common::absence::{absent, lost_anyway, present};
use crate::common::reach::running;
use engine::sim::free_play::{Aftermath, Answer, Ask, Fault, Work};
use engine::sim::{Access, Call, Choice, Cluster, Messages, NodeId};

type After<'a> = Aftermath<'a, ReplicatedRegister>;
type Nodes<'a> = Cluster<'a, ReplicatedRegister>;

/// Long enough for a write to reach every replica that it can reach.
const PAUSE_MS: u32 = 300;
/// The largest value that the command `write` takes.
const VALUE_MAX: i64 = 99;

pub fn consequence(after: &After<'_>) -> Option<Answer> {
    // A machine that is out of order looks like a running one from here.
    if after.params().count(DOWN) > 0 {
        return None;
    }
    if after.up().next().is_none() {
        return Some(Answer::waiting("Every replica is down, so nobody can read or write x."));
    }

    lost_anyway(after).map(Answer::harmless).or_else(|| match Asks::of(after.params()) {
        Asks::Nobody => stale_read(after)
            .or_else(|| dropped_news(after))
            .or_else(|| caught_up(after))
            .or_else(|| answers_alone(after)),
        Asks::Quorum => {
            no_quorum(after).or_else(|| quorum_answers(after)).or_else(|| too_slow(after))
        }
    })
}

/// A write, and a read where that write is least likely to arrive.
pub fn next_work(cluster: &Nodes<'_>, observed: &Observed) -> Work {
    if cluster.params().us(CLIENTS) > 0 {
        return Work::Ongoing;
    }
    let world = cluster.world();
    let replicas = || running(world, 0..cluster.nodes());
    let links = || replicas().flat_map(|from| replicas().map(move |to| (from, to)));
    let worst = links().min_by_key(|(from, to)| (!world.is_cut(*from, *to), from == to));
    let (writer, reader) = worst.unwrap_or_default();

    // A new write would hide how a replica that lags catches up, so it waits for a comparison.
    let mut asks = Vec::new();
    let mut wait_ms = PAUSE_MS;
    let lags = |(from, to): &(NodeId, NodeId)| {
        !world.is_cut(*from, *to)
            && cluster.disk(*from).is_some_and(|disk| lacks(cluster, *to, &disk.copy))
    };
    if let Some((_, lagging)) = links().find(lags) {
        // One stale read makes the point.
        let last = observed.requests.at(lagging).last();
        if last.is_none_or(|(call, _)| observed.requests.newer_than(call).is_none()) {
            asks.push(Ask::new(PAUSE_MS, lagging, "read"));
        }
        wait_ms += (cluster.params().us(COMPARE) / 1_000) as u32;
    }

    let held = cluster.ids().filter_map(|node| cluster.disk(node));
    let highest = held.flat_map(|disk| &disk.copy.values).map(|register| register.value).max();
    asks.push(Ask::new(wait_ms, writer, "write").number(highest.unwrap_or(0) % VALUE_MAX + 1));
    asks.push(Ask::new(PAUSE_MS, reader, "read"));
    Work::Requests(asks)
}

/// Whether `copy` has a write that the node has not seen.
fn lacks(cluster: &Nodes<'_>, node: NodeId, copy: &Versions) -> bool {
    let Some(disk) = cluster.disk(node) else { return false };
    disk.copy.seen.iter().zip(copy.seen).any(|(own, other)| *own < other)
}

/// Whether this step has ended a request that waited for a quorum.
fn has_ended_round(after: &After<'_>) -> bool {
    let before = after.actor_before().and_then(|before| before.volatile.as_ref());
    let now = after.event().actor.and_then(|node| after.memory(node));
    before.zip(now).is_some_and(|(before, now)| now.rounds.len() < before.rounds.len())
}

/// The request that was answered in this step, and its replica.
fn answered<'a>(after: &After<'a>) -> Option<(NodeId, &'a Call)> {
    let node = after.event().actor?;
    let is_asked = matches!(after.event().choice()?, Choice::Command { .. })
        || after.actor_before()?.stable.visits != after.disk(node)?.visits;
    let has_quorum = after.delivered().is_some() && has_ended_round(after);
    let call = after.ghost().requests.latest().filter(|_| is_asked || has_quorum)?;
    Some((node, call))
}

/// "reads x = 1".
fn served(call: &Call) -> Option<String> {
    Some(match call.access {
        Access::Write(value) => format!("writes x = {value}"),
        Access::Read(value) => format!("reads x = {}", value?),
    })
}

fn stale_read(after: &After<'_>) -> Option<Answer> {
    let (node, read) = answered(after)?;
    let newer = after.ghost().requests.newer_than(read)?;
    let copies = after.ids().filter_map(|replica| after.disk(replica));
    let write = copies.flat_map(|disk| &disk.copy.values).find(|write| write.value == newer)?;
    let writer = NodeId(write.stamp.1);

    let why = if after
        .dropped()
        .is_some_and(|(id, copy)| id.to == node && copy.brings(|value| value == newer))
    {
        format!("its copy of x = {newer} was dropped")
    } else if after.is_down(writer) {
        format!("it missed x = {newer}, and node {writer}, which wrote that, is down")
    } else if after.world().is_cut(writer, node) {
        format!("node {writer} wrote x = {newer}, but that can't cross the cut")
    } else {
        return None;
    };
    Some(Answer::harmful(format!("Node {node} reads a stale x = {}: {why}.", read.read()?)))
}

fn dropped_news(after: &After<'_>) -> Option<Answer> {
    let (id, message) = after.dropped()?;
    let from = id.from;
    let to = id.to;
    let held = &after.disk(to)?.copy;
    match message {
        Message::Compare(_) if lacks(after, from, held) => Some(Answer::harmless(format!(
            "Node {from}'s question is lost, so it has yet to learn that node {to} holds x = {}.",
            values(held)
        ))),
        Message::Compare(_) => Some(Answer::harmless(format!(
            "No harm: node {from} only asked for writes that it missed, and node {to} has none \
             for it."
        ))),
        Message::Push(copy) if !lacks(&after.at_fault(), to, copy) => Some(Answer::harmless(
            format!("No harm: node {to} had already seen x = {}.", values(copy)),
        )),
        _ => None,
    }
}

fn caught_up(after: &After<'_>) -> Option<Answer> {
    let (id, Message::Push(_)) = after.delivered()? else { return None };
    let node = id.to;
    let copy = &after.disk(node)?.copy;
    if copy.values == after.actor_before()?.stable.copy.values {
        return None;
    }

    let makes_up = |dropped: &Message| match dropped {
        Message::Push(dropped) => !lacks(after, node, dropped),
        _ => false,
    };
    let cause = match (after.fault(), after.dropped()) {
        (Fault::Heal, _) => "Copies get through again",
        (Fault::Restart(back), _) if back == node || back == id.from => {
            "The replicas are back in touch"
        }
        (_, Some((lost, dropped))) if lost.to == node && makes_up(dropped) => {
            "A later copy replaces the dropped one"
        }
        _ => return None,
    };
    let held = &after.actor_before()?.stable.copy.values;
    let owed = held.iter().find(|write| after.ghost().losses.is_owed(write));
    Some(match &copy.values[..] {
        [only] => match owed.filter(|owed| *owed != only) {
            Some(lost) => Answer::harmful(format!(
                "{cause}, and the acknowledged write of {} is lost: x = {} has the higher \
                 timestamp.",
                lost.value, only.value
            )),
            None => Answer::harmless(format!(
                "{cause}, and node {node} catches up to x = {}.",
                only.value
            )),
        },
        [first, second] => Answer::harmless(format!(
            "{cause}, but writes {} and {} conflict, so node {node} keeps both.",
            first.value, second.value
        )),
        all => Answer::harmless(format!(
            "{cause}, but {} writes conflict, so node {node} keeps all.",
            all.len()
        )),
    })
}

fn answers_alone(after: &After<'_>) -> Option<Answer> {
    let (node, call) = answered(after)?;
    if !matches!(after.fault(), Fault::Crash(_)) && after.up().count() > 1 {
        return None;
    }
    let down = absent(after.world(), node, after.ids().filter(|other| after.is_down(*other)))?;
    Some(Answer::harmless(format!(
        "{down}, but node {node} still {}: it needs only its own copy.",
        served(call)?
    )))
}

/// How many replicas a request needs for both of its phases.
fn needed(cluster: &Nodes<'_>) -> u16 {
    let (reads, writes) = quorums(cluster.params(), cluster.nodes());
    reads.max(writes)
}

fn has_quorum(cluster: &Nodes<'_>, node: NodeId) -> bool {
    present(cluster.world(), node, 0..cluster.nodes()) >= needed(cluster)
}

fn no_quorum(after: &After<'_>) -> Option<Answer> {
    let node = after.event().actor?;
    let gives_up = after.event().rules.contains(&"give up waiting");
    if !gives_up || has_quorum(after, node) || after.dropped().is_some() {
        return None;
    }
    let absent = absent(after.world(), node, after.ids())?;
    Some(Answer::waiting(format!(
        "Node {node}'s client gets no response: a quorum is {}, but {absent}.",
        needed(after)
    )))
}

fn too_slow(after: &After<'_>) -> Option<Answer> {
    let node = after.event().actor?;
    // A request from before the fault says nothing about the present network.
    let is_recent = after.elapsed_us() > after.params().us(PATIENCE);
    let gives_up = after.event().rules.contains(&"give up waiting") && has_ended_round(after);
    let all_have_quorum = after.up().all(|(replica, ..)| has_quorum(after, replica));
    let is_involved = after.dropped().is_none_or(|(id, _)| [id.from, id.to].contains(&node));
    (is_recent && gives_up && all_have_quorum && is_involved).then(|| {
        Answer::waiting(format!(
            "Node {node}'s client gives up: a quorum of {} is in reach, but doesn't answer in \
             time.",
            needed(after)
        ))
    })
}

fn quorum_answers(after: &After<'_>) -> Option<Answer> {
    let (node, call) = answered(after).filter(|(node, _)| has_quorum(after, *node))?;
    let served = served(call)?;
    let quorum = format!("{} of {}", needed(after), after.nodes());
    if let Some((id, dropped @ Message::Quorum(message))) = after.dropped() {
        return (message.round(id).0 == node).then(|| {
            let label = dropped.label();
            if present(after.world(), node, 0..after.nodes()) == needed(after) {
                return Answer::harmless(format!(
                    "Node {node} {served} despite the dropped “{label}”: it keeps asking until \
                     {quorum} have answered."
                ));
            }
            Answer::harmless(format!(
                "Node {node} {served} despite the dropped “{label}”: any {quorum} are a quorum."
            ))
        });
    }

    // A client that gets no answer matters more.
    if !after.up().all(|(replica, ..)| has_quorum(after, replica)) {
        return None;
    }
    let before = after.at_fault();
    if after.fault().is_repair() && after.ids().any(|replica| has_given_up(before.world(), replica))
    {
        let all_are_served = !after.ids().any(|replica| has_given_up(after.world(), replica));
        return all_are_served.then(|| {
            Answer::harmless(format!(
                "Node {node} reaches a quorum again, so its client gets a response: it {served}."
            ))
        });
    }
    match absent(after.world(), node, after.ids()) {
        Some(absent) => Some(Answer::harmless(format!(
            "{absent}, but node {node} {served}: {quorum} are a quorum."
        ))),
        None if after.fault().is_repair() => Some(Answer::harmless(format!(
            "Node {node} {served}, and every replica can reach a quorum of {quorum}."
        ))),
        None => None,
    }
}
