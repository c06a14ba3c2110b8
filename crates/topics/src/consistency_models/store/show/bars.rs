//! The history as bars that grow while their clients wait.

use crate::common::history_lanes::{CALLS_SHOWN, lanes};
use crate::consistency_models::store::spec::history::reading;
use engine::sim::scene::Lanes;
use engine::sim::{Call, History, Operation, Outcome};

/// The length of a stretch in which no client waits, however long it took.
const IDLE: f64 = 2.0;
/// A wait that takes longer than this makes its bar no longer.
pub const WAIT_US_MAX: u64 = 2_000_000;
/// The lanes are at least this long, so that the first bars keep their places.
const LENGTH_MIN: f64 = 56.0;

/// The last calls of a history. A stretch is as long as the square root of its milliseconds, so
/// that a quick answer can be seen beside a timeout.
pub fn bars(
    history: &History,
    operations: &[Operation],
    now_us: u64,
    is_stale: impl Fn(&Call) -> bool,
) -> Lanes {
    let noted = operations.iter().filter(|operation| {
        reading(operation).is_some() && !matches!(operation.done, Some((_, Outcome::Refused(_))))
    });
    let shown =
        history.calls.iter().zip(noted).skip(history.calls.len().saturating_sub(CALLS_SHOWN));

    // Each moment of the history with its time, and with how it changes the number of open calls.
    let mut moments = vec![(u64::MAX, now_us, 0)];
    for (call, operation) in shown {
        moments.push((call.called, operation.invoked_us, 1));
        let done = call.returned.zip(operation.done.as_ref());
        moments.extend(done.map(|(moment, (done_us, _))| (moment, *done_us, -1)));
    }
    moments.sort_unstable();

    let mut places = Vec::new();
    let mut length = 0.0;
    let mut open = 0;
    let mut last_us = 0;
    for (moment, time_us, change) in moments {
        let waited_ms = time_us.saturating_sub(last_us).min(WAIT_US_MAX) as f64 / 1e3;
        length += if open > 0 { waited_ms.sqrt() } else { IDLE };
        places.push((moment, length));
        open += change;
        last_us = time_us;
    }

    let place = |moment: u64| {
        let found = places.iter().find(|(other, _)| *other == moment);
        found.map_or(0.0, |(_, place)| place / (length + IDLE).max(LENGTH_MIN))
    };
    let ends = |call: &Call| (place(call.called), place(call.returned.unwrap_or(u64::MAX)));
    lanes(history, ends, |(from, until)| from.midpoint(until), is_stale)
}
