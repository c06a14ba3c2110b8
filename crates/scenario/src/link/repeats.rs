//! One deed on many nodes at once, in about a byte for each node instead of seven. With it, a run in
//! which 300 nodes crash still fits into a link.

use super::RawEntry;
use engine::sim::{Choice, Intervention, NodeId, limits};
use serde::{Deserialize, Serialize};

/// Shorter series are written out, so the links of small clusters stay as they were.
const SERIES_MIN: usize = 32;

/// The same deed again, at the same moment, on nodes with higher ids. Field order is the format.
#[derive(Serialize, Deserialize)]
pub struct Repeat {
    /// The entry that is repeated, by its place in the packed journal.
    entry: u16,
    /// How much higher each node's id is than the one before.
    strides: Vec<u8>,
}

/// The entry that follows `entry` in a series, if it is a deed that can be repeated.
fn successor(entry: &RawEntry, stride: u8) -> Option<RawEntry> {
    let Intervention::Do(choice) = &entry.what else { return None };
    let next = |node: &NodeId| node.0.checked_add(stride.into()).map(NodeId);
    let choice = match choice {
        Choice::Crash(node) => Choice::Crash(next(node)?),
        Choice::Restart(node) => Choice::Restart(next(node)?),
        Choice::Pause(node) => Choice::Pause(next(node)?),
        Choice::Resume(node) => Choice::Resume(next(node)?),
        _ => return None,
    };
    Some(RawEntry {
        later_us: 0,
        after: entry.after.checked_add(1)?,
        what: Intervention::Do(choice),
    })
}

/// The stride from one entry to the next, if they are a series.
fn stride(entry: &RawEntry, next: &RawEntry) -> Option<u8> {
    let (Intervention::Do(one), Intervention::Do(other)) = (&entry.what, &next.what) else {
        return None;
    };
    let stride = u8::try_from(other.actor()?.0.checked_sub(one.actor()?.0)?).ok()?;
    (stride > 0 && successor(entry, stride)? == *next).then_some(stride)
}

/// Leaves only the first entry of each long series in `journal`, and returns the rest.
pub(super) fn pack(journal: &mut Vec<RawEntry>) -> Vec<Repeat> {
    let mut repeats = Vec::new();
    for series in std::mem::take(journal).chunk_by(|entry, next| stride(entry, next).is_some()) {
        match u16::try_from(journal.len()) {
            Ok(entry) if series.len() >= SERIES_MIN => {
                let strides = series.windows(2).filter_map(|pair| stride(&pair[0], &pair[1]));
                repeats.push(Repeat { entry, strides: strides.collect() });
                journal.push(series[0].clone());
            }
            _ => journal.extend_from_slice(series),
        }
    }
    repeats
}

/// Undoes [`pack`]. `None` if the repeats do not fit the journal, or make it too long for a run.
pub(super) fn unpack(journal: &mut Vec<RawEntry>, repeats: &[Repeat]) -> Option<()> {
    for repeat in repeats.iter().rev() {
        if journal.len() + repeat.strides.len() > limits::INTERVENTIONS_MAX {
            return None;
        }
        for (at, stride) in (usize::from(repeat.entry)..).zip(&repeat.strides) {
            journal.insert(at + 1, successor(journal.get(at)?, *stride)?);
        }
    }
    Some(())
}
