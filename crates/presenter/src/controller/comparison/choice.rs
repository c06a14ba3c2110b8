//! What the reader has chosen to compare, and what the page offers first.

use super::thousand::Asked;
use crate::run::Run;
use engine::sim::{Choice, Intervention, ParamKind, Timeline};
use scenario::compare::Difference;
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
}

/// The difference that the page offers first: a rule switched, or whatever there is to switch, or
/// another seed.
pub fn first_difference(run: &Run) -> Difference {
    let timeline = run.timeline();
    let specs = timeline.setup().algorithm.params();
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

/// A param's value after the whole journal, including future entries.
pub fn last_value(timeline: &Timeline, index: u16) -> i64 {
    let set = timeline.branch().journal.iter().rev().find_map(|entry| match &entry.what {
        Intervention::Do(Choice::Param { index: set, value }) if *set == index => Some(*value),
        _ => None,
    });
    set.unwrap_or_else(|| timeline.clock().world().params().value(index))
}
