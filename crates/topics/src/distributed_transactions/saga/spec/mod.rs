//! What sagas promise: invariants, liveness, assumptions, and facts.

pub mod past;

use super::message::Message;
use super::params::{ALL_OR_NOTHING, PATIENCE, Request, is_choreographed};
use super::{Id, Phase, STARTER, Saga, Step, StepState};
use crate::common::absence::absent;
use crate::common::timing::{TIMEOUT_TOO_SHORT, TIMERS_FIT, latency_us};
use crate::distributed_transactions::atomic::banks;
use crate::distributed_transactions::atomic::spec::lacks_a_node;
use engine::sim::{
    Acted, Assumption, Bindings, Broken, Choice, Cluster, Commands as _, Fact, Invariant, Liveness,
    NodeId, Observation, Operation, Outcome, Transition, World,
};
use past::Past;

/// The allowed time covers a trip to the last bank and back with messages of up to this long.
const SLOW_US: u64 = 80_000;
const SPENT: &str = "the money that a compensation must take back is spent";

pub type Seen<'a> = Observation<'a, Saga>;

pub const INVARIANTS: &[Invariant<Saga>] = &[
    Invariant {
        name: ALL_OR_NOTHING,
        sentence: "A finished saga has taken effect at all banks, or has left nothing behind.",
        check: |cluster, past| past.all_or_nothing(cluster.nodes()),
    },
    Invariant {
        name: "no-overdraft",
        sentence: "No bank pays out more than there is in its account.",
        check: |cluster, _| {
            let is_below = |id: &NodeId| cluster.disk(*id).is_some_and(|disk| disk.balance < 0);
            let Some(node) = cluster.ids().find(is_below) else { return Ok(()) };
            let says = format!("The account at node {node} is below zero.");
            Err(Broken { nodes: vec![node], says })
        },
    },
];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::durable_disks("Garcia-Molina and Salem 1987: steps and the saga's log are durable")
        .only(&[super::params::ALL_OR_NOTHING, PROGRESS.name]),
    TIMERS_FIT.only(&[PROGRESS.name]),
];

/// What the client of a saga that was undone is told.
pub const UNDONE: &str = "it was undone";

pub const PROGRESS: Liveness = Liveness::new(
    "sagas-end",
    "Every saga ends, done or undone.",
    |params, _| 6 * params.us(PATIENCE) + 2_000_000,
    |world| {
        let begun = world.cluster::<Saga>().disk(STARTER).map_or(0, |disk| disk.last.0);
        world.ghost::<Saga>().is_none_or(|past| past.ended.len() >= begun as usize)
    },
)
.moves_with(&["saga-done", "saga-undone"])
.rightly_refusing(&[UNDONE])
.holding_up_work()
.behind_when(|world| {
    if lacks_a_link(world) {
        return Some("a saga needs every node");
    }
    if cannot_undo(world) {
        return Some(SPENT);
    }
    has_lost_its_event(world).then_some("an event was lost, and nobody resends it")
})
.in_vain_when(&["saga-undone"], &["saga-done"], |world, tries| {
    let is_too_short = world.params().us(PATIENCE) <= tries.slowest_trip_us;
    (tries.count > 0 && is_too_short).then_some(TIMEOUT_TOO_SHORT)
})
.stuck_when(|world| {
    if is_spent(world) {
        return Some(SPENT);
    }
    (latency_us(world, 0) > SLOW_US).then_some("messages are slow, and steps run one at a time")
});

/// Whether the latest saga waits for an event that is neither in flight nor in an outbox.
fn has_lost_its_event(world: &World) -> bool {
    let cluster = world.cluster::<Saga>();
    let latest = cluster.disk(STARTER).and_then(|disk| disk.sagas.get(&disk.last));
    latest.is_some_and(|saga| saga.phase == Phase::Passed)
        && cluster.up().all(|(_, disk, _)| disk.outbox.is_empty())
        && cluster.messages().all(|(_, message)| matches!(message, Message::Ack(_)))
}

/// An orchestrator talks to every bank. Without one, each node talks only to the next.
fn lacks_a_link(world: &World) -> bool {
    if !is_choreographed(world.params()) {
        return lacks_a_node(world);
    }
    (0..world.nodes())
        .any(|node| absent(world, NodeId(node), [NodeId((node + 1) % world.nodes())]).is_some())
}

/// Whether a bank has less than an unfinished saga gave it.
fn is_spent(world: &World) -> bool {
    let is_open = |id| world.ghost::<Saga>().is_some_and(|past| !past.ended.contains_key(id));
    world.cluster::<Saga>().up().any(|(_, disk, _)| {
        let mut done = disk.steps.iter().filter(|(_, step)| step.state == StepState::Done);
        done.any(|(id, step)| step.net > disk.balance && is_open(id))
    })
}

/// Whether a bank is being told to undo a step, and lacks the money for it.
fn cannot_undo(world: &World) -> bool {
    let cluster = world.cluster::<Saga>();
    let lacks_money = |bank, saga| {
        cluster.disk(bank).is_some_and(|disk| {
            let step = disk.steps.get(saga);
            step.is_some_and(|step| step.state == StepState::Done && step.net > disk.balance)
        })
    };
    cluster.up().any(|(_, disk, _)| {
        let is_ordered = disk.sagas.iter().any(|(saga, progress)| {
            matches!(progress.phase, Phase::Back(bank) if lacks_money(bank, saga))
        });
        let is_passed_back = disk.outbox.iter().any(|(saga, (bank, event))| {
            matches!(event, Message::Back(_)) && lacks_money(*bank, saga)
        });
        is_ordered || is_passed_back
    })
}

/// What a client asked of a bank in this step, with the balance that it was told. Banks answer at once.
fn answered<'a>(seen: &Transition<'a, Saga>) -> Option<(&'a Operation, i64)> {
    let Choice::Command { id, node, .. } = seen.step().choice else { return None };
    let operation = seen.operations().iter().rev().find(|operation| operation.id == *id)?;
    match operation.done {
        Some((_, Outcome::Done(balance))) if *node != STARTER => Some((operation, balance)),
        _ => None,
    }
}

/// The saga that a bank has done its step of, and that is not over.
fn under_way(cluster: &Cluster<'_, Saga>, bank: NodeId) -> Option<Id> {
    let starter = cluster.disk(STARTER)?;
    let is_over = |id: &Id| starter.sagas.get(id).is_none_or(|progress| progress.phase.is_over());
    let steps = cluster.disk(bank)?.steps.iter().rev();
    let mut open = steps.filter(|(id, step)| step.state == StepState::Done && !is_over(id));
    open.next().map(|(id, _)| *id)
}

pub const FACTS: &[Fact<Saga>] = &[
    Fact::detail("step-done", "Node {node} has done its step of {saga}.", |seen| {
        came_to(seen, StepState::Done).map(about)
    }),
    Fact::milestone("step-refused", "Node {node} refuses its step of {saga}.", |seen| {
        came_to(seen, StepState::Refused).map(about)
    }),
    Fact::detail("step-undone", "Node {node} has undone its step of {saga}.", |seen| {
        came_to(seen, StepState::Undone).filter(|(_, _, before)| before.is_some()).map(about)
    }),
    Fact::milestone(
        "undone-first",
        "Node {node} is told to undo a step of {saga} that it has not done.",
        |seen| {
            came_to(seen, StepState::Undone).filter(|(_, _, before)| before.is_none()).map(about)
        },
    ),
    Fact::milestone("saga-done", "{saga} is done at all banks, after {writes} writes.", |seen| {
        ended(seen, Phase::Done)
    }),
    Fact::milestone("saga-undone", "{saga} is undone, after {writes} writes.", |seen| {
        ended(seen, Phase::Undone)
    }),
    Fact::milestone(
        "late-request",
        "Node {node} refuses a request that comes after its own compensation.",
        |seen| {
            let (id, Message::Do { id: saga, .. }) = seen.delivered()? else { return None };
            let before = seen.acted()?.before.stable.steps.get(saga)?.state;
            (before == StepState::Undone).then(|| Bindings::node(id.to).with("saga", saga))
        },
    ),
    Fact::detail("balance-told", "Node {node} says that its balance is {balance}.", |seen| {
        let (operation, balance) = answered(seen)?;
        Some(Bindings::node(operation.node).with("balance", balance))
    }),
    Fact::milestone(
        "told-too-early",
        "Node {node} shows a balance of {balance}, with {saga} still under way.",
        |seen| {
            let (operation, balance) = answered(seen)?;
            let saga = under_way(seen, operation.node)?;
            Some(Bindings::node(operation.node).with("balance", balance).with("saga", saga))
        },
    ),
    Fact::milestone(
        "dirty-read",
        "Node {node} undoes a step that a client has seen in its balance.",
        |seen| {
            let (node, id, _) = came_to(seen, StepState::Undone)?;
            seen.ghost()
                .early_reads
                .contains(&(id, node))
                .then(|| Bindings::node(node).with("saga", id))
        },
    ),
    Fact::milestone(
        "undo-failed",
        "Node {node} can't undo its step of {saga}: the money is gone.",
        |seen| {
            let (id, Message::Undo(saga) | Message::Back(saga)) = seen.delivered()? else {
                return None;
            };
            let step = step(seen, id.to, *saga)?;
            (step.state == StepState::Done).then(|| Bindings::node(id.to).with("saga", saga))
        },
    ),
    Fact::milestone("abandoned", "{saga} is half done, and nobody will finish it.", |seen| {
        abandoned(seen)
    }),
    Fact::milestone(
        "step-known",
        "Node {node} has done its step of {saga}, and only answers again.",
        |seen| {
            let (_, Message::Do { id, .. } | Message::Next { id, .. }) = seen.delivered()? else {
                return None;
            };
            let Acted { node, before, after } = seen.acted()?;
            let done = before.stable.steps.get(id).filter(|step| step.state == StepState::Done)?;
            (after.stable.steps.get(id) == Some(done))
                .then(|| Bindings::node(node).with("saga", id))
        },
    ),
];

pub fn step(cluster: &Cluster<'_, Saga>, bank: NodeId, id: Id) -> Option<Step> {
    cluster.disk(bank)?.steps.get(&id).copied()
}

/// The acting bank, and the saga whose step it brought to a state in this step.
fn came_to(seen: &Seen<'_>, wanted: StepState) -> Option<(NodeId, Id, Option<Step>)> {
    let Acted { node, before, after } = seen.acted()?;
    let mut steps = after.stable.steps.iter();
    let state_before = |id: &Id| before.stable.steps.get(id).copied();
    let (id, _) = steps.find(|(id, step)| {
        step.state == wanted && state_before(id).map(|step| step.state) != Some(wanted)
    })?;
    Some((node, *id, state_before(id)))
}

fn about((node, id, _): (NodeId, Id, Option<Step>)) -> Bindings {
    Bindings::node(node).with("saga", id)
}

/// The saga that ended in this step.
fn ended(seen: &Seen<'_>, wanted: Phase) -> Option<Bindings> {
    let Acted { node, before, after } = seen.acted()?;
    let was = |id: &Id| before.stable.sagas.get(id).map(|progress| progress.phase);
    let mut sagas = after.stable.sagas.iter();
    let (id, progress) =
        sagas.find(|(id, progress)| progress.phase == wanted && was(id) != Some(wanted))?;
    let of_banks = banks(seen.nodes()).filter_map(|bank| step(seen, bank, *id));
    let writes = of_banks.map(|step| if step.state == StepState::Undone { 2 } else { 1 });
    let writes = progress.records + writes.sum::<u32>();
    Some(Bindings::node(node).with("saga", id).with("writes", writes))
}

/// Some banks have done their steps, others have not, and nobody goes on with it.
pub(super) fn abandoned(seen: &Cluster<'_, Saga>) -> Option<Bindings> {
    let starter = seen.disk(STARTER)?;
    let all_steps = || banks(seen.nodes()).filter_map(|bank| Some((bank, seen.disk(bank)?)));
    let is_told = |id: Id| {
        let is_about = |message: &Message| match message {
            Message::Do { id: of, .. }
            | Message::Next { id: of, .. }
            | Message::Over { id: of, .. } => *of == id,
            Message::Undo(of) | Message::Back(of) => *of == id,
            _ => false,
        };
        let in_outbox = seen
            .ids()
            .any(|node| seen.disk(node).is_some_and(|disk| disk.outbox.contains_key(&id)));
        in_outbox || seen.messages().any(|(_, message)| is_about(message))
    };
    let is_led_or_over = |id: &Id| {
        starter.sagas.get(id).is_some_and(|progress| progress.is_led || progress.phase.is_over())
    };
    all_steps().find_map(|(bank, disk)| {
        let done = disk.steps.iter().filter(|(_, step)| step.state == StepState::Done);
        let mut half = done.filter(|(id, _)| {
            let is_whole = all_steps().all(|(_, disk)| {
                disk.steps.get(id).is_some_and(|step| step.state == StepState::Done)
            });
            !is_whole && !is_led_or_over(id) && !is_told(**id)
        });
        let (id, _) = half.next()?;
        Some(Bindings::node(bank).with("saga", id))
    })
}

pub fn observe(past: &mut Past, seen: &Transition<'_, Saga>) {
    past.observe(seen);
    if let Some((operation, _)) = answered(seen)
        && matches!(Request::parse(&operation.call), Ok(Request::Read))
        && let Some(saga) = under_way(seen, operation.node)
    {
        past.early_reads.insert((saga, operation.node));
    }
}
