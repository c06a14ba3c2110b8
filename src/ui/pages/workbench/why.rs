//! Why a failing run fails: the promise, and the deliveries that lead there.

use crate::lessons::views::Promise;
use crate::scenario::Scenario;
use crate::scenario::words::title;
use crate::sim::sorted::sort_by_key;
use crate::sim::{Choice, Event, PromiseState, Standing, Timeline};
use presenter::controller::story::EVENTS_MAX;

/// The most events that are told beside requests and faults.
const TOLD_MAX: usize = 24;
/// How far the messages are followed back that have directly caused the failing step.
const CHAIN_MAX: usize = 6;

/// The steps to tell, in order, and the promise that fails at `fails_us`.
pub fn explain(scenario: &Scenario, fails_us: u64) -> Option<(Vec<u64>, Option<Promise>)> {
    let mut timeline = Timeline::new(scenario.setup().ok()?, scenario.journal.clone()).ok()?;
    let mut changing = Vec::new();
    while timeline.step_count() < EVENTS_MAX
        && timeline.next_us().is_some_and(|next_us| next_us <= fails_us)
        && timeline.step().ok()?
    {
        let last = timeline.record().trace.last();
        changing.extend(last.filter(|event| has_changed(&timeline, event)).map(|event| event.step));
    }
    timeline.play_to(fails_us.max(timeline.now_us()), 1).ok()?;
    Some((leading(&timeline, changing), timeline.promises().iter().find_map(failing)))
}

/// Whether the last event is a delivery that has changed its node.
fn has_changed(timeline: &Timeline, event: &Event) -> bool {
    let handled = event.actor.and_then(|node| workbench::handled(timeline.clock().world(), node));
    matches!(event.choice(), Some(Choice::Deliver(_)))
        && handled.is_some_and(|handled| !handled.changes.is_empty())
}

/// The direct causes of a wrong answer come first, then the latest changes that it can rest on, and
/// then the latest others. A promise of progress has only those.
fn leading(timeline: &Timeline, mut changing: Vec<u64>) -> Vec<u64> {
    let (trace, mut steps) = (&timeline.record().trace, Vec::new());
    changing.reverse();
    if let Some(violation) = timeline.violations().first() {
        let past = trace.past(violation.step);
        sort_by_key(&mut changing, |step| !past.contains(step));
        let causes = std::iter::successors(Some(violation.step), |step| trace.event(*step)?.cause);
        let is_start = |step: &u64| trace.event(*step).is_none_or(|event| event.time_us == 0);
        steps.extend(causes.take(CHAIN_MAX).filter(|step| !is_start(step)));
    }
    changing.retain(|step| !steps.contains(step));
    steps.extend(changing);
    steps.truncate(TOLD_MAX);
    sort_by_key(&mut steps, |one| *one);
    steps
}

/// The promise in words, if it does not hold.
pub fn failing(state: &PromiseState) -> Option<Promise> {
    let so_far = match state.standing {
        Standing::Broken(_) => "holds",
        Standing::Stuck { why: None } => "is not overdue",
        _ => return None,
    };
    let (mut promise, name) = (Promise::default(), title(state.name));
    promise.broken_by = format!("broken:{}", state.name);
    promise.holds = format!("\u{201c}{name}\u{201d} {so_far}");
    promise.broken = format!("\u{201c}{name}\u{201d} does not hold");
    Some(promise)
}
