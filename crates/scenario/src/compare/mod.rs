//! Two runs side by side: the same seed, the same things done, and one difference. Knows no page.
//!
//! - [`gesture`]: takes entries out of a journal, and puts others in.
//! - [`pair`]: plays both in lockstep and finds where they diverge.

pub mod gesture;
pub mod pair;

use super::{Bookmark, Invalid, Scenario};
use engine::sim::timeline::Entry;
use engine::sim::{Algorithm, Choice, CommandCall, Intervention, Params};
use gesture::{Gesture, without};
use pair::Watch;

/// The one thing in which the other run differs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Difference {
    /// A param or rule is fixed at this value for the whole run.
    Param {
        /// Index into the algorithm's params.
        index: u16,
        /// The value.
        value: i64,
    },
    /// Both ends of a [range](engine::sim::tuning::ParamRange) are fixed for the whole run: the index
    /// and the value of the lower one, then of the upper.
    Range([(u16, i64); 2]),
    /// Another algorithm of the lesson, by index.
    Algorithm(u8),
    /// A different seed.
    Seed(u64),
    /// A move is left out, with its repair if it has one.
    Without(Gesture, Option<Gesture>),
}

/// The other run's scenario, and the interventions that could not be carried over.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Other {
    /// The run.
    pub scenario: Scenario,
    /// Interventions of the first run that have no equivalent in the other.
    pub left_out: Vec<Intervention>,
}

impl Difference {
    /// The params that it fixes, each with its value.
    pub fn params(self) -> Vec<(u16, i64)> {
        match self {
            Difference::Param { index, value } => vec![(index, value)],
            Difference::Range(ends) => ends.into(),
            Difference::Algorithm(_) | Difference::Seed(_) | Difference::Without(..) => Vec::new(),
        }
    }

    /// Builds the other run from `scenario` and its `journal`.
    pub fn other(self, scenario: &Scenario, journal: &[Entry]) -> Result<Other, Invalid> {
        let mut other =
            Scenario { journal: Vec::new(), moment: Bookmark::default(), ..scenario.clone() };
        match self {
            Difference::Param { .. } | Difference::Range(_) => {
                for (index, value) in self.params() {
                    other.params.set(index, value);
                }
            }
            Difference::Seed(seed) => other.seed = seed,
            Difference::Without(..) => {}
            Difference::Algorithm(algorithm) => {
                other.algorithm = algorithm;
                let entry = other.entry()?;
                other.nodes = scenario.nodes.clamp(entry.nodes.0, entry.nodes.2);
                other.params = Params::defaults(entry.algorithm.params());
                other.params.set_customers(scenario.params.customers());
                other.params.set_regions(scenario.params.regions().cloned());
                for (index, value) in (0u16..).zip(scenario.params.values()) {
                    if let Some(index) =
                        same_param(scenario.entry()?.algorithm, entry.algorithm, index, *value)
                    {
                        other.params.set(index, *value);
                    }
                }
            }
        }
        let mut left_out = Vec::new();
        for entry in &without(journal, &|index| self.leaves_out(index, journal)) {
            match self.translate(scenario, &other, &entry.what) {
                Some(what) => other.journal.push(Entry { at: entry.at, what }),
                // Omitted on purpose: this param is the difference between the runs.
                None if self.is_about(&entry.what) => {}
                None => left_out.push(entry.what.clone()),
            }
        }
        other.validate()?;
        Ok(Other { scenario: other, left_out })
    }

    /// Whether a run with this journal can differ so. Only a move that it has can be left out.
    pub fn applies_to(self, journal: &[Entry]) -> bool {
        !matches!(self, Difference::Without(gesture, _) if gesture.range(journal).is_empty())
    }

    fn leaves_out(self, index: usize, journal: &[Entry]) -> bool {
        let Difference::Without(gesture, repair) = self else { return false };
        [Some(gesture), repair]
            .iter()
            .flatten()
            .any(|gesture| gesture.range(journal).contains(&index))
    }

    /// Creates a detector for the point where the runs diverge.
    pub fn watch(self) -> Watch {
        let ignored = self.params().into_iter().map(|(index, _)| index).collect();
        Watch::new(ignored, !matches!(self, Difference::Algorithm(_)))
    }

    /// Whether an intervention sets a param in which the runs differ.
    pub fn is_about(self, what: &Intervention) -> bool {
        let Intervention::Do(Choice::Param { index: turned, .. }) = what else { return false };
        self.params().iter().any(|(index, _)| index == turned)
    }

    /// Translates an intervention from `here` to `there`; `None` if it has no equivalent.
    pub fn translate(
        self,
        here: &Scenario,
        there: &Scenario,
        what: &Intervention,
    ) -> Option<Intervention> {
        if self.is_about(what) {
            return None;
        }
        let Difference::Algorithm(_) = self else { return Some(what.clone()) };
        let (from, to) = (here.entry().ok()?.algorithm, there.entry().ok()?.algorithm);
        let what = match what {
            Intervention::Do(choice) => Intervention::Do(match choice {
                // Message and timer ids mean something else in another algorithm.
                Choice::Deliver(_)
                | Choice::Drop(_)
                | Choice::Duplicate(_)
                | Choice::Tamper(_)
                | Choice::Fire(_) => {
                    return None;
                }
                Choice::Command { id, node, call } => {
                    Choice::Command { id: *id, node: *node, call: same_command(from, to, call)? }
                }
                Choice::Param { index, value } => {
                    Choice::Param { index: same_param(from, to, *index, *value)?, value: *value }
                }
                choice => choice.clone(),
            }),
            Intervention::Network { .. } | Intervention::Manual(_) => what.clone(),
            Intervention::Scripted(..)
            | Intervention::Delay { .. }
            | Intervention::Hold(_)
            | Intervention::Release(_) => return None,
        };
        there.check_intervention(there.entry().ok()?, &what).ok()?;
        Some(what)
    }
}

/// The param of `to` that has the name of a param of `from`, if it may have this value.
fn same_param(from: &dyn Algorithm, to: &dyn Algorithm, index: u16, value: i64) -> Option<u16> {
    let name = from.params().get(usize::from(index))?.name;
    let found = to.params().iter().position(|spec| spec.name == name && spec.admits(value))?;
    u16::try_from(found).ok()
}

/// The call of the command of `to` that has the same name.
fn same_command(
    from: &dyn Algorithm,
    to: &dyn Algorithm,
    call: &CommandCall,
) -> Option<CommandCall> {
    let name = from.commands().get(usize::from(call.command))?.name;
    let command = u16::try_from(to.commands().iter().position(|spec| spec.name == name)?).ok()?;
    Some(CommandCall { command, arguments: call.arguments.clone() })
}
