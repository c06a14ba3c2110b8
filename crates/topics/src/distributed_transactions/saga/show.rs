//! What sagas show: how far each is, the accounts, and the facts about both.

use super::message::Message;
use super::params::{ALL_OR_NOTHING, Request, is_choreographed};
use super::past::Past;
use super::{
    Id, Patience, Phase, Progress, STARTER, Saga, Stable, Step, StepState, Volatile, free_play,
    promises,
};
use crate::distributed_transactions::atomic::{banks, layout};
use crate::distributed_transactions::price;
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Seats, Staging};
use engine::sim::{
    Acted, Actor, Assumption, Bindings, Broken, Cast, Cell, Choice, Cluster, Commands as _,
    EventMark, Exhibit, Fact, Figure, Invariant, Layout, Ledger, LedgerRow, Liveness, NodeId,
    NodeView, Observation, Observe, Operation, Outcome, Params, Role, Tone, Trace, Transition,
    Tuning, list,
};

type Seen<'a> = Observation<'a, Saga>;

fn step(cluster: &Cluster<'_, Saga>, bank: NodeId, id: Id) -> Option<Step> {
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

const FACTS: &[Fact<Saga>] = &[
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

impl Observe for Saga {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = &[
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
    const ASSUMPTIONS: &'static [Assumption] = promises::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = &[promises::PROGRESS];
    const FACTS: &'static [Fact<Self>] = FACTS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));

    /// An orchestrator talks to each bank. In a choreography each bank talks to the next.
    fn layout(nodes: u16, params: &Params) -> Layout {
        let next = |node: u16| (NodeId(node), NodeId((node + 1) % nodes));
        let linked = if is_choreographed(params) {
            (0..nodes).map(next).collect()
        } else {
            banks(nodes).map(|bank| (STARTER, bank)).collect()
        };
        Layout { linked: Some(linked), ..layout(nodes) }
    }
    fn cast(_: u16, params: &Params) -> Cast {
        const LED: &[Actor] = &[
            Actor::the("orchestrator", Figure::Coordinator),
            Actor::lettered("bank", Figure::Money),
        ];
        const UNLED: &[Actor] =
            &[Actor::the("starter", Figure::Server), Actor::lettered("bank", Figure::Money)];
        Cast::new(if is_choreographed(params) { UNLED } else { LED })
    }

    fn observe(past: &mut Past, seen: &Transition<'_, Self>) {
        past.observe(seen);
        if let Some((operation, _)) = answered(seen)
            && matches!(Request::parse(&operation.call), Ok(Request::Read))
            && let Some(saga) = under_way(seen, operation.node)
        {
            past.early_reads.insert((saga, operation.node));
        }
    }

    fn role(disk: &Stable, _: &Volatile) -> Role {
        if disk.me == STARTER {
            return match disk.sagas.values().last() {
                Some(Progress { is_led: false, .. }) => {
                    Role::member("only starts", "S", Tone::Neutral)
                }
                _ => Role::leader("in charge", "O"),
            };
        }
        match disk.steps.values().last().map(|step| step.state) {
            None => Role::member("idle", "B", Tone::Follower),
            Some(StepState::Done) => Role::member("step done", "D", Tone::Good),
            Some(StepState::Refused) => Role::member("step refused", "R", Tone::Bad),
            Some(StepState::Undone) => Role::member("step undone", "U", Tone::Pending),
        }
    }
    const MARKS: &'static str = "A mark shows a bank's new balance.";
    fn mark(seen: &Seen<'_>) -> Option<EventMark> {
        seen.changed(|disk, _| disk.balance).map(EventMark::new)
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(node) else { return NodeView::default() };
        if node == STARTER {
            let sagas = disk.sagas.iter().rev().take(SAGAS_MAX);
            let sagas =
                list(sagas.map(|(id, progress)| format!("{id} {}", words(progress.phase))), "none");
            let badge = disk.sagas.iter().next_back();
            let badge =
                badge.map_or_else(String::new, |(id, one)| format!("{id} {}", words(one.phase)));
            let view = NodeView::new(badge).disk(
                "sagas",
                sagas,
                "Each saga's progress, as far as it knows.",
            );
            return view.countdown(Patience(disk.last));
        }
        let steps = disk.steps.iter().rev().take(SAGAS_MAX);
        let steps = steps.map(|(id, step)| format!("{id} {}", step_words(step.state)));
        let outbox = disk.outbox.iter().map(|(id, (to, _))| format!("{id} to node {to}"));
        let view = NodeView::new(format!("${}", disk.balance))
            .disk("balance", disk.balance, "The balance, including steps of unfinished sagas.")
            .disk("steps", list(steps, "none"), "What it has done, so that it does nothing twice.");
        if is_choreographed(cluster.params()) {
            let help = "Events that nobody has acknowledged yet.";
            view.disk("outbox", list(outbox, "empty"), help)
        } else {
            view
        }
    }
    fn staging(_: u16, _: &Params) -> Staging {
        Staging::default().seats(Seats::Inside(116, 56)).has_knobs(true)
    }
    fn scene(cluster: &Cluster<'_, Self>, ghost: &Self::Ghost, _: &Trace, _: u64) -> Scene {
        super::scene::scene(cluster, ghost)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, _: &Past, _: &Trace) -> Vec<Exhibit> {
        vec![
            sagas(cluster).into(),
            accounts(cluster).into(),
            price::table(cluster.nodes() - 1, 1, "Saga").into(),
        ]
    }
}

/// The most sagas that are listed: the latest.
const SAGAS_MAX: usize = 8;

fn words(phase: Phase) -> String {
    match phase {
        Phase::Forward(bank) => format!("awaits node {bank}"),
        Phase::Back(bank) => format!("undoes node {bank}"),
        Phase::Passed => "handed over".to_owned(),
        Phase::Done => "done".to_owned(),
        Phase::Undone => "undone".to_owned(),
    }
}

fn step_words(state: StepState) -> &'static str {
    match state {
        StepState::Done => "done",
        StepState::Refused => "refused",
        StepState::Undone => "undone",
    }
}

/// A row for each saga, a column for each bank.
fn sagas(cluster: &Cluster<'_, Saga>) -> Ledger {
    let last = cluster.disk(STARTER).map_or(0, |disk| disk.last.0);
    let row = |id: Id| {
        let progress = cluster.disk(STARTER).and_then(|disk| disk.sagas.get(&id));
        let note = progress.map_or_else(|| "forgotten".to_owned(), |one| words(one.phase));
        let cell = |bank: NodeId| {
            let Some(step) = step(cluster, bank, id) else { return Cell::default() };
            let tone = match step.state {
                StepState::Done => Tone::Good,
                StepState::Refused => Tone::Bad,
                StepState::Undone => Tone::Pending,
            };
            let hint =
                format!("{id} at node {bank}: {}, {} in all", step_words(step.state), step.net);
            Cell::new(step_words(step.state)).corner(step.net).tone(tone).hint(hint)
        };
        LedgerRow::new(id).note(note).cells(banks(cluster.nodes()).map(cell))
    };
    let first = last.saturating_sub(SAGAS_MAX as u32) + 1;
    Ledger::new(
        "Sagas",
        "A row for each saga, a column for each bank. The small number is what the saga has added to the account so far.",
    )
    .columns(banks(cluster.nodes()).map(|bank| format!("node {bank}")))
    .rows((first..=last).map(|id| row(Id(id))))
}

/// Each bank's balance, and what they add up to.
fn accounts(cluster: &Cluster<'_, Saga>) -> Ledger {
    let balance = |bank: NodeId| cluster.disk(bank).map_or(0, |disk| disk.balance);
    let row = |bank: NodeId| {
        let hint = format!("the balance at node {bank}");
        LedgerRow::new(format!("node {bank}")).cell(Cell::new(balance(bank)).hint(hint))
    };
    let sum: i32 = banks(cluster.nodes()).map(balance).sum();
    Ledger::new(
        "Accounts",
        "The balance of each bank's account. While a saga is under way, they don't add up.",
    )
    .columns(["balance"])
    .rows(banks(cluster.nodes()).map(row))
    .rows([LedgerRow::new("sum").cell(Cell::new(sum).hint("all balances together"))])
}
