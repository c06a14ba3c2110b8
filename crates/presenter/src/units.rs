//! A stored number as a reader sees and types it.

use engine::sim::{ParamKind, ParamSpec};
use scenario::export::value_in_words;
use scenario::words::thousands;

/// What a number is measured in.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Unit {
    /// What the page's logic goes by.
    pub kind: UnitKind,
    /// What stands behind the number.
    pub label: &'static str,
}

/// The units that the page treats differently.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum UnitKind {
    /// A bare number.
    #[default]
    None,
    /// A number of things, such as nodes.
    Count,
    /// A share of a hundred.
    Percent,
    /// Time in seconds.
    Seconds,
    /// Work that arrives, by the second.
    PerSecond,
    /// The same by the minute, so that slow rates are whole numbers too.
    PerMinute,
    /// One that is only ever printed.
    Other,
}

/// An algorithm declares a unit by its label, in a released type. This is the one place that reads it.
const KINDS: [(UnitKind, &[&str]); 7] = [
    (UnitKind::None, &[""]),
    (UnitKind::Percent, &["%"]),
    (UnitKind::Seconds, &["s"]),
    (UnitKind::PerSecond, &["a second", "per s", "pages/s"]),
    (UnitKind::PerMinute, &["a minute"]),
    (
        UnitKind::Count,
        &[
            "attempts",
            "bits",
            "blocks",
            "bytes",
            "calls",
            "commands",
            "copies",
            "counters",
            "entries",
            "events",
            "keys",
            "members",
            "nodes",
            "requests",
            "rounds",
            "rows",
            "servers",
            "statements",
            "threads",
            "writes",
        ],
    ),
    (
        UnitKind::Other,
        &["ms", "ppm", "bytes/s", "a node", "a server", "at a time", "times as often"],
    ),
];

impl Unit {
    /// The unit with this label. One that the page doesn't know is printed as it is.
    pub fn labeled(label: &'static str) -> Self {
        Unit { kind: known_kind(label).unwrap_or(UnitKind::Other), label }
    }

    /// The unit in which a param is stored.
    pub fn of_param(spec: &ParamSpec) -> Self {
        match spec.kind {
            ParamKind::Range { unit, .. } => Unit::labeled(unit),
            ParamKind::Choice(_) | ParamKind::Toggle | ParamKind::Rule(_) => Unit::default(),
        }
    }

    /// Whether it measures how fast work arrives.
    pub fn is_rate(self) -> bool {
        matches!(self.kind, UnitKind::PerSecond | UnitKind::PerMinute)
    }

    /// How Settings shows a value that is stored in this unit, and in which unit.
    pub fn displayed(self) -> (NumberFormat, Unit) {
        if self.kind == UnitKind::PerMinute {
            (NumberFormat::PerSecond, Unit { kind: UnitKind::PerSecond, label: "a second" })
        } else {
            (NumberFormat::Number, self)
        }
    }

    /// The stored value of what was typed into a field with this unit: `300 000`, `45000ms`, or `5 min`.
    pub fn read(self, format: NumberFormat, typed: &str) -> Option<i64> {
        let typed = typed.trim();
        let typed = typed
            .strip_suffix(self.label)
            .filter(|_| seconds_in(self.label).is_none())
            .unwrap_or(typed);
        let number = typed.trim_end_matches(char::is_alphabetic);
        let unit = &typed[number.len()..];
        let number = without_gaps(number.trim_end())?;
        if unit.is_empty() || unit == self.label {
            return format.value(&number);
        }

        let millionths = NumberFormat::Seconds.value(&number)? as f64;
        let own = millionths * seconds_in(unit)? / seconds_in(self.label)?;
        format.value(&NumberFormat::Seconds.text(own.round() as i64))
    }

    /// What stands behind this value. A plural is left out behind 1: the setting's name says the rest.
    pub fn label_for(self, value: i64) -> &'static str {
        if self.kind == UnitKind::Count && value == 1 { "" } else { self.label }
    }
}

/// What a unit of time is worth.
fn seconds_in(unit: &str) -> Option<f64> {
    Some(match unit {
        "ms" => 0.001,
        "s" | "sec" | "second" | "seconds" => 1.0,
        "min" | "minute" | "minutes" => 60.0,
        "h" | "hour" | "hours" => 3_600.0,
        _ => return None,
    })
}

/// A number without the spaces, underscores, or apostrophes between its thousands. `None` if one stands elsewhere.
fn without_gaps(number: &str) -> Option<String> {
    let groups = Vec::from_iter(number.split([' ', '\u{a0}', '\u{202f}', '_', '\'', '\u{2019}']));
    let has_three = |group: &&str| group.bytes().take_while(u8::is_ascii_digit).count() == 3;
    groups.iter().skip(1).all(has_three).then(|| groups.concat())
}

fn known_kind(label: &str) -> Option<UnitKind> {
    KINDS.iter().find(|(_, labels)| labels.contains(&label)).map(|(kind, _)| *kind)
}

/// How a stored number is shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum NumberFormat {
    /// As it is.
    #[default]
    Number,
    /// In percent; it is stored in parts per million.
    Percent,
    /// By the second; it is stored by the minute.
    PerSecond,
    /// In milliseconds; it is stored in microseconds.
    Milliseconds,
    /// In seconds; it is stored in microseconds.
    Seconds,
}

impl NumberFormat {
    /// The stored units in one that is shown, and the decimals that tell two of them apart.
    fn scale(self) -> (f64, usize) {
        match self {
            NumberFormat::Number => (1.0, 0),
            NumberFormat::Percent => (10_000.0, 4),
            NumberFormat::PerSecond => (60.0, 2),
            NumberFormat::Milliseconds => (1_000.0, 3),
            NumberFormat::Seconds => (1_000_000.0, 6),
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

    /// The stored value of what was typed, such as `1,200`, `12.5`, or `12,5`. `None` if it is no
    /// number, or finer than can be stored.
    pub fn value(self, typed: &str) -> Option<i64> {
        // `1,200` can be read both ways. The page itself writes it for thousands, but hardly any share
        // or moment is that large.
        let marks = match self {
            NumberFormat::Percent | NumberFormat::Seconds if !typed.contains('.') => [',', '.'],
            _ => ['.', ','],
        };
        let number = marks.into_iter().find_map(|mark| with_decimal_mark(typed, mark))?;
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

/// The number, if this is its decimal mark and the other mark stands only between thousands.
fn with_decimal_mark(typed: &str, mark: char) -> Option<f64> {
    let (whole, decimals) = typed.split_at(typed.find(mark).unwrap_or(typed.len()));
    let mut groups = whole.trim_start_matches(['-', '+']).split(['.', ',']);
    let first = groups.next()?;
    let can_lead = (1..=3).contains(&first.len()) && !first.starts_with('0');
    if !groups.all(|group| can_lead && group.len() == 3) {
        return None;
    }
    (whole.replace(['.', ','], "") + &decimals.replace(mark, ".")).parse().ok()
}

/// A param's value as Settings shows it: "300 a second".
pub fn param_in_words(spec: &ParamSpec, value: i64) -> String {
    let unit = Unit::of_param(spec);
    let is_number = matches!(spec.kind, ParamKind::Range { .. });
    if !is_number || unit.kind == UnitKind::Percent {
        return value_in_words(Some(spec), value);
    }

    let (format, unit) = unit.displayed();
    format!("{} {}", format.in_words(value), unit.label_for(value)).trim_end().to_owned()
}

/// The round values at which a slider stops, if its range spans orders of magnitude. On an even
/// track, the small values would share one pixel. Empty for any other range.
pub fn round_stops(min: i64, max: i64, step: i64) -> Vec<i64> {
    const TENTHS: [i64; 14] = [10, 12, 15, 20, 25, 30, 35, 40, 45, 50, 60, 70, 80, 90];
    let mut stops = Vec::new();
    if min < 0 || step != 1 || max < 1_000 || max / 50 < min {
        return stops;
    }

    stops.push(min);
    for power in 0..=max.ilog10() {
        for tenths in TENTHS {
            let stop = tenths.saturating_mul(10_i64.pow(power)) / 10;
            if stops.last() < Some(&stop) && (max / 10_000..max).contains(&stop) {
                stops.push(stop);
            }
        }
    }
    stops.push(max);
    stops
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wide_slider_stops_at_small_and_at_large_round_values() {
        let records = round_stops(1, 1_000, 1);
        assert_eq!(records[..11], [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 12]);
        assert!(records.contains(&500) && records.ends_with(&[900, 1_000]));

        let interval = round_stops(1_000, 600_000, 1);
        assert!([6_000, 10_000, 45_000, 300_000].iter().all(|ms| interval.contains(ms)));
        assert!(interval.len() < 50 && interval.is_sorted(), "{interval:?}");
        assert!(round_stops(1, 100, 1).is_empty() && round_stops(1_000, 5_000, 1).is_empty());
    }

    #[test]
    fn what_is_shown_reads_back_as_what_is_stored() {
        for number_format in [
            NumberFormat::Number,
            NumberFormat::Percent,
            NumberFormat::PerSecond,
            NumberFormat::Milliseconds,
        ] {
            for value in (0..700).chain([18_000, 1_000_000]) {
                assert_eq!(
                    number_format.value(&number_format.text(value)),
                    Some(value),
                    "{number_format:?}"
                );
                assert_eq!(
                    number_format.value(&number_format.in_words(value)),
                    Some(value),
                    "{number_format:?}"
                );
            }
        }
        assert_eq!(NumberFormat::PerSecond.value("300"), Some(18_000));
        assert_eq!(NumberFormat::Milliseconds.in_words(1_200_500), "1,200.5");
    }

    #[test]
    fn the_unit_of_every_param_has_a_kind() {
        let entries = topics::TOPICS.iter().flat_map(|topic| topic.algorithms);
        let specs = entries.flat_map(|entry| entry.algorithm.params());
        let labels = specs.map(|spec| Unit::of_param(spec).label);
        let unknown = Vec::from_iter(labels.filter(|label| known_kind(label).is_none()));
        assert_eq!(unknown, [""; 0], "add these to KINDS");
    }

    #[test]
    fn a_comma_is_a_decimal_mark_unless_it_can_separate_thousands() {
        for (format, typed, value) in [
            (NumberFormat::Percent, "0,5", Some(5_000)),
            (NumberFormat::Percent, ",5", Some(5_000)),
            (NumberFormat::Percent, "12,345", Some(123_450)),
            (NumberFormat::Seconds, "1,612", Some(1_612_000)),
            (NumberFormat::Seconds, "1.612", Some(1_612_000)),
            (NumberFormat::PerSecond, "2,5", Some(150)),
            (NumberFormat::Milliseconds, "0,500", Some(500)),
            (NumberFormat::Milliseconds, "-0,500", Some(-500)),
            (NumberFormat::Milliseconds, "1,25", Some(1_250)),
            (NumberFormat::Milliseconds, "1200,125", Some(1_200_125)),
            (NumberFormat::Milliseconds, "1.200,5", Some(1_200_500)),
            (NumberFormat::Milliseconds, "1,200.5", Some(1_200_500)),
            (NumberFormat::Milliseconds, "1,200", Some(1_200_000)),
            (NumberFormat::Milliseconds, "1.200", Some(1_200)),
            (NumberFormat::Number, "1,000", Some(1_000)),
            (NumberFormat::Milliseconds, "1,2,3", None),
            (NumberFormat::Milliseconds, "1,2.5", None),
            (NumberFormat::Milliseconds, "1.2,5", None),
            (NumberFormat::Milliseconds, ",", None),
        ] {
            assert_eq!(format.value(typed), value, "{typed} as {format:?}");
        }
    }

    #[test]
    fn a_time_may_be_typed_in_any_unit_and_with_gaps() {
        let read = |typed| Unit::labeled("ms").read(NumberFormat::Number, typed);
        for typed in ["5 min", "300 s", "300 000", "300_000", "300,000", "3e5", "300000ms"] {
            assert_eq!(read(typed), Some(300_000), "{typed}");
        }
        for typed in ["30 0", "5 days", "0.0001 s", "min"] {
            assert_eq!(read(typed), None, "{typed}");
        }
        assert_eq!(Unit::labeled("ms").read(NumberFormat::Milliseconds, "1,5 s"), Some(1_500_000));
        assert_eq!(Unit::labeled("s").read(NumberFormat::Number, "2000 ms"), Some(2));
        assert_eq!(
            Unit::labeled("a second").read(NumberFormat::PerSecond, "2 a second"),
            Some(120)
        );
        assert_eq!(Unit::labeled("nodes").read(NumberFormat::Number, "5 s"), None);
    }

    #[test]
    fn nothing_is_taken_for_another_number() {
        for typed in ["0,5", "0,500", "1,5", "2.5", "", "ten", "NaN", "inf", "1e30"] {
            assert_eq!(NumberFormat::Number.value(typed), None, "{typed}");
        }
        assert_eq!(NumberFormat::PerSecond.value("0.001"), None);
    }
}
