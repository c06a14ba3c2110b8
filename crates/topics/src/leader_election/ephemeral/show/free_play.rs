//! What a fault does to the line of znodes: a new leader, a lost place, or nobody to decide.

use crate::common::absence::{absent, lost_anyway};
use crate::leader_election::ephemeral::message::{Answer, Message, Operation};
use crate::leader_election::ephemeral::params::{PING, SESSION_TIMEOUT};
use crate::leader_election::ephemeral::spec::{client, service};
use crate::leader_election::ephemeral::state::{Client, Phase, Writes};
use crate::leader_election::ephemeral::{Ephemeral, SERVICE};
use engine::sim::free_play::{Aftermath, Fault, Work};
use engine::sim::{Cluster, Messages, NodeId};

type After<'a> = Aftermath<'a, Ephemeral>;
type Nodes<'a> = Cluster<'a, Ephemeral>;

pub fn consequence(after: &After<'_>) -> Option<String> {
    if clients(after).next().is_none() {
        return Some("No client is running, so nobody leads.".to_owned());
    }
    let direct = match after.fault() {
        Fault::Drop(_) => lost_anyway(after).or_else(|| dropped(after)),
        Fault::Heal | Fault::Restart(_) => rejoined(after).or_else(|| sessions_kept(after)),
        _ => elected(after).or_else(|| place_lost(after)),
    };
    direct.or_else(|| no_service(after)).or_else(|| keeps_leading(after))
}

/// Pings never end.
pub fn next_work(_: &Nodes<'_>, _: &Writes) -> Work {
    Work::Ongoing
}

fn clients<'a>(cluster: &Nodes<'a>) -> impl Iterator<Item = (NodeId, &'a Client)> {
    cluster.up().filter_map(|(node, _, memory)| Some((node, client(memory)?)))
}

/// A client's znode, if the service still has it.
fn znode_of(cluster: &Nodes<'_>, node: NodeId) -> Option<u32> {
    let znode = client(cluster.memory(node)?)?.znode?;
    service(cluster)?.znodes.contains_key(&znode).then_some(znode)
}

/// A leader that can keep its session.
fn leader(after: &After<'_>) -> Option<NodeId> {
    let mut leaders = clients(after).filter(|(_, client)| client.leads()).map(|(node, _)| node);
    leaders.find(|node| after.can_talk(*node, SERVICE) && znode_of(after, *node).is_some())
}

/// "leads with n_1", once a client knows its place in line.
fn place(after: &After<'_>, node: NodeId) -> Option<String> {
    let znode = znode_of(after, node)?;
    let client = client(after.memory(node)?)?;
    match client.phase {
        Phase::Waiting(watched) => Some(format!("waits with n_{znode} behind n_{watched}")),
        _ => client.leads().then(|| format!("leads with n_{znode}")),
    }
}

fn dropped(after: &After<'_>) -> Option<String> {
    let (id, message) = after.dropped()?;
    let node = if id.to == SERVICE { id.from } else { id.to };
    let label = message.label();
    let heard = after.delivered().filter(|(id, _)| id.to == node).map(|(_, heard)| heard);

    Some(match (message, heard) {
        (Message::Write { .. } | Message::Written { .. }, _) => format!(
            "Node {node} gets no answer from the store, so it can't tell whether its write was \
             taken."
        ),
        (Message::Request { what: Operation::Close, .. }, _) => format!(
            "The service never hears that node {node} resigned, so that session has to time out."
        ),
        (_, Some(Message::Expired { .. })) => format!(
            "After the dropped “{label}”, node {node} learns that its session has expired, and \
             starts over."
        ),
        (Message::Ping { .. } | Message::Pong { .. }, Some(Message::Pong { .. })) => format!(
            "One lost “{label}” ends no session: another of node {node}'s pings gets through \
             before the timeout."
        ),
        (Message::Event { znode }, Some(Message::Pong { gone: Some(_), .. })) => format!(
            "Node {node} missed the notice, but its next ping repeats the watch, so it learns \
             that n_{znode} is gone."
        ),
        (
            Message::Ping { .. }
            | Message::Pong { .. }
            | Message::Event { .. }
            | Message::Expired { .. },
            _,
        ) => return None,
        (Message::Answer { answer: Answer::Created(znode), .. }, _)
            if znode_of(after, node) == Some(*znode) =>
        {
            format!(
                "Node {node} never heard its number. It lists the znodes and finds its own \
                 n_{znode}, so it creates no second one."
            )
        }
        _ => format!(
            "With “{label}” lost, node {node} asked again, and now {}.",
            place(after, node)?
        ),
    })
}

fn elected(after: &After<'_>) -> Option<String> {
    after.fired("leader-elected")?;
    let node = leader(after)?;
    let znode = znode_of(after, node)?;

    if let Some((first, old)) = service(&after.at_fault())?.znodes.first_key_value()
        && *first < znode
        && after.fired_since("session-expired").is_some()
    {
        return Some(format!(
            "Node {}'s session expired, which deleted its n_{first}. Now node {node} has the \
             lowest znode, n_{znode}, and leads.",
            old.owner
        ));
    }
    let absent = absent(after.world(), SERVICE, after.ids())?;
    Some(format!("{absent}, but node {node} needs no votes: it has the lowest znode, and leads."))
}

fn place_lost(after: &After<'_>) -> Option<String> {
    let node = *after.fired("session-expired")?.nodes.first()?;
    let own_fault = if after.is_down(node) { Fault::Crash(node) } else { Fault::Cut };
    let leader = leader(after).filter(|_| after.fault() == own_fault)?;
    let absent = absent(after.world(), SERVICE, [node])?;
    Some(format!(
        "{absent}, so its session expires and it is out of the line. Node {leader} keeps leading."
    ))
}

/// A client that had no place at the time of the repair has one now.
fn rejoined(after: &After<'_>) -> Option<String> {
    let node = after.event().actor?;
    let place = place(after, node)?;
    let before = after.at_fault();

    if znode_of(&before, node) != znode_of(after, node) {
        return Some(format!("Node {node} reaches the service, and joins the line: it {place}."));
    }
    let was_suspended = client(before.memory(node)?)?.suspended;
    (was_suspended && leader(after) == Some(node)).then(|| {
        format!(
            "Node {node} reaches the service again, and its session is still there, so it {place}."
        )
    })
}

fn sessions_kept(after: &After<'_>) -> Option<String> {
    let leader = leader(after)?;
    let all_are_in_line = clients(after).all(|(node, _)| {
        znode_of(&after.at_fault(), node).is_some() && znode_of(after, node).is_some()
    });
    if !all_are_in_line || after.elapsed_us() < after.params().us(PING) {
        return None;
    }

    Some(match after.fault() {
        Fault::Restart(SERVICE) => format!(
            "The service found its sessions and znodes on disk, so the line stands, and node \
             {leader} leads."
        ),
        _ => format!(
            "The links came back before a running client's session expired, so each keeps its \
             znode, and node {leader} leads."
        ),
    })
}

fn no_service(after: &After<'_>) -> Option<String> {
    if clients(after).any(|(node, _)| after.can_talk(node, SERVICE)) {
        return None;
    }
    let state = if after.is_down(SERVICE) { "down" } else { "out of reach" };

    if let Some(stopped) = after.fired("stepped-down") {
        return Some(format!(
            "The service is {state}, so node {} can't renew its session, and stops leading. \
             Nobody can take over.",
            stopped.nodes.first()?
        ));
    }
    after.lost()?;
    match clients(after).find(|(_, client)| client.leads()) {
        Some((node, _)) => (after.elapsed_us() > after.params().us(SESSION_TIMEOUT)).then(|| {
            format!(
                "The service is {state}, yet node {node} goes on leading, with a session that it \
                 can't renew."
            )
        }),
        None => Some(format!(
            "Nobody leads: only the service can say whose znode is the lowest, and it is {state}."
        )),
    }
}

/// Any session that the fault could end is over by now.
fn keeps_leading(after: &After<'_>) -> Option<String> {
    if after.elapsed_us() < after.params().us(SESSION_TIMEOUT) + after.params().us(PING) {
        return None;
    }
    let leader = leader(after)?;
    Some(match absent(after.world(), SERVICE, after.ids()) {
        Some(absent) => {
            format!("{absent}, but node {leader} leads: it needs only its own session.")
        }
        None => format!(
            "Clients talk only to the service, and all of them reach it, so node {leader} leads."
        ),
    })
}
