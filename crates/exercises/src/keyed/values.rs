//! What stands behind a line's colon: numbers, lists, and amounts with units.

use super::Line;
use crate::Result;
use crate::notation::{Scanner, is_among};
use crate::words::joined;
use std::ops::RangeInclusive;

/// The ways to write each unit, without spaces, and what it is worth. Errors use the first way of
/// the first unit, which is worth 1. An empty way lets a number stand alone.
pub type Units = &'static [(&'static [&'static str], f64)];

pub const MILLISECONDS: Units = &[
    (&["ms", "", "msec", "msecs", "millisecond", "milliseconds"], 1.0),
    (&["s", "sec", "secs", "second", "seconds"], 1e3),
    (&["us", "µs", "μs", "microsecond", "microseconds"], 1e-3),
    (&["min", "mins", "minute", "minutes"], 6e4),
    (&["h", "hr", "hrs", "hour", "hours"], 3.6e6),
];
pub const PER_SECOND: Units = &[
    (
        &["/s", "", "/sec", "/second", "persec", "persecond", "asecond", "hz", "rps", "qps", "pps"],
        1.0,
    ),
    (&["/ms", "perms", "permillisecond"], 1e3),
    (&["/min", "/minute", "permin", "perminute", "aminute"], 1.0 / 60.0),
    (&["/h", "/hr", "/hour", "perhr", "perhour", "anhour"], 1.0 / 3_600.0),
    (&["/day", "perday", "aday"], 1.0 / 86_400.0),
];
/// A bare 0.1 could be 10% or 0.1%, so a share needs its unit.
const SHARE: Units = &[(&["%", "percent"], 1.0), (&["ppm"], 1e-4)];

/// What may follow a number of nodes.
pub const MACHINES: &[&str] =
    &["nodes", "node", "replicas", "replica", "servers", "server", "copies", "generals"];
/// Sizes and multiples, which unlike other nouns change what a number means.
const NO_ARRIVALS: &str = "bit byte octet kbit mbit gbit kbyte mbyte gbyte kb mb gb tb kib mib gib \
    dozen hundred thousand mio mil mln bn lakh percent per an";
/// How the nouns begin that are also written behind a k, M, or G.
const SCALED_NOUNS: [&str; 12] =
    ["req", "pack", "pkt", "job", "mess", "msg", "op", "quer", "trans", "tx", "event", "frame"];
const PREFIXES: [&str; 4] = ["kilo", "mega", "giga", "tera"];

const DAY_MS: f64 = 86_400_000.0;

pub fn ms(us: i64) -> f64 {
    us as f64 / 1e3
}

/// The hour at which “am” or “p.m.” begins.
pub fn half_of_day(word: &str) -> Option<u8> {
    match word.to_ascii_lowercase().replace('.', "").as_str() {
        "am" => Some(0),
        "pm" => Some(12),
        _ => None,
    }
}

impl<'a> Line<'a> {
    /// The same line, for reading only this part of its value.
    pub fn part(&self, value: &'a str) -> Self {
        Line { value, ..*self }
    }

    /// The value without one of these endings, which only repeat what its key says.
    pub fn without(&self, endings: &[&str]) -> Self {
        let lower = self.value.to_ascii_lowercase();
        let bare = endings.iter().find_map(|ending| lower.strip_suffix(ending));
        self.part(self.value[..bare.unwrap_or(&lower).len()].trim_end())
    }

    /// The choice that a word names, in either letter case.
    pub fn one_of(&self, word: &str, choices: &[&'static str]) -> Result<&'static str> {
        let found = choices.iter().find(|choice| choice.eq_ignore_ascii_case(word));
        found.copied().ok_or_else(|| match choices {
            [] => self.error(format!("“{word}” means nothing here.")),
            _ => self.error(format!("write {}, not “{word}”.", joined(choices, " or "))),
        })
    }

    pub fn whole(&self, range: RangeInclusive<i64>) -> Result<i64> {
        let value = self.value;
        let has_thousands = !value.starts_with(['0', ','])
            && value.split(',').skip(1).all(|group| group.len() == 3);
        let digits = if has_thousands { value.replace(',', "") } else { value.to_owned() };

        digits.parse().ok().filter(|number| range.contains(number)).ok_or_else(|| {
            let (number, rest) = split_number(value);
            if !number.is_empty() && !rest.is_empty() {
                return self.error(format!("“{rest}” can’t follow {number} here."));
            }
            let (least, most) = range.into_inner();
            self.error(format!(
                "give a whole number from {least} to {most}, in digits alone, not “{value}”."
            ))
        })
    }

    /// The items of a list, which may stand in brackets. A unit of time stays with its number.
    pub fn items(&self, count: RangeInclusive<usize>) -> Result<Vec<Self>> {
        let inside = |(open, close)| self.value.strip_prefix(open)?.strip_suffix(close);
        let brackets = [('[', ']'), ('{', '}'), ('(', ')'), ('<', '>'), ('⟨', '⟩')];
        let list = brackets.into_iter().find_map(inside).unwrap_or(self.value);

        let has_inner_comma = |word: &str| word.trim_matches(',').contains(',');
        let has_other_separator = list.replace(", ", ",").trim().contains([' ', ';']);
        let has_thousands = !list.starts_with('0')
            && list.split(',').any(|group| group.len() == 3 && group.starts_with('0'));
        if (has_other_separator || has_thousands)
            && let Some(word) = list.split(' ').find(|word| has_inner_comma(word))
        {
            return Err(self.error(format!("“{word}” could be one item or several.")));
        }

        let mut spans: Vec<(usize, usize)> = Vec::new();
        let mut start = 0;
        for word in list.split([' ', ',', ';', '|']) {
            let end = start + word.len();
            match spans.last_mut() {
                _ if matches!(word, "" | "and") => {}
                Some(last)
                    if (worth(MILLISECONDS, word).is_some() || half_of_day(word).is_some())
                        && !list[last.0..].starts_with(char::is_alphabetic) =>
                {
                    last.1 = end
                }
                _ => spans.push((start, end)),
            }
            start = end + 1;
        }

        if !count.contains(&spans.len()) {
            let (least, most) = count.into_inner();
            let wanted =
                if least == most { most.to_string() } else { format!("{least} to {most}") };
            return Err(self.error(format!("give {wanted} of them, not {}.", spans.len())));
        }
        Ok(spans.into_iter().map(|(start, end)| self.part(&list[start..end])).collect())
    }

    pub fn wholes(
        &self,
        count: RangeInclusive<usize>,
        range: RangeInclusive<i64>,
    ) -> Result<Vec<i64>> {
        self.items(count)?.iter().map(|item| item.whole(range.clone())).collect()
    }

    /// Refuses a list of this line that has something twice.
    pub fn distinct<T: PartialEq + std::fmt::Display>(&self, things: Vec<T>) -> Result<Vec<T>> {
        match (0..things.len()).find(|at| things[..*at].contains(&things[*at])) {
            Some(at) => Err(self.error(format!("{} is there twice.", things[at]))),
            None => Ok(things),
        }
    }

    /// A number that may have a decimal point and a unit.
    pub fn amount(&self, units: Units, range: RangeInclusive<f64>) -> Result<f64> {
        let value = self.value;
        let (digits, unit) = split_number(value);
        // `1,500` may be one and a half, but nobody writes one as `1,000`.
        let digits = if digits.ends_with(",000") {
            digits.replace(",000", "000")
        } else {
            digits.to_owned()
        };
        if digits.contains(',') {
            return Err(self.error(format!("write “{value}” as one number without a comma.")));
        }
        let number = digits.parse::<f64>().ok().filter(|_| !unit.contains(char::is_numeric));
        let number = number.ok_or_else(|| {
            self.error(format!("give one number like 12 or 0.5, without a sign, not “{value}”."))
        })?;

        let worth = worth(units, unit).ok_or_else(|| {
            let known = joined(units.iter().map(|(ways, _)| ways[0]), " or ");
            match unit {
                "" => self.error(format!("“{value}” needs its unit: {known}.")),
                _ => self.error(format!("write the unit as {known}, not “{unit}”.")),
            }
        })?;
        self.within(number * worth, units[0].0[0], range)
    }

    /// Per second. It may be a fraction, or a count in a span of time: `1/8 per minute`, `3 every 5 min`.
    pub fn rate(&self, range: RangeInclusive<f64>) -> Result<f64> {
        match Quotient::read(self.value).and_then(|quotient| quotient.per_second()) {
            Some(per_second) => self.within(per_second, "/s", range),
            None => self.amount(PER_SECOND, range),
        }
    }

    /// In percent. `3/4` needs no unit, nor does 0.8 behind a name that stands for a fraction.
    pub fn percent(&self, range: RangeInclusive<f64>) -> Result<f64> {
        if let Some(Quotient { value, joint: "/", unit: "" }) = Quotient::read(self.value) {
            return self.within(100.0 * value, "%", range);
        }
        match self.value.parse::<f64>() {
            Ok(fraction @ ..1.0) if is_among(self.name, "p ρ rho utilization utilisation") => {
                self.within(100.0 * fraction, "%", range)
            }
            _ => self.amount(SHARE, range),
        }
    }

    fn within(&self, amount: f64, unit: &str, range: RangeInclusive<f64>) -> Result<f64> {
        if range.contains(&amount) {
            return Ok(amount);
        }
        let (least, most) = range.into_inner();
        let gap = if unit.starts_with(char::is_alphabetic) { " " } else { "" };
        let side = if amount < least { "less" } else { "more" };
        Err(self
            .error(format!("give {least} to {most}{gap}{unit}. “{}” comes to {side}.", self.value)))
    }

    /// A time of up to a day. A bare number is in ms. A fraction, like `1/3 s`, is rounded to microseconds.
    pub fn time_us(&self, least_us: i64) -> Result<i64> {
        let us = match Quotient::read(self.value).and_then(|quotient| quotient.time_ms()) {
            Some(ms) => (1e3 * self.within(ms, "ms", 0.0..=DAY_MS)?).round(),
            None => 1e3 * self.amount(MILLISECONDS, 0.0..=DAY_MS)?,
        };
        if (us - us.round()).abs() > 1e-4 {
            return Err(self.error(format!("“{}” is finer than a microsecond.", self.value)));
        }
        if (us.round() as i64) < least_us {
            let what = format!("give at least {} ms, not “{}”.", ms(least_us), self.value);
            return Err(self.error(what));
        }
        Ok(us.round() as i64)
    }
}

/// Two numbers with something between them, of which the first is divided by the second.
struct Quotient<'a> {
    value: f64,
    /// What stands between the numbers: `/`, or `calls every`.
    joint: &'a str,
    /// What follows the second number.
    unit: &'a str,
}

impl<'a> Quotient<'a> {
    fn read(text: &'a str) -> Option<Self> {
        let (dividend, rest) = match text.strip_prefix("one ") {
            Some(rest) => ("1", rest),
            None => split_number(text),
        };
        let (joint, rest) = rest.split_at(rest.find(|sign: char| sign.is_ascii_digit())?);
        let (divisor, unit) = split_number(rest);

        let divisor = divisor.parse::<f64>().ok().filter(|divisor| *divisor > 0.0)?;
        Some(Quotient { value: dividend.parse::<f64>().ok()? / divisor, joint: joint.trim(), unit })
    }

    /// Without a unit, `1/8` is more likely a rate on the wrong line than a part of a millisecond.
    fn time_ms(&self) -> Option<f64> {
        let is_time = self.joint == "/" && !self.unit.is_empty();
        let unit_ms = worth(MILLISECONDS, self.unit).filter(|_| is_time)?;
        Some(self.value * unit_ms)
    }

    fn per_second(&self) -> Option<f64> {
        if let Some(worth) = worth(PER_SECOND, self.unit).filter(|_| self.joint == "/") {
            return Some(self.value * worth);
        }

        let joint = self.joint.to_ascii_lowercase().replace('/', " per");
        let mut words = joint.split_whitespace();
        let is_span = is_among(words.next_back()?, "per every each in") && words.all(is_noun);
        let span_ms =
            worth(MILLISECONDS, self.unit).filter(|_| is_span && !self.unit.is_empty())?;
        Some(self.value * 1e3 / span_ms)
    }
}

/// The digits that a value begins with, and what follows them.
fn split_number(value: &str) -> (&str, &str) {
    let mut scanner = Scanner(value);
    (scanner.take(|sign| sign.is_ascii_digit() || ".,".contains(sign)), scanner.0.trim())
}

/// Whether a word can name what is served one at a time.
fn is_noun(word: &str) -> bool {
    let is_time = MILLISECONDS.iter().any(|(ways, _)| ways.contains(&word)) || word == "day";
    let is_scaled = |noun: &str| SCALED_NOUNS.iter().any(|start| noun.starts_with(start));
    let is_multiple = PREFIXES.iter().any(|prefix| word.starts_with(prefix))
        || word.strip_prefix(['k', 'm', 'g']).is_some_and(is_scaled)
        || word.contains("illion");
    word.len() > 1
        && word.chars().all(char::is_alphabetic)
        && !is_time
        && !is_multiple
        && !is_among(word.trim_end_matches('s'), NO_ARRIVALS)
}

/// `packets/s` without its packets, and `ms per job` without its job.
fn without_noun(unit: &str) -> &str {
    let mut scanner = Scanner(unit);
    if is_noun(scanner.take(char::is_alphabetic)) && is_rate(scanner.0) {
        return without_noun(scanner.0.trim_start());
    }
    let halves = unit.split_once('/').or(unit.split_once(" per "));
    halves.filter(|(_, noun)| is_noun(noun.trim())).map_or(unit, |(time, _)| time)
}

fn is_rate(unit: &str) -> bool {
    ["/", " per ", " a ", " an "].iter().any(|joint| unit.contains(joint))
}

pub fn worth(units: Units, unit: &str) -> Option<f64> {
    let unit = without_noun(&unit.to_ascii_lowercase()).replace(' ', "");
    units.iter().find(|(ways, _)| ways.contains(&unit.as_str())).map(|(_, worth)| *worth)
}
