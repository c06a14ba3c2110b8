//! What readers of the topic must never see: half a transfer, one twice, or one that was aborted.

use super::params::{ALL_OR_NOTHING, NOTHING_ABORTED, ONCE, READ_COMMITTED};
use super::rules::visible;
use super::{BROKER, Item, Record, Side, Transactions};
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
                format!("Transfer {transfer} counts as read, and readers see no {side}.")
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
    // With this rule on, readers skip them.
    let is_seen = !cluster.params().on(READ_COMMITTED);
    fates(topic).into_iter().find_map(|fate| match fate {
        (Item::Record(record), Some(Item::Abort)) if is_seen => Some(half(&record)),
        _ => None,
    })
}

fn skipped(cluster: &Cluster<'_, Transactions>) -> Option<Half> {
    let halves: SortedSet<Half> = read(cluster).iter().map(half).collect();
    let both = |transfer| [(transfer, Side::Debit), (transfer, Side::Credit)];
    let mut done = (1..=cluster.disk(BROKER)?.offset).flat_map(both);
    done.find(|half| !halves.contains(half))
}

/// Each item of the topic with the marker that decides on it; `None` while that is open.
pub fn fates(topic: &[Item]) -> Vec<(Item, Option<Item>)> {
    let mut marker = None;
    let backward = topic.iter().rev().map(|item| {
        if !matches!(item, Item::Record(_)) {
            marker = Some(*item);
        }
        (*item, marker)
    });
    let mut fates: Vec<_> = backward.collect();
    fates.reverse();
    fates
}
