//! What captions and goals may wait for.

use super::ghost::{News, Record};
use super::{coordinator, is_settled, members};
use crate::kafka_group::state::{Consumer, Coordinator, Partitions, Phase, Task, size};
use crate::kafka_group::{Group, Timer};
use engine::sim::{Bindings, Choice, Fact, Observation, Timers};

type Seen<'a> = Observation<'a, Group>;

pub const ALL: &[Fact<Group>] = &[
    Fact::detail("batch-taken", "Node {node} begins a batch of {count}.", |seen| {
        seen.delivered()?;
        let batch = seen.changed(|_, memory| match &memory.as_ref()?.task {
            Task::Handling(batch) => Some(size(batch)),
            _ => None,
        })??;
        Some(Bindings::node(seen.actor()?).with("count", batch))
    }),
    Fact::detail(
        "record-handled",
        "Node {node} handles record {offset} of P{partition}.",
        |seen| Some(about(Bindings::node(seen.actor()?), handled(seen)?)),
    ),
    Fact::detail(
        "record-repeated",
        "Node {node} handles record {offset} of P{partition}, which makes {times} times.",
        |seen| {
            let record = handled(seen)?;
            let times = Some(seen.ghost().times(record)).filter(|times| *times > 1)?;
            Some(about(Bindings::node(seen.actor()?), record).with("times", times))
        },
    ),
    Fact::milestone(
        "record-skipped",
        "Nobody will handle record {offset} of P{partition}, which makes {count} in all.",
        |seen| {
            let skipped = &seen.ghost().skipped;
            Some(about(Bindings::default(), *skipped.last()?).with("count", skipped.len()))
        },
    ),
    Fact::detail(
        "offset-committed",
        "Node {node} commits offset {offset} of P{partition}.",
        |seen| {
            let News::Committed(next) = seen.ghost().news? else { return None };
            Some(about(Bindings::node(seen.delivered()?.0.from), next))
        },
    ),
    Fact::milestone("commit-failed", "Node {node} is no member, so its commit fails.", |seen| {
        seen.changed(|_, memory| Some(memory.as_ref()?.failed_commits))?;
        Some(Bindings::node(seen.actor()?))
    }),
    Fact::milestone(
        "poll-overrun",
        "Node {node} has not polled in time, which makes {count} overruns without a commit.",
        |seen| {
            let node = seen.actor().filter(|_| seen.ghost().news == Some(News::Overrun))?;
            Some(Bindings::node(node).with("count", seen.ghost().overruns))
        },
    ),
    Fact::milestone("session-expired", "The coordinator removes the silent node {node}.", |seen| {
        let Choice::Fire(timer) = seen.step().choice else { return None };
        let (Timer::Session(seat), _) = Timer::of_code(timer.code)? else { return None };
        let member = before(seen)?.members.iter().find(|member| member.seat == seat)?;
        Some(Bindings::node(member.node))
    }),
    Fact::detail("rebalance-begun", "The coordinator begins a rebalance.", |seen| {
        let was_stable = before(seen)?.phase == Phase::Stable;
        (was_stable && coordinator(seen)?.phase != Phase::Stable).then(Bindings::default)
    }),
    Fact::detail("all-revoked", "Node {node} gives up all its partitions.", |seen| {
        let owns_none = |_, memory: &Option<Consumer>| {
            memory.as_ref().is_some_and(|consumer| Partitions::of(&consumer.positions).is_empty())
        };
        seen.changed(owns_none).filter(|owns_none| *owns_none)?;
        seen.actor().map(Bindings::node)
    }),
    Fact::milestone(
        "group-settled",
        "In generation {generation}, {working} consumers have partitions, and {idle} have none.",
        |seen| {
            let group = coordinator(seen).filter(|_| is_settled(seen))?;
            let idle =
                members(seen).filter(|(_, member)| Partitions::of(&member.positions).is_empty());
            let idle = Vec::from_iter(idle.map(|(node, _)| node));
            let working = group.members.len() - idle.len();
            let count = idle.len();
            let about = Bindings::nodes(idle).with("generation", group.generation);
            Some(about.with("working", working).with("idle", count))
        },
    ),
    Fact::detail(
        "all-moving",
        "Each partition's offset has moved since the last overrun.",
        |seen| {
            let partitions = coordinator(seen)?.ends.len();
            seen.ghost().moving[..partitions].iter().all(|moves| *moves).then(Bindings::default)
        },
    ),
    Fact::milestone(
        "back-at-work",
        "Node {node} is back in a group of {members}, and {stopped} others had to stop meanwhile.",
        |seen| {
            let absence = seen.ghost().absence.as_ref()?;
            let about = Bindings::node(absence.node).with("members", absence.members_after?);
            Some(about.with("stopped", absence.stopped.len()))
        },
    ),
    Fact::milestone(
        "rebalance-missed",
        "The rebalance times out, and the coordinator removes node {node}.",
        |seen| {
            let Choice::Fire(timer) = seen.step().choice else { return None };
            let late = before(seen)?.members.iter().find(|member| !member.has_rejoined)?;
            (timer.code == Timer::Rebalance.code()).then(|| Bindings::node(late.node))
        },
    ),
];

fn handled(seen: &Seen<'_>) -> Option<Record> {
    if let News::Handled(record) = seen.ghost().news? { Some(record) } else { None }
}

fn about(bindings: Bindings, record: Record) -> Bindings {
    bindings.with("partition", record.partition).with("offset", record.offset)
}

/// The coordinator before a step of its own.
fn before<'a>(seen: &Seen<'a>) -> Option<&'a Coordinator> {
    seen.acted()?.before.stable.coordinator()
}
