//! How the second run of a comparison's link differs from the first.

use crate::compare::Difference;
use crate::compare::gesture::Gesture;
use crate::{Invalid, Scenario};
use serde::{Deserialize, Serialize};

/// On the wire. The order of variants and fields is the format, so only append.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(super) enum RawDifference {
    Param { index: u16, value: i64 },
    Algorithm(u8),
    Seed(u64),
}

impl RawDifference {
    /// `None` for a range, or a move that is left out. Those have sections of their own.
    pub fn of(difference: Difference) -> Option<Self> {
        match difference {
            Difference::Param { index, value } => Some(RawDifference::Param { index, value }),
            Difference::Algorithm(algorithm) => Some(RawDifference::Algorithm(algorithm)),
            Difference::Seed(seed) => Some(RawDifference::Seed(seed)),
            Difference::Range(_) | Difference::Without(..) => None,
        }
    }

    pub fn into_difference(self) -> Difference {
        match self {
            RawDifference::Param { index, value } => Difference::Param { index, value },
            RawDifference::Algorithm(algorithm) => Difference::Algorithm(algorithm),
            RawDifference::Seed(seed) => Difference::Seed(seed),
        }
    }
}

/// A move and its repair on the wire, each as the fields of its [`Gesture`].
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(super) struct RawWithout((u64, u16, u16), Option<(u64, u16, u16)>);

impl RawWithout {
    /// `None` for any other difference.
    pub fn of(difference: Difference) -> Option<Self> {
        let Difference::Without(gesture, repair) = difference else { return None };
        let raw = |Gesture { time_us, skip, count }| (time_us, skip, count);
        Some(RawWithout(raw(gesture), repair.map(raw)))
    }

    pub fn into_difference(self) -> Difference {
        let gesture = |(time_us, skip, count)| Gesture { time_us, skip, count };
        Difference::Without(gesture(self.0), self.1.map(gesture))
    }
}

/// Checks that a run can differ from `scenario` in this way.
pub(super) fn validate(difference: Difference, scenario: &Scenario) -> Result<(), Invalid> {
    let is_unknown =
        |(index, _): &(u16, i64)| usize::from(*index) >= scenario.params.values().len();
    if let Some((index, _)) = difference.params().into_iter().find(is_unknown) {
        return Err(Invalid::Param(format!(
            "It compares param number {index}, which this algorithm does not have."
        )));
    }
    if !difference.applies_to(&scenario.journal) {
        return Err(Invalid::Extras("It leaves out a move that its run does not have.".to_owned()));
    }
    difference.other(scenario, &[]).map(drop)
}
