//! The facts of the bank, for captions and goals.

use super::cut::{Crossing, Cut, Sum, disks, sum};
use super::{all_money, coming, is_by_hand};
use crate::distributed_snapshots::bank::params::{MARKER_FIRST, Method, STUCK, method};
use crate::distributed_snapshots::bank::{Account, Bank, Message, Recording};
use engine::sim::{Bindings, Cluster, Fact, NodeId, Observation, list};

pub type Seen<'a> = Observation<'a, Bank>;

pub const FACTS: &[Fact<Bank>] = &[
    Fact::milestone(
        "snapshot-started",
        "Node {node} records {balance}, and starts snapshot {number}.",
        |seen| recorded(seen).filter(|_| seen.delivered().is_none()),
    ),
    Fact::detail(
        "state-recorded",
        "Node {node} records {balance} for snapshot {number}.",
        |seen| recorded(seen).filter(|_| seen.delivered().is_some()),
    ),
    Fact::detail(
        "channel-recorded",
        "Node {node} got {amount} from node {other} that was in flight at the cut, and records it.",
        |seen| {
            let (other, amount) = recorded_channel(seen)?;
            let node = seen.actor()?;
            let about = Bindings::nodes([node, other]).with("node", node);
            Some(about.with("other", other).with("amount", amount))
        },
    ),
    Fact::milestone(
        "snapshot-right",
        "Snapshot {number} is complete, and holds all the money: {sum}.",
        |seen| {
            let (total, money) = totals(seen)?;
            (total == money).then(|| total_says(seen, total, money))
        },
    ),
    Fact::milestone(
        "money-made",
        "Snapshot {number} holds {sum}, which is {difference} more than the bank began with.",
        |seen| {
            let (total, money) = totals(seen)?;
            (total > money).then(|| total_says(seen, total, money))
        },
    ),
    Fact::milestone(
        "money-missing",
        "Snapshot {number} holds {sum}, which is {difference} less than the bank began with.",
        |seen| {
            let (total, money) = totals(seen)?;
            (total < money).then(|| total_says(seen, total, money))
        },
    ),
    Fact::milestone(
        "state-never-was",
        "The accounts never held what snapshot {number} shows: {accounts}.",
        |seen| {
            let cut = seen.ghost();
            let accounts = complete(seen).filter(|_| !cut.is_partial)?.accounts;
            cut.passed.binary_search(&accounts).is_err().then(|| {
                Bindings::default()
                    .with("number", cut.number)
                    .with("accounts", list(accounts, "none"))
            })
        },
    ),
    Fact::milestone(
        "cut-consistent",
        "The cut is consistent. Transfers in flight: {count}.",
        |seen| {
            let (count, amount) = cut_by_hand(seen)?;
            Some(Bindings::default().with("count", count).with("amount", amount))
        },
    ),
    Fact::milestone(
        "two-under-way",
        "The cut is consistent, with two transfers in flight.",
        |seen| (cut_by_hand(seen)?.0 == 2).then(Bindings::default),
    ),
    Fact::milestone(
        "cut-inconsistent",
        "Node {node} got {amount} before the cut that node {other} sent after it.",
        |seen| {
            let Crossing { from, to, amount, .. } = *seen.ghost().backward()?;
            Some(
                Bindings::nodes([to, from])
                    .with("node", to)
                    .with("other", from)
                    .with("amount", amount),
            )
        },
    ),
    Fact::milestone(
        STUCK,
        "Snapshot {number} will never be complete: node {node} waits for a message that nobody will send.",
        |seen| {
            let (cut, method) = (seen.ghost(), method(seen.params()));
            let is_asked =
                cut.number > 0 && method != Method::ByHand && seen.params().on(MARKER_FIRST);
            let may_still_come = |message: &Message| match message {
                Message::Transfer(transfer) => {
                    method == Method::Colors && transfer.color < cut.number
                }
                _ => true,
            };
            // A wipe takes a part of a snapshot that was complete.
            if !is_asked || cut.is_complete {
                return None;
            }
            if seen.messages().any(|(_, message)| may_still_come(message)) {
                return None;
            }
            let waits = |node: &NodeId| {
                let part = seen.disk(*node).and_then(|disk| disk.recording(cut.number));
                part.is_none_or(Recording::is_open)
            };
            let node = seen.ids().find(waits)?;
            Some(Bindings::node(node).with("number", cut.number))
        },
    ),
    Fact::milestone(
        "false-alarm",
        "Snapshot {number} shows nothing in flight, yet an errand is still running.",
        |seen| {
            let is_empty = complete(seen)?.under_way == 0;
            (is_empty && has_errand(seen))
                .then(|| Bindings::default().with("number", seen.ghost().number))
        },
    ),
    Fact::milestone(
        "errand-recorded",
        "Snapshot {number} shows {amount} in flight: the errand is still running.",
        |seen| {
            let amount = complete(seen)?.under_way;
            (amount > 0 && has_errand(seen)).then(|| {
                Bindings::default().with("number", seen.ghost().number).with("amount", amount)
            })
        },
    ),
];

/// What the latest snapshot holds, once it is complete.
fn complete(seen: &Seen<'_>) -> Option<Sum> {
    sum(seen, seen.ghost().number)
}

/// The same beside all money that the bank began with. A cut by hand has no total of its own.
fn totals(seen: &Seen<'_>) -> Option<(u32, u32)> {
    (!is_by_hand(seen)).then_some((complete(seen)?.total(), all_money(seen)))
}

fn total_says(seen: &Seen<'_>, total: u32, money: u32) -> Bindings {
    Bindings::default()
        .with("number", seen.ghost().number)
        .with("sum", total)
        .with("money", money)
        .with("difference", total.abs_diff(money))
}

/// Transfers that were in flight when the cut passed: how many, and how much money. Known once
/// every node has recorded its state.
fn under_way(cluster: &Cluster<'_, Bank>, cut: &Cut) -> Option<(usize, u32)> {
    let is_cut = cut.number > 0 && disks(cluster).all(|disk| disk.latest >= cut.number);
    let arrived = cut.crossings.iter().filter(|crossing| !crossing.is_backward);
    let arrived = arrived.map(|crossing| crossing.amount);
    let amounts = arrived.chain(coming(cluster, cut));
    is_cut.then(|| amounts.fold((0, 0), |(count, sum), amount| (count + 1, sum + amount)))
}

/// What a cut by hand leaves in flight, if it is consistent.
fn cut_by_hand(seen: &Seen<'_>) -> Option<(usize, u32)> {
    let is_consistent = is_by_hand(seen) && seen.ghost().backward().is_none();
    under_way(seen, seen.ghost()).filter(|_| is_consistent)
}

/// Whether an errand is under way that somebody will pass on.
fn has_errand(cluster: &Cluster<'_, Bank>) -> bool {
    cluster
        .messages()
        .any(|(_, message)| matches!(message, Message::Transfer(transfer) if transfer.hops > 0))
}

/// What the node recorded of its own state in this step.
pub fn recording<'a>(seen: &Seen<'a>) -> Option<&'a Recording> {
    let acted = seen.acted()?;
    let (before, after) = (&acted.before.stable, &acted.after.stable);
    after.recording(after.latest).filter(|_| after.latest > before.latest)
}

fn recorded(seen: &Seen<'_>) -> Option<Bindings> {
    let recording = recording(seen)?;
    let about = Bindings::node(seen.actor()?).with("number", recording.number);
    Some(about.with("balance", recording.balance))
}

/// Money that this step added to the state of a channel, and who had sent it.
pub fn recorded_channel(seen: &Seen<'_>) -> Option<(NodeId, u32)> {
    let (id, Message::Transfer(transfer)) = seen.delivered()? else { return None };
    let acted = seen.acted()?;
    let number = seen.ghost().number;
    let held = |disk: &Account| disk.recording(number).map_or(0, Recording::under_way);
    let is_recorded = held(&acted.after.stable) > held(&acted.before.stable);
    is_recorded.then_some((id.from, transfer.amount))
}
