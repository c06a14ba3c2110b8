//! What the register shows: messages in words, invariants, facts, node views, exhibits.

use super::clients::Client;
use super::observed::Observed;
use super::params::{ANTI_ENTROPY, Asks, DOWN, first_with_clients};
use super::versions::Versions;
use super::{
    Command, Message, ReplicatedRegister, Stable, Timer, Volatile, availability, free_play,
    promises,
};
use crate::common::quorum_register::{QUERY, STATE, STORE, STORED};
use crate::common::text::{plural, whole_ms};
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Access, Acted, Actor, Assumption, Bindings, Cast, Choice, Cluster, Commands as _, EventMark,
    Exhibit, Fact, Figure, HistoryView, Invariant, Layout, Liveness, MessageKind, Messages, NodeId,
    NodeView, Observation, Observe, Operation, Outcome, Params, Role, Room, Tone, Trace,
    Transition, Tuning, list,
};

type Seen<'a> = Observation<'a, ReplicatedRegister>;

/// The share of time for which a machine is down where the reader has not set it, in percent.
const DOWN_PERCENT: u32 = 5;

const PUSH: MessageKind = MessageKind::request(
    "Push",
    "P",
    Tone::Good,
    "A replica that has answered already tells the others what it has.",
);
const COMPARE: MessageKind = MessageKind::request(
    "Compare",
    "C?",
    Tone::Neutral,
    "Now and then: this is what I have seen. What do I lack?",
);

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &[QUERY, STATE, STORE, STORED, PUSH, COMPARE];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Quorum(message) => message.kind(),
            Message::Push(_) => &PUSH,
            Message::Compare(_) => &COMPARE,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Quorum(message) => message.describe(|_| "x"),
            Message::Push(copy) => format!("Push x = {}", list(&copy.values, "0")),
            Message::Compare(seen) => {
                format!("Compare: I have seen the writes up to {}", list(seen, ""))
            }
        }
    }
    fn label(&self) -> String {
        match self {
            Self::Quorum(message) => message.label(|_| "x"),
            Self::Push(copy) => {
                format!("Copy x={}", list(copy.values.iter().map(|it| it.value), "0"))
            }
            Self::Compare(_) => "Any news?".to_owned(),
        }
    }
}

/// "7, 9": the values without their stamps.
pub(super) fn values(copy: &Versions) -> String {
    list(copy.values.iter().map(|register| register.value), "0")
}

impl Observe for ReplicatedRegister {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = &[
        Invariant {
            name: "linearizable",
            sentence: "Each request takes effect at one moment between its call and its return, as on a single machine.",
            check: |_, observed| observed.check(),
        },
        Invariant {
            name: "nothing-lost",
            sentence: "An acknowledged write stays until somebody who has seen it overwrites it.",
            check: |_, observed| observed.losses.check(),
        },
    ];
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));
    const ASSUMPTIONS: &'static [Assumption] = promises::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = promises::LIVENESS;
    const FACTS: &'static [Fact<Self>] = FACTS;

    fn layout(nodes: u16, _: &Params) -> Layout {
        // Two stand side by side, with the line between them.
        if nodes == 2 { Layout::columns([0..1, 1..2]) } else { Layout::ring(nodes) }
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[Actor::numbered("node", Figure::Database)];
        Cast::new(CAST)
    }
    fn observe(observed: &mut Observed, seen: &Transition<'_, Self>) {
        observed.observe(seen);
    }
    fn role(stable: &Stable, volatile: &Volatile) -> Role {
        if volatile.is_down {
            Role::member("out of order", "×", Tone::Bad)
        } else if stable.copy.values.len() > 1 {
            Role::member("holds a conflict", "≠", Tone::Pending)
        } else if volatile.client.was_answered == Some(false) {
            Role::member("can't answer", "!", Tone::Bad)
        } else if volatile.rounds.is_empty() {
            Role::member("ready", "R", Tone::Follower)
        } else {
            Role::member("waiting", "?", Tone::Pending)
        }
    }
    const MARKS: &'static str = "A mark shows the value that a replica stores from then on.";
    fn mark(seen: &Seen<'_>) -> Option<EventMark> {
        let values = seen.changed(|disk, _| &disk.copy.values)?;
        Some(EventMark::new(format!(
            "store {}",
            list(values.iter().map(|one| one.value), "nothing")
        )))
    }
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        let Some(stable) = cluster.disk(id) else { return NodeView::default() };
        let view = NodeView::new(format!("x = {}", values(&stable.copy)))
            .disk(
                "x",
                list(&stable.copy.values, "0"),
                "Its copy. A timestamp is a number and the replica that wrote.",
            )
            .disk(
                "seen",
                list(stable.copy.seen.iter().take(cluster.nodes().into()), ""),
                "For each replica, the highest timestamp of its writes that has arrived here.",
            );
        let Some(memory) = cluster.memory(id) else { return view };
        let answers = memory.rounds.iter().map(|round| {
            let phase = if round.is_storing { "stored by" } else { "answered by" };
            format!("{phase} {}", list(&round.answered, "nobody"))
        });
        let view = view.memory(
            "waiting",
            list(answers, "none"),
            "Requests that wait for a quorum, and who has answered so far.",
        );
        match memory.rounds.first() {
            Some(round) => view.countdown(Timer::Patience(round.number)),
            None => view,
        }
    }
    const ROOM: Room = Room::Most;
    fn staging(nodes: u16, _: &Params) -> Staging {
        super::scene::staging(nodes)
    }
    fn scene(cluster: &Cluster<'_, Self>, ghost: &Self::Ghost, trace: &Trace, _: u64) -> Scene {
        super::scene::scene(cluster, ghost, trace)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, observed: &Observed, _: &Trace) -> Vec<Exhibit> {
        let (nodes, lost) = (cluster.nodes(), observed.losses.count);
        let down = match cluster.params().count(DOWN) {
            0 => DOWN_PERCENT,
            percent => percent,
        };
        vec![
            Exhibit::History(HistoryView {
                title: "History",
                caption: "What clients asked and were told lately, with a lane for each client.",
                history: observed.requests.history(),
            }),
            observed.tally.table(nodes, lost).into(),
            Exhibit::Series(observed.tally.chart(cluster.world().now_us(), lost)),
            Exhibit::Series(availability::chart(nodes, down)),
        ]
    }
}

const FACTS: &[Fact<ReplicatedRegister>] = &[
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

/// A partition has shown its whole effect: each replica serves its client if it can reach a quorum, and
/// only then. Before that, a client that hasn't given up may just not have asked yet.
fn only_majority_serves(seen: &Seen<'_>) -> Option<Bindings> {
    let (answering, silent) = clients(seen)?;
    if answering.is_empty() || silent.is_empty() {
        return None;
    }

    let world = seen.world();
    let needed = usize::from(promises::needed(seen.params(), seen.nodes()));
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
    let (reads, writes) = super::params::quorums(seen.params(), seen.nodes());
    let needed = if round.is_storing { writes } else { reads };
    let answers = round.answered.len();
    // The quorum may have been lowered since the last answer.
    (answers < usize::from(needed))
        .then(|| Bindings::node(acted.node).with("answers", answers).with("needed", needed))
}

/// "node 0", "nodes 0, 1".
fn named(nodes: &[NodeId]) -> String {
    format!("{} {}", plural(nodes.len(), "node"), list(nodes, ""))
}

/// Two replicas that are up and hold different values.
fn difference(cluster: &Cluster<'_, ReplicatedRegister>) -> Option<(NodeId, NodeId)> {
    let (first, one, _) = cluster.up().next()?;
    let (other, ..) = cluster.up().find(|(_, other, _)| other.copy.values != one.copy.values)?;
    Some((first, other))
}

/// The replicas whose own clients were answered when they last asked, and those whose were not; nothing
/// before each has asked once.
pub(super) fn clients(
    cluster: &Cluster<'_, ReplicatedRegister>,
) -> Option<(Vec<NodeId>, Vec<NodeId>)> {
    let first = first_with_clients(cluster.params(), cluster.nodes());
    let (mut answering, mut silent) = (Vec::new(), Vec::new());
    for (id, _, memory) in cluster.up().filter(|(id, ..)| id.0 >= first) {
        if memory.client.was_answered? { answering.push(id) } else { silent.push(id) }
    }
    Some((answering, silent))
}
