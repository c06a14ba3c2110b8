//! One number as people type it: with a decimal comma, as a fraction, rounded, or in another unit.

use super::Form;
use std::fmt;

/// What a number counts.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unit {
    /// A count or an index.
    Whole,
    Plain,
    Percent,
    Milliseconds,
    Seconds,
    PerSecond,
    Bits,
}

/// The tolerance that forgives only floating-point error.
const EXACT: f64 = 1e-9;

/// Names of units, and how many of the first row's unit each stands for.
type Scales = &'static [(&'static str, f64)];

const TIMES: Scales = &[
    ("s sec second", 1.0),
    ("ms msec millisecond", 1e-3),
    ("us µs μs microsecond", 1e-6),
    ("min minute", 60.0),
    ("h hr hour", 3_600.0),
];
const SIZES: Scales = &[
    ("b bit", 1.0),
    ("b byte", 8.0),
    ("k kb kbit kilobit", 1e3),
    ("kb kilobyte", 8e3),
    ("kb kib", 8_192.0),
    ("m mb mbit megabit", 1e6),
    ("mb megabyte", 8e6),
    ("mb mib", 8_388_608.0),
];

impl Unit {
    fn sign(self) -> &'static str {
        match self {
            Unit::Whole | Unit::Plain => "",
            Unit::Percent => "%",
            Unit::Milliseconds => "ms",
            Unit::Seconds => "s",
            Unit::PerSecond => "per second",
            Unit::Bits => "bits",
        }
    }

    /// How many of this unit the words behind a number may stand for.
    fn factors(self, words: &str) -> Vec<f64> {
        match (self, words) {
            (Unit::Percent, "") => vec![1.0, 100.0],
            (_, "")
            | (Unit::Percent, "%" | "percent")
            | (Unit::PerSecond, "hz" | "rps" | "qps") => {
                vec![1.0]
            }
            (Unit::Plain, "%" | "percent") => vec![0.01],
            (Unit::Milliseconds, _) => scales(TIMES, words).map(|time| time * 1e3).collect(),
            (Unit::Seconds, _) => scales(TIMES, words).collect(),
            (Unit::Bits, _) => scales(SIZES, words).collect(),
            (Unit::PerSecond, _) => {
                let (_, time) = words.rsplit_once(['/', ' ']).unwrap_or_default();
                scales(TIMES, time).map(f64::recip).collect()
            }
            // "3 nodes"
            (Unit::Whole | Unit::Plain, _) if words.chars().all(is_in_words) => vec![1.0],
            _ => Vec::new(),
        }
    }
}

fn is_in_words(sign: char) -> bool {
    sign.is_alphabetic() || sign == ' '
}

fn scales(all: Scales, word: &str) -> impl Iterator<Item = f64> {
    let is_it = move |name: &str| word == name || word.strip_suffix('s') == Some(name);
    all.iter().filter(move |(names, _)| names.split(' ').any(is_it)).map(|(_, scale)| *scale)
}

/// What a unit of time, in lower case, is worth.
pub(super) fn seconds(word: &str) -> Option<f64> {
    scales(TIMES, word).next()
}

/// The right answer to a field for one number.
#[derive(Clone, Copy, Debug)]
pub struct Quantity {
    value: f64,
    unit: Unit,
    /// The share of the value by which an answer may be off.
    tolerance: f64,
    has_sign: bool,
    is_minimum: bool,
}

/// What a typed number may mean: `1,500` has two readings.
#[derive(Clone, Copy)]
pub struct Reading {
    value: f64,
    /// What its last digit is worth, if it has enough digits to pass for rounded. Otherwise 0.
    last_digit: f64,
}

impl Quantity {
    pub fn new(value: f64, unit: Unit) -> Self {
        Quantity { value, unit, tolerance: EXACT, has_sign: true, is_minimum: false }
    }

    pub fn whole(value: i64) -> Self {
        Quantity::new(value as f64, Unit::Whole)
    }

    /// For a formula in which people round on the way.
    pub fn within_percent(self, percent: f64) -> Self {
        Quantity { tolerance: percent / 100.0, ..self }
    }

    /// For the least that is safe, which may be rounded up but not down.
    pub fn at_least(self) -> Self {
        Quantity { is_minimum: true, ..self }
    }

    /// For a distance, which courses count in either direction.
    pub fn with_either_sign(self) -> Self {
        Quantity { has_sign: false, ..self }
    }

    pub(super) fn with(self, value: f64) -> Self {
        Quantity { value, ..self }
    }

    pub(super) fn form(self) -> Form {
        let width = if self.unit == Unit::Whole { 3 } else { 9 };
        Form::Fill { width, unit: self.unit.sign() }
    }

    /// As many as four significant digits take, but a time that must be exact has all.
    fn decimals(self) -> usize {
        let decimals = (3.0 - libm::log10(self.value.abs()).floor()).clamp(0.0, 9.0) as usize;
        let is_exact_time = self.unit == Unit::Milliseconds && self.tolerance == EXACT;
        if is_exact_time { decimals.max(4) } else { decimals }
    }

    pub(super) fn is_among(self, readings: &[Reading]) -> bool {
        // A whole number needs no rounding, so one that is off is another number.
        let is_whole = self.value.fract() == 0.0;
        // An answer that is as precise as the key counts as exact.
        let least = self.value - 0.501 * libm::pow(0.1, self.decimals() as f64);
        readings.iter().any(|reading| {
            if self.is_minimum && reading.value < least {
                return false;
            }
            let value = if self.has_sign { reading.value } else { reading.value.abs() };
            let error = (value - self.value).abs();
            let is_rounded = !is_whole && error < 0.999 * reading.last_digit;
            is_rounded || error <= self.tolerance * self.value.abs()
        })
    }

    /// All that an answer may mean, in this quantity's unit.
    pub(super) fn read(self, answer: &str) -> Result<Vec<Reading>, String> {
        // People show their work: “q = 11”.
        let lower = answer.rsplit('=').next().unwrap_or(answer).trim().to_lowercase();
        let lower = lower.replace(" million", "e6");
        let bare = lower.trim_start_matches("+/-").trim_start_matches("+-");
        let bare = bare.trim_start_matches(['±', '~', '≈', '$', ' ']).trim_end_matches('.');
        // A node of a ring: “N24”.
        let bare = bare.trim_start_matches("node ").trim_start_matches('n');
        let end = bare.rfind(|sign: char| sign.is_ascii_digit()).map_or(0, |last| last + 1);
        let words = bare[end..].trim();

        let numbers = sum(&bare[..end]);
        if numbers.is_empty() {
            return Err(format!("“{answer}” can’t be read as one number. Type it in digits."));
        }
        let factors = self.unit.factors(words);
        if factors.is_empty() {
            return Err(format!("“{words}” is no unit for this field. The number alone will do."));
        }

        let scaled = |factor: f64| {
            numbers.iter().map(move |number| Reading {
                value: number.value * factor,
                last_digit: number.last_digit * factor,
            })
        };
        Ok(factors.into_iter().flat_map(scaled).collect())
    }
}

/// The digits, without a unit.
impl fmt::Display for Quantity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let decimals = self.decimals();
        let text = format!("{:.decimals$}", self.value);
        match decimals {
            0 => f.write_str(&text),
            _ => f.write_str(text.trim_end_matches('0').trim_end_matches('.')),
        }
    }
}

/// What digits or a fraction may mean. A reading with a decimal point comes before one with a comma.
pub(super) fn values(text: &str) -> Vec<f64> {
    fraction(text).iter().map(|reading| reading.value).collect()
}

/// A plus sign may also lead a number, or its exponent.
fn sum(text: &str) -> Vec<Reading> {
    let readings = fraction(text);
    if !readings.is_empty() {
        return readings;
    }

    let terms = text.split('+').map(|term| Some(fraction(term.trim()).first()?.value));
    Vec::from_iter(terms.sum::<Option<f64>>().map(|value| Reading { value, last_digit: 0.0 }))
}

fn fraction(text: &str) -> Vec<Reading> {
    let Some((above, below)) = text.split_once('/') else { return decimal(text) };
    let mut readings = Vec::new();
    for above in decimal(above.trim()) {
        for below in decimal(below.trim()).iter().filter(|below| below.value != 0.0) {
            readings.push(Reading { value: above.value / below.value, last_digit: 0.0 });
        }
    }
    readings
}

fn decimal(text: &str) -> Vec<Reading> {
    ['.', ','].into_iter().filter_map(|point| with_point(text, point)).collect()
}

/// Reads a number whose decimal point is this sign. Other signs may stand between thousands.
fn with_point(text: &str, point: char) -> Option<Reading> {
    let (digits, exponent) = text.split_once('e').unwrap_or((text, "0"));
    let (whole, decimals) = digits.split_once(point).unwrap_or((digits, ""));
    let groups: Vec<&str> = whole.split(['.', ',', ' ', '\'', '\u{2019}', '_']).collect();
    let (first, thousands) = groups.split_first()?;
    let can_lead = first.contains(|sign| matches!(sign, '1'..='9'));
    // India writes 4,80,000.
    let are_lakhs = thousands.split_last().is_some_and(|(last, others)| {
        last.len() == 3 && others.iter().all(|group| group.len() == 2) && !whole.contains('.')
    });
    if thousands.iter().any(|group| !can_lead || (group.len() != 3 && !are_lakhs)) {
        return None;
    }

    let mantissa: i64 = (groups.concat() + decimals).parse().ok()?;
    let power = f64::from(exponent.parse::<i8>().ok()?) - decimals.len() as f64;
    let last_digit = libm::pow(10.0, power);
    let value = mantissa as f64 * last_digit;
    Some(Reading { value, last_digit: if mantissa.unsigned_abs() < 10 { 0.0 } else { last_digit } })
}
