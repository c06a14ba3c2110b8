//! Converts a search result into a journal, so that it can be played, rewound, and shared.
//!
//! Search results have no timestamps, but the clock needs them. The journal therefore switches the
//! clock to manual mode, then spaces the steps far enough apart to watch.

use crate::sim::script::Recorded;
use crate::sim::timeline::Entry;
use crate::sim::{Error, Intervention, Position, limits};

/// A pace at which steps can be followed, in virtual microseconds a step.
pub const PACE_US: u64 = 60_000;

/// Builds a journal from `before` up to the position `from`, followed by `script` at one step every
/// `pace_us`.
///
/// For a world from [`started`](super::started), `before` is empty and `from` is time 0 after one
/// event per node. To continue a timeline, pass its journal and position.
pub fn journal(
    before: &[Entry],
    from: Position,
    script: &[Recorded],
    pace_us: u64,
) -> Result<Vec<Entry>, Error> {
    let mut entries = before.to_vec();
    entries.push(Entry { at: from, what: Intervention::Manual(true) });
    let moments = (1u64..).map(|step| from.time_us.saturating_add(step.saturating_mul(pace_us)));
    entries.extend(script.iter().zip(moments).map(|(recorded, time_us)| Entry {
        at: Position { time_us, after: 0 },
        what: Intervention::Scripted(recorded.choice.clone(), recorded.answers.clone()),
    }));
    if entries.len() > limits::INTERVENTIONS_MAX
        || entries.last().is_some_and(|last| last.at.time_us > limits::TIME_US_MAX)
    {
        return Err(Error::Limit {
            what: "things done to a run",
            max: limits::INTERVENTIONS_MAX as u64,
        });
    }
    Ok(entries)
}
