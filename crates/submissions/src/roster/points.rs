//! A grade, to the two decimals that Canvas shows.

use crate::account::is_number;
use std::fmt;
use std::str::FromStr;

/// A number of points. It is read with a decimal point or comma, and has to be above 0 then.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Points {
    hundredths: u64,
}

impl Points {
    /// Rounded half up. `all` is not 0.
    pub(super) fn share(self, earned: u64, all: u64) -> Points {
        Points { hundredths: (2 * self.hundredths * earned + all) / (2 * all) }
    }

    /// Whether a cell holds this number, which may be 0.
    pub(super) fn is_written_as(self, cell: &str) -> bool {
        let (whole, fraction) = cell.split_once(['.', ',']).unwrap_or((cell, ""));
        let is_zero = whole == "0" && fraction.bytes().all(|digit| digit == b'0');
        if self.hundredths == 0 { is_zero } else { cell.parse() == Ok(self) }
    }
}

impl FromStr for Points {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let text = text.trim();
        let (whole, fraction) = text.split_once(['.', ',']).unwrap_or((text, "0"));
        let decimals = fraction.trim_end_matches('0');
        // "1,000" may be one or a thousand.
        let is_clear = is_number(fraction) && fraction.len() != 3 && decimals.len() <= 2;

        match format!("{whole}{decimals:0<2}").parse::<u32>() {
            Ok(hundredths @ 1..) if is_clear => Ok(Points { hundredths: hundredths.into() }),
            _ => Err(
                "Give the points for full marks as a number above 0, with at most two decimals."
                    .to_owned(),
            ),
        }
    }
}

impl fmt::Display for Points {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = format!("{}.{:02}", self.hundredths / 100, self.hundredths % 100);
        out.write_str(text.trim_end_matches('0').trim_end_matches('.'))
    }
}
