//! What readers of the topic must never see: half a transfer, one twice, or one that was aborted.

use crate::exactly_once::transactions::params::{ALL_OR_NOTHING, NOTHING_ABORTED, ONCE};
use crate::exactly_once::transactions::rules::visible;
use crate::exactly_once::transactions::{BROKER, Item, Record, Side, Transactions};
use engine::sim::sorted::SortedSet;
use engine::sim::{Broken, Cluster, Invariant};

/// A half of a transfer.
pub type Half = (u32, Side);

pub const INVARIANTS: &[Invariant<Transactions>] = &[
    Invariant {
        name: ONCE,
        sentence: "No reader sees a record of a transfer twice.",
        check: |cluster, _| {
            never(seen_twice(cluster), |transfer, side| {
                format!("Readers see the {side} of transfer {transfer} twice.")
            })
        },
    },
    Invariant {
        name: ALL_OR_NOTHING,
        sentence: "A reader sees both records of a transfer, or neither.",
        check: |cluster, _| {
            never(seen_half(cluster), |transfer, side| {
                format!("Readers see the {side} of transfer {transfer}, and no {}.", side.other())
            })
        },
    },
    Invariant {
        name: NOTHING_ABORTED,
        sentence: "No reader sees a record that is aborted.",
        check: |cluster, _| {
            never(seen_aborted(cluster), |transfer, side| {
                format!("Readers saw the {side} of transfer {transfer}, and it was aborted.")
            })
        },
    },
    Invariant {
        name: "none-skipped",
        sentence: "Every transfer that counts as read has been carried out.",
        check: |cluster, _| {
            never(skipped(cluster), |transfer, side| {
                format!("Transfer {transfer} counts as read, and has no committed {side}.")
            })
        },
    },
];

fn never(half: Option<Half>, says: fn(u32, Side) -> String) -> Result<(), Broken> {
    match half {
        None => Ok(()),
        Some((transfer, side)) => Err(Broken { nodes: vec![BROKER], says: says(transfer, side) }),
    }
}

/// What readers see.
pub fn read(cluster: &Cluster<'_, Transactions>) -> Vec<Record> {
    cluster.disk(BROKER).map_or_else(Vec::new, |disk| visible(&disk.topic, cluster.params()))
}

pub fn half(record: &Record) -> Half {
    (record.transfer, record.side)
}

pub fn seen_twice(cluster: &Cluster<'_, Transactions>) -> Option<Half> {
    let mut known = SortedSet::new();
    read(cluster).iter().map(half).find(|half| !known.insert(*half))
}

pub fn seen_half(cluster: &Cluster<'_, Transactions>) -> Option<Half> {
    let halves: SortedSet<Half> = read(cluster).iter().map(half).collect();
    halves.iter().find(|(transfer, side)| !halves.contains(&(*transfer, side.other()))).copied()
}

pub fn seen_aborted(cluster: &Cluster<'_, Transactions>) -> Option<Half> {
    let topic = &cluster.disk(BROKER)?.topic;
    let aborted: Vec<Record> = decided(topic, Item::Abort).collect();
    aborted.first()?;
    read(cluster).iter().find(|record| aborted.contains(record)).map(half)
}

fn skipped(cluster: &Cluster<'_, Transactions>) -> Option<Half> {
    let disk = cluster.disk(BROKER)?;
    let halves: SortedSet<Half> =
        decided(&disk.topic, Item::Commit).map(|one| half(&one)).collect();
    let both = |transfer| [(transfer, Side::Debit), (transfer, Side::Credit)];
    (1..=disk.offset).flat_map(both).find(|half| !halves.contains(half))
}

/// The records that such a marker has decided on.
fn decided(topic: &[Item], marker: Item) -> impl Iterator<Item = Record> {
    fates(topic).into_iter().filter_map(move |fate| match fate {
        (Item::Record(record), fate) if fate == Some(marker) => Some(record),
        _ => None,
    })
}

/// Each item of the topic with the marker that decides on it; `None` while that is open.
pub fn fates(topic: &[Item]) -> Vec<(Item, Option<Item>)> {
    let mut marker = None;
    let backward = topic.iter().rev().map(|item| {
        if !matches!(item, Item::Record(_)) {
            marker = Some(*item).filter(|item| *item != Item::Abandoned);
        }
        (*item, marker)
    });
    let mut fates: Vec<_> = backward.collect();
    fates.reverse();
    fates
}
