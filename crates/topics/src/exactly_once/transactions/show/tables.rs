//! The tables of transactions on a log: the topic, and what came of each transfer.

use super::sign;
use crate::exactly_once::transactions::params::READ_COMMITTED;
use crate::exactly_once::transactions::spec::invariants::{fates, half, read};
use crate::exactly_once::transactions::{BROKER, Item, Record, Side, Transactions};
use engine::sim::{Cell, Cluster, Ledger, LedgerRow, Tone};

/// The most items of the topic that the table shows: the last ones.
const ITEMS_MAX: usize = 12;

/// The topic, item by item, and what readers see of it.
pub fn topic(cluster: &Cluster<'_, Transactions>) -> Ledger {
    let topic = cluster.disk(BROKER).map_or_else(Vec::new, |disk| fates(&disk.topic));
    let first = topic.len().saturating_sub(ITEMS_MAX);
    let shown = || topic.iter().copied().skip(first);
    let written = |(item, fate): (Item, Option<Item>)| match (item, fate) {
        (Item::Commit, _) => Cell::new("C").hint("commit marker"),
        (Item::Abort, _) => Cell::new("A").hint("abort marker"),
        (Item::Abandoned, _) => Cell::new("…").tentative().hint("left open until the timeout"),
        (Item::Record(record), fate) => {
            let Record { transfer, side, epoch, .. } = record;
            let (tone, words) = match fate {
                Some(Item::Commit) => (Tone::Good, "committed"),
                Some(_) => (Tone::Bad, "aborted"),
                None => (Tone::Pending, "open"),
            };
            let hint = format!("{side} of transfer {transfer}, epoch {epoch}: {words}");
            let cell = Cell::new(sign(record)).corner(epoch).tone(tone).hint(hint);
            if fate.is_none() { cell.tentative() } else { cell }
        }
    };
    let reads_all = !cluster.params().on(READ_COMMITTED);
    let all = read(cluster);
    let seen = |(item, fate): (Item, Option<Item>)| match item {
        Item::Record(record)
            if (reads_all || fate == Some(Item::Commit)) && all.contains(&record) =>
        {
            let cell = Cell::new(sign(record));
            let times = all.iter().filter(|other| half(other) == half(&record)).count();
            if times > 1 { cell.tone(Tone::Bad).hint("seen more than once") } else { cell }
        }
        _ => Cell::default(),
    };
    Ledger::new(
        "Topic and readers",
        "− is a debit, + a credit, each with its transfer; the small number is the epoch. C and A are the markers of commit and abort.",
    )
    .columns(first..topic.len())
    .rows([
        LedgerRow::new("topic").note("what is written").cells(shown().map(written)),
        LedgerRow::new("readers").note("what they see").cells(shown().map(seen)),
    ])
}

/// The most transfers that the table shows.
const TRANSFERS_MAX: u32 = 12;

/// A column for each transfer: how often readers see its two records, and whether it counts as read.
pub fn transfers(cluster: &Cluster<'_, Transactions>) -> Ledger {
    let (read, offset) = (read(cluster), cluster.disk(BROKER).map_or(0, |disk| disk.offset));
    let last = read.iter().map(|record| record.transfer).max().unwrap_or(0).max(offset);
    let shown = || last.saturating_sub(TRANSFERS_MAX) + 1..=last;
    let cell = |transfer: u32, side: Side| {
        let times = read.iter().filter(|record| half(record) == (transfer, side)).count();
        let hint = format!("{side} of transfer {transfer}: seen {times} times");
        match times {
            0 => Cell::new("–").tone(Tone::Bad).hint(hint),
            1 => Cell::new("✓").tone(Tone::Good).hint(hint),
            _ => Cell::new(format!("{times} ×")).tone(Tone::Bad).hint(hint),
        }
    };
    let is_read =
        |transfer: u32| if transfer <= offset { Cell::new("✓") } else { Cell::default() };
    Ledger::new(
        "Transfers",
        "A column for each transfer. Readers should see one debit and one credit of each.",
    )
    .columns(shown().map(|transfer| format!("#{transfer}")))
    .rows([
        LedgerRow::new("payer")
            .note("debits")
            .cells(shown().map(|transfer| cell(transfer, Side::Debit))),
        LedgerRow::new("payee")
            .note("credits")
            .cells(shown().map(|transfer| cell(transfer, Side::Credit))),
        LedgerRow::new("offset").note("counts as read").cells(shown().map(is_read)),
    ])
}
