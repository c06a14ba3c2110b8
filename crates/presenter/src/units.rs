//! A stored number as a reader sees and types it.

use engine::sim::{ParamKind, ParamSpec};
use scenario::export::value_in_words;
use scenario::words::thousands;

/// The unit in which rates are stored, so that slow ones are whole numbers too.
const PER_MINUTE: &str = "a minute";

/// How a stored number is shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Reads {
    /// As it is.
    #[default]
    Number,
    /// In percent; it is stored in parts per million.
    Percent,
    /// By the second; it is stored by the minute.
    PerSecond,
    /// In milliseconds; it is stored in microseconds.
    Milliseconds,
}

impl Reads {
    /// How Settings shows a param that is stored in this unit, and the unit that it shows.
    pub fn of_unit(unit: &'static str) -> (Self, &'static str) {
        if unit == PER_MINUTE { (Reads::PerSecond, "a second") } else { (Reads::Number, unit) }
    }

    /// The stored units in one that is shown, and the decimals that tell two of them apart.
    fn scale(self) -> (f64, usize) {
        match self {
            Reads::Number => (1.0, 0),
            Reads::Percent => (10_000.0, 4),
            Reads::PerSecond => (60.0, 2),
            Reads::Milliseconds => (1_000.0, 3),
        }
    }

    /// The number without its unit: `12.5`.
    pub fn text(self, value: i64) -> String {
        let (units, decimals) = self.scale();
        let text = format!("{:.decimals$}", value as f64 / units);
        if decimals == 0 {
            return text;
        }
        text.trim_end_matches('0').trim_end_matches('.').to_owned()
    }

    /// The stored value of what was typed, such as `1,200` or `12.5`. `None` if it is no number, or
    /// finer than can be stored.
    pub fn value(self, typed: &str) -> Option<i64> {
        // "0,5" must not be taken for 5.
        let whole = typed.split('.').next()?;
        let groups_thousands = whole.split(',').skip(1).all(|group| group.len() == 3);
        if !groups_thousands || whole.starts_with("0,") {
            return None;
        }

        let number: f64 = typed.replace(',', "").parse().ok()?;
        let value = (number * self.scale().0).round() as i64;
        (self.text(value).parse() == Ok(number)).then_some(value)
    }

    /// The number within a sentence: `1,200.5`.
    pub fn in_words(self, value: i64) -> String {
        let text = self.text(value);
        let (whole, fraction) = text.split_at(text.find('.').unwrap_or(text.len()));
        whole.parse().map_or(text.clone(), |whole| thousands(whole) + fraction)
    }
}

/// A param's value as Settings shows it: "300 a second".
pub fn param_in_words(spec: &ParamSpec, value: i64) -> String {
    match spec.kind {
        ParamKind::Range { unit, .. } if unit != "%" => {
            let (reads, unit) = Reads::of_unit(unit);
            format!("{} {}", reads.in_words(value), unit_of(value, unit)).trim_end().to_owned()
        }
        _ => value_in_words(Some(spec), value),
    }
}

/// A unit that counts things, such as "nodes", is left out behind 1. The label says what they are.
pub fn unit_of(value: i64, unit: &str) -> &str {
    let is_plural = unit.len() > 3 && unit.ends_with('s') && unit.chars().all(char::is_alphabetic);
    if value == 1 && is_plural { "" } else { unit }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_shown_reads_back_as_what_is_stored() {
        for reads in [Reads::Number, Reads::Percent, Reads::PerSecond, Reads::Milliseconds] {
            for value in (0..700).chain([18_000, 1_000_000]) {
                assert_eq!(reads.value(&reads.text(value)), Some(value), "{reads:?}");
                assert_eq!(reads.value(&reads.in_words(value)), Some(value), "{reads:?}");
            }
        }
        assert_eq!(Reads::PerSecond.value("300"), Some(18_000));
        assert_eq!(Reads::Milliseconds.in_words(1_200_500), "1,200.5");
    }

    #[test]
    fn nothing_is_taken_for_another_number() {
        for typed in ["0,5", "0,500", "1,5", "2.5", "", "ten", "NaN", "inf", "1e30"] {
            assert_eq!(Reads::Number.value(typed), None, "{typed}");
        }
        assert_eq!(Reads::PerSecond.value("0.001"), None);
    }
}
