//! What an experiment's goal still lacks, in words, read from the run itself.

use super::experiment::Attempt;
use crate::narrator::Record;
use engine::sim::Timeline;
use lessons::Experiment;
use lessons::goal::{self, Condition, Goal};
use scenario::export::value_in_words;

/// What has happened this often before the opening goes on all the time, and never comes too early.
const STEADY_TIMES_MIN: usize = 10;

/// What the goal still needs. `None` if it is a search or a history.
pub fn lack(attempt: &Attempt, experiment: &Experiment, timeline: &Timeline) -> Option<String> {
    let names = timeline.clock().world().names();
    if let Some((index, _)) = attempt.standing.excluded {
        return Some(names.within(&attempt.coaching.unless.get(index)?.say));
    }

    let outcome = attempt.objective.outcomes().first()?;
    if let Some(says) = wrong_setting(attempt, outcome, timeline) {
        return Some(says);
    }

    let open = attempt.standing.events.len();
    let condition = outcome.steps.get(open)?;
    // The author's sentence may deny what the reader has seen, if that came too early to count.
    let needed = outcome.steps[..open].iter().filter(|step| *step == condition).count();
    let parsed = Condition::of(condition);
    let events = goal::occurrences(condition, timeline, attempt.since_us);
    let is_steady =
        goal::occurrences(condition, timeline, 0).len() >= events.len() + STEADY_TIMES_MIN;
    let has_happened =
        !is_steady && parsed.deed().is_none() && parsed.later_us() == 0 && events.len() > needed;
    let last = events.last().filter(|_| has_happened);
    let wanted = last
        .and_then(|event| Record::of_condition(condition, event, timeline).own_words(timeline))
        .unwrap_or_else(|| goal::sentence(condition, timeline.setup().algorithm));

    Some(names.within(&match (attempt.coaching.missing.get(open), experiment.steps.get(open)) {
        (Some(says), _) if !has_happened => says.clone(),
        (_, Some(step)) if attempt.coaching.outcome.is_empty() => {
            format!("Still to do: \u{201c}{step}\u{201d}.")
        }
        _ if has_happened => {
            format!("This has to happen once more: \u{201c}{wanted}\u{201d}")
        }
        _ => format!("Still missing: \u{201c}{wanted}\u{201d}"),
    }))
}

/// Names a setting only if nothing else is missing, since finding it may be the reader's task.
fn wrong_setting(attempt: &Attempt, outcome: &Goal, timeline: &Timeline) -> Option<String> {
    let spec = outcome.wrong_param(timeline)?;
    let events_alone = Goal { steps: outcome.steps.clone(), params: Vec::new() };
    events_alone.progress(timeline, attempt.since_us).reached_us?;

    let (_, value) = outcome.params.iter().find(|(name, _)| name == spec.name)?;
    let value = value_in_words(Some(spec), *value);
    Some(format!("The goal needs \u{201c}{}\u{201d} set to {value}.", spec.label))
}
