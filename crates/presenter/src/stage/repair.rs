//! Whether the cluster has been repaired since a promise broke. The picture then tells that as past.

use engine::sim::{Choice, Intervention, NodeId, Status, Timeline};
use lessons::goal;
use lessons::views::{Failure, Promise, failure};

/// Whether a fault has been repaired after this step, and every node and link works now.
pub(super) fn is_repaired_since(step: u64, timeline: &Timeline) -> bool {
    let mut later = goal::deeds(timeline).filter(|(done, _)| *done > step);
    let has_repair = later.any(|(_, entry)| {
        use Choice::{Heal, Mend, Restart, Resume};
        matches!(entry.what, Intervention::Do(Heal | Mend { .. } | Restart(_) | Resume(_)))
    });

    let world = timeline.clock().world();
    let is_up = |node| world.status(NodeId(node)) == Status::Up;
    has_repair && !world.has_cuts() && (0..world.nodes()).all(is_up)
}

/// When the promise on the picture broke, in virtual microseconds, if the cluster has been repaired
/// or has recovered since. Shortfalls and overdue jobs have no such time: they end by themselves.
pub fn broke_before_repair_us(main: Option<&Promise>, timeline: &Timeline) -> Option<u64> {
    let last_of = |fact| timeline.fired().iter().rfind(|fired| usize::from(fired.fact) == fact);
    let recovery = main.and_then(|main| last_of(main.over_at?));
    // This runs in every frame, and most runs have no repair.
    if recovery.is_none() && !is_repaired_since(0, timeline) {
        return None;
    }

    let algorithm = timeline.setup().algorithm;
    let (step, time_us) = match failure(main, timeline)? {
        Failure::Fact => {
            let name = &main?.broken_by;
            let fact = algorithm.facts().iter().position(|fact| fact.name == name)?;
            let last = last_of(fact)?;
            (last.step, last.time_us)
        }
        Failure::Invariant(name) => {
            let index = algorithm.invariants().iter().position(|known| known.name == name)?;
            let mut all = timeline.violations().iter();
            let first = all.find(|violation| usize::from(violation.invariant) == index)?;
            (first.step, first.time_us)
        }
        _ => return None,
    };
    let has_recovered = recovery.is_some_and(|recovery| recovery.step > step);
    (has_recovered || is_repaired_since(step, timeline)).then_some(time_us)
}
