//! What the mixed cluster promises: invariants, liveness, and facts.

use super::params::EVERY;
use super::{NUMBER, Sale, Versions};
use crate::common::timing::TRIES_IN_VAIN;
use crate::eight_fallacies::Trouble;
use engine::sim::{Bindings, Broken, Fact, Invariant, Liveness, NodeId, Transition};

pub const INVARIANTS: &[Invariant<Versions>] = &[
    Invariant {
        name: "same-amount",
        sentence: "Old and new versions read the same amount.",
        check: |_, totals| {
            totals.wrong.never(|(reader, number, total)| {
                let meant = Sale::of(*number).total;
                let says = format!(
                    "Node {reader} reads {total} where the writer of sale {number} meant {meant}."
                );
                Broken { nodes: vec![*reader], says }
            })
        },
    },
    Invariant {
        name: "all-read",
        sentence: "No sale is refused because its reader does not know a field.",
        check: |_, totals| {
            totals.refused.never(|(reader, number)| Broken {
                nodes: vec![*reader],
                says: format!("Node {reader} refuses sale {number}: it does not know a field."),
            })
        },
    },
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "sales-arrive",
    "Sales reach other nodes.",
    // The rest is for a timer that was set before its setting changed.
    |params, _| 2 * params.us(EVERY) + 15_000_000,
    |world| world.ghost::<Versions>().is_none_or(|totals| totals.unread < TRIES_IN_VAIN),
)];

/// What became of all sales.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Totals {
    pub read: u32,
    /// How many sales were sent since one last arrived, up to [`TRIES_IN_VAIN`].
    unread: u32,
    /// Sales that were read otherwise than they were meant: reader, number, total as read.
    pub wrong: Trouble<(NodeId, u32, u32)>,
    /// Reader and number.
    pub refused: Trouble<(NodeId, u32)>,
}

/// What a step had a node read: the node, the sale's number, and its total as read, if it was not
/// refused.
fn read_now(seen: &Transition<'_, Versions>) -> Option<(NodeId, u32, Option<u32>)> {
    let (id, message) = seen.delivered()?;
    let number = message.field(NUMBER)?;
    let last = seen.memory(id.to)?.last;
    let total = last.filter(|(read, _)| *read == number).map(|(_, total)| total);
    Some((id.to, number, total))
}

pub const FACTS: &[Fact<Versions>] = &[
    Fact::milestone(
        "read-wrongly",
        "Node {node} reads {read}, but the writer meant {meant}.",
        |seen| {
            let (reader, number, total) = read_now(seen)?;
            let (read, meant) = (total?, Sale::of(number).total);
            let about = Bindings::node(reader).with("read", read).with("meant", meant);
            (read != meant).then_some(about)
        },
    ),
    Fact::milestone(
        "refused",
        "Node {node} does not know a field of sale {sale} and refuses it.",
        |seen| match read_now(seen)? {
            (reader, number, None) => Some(Bindings::node(reader).with("sale", number)),
            _ => None,
        },
    ),
    Fact::detail("read-rightly", "Node {node} reads {read}, as intended.", |seen| {
        let (reader, number, total) = read_now(seen)?;
        let read = total.filter(|read| *read == Sale::of(number).total)?;
        Some(Bindings::node(reader).with("read", read))
    }),
];

pub fn observe(totals: &mut Totals, seen: &Transition<'_, Versions>) {
    let sent = seen.sent().count() as u32;
    totals.unread =
        if seen.delivered().is_some() { 0 } else { TRIES_IN_VAIN.min(totals.unread + sent) };

    match read_now(seen) {
        None => {}
        Some((reader, number, None)) => totals.refused.note((reader, number)),
        Some((reader, number, Some(total))) => {
            totals.read += 1;
            if total != Sale::of(number).total {
                totals.wrong.note((reader, number, total));
            }
        }
    }
}
