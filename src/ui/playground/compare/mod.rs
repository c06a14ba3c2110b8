//! State and actions for comparisons: a second run in lockstep with the reader's, and a thousand
//! runs in a worker. Rendering is elsewhere.

mod lockstep;
mod other_run;
mod split;
mod thousand;

pub use other_run::OtherRun;
pub use split::SplitView;
pub use thousand::Asked;

use super::Playground;
use super::panels::focus;
use crate::scenario::compare::Difference;
use crate::sim::{Choice, Intervention, ParamKind, Timeline};
use crate::ui::action::Comparing;
use crate::ui::page;
use crate::ui::run::Run;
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

impl Playground {
    pub(super) fn compare(&mut self, comparing: Comparing) {
        if matches!(comparing, Comparing::Begin(_) | Comparing::End | Comparing::OpenOther) {
            // The pressed button is about to disappear, so move the focus.
            focus("tab-compare");
        }
        match comparing {
            Comparing::Differ(difference) => {
                Rc::make_mut(&mut self.compare).difference = Some(difference)
            }
            Comparing::Begin(difference) => {
                self.compare_with(difference);
                page::show_top_of("pg-body");
            }
            Comparing::End => self.other_run = None,
            Comparing::Panels(side) => {
                self.other_run.iter_mut().for_each(|other_run| other_run.shown = side)
            }
            Comparing::OpenOther => {
                let Some(other_run) = self.other_run.take() else { return };
                let mut scenario =
                    other_run.loaded.scenario.capture(&other_run.loaded.timeline.borrow());
                scenario.moment.fingerprint = None;
                self.attempt = None;
                self.open(
                    scenario,
                    "The other run".into(),
                    "This is the run that you compared yours with.".into(),
                );
            }
            Comparing::GoToParting => {
                let parting =
                    self.other_run.as_ref().and_then(|other_run| other_run.watch.parting.as_ref());
                if let Some(time_us) = parting.map(|parting| parting.time_us) {
                    self.travel(|timeline| timeline.seek_time(time_us));
                }
            }
            Comparing::Figure(figure) => Rc::make_mut(&mut self.compare).figure = figure,
            Comparing::Measure(measure, label) => self.measure(measure, label),
            Comparing::Stop => self.stop_counting(),
            Comparing::OpenBar(bar) => self.open_bar(bar),
        }
    }
}
