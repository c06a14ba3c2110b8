//! What the reader has chosen to compare, and what the page offers first.

use super::review::Asking;
use super::thousand::Asked;
use crate::run::Run;
use crate::units::param_in_words;
use engine::sim::tuning::{Changed, ParamRange, Settings};
use engine::sim::{Choice, Intervention, ParamKind, ParamSpec, Timeline, World};
use scenario::compare::Difference;
use std::cmp::Reverse;
use std::rc::Rc;

/// What the reader has chosen to compare, and what came of it.
#[derive(Clone, PartialEq, Default)]
pub struct Compare {
    /// The chosen difference; `None` uses the page's default.
    pub difference: Option<Difference>,
    /// The index of the selected metric.
    pub figure: usize,
    /// What was measured last.
    pub asked: Option<Rc<Asked>>,
    /// What was reviewed last.
    pub review: Option<Rc<Asking>>,
}

/// The difference that the page offers first: a rule switched, or whatever there is to switch, or
/// another seed.
pub fn first_difference(run: &Run) -> Difference {
    let timeline = run.timeline();
    let specs = timeline.setup().algorithm.params();
    if run.scenario.params.customers().is_some()
        && let Some(difference) = first_number(&timeline)
    {
        return difference;
    }
    // A rule that is off is most likely what the run is about.
    let rules = (0u16..).zip(specs).filter(|(_, spec)| spec.protects().is_some());
    let rule = rules.min_by_key(|(index, _)| last_value(&timeline, *index));
    let switch =
        rule.or_else(|| (0u16..).zip(specs).find(|(_, spec)| spec.kind == ParamKind::Toggle));
    match switch {
        Some((index, _)) => Difference::Param { index, value: 1 - last_value(&timeline, index) },
        None => Difference::Seed(run.scenario.seed.wrapping_add(1)),
    }
}

/// A design review is about a number: the algorithm's range, or else the last of its main settings that
/// is no duration.
fn first_number(timeline: &Timeline) -> Option<Difference> {
    let algorithm = timeline.setup().algorithm;
    let specs = algorithm.params();
    if let Some(range) = algorithm.tuning().range {
        let ends = (last_value(timeline, range.least), last_value(timeline, range.most));
        return Some(moved_range(
            specs,
            range,
            ends,
            proposed(&specs[usize::from(range.least)], ends.0),
        ));
    }

    let replaced = algorithm.store()?.replaced;
    let main = algorithm.tuning().main.iter().filter(|name| !replaced.contains(name));
    let main = main.filter_map(|name| (0u16..).zip(specs).find(|(_, spec)| spec.name == *name));
    let (index, spec) =
        main.min_by_key(|(index, spec)| (spec.name.ends_with("_ms"), Reverse(*index)))?;
    let now = last_value(timeline, index);
    let candidates = [now - 1, now + 1, proposed(spec, now)].into_iter();
    let candidates = candidates.skip(if spec.name.ends_with("_ms") { 2 } else { 0 });
    let mut differences = candidates
        .filter(|value| spec.admits(*value))
        .map(|value| Difference::Param { index, value });
    differences.find(|difference| check_difference(timeline, *difference).is_ok())
}

/// The value that the page proposes for a number: twice the present one, or else an end of its scale.
pub fn proposed(spec: &ParamSpec, now: i64) -> i64 {
    let ParamKind::Range { min, max, .. } = spec.kind else { return now };
    let candidates = [now.saturating_mul(2), max, min].into_iter();
    candidates.filter(|value| spec.admits(*value)).find(|value| *value != now).unwrap_or(now)
}

/// A range whose lower end has moved from the first of these `ends` to `least`. The upper end keeps its
/// proportion as far as its scale allows, or its distance if the range began at 0.
pub fn moved_range(
    specs: &[ParamSpec],
    range: ParamRange,
    (from, to): (i64, i64),
    least: i64,
) -> Difference {
    let most = (to * least).checked_div(from).unwrap_or(to + least).max(least);
    let most = match specs[usize::from(range.most)].kind {
        ParamKind::Range { max, .. } => most.min(max),
        _ => most,
    };
    Difference::Range([(range.least, least), (range.most, most)])
}

/// "Election timeout: 1 s to 2 s"; `None` if the algorithm has no range.
pub fn range_in_words(world: &World) -> Option<String> {
    let range = world.algorithm().tuning().range?;
    let end = |index: u16| {
        param_in_words(&world.algorithm().params()[usize::from(index)], world.params().value(index))
    };
    Some(format!("{}: {} to {}", range.label, end(range.least), end(range.most)))
}

/// Refuses a difference whose run makes no sense: with an inverted range, or with a value that Settings
/// would refuse.
pub fn check_difference(timeline: &Timeline, difference: Difference) -> Result<(), String> {
    let setup = timeline.setup();
    let tuning = setup.algorithm.tuning();
    let mut settings = Settings::new(setup.nodes, setup.params.clone());
    for (index, value) in difference.params() {
        settings.params.set(index, value);
    }

    for (index, _) in difference.params() {
        if let Some(ParamRange { least, most, .. }) = tuning.range
            && [least, most].contains(&index)
            && settings.params.value(least) > settings.params.value(most)
        {
            let label = |index: u16| setup.algorithm.params()[usize::from(index)].label;
            return Err(format!("“{}” can't be less than “{}”.", label(most), label(least)));
        }
        (tuning.fit)(&mut settings.clone(), Changed::Param(index))?;
    }
    Ok(())
}

/// A param's value after the whole journal, including future entries.
pub fn last_value(timeline: &Timeline, index: u16) -> i64 {
    let set = timeline.branch().journal.iter().rev().find_map(|entry| match &entry.what {
        Intervention::Do(Choice::Param { index: set, value }) if *set == index => Some(*value),
        _ => None,
    });
    set.unwrap_or_else(|| timeline.clock().world().params().value(index))
}
