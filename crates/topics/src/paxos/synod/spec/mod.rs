//! What single-decree Paxos promises: invariants and facts.

pub mod stalls;

use super::params::PHASE_2;
use super::{Accepted, Answer, Message, Phase, Synod, Volatile};
use crate::common::letter::Letter;
use crate::common::quorum::quorum;
use crate::paxos::ballot::Ballot;
use crate::paxos::rules::ONE_VALUE;
use crate::paxos::spec::tally::{Proposal, Tally};
use engine::sim::{
    Acted, Bindings, Broken, Cluster, Fact, Invariant, NodeId, Observation, Transition,
};

pub type Seen<'a> = Observation<'a, Synod>;

pub const INVARIANTS: &[Invariant<Synod>] = &[
    Invariant {
        name: ONE_VALUE,
        sentence: "Only a single value is chosen.",
        check: |_, tally| tally.one_value(),
    },
    Invariant {
        name: "later-ballots-agree",
        sentence: "If a value is chosen, every later ballot proposes that value.",
        check: |_, tally| tally.later_ballots_agree(),
    },
    Invariant {
        name: "learners-agree",
        sentence: "No two nodes learn that different values are chosen.",
        check: |cluster, _| learners_agree(cluster),
    },
    Invariant {
        name: "answers-are-true",
        sentence: "A client is told only a value that is chosen.",
        check: |cluster, tally| {
            tally.answers_are_true(cluster.world(), |_, place| Some((0, Letter::nth(place))))
        },
    },
];

fn learned(cluster: &Cluster<'_, Synod>) -> impl Iterator<Item = (NodeId, Letter)> {
    cluster.ids().filter_map(|id| Some((id, cluster.disk(id)?.learned?)))
}

fn learners_agree(cluster: &Cluster<'_, Synod>) -> Result<(), Broken> {
    let Some((one, value)) = learned(cluster).next() else { return Ok(()) };
    match learned(cluster).find(|(_, other)| *other != value) {
        Some((other, differs)) => Err(Broken {
            nodes: vec![one, other],
            says: format!("Node {one} learned {value}, and node {other} learned {differs}."),
        }),
        None => Ok(()),
    }
}

/// How many acceptances choose a value.
fn needed(cluster: &Cluster<'_, Synod>) -> u16 {
    quorum(cluster.params(), PHASE_2, cluster.nodes())
}

pub const FACTS: &[Fact<Synod>] = &[
    Fact::milestone(
        "value-chosen",
        "{value} is chosen: {accepted} acceptors have accepted it in ballot {ballot}.",
        |seen| {
            let chosen = first_chosen(seen)?;
            let nodes = Vec::from_iter(seen.ids().filter(|id| chosen.is_accepted_by(*id)));
            let accepted = nodes.len().min(needed(seen).into());
            Some(about(Bindings::nodes(nodes), chosen).with("accepted", accepted))
        },
    ),
    Fact::milestone(
        "value-learned",
        "Node {node} is the first to learn that {value} is chosen.",
        |seen| {
            let acted = seen.acted()?;
            let value = acted.after.stable.learned?;
            let is_first = acted.before.stable.learned.is_none() && learned(seen).count() == 1;
            is_first.then(|| Bindings::node(acted.node).with("value", value))
        },
    ),
    Fact::milestone(
        "all-learned",
        "All {up} nodes that are up know that {value} is chosen.",
        |seen| {
            let value = seen.up().next()?.1.learned?;
            let all = seen.up().all(|(_, disk, _)| disk.learned == Some(value));
            all.then(|| Bindings::default().with("value", value).with("up", seen.up().count()))
        },
    ),
    Fact::detail("ballot-started", "Node {node} starts ballot {ballot}.", |seen| {
        let acted = seen.acted()?;
        let (was, is) =
            (ballot(acted.before.volatile.as_ref()), ballot(acted.after.volatile.as_ref()));
        let is_new = is > was && is != Ballot::default();
        is_new.then(|| Bindings::node(acted.node).with("ballot", is))
    }),
    Fact::detail(
        "own-value-proposed",
        "Nobody reports a value, so node {node} proposes its own, {value}.",
        |seen| proposed(seen, |promises| promises.iter().all(|(_, accepted)| accepted.is_none())),
    ),
    Fact::milestone(
        "value-adopted",
        "Node {node} wanted {own}, but {value} was accepted before: it proposes {value}.",
        |seen| {
            let about = proposed(seen, |_| true)?;
            let acted = seen.acted()?;
            let proposer = acted.after.volatile.as_ref()?.proposer.as_ref()?;
            let Phase::Proposing(value, _) = &proposer.phase else { return None };
            (*value != proposer.own).then(|| about.with("own", proposer.own))
        },
    ),
    Fact::detail("promise-made", "Node {node} promises ballot {ballot} to node {other}.", |seen| {
        sent(seen, |message| match message {
            Message::Promise(ballot, _) => Some(*ballot),
            _ => None,
        })
    }),
    Fact::detail("value-accepted", "Node {node} accepts {value} in ballot {ballot}.", |seen| {
        let acted = seen.acted()?;
        let accepted = acted.after.stable.accepted?;
        (acted.before.stable.accepted != Some(accepted)).then(|| {
            Bindings::node(acted.node).with("value", accepted.value).with("ballot", accepted.ballot)
        })
    }),
    Fact::milestone(
        "ballot-refused",
        "Node {node} refuses ballot {ballot} of node {other}: it has promised a higher one.",
        |seen| {
            sent(seen, |message| match message {
                Message::Nack { ballot, .. } => Some(*ballot),
                _ => None,
            })
        },
    ),
    Fact::milestone("ballot-10", "Ten ballots have been started, and nothing is chosen.", |seen| {
        let is_long = seen.ids().any(|id| seen.disk(id).is_some_and(|disk| disk.highest >= 10));
        (is_long && first_chosen(seen).is_none()).then(Bindings::default)
    }),
    Fact::milestone(
        "two-values-chosen",
        "{value} is chosen in ballot {ballot}, and {other_value} too.",
        |seen| {
            let first = first_chosen(seen)?;
            let other = seen.ghost().chosen().find(|other| other.value != first.value)?;
            Some(about(Bindings::default(), first).with("other_value", other.value))
        },
    ),
    Fact::detail(
        "acceptor-forgot",
        "Node {node} restarts and has forgotten what it accepted.",
        |seen| {
            let acted = seen.acted()?;
            let forgot = acted.after.stable.promised < acted.before.stable.promised;
            (seen.started().is_some() && forgot).then(|| Bindings::node(acted.node))
        },
    ),
];

fn first_chosen<'a>(seen: &Seen<'a>) -> Option<&'a Proposal<Letter>> {
    seen.ghost().chosen().next()
}

fn about(bindings: Bindings, proposal: &Proposal<Letter>) -> Bindings {
    bindings.with("value", proposal.value).with("ballot", proposal.ballot)
}

pub fn ballot(memory: Option<&Volatile>) -> Ballot {
    memory
        .and_then(|memory| memory.proposer.as_ref())
        .map_or_else(Ballot::default, |proposer| proposer.ballot)
}

/// In this step a proposer went from phase 1, with such promises, to phase 2.
fn proposed(seen: &Seen<'_>, wanted: fn(&[Answer]) -> bool) -> Option<Bindings> {
    let Acted { node, before, after } = seen.acted()?;
    let (was, is) =
        (before.volatile.as_ref()?.proposer.as_ref()?, after.volatile.as_ref()?.proposer.as_ref()?);
    let (Phase::Preparing(promises), Phase::Proposing(value, _)) = (&was.phase, &is.phase) else {
        return None;
    };
    // The promise that has just arrived was not there yet.
    let last = match seen.delivered() {
        Some((id, Message::Promise(_, accepted))) => Some((id.from, *accepted)),
        _ => None,
    };
    (wanted(promises) && wanted(last.as_slice()))
        .then(|| Bindings::node(node).with("value", value).with("ballot", is.ballot))
}

/// The node sent such a message, about that ballot.
fn sent(seen: &Seen<'_>, wanted: fn(&Message) -> Option<Ballot>) -> Option<Bindings> {
    let (id, ballot) = seen.sent().find_map(|(id, message)| Some((id, wanted(message)?)))?;
    Some(
        Bindings::nodes([id.from, id.to])
            .with("ballot", ballot)
            .with("node", id.from)
            .with("other", id.to),
    )
}

pub fn observe(tally: &mut Tally<Letter>, seen: &Transition<'_, Synod>) {
    for (_, message) in seen.sent() {
        if let Message::Accept(ballot, value) = message {
            tally.propose(0, *ballot, value);
        }
    }
    if let Some((_, Message::Accepted(ballot))) = seen.delivered() {
        tally.count(0, *ballot, needed(seen));
    }
    let Some(node) = seen.actor() else { return };
    if let Some(Accepted { ballot, value }) = seen.disk(node).and_then(|disk| disk.accepted) {
        tally.accept(0, ballot, &value, node, needed(seen));
    }
}
