//! The example of "Paxos Made Simple", §3: a leader has failed while its proposals were on their way.
//!
//! ```text
//!   slot              … 134  135  136  137  138  139  140
//!   node 0 knows          ✓                   ✓    ✓        it is about to lead
//!   node 1 accepted       ✓    ●              ●    ●    ●
//!   node 2 accepted       ✓    ●    ●    ●    ●    ●    ●   it led until now
//! ```

use super::params::START;
use super::{Accepted, Stable, Value};
use crate::common::letter::Letter;
use crate::paxos::ballot::Ballot;
use crate::paxos::spec::tally::Slot;
use engine::sim::{NodeId, Params};

const THE_PAPERS_EXAMPLE: usize = 1;
/// Everything up to this slot is chosen, and every node knows.
const EXECUTED: Slot = 134;
/// The ballot of the leader that failed.
const OLD_BALLOT: Ballot = Ballot { number: 1, node: NodeId(2) };
/// The slots that each node has accepted since. The last entry is for all further nodes: what is known
/// to be chosen must have a quorum of any size.
const ACCEPTED: [&[Slot]; 4] =
    [&[138, 139], &[135, 138, 139, 140], &[135, 136, 137, 138, 139, 140], &[138, 139]];
/// Those that the new leader, and the old one, know to be chosen.
const CHOSEN: [&[Slot]; 4] = [&[138, 139], &[], &[138, 139], &[]];

/// The disk of a node at the start of the run.
pub fn disk(params: &Params, node: NodeId) -> Stable {
    if params.choice(START) != THE_PAPERS_EXAMPLE {
        return Stable::default();
    }
    let slots = |of: &[&'static [Slot]; 4]| {
        of.get(node.index().min(3)).copied().unwrap_or_default().iter().copied()
    };
    let accepted = |slot| (slot, Accepted { ballot: OLD_BALLOT, value: value(slot) });
    Stable {
        promised: OLD_BALLOT,
        accepted: slots(&ACCEPTED).map(accepted).collect(),
        highest: OLD_BALLOT.number,
        chosen: slots(&CHOSEN).map(|slot| (slot, value(slot))).collect(),
        discarded: EXECUTED,
    }
}

/// A in slot 135, B in slot 136.
fn value(slot: Slot) -> Value {
    Value::Append(Letter::nth(slot - EXECUTED - 1))
}
