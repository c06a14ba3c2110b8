//! The history of a store's customers.

use super::{KEY, Recorder};
use engine::sim::customers::{Leg, Visit};
use engine::sim::{Choice, Timeline};
use judge::{Action, DataType, History, Value};

pub(super) const DESCRIPTION: &str =
    "The customers' reads and writes of one register. A request that failed has no outcome.";
const MIXED: &str = "Only the customers' requests can be exported, and this run has others too. \
    Reset it, or turn the customers off.";

pub(super) fn history(timeline: &Timeline) -> Result<History, String> {
    // A customer may have read what another request wrote, which a checker would take for a fault.
    if !timeline.clock().world().operations().is_empty() {
        return Err(MIXED.to_owned());
    }

    super::check_length(timeline)?;
    let replay = Timeline::new(timeline.setup().clone(), timeline.journal().to_vec());
    let mut replay = replay.map_err(|error| error.to_string())?;
    let mut recorder = Recorder::default();
    let mut begun = vec![0; timeline.clock().world().places().len()];
    for _ in replay.step_count()..timeline.step_count() {
        replay.step().map_err(|error| error.to_string())?;
        let Some(event) = replay.record().trace.last() else { continue };
        let Some(&Choice::Customer(Visit { place, k, writes, leg })) = event.choice() else {
            continue;
        };

        recorder.now_us = event.time_us;
        let id = (place.into(), k);
        let number = |value: u32| Value::Int(value.into());
        match leg {
            Leg::Sends(_) if k == begun[usize::from(place)] => {
                begun[usize::from(place)] += 1;
                recorder.call(
                    id,
                    KEY,
                    writes.map(number).map_or(Action::Read(Value::Nil), Action::Write),
                );
            }
            Leg::Ends(ending) if !ending.grade.is_failure() => {
                recorder.complete(id, ending.seen.map_or(Value::Nil, number));
            }
            _ => {}
        }
    }
    Ok(recorder.fill(History { data_type: DataType::Register, ..History::default() }))
}
