//! What captions and goals may refer to in a run of transactions on a log.

use super::invariants::{Half, half, seen_aborted, seen_half, seen_twice};
use super::{Seen, span};
use crate::exactly_once::transactions::params::TRANSFERS;
use crate::exactly_once::transactions::rules::visible;
use crate::exactly_once::transactions::{
    BROKER, Item, Message, Record, Side, Stable, Transactions, Volatile,
};
use engine::sim::sorted::SortedSet;
use engine::sim::{Bindings, Fact};

pub const FACTS: &[Fact<Transactions>] = &[
    Fact::detail("begun", "Node {node} begins a transaction for transfer {transfers}.", |seen| {
        let acted = seen.acted()?;
        let work = acted.after.volatile.as_ref()?.work.as_ref()?;
        let before = acted.before.volatile.as_ref()?.work.as_ref();
        let is_new = before.is_none_or(|old| (old.epoch, old.first) != (work.epoch, work.first));
        let transfers = span(work.first, work.last);
        (is_new && work.first < work.last).then(|| {
            Bindings::node(acted.node).with("transfers", transfers).with("epoch", work.epoch)
        })
    }),
    Fact::milestone(
        "handed-over",
        "The broker reassigns node {other}'s work to node {node}, in epoch {epoch}.",
        |seen| {
            let acted = seen.acted()?;
            let (was, is) = (&acted.before.stable, &acted.after.stable);
            let is_new = was.owner != is.owner && was.owner != BROKER;
            is_new.then(|| {
                Bindings::nodes([is.owner, was.owner])
                    .with("node", is.owner)
                    .with("other", was.owner)
                    .with("epoch", is.epoch)
            })
        },
    ),
    Fact::detail("committed", "Everything up to transfer {transfer} is committed.", |seen| {
        let last = marked(seen, Item::Commit)?;
        Some(Bindings::node(BROKER).with("transfer", last.transfer))
    }),
    Fact::milestone(
        "aborted",
        "The open transaction with transfer {transfer} is aborted.",
        |seen| {
            let last = marked(seen, Item::Abort)?;
            Some(Bindings::node(BROKER).with("transfer", last.transfer).with("epoch", last.epoch))
        },
    ),
    Fact::milestone(
        "late-commit",
        "A late message commits a transaction that node {node} is still writing.",
        |seen| {
            marked(seen, Item::Commit)?;
            let owner = seen.disk(BROKER)?.owner;
            let work = seen.memory(owner)?.work.as_ref()?;
            let is_current = work.epoch == seen.disk(BROKER)?.committed;
            (is_current && !work.open.is_empty()).then(|| Bindings::node(owner))
        },
    ),
    Fact::milestone(
        "record-known",
        "The broker has the {side} of transfer {transfer} already, and only confirms it.",
        |seen| {
            let about = produced(seen, |grew, answers| !grew && answers > 0)?;
            // If gaps are allowed, the broker also confirms a record that it has skipped.
            let (_, Message::Produce(record)) = seen.delivered()? else { return None };
            seen.disk(BROKER)?.topic.contains(&Item::Record(*record)).then_some(about)
        },
    ),
    Fact::milestone(
        "gap-refused",
        "The {side} of transfer {transfer} arrives too early and must be resent.",
        |seen| produced(seen, |grew, answers| !grew && answers == 0),
    ),
    Fact::milestone("fenced", "The broker refuses node {node}: epoch {epoch} is over.", |seen| {
        seen.sent().find_map(|(id, message)| match message {
            Message::Fenced(epoch) => Some(Bindings::node(id.to).with("epoch", epoch)),
            _ => None,
        })
    }),
    Fact::milestone(
        "zombie-wrote",
        "Node {node} was replaced, and yet its {side} of transfer {transfer} is in the topic.",
        |seen| {
            let (id, _) = seen.delivered()?;
            let is_zombie = id.from != seen.disk(BROKER)?.owner;
            produced(seen, |grew, _| grew).filter(|_| is_zombie)
        },
    ),
    Fact::holds_for(
        2,
        "two-producers",
        "Workers {node} and {other} both think that the work is theirs.",
        |_, memory: &Volatile| memory.work.is_some(),
    ),
    Fact::milestone("seen-twice", "Readers see the {side} of transfer {transfer} twice.", |seen| {
        seen_twice(seen).map(about)
    }),
    Fact::milestone(
        "seen-half",
        "Readers see the {side} of transfer {transfer}, and not its other half.",
        |seen| seen_half(seen).map(about),
    ),
    Fact::milestone(
        "seen-aborted",
        "Readers saw the {side} of transfer {transfer}, and now it is aborted.",
        |seen| seen_aborted(seen).map(about),
    ),
    Fact::detail("first-visible", "Readers see the first transfer.", |seen| {
        reached(seen, 1).then(|| Bindings::node(BROKER))
    }),
    Fact::milestone("all-visible", "Readers see every transfer, {transfers} in all.", |seen| {
        let transfers = seen.params().count(TRANSFERS);
        reached(seen, transfers).then(|| Bindings::node(BROKER).with("transfers", transfers))
    }),
];

fn about((transfer, side): Half) -> Bindings {
    Bindings::node(BROKER).with("transfer", transfer).with("side", side)
}

/// This step ended a transaction with such a marker; its last record.
pub fn marked(seen: &Seen<'_>, marker: Item) -> Option<Record> {
    let acted = seen.acted().filter(|acted| acted.node == BROKER)?;
    let (was, is) = (&acted.before.stable.topic, &acted.after.stable.topic);
    let place = was.iter().zip(is).take_while(|(old, new)| old == new).count();
    match (was.get(place.checked_sub(1)?)?, is.get(place)?) {
        (Item::Record(last), new) if *new == marker => Some(*last),
        _ => None,
    }
}

/// A record arrived at the broker. `wanted` is told whether the topic grew, and how many answers went
/// out.
fn produced(seen: &Seen<'_>, wanted: fn(bool, usize) -> bool) -> Option<Bindings> {
    let (id, Message::Produce(record)) = seen.delivered()? else { return None };
    let acted = seen.acted()?;
    let grew = acted.after.stable.topic.len() > acted.before.stable.topic.len();
    let is_fenced = seen.sent().any(|(_, answer)| matches!(answer, Message::Fenced(_)));
    (!is_fenced && wanted(grew, seen.sent().count())).then(|| {
        Bindings::nodes([id.from, BROKER])
            .with("node", id.from)
            .with("transfer", record.transfer)
            .with("side", record.side)
    })
}

/// With this step readers came to see both halves of every transfer up to that one.
fn reached(seen: &Seen<'_>, last: u32) -> bool {
    let sees_all = |disk: &Stable| {
        let records = visible(&disk.topic, seen.params());
        if records.len() < 2 * last as usize {
            return false;
        }
        let halves: SortedSet<Half> = records.iter().map(half).collect();
        (1..=last).all(|transfer| {
            halves.contains(&(transfer, Side::Debit)) && halves.contains(&(transfer, Side::Credit))
        })
    };
    let Some(acted) = seen.acted().filter(|acted| acted.node == BROKER) else { return false };
    !sees_all(&acted.before.stable) && sees_all(&acted.after.stable)
}
