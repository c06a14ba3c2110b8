//! What Multi-Paxos promises: invariants and facts.

use super::params::{PATIENCE, PHASE_2};
use super::{Accepted, Append, Leading, Message, Multi, Own, Phase, Stable, Value, Volatile};
use crate::common::absence::present;
use crate::common::quorum::quorum;
use crate::common::roles;
use crate::paxos::ballot::Ballot;
use crate::paxos::rules::ONE_VALUE;
use crate::paxos::spec::tally::{Slot, Tally};
use engine::sim::{
    Acted, Bindings, Broken, Cluster, Commands, Fact, Invariant, NodeId, Observation, Transition,
};

pub type Nodes<'a> = Cluster<'a, Multi>;

/// With a longer patience, an answer doesn't wait for the next election.
const PATIENCE_US_MAX: u64 = 5_000_000;

pub type Seen<'a> = Observation<'a, Multi>;

pub const INVARIANTS: &[Invariant<Multi>] = &[
    Invariant {
        name: ONE_VALUE,
        sentence: "In each slot, only one value is ever chosen.",
        check: |_, tally| tally.one_value(),
    },
    Invariant {
        name: "later-ballots-agree",
        sentence: "If a value is chosen in a slot, every later ballot proposes that value there.",
        check: |_, tally| tally.later_ballots_agree(),
    },
    Invariant {
        name: "learners-agree",
        sentence: "No two nodes learn different values for the same slot.",
        check: |cluster, _| learners_agree(cluster),
    },
    Invariant {
        name: "answers-are-true",
        sentence: "A client is told a slot only if its command is chosen there.",
        check: |cluster, tally| {
            tally.answers_are_true(cluster.world(), |operation, slot| {
                let Append(letter) = Append::parse(&operation.call).ok()?;
                Some((slot, Value::Append(letter)))
            })
        },
    },
];

fn learners_agree(cluster: &Cluster<'_, Multi>) -> Result<(), Broken> {
    let all = || cluster.ids().filter_map(|id| Some((id, &cluster.disk(id)?.chosen)));
    for (one, known) in all() {
        for (other, others) in all().filter(|(other, _)| *other > one) {
            let differs = known.iter().find_map(|(slot, value)| {
                let theirs = others.get(slot).filter(|theirs| *theirs != value)?;
                Some(format!(
                    "In slot {slot} node {one} learned {value}, and node {other} learned {theirs}."
                ))
            });
            if let Some(says) = differs {
                return Err(Broken { nodes: vec![one, other], says });
            }
        }
    }
    Ok(())
}

/// The highest ballot whose leader reaches enough acceptors.
pub fn working_leader(cluster: &Nodes<'_>) -> Option<Ballot> {
    leaders(cluster).filter(|ballot| has_quorum(cluster, ballot.node)).max()
}

/// Whether nobody leads or stands for election, and the nodes are slow to time out.
pub fn is_election_far_off(cluster: &Nodes<'_>) -> bool {
    cluster.params().us(PATIENCE) > PATIENCE_US_MAX
        && cluster.up().all(|(.., memory)| memory.own.is_none())
}

pub fn leading<'a>(cluster: &Nodes<'a>, node: NodeId) -> Option<(Ballot, &'a Leading)> {
    let Own { ballot, phase: Phase::Leading(leading) } = cluster.memory(node)?.own.as_ref()? else {
        return None;
    };
    Some((*ballot, leading))
}

pub fn leaders(cluster: &Nodes<'_>) -> impl Iterator<Item = Ballot> {
    cluster.ids().filter_map(move |node| Some(leading(cluster, node)?.0))
}

pub fn has_quorum(cluster: &Nodes<'_>, node: NodeId) -> bool {
    present(cluster.world(), node, 0..cluster.nodes()) >= needed(cluster)
}

/// How many acceptances choose a value.
pub(super) fn needed(cluster: &Cluster<'_, Multi>) -> u16 {
    quorum(cluster.params(), PHASE_2, cluster.nodes())
}

pub const FACTS: &[Fact<Multi>] = &[
    Fact::milestone("leader-elected", "Node {node} leads with ballot {ballot}.", |seen| {
        let about = roles::leader_elected(seen)?;
        let own = acted_own(seen)?;
        Some(about.with("ballot", own.ballot))
    }),
    Fact::milestone(
        "election-started",
        "Node {node} stands for election.",
        roles::election_started,
    ),
    Fact::milestone(
        "leader-crashed",
        "Node {node}, which led, has crashed.",
        roles::leader_crashed,
    ),
    Fact::holds_for(
        2,
        "two-leaders",
        "Nodes {node} and {other} both think they lead.",
        roles::leads::<Multi>,
    ),
    Fact::milestone(
        "gap-filled",
        "Nobody reports a value for slot {slot}, so node {node} proposes a no-op there.",
        |seen| proposed_in_turn(seen, |value, _| *value == Value::Noop),
    ),
    Fact::milestone(
        "value-adopted",
        "Slot {slot} may hold {value} already, so node {node} proposes {value} again.",
        |seen| proposed_in_turn(seen, |value, _| *value != Value::Noop),
    ),
    Fact::milestone("value-chosen", "{value} is chosen in slot {slot}.", |seen| {
        let last = seen.ghost().chosen().next_back()?;
        let nodes = seen.ids().filter(|id| last.is_accepted_by(*id));
        Some(Bindings::nodes(nodes).with("value", last.value).with("slot", last.slot))
    }),
    Fact::detail("executed", "Node {node} has executed slot {slot}: {text}.", |seen| {
        let Acted { node, before, after } = seen.acted()?;
        let (was, is) = (before.volatile.as_ref()?, after.volatile.as_ref()?);
        (is.executed > was.executed).then(|| {
            let text = text(&after.stable, is);
            Bindings::node(node).with("slot", is.executed).with("text", text)
        })
    }),
    Fact::milestone(
        "stuck",
        "Slot {slot} is chosen, but a leader has no proposal for slot {gap} before it.",
        |seen| {
            let (node, gap) = seen.up().find_map(|(node, _, memory)| {
                let Some(Own { phase: Phase::Leading(leading), .. }) = &memory.own else {
                    return None;
                };
                let gap = memory.executed + 1;
                (!leading.proposed.contains_key(&gap)).then_some((node, gap))
            })?;
            let slot = seen.disk(node)?.chosen.keys().last().filter(|last| **last > gap)?;
            Some(Bindings::node(node).with("slot", slot).with("gap", gap))
        },
    ),
    Fact::detail("promise-made", "Node {node} promises ballot {ballot} for all slots.", |seen| {
        seen.sent().find_map(|(id, message)| match message {
            Message::Promise(ballot, _) => Some(Bindings::node(id.from).with("ballot", ballot)),
            _ => None,
        })
    }),
    Fact::milestone(
        "ballot-refused",
        "Node {node} refuses ballot {ballot}: it has promised a higher one.",
        |seen| {
            seen.sent().find_map(|(id, message)| match message {
                Message::Nack { ballot, .. } => {
                    Some(Bindings::node(id.from).with("ballot", ballot))
                }
                _ => None,
            })
        },
    ),
];

/// The text that a node has, with what was there before its log begins.
pub fn text(disk: &Stable, memory: &Volatile) -> String {
    let before = if disk.discarded > 0 { "…" } else { "" };
    format!("\u{201c}{before}{}\u{201d}", memory.text)
}

fn acted_own<'a>(seen: &Seen<'a>) -> Option<&'a Own> {
    seen.acted()?.after.volatile.as_ref()?.own.as_ref()
}

/// In this step a new leader proposed such a value in a slot that was open when it took over.
fn proposed_in_turn(seen: &Seen<'_>, wanted: fn(&Value, Slot) -> bool) -> Option<Bindings> {
    let about = roles::leader_elected(seen)?;
    let (slot, value) = seen.sent().find_map(|(_, message)| match message {
        Message::Accept { slot, value, .. } if wanted(value, *slot) => Some((slot, value)),
        _ => None,
    })?;
    Some(about.with("slot", slot).with("value", value))
}

pub fn observe(tally: &mut Tally<Value>, seen: &Transition<'_, Multi>) {
    if let Some((_, Message::Accepted(ballot, slot))) = seen.delivered() {
        tally.count(*slot, *ballot, needed(seen));
    }
    let mut accepts = |node: NodeId, slot: Slot, accepted: &Accepted| {
        if seen.disk(node).and_then(|disk| disk.accepted.get(&slot)) == Some(accepted) {
            tally.accept(slot, accepted.ballot, &accepted.value, node, needed(seen));
        }
    };
    if let Some((id, Message::Accept { ballot, slot, value, .. })) = seen.delivered() {
        accepts(id.to, *slot, &Accepted { ballot: *ballot, value: *value });
    }
    if let Some((node, disk)) = seen.started().and_then(|node| Some((node, seen.disk(node)?))) {
        disk.accepted.iter().for_each(|(slot, accepted)| accepts(node, *slot, accepted));
    }
    for (id, message) in seen.sent() {
        if let Message::Accept { ballot, slot, value, .. } = message {
            accepts(id.from, *slot, &Accepted { ballot: *ballot, value: *value });
        }
    }
}
