//! How the second run of a comparison's link differs from the first.

use crate::compare::Difference;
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
    pub fn of(difference: Difference) -> Self {
        match difference {
            Difference::Param { index, value } => RawDifference::Param { index, value },
            Difference::Algorithm(algorithm) => RawDifference::Algorithm(algorithm),
            Difference::Seed(seed) => RawDifference::Seed(seed),
        }
    }

    pub fn into_difference(self) -> Difference {
        match self {
            RawDifference::Param { index, value } => Difference::Param { index, value },
            RawDifference::Algorithm(algorithm) => Difference::Algorithm(algorithm),
            RawDifference::Seed(seed) => Difference::Seed(seed),
        }
    }

    /// Checks that a run can differ from `scenario` in this way.
    pub fn validate(self, scenario: &Scenario) -> Result<(), Invalid> {
        if let RawDifference::Param { index, .. } = self
            && usize::from(index) >= scenario.params.values().len()
        {
            return Err(Invalid::Param(format!(
                "It compares param number {index}, which this algorithm does not have."
            )));
        }
        self.into_difference().other(scenario, &[]).map(drop)
    }
}
