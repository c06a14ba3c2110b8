//! The facts of the register, for captions and goals.

use crate::cap_theorem::ReplicatedRegister;
use crate::cap_theorem::params::{self, ANTI_ENTROPY, Asks, first_with_clients};
use crate::cap_theorem::rules::clients::Client;
use crate::cap_theorem::state::Command;
use crate::cap_theorem::versions::Versions;
use crate::common::text::whole_ms;
use engine::sim::{
    Access, Acted, Bindings, Choice, Cluster, Commands as _, Fact, NodeId, Observation, Operation,
    Outcome, list,
};
use english::plural;

pub type Seen<'a> = Observation<'a, ReplicatedRegister>;

pub const FACTS: &[Fact<ReplicatedRegister>] = &[
    Fact::detail(
        "write-returned",
        "Node {node} has written {value}, and says so after {time}.",
        |seen| answered(seen, true).map(|(about, _)| about),
    ),
    Fact::detail("read-returned", "Node {node} reads x = {value} after {time}.", |seen| {
        answered(seen, false).map(|(about, _)| about)
    }),
    Fact::milestone(
        "linearizable-refused",
        "A single machine could not have given these answers.",
        |seen| seen.ghost().is_refused.then(Bindings::default),
    ),
    Fact::milestone(
        "stale-read",
        "Node {node} reads x = {value}, although {newer} had been written before.",
        |seen| {
            let (about, node) = answered(seen, false)?;
            let requests = &seen.ghost().requests;
            let read = requests.latest().filter(|call| call.process == node.0)?;
            Some(about.with("newer", requests.newer_than(read)?))
        },
    ),
    Fact::detail("stale-reads", "Reads so far that returned an old value: {count}.", |seen| {
        let count = seen.ghost().tally.stale();
        (count > 0).then(|| Bindings::default().with("count", count))
    }),
    Fact::milestone(
        "no-answer",
        "A client of node {node} gives up: its replica has {answers} of {needed} answers.",
        no_answer,
    ),
    Fact::milestone(
        "failed-write-read",
        "Node {node} reads x = {value}. The client that wrote it was told that it had failed.",
        |seen| {
            let (about, _) = answered(seen, false)?;
            let read = seen.ghost().requests.latest()?.read()?;
            let has_failed = |operation: &Operation| {
                matches!(operation.done, Some((_, Outcome::Refused(_))))
                    && Command::parse(&operation.call) == Ok(Command::Write(read))
            };
            seen.operations().iter().any(has_failed).then_some(about)
        },
    ),
    Fact::milestone(
        "write-lost",
        "The write of {value} at node {node} was acknowledged, and no replica has it now.",
        |seen| {
            let lost = seen.ghost().losses.last?;
            Some(Bindings::node(NodeId(lost.stamp.1)).with("value", lost.value))
        },
    ),
    Fact::milestone(
        "conflict-kept",
        "Node {node} holds {values}: none of the writers had seen another's value.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let copy = &after.stable.copy;
            (copy.values.len() > 1 && copy.values != before.stable.copy.values)
                .then(|| Bindings::node(node).with("values", values(copy)))
        },
    ),
    Fact::detail("copies-differ", "Nodes {node} and {other} hold different values.", |seen| {
        let (node, other) = difference(seen)?;
        Some(Bindings::nodes([node, other]).with("node", node).with("other", other))
    }),
    Fact::detail("copies-agree", "All replicas that are up hold {value}.", |seen| {
        let (_, first, _) = seen.up().next()?;
        let is_written = !first.copy.values.is_empty() && difference(seen).is_none();
        is_written.then(|| Bindings::default().with("value", values(&first.copy)))
    }),
    Fact::milestone(
        "apart-for-good",
        "Nodes {node} and {other} hold different values, and nothing is repairing that.",
        |seen| {
            let compares =
                Asks::of(seen.params()) == Asks::Quorum || seen.params().on(ANTI_ENTROPY);
            let (node, other) = difference(seen)?;
            (!compares && seen.messages().next().is_none())
                .then(|| Bindings::nodes([node, other]).with("node", node).with("other", other))
        },
    ),
    Fact::milestone(
        "some-answered",
        "Clients of {silent} have given up waiting. So far, those of {answering} haven't.",
        |seen| {
            let (answering, silent) = clients(seen)?;
            (!answering.is_empty() && !silent.is_empty()).then(|| {
                Bindings::nodes(silent.iter().copied())
                    .with("silent", named(&silent))
                    .with("answering", named(&answering))
            })
        },
    ),
    Fact::milestone("none-answered", "No client gets a response.", |seen| {
        let (answering, _) = clients(seen)?;
        answering.is_empty().then(Bindings::default)
    }),
    Fact::milestone("all-answered", "Clients of running nodes get answers.", |seen| {
        let (_, silent) = clients(seen)?;
        silent.is_empty().then(Bindings::default)
    }),
    Fact::detail(
        "write-missed",
        "Node {node} reads x = {value}, although node {other} had since written {newer}.",
        write_missed,
    ),
    Fact::detail(
        "only-majority-serves",
        "The clients of {answering} are served. Those of {silent} have given up: {count} of the replicas can't reach a quorum.",
        only_majority_serves,
    ),
    Fact::detail(
        "all-gave-up",
        "Replicas are running, but all their clients have given up.",
        |seen| {
            let (answering, silent) = clients(seen)?;
            (answering.is_empty() && !silent.is_empty()).then(Bindings::default)
        },
    ),
];

/// "7, 9": the values without their stamps.
pub fn values(copy: &Versions) -> String {
    list(copy.values.iter().map(|register| register.value), "0")
}

/// A partition has shown its whole effect: each replica serves its client if it can reach a quorum, and
/// only then. Before that, a client that hasn't given up may just not have asked yet.
fn only_majority_serves(seen: &Seen<'_>) -> Option<Bindings> {
    let (answering, silent) = clients(seen)?;
    if answering.is_empty() || silent.is_empty() {
        return None;
    }

    let world = seen.world();
    let needed = usize::from(super::needed(seen.params(), seen.nodes()));
    let has_quorum = |node: &NodeId| {
        let is_linked = |other| !world.is_cut(*node, other) && !world.is_cut(other, *node);
        seen.up().filter(|(other, ..)| is_linked(*other)).count() >= needed
    };
    if !answering.iter().all(has_quorum) || silent.iter().any(has_quorum) {
        return None;
    }

    let about = Bindings::nodes(silent.iter().copied()).with("count", silent.len());
    Some(about.with("silent", named(&silent)).with("answering", named(&answering)))
}

/// A stale read of any client, and the replica that took the newer write.
fn write_missed(seen: &Seen<'_>) -> Option<Bindings> {
    let requests = &seen.ghost().requests;
    let read = requests.latest()?;
    let newer = requests.newer_than(read)?;

    let has_written =
        |id: &NodeId| requests.at(*id).any(|(call, _)| call.access == Access::Write(newer));
    let node = NodeId(read.process);
    let other = seen.ids().find(has_written)?;
    let about = Bindings::nodes([node, other]).with("node", node).with("other", other);
    Some(about.with("value", read.read()?).with("newer", newer))
}

/// The write or read of the reader, or of a scenario, that was answered in this step, and where.
fn answered(seen: &Seen<'_>, is_write: bool) -> Option<(Bindings, NodeId)> {
    let acted = seen.acted()?;
    let operation = match seen.step().choice {
        Choice::Command { id, .. } => find(seen, Client::Command(*id)),
        _ => over(seen).and_then(|client| find(seen, client)),
    }?;
    let Some((done_us, Outcome::Done(value))) = operation.done else { return None };
    let writes = matches!(Command::parse(&operation.call), Ok(Command::Write(_)));
    let time = whole_ms(done_us - operation.invoked_us + 500);
    (writes == is_write)
        .then(|| (Bindings::node(acted.node).with("value", value).with("time", time), acted.node))
}

/// The client whose request was under way before this step, and no longer is.
fn over(seen: &Seen<'_>) -> Option<Client> {
    let acted = seen.acted()?;
    let (before, after) = (acted.before.volatile.as_ref()?, acted.after.volatile.as_ref()?);
    let is_over = |number: u32| !after.rounds.iter().any(|round| round.number == number);
    before.rounds.iter().find(|round| is_over(round.number)).map(|round| round.client)
}

fn find<'a>(seen: &Seen<'a>, client: Client) -> Option<&'a Operation> {
    let Client::Command(id) = client else { return None };
    seen.operations().iter().rfind(|operation| operation.id == id)
}

fn no_answer(seen: &Seen<'_>) -> Option<Bindings> {
    let operation = find(seen, over(seen)?)?;
    if matches!(operation.done, Some((_, Outcome::Done(_)))) {
        return None;
    }
    let acted = seen.acted()?;
    let before = acted.before.volatile.as_ref()?;
    let round = before.rounds.iter().find(|round| round.client == Client::Command(operation.id))?;
    let (reads, writes) = params::quorums(seen.params(), seen.nodes());
    let needed = if round.is_storing { writes } else { reads };
    let answers = round.answered.len();
    // The quorum may have been lowered since the last answer.
    (answers < usize::from(needed))
        .then(|| Bindings::node(acted.node).with("answers", answers).with("needed", needed))
}

/// "node 0", "nodes 0, 1".
fn named(nodes: &[NodeId]) -> String {
    format!("{} {}", plural(nodes.len() as u64, "node"), list(nodes, ""))
}

/// Two replicas that are up and hold different values.
fn difference(cluster: &Cluster<'_, ReplicatedRegister>) -> Option<(NodeId, NodeId)> {
    let (first, one, _) = cluster.up().next()?;
    let (other, ..) = cluster.up().find(|(_, other, _)| other.copy.values != one.copy.values)?;
    Some((first, other))
}

/// The replicas whose own clients were answered when they last asked, and those whose were not; nothing
/// before each has asked once.
pub fn clients(cluster: &Cluster<'_, ReplicatedRegister>) -> Option<(Vec<NodeId>, Vec<NodeId>)> {
    let first = first_with_clients(cluster.params(), cluster.nodes());
    let (mut answering, mut silent) = (Vec::new(), Vec::new());
    for (id, _, memory) in cluster.up().filter(|(id, ..)| id.0 >= first) {
        if memory.client.was_answered? { answering.push(id) } else { silent.push(id) }
    }
    Some((answering, silent))
}
