//! What a fault does to the log: the leader's quorum suffices, another node takes over, or nobody can.

use crate::common::absence::{absent, lost_anyway, present};
use crate::common::letter::Letter;
use crate::common::quorum::quorum;
use crate::common::reach::why_no_quorum;
use crate::common::text::{seconds, several};
use crate::paxos::multi::params::{Append, PATIENCE, PHASE_1};
use crate::paxos::multi::spec::{
    Nodes, has_quorum, is_election_far_off, leaders, leading, needed, working_leader,
};
use crate::paxos::multi::{Message, Multi, Phase, Value};
use crate::paxos::spec::tally::{Slot, Tally};
use engine::sim::free_play::{Aftermath, Ask, Fault, Work};
use engine::sim::{Commands, Messages, NodeId, Outcome};

type After<'a> = Aftermath<'a, Multi>;

const PAUSE_MS: u32 = 50;

pub fn consequence(after: &After<'_>) -> Option<String> {
    // With a rule turned off two values may be chosen, which the lesson's captions tell.
    after.ghost().one_value().ok()?;
    if after.up().next().is_none() {
        return Some("Every node is down, so no command is chosen.".to_owned());
    }
    lost_anyway(after)
        .or_else(|| elected(after))
        .or_else(|| stalled(after))
        .or_else(|| heartbeat_made_up(after))
        .or_else(|| rejoined(after))
        .or_else(|| chosen(after))
}

/// Clients that were refused ask the leader, or else a new one does. Without a leader, they wait.
pub fn next_work(cluster: &Nodes<'_>, _: &Tally<Value>) -> Work {
    let leader = working_leader(cluster).or_else(|| leaders(cluster).max());
    let Some(ballot) = leader else { return Work::Ongoing };
    let is_busy = leading(cluster, ballot.node).is_some_and(|(_, own)| !own.proposed.is_empty());
    if is_busy && has_quorum(cluster, ballot.node) {
        return Work::Ongoing;
    }

    let mut letters = Vec::new();
    for asked in cluster.operations() {
        let Ok(Append(letter)) = Append::parse(&asked.call) else { continue };
        letters.retain(|refused| *refused != letter);
        letters.extend(matches!(asked.done, Some((_, Outcome::Refused(_)))).then_some(letter));
    }
    if letters.is_empty() {
        letters.push(Letter::nth(cluster.operations().len() as u32));
    }
    let ask = |letter: Letter| Ask::new(PAUSE_MS, ballot.node, "append").text(letter.to_string());
    Work::Requests(letters.into_iter().map(ask).collect())
}

fn promises_needed(cluster: &Nodes<'_>) -> u16 {
    quorum(cluster.params(), PHASE_1, cluster.nodes())
}

fn executed(cluster: &Nodes<'_>, node: NodeId) -> Slot {
    cluster.memory(node).map_or(0, |memory| memory.executed)
}

fn elected(after: &After<'_>) -> Option<String> {
    after.fired("leader-elected")?;
    let node = after.event().actor.filter(|node| has_quorum(after, *node))?;
    let (ballot, leading) = leading(after, node)?;
    let promises = format!("{} of {} promises", promises_needed(after), after.nodes());

    if let Some((_, message)) = after.dropped() {
        return Some(format!(
            "Despite the lost “{}”, node {node} gets {promises}, and leads with ballot {ballot}.",
            message.label()
        ));
    }
    if let Some(old) = leaders(after).find(|old| !has_quorum(after, old.node)) {
        return Some(format!(
            "Node {node} takes over with {promises}. Node {} still thinks it leads, but reaches no quorum.",
            old.node
        ));
    }

    let takes_over = format!("node {node} becomes the leader with {promises}");
    Some(match (leading.proposed.len(), absent(after.world(), node, after.ids())) {
        (0, Some(absent)) => format!("{absent}, but {takes_over}."),
        (0, None) => format!("With the highest ballot, {ballot}, {takes_over}."),
        (open, _) => format!(
            "{takes_over}, and first finishes {} that it doesn't know to be chosen.",
            several(open, "slot")
        ),
    })
}

fn stalled(after: &After<'_>) -> Option<String> {
    if working_leader(after).is_some() {
        return None;
    }
    let world = after.world();
    let to_lead = promises_needed(after).max(needed(after));
    let no_quorum = why_no_quorum(world, after.nodes(), to_lead);
    if is_election_far_off(after) {
        let patience = seconds(after.params().us(PATIENCE).cast_signed());
        return Some(match no_quorum {
            Some(why) => format!("No node leads, and none can take over: {why}."),
            None => format!(
                "A quorum could elect a leader, but the log waits until a node stands for election. Their timeouts are at least {patience}."
            ),
        });
    }

    no_quorum.filter(|_| after.is_silent())?;
    after.up().find_map(|(node, _, memory)| {
        let absent = absent(world, node, after.ids())?;
        let Phase::Leading(leading) = &memory.own.as_ref()?.phase else {
            return Some(format!(
                "Node {node} stands for election in vain: it needs {to_lead} nodes, but {absent}."
            ));
        };
        let slot = leading.proposed.keys().next()?;
        Some(format!(
            "Slot {slot} waits: the leader needs {} acceptances, but {absent}.",
            needed(after)
        ))
    })
}

fn heartbeat_made_up(after: &After<'_>) -> Option<String> {
    let (lost, Message::Heartbeat(..)) = after.dropped()? else { return None };
    let (next, Message::Heartbeat(..)) = after.delivered()? else { return None };
    let follows = next.to == lost.to && after.memory(next.to)?.leader == Some(lost.from);
    (follows && after.fired_since("election-started").is_none()).then(|| {
        format!(
            "The next heartbeat reaches node {} before its timeout, so it starts no election.",
            next.to
        )
    })
}

/// After a repair, a node that was away follows the leader, and has caught up.
fn rejoined(after: &After<'_>) -> Option<String> {
    let leader = working_leader(after).filter(|_| after.fault().is_repair())?.node;
    let node = after.event().actor.filter(|node| *node != leader)?;
    let at_fault = after.at_fault();
    if after.memory(node)?.leader != Some(leader)
        || executed(after, node) < executed(&at_fault, leader)
    {
        return None;
    }

    if let Some((old, _)) = leading(&at_fault, node) {
        return Some(format!(
            "Node {node} hears of a ballot above its {old}, stops leading, and follows node {leader}."
        ));
    }
    // An old leader that is about to step down matters more.
    if leaders(after).any(|old| old.node != leader && after.can_talk(old.node, leader)) {
        return None;
    }
    if let Some((_, Message::Chosen(_, values))) = after.delivered() {
        return Some(format!(
            "Node {node} asks the leader what was chosen meanwhile, and catches up on {}.",
            several(values.len(), "slot")
        ));
    }
    (after.fault() == Fault::Restart(node)).then(|| {
        format!(
            "Node {node} hears from the leader, node {leader}, and follows it without an election."
        )
    })
}

/// The leader has executed a slot since the fault.
fn chosen(after: &After<'_>) -> Option<String> {
    let ballot = working_leader(after).filter(|_| after.is_silent())?;
    let leader = ballot.node;
    let slot = executed(after, leader);
    let dropped = after.dropped().map(|(_, message)| message);
    if slot <= executed(&after.at_fault(), leader)
        || matches!(dropped, Some(Message::Heartbeat(..)))
    {
        return None;
    }

    let slot = match dropped {
        Some(Message::Accept { slot: lost, .. } | Message::Accepted(_, lost)) => {
            (*lost <= slot).then_some(*lost)?
        }
        _ => slot,
    };
    let fills = format!("the leader fills slot {slot}");
    let enough = format!("{} of {} acceptances are enough", needed(after), after.nodes());
    let needs_all = present(after.world(), leader, 0..after.nodes()) == needed(after);
    Some(match (dropped, absent(after.world(), leader, after.ids())) {
        (Some(message), _) if needs_all => format!(
            "Despite the lost “{}”, {fills}: it keeps asking until {} of {} have accepted.",
            message.label(),
            needed(after),
            after.nodes()
        ),
        (Some(message), _) => format!("Despite the lost “{}”, {fills}: {enough}.", message.label()),
        (None, Some(absent)) => format!("{absent}, but {fills}: {enough}."),
        (None, None) => format!("With every node in its reach, {fills}, still in ballot {ballot}."),
    })
}
