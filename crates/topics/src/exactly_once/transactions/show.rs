//! What transactions on a log show: invariants, facts, node views, the topic, and what came of each
//! transfer.

use super::params::{ALL_OR_NOTHING, NOTHING_ABORTED, ONCE, READ_COMMITTED, TRANSFERS};
use super::rules::visible;
use super::{BROKER, Item, Message, Record, Side, Stable, Timer, Transactions, Volatile};
use crate::common::roles;
use engine::sim::sorted::SortedSet;
use engine::sim::{
    Bindings, Broken, Cell, Cluster, EventMark, Exhibit, Fact, Invariant, ItemKind, Items, Layout,
    Ledger, LedgerRow, NodeId, NodeView, Observation, Observe, Params, Role, RoleKind, Tone, Trace,
};

type Seen<'a> = Observation<'a, Transactions>;

const RECORD: ItemKind = ItemKind::new(
    "record",
    "records",
    "Half of a transfer: − is a debit, + a credit. An outline: its transaction is open. Red: it was aborted.",
);

/// "−3" takes money for transfer 3, "+3" brings it.
fn sign(record: Record) -> String {
    match record.side {
        Side::Debit => format!("−{}", record.transfer),
        Side::Credit => format!("+{}", record.transfer),
    }
}

/// A record, and the marker that decides on it.
fn item(record: Record, fate: Option<Item>) -> engine::sim::Item {
    let tone = match fate {
        Some(Item::Commit) => Tone::Good,
        Some(_) => Tone::Bad,
        None => Tone::Pending,
    };
    engine::sim::Item::new(sign(record), tone).settled_if(fate.is_some())
}

/// A half of a transfer.
type Half = (u32, Side);

impl Observe for Transactions {
    const INVARIANTS: &'static [Invariant<Self>] = &[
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
                    format!(
                        "Readers see the {side} of transfer {transfer}, and no {}.",
                        side.other()
                    )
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
    const FACTS: &'static [Fact<Self>] = FACTS;

    fn layout(nodes: u16, _: &Params) -> Layout {
        Layout::columns([1..nodes, 0..1])
    }
    const ITEMS: &'static [ItemKind] = &[RECORD];
    fn holds(cluster: &Cluster<'_, Self>, node: NodeId) -> Vec<Items> {
        let work = cluster.memory(node).and_then(|memory| memory.work.as_ref());
        let unconfirmed = work.map(|work| Items::new(&RECORD, &work.open, |one| item(*one, None)));
        let topic = cluster.disk(node).map_or_else(Vec::new, |disk| fates(&disk.topic));
        let records = topic.into_iter().filter_map(|(one, fate)| match one {
            Item::Record(record) => Some((record, fate)),
            Item::Commit | Item::Abort => None,
        });
        let records: Vec<_> = records.collect();
        let written = Items::last(&RECORD, records.into_iter(), |(one, fate)| item(one, fate));
        vec![unconfirmed.unwrap_or(written)]
    }
    fn carries(message: &Message) -> Vec<Items> {
        match message {
            Message::Produce(record) => vec![Items::new(&RECORD, [*record], |one| item(one, None))],
            _ => Vec::new(),
        }
    }
    fn role(_: &Stable, memory: &Volatile) -> Role {
        match memory {
            Volatile { is_broker: true, .. } => Role::member("broker", "B", Tone::Neutral),
            Volatile { work: Some(_), .. } => Role::leader("producer", "P"),
            Volatile { work: None, .. } => Role::member("standby", "S", Tone::Follower),
        }
    }
    fn epoch(disk: &Stable, memory: &Volatile) -> Option<(&'static str, u64)> {
        let epoch = memory.work.as_ref().map_or(disk.epoch, |work| work.epoch);
        (epoch > 0).then_some(("epoch", epoch.into()))
    }
    const MARKS: &'static str = "Marks on the broker's lane show what it appends to the topic.";
    fn mark(seen: &Seen<'_>) -> Option<EventMark> {
        Some(match seen.changed(|disk, _| &disk.topic)?.last()? {
            Item::Commit => EventMark::new("commit"),
            Item::Abort => EventMark::new("abort"),
            Item::Record(record) => {
                EventMark::default().below(format!("{} {}", record.side, record.transfer))
            }
        })
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(node) else { return NodeView::default() };
        if node == BROKER {
            return NodeView::new(format!("epoch {}, read {}", disk.epoch, disk.offset))
                .disk("epoch", disk.epoch, "The producer's current epoch. Lower ones are refused.")
                .disk("owner", format!("node {}", disk.owner), "The worker that has the work.")
                .disk("offset", disk.offset, "How many transfers count as read.")
                .disk("topic", disk.topic.len(), "Records and markers in the topic.")
                .points_at(disk.owner)
                .countdown(Timer::Session);
        }
        let Some(work) = cluster.memory(node).and_then(|memory| memory.work.as_ref()) else {
            return NodeView::default();
        };
        NodeView::new(format!("epoch {}", work.epoch))
            .memory("epoch", work.epoch, "The epoch that it writes in.")
            .memory("transfers", span(work.first, work.last), "What it carries out.")
            .memory("unconfirmed", work.open.len(), "Records that the broker has not confirmed.")
            .countdown(Timer::Retry)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, _: &(), trace: &Trace) -> Vec<Exhibit> {
        let at_work = roles::intervals(
            cluster.world(),
            trace,
            "Who writes",
            "When each worker thought it owned the work, and in which epoch. Two may overlap.",
            |role| role.kind == RoleKind::Leader,
        );
        vec![topic(cluster).into(), transfers(cluster).into(), Exhibit::Intervals(at_work)]
    }
}

/// "3 to 5", "3", "none"
fn span(first: u32, last: u32) -> String {
    match last - first {
        0 => "none".to_owned(),
        1 => last.to_string(),
        _ => format!("{} to {last}", first + 1),
    }
}

fn never(half: Option<Half>, says: fn(u32, Side) -> String) -> Result<(), Broken> {
    match half {
        None => Ok(()),
        Some((transfer, side)) => Err(Broken { nodes: vec![BROKER], says: says(transfer, side) }),
    }
}

/// What readers see.
fn read(cluster: &Cluster<'_, Transactions>) -> Vec<Record> {
    cluster.disk(BROKER).map_or_else(Vec::new, |disk| visible(&disk.topic, cluster.params()))
}

fn half(record: &Record) -> Half {
    (record.transfer, record.side)
}

fn seen_twice(cluster: &Cluster<'_, Transactions>) -> Option<Half> {
    let mut known = SortedSet::new();
    read(cluster).iter().map(half).find(|half| !known.insert(*half))
}

fn seen_half(cluster: &Cluster<'_, Transactions>) -> Option<Half> {
    let halves: SortedSet<Half> = read(cluster).iter().map(half).collect();
    halves.iter().find(|(transfer, side)| !halves.contains(&(*transfer, side.other()))).copied()
}

fn seen_aborted(cluster: &Cluster<'_, Transactions>) -> Option<Half> {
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
fn fates(topic: &[Item]) -> Vec<(Item, Option<Item>)> {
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

const FACTS: &[Fact<Transactions>] = &[
    Fact::detail("begun", "Node {node} begins a transaction (transfers: {transfers}).", |seen| {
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
        "Node {other} was silent for too long: node {node} takes over, in epoch {epoch}.",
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
            Some(Bindings::node(BROKER).with("transfer", last.transfer))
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
        |seen| produced(seen, |grew, answers| !grew && answers > 0),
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
        "Nodes {node} and {other} both think that the work is theirs.",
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
    Fact::milestone("all-visible", "Readers see all {transfers} transfers.", |seen| {
        let transfers = seen.params().count(TRANSFERS);
        reached(seen, transfers).then(|| Bindings::node(BROKER).with("transfers", transfers))
    }),
];

fn about((transfer, side): Half) -> Bindings {
    Bindings::node(BROKER).with("transfer", transfer).with("side", side)
}

/// This step ended a transaction with such a marker; its last record.
fn marked(seen: &Seen<'_>, marker: Item) -> Option<Record> {
    let acted = seen.acted()?;
    let (was, is) = (&acted.before.stable.topic, &acted.after.stable.topic);
    match (was.last()?, is.get(was.len())?) {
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

/// With this step readers came to see that many transfers.
fn reached(seen: &Seen<'_>, transfers: u32) -> bool {
    let count = |disk: &Stable| visible(&disk.topic, seen.params()).len() / 2;
    let Some(acted) = seen.acted().filter(|acted| acted.node == BROKER) else { return false };
    let wanted = transfers as usize;
    count(&acted.before.stable) < wanted && count(&acted.after.stable) >= wanted
}

/// The most items of the topic that the table shows: the last ones.
const ITEMS_MAX: usize = 12;

/// The topic, item by item, and what readers see of it.
fn topic(cluster: &Cluster<'_, Transactions>) -> Ledger {
    let topic = cluster.disk(BROKER).map_or_else(Vec::new, |disk| fates(&disk.topic));
    let first = topic.len().saturating_sub(ITEMS_MAX);
    let shown = || topic.iter().copied().skip(first);
    let written = |(item, fate): (Item, Option<Item>)| match (item, fate) {
        (Item::Commit, _) => Cell::new("C").hint("commit marker"),
        (Item::Abort, _) => Cell::new("A").hint("abort marker"),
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
        Item::Record(record) if reads_all || fate == Some(Item::Commit) => {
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
fn transfers(cluster: &Cluster<'_, Transactions>) -> Ledger {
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
